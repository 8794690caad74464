// The expected texts are those of amtool 0.33.1, except for addresses and limits. The usual combinations of verbs,
// flags and types are in test/compatibility/templates.

import { expect, test } from 'vitest'
import { durationValue } from '../time/duration-type.ts'
import { GoTime } from '../time/go-time.ts'
import { LocationValue } from '../time/location-value.ts'
import { Zone } from '../time/zone.ts'
import { byteValue } from '../value/inspect-value.ts'
import { anysType, bytesType, Pointer, Slice, type Value } from '../value/value.ts'
import { sprint, sprintf, sprintln } from './printf.ts'

function list(...items: Value[]): Slice {
  return new Slice(anysType, items)
}

const location = new Pointer(new LocationValue(Zone.utc))
const bytes = new Slice(bytesType, [byteValue(48)])

test.each<[string, Value[], string]>([
  ['%#X', [2.5], '0X1.4P+01'],
  ['%#x %#x %#.0x', [2.5, 1.875, 2.5], '0x1.4000p+01 0x1.e000p+00 0x1.p+01'],
  ['%#g %#g %#.0e', [0.0, 0.0025, 3.0], '0.00000 0.00250000 3.e+00'],
  ['%g %g %.2g %.0g', [0.0001, 0.00001, 99.9, 0.0], '0.0001 1e-05 1e+02 0'],
  ['%#U', [0xd800n], 'U+D800'],
  ['%c %q', [0xdc80n, 0xdc80n], "� '�'"],
  ['%#04x %#O %#.3o', [10n, 8n, 8n], '0x000a 0o010 010'],
  ['%+03.0d|', [0n], '   |'],
  ['%03.1s', ['🚀🚀'], '00🚀'],
  ['%# X|%#2x|', ['up', ''], '0X75 0X70|  |'],
  ['%🚀', [1n], '%!🚀(int=1)'],
  ['%.', [1n], '%!.(int=1)'],
  ['%[1][2]d', [1n, 2n], '%![(int=1)2]d'],
  ['%[x][2]d', [1n, 2n], '%!d(BADINDEX)'],
  ['%.[2]3d', [1n, 2n], '002'],
  ['%[9]%%d', [1n, 2n], '%1'],
  ['%[d %d', [1n], '%!d(BADINDEX) 1'],
  ['%10000010d %d', [1n], '%!(NOVERB)%!(EXTRA int=1)'],
  ['%*.10000010d', [1n, 2n], '%!(NOVERB)%!(EXTRA int=2)'],
  ['%*d', [1000001n, 2n], '%!(BADWIDTH)2'],
  ['%6v %6v', [undefined, list(undefined)], ' <nil> [<nil>]'],
  ['%#w', [list('up')], '%!w([]interface {}=[]interface {}{"up"})'],
  ['%#v %#v %#w', [bytes, list(bytes), bytes], '[]byte{0x30} []interface {}{[]uint8{0x30}} []uint8{%!w(uint8=0x30)}'],
  ['%v %[1]d %[1]t', [durationValue(0n)], '0s 0 %!t(time.Duration=0)'],
  ['%#.9v %[1]d %[1]p', [GoTime.zero], 'time.Date {0 0 0} %!p(time.Time={0 0 <nil>})'],
  ['%q', [list(location)], '["UTC"]'],
])('%j', (format, operands, expected) => {
  expect(sprintf(format, operands)).toBe(expected)
})

test('every address is the same', () => {
  expect(sprintf('%p %#p %#v', [bytes, location, list(location)])).toBe(
    '0xc000010000 c000010000 []interface {}{(*time.Location)(0xc000010000)}',
  )
})

const longest = 'a'.repeat(32 * 1024 * 1024)

test('prints up to 32 Mi characters', () => {
  expect(sprintf('%s', [longest]).length).toBe(longest.length)
})

test.each<[string, () => string]>([
  ['text after a directive', () => sprintf('%s.', [longest])],
  ['padding', () => sprintf('%9000000d', [list(1n, 2n, 3n, 4n)])],
  ['hexadecimal bytes', () => sprintf('%# x', [longest])],
  ['an unused operand', () => sprintf('', [longest])],
  ['brackets', () => sprint([list(longest)])],
  ['a separator', () => sprintln([longest, ''])],
])('the length limit includes %s', (_, print) => {
  expect(print).toThrow('the text is too long')
})

test('prints up to a million elements, in all operands together', () => {
  const half = new Slice(anysType, Array(500_000).fill(''))
  expect(() => sprint([half, half])).not.toThrow()
  expect(() => sprint([half, list(half)])).toThrow('the text is too long')
})

test('prints lists that are nested 1,500 levels deep', () => {
  let value: Value = 'up'
  for (let depth = 0; depth < 1500; depth++) value = list(value)
  expect(sprint([value])).toBe(`${'['.repeat(1500)}up${']'.repeat(1500)}`)
})
