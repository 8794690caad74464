// What fallbacks, rate limits and the outbox need from the rest of the server.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import type { CurrentState } from './current-state.ts'
import type { Turns } from './turns.ts'

export interface DeliverySources {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly alerts: AlertStore
  readonly notificationLog: NotificationLog
  readonly turns: Turns
  readonly currentState: CurrentState
  /** How long an undelivered notice is retried, and how long an open digest is remembered. */
  readonly retention: Duration
  readonly externalURL: () => string
  /** Nothing is sent before this time. */
  readonly startAt: () => Instant
  /** See `Refusals.incompleteNames`. */
  readonly incompleteNames?: ReadonlySet<string> | undefined
}
