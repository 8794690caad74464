// What becomes of an alert at each integration, now or at a later time. The facts are those by which the server
// decides: the delivery statuses, the delivery loops and the forecast.

import type { Accepted } from '../../alerting/delivery/delivery-status.ts'
import type { ExplainedDestination, ExplainedGroup, ExplainedTarget } from '../../alerting/explain/explain-alert.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import { laterProgress } from './later-progress.ts'
import { eventOf, nextOf } from './next-event.ts'
import { defined, type Outcome, type Progress } from './outcome.ts'
import { type ExplanationContext, wireSuppression } from './wire-explanation.ts'

export interface LiveContext extends ExplanationContext {
  readonly labels: LabelSet
  readonly now: Instant
  /** Whether the alert causes no notification until it is resent. */
  readonly isWaiting: boolean
}

/** What one row is about. */
interface Row extends ExplainedTarget, Pick<ExplainedDestination, 'groupKey' | 'dueAt' | 'stoppedBy' | 'shiftEndsAt'> {
  readonly group: ExplainedGroup
}

/** Returns undefined to leave a row out. */
type Describe = (row: Row) => Progress | undefined

/**
 * Returns the rows of a group that has the alert, of those fallbacks that are involved, and of its escalation steps.
 */
export function presentOutcomes(context: LiveContext, group: ExplainedGroup): readonly Outcome[] {
  return rowsOf(group, {
    own: (row) => presentProgress(context, row),
    fallback: (row) => fallbackProgress(context, row),
    step: (row) => stepProgress(context, row),
  })
}

/** Returns the rows of a group at a later time, if the alert keeps firing. */
export function laterOutcomes(context: LiveContext, group: ExplainedGroup, later: Later): readonly Outcome[] {
  const suppression = suppressionOf(context, group)
  return rowsOf(group, {
    own(row) {
      if (suppression === undefined) return progressAt(context, row, later)
      const { notifiedAt, sender } = deliveryProgress(context, row)
      return { state: 'suppressed', suppression, ...defined({ notifiedAt, sender }) }
    },
    fallback(row) {
      const progress = fallbackProgress(context, row)
      return progress?.state === 'notified' ? progress : undefined
    },
    step(row) {
      // Whether a step is reached until then depends on people, so its row only says when it would be.
      if (isAwaited(row)) return awaitedStep(context, row)
      const progress = deliveryProgress(context, row)
      if (progress.state !== 'notified') return undefined
      const { next: _, ...reminded } = progressAt(context, row, later)
      return reminded.at === progress.at ? progress : reminded
    },
  })
}

/** Returns the rows of a group for an alert that does not fire, as if it began to at the explained time. */
export function hypotheticalOutcomes(
  context: LiveContext,
  group: ExplainedGroup,
  { isLater }: { readonly isLater: boolean },
): readonly Outcome[] {
  const suppression = suppressionOf(context, group.delivery)
  const waiting: Progress = { state: 'waiting', ...nextOf('notification') }
  const standIns = suppression || isLater ? [] : group.delivery.standIns
  return rowsOf(group, {
    own: () => (suppression ? { state: 'suppressed', suppression } : waiting),
    fallback: ({ integration }) => (standIns.includes(integration.receiver) ? waiting : undefined),
    step: () => undefined,
  })
}

function rowsOf(
  group: ExplainedGroup,
  describe: Readonly<Record<'own' | 'fallback' | 'step', Describe>>,
): readonly Outcome[] {
  const { receiver, id: routeId } = group.route
  const rows = (
    destinations: readonly ExplainedDestination[],
    progressOf: Describe,
    path: Partial<Outcome>,
  ): readonly Outcome[] =>
    destinations.flatMap(({ groupKey, dueAt, stoppedBy, shiftEndsAt, targets }) =>
      targets.flatMap((target) => {
        const { receiver, name, index } = target.integration
        const progress = progressOf({ ...target, groupKey, dueAt, stoppedBy, shiftEndsAt, group })
        const rota = defined({ rota: pathOfKey(groupKey).rota?.name })
        return progress === undefined ? [] : { receiver, integration: { name, index }, ...rota, ...path, ...progress }
      }),
    )
  const own = rows(group.destinations.slice(0, 1), describe.own, { routeId })
  return [
    ...(own.length > 0 ? own : [{ receiver, routeId, state: 'no integrations' } as const]),
    ...rows(group.destinations.slice(1), describe.fallback, {
      fallbackFor: group.destinations[0]?.receiver ?? receiver,
    }),
    ...rows(group.steps, describe.step, { escalatedFrom: receiver }),
  ]
}

