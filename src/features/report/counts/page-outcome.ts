// Decides whether a page was answered in time, or has escalated. The functions are pure.

import type { Instant } from '../../../model/time/instant.ts'
import type { PagedAlert } from './pages.ts'

const never: Instant = Number.POSITIVE_INFINITY

/** When an alert was first acknowledged, and first silenced. */
export interface Answer {
  readonly acknowledgedAt: Instant | undefined
  readonly silencedAt: Instant | undefined
}

/** What became of one alert of a page. An answer that came too late is absent. */
export interface AlertOutcome extends Answer {
  /** Whether it escalated before anyone answered. */
  readonly isMissed: boolean
  /** Also true if an answer has run out, and it then escalated in the same shift. */
  readonly hasEscalated: boolean
}

export interface PageOutcome {
  readonly hasEscalated: boolean
  /** Undefined unless it was answered in time. */
  readonly answeredAt: Instant | undefined
}

/**
 * The history does not say whose receiver an answer came from, so it counts for all who were still responsible. `ana`
 * is paged at 03:00, the step pages `bo` at 03:15, and someone acknowledges at 03:16. That is an answer for `bo` alone.
 * An acknowledgement from before the page counts too, unless it runs out and the alert escalates.
 * @param silencedAt the start of its first silence that was in force after the page
 */
export function outcomeOfAlert(
  alert: PagedAlert,
  { pagedAt, silencedAt }: { readonly pagedAt: Instant; readonly silencedAt: Instant | undefined },
): AlertOutcome {
  const { acknowledgedAt, escalatedAt = never, handedOverAt = never } = alert
  const inTime = (at = never): Instant | undefined => (at < Math.min(escalatedAt, handedOverAt) ? at : undefined)
  const isMissed = escalatedAt < never && escalatedAt <= Math.min(acknowledgedAt ?? never, silencedAt ?? never)
  return {
    isMissed,
    hasEscalated: isMissed || escalatedAt < handedOverAt,
    acknowledgedAt: alert.wasAcknowledged && !isMissed ? pagedAt : inTime(acknowledgedAt),
    silencedAt: inTime(silencedAt),
  }
}

/** A page of which one alert was missed was not answered in time, even if the others were. */
export function outcomeOfPage(alerts: readonly AlertOutcome[]): PageOutcome {
  return {
    hasEscalated: alerts.some(({ hasEscalated }) => hasEscalated),
    answeredAt: alerts.some(({ isMissed }) => isMissed) ? undefined : firstAnswer(alerts),
  }
}

/** Returns undefined if there is no answer. */
export function firstAnswer(answers: readonly Answer[]): Instant | undefined {
  let first: Instant | undefined
  for (const { acknowledgedAt, silencedAt } of answers)
    for (const at of [acknowledgedAt, silencedAt]) if (at !== undefined) first = Math.min(at, first ?? at)
  return first
}
