import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../../test/support/delivery.ts'
import type { Alert } from '../../../model/alert.ts'
import { withMarks } from '../../../model/marks.ts'
import type { DeliveryStatus } from '../delivery-status.ts'
import type { RecheckedHeldAlert } from './held-alert.ts'
import { type DigestFacts, decideHeldAlert, type HeldAlertDecision } from './held-alert-decision.ts'

const firing = deliveredAlert({ alertname: 'DiskFull' })
const resolved = deliveredAlert({ alertname: 'DiskFull' }, { endsAt: resolvedAt })
const { now } = deliveryOf([firing]).notification
const none: DeliveryStatus = { state: 'none' }
const named: DeliveryStatus = { state: 'named', alertStatus: 'firing', at: now }
const atStep = (alert: Alert) => withMarks(alert, { escalation: { from: 'team', after: 60_000 } })
const step = { copy: atStep(firing) }
const firesAgainAtStep = { copy: atStep(resolved), verdict: 'rerouted' } as const

const cases: readonly [string, Partial<RecheckedHeldAlert>, Partial<DigestFacts>, HeldAlertDecision][] = [
  ['a firing alert', {}, {}, 'list'],
  ['an alert that has resolved while it waited', { alert: resolved }, {}, 'list'],
  ['an alert that is silenced now', { verdict: 'suppressed' }, {}, 'drop'],
  ['an alert whose integration is gone', {}, { sendResolved: undefined }, 'drop'],
  [
    'a resolution whose integration is gone, which becomes a dead letter',
    { alert: resolved },
    { sendResolved: undefined },
    'list',
  ],
  ['an alert that the digest has had', {}, { isDigestSent: true, status: named }, 'sent by digest'],
  ['an alert that was held after the digest was sent', {}, { isDigestSent: true }, 'too late'],
  [
    'a resolution after the digest has called it firing',
    { copy: resolved, alert: resolved },
    { isDigestSent: true, status: named },
    'too late',
  ],
  [
    'an alert that has resolved after the digest was sent',
    { alert: resolved },
    { isDigestSent: true, status: named },
    'sent by digest',
  ],
  ['a new alert that its group has sent since', {}, { statusInGroup: () => named }, 'sent by group'],
  ['an alert whose earlier episode its group has sent', {}, { statusInGroup: () => ({ ...named, at: 1 }) }, 'list'],
  ['a repeat', {}, { isNew: false, statusInGroup: () => named }, 'list'],
  ['a new alert that has resolved, without send_resolved', { alert: resolved }, { sendResolved: false }, 'dead letter'],
  [
    'a known alert that has resolved, without send_resolved',
    { alert: resolved },
    { sendResolved: false, isNew: false },
    'drop',
  ],
  ['an alert that has resolved before its step has got it', { ...step, alert: resolved }, {}, 'drop'],
  [
    'an alert that has resolved before its step has got it, without send_resolved',
    { ...step, alert: resolved },
    { sendResolved: false },
    'drop',
  ],
  ['a resolution of what a step has', { ...step, alert: resolved }, { isNew: false }, 'list'],
  ['a new alert that goes elsewhere now', { verdict: 'rerouted', lacksRoute: true }, {}, 'drop'],
  ['a known alert that goes elsewhere now', { verdict: 'rerouted', lacksRoute: true }, { isNew: false }, 'rerouted'],
  [
    'an alert that another instance may have a route for',
    { verdict: 'rerouted', lacksRoute: true },
    { awaitsHolder: () => true },
    'await holder',
  ],
  ['a resolution for a step, whose alert fires again', firesAgainAtStep, { isNew: false }, 'pending at step'],
  [
    'a resolution for a step, whose alert fires again, without a next digest',
    firesAgainAtStep,
    { isNew: false, hasNext: false },
    'rerouted',
  ],
]

test.each(cases)('the decision about %s', (_, held, facts, expected) => {
  const plain = {
    copy: firing,
    alert: firing,
    verdict: 'passes',
  } as const
  const usual = {
    now,
    sendResolved: true,
    isDigestSent: false,
    hasNext: true,
    isNew: true,
    status: none,
    statusInGroup: () => none,
    awaitsHolder: () => false,
  }
  expect(decideHeldAlert({ ...plain, ...held }, { ...usual, ...facts })).toBe(expected)
})
