// Dead letters: notifications that were not delivered are kept, and can be sent again.

import { integrationFields, targetLabel } from '../../model/integration-name.ts'
import type { Duration } from '../../model/time/instant.ts'
import { Counter, gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { deadLetterRoutes, wireDeadLetter } from './dead-letter-routes.ts'
import { DeadLetterStore } from './dead-letter-store.ts'
import { WireExplainedDeadLetters } from './schema.ts'

interface Needs
  extends Pick<
    Services,
    'clock' | 'bus' | 'logger' | 'scheduler' | 'storage' | 'records' | 'alerts' | 'notificationLog' | 'coordinator'
  > {
  readonly options: { readonly retention: Duration }
}

export function deadLettersFeature({ logger, coordinator, options, ...needs }: Needs): Contribution {
  const store = new DeadLetterStore({
    ...needs,
    retention: options.retention,
    deliveries: coordinator.deliveries,
  })
  const kept = gauge({
    name: 'tocsin_dead_letters',
    help: 'How many undelivered notifications are kept.',
    read: () => store.list().length,
  })
  const keptByReceiver = gauge({
    name: 'tocsin_receiver_dead_letters',
    help: 'How many undelivered notifications are kept, for each receiver that has any.',
    read: () =>
      Array.from(
        Map.groupBy(store.list(), ({ integration }) => integration.receiver),
        ([receiver, letters]) => ({ labels: { receiver }, value: letters.length }),
      ),
  })
  const handled = new Counter({
    name: 'tocsin_dead_letter_actions_total',
    help: 'The total number of dead letters that were resent or discarded on request, or dropped because there were too many.',
    labels: ['action'],
  })
  const drops = logger.throttled()
  return {
    routes: deadLetterRoutes(store, needs.scheduler),
    metrics: [kept, keptByReceiver, handled],
    counts: {
      'dead letter handled': ({ action }) => handled.add(1, action),
      'dead letter dropped': () => handled.add(1, 'dropped'),
    },
    logLines: {
      'dead letter dropped': () => drops.warn('Too many notifications are undelivered to keep all of them'),
      'dead letter kept': ({ integration, groupKey, error }) =>
        logger.warn('Dead letter kept', { ...integrationFields(integration), aggrGroup: groupKey, err: error }),
      'dead letter handled': ({ action, integration, groupKey, author }) =>
        logger.info(`Dead letter ${action}`, { ...integrationFields(integration), aggrGroup: groupKey, author }),
    },
    problems() {
      const count = store.list().length
      return count === 0 ? {} : { TocsinDeadLetters: `${count} kept` }
    },
    start: () => store.start(),
    dispose: () => store[Symbol.dispose](),
    explanation: {
      fields: WireExplainedDeadLetters.entries,
      explain({ fingerprint }) {
        const letters = store
          .list()
          .filter(({ notification }) => notification.alerts.some(({ labels }) => labels.fingerprint === fingerprint))
        return {
          fields: letters.length > 0 ? { deadLetters: letters.map(wireDeadLetter) } : {},
          sentences: letters.map(
            ({ id, integration }) =>
              `The notification that ${targetLabel(integration.receiver, integration)} did not accept is kept as dead letter ${id}.`,
          ),
        }
      },
    },
  }
}
