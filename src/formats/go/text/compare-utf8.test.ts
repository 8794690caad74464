import { expect, test } from 'vitest'
import { compareUtf8, sortUtf8 } from './compare-utf8.ts'
import { bytesOf } from './go-string.ts'

test('strings are ordered by their bytes', () => {
  const texts = [
    '',
    'a',
    'aa',
    'b',
    'A',
    'Z',
    '_',
    '\u007f',
    '\u0080',
    'é',
    '\ud7ff',
    '\ue000',
    '\uff5e',
    '🙂',
    '🙃',
    'a🙂',
    // With bytes that are not valid UTF-8. Each is a lone surrogate: U+DCFF stands for 0xFF.
    '\udcff',
    'a\udc80',
    '🙂\udcff',
  ]
  for (const a of texts) {
    for (const b of texts) {
      expect(Math.sign(compareUtf8(a, b))).toBe(Buffer.compare(bytesOf(a), bytesOf(b)))
    }
  }
  const common = texts.filter((text) => text < '\ud800')
  for (const some of [texts, common]) expect(sortUtf8([...some])).toEqual(some.toSorted(compareUtf8))
})
