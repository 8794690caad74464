// Converts rows to JSON and back, with the `encode` and `decode` methods of their table.

import { errorMessage } from '../../model/error-message.ts'
import type { Row, TableOptions } from './storage.ts'

/**
 * Returns a row as JSON.
 * @throws TypeError when the row contains a value that JSON cannot represent
 */
export function encodeRow<T extends Row>(row: T, { encode, format }: TableOptions<T>): string {
  const value = encode === undefined ? row : encode(row)
  return JSON.stringify(format === undefined ? value : Object.assign({ format }, value))
}

/** Parses a row. Returns the row, the reason why it is invalid, or the version of its format if that is too new. */
export function decodeRow<T extends Row>(
  { key, value: json }: { readonly key: string; readonly value: string },
  { decode, format: supported }: TableOptions<T>,
): { readonly row: T } | { readonly reason: string } | { readonly format: number; readonly supported: number } {
  try {
    const value = JSON.parse(json)
    if (supported !== undefined && value.format > supported) return { format: value.format, supported }
    const row = decode(value, key)
    return row === undefined ? { reason: 'unexpected content' } : { row }
  } catch (error) {
    return { reason: errorMessage(error) }
  }
}
