// Updates a waiting notification with the present state of its alerts.

import { compareAlerts, isResolvedAt } from '../../model/alert.ts'
import { withMarks } from '../../model/marks.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { PresentState, ReviewedAlert, ReviewScope } from './current-state.ts'
import { withListedAlerts } from './digests/digest-summary.ts'
import { isForStep, listedIn, type ReviewedHeldAlert, reviewHeld } from './digests/held-alert.ts'
import { annotate } from './fallbacks/fallback-notification.ts'

/** Like `PresentState.prepare`, for the alerts of a notification and those of its group. */
export function prepareWithGroup(waiting: Notification, present: PresentState): Promise<unknown> | undefined {
  return present.prepare([...waiting.alerts, ...present.groupOf(waiting)])
}

/**
 * Returns the notification with the alerts that a flush would send now, plus the notification's own alerts that have
 * resolved while it waited. The result may have no alerts. Await `prepareWithGroup` first.
 */
export function presentNotification(waiting: Notification, present: PresentState, now: Instant): Notification {
  const { way, alerts, digestOf } = waiting
  const { receiver } = digestOf ?? waiting
  switch (way.kind) {
    case 'digest resolution': {
      const isOutdated = ({ copy, alert, verdict }: ReviewedHeldAlert): boolean =>
        verdict === 'suppressed' || isResolvedAt(alert, now) !== isResolvedAt(copy, now)
      // If any listed alert is suppressed or has changed its state, nothing is sent. `OpenDigests` creates a new
      // resolution if one is still needed.
      return reviewHeld(listedIn(waiting), receiver, present).some(isOutdated) ? { ...waiting, alerts: [] } : waiting
    }
    case 'digest': {
      // The digest drops a held resolution if the alert fires again, because the alert's group sends that news. It also
      // drops an alert that has resolved while it was held for an escalation step, so that no one at the step is woken.
      const isNeedless = ({ copy, alert }: ReviewedHeldAlert): boolean =>
        isResolvedAt(copy, now) ? !isResolvedAt(alert, now) : isResolvedAt(alert, now) && isForStep(copy)
      const passing = reviewHeld(listedIn(waiting), receiver, present).flatMap((held) =>
        held.verdict === 'passes' && !isNeedless(held) ? held.alert : [],
      )
      return annotate(withListedAlerts({ ...waiting, now }, passing))
    }
    case 'notice':
      return { ...waiting, now, alerts: alerts.filter((alert) => !present.isOutdated(alert)) }
    case 'group': {
      const reviewed = reviewWithGroup(waiting, present, now)
      if (way.step === undefined)
        return withAlerts(
          { ...waiting, now },
          reviewed.filter(({ verdict }) => verdict === 'passes'),
          present,
        )
      // An alert that is no longer due stays in the message, because the receiver would otherwise think that it has
      // resolved.
      const kept = reviewed.filter(({ verdict }) => verdict !== 'suppressed')
      const stopped = kept.filter(({ alert, verdict }) => verdict === 'rerouted' || isResolvedAt(alert, now))
      const notDue = [...new Set([...(waiting.notDue ?? []), ...stopped.map(({ alert }) => alert.labels.fingerprint)])]
      return withAlerts({ ...waiting, now, notDue }, kept, present)
    }
    default:
      return way.kind satisfies never
  }
}

/**
 * Returns the notification without the alerts that fired at its flush and are suppressed now. Await `prepareWithGroup`
 * first.
 */
export function withoutSuppressed(waiting: Notification, present: PresentState): Notification {
  const firing = waiting.alerts.filter((alert) => !isResolvedAt(alert, waiting.now))
  const reviews = present.review(firing, () => scopeOf(waiting))
  const suppressed = new Set(firing.filter((_, index) => reviews[index]?.verdict === 'suppressed'))
  if (suppressed.size === 0) return waiting
  // Resolutions alone would close the incident. Whether that is right is for the next flush to decide.
  if (suppressed.size === firing.length) return { ...waiting, alerts: [] }
  const rest = waiting.alerts.flatMap((alert) => (suppressed.has(alert) ? [] : { alert }))
  return withAlerts(waiting, rest, present)
}

/**
 * Reviews the alerts of a notification and those of its group. An alert that has moved to another group is left out:
 * that group notifies of it.
 */
function reviewWithGroup(waiting: Notification, present: PresentState, now: Instant): readonly ReviewedAlert[] {
  const escalation = waiting.alerts[0]?.marks?.escalation
  const grouped = new Map(
    Array.from(present.groupOf(waiting), (alert) => [
      alert.labels.fingerprint,
      escalation ? withMarks(alert, { escalation }) : alert,
    ]),
  )
  const others = waiting.alerts.filter(({ labels }) => !grouped.has(labels.fingerprint))
  return present
    .review([...grouped.values(), ...others], () => scopeOf(waiting))
    .filter(({ alert }) => grouped.has(alert.labels.fingerprint) || isResolvedAt(alert, now))
}

/**
 * Replaces the alerts. Computes `renotify` again, because the alert that caused the renotification may have resolved or
 * been answered.
 */
function withAlerts(
  { renotify, ...waiting }: Notification,
  reviewed: readonly Pick<ReviewedAlert, 'alert'>[],
  present: PresentState,
): Notification {
  const notification = { ...waiting, alerts: reviewed.map(({ alert }) => alert).sort(compareAlerts) }
  return annotate(renotify ? present.amend(notification) : notification)
}

/** Returns the routes by which the alerts of a group or a step have come to the notification's receiver. */
export function scopeOf(notification: Notification): ReviewScope {
  const { step, group } = notification.way
  return {
    receiver: namedReceiver(notification),
    from: step?.from,
    groupKey: group,
  }
}
