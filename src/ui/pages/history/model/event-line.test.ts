import { expect, test } from 'vitest'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { eventLine, eventOf } from './event-line.ts'

const endsAt = '2027-03-28T06:00:00Z'

test.each([
  ['now', '2027-01-03T12:00:00Z', `until ${endsAt}`],
  ['now by a clock that is ahead', '2027-01-03T12:00:20Z', `until ${endsAt}`],
  ['in March', '2027-03-27T22:00:00Z', `from 2027-03-27T22:00:00Z until ${endsAt}`],
])('the line of a silence that starts %s', (_, startsAt, detail) => {
  const entry = { id: 1, at: '2027-01-03T12:00:00Z', kind: 'silence created', alerts: [], alertCount: 0 } as const
  expect(eventLine({ ...entry, text: '', matchers: ['team="db"'], startsAt, endsAt }).detail).toBe(detail)
})

test('the line of an escalation begins with who was paged', () => {
  const entry = { id: 1, at: endsAt, kind: 'notification sent', text: '', alerts: [], alertCount: 0 } as const
  const sent = { receiver: 'on-call-b', integration: 'webhook[0]', reason: 'all alerts resolved' }
  expect(eventLine({ ...entry, ...sent, escalatedFrom: 'primary' }).detail).toBe(
    'on-call-b · escalated · all alerts resolved',
  )
})

test.each<[string, readonly Partial<WireHistoryEntry>[], string]>([
  [
    'an attempt that hangs and then fails counts once',
    [
      { kind: 'attempt unanswered' },
      { kind: 'notification failed', isReplaced: true },
      { times: 3 },
      { kind: 'attempt unanswered' },
      {},
    ],
    'Failed 4',
  ],
  ['an attempt that is only slow has not failed', [{ kind: 'attempt unanswered' }], 'No response 1'],
])('%s', (_, row, expected) => {
  const entry = { id: 1, at: endsAt, kind: 'attempt failed', text: '', alerts: [], alertCount: 0 } as const
  const { word, times } = eventOf(row.map((each) => ({ ...entry, ...each })))
  expect(`${word} ${times}`).toBe(expected)
})
