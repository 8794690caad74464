// Writes the log lines about notices, fallbacks and rate limits.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Logger } from '../../platform/telemetry/logger.ts'

/** Starts to log these events. Returns the functions that stop it. */
export function logDeliveries({
  bus,
  logger,
}: {
  readonly bus: EventBus
  readonly logger: Logger
}): readonly (() => void)[] {
  const loggedDigests = new Map<string, Instant>()
  return [
    bus.on('notice queued', ({ receiver, groupKey }) => logger.debug('Notice queued', { receiver, group: groupKey })),
    bus.on('notice dropped', ({ receiver, groupKey, reason }) =>
      logger.error('Notice dropped', { receiver, group: groupKey, reason }),
    ),
    bus.on('fallback started', ({ receiver, fallback }) =>
      logger.warn('A receiver fails, notifying its fallback', { receiver, fallback }),
    ),
    bus.on('fallback ended', ({ receiver, fallback }) =>
      logger.info('A fallback is no longer needed', { receiver, fallback }),
    ),
    bus.on('notification held', ({ integration: { receiver }, until }) => {
      if (loggedDigests.get(receiver) === until) return
      loggedDigests.set(receiver, until)
      logger.warn('Rate limit reached, collecting alerts for a digest', { receiver, until: timestampOf(until).text })
    }),
  ]
}
