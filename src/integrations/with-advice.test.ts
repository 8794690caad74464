import { expect, test } from 'vitest'
import { withAdvice } from './with-advice.ts'

test.each([
  ['The token has expired.\n', 'check it', 'The token has expired; check it'],
  ['Waiting...', 'check it', 'Waiting...; check it'],
  ['The token has expired.', undefined, 'The token has expired.'],
])('%j with the advice %j', (error, advice, expected) => {
  expect(withAdvice(error, advice)).toBe(expected)
})
