import { expect, test } from 'vitest'
import { parseClassicMatchers } from './matcher-classic.ts'

test.each([
  ['a="x,y",b=z, ', ['x,y', 'z']],
  [String.raw`a="x\",y",b=z`, ['x",y', 'z']],
  [String.raw`a="x\\",b=z`, ['x\\', 'z']],
  [String.raw`a=x\,b=z`, ['x\\', 'z']],
])('%s is split at the commas outside of quotes', (text, values) => {
  expect(parseClassicMatchers(text).map(({ value }) => value)).toEqual(values)
})

test('a backslash escapes a quote after a comma', () => {
  expect(() => parseClassicMatchers(String.raw`a="x\,",b=z`)).toThrow(String.raw`unescaped double quote: "x\,",b=z`)
})
