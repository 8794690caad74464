// Inhibition: while a source alert of a rule is firing, no one is notified of the rule's target alerts. The cost of a
// lookup depends on the number of rules that could apply to an alert, not on the number of configured rules.

import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { InhibitRule } from './rule-schema.ts'
import { type Inhibition, SourceIndex, type SourceKind } from './source-index.ts'

/** An alert may be stored in each index. So further rules share the index of the rules without `equal`. */
const maxIndexes = 8

/** Keeps an explanation from blocking the event loop. */
const maxComparedSources = 3000

/**
 * Finds the alert that inhibits another alert. The caller has to report every change of every alert to `alertChanged`,
 * even if the alert is suppressed. Methods that take `now` need the clock's time. Those that take `at` may be asked
 * about any later time, which affects no other answer.
 */
export class Inhibitor {
  readonly #bySource = new MatcherIndex<SourceKind>()
  readonly #sourceIndexes: readonly SourceIndex[]
  #version = 0
  /** Whether a result may have changed since `#version` was last read. */
  #isChanged = false
  /** The time for which `#nextEnd` was computed. */
  #versionFrom: Instant = Number.NEGATIVE_INFINITY
  /** No source alert resolves between `#versionFrom` and this time. */
  #nextEnd: Instant = Number.POSITIVE_INFINITY

  /** @param waitsForCauseUntil returns until when an unconfirmed source inhibits a target: see `UnconfirmedAlerts` */
  constructor(rules: readonly InhibitRule[], waitsForCauseUntil: (target: LabelSet) => Instant = () => 0) {
    const uses = Map.groupBy(
      rules.flatMap(({ equal }) => equal),
      (name) => name,
    )
    const usesOf = (name: string): number => uses.get(name)?.length ?? 0
    const indexes = new Map<string | undefined, SourceIndex>()
    for (const [order, rule] of rules.entries()) {
      // A rule without matchers has no effect: every alert would be both a source and a target, and such alerts do not
      // inhibit each other.
      if (rule.sourceMatchers.length + rule.targetMatchers.length === 0) continue
      // With the most common label first, `[node, disk]` and `[job, node]` share an index.
      const names = rule.equal.toSorted().sort((one, other) => usesOf(other) - usesOf(one))
      const common = indexes.size < maxIndexes || indexes.has(names[0]) ? names.shift() : undefined
      const index = indexes.getOrInsertComputed(common, () => new SourceIndex(common, waitsForCauseUntil))
      const kind = index.addRule(rule, order, names)
      if (kind.rules.length === 1) this.#bySource.add(kind, rule.sourceMatchers, order)
    }
    this.#sourceIndexes = [...indexes.values()]
  }

  alertChanged(alert: Alert, now: Instant): void {
    const candidates = this.#bySource.candidates(alert.labels)
    if (candidates.length === 0) return
    const matching = candidates.filter(({ matchers }) => matchAll(matchers, alert.labels))
    if (matching.length > 0 && alert.endsAt.at > now) this.#nextEnd = Math.min(this.#nextEnd, alert.endsAt.at)
    for (const [index, kinds] of Map.groupBy(matching, ({ index }) => index)) {
      this.#isChanged ||= index.isAffectedBy(alert, kinds, now)
      index.update(alert, kinds, now)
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
    let first: Inhibition | undefined
    for (const index of this.#sourceIndexes) first = index.findInhibition(labels, at, first?.rule) ?? first
    return first
  }

  /** Yields the sources that would inhibit an alert if their rules had no `equal`. In a storm, yields only some. */
  *sourcesIgnoringEqual(labels: LabelSet, at: Instant): Generator<{ rule: InhibitRule; source: Fingerprint }> {
    const share = Math.ceil(maxComparedSources / this.#sourceIndexes.length)
    for (const index of this.#sourceIndexes) yield* index.sourcesIgnoringEqual(labels, at, share)
  }

  /**
   * Returns a number that grows whenever a result of `inhibitedBy` may have changed. Callers use it to invalidate their
   * caches.
   */
  versionAt(at: Instant): number {
    if (this.#isChanged) this.#version++
    this.#isChanged = false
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
