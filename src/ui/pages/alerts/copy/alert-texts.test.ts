import { expect, test } from 'vitest'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { minute } from '../../../../model/time/instant.ts'
import { severityOf } from '../../../alerts/severity.ts'
import type { DisplayGroup } from '../view-model/grouping.ts'
import { toCsv, toMarkdown, toPlainText } from './alert-texts.ts'

const now = Date.UTC(2026, 11, 21)

function alertOf(labels: Readonly<Record<string, string>>, summary: string): WireAlert {
  const at = new Date(now - 14 * minute).toISOString()
  return {
    fingerprint: JSON.stringify(labels),
    labels,
    annotations: summary === '' ? {} : { summary },
    receivers: [],
    startsAt: at,
    updatedAt: at,
    endsAt: at,
    status: { state: 'active', silencedBy: [], inhibitedBy: [], mutedBy: [] },
  }
}

function groupOf(title: Readonly<Record<string, string>>, alerts: readonly WireAlert[]): DisplayGroup {
  const entries = alerts.map((alert) => ({
    alert,
    severity: severityOf(alert.labels),
    rank: 0,
    isAcknowledged: false,
    startsAt: Date.parse(alert.startsAt),
    states: [],
    mutedBy: [],
    isRestored: false,
  }))
  const counts = { critical: 0, warning: 0, info: 0, other: 0 }
  return {
    id: '',
    title,
    entries,
    worst: 'other',
    counts,
    routed: [],
    more: 0,
    unacknowledged: 0,
    sources: [],
  }
}

const disk = alertOf({ alertname: 'DiskFull', instance: 'db_7', severity: 'critical' }, '92 % full')
const hostile = alertOf({ alertname: '[x](javascript:alert(1))', n: '<b>\n- y' }, '')
const groups = [groupOf({ alertname: 'DiskFull', cluster: 'eu' }, [disk]), groupOf({}, [hostile])]

test('Markdown has no markup from labels', () => {
  expect(toMarkdown(groups, now)).toBe(`**DiskFull cluster=eu**
- critical: db\\_7: 92 % full (14 m)

**All alerts**
- other: \\[x\\]\\(javascript:alert\\(1\\)\\) \\<b\\> - y (14 m)`)
})

test('plain text', () => {
  expect(toPlainText(groups, now)).toBe(`DiskFull cluster=eu
- critical: db_7: 92 % full (14 m)

All alerts
- other: [x](javascript:alert(1)) <b> - y (14 m)`)
})

test('CSV has no formulas', () => {
  const formula = alertOf({ alertname: '=HYPERLINK("http://x","y")', instance: 'a,b' }, '')
  expect(toCsv([disk, formula])).toBe(
    [
      'startsAt,state,alertname,instance,severity,summary',
      '2026-12-20T23:46:00.000Z,active,DiskFull,db_7,critical,92 % full',
      `2026-12-20T23:46:00.000Z,active,"'=HYPERLINK(""http://x"",""y"")","a,b",,`,
      '',
    ].join('\r\n'),
  )
})

test('a copy says where the alerts are', () => {
  const shared = { alertname: 'DiskFull', severity: 'critical', cluster: 'eu', namespace: 'shop', mountpoint: '/var' }
  const alerts = ['db-1', 'db-2'].map((instance) => alertOf({ ...shared, instance }, ''))
  for (const listed of [alerts, alerts.slice(1)]) {
    const text = toPlainText([groupOf({ alertname: 'DiskFull' }, listed)], now)
    for (const value of ['eu', 'shop', '/var', 'db-2'])
      expect(text.split(new RegExp(`[ =]${value}\\b`)), text).toHaveLength(2)
  }
})
