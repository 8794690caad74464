// What the `alerts` of an item of `expect_none` mean.

import type { Duration } from '../../../model/time/instant.ts'
import type { Expectation } from './test-file-schema.ts'

/** Whether an item excludes `any` of its alerts, or only all of them `together`. */
export type Exclusion = 'any' | 'together'

/**
 * Returns what an item excludes. It is `together` if `expect` asks for each of these
 * alerts, because `any` would then contradict it.
 */
export function exclusionOf(excluded: Expectation, expect: readonly Expectation[]): Exclusion {
  const isExpected = (name: string): boolean =>
    expect.some((expectation) => expectation.alerts.includes(name) && covers(excluded, expectation))
  return excluded.alerts.every(isExpected) ? 'together' : 'any'
}

/** Whether the alerts of a notification, given by their names, are the excluded ones. */
export function hasExcludedAlerts(names: readonly string[], { alerts }: Expectation, exclusion: Exclusion): boolean {
  const has = (name: string): boolean => names.includes(name)
  return exclusion === 'any' && alerts.length > 0 ? alerts.some(has) : alerts.every(has)
}

/** True if it is certain that every notification that meets `narrow` also meets `wide`, apart from its alerts. */
export function covers(wide: Expectation, narrow: Expectation): boolean {
  return (
    earliest(wide) <= earliest(narrow) &&
    latest(narrow) <= latest(wide) &&
    wide.text.size + wide.contains.length === 0 &&
    (['receiver', 'integration', 'escalatedFrom', 'status'] as const).every(
      (key) => wide[key] === '' || wide[key] === narrow[key],
    )
  )
}

function earliest({ at, after }: Expectation): Duration {
  return at ?? after ?? 0
}

function latest({ at, before = Number.POSITIVE_INFINITY }: Expectation): Duration {
  return at ?? before - 1
}
