// Reads credentials that the configuration contains as text or as the path of a file.

import { readFileKeepingBytes } from '../../read-text-file.ts'
import type { Secret } from '../../schema/secret.ts'
import { fileProblem } from '../file-problem.ts'

/**
 * Returns the credential, or '' if none is configured. The file is read on every call, so the credential can be
 * rotated. If the file cannot be read, throws an Error with its path and the reason.
 * @param what the name of the credential for this error.
 */
export async function readCredential(
  what: string,
  inline: Secret | string | undefined,
  file: string | undefined,
): Promise<string> {
  const text = typeof inline === 'string' ? inline : (inline?.reveal() ?? '')
  if (text !== '' || file === undefined || file === '') return text
  try {
    return (await readFileKeepingBytes(file)).trim()
  } catch (error) {
    throw new Error(`unable to read ${what}: ${fileProblem(file, error)}`)
  }
}
