// The parts of an explanation in the format of Tocsin's own API.

import type {
  ExplainedDestination,
  ExplainedGroup,
  ExplainedSuppression,
  ExplainedTarget,
} from '../../alerting/explain/explain-alert.ts'
import type { RouteTrace } from '../../alerting/routing/trace-routes.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { originOf } from '../../model/config-origin.ts'
import type { Silence } from '../../model/silence.ts'
import { scheduleOf } from '../../model/silence-annotations.ts'
import type { WireDelivery, WireExplainedGroup, WireRouteTrace, WireSuppression } from './schema.ts'

/** Where the facts come from that the pipeline does not know. */
export type ExplanationContext = Pick<ApiDeps, 'alerts' | 'silences' | 'lastResult' | 'awaitedInstance'>

/** Returns a route and all routes below it, each with the reason why the alert does or does not belong to it. */
export function wireTrace({ route, result, mismatch, routes }: RouteTrace): WireRouteTrace {
  return {
    receiver: route.receiver,
    routeId: route.id,
    ...originOf(route),
    matchers: route.matchers.map(String),
    result,
    ...(mismatch !== undefined && { mismatch: String(mismatch) }),
    routes: routes.map(wireTrace),
  }
}

/** Returns all facts about a group of the alert. */
export function wireGroup(context: ExplanationContext, group: ExplainedGroup): Omit<WireExplainedGroup, 'summary'> {
  const { route, groupKey, labels, nextFlush, hasEnded, suppressions } = group
  const [own, ...fallbacks] = group.destinations
  return {
    receiver: route.receiver,
    routeId: route.id,
    ...originOf(route),
    groupKey,
    labels: labels.toJSON(),
    ...(nextFlush !== undefined && { nextFlush: isoTime(nextFlush) }),
    ...(hasEnded && { hasEnded }),
    suppressions: suppressions.map((suppression) => wireSuppression(context, suppression)),
    delivery: wireDelivery(context, group),
    integrations: own?.targets.map((target) => wireIntegration(context, group, target)) ?? [],
    ...(fallbacks.length > 0 && { fallbacks: fallbacks.map((fallback) => wireFallback(context, fallback)) }),
  }
}

function wireDelivery(
  context: ExplanationContext,
  { delivery: { decidedAt, receiver, suppressions, standIns }, destinations, stepReceivers }: ExplainedGroup,
): WireDelivery {
  const heldUntil = Math.min(...(destinations[0]?.targets ?? []).map(({ heldUntil = 0 }) => heldUntil))
  return {
    ...(decidedAt !== undefined && { decidedAt: isoTime(decidedAt) }),
    receiver,
    suppressions: suppressions.map((suppression) => wireSuppression(context, suppression)),
    standIns,
    ...(heldUntil > 0 && Number.isFinite(heldUntil) && { heldUntil: isoTime(heldUntil) }),
    ...(stepReceivers.length > 0 && { stepReceivers }),
  }
}

/** Adds the silences, or the labels of the inhibiting alerts, to their ids. */
export function wireSuppression(
  context: ExplanationContext,
  { reason, by, rule, absentLabels = [], until, scheduled = [] }: ExplainedSuppression,
): WireSuppression {
  const silenceWith = (id: string) => context.silences.get(id) ?? scheduled.find((each) => each.id === id) ?? []
  return {
    reason,
    by,
    ...(reason === 'silenced' && { silences: by.flatMap(silenceWith).map(silenceFacts) }),
    ...(reason === 'inhibited' && {
      sources: by.map((id) => context.alerts.get(id)?.labels.toJSON()).filter((labels) => labels !== undefined),
    }),
    ...(rule !== undefined && { rule: { name: rule.name, ...originOf(rule) } }),
    ...(absentLabels.length > 0 && { absentLabels }),
    ...(until !== undefined && { until: isoTime(until) }),
  }
}

function silenceFacts(silence: Silence) {
  const { createdBy, comment, endsAt } = silence
  const schedule = scheduleOf(silence)
  return { createdBy, comment, endsAt: endsAt.text, ...(schedule !== undefined && { schedule }) }
}

function wireIntegration(
  context: ExplanationContext,
  { groupKey, nextFlush }: ExplainedGroup,
  explained: ExplainedTarget,
): WireExplainedGroup['integrations'][number] {
  const { integration, isAcknowledged, around, last } = explained
  const { isSentByOther, sender } = last?.sender ?? {}
  // By the explained time, what is due before it will have been sent.
  const reason = around?.last === undefined || around.last.at === nextFlush ? explained.reason : undefined
  const nextRepeat = around?.next?.reason === 'repeat interval elapsed' ? around.next.at : undefined
  const awaited = context.awaitedInstance(groupKey, integration)
  // A notification that was given up is tried again by the next flush.
  const isGivenUp = context.lastResult(groupKey, integration)?.result === 'failed'
  const nextAttempt = explained.activity?.nextAttempt ?? (isGivenUp ? nextFlush : undefined)
  return {
    ...lastDelivery(context, groupKey, explained),
    ...(reason !== undefined && { reason }),
    ...(isAcknowledged && { isAcknowledged }),
    ...(isSentByOther && { isSentByOther }),
    ...(sender !== undefined && { sender }),
    ...(awaited !== undefined && { awaits: awaited }),
    ...(nextRepeat !== undefined && { nextRepeat: isoTime(nextRepeat) }),
    ...(nextAttempt !== undefined && { nextAttempt: isoTime(nextAttempt) }),
  }
}

function wireFallback(context: ExplanationContext, { receiver, groupKey, dueAt, targets }: ExplainedDestination) {
  return {
    receiver,
    ...(dueAt !== undefined && { dueAt: isoTime(dueAt) }),
    integrations: targets.map((target) => lastDelivery(context, groupKey, target)),
  }
}

/** Returns the name of an integration, and what became of its last notification about a group. */
function lastDelivery(
  { lastResult }: ExplanationContext,
  groupKey: string,
  { integration, last, sendResolved }: ExplainedTarget,
) {
  // Without send_resolved, an entry without firing alerts was recorded, but nothing was sent.
  const lastNotified = sendResolved || last?.has('firing') ? last?.at : undefined
  const digestAt = last?.hold?.dueAt
  const result = lastResult(groupKey, integration)
  return {
    name: integration.name,
    index: integration.index,
    ...(lastNotified !== undefined && { lastNotified: isoTime(lastNotified) }),
    ...(digestAt !== undefined && { digestAt: isoTime(digestAt) }),
    ...(result !== undefined && result.result !== 'sent' && { error: result.error }),
  }
}
