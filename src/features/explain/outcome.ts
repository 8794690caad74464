// The rows of an explanation, before they have their texts.

import type { WireExplanation, WireOutcome } from './schema.ts'

export type Outcome = Omit<WireOutcome, 'text'>

/** A row without what it is about. */
export type Progress = Omit<Outcome, 'receiver' | 'integration' | 'routeId' | 'rota' | 'fallbackFor' | 'escalatedFrom'>

/** What an explanation says about the alert as a whole. */
export type AlertFacts = Pick<WireExplanation, 'state' | 'receivedAt' | 'endedAt' | 'assumes' | 'gaps'>

/** Whether two rows are about the same integration, reached in the same way. */
export function isSameTarget(one: Outcome, other: Outcome): boolean {
  const { receiver, integration, fallbackFor, escalatedFrom, routeId } = one
  return (
    receiver === other.receiver &&
    integration?.name === other.integration?.name &&
    integration?.index === other.integration?.index &&
    fallbackFor === other.fallbackFor &&
    escalatedFrom === other.escalatedFrom &&
    (fallbackFor !== undefined || routeId === other.routeId)
  )
}

/** Whether the integration has received the alert. */
export function hasReceived({ state, notifiedAt }: Outcome): boolean {
  return notifiedAt !== undefined || state === 'end notified'
}

/** Leaves out the fields whose values are undefined, as JSON does. */
export function defined<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as never
}
