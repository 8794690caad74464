import { expect, test } from 'vitest'
import { findComments } from './comments.ts'

test.each<[text: string, comments: readonly string[]]>([
  ['a: b # one\n# two\nc: d', ['# one', '# two']],
  ['a: b#c', []],
  ["a: 'x # y' # one", ['# one']],
  ['a: "x \\" # y" # one', ['# one']],
  ["- ['#a', '# b'] # one", ['# one']],
  ["a: it's # one", ['# one']],
  ['#', ['#']],
])('the comments of %j', (text, comments) => {
  expect(findComments(text).map(({ start, end }) => text.slice(start, end))).toEqual(comments)
})
