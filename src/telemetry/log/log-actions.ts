// Writes log lines about acknowledgements, dead letters and tests of receivers.

import type { IntegrationRef } from '../../events/event.ts'
import type { EventBus } from '../../events/event-bus.ts'
import type { Logger } from './logger.ts'

/** Starts to log these events. Returns the functions that stop this. */
export function logActions({
  bus,
  logger,
}: {
  readonly bus: EventBus
  readonly logger: Logger
}): readonly (() => void)[] {
  const target = ({ receiver, name, index }: IntegrationRef) => ({ receiver, integration: `${name}[${index}]` })
  return [
    bus.on('alert acknowledged', ({ fingerprint, acknowledgement: { createdBy } }) =>
      logger.info('Alert acknowledged', { fingerprint, createdBy }),
    ),
    bus.on('acknowledgement ended', ({ fingerprint, author }) =>
      logger.info('Acknowledgement ended', { fingerprint, ...(author && { author }) }),
    ),
    bus.on('dead letter handled', ({ action, integration, groupKey, author }) =>
      logger.info(`Dead letter ${action}`, { ...target(integration), aggrGroup: groupKey, ...(author && { author }) }),
    ),
    bus.on('receiver tested', ({ integration, error, author }) =>
      logger.info('Receiver tested', {
        ...target(integration),
        ...(author && { author }),
        ...(error && { err: error }),
      }),
    ),
  ]
}
