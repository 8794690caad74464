// Data directories as a crash leaves them, at instants of every kind. `node test/system/crash-states/simulate.ts
// --states 20000` tries more of them.

import { expect, test } from 'vitest'
import { randomNumbers } from '../../support/random.ts'
import { bordersOf, lastState, simulateCrashes } from './simulator.ts'
import { type TracedRun, traceLoad } from './traced-load.ts'
import { type StartKind, simulateStartCrashes, traceSecondStart, traceStart } from './traced-start.ts'

const random = randomNumbers(20_261_218)
let traced: Promise<TracedRun> | undefined
const load = (): Promise<TracedRun> => {
  traced ??= traceLoad({ requests: 300, random })
  return traced
}

test.each(['kill', 'power loss'] as const)('a %s damages nothing, and loses only what may be lost', async (crash) => {
  const run = await load()
  const count = new Set(bordersOf(run)).size
  const { states, failures } = await simulateCrashes(run, { count, random, crash })
  expect(states.size).toBe(count)
  // Only in a reused log does an unfinished frame look like a damaged one.
  expect([...states.keys()]).toContain(`${crash}: overwrite header alerts.db-wal | overwrite alerts.db-wal`)
  expect(failures).toEqual([])
})

test.each<StartKind>(['migration', 'import', 'recovery'])(
  'a start with a %s can be killed again and again',
  async (kind) => {
    const first = await traceStart(kind, lastState(await load()))
    for (const start of [first, await traceSecondStart(first)]) {
      for (const crash of ['kill', 'power loss'] as const) {
        const { states, failures } = await simulateStartCrashes(start, { count: 7, random, crash })
        expect(states.size).toBeGreaterThan(4)
        expect(failures).toEqual([])
      }
    }
  },
)

test('the simulator notices that a server does not wait for the disk', async () => {
  const run = await load()
  const events = run.events.filter(({ kind }) => kind !== 'sync')
  const { failures } = await simulateCrashes({ ...run, events }, { count: 10, random, crash: 'power loss' })
  expect(failures).not.toEqual([])
})
