import { expect, test } from 'vitest'
import { valueInWords } from './host-words.ts'

test.each(['db-1:9100', 'disk full', 'a=b', 'C:\\', 'a~'])('%j has no quotes', (value) => {
  expect(valueInWords(value)).toBe(value)
})

test.each(['', ' a', 'a\n', 'a,b', 'say "a"', "it's", '~a', '=a'])('%j has quotes', (value) => {
  expect(JSON.parse(valueInWords(value))).toBe(value)
})
