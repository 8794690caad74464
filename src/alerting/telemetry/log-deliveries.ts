// Writes the log lines about notices, fallbacks, pauses and rate limits.

import type { Listeners } from '../../model/events/event-bus.ts'
import { integrationName } from '../../model/integration-name.ts'
import { formatGoDuration } from '../../model/time/duration.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Logger } from '../../platform/telemetry/logger.ts'

/** Returns the listeners that write the lines. */
export function logDeliveries({ logger }: { readonly logger: Logger }): Listeners {
  const loggedDigests = new Map<string, Instant>()
  const pauseLoggedAt = new Map<string, Instant>()
  return {
    'notice queued': ({ receiver, groupKey }) => logger.debug('Notice queued', { receiver, group: groupKey }),
    'notice dropped': ({ receiver, groupKey, reason }) =>
      logger.error('Notice dropped', { receiver, group: groupKey, reason }),
    'fallback started': ({ receiver, fallback }) =>
      logger.warn('A receiver fails, notifying its fallback', { receiver, fallback }),
    'fallback ended': ({ receiver, fallback }) => logger.info('A fallback is no longer needed', { receiver, fallback }),
    'service paused': ({ integration, at, length }) => {
      const { receiver } = integration
      // A service that throttles asks for one pause after the other.
      if (at < (pauseLoggedAt.get(receiver) ?? 0) + minute) return
      pauseLoggedAt.set(receiver, at)
      logger.warn('All notifications to a service pause', {
        receiver,
        integration: integrationName(integration),
        duration: formatGoDuration(Math.ceil(length)),
      })
    },
    'resends awaited': ({ alerts }) =>
      logger.info('Alerts have timed out during the downtime, waiting up to 15 minutes for their resends', { alerts }),
    'notification held': ({ integration: { receiver }, until }) => {
      if (loggedDigests.get(receiver) === until) return
      loggedDigests.set(receiver, until)
      logger.warn('Rate limit reached, collecting alerts for a digest', { receiver, until: timestampOf(until).text })
    },
  }
}
