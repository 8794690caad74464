// The parts of an explanation in the format of Tocsin's own API.

import { originOf } from '../../model/config-origin.ts'
import type { RouteTrace } from '../../routing/trace-routes.ts'
import type { ExplainedIntegration, ExplainedSuppression } from '../api-deps.ts'
import { isoTime } from './iso-time.ts'
import type { WireExplainedGroup, WireRouteTrace } from './schema.ts'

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

export function wireSuppression({
  reason,
  by,
  rule,
  until,
}: ExplainedSuppression): WireExplainedGroup['suppressions'][number] {
  return {
    reason,
    by,
    ...(rule !== undefined && { rule: { name: rule.name, ...originOf(rule) } }),
    ...(until !== undefined && { until: isoTime(until) }),
  }
}

/** @param awaited the member of the cluster that has to notify first */
export function wireIntegration(
  {
    integration: { name, index },
    reason,
    lastNotified,
    sender,
    nextRepeat,
    nextAttempt,
    digestAt,
  }: ExplainedIntegration,
  awaited: string | undefined,
): WireExplainedGroup['integrations'][number] {
  return {
    name,
    index,
    ...(reason !== undefined && { reason }),
    ...(lastNotified !== undefined && { lastNotified: isoTime(lastNotified) }),
    ...(digestAt !== undefined && { digestAt: isoTime(digestAt) }),
    ...(sender !== undefined && { sender }),
    ...(awaited !== undefined && { awaits: awaited }),
    ...(nextRepeat !== undefined && { nextRepeat: isoTime(nextRepeat) }),
    ...(nextAttempt !== undefined && { nextAttempt: isoTime(nextAttempt) }),
  }
}
