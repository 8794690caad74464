import { expect, test } from 'vitest'
import { eventLine } from './event-line.ts'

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
