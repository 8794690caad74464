// Updates a waiting notification with the current state of its alerts.

import { compareAlerts, isResolvedAt } from '../../model/alert.ts'
import { withMarks } from '../../model/marks.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { CurrentState, RecheckedAlert, RecheckScope } from './current-state.ts'
import { withListedAlerts } from './digests/digest-summary.ts'
import { isForStep, listedIn, type RecheckedHeldAlert, recheckHeld } from './digests/held-alert.ts'
import { withFallbackMarks } from './fallbacks/fallback-notification.ts'

/** Like `CurrentState.prepare`, for the alerts of a notification and those of its group. */
export function prepareWithGroup(waiting: Notification, currentState: CurrentState): Promise<unknown> | undefined {
  return currentState.prepare([...waiting.alerts, ...currentState.groupOf(waiting)])
}

/**
 * Returns the notification with the alerts that a flush would send now, plus the notification's own alerts that have
 * resolved while it waited. The result may have no alerts. Await `prepareWithGroup` first.
 */
export function recheckNotification(waiting: Notification, currentState: CurrentState, now: Instant): Notification {
  const { path, alerts, digestOf } = waiting
  const { receiver } = digestOf ?? waiting
  switch (path.kind) {
    case 'digest resolution': {
      const isOutdated = ({ copy, alert, verdict }: RecheckedHeldAlert): boolean =>
        verdict === 'suppressed' || isResolvedAt(alert, now) !== isResolvedAt(copy, now)
      // If any listed alert is suppressed or has changed its state, nothing is sent. `OpenDigests` creates a new
      // resolution if one is still needed.
      return recheckHeld(listedIn(waiting), receiver, currentState).some(isOutdated)
        ? { ...waiting, alerts: [] }
        : waiting
    }
    case 'digest': {
      // The resolution of `DiskFull` is held at 10:00, and it fires again at 10:05. Its group reports that, so the
      // digest drops it. It also drops an alert that was held for a step and has resolved since, which would wake the
      // step for nothing.
      const isNeedless = ({ copy, alert }: RecheckedHeldAlert): boolean =>
        isResolvedAt(copy, now) ? !isResolvedAt(alert, now) : isResolvedAt(alert, now) && isForStep(copy)
      const passing = recheckHeld(listedIn(waiting), receiver, currentState).flatMap((held) =>
        held.verdict === 'passes' && !isNeedless(held) ? held.alert : [],
      )
      return withFallbackMarks(withListedAlerts({ ...waiting, now }, passing))
    }
    case 'notice':
      return { ...waiting, now, alerts: alerts.filter((alert) => !currentState.isOutdated(alert)) }
    case 'group': {
      const rechecked = recheckWithGroup(waiting, currentState, now)
      if (path.step === undefined)
        return withAlerts(
          { ...waiting, now },
          rechecked.filter(({ verdict }) => verdict === 'passes'),
          currentState,
        )
      // A step was paged for db-1 and db-2, and db-1 is acknowledged. db-1 stays in the message, or the step would
      // think that it has resolved.
      const kept = rechecked.filter(({ verdict }) => verdict !== 'suppressed')
      const stopped = kept.filter(({ alert, verdict }) => verdict === 'rerouted' || isResolvedAt(alert, now))
      const notDue = [...new Set([...(waiting.notDue ?? []), ...stopped.map(({ alert }) => alert.labels.fingerprint)])]
      return withAlerts({ ...waiting, now, notDue }, kept, currentState)
    }
    default:
      return path.kind satisfies never
  }
}

/**
 * Returns the notification without the alerts that fired at its flush and are suppressed now. Await `prepareWithGroup`
 * first.
 */
export function withoutSuppressed(waiting: Notification, currentState: CurrentState): Notification {
  const firing = waiting.alerts.filter((alert) => !isResolvedAt(alert, waiting.now))
  const rechecks = currentState.recheck(firing, () => scopeOf(waiting))
  const suppressed = new Set(firing.filter((_, index) => rechecks[index]?.verdict === 'suppressed'))
  if (suppressed.size === 0) return waiting
  // All firing alerts are suppressed now. A message with only the resolved ones would close the incident too early.
  if (suppressed.size === firing.length) return { ...waiting, alerts: [] }
  const rest = waiting.alerts.flatMap((alert) => (suppressed.has(alert) ? [] : { alert }))
  return withAlerts(waiting, rest, currentState)
}

/**
 * Rechecks the alerts of a notification and of its group. A firing alert that a reload has moved to another group is
 * left out, because that group sends it.
 */
function recheckWithGroup(waiting: Notification, currentState: CurrentState, now: Instant): readonly RecheckedAlert[] {
  const escalation = waiting.alerts[0]?.marks?.escalation
  const grouped = new Map(
    Array.from(currentState.groupOf(waiting), (alert) => [
      alert.labels.fingerprint,
      escalation ? withMarks(alert, { escalation }) : alert,
    ]),
  )
  const others = waiting.alerts.filter(({ labels }) => !grouped.has(labels.fingerprint))
  return currentState
    .recheck([...grouped.values(), ...others], () => scopeOf(waiting))
    .filter(({ alert }) => grouped.has(alert.labels.fingerprint) || isResolvedAt(alert, now))
}

/** Replaces the alerts, and computes `renotify` again: the alert that caused it may be resolved or acknowledged. */
function withAlerts(
  { renotify, ...waiting }: Notification,
  rechecked: readonly Pick<RecheckedAlert, 'alert'>[],
  currentState: CurrentState,
): Notification {
  const notification = { ...waiting, alerts: rechecked.map(({ alert }) => alert).sort(compareAlerts) }
  return withFallbackMarks(renotify ? currentState.withDeliveryHints(notification) : notification)
}

/** Returns the routes by which the alerts of a group or a step have come to the notification's receiver. */
export function scopeOf(notification: Notification): RecheckScope {
  const { step, group } = notification.path
  return {
    receiver: namedReceiver(notification),
    from: step?.from,
    groupKey: group,
  }
}