function presentProgress(context: LiveContext, row: Row): Progress {
  const { group, next: forecast, sendResolved, isAcknowledged } = row
  const progress = deliveryProgress(context, row)
  const { state, notifiedAt, sender } = progress
  const isKnown = notifiedAt !== undefined
  const next = forecast && nextOf(eventOf(forecast, { hasEnded: group.hasEnded, isKnown }), forecast.at)
  const suppression = suppressionOf(context, group)
  if (state === 'sending') return progress
  // An alert that ended before anything was sent has not been kept from anyone by a silence.
  if (suppression !== undefined && (isKnown || !group.hasEnded))
    return { state: 'suppressed', suppression, ...defined({ notifiedAt, sender }), ...next }
  if (progress.next?.at !== undefined) return withForecast(progress, row, next)
  if (progress.next !== undefined || progress.cause === 'left out') return progress
  if (group.hasEnded && state === 'waiting') return { state: 'nothing new', ...next }
  if (state === 'waiting' && context.isWaiting && !next) return { ...progress, cause: 'unconfirmed' }
  if (group.hasEnded && isKnown && !sendResolved) return { ...progress, cause: 'no send_resolved' }
  return { ...progress, ...next, ...(isAcknowledged && isKnown && !group.hasEnded && { isAcknowledged }) }
}

/** A digest or an attempt does not come if the alert is suppressed by then, or if its member has handed over. */
function withForecast(
  { next: planned, ...progress }: Progress,
  row: Row,
  next: Pick<Outcome, 'next'> | undefined,
): Progress {
  const { group, next: forecast, shiftEndsAt = Number.POSITIVE_INFINITY } = row
  if (progress.state === 'failing' && forecast?.by === 'flush')
    return { ...progress, ...nextOf('attempt', forecast.at) }
  const plannedAt = Date.parse(planned?.at ?? '')
  if (progress.state !== 'held' || group.hasEnded || (forecast && forecast.at <= plannedAt))
    return { ...progress, ...next }
  return { ...progress, cause: shiftEndsAt <= plannedAt ? 'handover' : 'not in digest', ...next }
}

interface Later {
  readonly at: Instant
  /** The receivers that have a rate limit. */
  readonly limited: ReadonlySet<string>
}

function progressAt(context: LiveContext, row: Row, { at, limited }: Later): Progress {
  const { next, around, isAcknowledged, groupKey, integration, group } = row
  const present = deliveryProgress(context, row)
  // However long ago a receiver has refused, nothing shows that it works until it has accepted a message.
  const result = context.lastResult(groupKey, integration)
  const error = present.error ?? (result?.result === 'sent' ? undefined : result?.error)
  // A step's reminder follows that of the route's receiver, so both limits count.
  const hasRateLimit = limited.has(integration.receiver) || limited.has(group.destinations[0]?.receiver ?? '')
  const isRotaMember = pathOfKey(groupKey).rota !== undefined
  return laterProgress({ at, present, error, next, around, isAcknowledged, hasRateLimit, isRotaMember })
}

function fallbackProgress(context: LiveContext, row: Row): Progress | undefined {
  const { dueAt, group } = row
  const progress = deliveryProgress(context, row)
  if (progress.state !== 'waiting') return progress
  const isComing = dueAt !== undefined && group.wasFlushed && group.suppressions.length === 0 && !group.hasEnded
  return isComing ? { state: 'waiting', ...nextOf('fallback', dueAt) } : undefined
}

function stepProgress(context: LiveContext, row: Row): Progress | undefined {
  // During the start delay, no review has stopped the wait of a suppressed alert yet.
  const isSuppressed = row.group.suppressions.length > 0
  if (isAwaited(row)) return isSuppressed ? undefined : awaitedStep(context, row)
  if (row.stoppedBy !== undefined) return isSuppressed ? undefined : { state: 'waiting', cause: row.stoppedBy }
  const progress = presentProgress(context, row)
  // A step that is due does not wait for a flush. The alert was acknowledged before it was sent, or the step was
  // removed.
  return progress.state === 'waiting' && progress.next === undefined ? undefined : progress
}

/**
 * A step that has the alert already, from a message about others, gets nothing when it is due. Nor has one whose
 * message had no room for it.
 */
