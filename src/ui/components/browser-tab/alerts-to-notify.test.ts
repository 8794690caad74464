import { expect, test } from 'vitest'
import type { WireAlert } from '../../../api/v2/schema.ts'
import {
  formatNotificationSettings,
  type NotificationSettings,
  notificationsOf,
  parseNotificationSettings,
} from '../../settings/notification-settings.ts'
import { alertsToNotify } from './alerts-to-notify.ts'

const defaults = notificationsOf(new Map())
const enabled: NotificationSettings = { ...defaults, isEnabled: true }
const active = ['info', 'warning', 'critical', 'page'].map(
  (severity) =>
    ({ fingerprint: severity, startsAt: '2026-01-01T00:00:00Z', labels: { severity } }) as unknown as WireAlert, // the function reads nothing else
)

test.each<[Partial<NotificationSettings>, number, string[]]>([
  [{ isEnabled: false }, 12, []],
  [{}, 12, ['critical']],
  [{ minSeverity: 'warning' }, 12, ['critical', 'warning']],
  [{ quietFrom: 22, quietTo: 7 }, 22, []],
  [{ quietFrom: 22, quietTo: 7 }, 6, []],
  [{ quietFrom: 22, quietTo: 7 }, 7, ['critical']],
  [{ quietFrom: 9, quietTo: 17 }, 9, []],
  [{ quietFrom: 9, quietTo: 17 }, 17, ['critical']],
])('%j at %d o’clock', (settings, hour, expected) => {
  const context = { settings: { ...enabled, ...settings }, known: new Set(['page']), since: 0, hour }
  expect(alertsToNotify(active, context).map(({ fingerprint }) => fingerprint)).toEqual(expected)
})

test('alerts that started long ago are not new', () => {
  const context = { settings: enabled, known: new Set<string>(), since: Date.parse('2026-01-01T00:00:01Z'), hour: 12 }
  expect(alertsToNotify(active, context)).toEqual([])
})

test.each([
  [null, defaults],
  ['[["Db",true]]', defaults],
  ['[["Db",{"minSeverity":"none","quietFrom":99,"quietTo":"x"}]]', defaults],
  [formatNotificationSettings(new Map([['Db', enabled]])), enabled],
  [formatNotificationSettings(new Map([['', enabled]])), enabled],
  [formatNotificationSettings(new Map([['Web', enabled]])), defaults],
])('the stored settings %s', (text, expected) => {
  expect(notificationsOf(parseNotificationSettings(text), 'Db')).toEqual(expected)
})
