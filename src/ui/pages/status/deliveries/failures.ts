// Joins the integrations that are failing with their dead letters. The functions are pure.

import type { WireReceiverRecord } from '../../../../api/tocsin/schema.ts'
import type { WireDeadLetter } from '../../../../features/dead-letters/schema.ts'
import { targetLabel } from '../../../../model/integration-name.ts'
import { hasProblem, type ReceiverRow, receiverRows } from '../receiver-rows.ts'

/** An integration that is failing, or has dead letters, or both. */
export interface Failure extends Pick<WireDeadLetter, 'receiver' | 'integration'> {
  /** `removed` if the configuration no longer has the integration, or no longer uses it. */
  readonly state: ReceiverRow['state'] | 'removed'
  /** Whether the configuration has the receiver, but no route uses it. */
  readonly isUnused?: boolean
  /** Undefined unless the integration is still failing. */
  readonly current: NonNullable<ReceiverRow['integration']>['lastFailed']
  /** Newest first. */
  readonly letters: readonly WireDeadLetter[]
}

/** Returns the failing integrations first, and then the others with dead letters. */
export function findFailures(
  records: readonly WireReceiverRecord[],
  all: readonly WireDeadLetter[],
): readonly Failure[] {
  const unclaimed = Map.groupBy(all, ({ receiver, integration }) => targetLabel(receiver, integration))
  const failures: Failure[] = []
  for (const { receiver, integration, state } of receiverRows(records)) {
    if (integration === undefined || integration.isUnused) continue
    const current = hasProblem({ state }) ? integration.lastFailed : undefined
    const letters = unclaimed.get(targetLabel(receiver, integration)) ?? []
    unclaimed.delete(targetLabel(receiver, integration))
    if (current || letters.length > 0) failures.push({ receiver, integration, state, current, letters })
  }
  const unused = new Set(records.flatMap(({ name, integrations }) => (integrations[0]?.isUnused ? name : [])))
  for (const letters of unclaimed.values()) {
    const [first] = letters
    if (first)
      failures.push({ ...first, state: 'removed', isUnused: unused.has(first.receiver), current: undefined, letters })
  }
  return failures
}

/**
 * Groups letters by their errors. The current error also has the letters whose error only adds to it, such as "its
 * alerts ended before it was accepted: …". It comes first only if it has no letters, because two errors can take turns,
 * and the buttons of a letter must not move.
 */
export function byError(
  letters: readonly WireDeadLetter[],
  current: string | undefined,
): ReadonlyMap<string, readonly WireDeadLetter[]> {
  const groups = Map.groupBy(letters, ({ error }) => (current && error.endsWith(current) ? current : error))
  return current === undefined || groups.has(current) ? groups : new Map([[current, []], ...groups])
}
