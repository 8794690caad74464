// Reads a file of the configuration, in any encoding that YAML allows.

import { readFile } from 'node:fs/promises'
import { decodeKeepingBytes, decodeKeepingMark } from '../../formats/byte-order-mark.ts'
import { checkEncoding } from '../../platform/schema/check-encoding.ts'
import { ConfigError, fileProblem } from '../../platform/schema/config-error.ts'

/** Returns the text of a file. Throws a ConfigError if it cannot be read. */
export async function readText(file: string): Promise<string> {
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new ConfigError([
      fileProblem(file, `cannot read this file: ${error.message}`, 'Check the path and its permissions.'),
    ])
  })
  try {
    return decodeKeepingMark(bytes, { fatal: true })
  } catch {
    checkEncoding(decodeKeepingBytes(bytes), file)
    throw new ConfigError([fileProblem(file, 'this file is not valid UTF-16', 'Save it as UTF-8.')])
  }
}
