import { expect, test } from 'vitest'
import { FairQueue } from './fair-queue.ts'

/** The first letter of an item is its key. */
function queueOf(items: string): FairQueue<string> {
  const queue = new FairQueue<string>()
  for (const item of items.split(' ')) queue.add(item, item[0])
  return queue
}

function takeAll(queue: FairQueue<string>): string {
  const taken = []
  while (!queue.isEmpty) taken.push(queue.take())
  return taken.join(' ')
}

test.each([
  ['a1 a2 a3', 'a1 a2 a3'],
  ['a1 a2 a3 b1', 'a1 b1 a2 a3'],
  ['a1 a2 a3 b1 b2 c1', 'a1 b1 c1 a2 b2 a3'],
])('%s leave as %s', (added, taken) => {
  expect(takeAll(queueOf(added))).toBe(taken)
})

test('a key that arrives later waits for one item of each other key', () => {
  const queue = queueOf('a1 a2 a3 a4')
  queue.take()
  queue.add('b1', 'b')
  expect(takeAll(queue)).toBe('a2 b1 a3 a4')
  expect(queue.take()).toBeUndefined()
})
