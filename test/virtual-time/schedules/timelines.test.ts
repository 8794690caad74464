// Timelines of schedules. Unless they say otherwise, they begin on Monday, 2026-01-05, at noon in UTC.
// @module-tag bulk

import { expect, test } from 'vitest'
import type { WireOccurrences, WireRecurrence } from '../../../src/features/schedules/schema.ts'
import { bulk } from '../../support/bulk.ts'
import {
  backup,
  deleteSchedule,
  editFirst,
  expireFirst,
  get,
  historyTexts,
  play,
  type Steps,
  schedule,
  scheduleIn,
  schedulesPath,
  sent,
  silencesIn,
  skip,
} from '../../support/timeline/schedule-timeline.ts'
import { spanOf } from '../../support/timeline/timeline-case.ts'
import type { Testbed } from '../../support/timeline/timeline-player.ts'
import {
  alert,
  config,
  crash,
  crashAndSetClock,
  defaultTimings,
  post,
  reload,
  restart,
  setClock,
  suspend,
} from '../../support/timeline/timeline-words.ts'

const usual = { config: config({ route: defaultTimings }) }
const fire = post(alert('A', { startsAt: 'now', endsAt: '+60d' }))
const daily = schedule({ cron: '0 13 * * *' })
const berlin = { timeZone: 'Europe/Berlin' }
const newYork = { timeZone: 'America/New_York' }

/** The times of all silences, except those that were expired before they began: `1h-2h 1d1h-1d2h`. */
async function periods(testbed: Testbed): Promise<string> {
  const seconds = (text: string): number => Math.round((Date.parse(text) - testbed.start) / 1000)
  return (await silencesIn(testbed))
    .map(({ startsAt, endsAt }) => [seconds(startsAt), seconds(endsAt)] as const)
    .filter(([start, end]) => start < end)
    .sort(([a], [b]) => a - b)
    .map((times) => times.map(spanOf).join('-'))
    .join(' ')
}

