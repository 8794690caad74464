// Reads a file that a person has written. On Windows, it may be in UTF-16, or begin with a byte order mark.

import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import { decodeKeepingBytes } from '../formats/byte-order-mark.ts'

/** Returns the text without its byte order mark. Rejects with the error of the file system. */
export async function readTextFile(path: string): Promise<string> {
  return legacyHookDecode(await readFile(path))
}

/** Like `readTextFile`, but returns a Go string. `bytesOf` restores its bytes, also those in Windows-1252. */
export async function readFileKeepingBytes(path: string): Promise<string> {
  return decodeKeepingBytes(await readFile(path))
}

/** Like `readTextFile`, but blocks. */
export function readTextFileSync(path: string): string {
  return legacyHookDecode(readFileSync(path))
}
