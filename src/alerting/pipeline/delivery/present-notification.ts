// Brings a notification that has waited up to date.

import { type Alert, compareAlerts, isResolvedAt, withAnnotations } from '../../../model/alert.ts'
import { fallbackAnnotation } from '../../../model/delivery-policy.ts'
import { escalatedFromAnnotation, escalationAnnotations } from '../../../model/escalation.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { withListedAlerts } from '../digests/digest-summary.ts'
import { annotate } from '../fallbacks/fallback-notification.ts'
import type { PresentState, ReviewedAlert, Way } from '../present-state.ts'

/** Like `PresentState.prepare`, for the alerts of a notification and those of its group. */
export function prepareWithGroup(waiting: Notification, present: PresentState): Promise<unknown> | undefined {
  return present.prepare([...waiting.alerts, ...present.groupOf(waiting)])
}

/**
 * Returns the notification with the alerts that a flush would send now, and those of its own that have ended since. It may have none.
 * `PresentState.prepare` must have been called.
 */
export function presentNotification(waiting: Notification, present: PresentState, now: Instant): Notification {
  const { origin, alerts } = waiting
  switch (origin.kind) {
    case 'digest end': {
      const isFalse = ({ alert, verdict }: ReviewedAlert, index: number): boolean =>
        verdict === 'suppressed' || isResolvedAt(alert, now) !== isResolvedAt(alerts[index + 1] ?? alert, now)
      // `OpenDigests` makes another one if it is still needed.
      return reviewHeld(alerts.slice(1), origin.of.receiver, present).some(isFalse)
        ? { ...waiting, alerts: [] }
        : waiting
    }
    case 'digest': {
      const held = alerts.slice(1)
      // An alert that fires again is news of its group. So is the end of one at a step, which must not be woken for it.
      const isInVain = (alert: Alert, copy = alert): boolean =>
        isResolvedAt(copy, now)
          ? !isResolvedAt(alert, now)
          : isResolvedAt(alert, now) && copy.annotations.has(escalatedFromAnnotation)
      const passing = reviewHeld(held, origin.of.receiver, present).filter(
        ({ alert, verdict }, index) => verdict === 'passes' && !isInVain(alert, held[index]),
      )
      return annotate(
        withListedAlerts(
          { ...waiting, now },
          passing.map(({ alert }) => alert),
        ),
      )
    }
    case 'notice':
      return { ...waiting, now, alerts: alerts.filter((alert) => !present.isOutdated(alert)) }
    case 'group': {
      const passing = reviewWithGroup(waiting, present, now).filter(({ verdict }) => verdict === 'passes')
      return withAlerts({ ...waiting, now }, passing, present)
    }
    case 'step': {
      // The receiver must go on seeing the alerts that it has, even if they are no longer due, or it would take them for resolved.
      const kept = reviewWithGroup(waiting, present, now).filter(({ verdict }) => verdict !== 'suppressed')
      const notDue = kept.filter(({ alert, verdict }) => verdict === 'rerouted' || isResolvedAt(alert, now))
      const withheld = [...new Set([...origin.withheld, ...notDue.map(({ alert }) => alert.labels.fingerprint)])]
      return withAlerts({ ...waiting, now, origin: { ...origin, withheld } }, kept, present)
    }
    default:
      return origin satisfies never
  }
}

/** Reviews the alerts of a notification and those of its group. One that now fires in another group is left to that, which will also send its end. */
function reviewWithGroup(waiting: Notification, present: PresentState, now: Instant): readonly ReviewedAlert[] {
  const marks = waiting.origin.kind === 'step' && waiting.alerts[0]?.annotations.only(escalationAnnotations)
  const grouped = new Map(
    Array.from(present.groupOf(waiting), (alert) => [
      alert.labels.fingerprint,
      marks ? withAnnotations(alert, marks) : alert,
    ]),
  )
  const others = waiting.alerts.filter(({ labels }) => !grouped.has(labels.fingerprint))
  return present
    .review([...grouped.values(), ...others], () => wayOf(waiting))
    .filter(({ alert }) => grouped.has(alert.labels.fingerprint) || isResolvedAt(alert, now))
}

/** The alert that was the reason to send the others again may have ended, or have been answered. */
function withAlerts(
  { renotify, ...waiting }: Notification,
  reviewed: readonly ReviewedAlert[],
  present: PresentState,
): Notification {
  const notification = { ...waiting, alerts: reviewed.map(({ alert }) => alert).sort(compareAlerts) }
  return annotate(renotify ? present.amend(notification) : notification)
}

/** Returns the way of the alerts of a group or a step. */
export function wayOf({ origin, receiver, fallbackFor = receiver }: Notification): Way {
  return {
    receiver: fallbackFor,
    from: origin.kind === 'step' ? origin.from : undefined,
    groupKey: 'groupKey' in origin ? origin.groupKey : undefined,
  }
}

/**
 * Like `PresentState.review`, for the alerts of a digest, among which there may be notices. They have come by different ways, which their
 * annotations say.
 */
export function reviewHeld(held: readonly Alert[], receiver: string, present: PresentState): readonly ReviewedAlert[] {
  const reviewed = present.review(
    held.filter((alert) => !isNoticeAlert(alert)),
    ({ annotations }) => ({
      receiver: annotations.get(fallbackAnnotation) || receiver,
      from: annotations.get(escalatedFromAnnotation) || undefined,
      isInDigest: true,
    }),
  )
  let next = 0
  return held.map((alert) =>
    isNoticeAlert(alert)
      ? { alert, verdict: present.isOutdated(alert) ? 'suppressed' : 'passes' }
      : (reviewed[next++] as ReviewedAlert),
  )
}
