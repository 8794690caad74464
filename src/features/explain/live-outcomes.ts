// What becomes of an alert at each integration, now or at a later time. The facts are those by which the server decides: the notification log,
// the delivery loops and the digests.

import type { DeliveryChain } from '../../alerting/coordinator/delivery-chain.ts'
import type { ExplainedGroup, ExplainedIntegration } from '../../alerting/coordinator/explain-alert.ts'
import type { IntegrationPreview } from '../../alerting/pipeline/delivery/deliveries.ts'
import type { FallbackPreview } from '../../alerting/pipeline/delivery/fallbacks.ts'
import { loggedStates } from '../../alerting/pipeline/delivery/notification-update.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { ExplanationSection } from '../feature.ts'
import { defined, type Outcome, type Progress } from './outcome.ts'
import { type ExplanationContext, wireSuppression } from './wire-explanation.ts'

export interface LiveContext extends ExplanationContext {
  readonly labels: LabelSet
  readonly now: Instant
  readonly deliveries: Pick<DeliveryChain, 'findDigest'>
  readonly sections: readonly ExplanationSection[]
}

/** Returns the rows of a group that has the alert, of those fallbacks that are involved, and of its escalation steps. */
export function presentOutcomes(context: LiveContext, group: ExplainedGroup): readonly Outcome[] {
  const own = rowsOf(group, (integration) => presentProgress(context, group, integration))
  const fallbacks = group.fallbacks.flatMap((fallback) => fallbackOutcomes(context, group, fallback))
  return [...own, ...fallbacks, ...escalationOutcomes(context, group)]
}

/** Returns the rows of a group at a later time, if the alert keeps firing. */
export function laterOutcomes(
  context: LiveContext,
  group: ExplainedGroup,
  { at, hasRateLimit }: { readonly at: Instant; readonly hasRateLimit: boolean },
): readonly Outcome[] {
  const own = rowsOf(group, (integration) => {
    const { next, isAcknowledged } = integration
    const present = presentProgress(context, { ...group, suppressions: [] }, integration)
    const { notifiedAt, sender, error } = present
    const known = defined({ notifiedAt, sender })
    const suppression = suppressionOf(context, group)
    const isFailing = error !== undefined || present.state === 'sending'
    if (suppression !== undefined) return { state: 'suppressed', suppression, ...known }
    if (notifiedAt === undefined && isFailing) return { state: 'unknown', cause: 'failing now', ...defined({ error }) }
    if (notifiedAt !== undefined && isAcknowledged) return { state: 'notified', ...known, isAcknowledged }
    if (notifiedAt === undefined && present.state !== 'waiting') return { state: 'unknown', cause: 'rate limit' }
    if (next !== undefined && next.at > at) {
      if (notifiedAt === undefined) return { state: 'waiting', ...nextOf('notification', next.at) }
      return {
        state: 'notified',
        at: notifiedAt,
        ...known,
        ...nextOf(isRepetition(next) ? 'repetition' : 'notification', next.at),
      }
    }
    const isCertain = !hasRateLimit && !isFailing && next !== undefined
    if (notifiedAt === undefined && hasRateLimit) return { state: 'unknown', cause: 'rate limit' }
    if (notifiedAt === undefined && next === undefined) return { state: 'waiting' }
    const { last, next: following } = (isCertain && !isAcknowledged && next.repetitions) || {}
    // Without a time, the row says only that the integration knows the alert.
    if (last === undefined) return { state: 'notified', ...known }
    return { state: 'notified', at: isoTime(last), ...(following !== undefined && nextOf('repetition', following)) }
  })
  const fallbacks = group.fallbacks.flatMap((fallback) => fallbackOutcomes(context, group, fallback))
  const steps = escalationOutcomes(context, { ...group, suppressions: [] })
  return [...own, ...[...fallbacks, ...steps].filter(({ state }) => state === 'notified')]
}

