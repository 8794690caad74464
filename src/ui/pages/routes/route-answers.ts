// Turns the server's explanation of an alert into the cards of the Routes page, and puts them in order. It adds no
// rule of its own about who is notified. The functions are pure.

import { hasReceived } from '../../../features/explain/outcome.ts'
import type {
  WireDelivery,
  WireExplainedGroup,
  WireExplanation,
  WireOutcome,
  WireRouteTrace,
} from '../../../features/explain/schema.ts'

/** What the server says about the last attempts of a receiver. */
export type Health = 'working' | 'partly failing' | 'failing'

/** What one route does for one receiver, now or later. */
export interface RouteAnswer {
  readonly group: WireExplainedGroup
  readonly delivery: WireDelivery
  /** The route's receiver, the member of its rota, or a fallback. */
  readonly receiver: string
  readonly fallbackFor: string | undefined
  /**
   * `held`: it gets the alert in a digest. `tried`: all its integrations are failing. `replaced`: they are, and a
   * fallback stands in.
   */
  readonly result: (typeof results)[number]
}

/** In the order of the cards. */
const results = ['notified', 'held', 'tried', 'replaced', 'suppressed', 'no integrations'] as const

/**
 * Returns an answer for each route of the alert, and for each fallback that stands in.
 * @param healthOf undefined for a later time, at which no one knows which receivers fail
 */
export function routeAnswers(
  { groups }: Pick<WireExplanation, 'groups'>,
  healthOf: ((receiver: string) => Health) | undefined,
): readonly RouteAnswer[] {
  const answersOf = (group: WireExplainedGroup): readonly RouteAnswer[] => {
    const { delivery, integrations } = group
    if (delivery === undefined) return []
    const own = { group, delivery, receiver: delivery.receiver, fallbackFor: undefined }
    if (integrations.length === 0) return [{ ...own, result: 'no integrations' }]
    if (delivery.suppressions.length > 0) return [{ ...own, result: 'suppressed' }]
    const chain = [delivery.receiver, ...(healthOf ? delivery.standIns : [])]
    const resultOf = (index: number) => (index === 0 && delivery.heldUntil !== undefined ? 'held' : 'notified')
    return chain.map((receiver, index) => ({
      ...own,
      receiver,
      fallbackFor: chain[index - 1],
      result: healthOf?.(receiver) !== 'failing' ? resultOf(index) : index + 1 < chain.length ? 'replaced' : 'tried',
    }))
  }
  return groups.flatMap(answersOf).sort((one, other) => results.indexOf(one.result) - results.indexOf(other.result))
}

/** The receivers about which the history says the same. */
export interface PastAnswer {
  readonly result: (typeof pastResults)[number]
  readonly outcomes: readonly WireOutcome[]
}

const pastResults = ['notified', 'not known', 'not notified'] as const

/** Sorts the rows of a past time by whether their receiver had been notified through any integration. */
export function pastAnswers({ outcomes }: Pick<WireExplanation, 'outcomes'>): readonly PastAnswer[] {
  const isOpen = ({ state }: WireOutcome): boolean => ['unknown', 'nothing new', 'sending'].includes(state)
  const byResult = Map.groupBy(Map.groupBy(outcomes, ({ receiver }) => receiver).values(), (own) =>
    own.some(hasReceived) ? 'notified' : own.some(isOpen) ? 'not known' : 'not notified',
  )
  return pastResults
    .map((result) => ({ result, outcomes: byResult.get(result)?.flat() ?? [] }))
    .filter(({ outcomes }) => outcomes.length > 0)
}

/** Returns the routes to which the alert belongs, and all routes above them. */
export function matchingRoutes(trace: WireRouteTrace | undefined): readonly WireRouteTrace[] {
  const matches = trace?.result === 'assigned' || trace?.result === 'passed on'
  return trace && matches ? [trace, ...trace.routes.flatMap(matchingRoutes)] : []
}
