import { expect, test } from 'vitest'
import { PayloadQueue } from './payload-queue.ts'

const textOf = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes)

test('texts come out whole and in order, also those that arrive while the first ones are being written', () => {
  const queue = new PayloadQueue(100)
  expect([queue.push('a'), queue.push('警报')]).toEqual([1, 6])
  const first = queue.peek(1)
  queue.push('b')
  expect(textOf(first)).toBe('a')
  queue.drop(1)
  expect(textOf(queue.peek(queue.size))).toBe('警报b')
})

test('a text that does not fit is refused whole, until there is room again', () => {
  const queue = new PayloadQueue(10)
  expect([queue.push('警报'), queue.push('警报'), queue.size]).toEqual([6, 0, 6])
  queue.drop(6)
  expect(queue.push('警报')).toBe(6)
})