// Each timeline begins at midnight in UTC and lasts a day, so the times are days since then and hours in UTC.
// biome-ignore format: a table
test.each<[string, string, Partial<WireRecurrence>, string]>([
  ['cron keeps its local time in spring', '2026-03-28', { cron: '0 9 * * *', ...berlin }, '8h-9h 1d7h-1d8h 2d7h-2d8h 3d7h-3d8h'],
  ['RRULE keeps its local time in autumn', '2026-10-31', { rrule: 'FREQ=DAILY;BYHOUR=9', until: '2026-11-01', ...newYork }, '13h-14h 1d14h-1d15h'],
  ['cron begins at the end of a gap', '2026-03-28', { cron: '30 2 28-30 3 *', ...berlin }, '1h30m-2h30m 1d1h-1d2h 2d30m-2d1h30m'],
  ['RRULE begins at the end of a gap', '2026-03-28', { rrule: 'FREQ=DAILY;BYHOUR=2;COUNT=2', ...berlin }, '1h-2h 1d1h-1d2h 2d-2d1h'],
  ['cron with two hours begins at the end of a gap', '2026-03-28', { cron: '30 2,14 29 3 *', ...berlin }, '1d1h-1d2h 1d12h30m-1d13h30m'],
  ['cron uses a repeated time once', '2026-10-24', { cron: '30 2 25,26 10 *', ...berlin }, '1d30m-1d1h30m 2d1h30m-2d2h30m'],
  ['RRULE uses a repeated time once', '2026-10-24', { rrule: 'FREQ=DAILY;COUNT=3', start: '2026-10-24T02:30', ...berlin }, '30m-1h30m 1d30m-1d1h30m 2d1h30m-2d2h30m'],
  ['the duration is elapsed time', '2026-03-28', { cron: '0 22 28 3 *', duration: '8h', ...berlin }, '21h-1d5h'],
  ['a change by half an hour', '2026-10-03', { cron: '0 12 3,4 10 *', timeZone: 'Australia/Lord_Howe' }, '1h30m-2h30m 1d1h-1d2h'],
  ['a day without midnight', '2026-09-05', { cron: '0 0 5-7 9 *', timeZone: 'America/Santiago' }, '4h-5h 1d4h-1d5h 2d3h-2d4h'],
  ['an offset of 5:45', '2026-01-05', { cron: '0 6 5 * *', timeZone: 'Asia/Kathmandu' }, '15m-1h15m'],
  ['an exception on a day of 25 hours', '2026-10-24', { cron: '30 23 24-26 10 *', exceptions: ['2026-10-25'], ...berlin }, '21h30m-22h30m 2d22h30m-2d23h30m'],
  ['cron on a leap day', '2028-02-28', { cron: '0 3 29 2 *' }, '1d3h-1d4h'],
  ['cron without a leap day', '2027-02-28', { cron: '0 3 29 2 *' }, ''],
  ['RRULE on a leap day', '2028-02-28', { rrule: 'FREQ=YEARLY', start: '2024-02-29T03:00' }, '1d3h-1d4h'],
  ['2100 has no leap day', '2100-02-28', { rrule: 'FREQ=YEARLY', start: '2024-02-29T03:00' }, ''],
  ['the last day of February in a leap year', '2028-02-28', { rrule: 'FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=3' }, '1d3h-1d4h'],
  ['the last day of February in another year', '2027-02-28', { cron: '0 3 L * *' }, '3h-4h'],
  ['the second Tuesday is created a week ahead', '2026-01-06', { rrule: 'RRULE:freq=monthly;byday=2tu;byhour=3' }, '7d3h-7d4h'],
  ['every other week, since long ago', '2026-01-05', { rrule: 'FREQ=WEEKLY;INTERVAL=2', start: '2020-01-06T03:00' }, '7d3h-7d4h'],
  ['start and until include their days', '2026-01-05', { cron: '0 3 * * *', start: '2026-01-06', until: '2026-01-07' }, '1d3h-1d4h 2d3h-2d4h'],
  ['an exception at a time', '2026-01-05', { cron: '0 3,5 5 * *', exceptions: ['2026-01-05T04:00:00+01:00'] }, '5h-6h'],
  ['an occurrence that has begun applies from now', '2026-01-05', { cron: '0 23 4 * *', duration: '3h' }, '0s-2h'],
  ['overlapping occurrences', '2026-01-05', { cron: '0 3,4 5 * *', duration: '2h' }, '3h-5h 4h-6h'],
])('%s', async (_, date, recurrence, expected) => {
  await using testbed = await play({ '0s': [schedule(recurrence)], '1d': [] }, { ...usual, start: Date.parse(date) })
  expect(await periods(testbed)).toBe(expected)
})

