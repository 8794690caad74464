import { expect, test, vi } from 'vitest'
import { settle } from '../../../test/support/manual-clock.ts'
import { shareNextRun } from './share-next-run.ts'

test('calls during a run share the next one', async () => {
  const ends: (() => void)[] = []
  const run = shareNextRun(() => new Promise((resolve) => ends.push(resolve)))
  const ended: number[] = []
  void run().then(() => ended.push(1))
  await settle()
  for (const call of [2, 3]) void run().then(() => ended.push(call))
  await settle()
  expect(ends).toHaveLength(1)
  ends[0]?.()
  await settle()
  expect([ends.length, ended]).toEqual([2, [1]])
  ends[1]?.()
  await settle()
  expect(ended).toEqual([1, 2, 3])
})

test('a run that fails rejects its own calls only', async () => {
  const task = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error('broken')).mockResolvedValueOnce(undefined)
  const share = shareNextRun(task)

  await expect(share()).rejects.toThrow('broken')
  await share()
})
