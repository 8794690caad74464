import { expect, test } from 'vitest'
import { type Post, postedAt } from '../../../test/support/named-alerts.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import { arrivalAfterEnd, planUpdate } from './plan-update.ts'

const context = { from: 'client', now: at('03:02') } as const
const firing = postedAt('03:00', { starts: '02:00' })
const end = { starts: '02:00', ends: '03:00' }
const ended = postedAt('03:00', end)

test.each<[string, Alert | undefined, boolean, Post, string]>([
  ['a new alert is stored with its own start', undefined, false, {}, 'unknown 03:02 03:02'],
  ['a resend keeps the earlier start', firing, false, {}, 'resend 02:00 03:02'],
  ['the end of a firing alert is a change, and keeps the start', firing, false, end, 'change 02:00 03:02'],
  ['a repeated end keeps the time of the first end', ended, false, end, 'resend 02:00 03:00'],
  ['a repeated end also finds a removed alert', ended, true, end, 'resend 02:00 03:00'],
  ['a new outage of a resolved alert is a change with a new start', ended, false, {}, 'change 03:02 03:02'],
  ['a new outage does not find a removed alert', ended, true, {}, 'unknown 03:02 03:02'],
])('%s', (_, stored, isRemoved, post, expected) => {
  const { before, after, isResend } = planUpdate(postedAt('03:02', post), stored, isRemoved, context)
  const kind = before === undefined ? 'unknown' : isResend ? 'resend' : 'change'
  expect(`${kind} ${timeOf(after.startsAt.at)} ${timeOf(after.updatedAt.at)}`).toBe(expected)
})

test.each([
  ['an unknown alert is reported', undefined, '03:01', { behind: 60_000, isExtended: false }],
  ['an end that keeps moving is reported', ended, '03:01', { behind: 60_000, isExtended: true }],
  ['an unchanged end is not reported', ended, '03:00', undefined],
  ['an end of a moment ago is not reported', ended, '03:01:59', undefined],
  ['the end of a firing alert is not reported', firing, '03:01', undefined],
])('of the alerts that arrive ended, %s', (_, before, ends, expected) => {
  expect(arrivalAfterEnd(postedAt('03:02', { ...end, ends }), before, context)).toEqual(expected)
})