/** Returns the rows of a group for an alert that does not fire, as if it began to at the explained time. */
export function hypotheticalOutcomes(context: LiveContext, group: ExplainedGroup): readonly Outcome[] {
  const suppression = suppressionOf(context, group)
  return rowsOf(group, () =>
    suppression ? { state: 'suppressed', suppression } : { state: 'waiting', ...nextOf('notification', undefined) },
  )
}

function rowsOf(
  { route: { receiver, id: routeId }, integrations }: ExplainedGroup,
  progressOf: (integration: ExplainedIntegration) => Progress,
): readonly Outcome[] {
  if (integrations.length === 0) return [{ receiver, routeId, state: 'no integrations' }]
  return integrations.map((each) => ({ ...targetOf(each), routeId, ...progressOf(each) }))
}

function targetOf({
  integration: { receiver, name, index },
}: IntegrationPreview): Pick<Outcome, 'receiver' | 'integration'> {
  return { receiver, integration: { name, index } }
}

function suppressionOf(context: LiveContext, { suppressions: [first] }: ExplainedGroup): Outcome['suppression'] {
  return first && wireSuppression(context, first)
}

function presentProgress(context: LiveContext, group: ExplainedGroup, integration: ExplainedIntegration): Progress {
  const { next: forecast, sendResolved, isAcknowledged } = integration
  const progress = deliveryProgress(context, { ...group, preview: integration })
  const { state, notifiedAt, sender } = progress
  const isKnown = notifiedAt !== undefined
  const event = group.hasEnded ? 'end' : isKnown && isRepetition(forecast) ? 'repetition' : 'notification'
  const next = forecast && (sendResolved || !group.hasEnded) ? nextOf(event, forecast.at) : {}
  const suppression = suppressionOf(context, group)
  // An alert that ended before anything was sent has not been kept from anyone by a silence.
  const isSuppressed = suppression !== undefined && (isKnown || !group.hasEnded)
  if (isSuppressed && state !== 'sending')
    return { state: 'suppressed', suppression, ...defined({ notifiedAt, sender }), ...next }
  if (state === 'sending' || progress.next !== undefined) return progress
  if (group.hasEnded && state === 'waiting') return { state: 'nothing new', ...next }
  if (group.hasEnded && isKnown && !sendResolved) return { ...progress, cause: 'no send_resolved' }
  return {
    ...progress,
    ...next,
    ...(isAcknowledged && isKnown && forecast === undefined && !group.hasEnded && { isAcknowledged }),
  }
}

function fallbackOutcomes(context: LiveContext, group: ExplainedGroup, fallback: FallbackPreview): readonly Outcome[] {
  return fallback.integrations.flatMap((preview): readonly Outcome[] => {
    const target = { ...targetOf(preview), fallbackFor: group.route.receiver }
    const progress = deliveryProgress(context, { ...group, groupKey: fallback.groupKey, preview })
    if (progress.state !== 'waiting') return [{ ...target, ...progress }]
    const isComing =
      fallback.dueAt !== undefined && group.wasFlushed && group.suppressions.length === 0 && !group.hasEnded
    return isComing ? [{ ...target, state: 'waiting', ...nextOf('fallback', fallback.dueAt) }] : []
  })
}

function escalationOutcomes(context: LiveContext, group: ExplainedGroup): readonly Outcome[] {
  const steps = context.sections.flatMap((section) => section.escalations?.(context.labels, group.route) ?? [])
  return steps.flatMap(({ groupKey, dueAt, integrations }) =>
    integrations.flatMap((preview): Outcome | readonly Outcome[] => {
      const target = { ...targetOf(preview), escalatedFrom: group.route.receiver }
      if (dueAt !== undefined) return { ...target, state: 'waiting', ...nextOf('escalation', dueAt) }
      const progress = deliveryProgress(context, { ...group, groupKey, preview })
      const { state, notifiedAt, sender } = progress
      const suppression = suppressionOf(context, group)
      if (suppression !== undefined && state !== 'sending')
        return { ...target, state: 'suppressed', suppression, ...defined({ notifiedAt, sender }) }
      // A step that is due does not wait for a flush. The alert was acknowledged before it was sent, or the step was removed.
      return state === 'waiting' && progress.next === undefined ? [] : { ...target, ...progress }
    }),
  )
}

