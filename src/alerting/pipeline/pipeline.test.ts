import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { configOf } from '../../../test/support/flushes.ts'
import { alertsOf, labelsOf, namesOf } from '../../../test/support/named-alerts.ts'
import { at, noon } from '../../../test/support/times-of-day.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import { Pipeline } from './pipeline.ts'

const { inhibitRules, timeIntervals } = configOf({
  inhibit_rules: [{ source_matchers: ['alertname="HostDown"'], target_matchers: ['alertname=~"Inhibited|Both"'] }],
  time_intervals: [
    { name: 'lunch', time_intervals: [{ times: [{ start_time: '12:00', end_time: '13:00' }] }] },
    { name: 'evening', time_intervals: [{ times: [{ start_time: '18:00', end_time: '22:00' }] }] },
  ],
})

/** The silence ends at 13:00. The inhibiting alert is valid until 12:04, unless Prometheus resends it. */
function openPipeline() {
  const bus = new EventBus()
  const events: string[] = []
  bus.on('notification stopped', ({ reason, alerts }) => events.push(`${reason}: ${alerts.length}`))
  const inhibitor = new Inhibitor(inhibitRules, () => 0)
  for (const source of alertsOf('HostDown'))
    inhibitor.alertChanged({ ...source, endsAt: timestampOf(at('12:04')) }, noon)
  const silences = {
    silencedBy: (labels: LabelSet, now: number) =>
      /Silenced|Both/.test(labels.get('alertname')) && now < at('13:00') ? ['s'] : [],
  }
  const pipeline = new Pipeline({
    bus,
    inhibitor,
    timeIntervals,
    receiverLabels: new Map(),
    silences,
    expectedSilences: silences,
  })
  return { pipeline, events }
}

const flushOf = (names: string, fields: Partial<Notification> = {}) =>
  notificationWith({ alerts: alertsOf(names), now: noon, ...fields })

test('a flush loses its suppressed alerts, and reports each with its first reason', () => {
  const { pipeline, events } = openPipeline()
  expect(namesOf(pipeline.run(flushOf('A Both Inhibited Silenced')).alerts)).toBe('A')
  expect(events).toEqual(['inhibited: 2', 'silenced: 1'])
})

test("all that suppresses an alert is listed, in Alertmanager's order", () => {
  const snapshot = flushOf('Both', { activeTimeIntervals: ['evening'], muteTimeIntervals: ['lunch'] })
  expect(openPipeline().pipeline.suppressionsOf(snapshot, noon)).toEqual([
    { reason: 'inhibited', by: [labelsOf('HostDown').fingerprint] },
    { reason: 'inactive', by: ['evening'] },
    { reason: 'muted', by: ['lunch'] },
    { reason: 'silenced', by: ['s'] },
  ])
})

test('in a preview, silences and time intervals end, but inhibitions last', () => {
  const { pipeline, events } = openPipeline()
  const snapshot = flushOf('Inhibited Silenced', { muteTimeIntervals: ['lunch'] })
  expect(namesOf(pipeline.preview(snapshot, at('13:00')).alerts)).toBe('Silenced')
  expect(events).toEqual([])
})

test.each([
  ['between flushes, a silenced resolution may not be sent', false, 'A'],
  ['with notify_resolved_when_muted, a silenced resolution may be sent between flushes', true, 'A -Silenced'],
])('%s', (_, notifyResolvedWhenMuted, names) => {
  const { pipeline, events } = openPipeline()
  expect(namesOf(pipeline.unsuppressed(flushOf('A -Silenced', { notifyResolvedWhenMuted })))).toBe(names)
  expect(events).toEqual([])
})

test('an alert counts as silenced even if it is inhibited too', () => {
  expect([...openPipeline().pipeline.silenced(flushOf('A Both Inhibited'))]).toEqual([labelsOf('Both').fingerprint])
})

test('a silence for some receivers is given the labels of the receiver', () => {
  const pipeline = new Pipeline({
    bus: new EventBus(),
    inhibitor: new Inhibitor([], () => 0),
    timeIntervals,
    receiverLabels: new Map(['day', 'night'].map((name) => [name, LabelSet.fromRecord({ name })])),
    silences: { silencedBy: (_, __, receiver) => (receiver?.get('name') === 'night' ? ['s'] : []) },
    expectedSilences: { silencedBy: () => [] },
  })
  expect(['day', 'night'].map((receiver) => namesOf(pipeline.run(flushOf('A', { receiver })).alerts))).toEqual([
    'A',
    '',
  ])
})
