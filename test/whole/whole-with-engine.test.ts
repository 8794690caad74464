// The simulation of the whole, with members that reach each other through a real Redis. It runs in real time, so all
// seeds run at once.
// @module-tag redis

import { expect, test } from 'vitest'
import { startRedisServer } from '../support/processes/redis-server.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { report } from './check.ts'
import { engineWorld } from './engine-world.ts'
import { generateScenario } from './generate.ts'
import { judge } from './oracle/oracle.ts'
import { play } from './play.ts'

const first = Number(process.env.FIRST_SEED ?? 1)

test('twelve scenarios keep the invariants', async () => {
  await using scratch = await scratchDirectory()
  await using redis = await startRedisServer(scratch)
  const traces = await Promise.all(
    Array.from({ length: 12 }, async (_, index) => {
      const scenario = generateScenario(first + index, true)
      const world = await engineWorld(scenario.members, { port: redis.port, label: `seed-${index}` })
      return play(scenario, { world, calm: 70 })
    }),
  )
  const failures = traces.map((trace) => ({ trace, ...judge(trace) })).filter(({ violations }) => violations.length > 0)
  expect(failures.map(report).join('\n\n')).toBe('')
  expect(traces.flatMap(({ messages }) => messages).length).toBeGreaterThan(50)
})
