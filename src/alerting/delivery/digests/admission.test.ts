import { expect, test } from 'vitest'
import { deliveredAlert, notificationWith } from '../../../../test/support/delivery.ts'
import { directPath } from '../../../model/delivery-path.ts'
import type { Notification } from '../../../model/notification.ts'
import { hour, minute } from '../../../model/time/instant.ts'
import type { NotificationUpdate } from '../deduplication/notification-update.ts'
import type { DeliveryStatus } from '../delivery-status.ts'
import { type Admission, admissionOf, type WindowFacts } from './admission.ts'

const now = 2 * minute
const free = { kind: 'free' } as const
const counted = { kind: 'counted' } as const
const heldUntil = (minutes: number) => ({ kind: 'held', dueAt: minutes * minute }) as const
const stepIn = (minutes: number) => ({ nextStep: { at: now + minutes * minute, after: 10 * minute } })
const atStep = { path: { ...directPath('{}:{}'), step: { from: 'team', id: 'lead' } } }
const digest = { digestOf: { receiver: 'team', name: 'webhook', index: 0 } }
const closing = { reason: 'all alerts resolved' } as const
const repeat = { reason: 'repeat interval elapsed', lastNotified: minute } as const
const named: DeliveryStatus = { state: 'named', alertStatus: 'firing', at: 0 }
const waiting: DeliveryStatus = {
  state: 'held',
  alertStatus: 'firing',
  at: 0,
  dueAt: hour,
  digestKey: '',
  earlier: undefined,
}
const offDutyAt4 = { lastMinuteOnDuty: () => 3 * minute, statuses: () => [{ state: 'none' } as const] }
const acknowledgementEnded = (at: number) =>
  ({ ...stepIn(10), renotify: { at, reason: 'acknowledgement ended' } }) as const

const cases: readonly [string, Partial<NotificationUpdate>, Partial<Notification>, Partial<WindowFacts>, Admission][] =
  [
    ['a page while there is room', {}, {}, { isFull: false }, counted],
    ['a page in a full window', {}, {}, {}, heldUntil(60)],
    ['a retry of a page that is counted already', {}, {}, { isCounted: true }, free],
    ['an update that only changes the log', { alerts: [] }, {}, {}, free],
    ['a digest', {}, digest, {}, free],
    ["the resolution of a group's own incident", { ...closing, hasIncident: true }, {}, {}, free],
    ['the resolution of what only digests have had', closing, {}, {}, heldUntil(60)],
    ['a page on a route that escalates', {}, stepIn(10), {}, heldUntil(5)],
    ['a page whose step is due before the digest', {}, stepIn(3), {}, counted],
    ['a repeat whose step is due before the digest', repeat, stepIn(3), {}, heldUntil(5)],
    [
      'a repeat with a held alert, whose step is due before the digest',
      repeat,
      stepIn(3),
      { statuses: () => [waiting] },
      counted,
    ],
    ['a page after an acknowledgement', { lastNotified: minute }, acknowledgementEnded(now), {}, counted],
    [
      'a page after the end of an acknowledgement was already notified',
      { lastNotified: minute },
      acknowledgementEnded(1),
      {},
      heldUntil(5),
    ],
    [
      'a resolution of what a step never got, while there is room',
      closing,
      atStep,
      { isFull: false, statuses: () => [waiting] },
      heldUntil(60),
    ],
    ['a page whose receiver goes off duty first', {}, {}, offDutyAt4, heldUntil(3)],
    [
      'a repeat whose receiver goes off duty first',
      repeat,
      {},
      { ...offDutyAt4, statuses: () => [named] },
      heldUntil(60),
    ],
    ['a page whose step is due between the early and the usual digest', {}, stepIn(2), offDutyAt4, counted],
    ['a resolution of what a step has', closing, atStep, { isFull: false }, counted],
  ]

test.each(cases)("the rate limit's decision about %s", (_, update, notification, window, expected) => {
  const page = {
    alerts: [deliveredAlert({ alertname: 'A' })],
    reason: 'first notification',
    hasIncident: false,
    lastNotified: undefined,
  } as const
  const full = { per: hour, isFull: true, isCounted: false, statuses: () => [named], lastMinuteOnDuty: () => undefined }
  expect(
    admissionOf({ ...page, ...update }, notificationWith({ now, ...notification }), { ...full, ...window }),
  ).toEqual(expected)
})
