import { expect, test } from 'vitest'
import { capacityFor } from './memory-limit.ts'

const mebibyte = 2 ** 20

test.each([
  ['a measured limit', 256, 280, 168],
  ['a limit between two measured ones', 228, 280, 117],
  ['a limit below all', 64, 280, 12],
  ['a large container with a large heap', 1256, 4096, 668],
  ['a heap that is the tighter limit', 512, 280, 226],
  ['a tiny heap', 4096, 40, 12],
])('the capacity for %s', (_, memory, heap, capacity) => {
  expect(capacityFor({ memory: memory * mebibyte, heap: heap * mebibyte }) / mebibyte).toBeCloseTo(capacity)
})
