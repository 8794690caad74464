import { expect, test } from 'vitest'
import { writeQuotedPrintable } from './quoted-printable.ts'

test.each([
  ['', ''],
  ['plain', 'plain'],
  ['a=b', 'a=3Db'],
  ['ü😀', '=C3=BC=F0=9F=98=80'],
  ['a\nb\r\nc\rd\n', 'a\r\nb\r\nc\r\nd\r\n'],
  ['end \nend\t\n x', 'end=20\r\nend=09\r\n x'],
])('%j', (text, expected) => {
  expect(encoded([text])).toEqual([expected])
  expect(encoded([...text])).toEqual([expected])
})

test.each(['x', 'ü', '😀', '=', ' ', '.', '\r', '\n', '\r\n', ' \r\n'])(
  'a long text with %j in every column, and between parts, stays the same in short lines',
  (special) => {
    const lines = Array.from({ length: 200 }, (_, length) => `${'x'.repeat(length)}${special.repeat(2)}\n`).join('')
    const parts = [lines, ...special, 'x'.repeat(75 * 300), ...special, lines, ...special]
    const written = encoded(parts)
    expect(written.length).toBeGreaterThan(2)
    expect(written.slice(0, -1).filter((part) => !part.endsWith('\r\n'))).toEqual([])
    const text = written.join('')
    expect(text.split('\r\n').filter((line) => !/^[\t -~]{0,76}(?<![\t ])$/.test(line))).toEqual([])
    const decoded = decodeURIComponent(text.replaceAll('=\r\n', '').replaceAll('=', '%'))
    expect(decoded).toBe(parts.join('').replace(/\r\n?|\n/g, '\r\n'))
  },
)

function encoded(parts: readonly string[]): readonly string[] {
  const written: string[] = []
  writeQuotedPrintable(
    (write) => parts.forEach(write),
    (part) => written.push(part),
  )
  return written
}
