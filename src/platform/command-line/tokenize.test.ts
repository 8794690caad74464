// Tests what the server's recorded command lines (test/compatibility/cli) cannot show, such as short flags with values.

import { expect, test } from 'vitest'
import { tokenize } from './tokenize.ts'

test.each([
  { argv: ['-qojson'], tokens: ['short q', 'short o', 'word json'] },
  { argv: ['-o=a-b'], tokens: ['short o', 'word =a-b'] },
  { argv: ['-o-', '-q'], tokens: ['short o', 'word -', 'short q'] },
  { argv: ['-q-', '-q'], tokens: ['short q', 'word -q'] },
  { argv: ['@file'], file: 'a\rb', tokens: ['word a', 'word b'] },
  { argv: ['@file'], file: '\ra\r\r\r\n', tokens: ['word a'] },
])('$argv is split into $tokens', ({ argv, file = '', tokens }) => {
  const found = tokenize(argv, { takesValue: (short) => short === 'o', readFile: () => file })
  expect([...found].map(({ kind, text }) => `${kind} ${text}`)).toEqual(tokens)
})
