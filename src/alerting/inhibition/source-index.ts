// An index of the firing source alerts of all inhibition rules that have the same `equal` labels. A search first
// selects the source alerts with the same values in these labels, and then the rules whose target matchers could match.

import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { InhibitRule } from './rule-schema.ts'
import { RuleSources } from './rule-sources.ts'

/** The source alerts that have the same values in the `equal` labels, grouped by rule. */
interface SourcesWithEqualValues {
  readonly byTarget: MatcherIndex<RuleSources>
  readonly byRule: Map<InhibitRule, RuleSources>
}

export class SourceIndex {
  readonly #equal: readonly string[]
  readonly #byValues = new Map<string, SourcesWithEqualValues>()

  /** @param equal the names of the labels that must have the same values in the source and the target */
  constructor(equal: readonly string[]) {
    this.#equal = equal
  }

  /**
   * Adds a source alert, or replaces its previous version. Returns true if this may change whether the source inhibits
   * an alert.
   */
  set(rule: InhibitRule, { source, order, now }: { source: Alert; order: number; now: Instant }): boolean {
    return this.#sourcesOf(rule, order, source.labels.valueKey(this.#equal)).set(source, now)
  }

  /** Removes a source alert. Returns true if this may change whether a source inhibits an alert. */
  delete(rule: InhibitRule, labels: LabelSet, now: Instant): boolean {
    const values = labels.valueKey(this.#equal)
    const sources = this.#byValues.get(values)?.byRule.get(rule)
    if (sources === undefined) return false
    const isChanged = sources.delete(labels, now)
    if (sources.size === 0) this.#remove(values, sources)
    return isChanged
  }

  /** Returns the source alerts that may inhibit an alert with these labels, in the order of their rules. */
  candidates(labels: LabelSet): readonly RuleSources[] {
    if (this.#byValues.size === 0) return none
    return this.#byValues.get(labels.valueKey(this.#equal))?.byTarget.candidates(labels) ?? none
  }

  /** Like `candidates`, whatever their values in the `equal` labels. Stops after `limit` values or results. */
  candidatesIgnoringEqual(labels: LabelSet, limit: number): Iterable<RuleSources> {
    const some = this.#byValues.values().take(limit)
    return some.flatMap(({ byTarget }) => byTarget.candidates(labels)).take(limit)
  }

  dropResolved(now: Instant): void {
    for (const [values, { byRule }] of this.#byValues) {
      for (const sources of byRule.values()) {
        sources.dropResolved(now)
        if (sources.size === 0) this.#remove(values, sources)
      }
    }
  }

  /**
   * Returns the time at which the next source alert resolves if its client does not resend it. Returns Infinity if no
   * source alert is firing.
   */
  nextEnd(now: Instant): Instant {
    let next = Number.POSITIVE_INFINITY
    for (const { byRule } of this.#byValues.values()) {
      for (const sources of byRule.values()) next = Math.min(next, sources.nextEnd(now))
    }
    return next
  }

  #sourcesOf(rule: InhibitRule, order: number, values: string): RuleSources {
    const withValues = this.#byValues.get(values) ?? { byTarget: new MatcherIndex(), byRule: new Map() }
    this.#byValues.set(values, withValues)
    const known = withValues.byRule.get(rule)
    if (known !== undefined) return known
    const sources = new RuleSources(rule, order)
    withValues.byRule.set(rule, sources)
    withValues.byTarget.add(sources, rule.targetMatchers, order)
    return sources
  }

  #remove(values: string, sources: RuleSources): void {
    const withValues = this.#byValues.get(values)
    withValues?.byRule.delete(sources.rule)
    withValues?.byTarget.delete(sources)
    if (withValues?.byRule.size === 0) this.#byValues.delete(values)
  }
}

const none: readonly never[] = []
