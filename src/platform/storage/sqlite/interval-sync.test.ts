import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { second } from '../../../model/time/instant.ts'
import { IntervalSync, syncLog } from './interval-sync.ts'

function setUp() {
  const clock = new ManualClock()
  const calls: number[] = []
  const sync = new IntervalSync({
    clock,
    sync: async () => {
      calls.push(clock.now())
      await sleep(1)
    },
  })
  return { clock, calls, sync }
}

test('writes the log to the disk once a second, as long as there are commits', async () => {
  const { clock, calls, sync } = setUp()
  for (let i = 0; i < 30; i++) {
    sync.committed()
    await clock.advance(second / 10)
  }
  await clock.advance(60 * second)
  await sync.close()
  expect(calls).toHaveLength(3)
})

test('does nothing after it was closed', async () => {
  const { clock, calls, sync } = setUp()
  sync.committed()
  await sync.close()
  await clock.advance(second)
  expect(calls).toEqual([])
})

test('a missing file is no error', async () => {
  await expect(syncLog('/missing/alerts.db')).resolves.toBeUndefined()
})
