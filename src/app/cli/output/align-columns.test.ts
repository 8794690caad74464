import { expect, test } from 'vitest'
import { alignColumns } from './align-columns.ts'

// The results are those of Go's tabwriter.NewWriter(w, 0, 0, 2, ' ', 0).
test.each([
  ['', ''],
  ['a\tb\t\nlong\tc\t\n', 'a     b  \nlong  c  \n'],
  ['a\tlast\nlong\tx\n', 'a     last\nlong  x\n'],
  ['a\t\nlong\t\n\nb\tc\n', 'a     \nlong  \n\nb  c\n'],
  ['ü⌘\tx\nabc\ty\n', 'ü⌘   x\nabc  y\n'],
  ['a\tb\tc\nlonger\t\nd\te\tf\n', 'a       b  c\nlonger  \nd       e  f\n'],
  ['\t\tx\n', '    x\n'],
])('%j', (text, expected) => {
  expect(alignColumns(text)).toBe(expected)
})