// The silence lasts from 1h to 2h, and the alert fires at 1h10m.
test.each<[string, Steps, Steps, string]>([
  ['nothing else', {}, {}, '2h30s'],
  ['a restart', { '30m': [restart()] }, {}, '2h30s'],
  ['a crash', {}, { '1h20m': [crash(), fire] }, '2h30s'],
  ['a reload', {}, { '1h20m': [reload(usual.config)] }, '2h30s'],
  ['a skip', { '1m': [skip('2026-01-05')] }, {}, '1h10m30s'],
  ['a skip and a crash', { '1m': [skip('2026-01-05'), crash()] }, {}, '1h10m30s'],
  ['a skip and an edit', { '1m': [skip('2026-01-05'), schedule({ comment: 'other' })] }, {}, '1h10m30s'],
  ['a skip of another day', { '1m': [skip('2026-01-06')] }, {}, '2h30s'],
  ['a skip while it is active', {}, { '1h20m': [skip('2026-01-05T13:00')] }, '1h20m30s'],
  ['a skip that is undone', { '1m': [skip('2026-01-05'), skip('2026-01-05', false)] }, {}, '2h30s'],
  ['expiring the silence', { '1m': [expireFirst, restart()] }, {}, '1h10m30s'],
  ['expiring and restoring the silence', { '1m': [expireFirst, skip('2026-01-05', false)] }, {}, '2h30s'],
  ['expiring the silence, and an edit', { '1m': [expireFirst, schedule({ comment: 'other' })] }, {}, '1h10m30s'],
  [
    'expiring the silence while it is active, and an edit',
    { '1h5m': [expireFirst, schedule({ duration: '2h' })] },
    {},
    '1h10m30s',
  ],
  [
    'expiring the silence, two edits and crashes',
    { '1m': [expireFirst, crash(), schedule({ comment: 'a' }), crash(), schedule({ comment: 'b' })] },
    {},
    '1h10m30s',
  ],
  [
    'expiring the silence, an edit and restoring it',
    { '1m': [expireFirst, schedule({ comment: 'a' }), skip('2026-01-05', false)] },
    {},
    '2h30s',
  ],
  [
    'expiring the silence, and a longer duration after its end',
    { '1m': [schedule({ duration: '5m' }), expireFirst], '1h8m': [schedule({ duration: '1h' })] },
    {},
    '1h10m30s',
  ],
  [
    'a longer duration after the end of the silence',
    { '1m': [schedule({ duration: '5m' })], '1h8m': [schedule({ duration: '1h' })] },
    {},
    '2h30s',
  ],
  ['two edits', { '1m': [schedule({ comment: 'a' })], '2m': [schedule({ comment: 'b' })] }, {}, '2h30s'],
  ['extending the silence', {}, { '1h20m': [editFirst({ endsAt: '2026-01-05T14:30:00Z' })] }, '2h30m30s'],
  ['a longer duration', {}, { '1h20m': [schedule({ duration: '90m' })] }, '2h30m30s'],
  ['a shorter duration', {}, { '1h20m': [schedule({ duration: '5m' })] }, '1h20m30s'],
  ['another time zone', { '1m': [schedule(newYork)] }, {}, '1h10m30s'],
  [
    'other matchers',
    {},
    { '1h20m': [schedule({ matchers: [{ name: 'a', value: 'b', isRegex: false }] })] },
    '1h20m30s',
  ],
  ['a deletion', {}, { '1h20m': [deleteSchedule] }, '1h20m30s'],
  ['a deletion and a crash', { '1m': [deleteSchedule, crash()] }, {}, '1h10m30s'],
  ['a deletion after a client has copied the silence', { '1m': [editFirst({ id: '' }), deleteSchedule] }, {}, '2h30s'],
])('when an alert is sent after %s', async (_, before, after, expected) => {
  await using testbed = await play({ '0s': [daily], ...before, '1h10m': [fire], ...after, '3h': [] }, usual)
  expect(sent(testbed)).toEqual([`${expected} /a first notification: A`])
})

test.each([
  ['down', crashAndSetClock],
  ['suspended', suspend],
  ['behind', setClock],
])('a server that was %s for ten days does not create the silences of those days', async (_, jump) => {
  const end = jump === suspend ? '10d2m' : '2m'
  await using testbed = await play(
    { '0s': [daily, jump(864_000)], [end]: [] },
    { ...usual, flags: ['--data.retention=999h'] },
  )
  expect(await periods(testbed)).toBe('1h-2h 1d1h-1d2h 2d1h-2d2h 10d1h-10d2h 11d1h-11d2h 12d1h-12d2h')
})

test('a silence that a user has expired does not return after its retention', async () => {
  await using testbed = await play(
    { '0s': [daily, expireFirst], '50m': [] },
    { ...usual, flags: ['--data.retention=1m'] },
  )
  expect(await periods(testbed)).toBe('1d1h-1d2h 2d1h-2d2h')
  expect((await scheduleIn(testbed))?.next[0]?.state).toBe('expired')
  await schedule({ comment: 'other' })(testbed)
  expect((await scheduleIn(testbed))?.next.slice(0, 2).map(({ state }) => state)).toEqual(['skipped', 'pending'])
})

test(
  'thousands of occurrences have three pending silences, also beyond those that were computed first',
  bulk,
  async () => {
    await using testbed = await play({ '0s': [schedule({ cron: '*/15 * * * *', duration: '5m' })], '6d1m': [] }, usual)
    const states = (await silencesIn(testbed)).map(({ status }) => status.state)
    expect(states.filter((state) => state !== 'expired')).toEqual(['active', 'pending', 'pending', 'pending'])
    expect((await get<WireOccurrences>(testbed, `${schedulesPath}/occurrences`)).isComplete).toBe(false)
  },
)

