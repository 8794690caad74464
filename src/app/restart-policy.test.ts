import { expect, test } from 'vitest'
import { ManualClock } from '../../test/support/manual-clock.ts'
import { takeReportedBugs } from '../../test/support/reported-bugs.ts'
import { hour, minute } from '../model/time/instant.ts'
import { Logger } from '../platform/telemetry/logger.ts'
import { RestartPolicy } from './restart-policy.ts'

function setUp() {
  const clock = new ManualClock()
  const lines: string[] = []
  const exits: number[] = []
  const start = clock.now()
  const logger = new Logger({ level: 'info', format: 'logfmt', clock, sink: { write: (line) => lines.push(line) } })
  const policy = new RestartPolicy({ clock, logger, exit: () => exits.push((clock.now() - start) / minute) })
  return { clock, lines, exits, policy }
}

test('exits at once after an uncaught exception', async () => {
  const { clock, lines, exits, policy } = setUp()
  await clock.advance(11 * minute)
  policy.uncaughtException(new Error('a bug'))
  await clock.advance(0)
  expect(exits).toEqual([11])
  expect(lines[0]).toContain('msg="Uncaught exception" err="a bug"')
  expect(takeReportedBugs()).toMatchObject([{ stack: expect.stringContaining('restart-policy.test.ts') }])
})

test('exits ten minutes after the start at the earliest, so a crash loop still notifies', async () => {
  const { clock, exits, policy } = setUp()
  await clock.advance(minute)
  for (let i = 0; i < 3; i++) policy.uncaughtException(new Error('a bug'))
  expect(exits).toEqual([])
  await clock.advance(hour)
  expect(exits).toEqual([10])
  expect(takeReportedBugs()).toHaveLength(3)
})

test('continues after an unhandled rejection', async () => {
  const { clock, lines, exits, policy } = setUp()
  policy.unhandledRejection('no')
  await clock.advance(hour)
  expect(exits).toEqual([])
  expect(lines).toHaveLength(1)
  expect(takeReportedBugs()).toEqual([{ where: 'unhandled rejection', stack: 'a thrown string' }])
})

test('a server that stops in the meantime is not kept alive by the planned exit', () => {
  const { clock, policy } = setUp()
  policy.uncaughtException(new Error('a bug'))
  policy[Symbol.dispose]()
  expect(clock.pending).toBe(0)
  expect(takeReportedBugs()).toHaveLength(1)
})
