import { expect, test } from 'vitest'
import {
  deliverySources,
  digestAt,
  forStep,
  heldEntry,
  queueBench,
  webhookOf,
} from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { OutboxEntry } from '../outbox/outbox-entry.ts'
import { type DigestContext, recheckDigest } from './recheck-digest.ts'

type Bench = ReturnType<typeof queueBench>

const { groupKey } = digestAt('10:10')
const a = firingAlert('A')

/** Rechecks the digest of 10:10. Returns the lists that are not empty. */
function recheck(bench: Bench, held: readonly OutboxEntry[], more: Partial<DigestContext> = {}) {
  const entries = held.map((entry) => ({ ...entry, key: '' }))
  const usual = { groupKey, integration: webhookOf('team'), sendResolved: true, hasNext: true, now: at('10:10') }
  const { listed, finished, late, lost, outcomes } = recheckDigest(entries, { ...bench, ...usual, ...more })
  return {
    listed: namesOf(listed) || undefined,
    finished: namesOf(finished.map(({ alert }) => alert)) || undefined,
    late: namesOf(late.map(({ alert }) => alert)) || undefined,
    lost: namesOf(lost) || undefined,
    logAs: outcomes.map(({ alertStatus }) => alertStatus).join() || undefined,
  }
}

test('an alert that two groups have held is listed once', () => {
  expect(recheck(queueBench(), [heldEntry(a), heldEntry(a, { groupKey: 'other' })])).toEqual({ listed: 'A' })
})

test.each([
  ['first', [a, forStep(a)]],
  ['last', [forStep(a), a]],
])("the route's copy is listed in place of the step's, also if it was held %s", (_, copies) => {
  const entries = copies.map((copy) => ({ ...heldEntry(copy), key: '' }))
  const context = { groupKey, integration: webhookOf('team'), sendResolved: true, hasNext: true, now: at('10:10') }
  const { listed } = recheckDigest(entries, { ...queueBench(), ...context })
  expect(listed.map(({ marks }) => marks?.escalation)).toEqual([undefined])
})

test.each([
  ['a new alert that is silenced', heldEntry(a), 'suppressed', { finished: 'A', logAs: 'nothing' }],
  ['a known alert that is silenced', heldEntry(a, { isNew: false }), 'suppressed', { finished: 'A' }],
  ['a known alert that goes elsewhere', heldEntry(a, { isNew: false }), 'rerouted', { finished: 'A', logAs: 'firing' }],
] as const)('%s leaves the digest, and the log says what the integration knows', (_, entry, verdict, expected) => {
  const bench = queueBench()
  bench.server.rechecks.A = { verdict }
  expect(recheck(bench, [entry])).toEqual(expected)
})

test("a step's resolution moves to the next digest while the alert fires again and is not due at the step", () => {
  const bench = queueBench()
  bench.alerts.replace([firingAlert('A', '10:08')])
  bench.server.rechecks.A = { verdict: 'rerouted' }
  const entry = heldEntry(forStep(resolvedAlert('A', '10:03')), { isNew: false })
  expect(recheck(bench, [entry])).toEqual({ late: '-A', logAs: 'firing' })
})

test('a new alert that has resolved is lost to an integration without send_resolved', () => {
  const bench = queueBench()
  bench.alerts.replace([resolvedAlert('A', '10:03')])
  expect(recheck(bench, [heldEntry(a)], { sendResolved: false })).toEqual({
    finished: 'A',
    lost: '-A',
    logAs: 'nothing',
  })
})

test('once the digest is sent, its alerts are logged as it had them, and others move to the next digest', async () => {
  const bench = queueBench()
  await bench.log(groupKey, [resolvedAlert('A', '10:00')])
  expect(recheck(bench, [heldEntry(a), heldEntry(firingAlert('B'))])).toEqual({
    finished: 'A',
    late: 'B',
    logAs: 'resolved',
  })
})

test('an alert that its own group has sent leaves the digest without a correction', async () => {
  const bench = queueBench()
  await bench.log('group', [a])
  expect(recheck(bench, [heldEntry(a)])).toEqual({ finished: 'A' })
})

test.each([
  ['stays for a retry interval if another instance has held it', true, '10:14', {}],
  [
    'is dropped after a retry interval if another instance has held it',
    true,
    '10:15',
    { finished: 'A', logAs: 'nothing' },
  ],
  ['is dropped at once if this instance has held it', false, '10:10', { finished: 'A', logAs: 'nothing' }],
])('an alert without a route %s', async (_, isHeldByOther, now, expected) => {
  const bench = queueBench()
  const holder = isHeldByOther ? deliverySources() : bench
  await bench.queue.add([heldEntry(a)])
  await holder.log('group', [a], { hold: { dueAt: at('10:10'), hasIncident: false, sentAt: undefined } })
  bench.notificationLog.merge([...holder.notificationLog.entries()])
  bench.server.rechecks.A = { verdict: 'rerouted', lacksRoute: true }
  expect(recheck(bench, [heldEntry(a)], { now: at(now) })).toEqual(expected)
})