interface Delivery extends Pick<ExplainedGroup, 'groupKey' | 'route' | 'nextFlush' | 'wasFlushed' | 'hasEnded'> {
  readonly preview: IntegrationPreview
}

/** Returns how far the alert has come at one integration, whatever suppresses it now. */
function deliveryProgress(context: LiveContext, delivery: Delivery): Progress {
  const { labels } = context
  const { groupKey, preview } = delivery
  const logged = loggedProgress(context, delivery)
  const known = defined({ notifiedAt: logged.notifiedAt, sender: logged.sender })
  const hasAlert = (notification: Notification | undefined): boolean =>
    notification?.alerts.some((alert) => alert.labels.fingerprint === labels.fingerprint) === true
  const { attempt, latest, nextAttempt } = preview.activity ?? {}
  const failure = presentFailure(context, delivery)
  if (attempt && hasAlert(attempt.notification) && (preview.sendResolved || !delivery.hasEnded))
    return { state: 'sending', at: isoTime(attempt.since), ...known, ...defined({ error: failure?.error }) }
  const isRefused = latest === undefined && delivery.wasFlushed && preview.reason !== undefined && !delivery.hasEnded
  if (failure !== undefined && (hasAlert(latest) || isRefused)) {
    const next = nextOf('attempt', isRefused ? delivery.nextFlush : nextAttempt)
    return { state: 'failing', at: isoTime(failure.at), error: failure.error, ...known, ...next }
  }
  const member = hasAlert(latest) ? context.awaitedMember(groupKey, preview.integration) : undefined
  if (member !== undefined) return { ...logged, next: { event: 'turn', member } }
  return logged
}

/** Returns the last failure, unless it is from before the last flush, and nothing is being retried. */
function presentFailure({ lastResult }: LiveContext, { groupKey, preview, route, nextFlush = 0 }: Delivery) {
  const result = lastResult(groupKey, preview.integration)
  if (result === undefined || result.result === 'sent') return undefined
  return preview.activity !== undefined || result.at >= nextFlush - route.groupInterval ? result : undefined
}

/** The notification log lists an alert that went into a digest as if it had been sent. */
function loggedProgress(context: LiveContext, { preview, hasEnded }: Delivery): Progress {
  const { labels, deliveries, lastResult } = context
  const { integration, last, digestAt, sendResolved, isSentByOther, sender = '' } = preview
  const listed = loggedStates(last, {})(labels)
  if (last === undefined || listed === undefined || (listed === 'resolved' && !hasEnded)) return { state: 'waiting' }
  if (digestAt === undefined) {
    if (listed === 'resolved')
      return sendResolved ? { state: 'end notified', at: isoTime(last.at) } : { state: 'waiting' }
    return { ...notified(last.at), ...(isSentByOther && { sender }) }
  }
  const digest = deliveries.findDigest(labels, integration, digestAt)
  if (digest === undefined) return { state: 'nothing new' }
  if (digest.sent?.state === 'firing') return { ...notified(digest.sent.at), isInDigest: true }
  if (digest.sent !== undefined)
    return hasEnded ? { state: 'end notified', at: isoTime(digest.sent.at) } : { state: 'nothing new' }
  const result = lastResult(digest.groupKey, integration)
  const error = result?.result === 'sent' ? undefined : result?.error
  return {
    state: 'held',
    at: isoTime(last.at),
    ...defined({ error }),
    ...nextOf('digest', digest.dueAt < context.now ? undefined : digest.dueAt),
  }
}

function isRepetition(forecast: ExplainedIntegration['next']): boolean {
  return forecast?.reason === 'repeat interval elapsed'
}

function notified(at: Instant): Progress {
  return { state: 'notified', at: isoTime(at), notifiedAt: isoTime(at) }
}

function nextOf(event: NonNullable<Outcome['next']>['event'], at: Instant | undefined): Pick<Outcome, 'next'> {
  return { next: { event, ...(at !== undefined && { at: isoTime(at) }) } }
}
