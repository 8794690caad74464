import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { HistoryDatabase } from './history-database.ts'
import type { HistoryEntry } from './history-entry.ts'
import { mostWithinAnHour } from './summarize-history.ts'

const alertOf = (alertname: string, severity = 'page') => ({
  fingerprint: alertname,
  labels: { names: ['alertname', 'severity'], values: [alertname, severity] },
})
const sent = (at: number, took: number, ...names: readonly string[]): Omit<HistoryEntry, 'id'> => ({
  at,
  kind: 'notification sent',
  receiver: 'team',
  integration: 'webhook[0]',
  alerts: names.map((fingerprint) => ({ fingerprint })),
  details: { reason: 'first notification', took },
})

test('a summary counts notifications by hour and name, results by integration, and flapping alerts', () => {
  using database = new HistoryDatabase({ path: ':memory:', retention: 1e9, maxSize: 1e9, clock: new ManualClock(0) })
  const entries: readonly Omit<HistoryEntry, 'id'>[] = [
    ...[0, 10, 20, 50].map((at) => ({ at: at * minute, kind: 'alert firing' as const, alerts: [alertOf('Disk')] })),
    { at: 0, kind: 'alert firing', alerts: [alertOf('Cpu', 'info')] },
    sent(5 * minute, 30, 'Disk', 'Cpu'),
    sent(6 * minute, 10, 'Disk'),
    sent(2 * hour, 20, 'Disk'),
    { at: 3 * hour, kind: 'attempt failed', receiver: 'other', integration: 'email[0]', details: { error: 'x' } },
    sent(5 * hour, 99, 'Disk'),
  ]
  const repetitions = [{ id: 9, until: 3 * hour, times: 4 }]
  database.write({ entries: entries.map((entry, i) => ({ ...entry, id: i + 1 })), repetitions })
  expect(database.summarize({ from: 0, to: 4 * hour })).toEqual({
    from: 0,
    firstHour: 0,
    notifications: [
      { alertname: 'Disk', hours: [2, 0, 1, 0] },
      { alertname: 'Cpu', hours: [1, 0, 0, 0] },
    ],
    firing: [
      { severity: 'page', hours: [4, 0, 0, 0] },
      { severity: 'info', hours: [1, 0, 0, 0] },
    ],
    integrations: [
      { receiver: 'other', integration: 'email[0]', sent: 0, failedAttempts: 4 },
      { receiver: 'team', integration: 'webhook[0]', sent: 3, failedAttempts: 0, medianTime: 20, longestTime: 30 },
    ],
    flapping: [{ fingerprint: 'Disk', alertname: 'Disk', perHour: 4 }],
  })
  expect(database.summarize({ from: 0, to: 4 * hour, receiver: 'team' }).integrations).toHaveLength(1)
  const matchers = [{ type: '!=', name: 'alertname', value: 'Disk' }] as const
  expect(database.summarize({ from: 0, to: 4 * hour, matchers })).toMatchObject({
    notifications: [{ alertname: 'Cpu', hours: [1, 0, 0, 0] }],
    firing: [{ severity: 'info', hours: [1, 0, 0, 0] }],
    integrations: [{ receiver: 'team', sent: 1 }],
    flapping: [],
  })
})

test.each([
  [[], 0],
  [[0], 1],
  [[150, 100, 70, 45, 0], 3],
  [[60, 0], 1],
])('of %j, at most %i are within an hour', (minutes, expected) => {
  expect(mostWithinAnHour(minutes.map((at) => at * minute))).toBe(expected)
})
