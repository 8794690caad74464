import { expect, test } from 'vitest'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { sharedLabels, toRows } from './rows.ts'

const entry = (id: number, at: string): WireHistoryEntry => ({
  id,
  at,
  kind: 'config loaded',
  text: '',
  alerts: [],
  alertCount: 0,
})

test('each day has a heading', () => {
  const entries = [entry(3, '2026-11-21T00:00:00Z'), entry(2, '2026-11-20T23:59:59Z'), entry(1, '2026-11-20T00:00:00Z')]
  expect(toRows(entries, 'UTC').map(({ key }) => key)).toEqual(['2026-11-21', '3', '2026-11-20', '2', '1'])
})

test.each<[readonly Readonly<Record<string, string>>[], readonly string[]]>([
  [[], []],
  [[{ a: '1', alertname: 'Disk' }], ['alertname', 'a']],
  [
    [
      { a: '1', alertname: 'Disk', b: '2' },
      { a: '1', alertname: 'Disk', b: '3', c: '4' },
    ],
    ['alertname', 'a'],
  ],
  // Inherited properties are no labels.
  [[{ constructor: 'x' }, {}], []],
])('alerts %j share %j', (labelSets, names) => {
  const alerts = labelSets.map((labels, index) => ({ fingerprint: String(index), labels }))
  expect(sharedLabels(alerts).map(([name]) => name)).toEqual(names)
})