test('--silences.max-silences applies, and is reported once', async () => {
  const flags = ['--silences.max-silences=2']
  await using testbed = await play({ '0s': [daily], '10m': [] }, { ...usual, flags, hasHistory: true })
  const problem = 'exceeded maximum number of silences: 2 (limit: 2)'
  expect(await scheduleIn(testbed)).toMatchObject({ problem })
  expect(await historyTexts(testbed, 'kind=schedule failed')).toEqual([
    `A schedule by ada could not create its silences: ${problem}`,
  ])
  expect((await testbed.call({ method: 'GET', path: '/metrics' })).body).toContain(
    'tocsin_schedules{state="failing"} 1',
  )
})

test('the history and explanations name the schedule', async () => {
  const steps = { '0s': [schedule({ cron: '0 13 5 * *' }), skip('2026-02-05')], '1h10m': [fire] }
  await using testbed = await play(steps, { ...usual, hasHistory: true })
  const id = (await scheduleIn(testbed))?.id
  expect(JSON.stringify(await get(testbed, '/api/tocsin/v1/explain?labels=alertname="A"'))).toContain(
    `from the schedule ${id}`,
  )
  await deleteSchedule(testbed)
  expect(await historyTexts(testbed, `text=${id}`)).toEqual([
    'ada created a schedule: backup',
    'A schedule by ada created a silence: backup',
    'Someone skipped the occurrence at 2026-02-05T13:00:00Z: backup',
    'Someone deleted a schedule: backup',
    'A silence created by ada expired: backup',
  ])
})

test.each<[object, string]>([
  [{}, 'either cron or rrule'],
  [{ cron: '@daily', rrule: 'FREQ=DAILY' }, 'either cron or rrule'],
  [{ cron: '0 0 30 2 *' }, 'no occurrence'],
  [{ rrule: 'FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30' }, 'no occurrence'],
  [{ cron: '@daily', until: '2025-01-01' }, 'no occurrence'],
  [{ cron: '@hourly' }, 'all the time'],
  [{ cron: '@daily', duration: '24h', ...berlin }, 'all the time'],
  [{ rrule: 'FREQ=MONTHLY', duration: '31d' }, 'all the time'],
  [{ cron: '*/5 * * * *', duration: '1m' }, 'more than 96 occurrences a day'],
  [{ rrule: 'FREQ=HOURLY;COUNT=50', duration: '1d' }, 'more than 10 occurrences overlap'],
  [{ cron: '* * * * * *' }, 'five fields'],
  [{ cron: '2030-01-01T00:00:00' }, 'five fields'],
  [{ cron: '0 25 * * *' }, 'hour'],
  [{ rrule: 'FREQ=WEEKLY;BYDAY=2TU' }, 'use INTERVAL=2'],
  [{ rrule: 'FREQ=WEEKLY;BYDAYS=SA' }, 'no part BYDAYS'],
  [{ rrule: 'FREQ=DAILY;BYHOUR=24' }, 'invalid value in BYHOUR=24'],
  [{ rrule: 'FREQ=DAILY;INTERVAL=0' }, 'invalid value in INTERVAL=0'],
  [{ rrule: 'FREQ=DAILY\nRDATE:20300101' }, 'invalid value'],
  [{ rrule: 'BYDAY=SA' }, 'needs FREQ'],
  [{ cron: '@daily', timeZone: 'Mars/Olympus' }, 'is unknown'],
  [{ cron: '@daily', timeZone: 'Local' }, 'cannot be Local'],
  [{ cron: '@daily', timezone: 'UTC' }, 'no field timezone'],
  [{ cron: '@daily', duration: '0s' }, 'from 1m to 1y'],
  [{ cron: '@daily', exceptions: ['2026-02-30'] }, 'is not a date'],
  [{ cron: '@daily', matchers: [null] }, 'matchers.0 must be'],
  [{ cron: '@daily', matchers: [{ name: 'a', value: '.*', isRegex: true }] }, 'must not match the empty string'],
  [{ cron: '@daily', annotations: { tocsin_renotify: 'yes' } }, 'true or false'],
  [{ cron: '@daily', annotations: { tocsin_expire_when_idle: 'soon' } }, 'must be a duration'],
])('refuses %j', async (fields, message) => {
  await using testbed = await play({}, usual)
  const reply = await testbed.call({ method: 'POST', path: schedulesPath, body: { ...backup, ...fields } })
  expect(reply).toEqual({ status: 400, body: expect.stringContaining(message) })
  expect(await scheduleIn(testbed)).toBeUndefined()
})
