import { expect, test } from 'vitest'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { countsText, toMatrix } from './matrix.ts'

test('counts alerts by two labels, the most severe first', () => {
  const alerts = [
    { instance: 'a', alertname: 'Disk', severity: 'warning' },
    { instance: 'a', alertname: 'Disk', severity: 'info' },
    { instance: 'a', alertname: 'Load', severity: 'info' },
    { instance: 'b', alertname: 'Down', severity: 'critical' },
    { alertname: 'Load', severity: 'info' },
  ].map((labels) => ({ labels }) as unknown as WireAlert) // the function reads nothing else
  const { rows, columns, cell } = toMatrix(alerts, { rows: 'instance', columns: 'alertname' })
  expect(rows).toMatchObject([
    { value: 'b', short: 'b', count: 1, worst: 'critical' },
    { value: 'a', short: 'a', count: 3, worst: 'warning' },
    { value: '', short: '', count: 1, worst: 'info' },
  ])
  expect(columns.map(({ value, count }) => `${value} ${count}`)).toEqual(['Down 1', 'Disk 2', 'Load 2'])
  expect([cell('a', 'Disk'), cell('b', 'Disk')]).toMatchObject([{ count: 2, worst: 'warning' }, undefined])
})

test('the text of a cell counts each severity by itself', () => {
  const alerts = Array.from({ length: 90 }, (_, index) => ({
    labels: { severity: index < 88 ? 'warning' : 'critical' },
  })) as unknown as readonly WireAlert[] // the function reads nothing else
  const cell = toMatrix(alerts, { rows: 'job', columns: 'instance' }).cell('', '')
  expect(cell && countsText(cell)).toBe('2 critical, 88 warning')
})

test('leaves out the columns after the first 200, but not the most severe one', () => {
  const alerts = Array.from({ length: 250 }, (_, index) => ({
    labels: { instance: `host-${index}`, severity: index === 249 ? 'critical' : 'info' },
  })) as unknown as readonly WireAlert[] // the function reads nothing else
  const { columns, moreColumns } = toMatrix(alerts, { rows: 'job', columns: 'instance' })
  expect([columns.length, moreColumns, columns[0]?.value]).toEqual([200, 50, 'host-249'])
})
