import { expect, test } from 'vitest'
import { ApiError } from './client.ts'
import { failureText } from './failure-text.ts'

test.each([
  [new ApiError('unreachable', 0, ''), /connection to the server failed. Check whether/],
  [new ApiError('signed out', 401, ''), /session has expired.*Open a new tab to sign in/],
  [
    new ApiError('refused', 400, 'start time must be before end time'),
    /rejected.*: start time must be before end time/,
  ],
  [new ApiError('refused', 403, ''), /Permission denied/],
  [new ApiError('refused', 404, ''), /no longer exists/],
  [new ApiError('refused', 429, ''), /Try again in a moment/],
  [new ApiError('refused', 500, 'disk full'), /could not store.*disk full/],
  [new TypeError('x is not a function'), /Internal error.*x is not/],
])('%s', (error, text) => {
  expect(failureText(error)).toMatch(text)
})
