import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { CodeWriter, compressLzw } from '../../../test/support/cluster/lzw-writer.ts'
import { decompressLzw, LzwError } from './lzw.ts'

function decompress(input: Uint8Array, maxLength = 1_000_000): { readonly content: Buffer; readonly pauses: number } {
  const steps = decompressLzw(input, maxLength)
  for (let pauses = 0; ; pauses++) {
    const { done, value } = steps.next()
    if (done === true) return { content: value, pauses }
  }
}

test.each([
  ['nothing', Buffer.alloc(0)],
  ['one byte', Buffer.from('a')],
  ['a text that contains itself', Buffer.from('abababababababababa')],
  ['every byte', Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))],
  ['more than fits into the table', randomBytes(20_000)],
  ['a very repetitive text', Buffer.alloc(300_000, 'ab')],
])('%s is decompressed', (_, text) => {
  expect(decompress(compressLzw(text)).content.equals(text)).toBe(true)
})

test('a full dictionary keeps its last phrase', () => {
  // The 3838th phrase is "yz", and gets the last code, 4095.
  const literals = `${'a'.repeat(3837)}yzbc`
  const writer = new CodeWriter()
  for (const [index, code] of [...Buffer.from(literals), 4095, 4095, 257].entries())
    writer.write(code, Math.min(12, (257 + index).toString(2).length))
  expect(decompress(writer.finish()).content.toString()).toBe(`${literals}yzyz`)
})

test('the work is divided into parts', () => {
  expect(decompress(compressLzw(Buffer.alloc(700_000, 'a'))).pauses).toBeGreaterThan(8)
})

test.each([
  ['truncated data', compressLzw(Buffer.from('abc')).subarray(0, 3), 'the data is truncated'],
  ['a code that is not defined yet', Buffer.of(0xff, 0xff), 'invalid code'],
  ['data that becomes too large', compressLzw(Buffer.alloc(1_000_001)), 'larger than 1000000 bytes'],
])('%s is refused', (_, input, error) => {
  expect(() => decompress(input)).toThrow(LzwError)
  expect(() => decompress(input)).toThrow(error)
})
