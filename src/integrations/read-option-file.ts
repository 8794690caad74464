// Reads files to which the options of integrations refer.

import { readFileKeepingBytes } from '../platform/read-text-file.ts'
import { IntegrationError } from './contract.ts'

/** See RequestInput.readFile. */
export async function readOptionFile(
  option: string,
  path: string,
  { trim = true }: { readonly trim?: boolean } = {},
): Promise<string> {
  if (/^https?:/.test(path)) throw new IntegrationError(`${option} contains a URL, and not the path of a file`)
  try {
    const content = await readFileKeepingBytes(path)
    return trim ? content.trim() : content
  } catch (error) {
    throw new IntegrationError(`read ${option}: ${(error as NodeJS.ErrnoException).message}`)
  }
}
