import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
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
        ...{ startsAt, endsAt: timestampOf(now + endsIn), updatedAt: timestampOf(now) },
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

test('it does not wait if it can close no incident of unknown alerts', () => {
  expect(setUp(false).waitOf(0)).toBe(0)
})
