import { setImmediate as iteration } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { IdleCheckpointer } from './idle-checkpointer.ts'

const mebibyte = 1024 * 1024

function start({ initialSize = 0 } = {}) {
  const clock = new ManualClock()
  const made: number[] = []
  const state = { isIdle: true }
  const begin = clock.now()
  const checkpoints = new IdleCheckpointer({
    clock,
    initialSize,
    isIdle: () => state.isIdle,
    checkpoint: () => made.push(clock.now() - begin),
  })
  const advance = async (by: number) => {
    await clock.advance(by)
    await iteration()
  }
  return { checkpoints, made, state, advance }
}

test('waits for a pause, however large the log is', async () => {
  const { checkpoints, made, advance } = start()
  for (let i = 0; i < 20; i++) {
    checkpoints.committed(mebibyte)
    await advance(4)
  }
  expect(made).toEqual([])
  await advance(1)
  expect(made).toEqual([81])
})

test('a small log is not checkpointed', async () => {
  const { checkpoints, made, advance } = start()
  checkpoints.committed(3 * mebibyte)
  await advance(1000)
  expect(made).toEqual([])
  checkpoints.committed(mebibyte)
  await advance(5)
  expect(made).toEqual([1005])
  checkpoints.committed(mebibyte)
  await advance(1000)
  expect(made).toEqual([1005])
})

test('the log of an earlier process counts', async () => {
  const { checkpoints, made, advance } = start({ initialSize: 4 * mebibyte })
  await advance(1000)
  expect(made).toEqual([])
  checkpoints.committed(1)
  await advance(5)
  expect(made).toEqual([1005])
})

test('there is no pause while a write is waiting; the next one begins after it', async () => {
  const { checkpoints, made, state, advance } = start()
  checkpoints.committed(5 * mebibyte)
  state.isIdle = false
  await advance(100)
  expect(made).toEqual([])
  state.isIdle = true
  checkpoints.committed(1)
  await advance(5)
  expect(made).toEqual([105])
})

test('makes no checkpoint after it was closed', async () => {
  const { checkpoints, made, advance } = start()
  checkpoints.committed(5 * mebibyte)
  await advance(5)
  checkpoints.committed(5 * mebibyte)
  checkpoints.close()
  await advance(100)
  expect(made).toEqual([5])
})
