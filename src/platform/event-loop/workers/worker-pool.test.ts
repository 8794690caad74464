import { describe, expect, test, vi } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { takeReportedBugs } from '../../../../test/support/reported-bugs.ts'
import type { TestJobs } from '../../../../test/support/workers/worker-jobs.ts'
import {
  JobTooExpensiveError,
  WorkerBusyError,
  WorkerEndedError,
  WorkerPool,
  type WorkerPoolOptions,
} from './worker-pool.ts'

const file = new URL('../../../../test/support/workers/worker-jobs.ts', import.meta.url)

function openPool(options: Partial<WorkerPoolOptions> = {}) {
  const clock = new ManualClock()
  return Object.assign(new WorkerPool<TestJobs>({ clock, file, ...options }), { clock })
}

describe('a job', () => {
  test('gives its output', async () => {
    await using pool = openPool()
    expect(await pool.run('double', 21)).toBe(42)
  })

  test('gives its error', async () => {
    await using pool = openPool()
    await expect(pool.run('fail', 'too long')).rejects.toThrow('too long')
    await expect(pool.run('notCloneable', undefined)).rejects.toThrow('could not be cloned')
    expect(await pool.run('double', 1)).toBe(2)
  })

  test.each([
    ['parse', 'job parse'],
    ['parseLater', 'thread'],
  ] as const)('reports the bug in %s with the stack of its thread', async (job, where) => {
    await using pool = openPool()
    await expect(pool.run(job, 'hunter2')).rejects.toThrow(/a bug in Tocsin \(SyntaxError\): see its log$/)
    const stack = expect.stringMatching(/^SyntaxError\nat JSON.parse.*\nat .*worker-jobs.ts/)
    expect(takeReportedBugs()).toEqual([{ where, stack }])
  })

  test('rejects an input that cannot be cloned, and the thread goes on', async () => {
    await using pool = openPool()
    await expect(pool.run('double', (() => 0) as never)).rejects.toThrow('could not be cloned')
    expect(await pool.run('double', 1)).toBe(2)
  })

  test('asks the thread that started it', async () => {
    await using pool = openPool()
    const onCall = async (request: unknown) => `${request}!`
    expect(await pool.run('ask', 'why', { onCall })).toBe('the answer is why!')
    const refuse = () => Promise.reject(new Error('no', { cause: () => 'cannot be cloned' }))
    await expect(pool.run('ask', 'why', { onCall: refuse })).rejects.toThrow('no')
    await expect(pool.run('ask', 'why')).rejects.toThrow('nothing answers the calls of ask')
  })
})

describe('a thread', () => {
  test('is used again, and ends when it was idle for long', async () => {
    await using pool = openPool({ idleTime: 1000 })
    const first = await pool.run('thread', undefined)
    await pool.clock.advance(999)
    expect(await pool.run('thread', undefined)).toBe(first)
    await pool.clock.advance(1000)
    expect(await pool.run('thread', undefined)).not.toBe(first)
  })

  test('is replaced when it exits or runs out of memory', async () => {
    await using pool = openPool({ maxHeap: 16 })
    const lost = pool.run('exit', undefined)
    const next = pool.run('double', 2)
    await expect(lost).rejects.toThrow(WorkerEndedError)
    expect(await next).toBe(4)
    await expect(pool.run('fill', undefined)).rejects.toThrow(/memory/)
    expect(await pool.run('double', 3)).toBe(6)
  })

  test.each([
    [5000, { maxTime: 5000 }],
    [600_000, {}],
  ])('is replaced after %d ms when its job has the options %j', async (limit, options) => {
    await using pool = openPool()
    const endless = pool.run('loop', undefined, options)
    const next = pool.run('double', 2)
    const failure = expect(endless).rejects.toThrow(`the job took longer than ${limit} ms`)
    await pool.clock.advance(limit)
    await failure
    expect(await next).toBe(4)
  })
})

test.each([
  { cores: 2, seconds: 5, isBlamed: true },
  { cores: 0.05, seconds: 100, isBlamed: true },
  { cores: 0, seconds: 600, isBlamed: false },
])('with $cores cores, a job with 5 s of CPU time is ended after $seconds s', async ({ cores, seconds, isBlamed }) => {
  await using pool = openPool()
  const start = pool.clock.now()
  const elapsed = () => pool.clock.now() - start
  using _ = vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: elapsed() * 1000 * cores, system: 0 }))
  const ended = pool
    .run('loop', undefined, { maxCpuTime: 5000 })
    .catch((error) => [elapsed(), error instanceof JobTooExpensiveError])
  await pool.clock.advance(700_000)
  expect(await ended).toEqual([seconds * 1000, isBlamed])
})

describe('aborting', () => {
  test('ends a running job and drops a waiting one', async () => {
    await using pool = openPool()
    const running = new AbortController()
    const waiting = new AbortController()
    const results = Promise.allSettled([
      pool.run('loop', undefined, { signal: running.signal }),
      pool.run('double', 1, { signal: waiting.signal }),
      pool.run('double', 2),
    ])
    waiting.abort(new Error('left'))
    running.abort(new Error('left too'))
    expect(await results).toEqual([
      { status: 'rejected', reason: new Error('left too') },
      { status: 'rejected', reason: new Error('left') },
      { status: 'fulfilled', value: 4 },
    ])
  })

  test('before the start runs nothing', async () => {
    await using pool = openPool()
    await expect(pool.run('double', 1, { signal: AbortSignal.abort(new Error('gone')) })).rejects.toThrow('gone')
  })
})

describe('a large job', () => {
  test('runs beside others, but not beside another large one', async () => {
    await using pool = openPool({ threads: 2 })
    const abort = new AbortController()
    const endless = pool.run('loop', undefined, { isLarge: true, signal: abort.signal })
    const order: string[] = []
    const large = pool.run('double', 1, { isLarge: true }).then(() => order.push('large'))
    await pool.run('double', 2).then(() => order.push('other'))
    abort.abort(new Error('enough'))
    await expect(endless).rejects.toThrow('enough')
    await large
    expect(order).toEqual(['other', 'large'])
  })

  test('has the last use of its thread, which frees the memory', async () => {
    await using pool = openPool()
    const first = await pool.run('thread', undefined)
    expect(await pool.run('thread', undefined, { isLarge: true })).toBe(first)
    expect(await pool.run('thread', undefined)).not.toBe(first)
  })
})

test('jobs beyond the limit of the queue are refused', async () => {
  await using pool = openPool({ maxWaiting: 1 })
  const first = pool.run('double', 1)
  const second = pool.run('double', 2)
  await expect(pool.run('double', 3)).rejects.toThrow(WorkerBusyError)
  expect(await Promise.all([first, second])).toEqual([2, 4])
})

test('closing ends everything', async () => {
  const pool = openPool()
  const results = Promise.allSettled([pool.run('loop', undefined), pool.run('double', 1)])
  await pool[Symbol.asyncDispose]()
  expect((await results).map(({ status }) => status)).toEqual(['rejected', 'rejected'])
  await expect(pool.run('double', 1)).rejects.toThrow('the worker pool is closed')
})
