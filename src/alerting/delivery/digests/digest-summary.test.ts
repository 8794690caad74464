import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../../test/support/delivery.ts'
import { digestOf, forStep, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import type { Alert } from '../../../model/alert.ts'
import { toFallbackOf } from '../../../model/delivery-path.ts'
import type { Notification } from '../../../model/notification.ts'
import { closingSummary, withListedAlerts } from './digest-summary.ts'

const digest = digestOf([firingAlert('Earlier')])
const summaryOf = (listed: readonly Alert[], more: Partial<Notification> = {}) =>
  withListedAlerts({ ...digest, ...more }, listed).alerts[0]
const a = firingAlert('A')
const b = firingAlert('B')
const over = resolvedAlert('C', '10:05')

test.each([
  ['the summary comes first, and the alerts follow by name', [over, a, b], 'TocsinDigest A B -C'],
  ['the summary is resolved if no listed alert fires', [over], '-TocsinDigest -C'],
  ['a digest that lists nothing has no summary either', [], ''],
])('%s', (_, listed, expected) => expect(namesOf(withListedAlerts(digest, listed).alerts)).toBe(expected))

test.each([
  ['firing alerts by name', [b, a], 'A (1), B (1)'],
  ['the most frequent name first', [a, b, deliveredAlert({ alertname: 'B', instance: '2' })], 'B (2), A (1)'],
  ['resolved alerts after the firing ones', [over, a], 'A (1); resolved: C (1)'],
  ['only resolved alerts if none fires', [over], 'resolved: C (1)'],
])('the description lists %s', (_, listed, expected) =>
  expect(summaryOf(listed)?.annotations.get('description')).toBe(expected),
)

test.each([
  [20, /A29 \(1\)$/],
  [21, /A29 \(1\), …$/],
])('of %i names, the description has the first 20', (length, end) => {
  const listed = Array.from({ length }, (_, index) => firingAlert(`A${10 + index}`))
  expect(summaryOf(listed)?.annotations.get('description')).toMatch(end)
})

test.each<[string, Partial<Notification>]>([
  ['a digest', {}],
  ['a digest for the member of a rota', { path: { ...digest.path, rota: { name: 'on-call', member: 'team' } } }],
  [
    'a resolution that goes to a fallback',
    { digestOf: webhookOf('backup'), path: { ...toFallbackOf(digest.path, 'team'), kind: 'digest resolution' } },
  ],
])('%s counts the alerts, and names the receiver that has the rate limit', (_, more) =>
  expect(summaryOf([a, b, over], more)?.annotations.get('summary')).toBe(
    'Alerts that the rate limit of team has held back: 2 firing, 1 resolved',
  ),
)

test('the summary has the labels that all listed alerts share', () => {
  const listed = ['1', '2'].map((instance) => deliveredAlert({ alertname: 'A', team: 'db', instance }))
  expect(summaryOf(listed)?.labels.toJSON()).toEqual({ alertname: 'TocsinDigest', team: 'db' })
})

test('the summary is marked as escalated only if all listed alerts are', () => {
  expect(summaryOf([forStep(a), forStep(b)])?.marks?.escalation?.from).toBe('first')
  expect(summaryOf([forStep(a), b])?.marks?.escalation).toBeUndefined()
})

test('the closing summary keeps the labels, and names the alerts that had fired', () => {
  const sent = deliveredAlert({ alertname: 'TocsinDigest', team: 'db' }, { annotations: { summary: 'held back' } })
  const { labels, annotations } = closingSummary(sent, [a])
  expect(labels.toJSON()).toEqual(sent.labels.toJSON())
  expect(annotations.toJSON()).toEqual({ summary: 'The alerts of this digest have resolved', description: 'A (1)' })
})
