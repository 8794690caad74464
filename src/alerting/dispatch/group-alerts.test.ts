import { expect, test } from 'vitest'
import { postedAt } from '../../../test/support/named-alerts.ts'
import { GroupAlerts } from './group-alerts.ts'

const alert = postedAt('03:00')
const { fingerprint } = alert.labels

test('an alert is unprocessed until a flush, and a resend does not make it so again', () => {
  const alerts = new GroupAlerts(false)
  alerts.set(alert)
  expect(alerts.isUnprocessed(fingerprint)).toBe(true)
  alerts.markAllProcessed()
  alerts.set(postedAt('03:01'))
  expect(alerts.isUnprocessed(fingerprint)).toBe(false)
})

test.each([true, false])('an alert can be marked as processed if an earlier process has flushed: %s', (hasFlushed) => {
  const alerts = new GroupAlerts(hasFlushed)
  alerts.set(alert)
  alerts.markProcessed(fingerprint)
  expect(alerts.isUnprocessed(fingerprint)).toBe(!hasFlushed)
})

test('the version grows only when an alert is added or removed', () => {
  const alerts = new GroupAlerts(false)
  alerts.set(alert)
  alerts.set(postedAt('03:01'))
  expect(alerts.version).toBe(1)
  alerts.delete(fingerprint)
  alerts.delete(fingerprint)
  expect(alerts.version).toBe(2)
})
