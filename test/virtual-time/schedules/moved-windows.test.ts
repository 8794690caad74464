// Windows that someone has extended or moved, and skips whose window a save moves. Each timeline begins on Monday,
// 2026-01-05, at noon in UTC.

import { expect, test } from 'vitest'
import { droppedSkips, endedOccurrences } from '../../../src/features/schedules/save-effects.ts'
import { editFirst, play, schedule, scheduleIn, silencesIn, skip } from '../../support/timeline/schedule-timeline.ts'
import { config, defaultTimings } from '../../support/timeline/timeline-words.ts'

const usual = { config: config({ route: defaultTimings }) }
const daily = schedule({ cron: '0 13 * * *' })
const at = (time: string) => `2026-01-${time}:00.000Z`
const planned = { startsAt: at('05T13:00'), endsAt: at('05T14:00') }

test('an extended window is the next one until its silence ends, and can be skipped', async () => {
  await using server = await play({ '0s': [daily], '90m': [editFirst({ endsAt: at('05T16:00') })], '3h': [] }, usual)
  const [first] = (await scheduleIn(server))?.next ?? []
  expect(first).toMatchObject({ startsAt: planned.startsAt, endsAt: at('05T16:00'), state: 'active', planned })
  await skip(planned.startsAt)(server)
  expect((await silencesIn(server)).filter(({ status }) => status.state === 'active')).toEqual([])
  expect((await scheduleIn(server))?.next[0]?.startsAt).toBe(at('06T13:00'))
})

test('a moved window has its new place, and is skipped by the start that the list shows', async () => {
  const moved = { startsAt: at('06T20:00'), endsAt: at('06T21:00') }
  await using server = await play({ '0s': [daily, editFirst(moved)] }, usual)
  expect((await scheduleIn(server))?.next.slice(0, 2)).toMatchObject([
    { startsAt: at('06T13:00') },
    { ...moved, planned },
  ])
  await skip(moved.startsAt)(server)
  expect((await scheduleIn(server))?.skipped).toMatchObject([planned])
})

test.each([
  ['30 23 * * *', '30 0 * * *', '05T23:30', ['06T00:30']],
  ['30 0 * * *', '30 23 * * *', '07T00:30', ['06T23:30']],
  ['30 23 * * SAT', '30 0 * * SUN', '10T23:30', ['11T00:30']],
  ['0 8 * * *', '0 22 * * *', '07T08:00', ['07T22:00']],
  ['0 22 * * SAT', '0 22 * * SUN', '10T22:00', []],
])('from %s to %s, the skip of %s becomes %j', async (from, to, start, expected) => {
  await using server = await play({ '0s': [schedule({ cron: from }), skip(at(start))] }, usual)
  const before = (await scheduleIn(server))!
  await schedule({ cron: to })(server)
  const saved = (await scheduleIn(server))!
  expect((saved.skipped ?? []).map(({ startsAt }) => startsAt)).toEqual(expected.map(at))
  expect(droppedSkips(before, saved, server.start)).toHaveLength(1 - expected.length)
})

test.each([
  [{ cron: '0 15 * * *' }, 1],
  [{ duration: '10m' }, 1],
  [{ cron: '10 13 * * *' }, 0],
  [{ comment: 'other' }, 0],
])('at 13:30, saving %j ends %i running windows', async (change, count) => {
  await using server = await play({ '0s': [daily], '90m': [] }, usual)
  const before = (await scheduleIn(server))!
  await schedule(change)(server)
  const saved = (await scheduleIn(server))!
  expect(endedOccurrences(before, saved.next, Date.parse(saved.updatedAt))).toHaveLength(count)
  expect((await silencesIn(server)).filter(({ status }) => status.state === 'active')).toHaveLength(1 - count)
})

test('a skip that has moved is not among the dropped ones', async () => {
  await using server = await play({ '0s': [daily, skip(at('06T13:00')), skip(at('10T13:00'))] }, usual)
  const before = (await scheduleIn(server))!
  await schedule({ cron: '30 13 * * 1-5' })(server)
  expect(droppedSkips(before, (await scheduleIn(server))!, server.start)).toMatchObject([{ startsAt: at('10T13:00') }])
})
