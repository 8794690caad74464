// The events after which an integration is notified of alerts that it already has. The functions are pure.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { type Notification, type Renotification, withLatestRenotify } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { EpisodeStart } from '../delivery/fallbacks/new-episodes.ts'
import type { EscalationState } from '../escalation/escalation-state.ts'
import { renotifyOfNew } from '../escalation/progress.ts'

/** An integration that was last notified before one of these times is notified again. */
export interface RenotifyTriggers {
  /** When a silence with `renotify` has ended. */
  readonly silenceEnd?: Instant | undefined
  /** When the route has begun its shift. */
  readonly shiftStart?: Instant | undefined
  /** When the member of a rota has come on call. */
  readonly dutyStart?: Instant | undefined
  /**
   * When a reload has brought the route back. `DiskFull` is notified at 10:00, and its route is removed at 10:05. It
   * resolves, and fires again at 10:20. After a rollback at 10:30, the message of 10:00 is outdated.
   */
  readonly routeRestoredAt?: Instant | undefined
  /** When alerts have fired again while the receiver or its fallback was down. */
  readonly episodeStarts?: readonly EpisodeStart[] | undefined
  readonly escalation?: EscalationState | undefined
}

/** Sets `renotify` to the latest trigger. Of several with the same time, the first in the list below counts. */
export function withRenotify(notification: Notification, triggers: RenotifyTriggers): Notification {
  const { silenceEnd, shiftStart, dutyStart, routeRestoredAt, episodeStarts = [], escalation } = triggers
  const { path, alerts, now } = notification
  const latest = (startOf: (alert: Alert) => Instant): Instant =>
    alerts.reduce((last, alert) => (isResolvedAt(alert, now) ? last : Math.max(last, startOf(alert))), 0)
  // An alert that has started after the rollback is sent as usual, so only starts up to the rollback count.
  const missedStart = routeRestoredAt && latest((alert) => Math.min(renotifyOfNew(alert, now).at, routeRestoredAt))
  const isToRouteReceiver = path.step === undefined && path.fallbacks.length === 0
  return withLatestRenotify(notification, [
    because('silence ended', silenceEnd),
    because('shift began', shiftStart),
    because('new alerts added', missedStart),
    because('new alerts added', Math.max(0, ...episodeStarts.map(latest))),
    because('shift began', dutyStart),
    ...(escalation?.newWaits ?? []),
    isToRouteReceiver ? escalation?.bypass : undefined,
  ])
}

function because(reason: Renotification['reason'], at: Instant | undefined): Renotification | undefined {
  return at ? { at, reason } : undefined
}
