import { expect, test } from 'vitest'
import { db1, lastWith } from '../../../test/support/delivery-examples.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { hour } from '../../model/time/instant.ts'
import { entryAt, nextPossibleMessage } from './expected-entry.ts'

const never = Number.POSITIVE_INFINITY
const last = lastWith([db1])
const drop = { at: at('11:10'), alerts: [{ labels: db1.labels, status: 'nothing' }] } as const

test.each([
  ['the repeat', '11:00', { last }, {}, at('14:00') + 1],
  ['an earlier change', '11:00', { last }, { changesAt: at('12:00') }, at('12:00')],
  ['the digest that drops an alert', '11:00', { last, drop }, {}, at('11:10')],
  ['the end of a silence, even after the repeat', '11:00', { last }, { suppressedUntil: at('16:00') }, at('16:00')],
  ['nothing after a repeat that was not sent', '15:00', { last }, {}, never],
])('after a message at 10:00, the forecast skips to %s', (_, time, entry, changes, expected) => {
  const flush = { now: at(time), repeatInterval: 4 * hour }
  expect(nextPossibleMessage(flush, entry, { changesAt: never, suppressedUntil: 0, ...changes })).toBe(expected)
})

test.each([
  ['11:09', 'firing'],
  ['11:10', undefined],
])('at %s, an alert that a digest drops at 11:10 is listed as %s', (time, status) => {
  expect(entryAt({ last, drop }, at(time)).last?.statusOf(db1.labels)).toBe(status)
})
