import { expect, test } from 'vitest'
import type { WireExplainedGroup, WireOutcome } from '../../../features/explain/schema.ts'
import { pastAnswers, routeAnswers } from './route-answers.ts'

const group = (receiver: string, delivery: object = {}, integrations = [{ name: 'webhook', index: 0 }]) =>
  ({
    receiver,
    integrations,
    delivery: { receiver, suppressions: [], standIns: [], ...delivery },
  }) as unknown as WireExplainedGroup

const groups = [
  group('nobody', {}, []),
  group('office', { suppressions: [{ reason: 'muted', by: ['nights'] }], standIns: ['unused'] }),
  group('down', { standIns: ['also down', 'spare'] }),
  group('half', { standIns: ['mail'] }),
  group('rota', { receiver: 'member' }),
]

test('those who get the alert come first', () => {
  const health = (name: string) => (name.includes('down') ? 'failing' : name === 'half' ? 'partly failing' : 'working')
  expect(routeAnswers({ groups }, health).map(({ receiver, result }) => `${receiver}: ${result}`)).toEqual([
    'spare: notified',
    'half: notified',
    'mail: notified',
    'member: notified',
    'down: replaced',
    'also down: replaced',
    'office: suppressed',
    'nobody: no integrations',
  ])
})

test('at a later time, no fallback is known to stand in', () => {
  const notified = routeAnswers({ groups }, undefined).filter(({ result }) => result === 'notified')
  expect(notified.map(({ receiver }) => receiver)).toEqual(['down', 'half', 'member'])
})

test('in the past, one integration is enough, and an open attempt is not a failure', () => {
  const notifiedAt = '2026-01-05T12:00:00Z'
  const outcomes = [
    { receiver: 'muted', state: 'suppressed' },
    { receiver: 'slow', state: 'sending' },
    { receiver: 'half', state: 'failing' },
    { receiver: 'half', state: 'notified', notifiedAt },
    { receiver: 'silenced later', state: 'suppressed', notifiedAt },
  ] as WireOutcome[]
  expect(pastAnswers({ outcomes }).map((each) => [each.result, each.outcomes.map((row) => row.receiver)])).toEqual([
    ['notified', ['half', 'half', 'silenced later']],
    ['not known', ['slow']],
    ['not notified', ['muted']],
  ])
})
