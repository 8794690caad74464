// Reads a file of the configuration, in any encoding that YAML allows.

import { readFile } from 'node:fs/promises'
import { ConfigError } from '../../platform/schema/config-error.ts'

/** Returns the text of a file. Throws a ConfigError if it cannot be read. */
export async function readText(file: string): Promise<string> {
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new ConfigError([
      {
        severity: 'error',
        file,
        line: 1,
        column: 1,
        message: `cannot read this file: ${error.message}`,
        hint: 'Check the path and its permissions.',
      },
    ])
  })
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    throw new ConfigError([
      { severity: 'error', file, line: 1, column: 1, message: 'this file is not UTF-8', hint: 'Save it as UTF-8.' },
    ])
  }
}

/** Returns the encoding that the byte order mark indicates. YAML files can also be in UTF-16. */
function encodingOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  return 'utf-8'
}
