import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import type { Delivery } from '../../model/notification.ts'
import { zeroTimestamp } from '../../model/time/instant.ts'
import { idempotencyKey } from './idempotency-key.ts'

const later = { at: Date.UTC(2026, 0, 5, 12, 30), text: '2026-01-05T12:30:00Z' }
const firing = deliveredAlert({ alertname: 'A' })
const first = deliveryOf([firing])
const repeated: Delivery = { ...first, lastNotified: 1000 }

test.each<[string, one: Delivery, other: Delivery, isSame: boolean]>([
  ['another attempt, or another instance', first, deliveryOf([firing], { now: later.at, flush: 3 }), true],
  ['an alert that was received again', first, deliveryOf([{ ...firing, updatedAt: later }]), true],
  ['another group or integration', first, { ...first, logKey: 'other' }, false],
  ['another alert', first, deliveryOf([firing, deliveredAlert({ alertname: 'A', n: '2' })]), false],
  ['a resolved alert', first, deliveryOf([{ ...firing, endsAt: resolvedAt }]), false],
  ['an alert that fires again', first, deliveryOf([{ ...firing, startsAt: later, endsAt: zeroTimestamp }]), false],
  ['a repeated notification', first, repeated, false],
  ['the next repeated notification', repeated, { ...first, lastNotified: 2000 }, false],
  ['a time that another instance has rounded', repeated, { ...first, lastNotified: 1000.0001 }, true],
])('whether the idempotency key stays the same for %s', (_, one, other, isSame) => {
  expect(idempotencyKey(one) === idempotencyKey(other)).toBe(isSame)
})
