// Inhibition: while a source alert of a rule is firing, no one is notified of the rule's target alerts. The cost of a
// lookup depends on the number of rules that could apply to an alert, not on the number of configured rules.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { InhibitRule } from './rule-schema.ts'
import { SourceIndex } from './source-index.ts'

interface IndexedRule {
  readonly rule: InhibitRule
  /** The rule's position in the configuration. */
  readonly order: number
  /** The source alerts of this rule, and of all other rules with the same `equal` labels. */
  readonly sources: SourceIndex
}

/** Keeps an explanation from blocking the event loop. */
const maxComparedSources = 3000

export interface Inhibition {
  /** The alert that inhibits the other one. */
  readonly source: Fingerprint
  /** The position of the rule in the configuration, from 0. */
  readonly rule: number
}

/**
 * Finds the alert that inhibits another alert. The caller has to report every change of every alert to `alertChanged`,
 * even if the alert is suppressed. Methods that take `now` need the clock's time. Those that take `at` may be asked
 * about any later time, which affects no other answer.
 */
export class Inhibitor {
  readonly #rules = new MatcherIndex<IndexedRule>()
  readonly #sourceIndexes: readonly SourceIndex[]
  #version = 0
  /** The time for which `#nextEnd` was computed. */
  #versionFrom: Instant = Number.NEGATIVE_INFINITY
  /** No source alert resolves between `#versionFrom` and this time. */
  #nextEnd: Instant = Number.POSITIVE_INFINITY

  readonly #waitsForCauseUntil: (target: LabelSet) => Instant

  /** @param waitsForCauseUntil returns until when an unconfirmed source inhibits a target: see `UnconfirmedAlerts` */
  constructor(rules: readonly InhibitRule[], waitsForCauseUntil: (target: LabelSet) => Instant = () => 0) {
    this.#waitsForCauseUntil = waitsForCauseUntil
    const indexes = new Map<string, SourceIndex>()
    for (const [order, rule] of rules.entries()) {
      // A rule without matchers has no effect: every alert would be both a source and a target, and such alerts do not
      // inhibit each other.
      if (rule.sourceMatchers.length + rule.targetMatchers.length === 0) continue
      const names = JSON.stringify(rule.equal)
      const sources = indexes.get(names) ?? new SourceIndex(rule.equal)
      indexes.set(names, sources)
      this.#rules.add({ rule, order, sources }, rule.sourceMatchers, order)
    }
    this.#sourceIndexes = [...indexes.values()]
  }

  alertChanged(alert: Alert, now: Instant): void {
    for (const { rule, order, sources } of this.#rules.candidates(alert.labels)) {
      if (!matchAll(rule.sourceMatchers, alert.labels)) continue
      if (isResolvedAt(alert, now)) {
        if (sources.delete(rule, alert.labels, now)) this.#version++
        continue
      }
      if (sources.set(rule, { source: alert, order, now })) this.#version++
      if (alert.endsAt.at > now) this.#nextEnd = Math.min(this.#nextEnd, alert.endsAt.at)
    }
  }

  /**
   * Returns a list with the fingerprint of the source alert that inhibits an alert with these labels. The list is empty
   * if there is none.
   */
  inhibitedBy(labels: LabelSet, at: Instant): readonly Fingerprint[] {
    const inhibition = this.findInhibition(labels, at)
    return inhibition === undefined ? none : [inhibition.source]
  }

  /**
   * Returns the source alert that inhibits an alert with these labels, and the rule by which it does. If several rules
   * apply, the first one decides. Follows Alertmanager's inhibit/inhibit.go (Mutes).
   */
  findInhibition(labels: LabelSet, at: Instant): Inhibition | undefined {
    let source: Fingerprint | undefined
    let first = Number.POSITIVE_INFINITY
    for (const index of this.#sourceIndexes) {
      for (const sources of index.candidates(labels)) {
        if (sources.order >= first) break
        const found = sources.sourceFor(labels, at, this.#waitsForCauseUntil)
        if (found === undefined) continue
        source = found
        first = sources.order
      }
    }
    return source === undefined ? undefined : { source, rule: first }
  }

  /** Yields the sources that would inhibit an alert if their rules had no `equal`. In a storm, yields only some. */
  *sourcesIgnoringEqual(labels: LabelSet, at: Instant): Generator<{ rule: InhibitRule; source: Fingerprint }> {
    const share = Math.ceil(maxComparedSources / this.#sourceIndexes.length)
    for (const index of this.#sourceIndexes) {
      for (const sources of index.candidatesIgnoringEqual(labels, share)) {
        const source = sources.sourceFor(labels, at, this.#waitsForCauseUntil)
        if (source !== undefined) yield { rule: sources.rule, source }
      }
    }
  }

  /**
   * Returns a number that grows whenever a result of `inhibitedBy` may have changed. Callers use it to invalidate their
   * caches.
   */
  versionAt(at: Instant): number {
    if (at < this.#versionFrom || at >= this.#nextEnd) {
      this.#version++
      this.#versionFrom = at
      this.#nextEnd = Math.min(...this.#sourceIndexes.map((index) => index.nextEnd(at)))
    }
    return this.#version
  }

  /** Returns a time before which no source alert resolves by itself. It may be Infinity. */
  nextTransition(at: Instant): Instant {
    this.versionAt(at)
    return this.#nextEnd
  }

  /**
   * Removes resolved source alerts to free their memory. They do not inhibit anything, so no result of `inhibitedBy`
   * changes.
   */
  dropResolved(now: Instant): void {
    for (const index of this.#sourceIndexes) index.dropResolved(now)
  }
}

const none: readonly Fingerprint[] = []
