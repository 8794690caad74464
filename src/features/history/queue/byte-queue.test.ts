import { expect, test } from 'vitest'
import { randomNumbers } from '../../../../test/support/random.ts'
import { ByteQueue } from './byte-queue.ts'

/** Appends the texts together. Returns false if they were refused. */
function push(queue: ByteQueue, ...texts: readonly string[]): boolean {
  for (const text of texts) queue.writeText(text)
  return queue.commit()
}

/** Removes the first text, and returns it. */
function shift(queue: ByteQueue): string {
  const size = 4 + Buffer.from(queue.peek(4)).readInt32LE()
  const text = Buffer.from(queue.peek(size)).toString('utf8', 4)
  queue.drop(size)
  return text
}

test('values that do not fit together are all refused, until there is room again', () => {
  const queue = new ByteQueue(24)
  expect([push(queue, '警报'), push(queue, 'a', '警报', ''), queue.size]).toEqual([true, false, 10])
  expect(shift(queue)).toBe('警报')
  expect(push(queue, 'a', '警报', '')).toBe(true)
  expect([shift(queue), shift(queue), shift(queue), queue.size]).toEqual(['a', '警报', '', 0])
})

test('texts come out whole and in order, and are only refused when four fifths of the capacity are needed', () => {
  const random = randomNumbers(1)
  const queue = new ByteQueue(1000)
  const expected: string[] = []
  let refused = 0
  for (let step = 0; step < 20_000; step++) {
    const isGrowing = step % 1000 < 500
    const text = `${step}${'é'.repeat(random(10))}`
    if (expected.length > 0 && random(4) < (isGrowing ? 1 : 3)) {
      expect(shift(queue)).toBe(expected.shift())
    } else if (push(queue, text)) {
      expected.push(text)
    } else {
      refused++
      expect(queue.size + 4 + Buffer.byteLength(text)).toBeGreaterThan(800)
    }
  }
  expect(refused).toBeGreaterThan(100)
})
