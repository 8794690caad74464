// What happens between the flush of a group and the request to a receiver, in order. Alertmanager's list is in
// notify/notify.go (PipelineBuilder.New). Before that, an alert has passed `AlertStore.put`, `Dispatcher.dispatch` and
// its `Group`. For the plain case, read only the lines marked with *.

import { isResolvedAt } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'
import type { Group } from '../dispatch/group.ts'
import { leaveResolutionsToDuplicate } from './duplicate-routes.ts'
import type { Delivered, Flush, Flushable, FlushContext, FlushPhase, Next } from './flush-context.ts'
import { prepareFlush } from './prepare-flush.ts'
import { removeSuppressed } from './remove-suppressed.ts'
import { postponeResolutions } from './unconfirmed-rules.ts'

/** An escalation step is flushed like a group of its own, but passes only these phases. */
const stepPhases: readonly FlushPhase[] = [
  leaveResolutionsToDuplicate, // only if two routes have the same matchers and receiver
  prepareFlush, // only with templates in a route's `labels`, or slow regular expressions
  postponeResolutions, // only after a start without stored alerts
  resolveRetiredPaths, // only for receivers that are no longer in use, after a handover or a reload; not at a step
  removeSuppressed, // * the pipeline's stages: inhibition, time intervals, silences
  deliver, // * see below
]

const groupPhases: readonly FlushPhase<Group>[] = [
  keepIncidentOpen, // only after a flood
  scheduleEarlyFlush, // only after a downtime
  escalate, // only on a route with `escalate`
  trace, // only with `tracing`
  ...stepPhases,
]

/**
 * Hands the notification to the first of three `DeliveryLayer`s. Each layer calls the next:
 *
 *     RotaDelivery    only for a rota: replaces it by the member who is on call
 *     Fallbacks       only with a `fallback`: also notifies that receiver, unless the next layer delivers in time
 *     DeliveryLoops   * for each integration: compares with the notification log, sends through `Sender`, and retries
 */
function deliver(notification: Notification, { deliveries, group }: Flush): Delivered {
  return deliveries.rotaDelivery.notify(notification, group)
}

/** Runs all phases for a group's notification. */
export function flushGroup(notification: Notification, group: Group, context: FlushContext): Delivered {
  return runPhases(groupPhases, notification, { ...context, group })
}

/** Like `flushGroup`, for the notification of an escalation step. */
export function flushStep(notification: Notification, step: Flushable, context: FlushContext): Delivered {
  return runPhases(stepPhases, notification, { ...context, group: step })
}

function runPhases<G>(phases: readonly FlushPhase<G>[], flushed: Notification, flush: Flush<G>): Delivered {
  // The last phase does not call `next`, so the index stays in range.
  const run = (index: number, notification: Notification): Delivered =>
    (phases[index] as FlushPhase<G>)(notification, flush, (changed) => run(index + 1, changed))
  return run(0, flushed)
}

/**
 * All alerts that this replica has of a flood have resolved, but others still fire that another replica has sent. "All
 * resolved" would close their incident. So one of them joins the group, and the flush is repeated.
 */
function keepIncidentOpen(notification: Notification, { addMissingAlert, group }: Flush<Group>, next: Next): Delivered {
  const { alerts, now } = notification
  if (!alerts.every((alert) => isResolvedAt(alert, now)) || !addMissingAlert(group)) return next(notification)
  group.flushSoon()
  return Promise.resolve(false)
}

function scheduleEarlyFlush(notification: Notification, { unconfirmed, group }: Flush<Group>, next: Next): Delivered {
  unconfirmed.scheduleEarlyFlush(group, notification)
  return next(notification)
}

function escalate(notification: Notification, { escalator, group }: Flush<Group>, next: Next): Delivered {
  return escalator.flush(notification, group, () => next(notification))
}

function trace(notification: Notification, { traceFlush }: Flush, next: Next): Delivered {
  return traceFlush ? traceFlush(notification, () => next(notification)) : next(notification)
}

function resolveRetiredPaths(notification: Notification, { closer, group }: Flush, next: Next): Delivered {
  // The group's own flush takes care of the retired paths of its steps too.
  return notification.path.step ? next(notification) : closer.atFlush(notification, group, next)
}
