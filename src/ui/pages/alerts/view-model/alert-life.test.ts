import { expect, test } from 'vitest'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { lifeOf } from './alert-life.ts'

const time = (second: number): string => new Date(second * 1000).toISOString()

function entry(second: number, kind: WireHistoryEntry['kind'], more: Partial<WireHistoryEntry> = {}): WireHistoryEntry {
  return { id: second, at: time(second), kind, text: '', alerts: [], alertCount: 1, ...more }
}

function rows(entries: readonly WireHistoryEntry[], receivedAt: number) {
  const life = lifeOf({ at: time(100), state: 'firing', receivedAt: time(receivedAt), history: entries.toReversed() })
  return life?.rows.map(({ receiver, marks }) => [
    receiver,
    ...marks.map(({ kind, from, to }) => `${kind} ${from / 1000}-${to / 1000}`),
  ])
}

test('the alert and each receiver have a row, and a flush without a change is no event', () => {
  const entries = [
    entry(0, 'alert firing'),
    entry(10, 'notification sent', { receiver: 'chat' }),
    entry(11, 'attempt failed', { receiver: 'pager', until: time(30) }),
    entry(20, 'notification unnecessary', { receiver: 'chat' }),
    entry(40, 'alert resolved'),
    entry(60, 'alert firing'),
  ]
  expect(rows(entries, 60)).toEqual([
    [undefined, 'firing 0-40', 'firing 60-100', 'resolved 40-40'],
    ['chat', 'sent 10-10'],
    ['pager', 'failed 11-30'],
  ])
})

test('an alert that is older than its latest entries fires from the start of the axis', () => {
  expect(rows([entry(50, 'notification sent', { receiver: 'chat' })], 5)?.[0]).toEqual([undefined, 'firing 50-100'])
})
