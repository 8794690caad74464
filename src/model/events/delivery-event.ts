// The events about notices, fallbacks, rate limits and heartbeats. They are a part of TocsinEvent.

import type { Alert } from '../alert.ts'
import type { IntegrationRef } from '../integration-name.ts'
import type { Notification, NotificationReason } from '../notification.ts'
import type { Duration, Instant } from '../time/instant.ts'

export type DeliveryEvent =
  | { readonly type: 'notice queued'; readonly groupKey: string; readonly receiver: string; readonly alert: Alert }
  | {
      readonly type: 'notice dropped'
      readonly groupKey: string
      readonly receiver: string
      /** `ended`: held alerts have ended, and the integration has no `send_resolved`. */
      readonly reason: 'unknown receiver' | 'expired' | 'ended'
      /** What was still to be said. */
      readonly notification: Notification
    }
  /** Emitted when a notice has left the outbox, for whichever reason. */
  | { readonly type: 'notice ended'; readonly groupKey: string }
  | {
      /**
       * Emitted when a notification has to wait, because an attempt for it has failed, or because an earlier one is not
       * delivered yet.
       */
      readonly type: 'notification delayed'
      readonly integration: IntegrationRef
      readonly notification: Notification
      readonly error: string
    }
  | {
      /** Emitted when an attempt has had no answer for `slowAfter`. */
      readonly type: 'attempt unanswered'
      readonly integration: IntegrationRef
      readonly notification: Notification
      readonly alerts: readonly Alert[]
      readonly startedAt: Instant
      /** False if another attempt has hung since the service last accepted a message in time. */
      readonly isFirst: boolean
    }
  | {
      /** Emitted when alerts have ended that an integration without `send_resolved` knows as firing. */
      readonly type: 'end not sent'
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly alerts: readonly Alert[]
    }
  | {
      /** Emitted when alerts have ended before an integration without `send_resolved` got them, and others fire. */
      readonly type: 'alerts ended unsent'
      readonly integration: IntegrationRef
      readonly notification: Notification
      readonly alerts: readonly Alert[]
    }
  /** Emitted when a notification is for a receiver without integrations. */
  | { readonly type: 'notification discarded'; readonly notification: Notification }
  /** Like `group closed`, for the group key of a notice or of a fallback. */
  | { readonly type: 'deliveries ended'; readonly groupKey: string }
  /** Emitted when a fallback stands in for the first group of a receiver. */
  | { readonly type: 'fallback started'; readonly receiver: string; readonly fallback: string }
  /** Emitted when all attempts at the service of an integration begin to wait. */
  | {
      readonly type: 'service paused'
      readonly integration: IntegrationRef
      readonly at: Instant
      readonly length: Duration
    }
  /** Emitted when alerts have timed out during a downtime or a freeze, and their resends are awaited. */
  | { readonly type: 'resends awaited'; readonly alerts: number }
  /**
   * Emitted when a fallback stands in for no group any more: the receiver has recovered, or there is nothing left to
   * send.
   */
  | { readonly type: 'fallback ended'; readonly receiver: string; readonly fallback: string }
  | {
      /** Emitted when the alerts of a notification go into a digest, which is due at `until`. */
      readonly type: 'notification held'
      readonly integration: IntegrationRef
      readonly groupKey: string
      readonly alerts: readonly Alert[]
      readonly reason: NotificationReason
      readonly until: Instant
    }
  /** Emitted when a condition of src/model/conditions.ts that has no event of its own may have begun or ended. */
  | { readonly type: 'problems changed' }
  | { readonly type: 'heartbeat changed'; readonly name: string; readonly isMissing: boolean }
  | {
      readonly type: 'outbound heartbeat attempted'
      /** `withheld` means that no request was made, because groups are not being flushed. */
      readonly result: 'sent' | 'failed' | 'withheld'
      readonly problem: string | undefined
    }
