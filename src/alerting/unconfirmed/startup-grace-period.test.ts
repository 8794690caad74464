import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { type Post, postedAt } from '../../../test/support/named-alerts.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import { StartupGracePeriod } from './startup-grace-period.ts'

function setUp(hasUnknownIncidents: boolean) {
  const clock = new ManualClock()
  const startsAt = timestampOf(clock.now() - hour)
  const round = new StartupGracePeriod({
    clock,
    storage: memoryStorage(),
    startedAt: clock.now(),
    alerts: { includingPendingResolves: () => [], find: () => undefined, isCopy: () => false },
    notificationLog: { openReceivers: () => new Set(hasUnknownIncidents ? ['team'] : []) },
    config: () => ({ inhibitRules: [] }),
  })
  /** Returns how long an old alert waits that arrives now. */
  const waitOf = (endsIn: number) => {
    const now = clock.now()
    const end = round.endFor(
      {
        labels: LabelSet.fromRecord({ alertname: 'A' }),
        annotations: LabelSet.empty,
        startsAt,
        endsAt: timestampOf(now + endsIn),
        updatedAt: timestampOf(now),
        generatorURL: 'http://prometheus',
        timeout: false,
      },
      now,
    )
    return Math.max(0, (end ?? now) - now)
  }
  return { clock, waitOf }
}

test('the end of an old alert waits for the round that begins with the first old alert', async () => {
  const { clock, waitOf } = setUp(true)
  await clock.advance(hour)
  expect(waitOf(4 * minute)).toBe(0)
  await clock.advance(minute)
  expect(waitOf(0)).toBe(minute)
  await clock.advance(minute)
  expect(waitOf(0)).toBe(0)
})

test('the end of an old alert does not wait if it can close no incident of unknown alerts', () => {
  expect(setUp(false).waitOf(0)).toBe(0)
})

interface Start {
  /** When the stored alert was last received. Without it, the instance has no alerts. */
  readonly lastPost?: string
  /** Whether arriving alerts come from another instance. */
  readonly isCopy?: boolean
  readonly storage?: Storage
}

/** Starts an instance with an open incident, and a rule that inhibits `HighLatency`. */
function startAt(time: string, { lastPost, isCopy = false, storage = memoryStorage() }: Start = {}) {
  const clock = new ManualClock(at(time))
  const stored = lastPost ? [postedAt(lastPost, { name: 'Stored' })] : []
  const period = new StartupGracePeriod({
    clock,
    storage,
    startedAt: clock.now(),
    config: () => config,
    alerts: {
      includingPendingResolves: () => stored,
      find: () => undefined,
      isCopy: (fingerprint) => isCopy && fingerprint !== stored[0]?.labels.fingerprint,
    },
    notificationLog: { openReceivers: () => new Set(['team']) },
  })
  /** Returns until when `HighLatency`, which has fired since 08:00, waits if it arrives at this time. */
  const waitAt = (arrival: string, post?: Post) =>
    timeOf(period.endFor(postedAt(arrival, { name: 'HighLatency', starts: '08:00', ...post }), at(arrival)))
  return { clock, period, waitAt }
}

const config = parseConfig(
  `
route: {receiver: team}
receivers: [{name: team}]
inhibit_rules: [{source_matchers: [alertname=HostDown], target_matchers: [alertname=HighLatency]}]`,
  { file: 'test.yml', mode: 'fallback' },
)

test.each<[string, Start, Post, string | undefined]>([
  ['an old alert waits two minutes for one that may inhibit it', {}, {}, '10:02:05'],
  ['an alert that no rule inhibits does not wait', {}, { name: 'DiskFull' }, undefined],
  ['an alert that has begun since does not wait', {}, { starts: '10:00:01' }, undefined],
  ["a script's alert does not wait", {}, { from: 'script' }, undefined],
  ['an alert that began during the downtime waits', { lastPost: '07:00' }, {}, '10:02:05'],
  ['an alert that began before the downtime does not wait', { lastPost: '09:00' }, {}, undefined],
  ['an alert that began just before the restart does not wait', { lastPost: '07:00' }, { starts: '09:59' }, undefined],
  ['an alert from an instance that kept running does not wait', { lastPost: '07:00', isCopy: true }, {}, undefined],
  ['an alert from another instance waits if this one has no data', { isCopy: true }, {}, '10:02:05'],
])('after a start at 10:00, %s', async (_, start, post, expected) => {
  const { clock, waitAt } = startAt('10:00', start)
  await clock.advanceTo(at('10:00:05'))
  expect(waitAt('10:00:05', post)).toBe(expected)
})

test('the period keeps its length when the clock is set', () => {
  const { clock, waitAt } = startAt('10:00')
  waitAt('10:00')
  clock.step(at('11:00'))
  expect([waitAt('11:01'), waitAt('11:01', { ends: '11:01' }), waitAt('11:02')]).toEqual(['11:02', '11:02', undefined])
})

test('a process that was frozen has another period, for the alerts that began meanwhile', async () => {
  const { clock, period, waitAt } = startAt('10:00')
  waitAt('10:00')
  await clock.advanceTo(at('12:00'))
  period.frozen(hour)
  expect([waitAt('12:00', { starts: '11:30' }), waitAt('12:00', { starts: '10:30' })]).toEqual(['12:02', undefined])
})

test('a restart during the period makes resolutions wait again, but only once', () => {
  const storage = memoryStorage()
  startAt('10:00', { storage }).waitAt('10:00')
  const restartAt = (time: string) => startAt(time, { storage, lastPost: '10:00' }).waitAt(time, { ends: time })
  expect([restartAt('10:01'), restartAt('10:01:30')]).toEqual(['10:03', undefined])
})
