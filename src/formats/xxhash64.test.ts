import { expect, test } from 'vitest'
import { xxhash64 } from './xxhash64.ts'

// From the specification's reference implementation.
test.each([
  ['', 'ef46db3751d8e999'],
  ['a', 'd24ec4f1a98c6e5b'],
  ['abc', '44bc2cf5ad770999'],
  ['Call me Ishmael. Some years ago--never mind how long precisely-', '2a2e85470d6fd96'],
])('%s', (text, hash) => {
  expect(xxhash64(new TextEncoder().encode(text)).toString(16)).toBe(hash)
})
