import { expect, test } from 'vitest'
import { byteLength, bytesOf, runeCount, textOf } from './go-string.ts'

const broken = [
  [0x61, 0xff, 0x62],
  [0xc3],
  [0xe2, 0x82],
  [0xed, 0xa0, 0x80],
  [0xf0, 0x9f, 0x9a, 0x80, 0x80],
  [0xc0, 0x80],
  [0xf4, 0x90, 0x80, 0x80],
]

test.each(broken)('invalid UTF-8 is preserved: %j', (...bytes) => {
  const text = textOf(Uint8Array.from(bytes))
  expect([...bytesOf(text)]).toEqual(bytes)
  expect(byteLength(text)).toBe(bytes.length)
})

test('each invalid byte becomes one U+FFFD', () => {
  expect(textOf(Uint8Array.from([0x61, 0xe2, 0x82, 0x62])).toWellFormed()).toBe('a\ufffd\ufffdb')
})

test.each([
  ['', 0, 0],
  ['abc', 3, 3],
  ['é', 2, 1],
  ['€', 3, 1],
  ['🚀', 4, 1],
  ['a🚀é', 7, 3],
])('%s has %d bytes and %d characters', (text, bytes, characters) => {
  expect(byteLength(text)).toBe(bytes)
  expect(runeCount(text)).toBe(characters)
})
