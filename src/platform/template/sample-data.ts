// Sample data to render templates with: a group of two alerts.

import type { AlertStatus } from '../../model/alert.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'

/**
 * Returns the sample data as JSON, in the format of a webhook's body.
 * @param status the status of the group. The first alert has the same status, and the second one is resolved.
 */
export function sampleData(now: Instant, status: AlertStatus = 'firing'): string {
  const common = { alertname: 'DiskFull', cluster: 'eu-1' }
  const alert = (own: { instance: string; status: string; minutes: number }) => ({
    status: own.status,
    labels: { ...common, instance: own.instance, severity: 'critical' },
    annotations: { summary: `The disk of ${own.instance} is nearly full`, runbook_url: 'https://example.org/runbook' },
    startsAt: timestampOf(now - own.minutes * minute).text,
    endsAt: own.status === 'resolved' ? timestampOf(now).text : '0001-01-01T00:00:00Z',
    generatorURL: 'https://prometheus.example.org/graph?g0.expr=disk',
    fingerprint: '0123456789abcdef',
  })
  return JSON.stringify({
    receiver: 'team-db',
    status,
    alerts: [
      alert({ instance: 'db-1:9100', status, minutes: 5 }),
      alert({ instance: 'db-2:9100', status: 'resolved', minutes: 10 }),
    ],
    notification_reason: status === 'firing' ? 'some alerts resolved' : 'all alerts resolved',
    groupLabels: common,
    commonLabels: { ...common, severity: 'critical' },
    commonAnnotations: { runbook_url: 'https://example.org/runbook' },
    routeLabels: {},
    externalURL: 'https://alerts.example.org',
  })
}
