import { expect, test } from 'vitest'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { mutedAlerts } from './muted-alerts.ts'

const entry = (
  receiver: string,
  [at, until]: readonly [string, string?],
  ...names: readonly string[]
): WireHistoryEntry => ({
  id: 1,
  kind: 'alerts suppressed',
  text: '',
  at,
  ...(until !== undefined && { until }),
  receiver,
  alerts: names.map((fingerprint) => ({ fingerprint, labels: { alertname: fingerprint } })),
  alertCount: names.length,
})

test('an alert has one line with all receivers, from the first to the last time', () => {
  const entries = [entry('b', ['14:00', '15:00'], 'Disk'), entry('a', ['13:00'], 'Disk', 'Cpu')]
  expect(mutedAlerts(entries)).toEqual([
    { fingerprint: 'Disk', labels: { alertname: 'Disk' }, receivers: ['b', 'a'], from: '13:00', to: '15:00' },
    { fingerprint: 'Cpu', labels: { alertname: 'Cpu' }, receivers: ['a'], from: '13:00', to: '13:00' },
  ])
})
