import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../../test/support/delivery.ts'
import type { Alert } from '../../../model/alert.ts'
import { withMarks } from '../../../model/marks.ts'
import type { Receipt } from '../delivery-status.ts'
import type { ReviewedHeldAlert } from './held-alert.ts'
import { type DigestFacts, type Fate, fateOf } from './held-alert-decision.ts'

const firing = deliveredAlert({ alertname: 'DiskFull' })
const resolved = deliveredAlert({ alertname: 'DiskFull' }, { endsAt: resolvedAt })
const { now } = deliveryOf([firing]).notification
const none: Receipt = { state: 'none' }
const named: Receipt = { state: 'named', status: 'firing', at: now }
const atStep = (alert: Alert) => withMarks(alert, { escalation: { from: 'team', after: 60_000 } })
const step = { copy: atStep(firing) }
const firesAgainAtStep = { copy: atStep(resolved), verdict: 'rerouted' } as const

const cases: readonly [string, Partial<ReviewedHeldAlert>, Partial<DigestFacts>, Fate][] = [
  ['a firing alert', {}, {}, 'list'],
  ['one that has resolved while it waited', { alert: resolved }, {}, 'list'],
  ['one that is silenced now', { verdict: 'suppressed' }, {}, 'drop'],
  ['one whose integration is gone', {}, { sendResolved: undefined }, 'drop'],
  [
    'a resolution whose integration is gone, which becomes a dead letter',
    { alert: resolved },
    { sendResolved: undefined },
    'list',
  ],
  ['one that the digest has had', {}, { isDigestSent: true, receipt: named }, 'sent by digest'],
  ['one that was held after the digest was sent', {}, { isDigestSent: true }, 'too late'],
  [
    'a resolution after the digest has called it firing',
    { copy: resolved, alert: resolved },
    { isDigestSent: true, receipt: named },
    'too late',
  ],
  [
    'one that has resolved after the digest was sent',
    { alert: resolved },
    { isDigestSent: true, receipt: named },
    'sent by digest',
  ],
  ['a new alert that its group has sent since', {}, { groupReceipt: () => named }, 'sent by group'],
  ['one whose earlier episode its group has sent', {}, { groupReceipt: () => ({ ...named, at: 1 }) }, 'list'],
  ['a repeat', {}, { isNew: false, groupReceipt: () => named }, 'list'],
  ['a new alert that has resolved, without send_resolved', { alert: resolved }, { sendResolved: false }, 'dead letter'],
  [
    'a known alert that has resolved, without send_resolved',
    { alert: resolved },
    { sendResolved: false, isNew: false },
    'drop',
  ],
  ['one that has resolved before its step has got it', { ...step, alert: resolved }, {}, 'drop'],
  ['the same without send_resolved', { ...step, alert: resolved }, { sendResolved: false }, 'drop'],
  ['a resolution of what a step has', { ...step, alert: resolved }, { isNew: false }, 'list'],
  ['a new alert that goes elsewhere now', { verdict: 'rerouted', lacksRoute: true }, {}, 'drop'],
  ['a known alert that goes elsewhere now', { verdict: 'rerouted', lacksRoute: true }, { isNew: false }, 'rerouted'],
  [
    'one that another instance may have a route for',
    { verdict: 'rerouted', lacksRoute: true },
    { awaitsHolder: () => true },
    'await holder',
  ],
  ['a resolution for a step, whose alert fires again', firesAgainAtStep, { isNew: false }, 'owed to step'],
  ['the same without a next digest', firesAgainAtStep, { isNew: false, hasNext: false }, 'rerouted'],
]

test.each(cases)('the fate of %s', (_, held, facts, expected) => {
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
    receipt: none,
    groupReceipt: () => none,
    awaitsHolder: () => false,
  }
  expect(fateOf({ ...plain, ...held }, { ...usual, ...facts })).toBe(expected)
})
