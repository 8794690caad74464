import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { FlushBench } from '../../../test/support/flushes.ts'
import { alertsOf, labelsOf } from '../../../test/support/named-alerts.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { mustPostponeResolutions, postponeResolutions, withUnconfirmed } from './unconfirmed-rules.ts'

const isIn = (names: string) => (alert: Alert) => names.includes(alert.labels.get('alertname'))

test.each<[string, string, { readonly waiting: string; readonly suppressed?: string }, boolean]>([
  ['a resolution waits for the alerts that may still arrive', '-A', { waiting: 'A' }, true],
  ['a resolution that waits for no alerts is sent', '-A', { waiting: '' }, false],
  ['a firing alert keeps the incident open, so the resolution is sent', '-A B', { waiting: 'A' }, false],
  ['a resolution is postponed if the only firing alert is waiting too', '-A B', { waiting: 'A B' }, true],
  ['a resolution is postponed if the only firing alert is suppressed', '-A B', { waiting: 'A', suppressed: 'B' }, true],
  ['one waiting resolution holds back the others', '-A -B', { waiting: 'A' }, true],
  ['a firing alert that waits holds back no resolution', '-A B', { waiting: 'B' }, false],
])('%s', (_, names, { waiting, suppressed = '' }, isPostponed) => {
  const alerts = alertsOf(names)
  const unsuppressed = () => alerts.filter((alert) => !isIn(suppressed)(alert))
  expect(mustPostponeResolutions({ alerts, now: noon }, isIn(waiting), unsuppressed)).toBe(isPostponed)
})

test('after a start with only a notification log, the first resolution waits for a round of resends', async () => {
  const bench = new FlushBench()
  const entry = { groupKey: '{}:{}', integration: { receiver: 'a', name: 'webhook', index: 0 }, at: noon - hour }
  const firing = ['db-1', 'db-2'].map((name) => labelsOf(name).fingerprint)
  await bench.notificationLog.record({ ...entry, firing, resolved: [], repeatInterval: 4 * hour })
  await bench.coordinator.load()
  await bench.until('10s')
  await bench.post('-db-1', { startsAt: timestampOf(noon - 2 * hour), generatorURL: 'http://prometheus.test' })
  expect(await bench.runPhase(postponeResolutions)).toEqual({ passed: undefined, isDelivered: false })
  await bench.until('3m')
  expect(bench.sent).toEqual(['2m10s a all alerts resolved: -db-1'])
})

/** Returns a notification at noon, in which the alerts `extended` would have timed out at 11:59. */
function afterReboot(names: string, extended: string) {
  const extension = { originalEnd: noon - minute, resendDueAt: noon + minute }
  const alerts = alertsOf(names).map((alert) => (isIn(extended)(alert) ? { ...alert, extension } : alert))
  return notificationWith({ alerts, now: noon })
}

test.each<[string, string, { readonly extended: string; readonly waiting: string }, string[], boolean]>([
  ['an alert that was not resent is neither due nor repeated', 'A', { extended: 'A', waiting: 'A' }, ['A'], true],
  ['one resent alert confirms the notification', 'A B', { extended: 'A', waiting: 'A' }, ['A'], false],
  [
    'a resolved alert does not confirm the notification, and is always due',
    'A -B',
    { extended: 'A', waiting: 'A B' },
    ['A'],
    true,
  ],
  ['an extended alert that does not wait is due, but not repeated', 'A', { extended: 'A', waiting: '' }, [], true],
  ['an alert that waits for its inhibitor is confirmed', 'A', { extended: '', waiting: 'A' }, ['A'], false],
  ['without a downtime, all alerts are due and confirmed', 'A -B', { extended: '', waiting: '' }, [], false],
])('%s', (_, names, { extended, waiting }, notDue, isUnconfirmed) => {
  const result = withUnconfirmed(afterReboot(names, extended), isIn(waiting), noon)
  expect(result.notDue ?? []).toEqual(notDue.map((name) => labelsOf(name).fingerprint))
  expect(result.isUnconfirmed ?? false).toBe(isUnconfirmed)
})

test('a notification with only resolutions is not unconfirmed without a downtime', () => {
  expect(withUnconfirmed(afterReboot('-A', ''), isIn(''), noon).isUnconfirmed).toBeFalsy()
})

test('alerts that were not due before stay so, and are listed once', () => {
  const a = labelsOf('A').fingerprint
  const b = labelsOf('B').fingerprint
  const notification = { ...afterReboot('A B', 'A'), notDue: [b, a] }
  expect(withUnconfirmed(notification, isIn('A'), noon).notDue).toEqual([b, a])
})

test('a forecast assumes that an alert is resent before it times out', () => {
  expect(withUnconfirmed(afterReboot('A', 'A'), isIn(''), noon - 2 * minute).isUnconfirmed).toBe(false)
})

test.each([
  ['has an unknown alert, a resolution waits', ['db-1', 'db-2'], false],
  ['has only known alerts, a resolution is sent', ['db-1'], true],
])("if a peer's incident arrives after the first old alert and %s", async (_, names, isDelivered) => {
  const bench = await FlushBench.start()
  const old = { startsAt: timestampOf(noon - 2 * hour), generatorURL: 'http://prometheus.test' }
  await bench.post('db-1', old)
  await bench.until('10s')
  const firing = names.map((name) => labelsOf(name).fingerprint)
  bench.notificationLog.merge([...bench.notificationLog.entries()].map((own) => ({ ...own, at: own.at + 1, firing })))
  await bench.post('-db-1', old)
  expect(await bench.runPhase(postponeResolutions)).toMatchObject({ isDelivered })
})
