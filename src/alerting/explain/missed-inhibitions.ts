// Finds out why an alert is not inhibited although the source of a rule fires: `HostDown` fires for `db-1:9100`, but
// the warning has the instance `db-1:9187`.

import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { FlushContext } from '../flush/flush-context.ts'

/** A rule that would inhibit an alert, if it were not for `equal`. */
export interface MissedInhibition {
  /** Of the rule's firing sources, the one that is most like the alert. */
  readonly source: LabelSet
  /** The labels of `equal` in which they differ. */
  readonly differing: readonly string[]
}

/** More would hide the rest of an explanation. */
const maxRules = 3

/** Returns none if the alert is inhibited. The rules that have missed it most narrowly come first. */
export function missedInhibitions(
  labels: LabelSet,
  at: Instant,
  { generation: { inhibitor }, alerts }: FlushContext,
): readonly MissedInhibition[] {
  if (inhibitor.findInhibition(labels, at) !== undefined) return []
  const misses = Array.from(inhibitor.sourcesIgnoringEqual(labels, at)).flatMap(({ rule, source: fingerprint }) => {
    const source = alerts.get(fingerprint)?.labels
    if (source === undefined) return []
    const differing = rule.equal.filter((name) => source.get(name) !== labels.get(name))
    const [first = ''] = differing
    return { rule, source, differing, likeness: commonPrefixLength(source.get(first), labels.get(first)) }
  })
  misses.sort((one, other) => one.differing.length - other.differing.length || other.likeness - one.likeness)
  const byRule = [...Map.groupBy(misses, ({ rule }) => rule).values()]
  return byRule.flatMap((ofRule) => ofRule.slice(0, 1)).slice(0, maxRules)
}

function commonPrefixLength(one: string, other: string): number {
  let length = 0
  while (length < one.length && one[length] === other[length]) length++
  return length
}
