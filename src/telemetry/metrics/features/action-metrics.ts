// The metrics about acknowledgements, dead letters and tests of receivers. Alertmanager has no equivalent.

import type { EventBus } from '../../../events/event-bus.ts'
import type { MetricGroup } from '../exposition.ts'
import { Counter, gauge } from '../instruments.ts'

/** The current numbers, which are the same at all members of a cluster. */
export interface ActionSources {
  acknowledgedAlerts?(): number
  deadLetters?(): number
}

/** Counts what people do with alerts and receivers. */
export function actionMetrics(bus: EventBus, sources: ActionSources): MetricGroup {
  const handled = new Counter({
    name: 'tocsin_dead_letter_actions_total',
    help: 'The total number of dead letters that were resent or discarded on request, or dropped because there were too many.',
    labels: ['action'],
  })
  const tests = new Counter({
    name: 'tocsin_receiver_tests_total',
    help: 'The total number of tests of integrations.',
    labels: ['integration', 'result'],
  })
  const acknowledged = gauge({
    name: 'tocsin_alerts_acknowledged',
    help: 'How many firing alerts are acknowledged.',
    read: () => sources.acknowledgedAlerts?.() ?? 0,
  })
  const kept = gauge({
    name: 'tocsin_dead_letters',
    help: 'How many refused notifications are kept.',
    read: () => sources.deadLetters?.() ?? 0,
  })
  return {
    metrics: [acknowledged, kept, handled, tests],
    unsubscribe: [
      bus.on('dead letter handled', ({ action }) => handled.add(1, action)),
      bus.on('dead letter dropped', () => handled.add(1, 'dropped')),
      bus.on('receiver tested', ({ integration, error }) =>
        tests.add(1, integration.name, error === undefined ? 'success' : 'failure'),
      ),
    ],
  }
}
