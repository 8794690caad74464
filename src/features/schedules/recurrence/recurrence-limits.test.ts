import { expect, test } from 'vitest'
import { hour, minute } from '../../../model/time/instant.ts'
import { expandRecurrence } from './expand-recurrence.ts'
import type { Expansion } from './recurrence.ts'
import { findExcess, mayHaveExcess } from './recurrence-limits.ts'

// The clocks go forward by half an hour on 2026-10-04.
const around = { timeZone: 'Australia/Lord_Howe', start: '2026-10-02T00:59', until: '2026-10-06', exceptions: [] }
const durations = [10 * minute, 2 * hour, 3 * hour, 4 * hour, 5 * hour, 9 * hour, 10 * hour, 11 * hour]

test.each([
  ...['@hourly', '59 * * * *', '0,1 * * * *', '*/25 * * * *', '5-55/20 * * * *', '0-4 * * * *', '0,1/10 * * * *'].map(
    (cron) => ({ cron }),
  ),
  ...['HOURLY', 'HOURLY;BYMINUTE=0,1', 'HOURLY;BYMINUTE=0,1;BYSECOND=0,1,2', 'MINUTELY;INTERVAL=10'].map((rule) => ({
    rrule: `FREQ=${rule}`,
  })),
])('the text of %j never hides an excess', (rule) => {
  const excessive = durations.filter((duration) => {
    const expansion = expandRecurrence({ recurrence: { ...around, ...rule, duration }, now: Date.UTC(2026, 9, 1) })
    return findExcess(expansion as Expansion, duration) !== undefined
  })
  expect(excessive).not.toEqual([])
  expect(excessive.filter((duration) => !mayHaveExcess({ ...around, ...rule, duration }))).toEqual([])
})

test.each([{ cron: '0 */4 * * *' }, { cron: '*/30 * * * *' }, { rrule: 'FREQ=HOURLY;INTERVAL=4' }])(
  'the text of %j shows that it has no excess',
  (rule) => {
    expect(mayHaveExcess({ ...around, ...rule, duration: 2 * hour })).toBe(false)
  },
)