function isAwaited({ dueAt, status: { state }, next }: Row): boolean {
  return dueAt !== undefined && (state === 'none' || state === 'held' || next?.at === dueAt || next?.by === 'digest')
}

function awaitedStep({ isWaiting, now }: LiveContext, { dueAt, next }: Row): Progress {
  if (isWaiting && (dueAt ?? 0) <= now) return { state: 'waiting', ...nextOf('escalation') }
  return { state: 'waiting', ...nextOf('escalation', next?.by === 'digest' ? next.at : dueAt) }
}

/** Returns how far the alert has come at one integration, whatever suppresses it now. */
function deliveryProgress(context: LiveContext, row: Row): Progress {
  const { labels } = context
  const { group, groupKey, integration, sendResolved, reason } = row
  const received = receivedProgress(context, row)
  const known = defined({ notifiedAt: received.notifiedAt, sender: received.sender })
  const hasAlert = (notification: Notification | undefined): boolean =>
    notification?.alerts.some((alert) => alert.labels.equals(labels)) === true
  const { attempt, latest, nextAttempt } = row.activity ?? {}
  const failure = presentFailure(context, row)
  if (attempt && hasAlert(attempt.notification) && (sendResolved || !group.hasEnded))
    return { state: 'sending', at: isoTime(attempt.since), ...known, ...defined({ error: failure?.error }) }
  const isRefused = latest === undefined && group.wasFlushed && reason !== undefined && !group.hasEnded
  if (failure !== undefined && (hasAlert(latest) || isRefused)) {
    const next = nextOf('attempt', isRefused ? group.nextFlush : nextAttempt)
    return { state: 'failing', at: isoTime(failure.at), error: failure.error, ...known, ...next }
  }
  if (!hasAlert(latest)) return received
  const member = context.awaitedInstance(groupKey, integration)
  if (member !== undefined) return { ...received, next: { event: 'turn', member } }
  // No one knows when a busy service has room, but the notification does not wait for a flush.
  return row.activity?.isQueued && received.state === 'waiting' ? { ...received, ...nextOf('attempt') } : received
}

/** Returns the last failure, unless it is from before the last flush, and nothing is being retried. */
function presentFailure(
  { lastResult }: LiveContext,
  { groupKey, integration, activity, group: { route, nextFlush = 0 } }: Row,
) {
  const result = lastResult(groupKey, integration)
  if (result === undefined || result.result === 'sent') return undefined
  return activity !== undefined || result.at >= nextFlush - route.groupInterval ? result : undefined
}

function receivedProgress({ lastResult, now }: LiveContext, { status, integration, group, groupKey }: Row): Progress {
  if (status.state === 'none') return { state: 'waiting' }
  if (status.state === 'held') {
    const result = lastResult(status.digestKey, integration)
    const error = result?.result === 'sent' ? undefined : result?.error
    return {
      state: 'held',
      at: isoTime(status.at),
      ...defined({ error }),
      ...nextOf('digest', status.dueAt < now ? undefined : status.dueAt),
    }
  }
  const isEarlier = (status.at ?? 0) < group.startsAt
  if (status.alertStatus === 'resolved' && (!group.hasEnded || isEarlier)) return { state: 'waiting' }
  if (status.resolvedSince && (!group.hasEnded || isEarlier)) return { state: 'waiting' }
  if (status.at === undefined) return { state: 'nothing new' }
  // A client that sends an end but no start gives its alert a start in the future.
  if (isEarlier && group.startsAt <= now && status.state === 'named') return { state: 'nothing new', cause: 'returned' }
  const result = lastResult(status.digestKey ?? groupKey, integration)
  const missing = status.refusal ?? (result?.result === 'sent' ? result.problem : undefined)
  return { ...acceptedProgress(status, isoTime(status.at)), ...defined({ missing }) }
}

function acceptedProgress({ state, alertStatus, digestKey, sender }: Accepted, at: string): Progress {
  if (state === 'left out') return { state: 'not notified', cause: 'left out', at }
  if (alertStatus === 'resolved') return { state: 'end notified', at }
  return {
    state: 'notified',
    at,
    notifiedAt: at,
    ...defined({ sender }),
    ...(digestKey !== undefined && { isInDigest: true }),
  }
}

function suppressionOf(
  context: LiveContext,
  { suppressions: [first] }: Pick<ExplainedGroup, 'suppressions'>,
): Outcome['suppression'] {
  return first && wireSuppression(context, first)
}
