import { expect, test, vi } from 'vitest'
import { nextIteration } from '../../event-loop/next-iteration.ts'
import { type Change, GroupCommitQueue, maxBatchSize } from './group-commit-queue.ts'

function change(key: string): Change {
  return { table: 'alerts', key }
}

test('the commit comes after the consequences of a change, and includes the changes that they make', async () => {
  const order: string[] = []
  const queue = new GroupCommitQueue(async (changes) => void order.push(`commit of ${changes.map(({ key }) => key)}`))
  const written = queue.push([change('alert')])
  // Imitates the timer of an alert group: the group is flushed, and its notification is sent one event loop iteration
  // later.
  setImmediate(() => {
    order.push('flush')
    setImmediate(() => order.push('send'))
    queue.push([change('timer')])
  })
  await written
  expect(order).toEqual(['flush', 'send', 'commit of alert,timer'])
})

test('many changes are several commits, with an event loop iteration between them', async () => {
  const order: string[] = []
  const queue = new GroupCommitQueue(async (changes) => void order.push(`commit of ${changes.length}`))
  const written = queue.push(Array.from({ length: maxBatchSize + 1 }, (_, i) => change(`${i}`)))
  const iteration = (): void => {
    order.push('iteration')
    if (!queue.isEmpty) setImmediate(iteration)
  }
  setImmediate(iteration)
  await written
  expect(order.indexOf('commit of 1') - order.indexOf(`commit of ${maxBatchSize}`)).toBeGreaterThan(1)
})

test('what arrives while the queue waits for the disk is one commit', async () => {
  const commits: string[] = []
  const disk = Promise.withResolvers<void>()
  const queue = new GroupCommitQueue((changes) => {
    commits.push(changes.map(({ key }) => key).join())
    return disk.promise
  })
  let isResolved = false
  const first = queue.push([change('a')]).then(() => {
    isResolved = true
  })
  while (commits.length === 0) await nextIteration()
  const others = [queue.push([change('b')]), queue.push([change('c')])]
  for (let iteration = 0; iteration < 5; iteration++) await nextIteration()
  expect([commits, isResolved]).toEqual([['a'], false])
  disk.resolve()
  await Promise.all([first, ...others, queue.drained()])
  expect(commits).toEqual(['a', 'b,c'])
})

test('an error of the disk rejects the changes of its commit, and the next commit succeeds', async () => {
  const sync = vi.fn().mockRejectedValueOnce(new Error('broken')).mockResolvedValueOnce(undefined)
  const queue = new GroupCommitQueue(sync)
  await expect(queue.push([change('a')])).rejects.toThrow('broken')
  await queue.push([change('a')])
})

test('a refusal rejects what waits, and only those requests under way that learn of a late success', async () => {
  const disk = Promise.withResolvers<void>()
  const write = vi.fn(() => disk.promise)
  const written = vi.fn()
  const queue = new GroupCommitQueue(write)
  const underWay = [queue.push([change('a')]), queue.request({ collect: () => [change('b')], written })]
  while (write.mock.calls.length === 0) await nextIteration()
  const waiting = queue.push([change('c')])
  queue.refuseWith(new Error('stalled'))
  const outcomes = Promise.allSettled([...underWay, waiting, queue.push([change('d')])])
  disk.resolve()
  expect((await outcomes).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'rejected', 'rejected'])
  expect([write.mock.calls.length, written.mock.calls.length]).toEqual([1, 1])
  queue.refuseWith(undefined)
  await queue.push([change('e')])
})
