import { expect, test } from 'vitest'
import { textSearch } from './text-search.ts'

test.each([
  ['disk payments', true],
  ['"is full"', true],
  ['“Disk is full” pay*s', true],
  ["'is full'", true],
  ['"full is"', false],
  ["disk's", false],
])('%s', (text, isFound) => {
  const annotations = { get: (name: string) => (name === 'summary' ? 'The disk is\nfull' : '') }
  expect(textSearch(text)?.(['payments'], annotations)).toBe(isFound)
})
