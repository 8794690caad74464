import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { alertsOf, labelsOf, namesOf } from '../../../test/support/named-alerts.ts'
import { alertStage, notificationStage, runStages, type Stage } from './stage.ts'

const notification = notificationWith({ alerts: alertsOf('A B') })
const inhibits = (name: string) =>
  alertStage('inhibited', ({ labels }) => (labels.get('alertname') === name ? ['source'] : []))
const mutes = (...by: string[]) => notificationStage('muted', () => by)

test.each<[string, Stage, string, Record<string, string[]>]>([
  ['a stage for alerts stops those with a cause', inhibits('A'), 'B', { A: ['source'] }],
  ['a stage for notifications stops all alerts', mutes('night'), '', { A: ['night'], B: ['night'] }],
  ['a stage for notifications stops no alert without a cause', mutes(), 'A B', {}],
])('%s', (_, stage, names, causes) => {
  const { passed, stopped } = stage.decide(notification)
  expect(namesOf(passed)).toBe(names)
  expect(stopped).toEqual(Object.entries(causes).map(([name, by]) => ({ fingerprint: labelsOf(name).fingerprint, by })))
})

test.each<[string, Stage[], string, string[]]>([
  ['a stage that stops nothing is traced, but not reported', [mutes()], 'A B', ['muted: 0 of A B']],
  [
    'each stage gets what the previous one has let pass',
    [inhibits('A'), mutes()],
    'B',
    ['inhibited: 1 of A B', 'reported inhibited', 'muted: 0 of B'],
  ],
  [
    'no stage runs once all alerts are stopped',
    [mutes('night'), inhibits('A')],
    '',
    ['muted: 2 of A B', 'reported muted'],
  ],
])('%s', (_, stages, names, expected) => {
  const seen: string[] = []
  const { alerts } = runStages(stages, notification, {
    traceStage: (stage, received) => (stopped) => seen.push(`${stage}: ${stopped} of ${namesOf(received.alerts)}`),
    onStopped: (reason) => seen.push(`reported ${reason}`),
  })
  expect([namesOf(alerts), seen]).toEqual([names, expected])
})
