// The inhibition rules that have one `equal` label in common, and their firing source alerts. A search first selects
// the source alerts with the same value in that label, and then the rules whose target matchers could match.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { compareMatchers, formatMatchers, type Matcher, matchAll } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { InhibitRule } from './rule-schema.ts'
import {
  type Division,
  dropResolvedFrom,
  type Search,
  type Source,
  type SourceList,
  updatePart,
} from './source-list.ts'

export interface Inhibition {
  /** The alert that inhibits the other one. */
  readonly source: Fingerprint
  /** The position of the rule in the configuration, from 0. */
  readonly rule: number
}

/** A list of source matchers, and the rules of an index that have it. */
export interface SourceKind {
  readonly index: SourceIndex
  readonly matchers: readonly Matcher[]
  readonly rules: IndexedRule[]
  /** False until an alert has matched. Most rules never have a source, and then cost nothing in a search. */
  isSeen: boolean
}

interface IndexedRule {
  readonly rule: InhibitRule
  /** The rule's position in the configuration. */
  readonly order: number
  readonly kind: SourceKind
  /** The `equal` labels, except that of the index. */
  readonly equal: readonly { readonly name: string; readonly division: Division }[]
  /** Has one part, `true`, with the sources that are no targets of the rule. */
  readonly withoutTargets: Division
}

const byKind: Division = ({ kinds }) => kinds

export class SourceIndex {
  readonly #name: string | undefined
  readonly #waitsUntil: (target: LabelSet) => Instant
  readonly #kinds = new Map<string, SourceKind>()
  readonly #divisionsByLabel = new Map<string, Division>()
  readonly #byTarget = new MatcherIndex<IndexedRule>()
  readonly #byValue = new Map<string, SourceList>()

  /**
   * @param name the common label. Undefined if the rules have none
   * @param waitsUntil returns until when an alert is inhibited by a source that has long been unconfirmed
   */
  constructor(name: string | undefined, waitsUntil: (target: LabelSet) => Instant) {
    this.#name = name
    this.#waitsUntil = waitsUntil
  }

  /**
   * Adds a rule, before the first alert.
   * @param otherNames the rule's `equal` labels, except that of the index
   */
  addRule(rule: InhibitRule, order: number, otherNames: readonly string[]): SourceKind {
    const key = formatMatchers(rule.sourceMatchers.toSorted(compareMatchers))
    const kind = this.#kinds.getOrInsertComputed(key, () => ({
      index: this,
      matchers: rule.sourceMatchers,
      rules: [],
      isSeen: false,
    }))
    const equal = otherNames.map((name) => {
      const division = this.#divisionsByLabel.getOrInsertComputed(name, () => ({ alert }: Source) => [
        alert.labels.get(name),
      ])
      return { name, division }
    })
    const withoutTargets: Division = ({ alert }) => (matchAll(rule.targetMatchers, alert.labels) ? [] : [true])
    kind.rules.push({ rule, order, kind, equal, withoutTargets })
    return kind
  }

  /** Adds or replaces a source alert of these kinds, or removes it if it has resolved. */
  update(alert: Alert, kinds: readonly SourceKind[], now: Instant): void {
    for (const kind of kinds) {
      if (kind.isSeen) continue
      for (const each of kind.rules) this.#byTarget.add(each, each.rule.targetMatchers, each.order)
      kind.isSeen = true
    }
    updatePart(this.#byValue, this.#valueOf(alert.labels), { alert, kinds }, now)
  }

  /** False if `update` would change no result, because the alert is only resent, or older sources take precedence. */
  isAffectedBy(alert: Alert, kinds: readonly SourceKind[], now: Instant): boolean {
    const { labels } = alert
    const list = this.#byValue.get(this.#valueOf(labels))
    const known = list?.firing(labels.fingerprint, now)
    if ((known?.extension ?? alert.extension) !== undefined) return true
    if ((known === undefined) === isResolvedAt(alert, now)) return false
    const decides = (rule: IndexedRule): boolean => {
      const mayBeTarget = matchAll(rule.rule.targetMatchers, labels)
      const first = list?.find(searchFor(rule, { at: now, equalTo: labels, mayBeTarget }))?.alert
      return first === undefined || first === known || first.extension !== undefined
    }
    return kinds.some(({ rules }) => rules.some(decides))
  }

  /** Returns the inhibition by the first rule that applies, if its position is below `before`. */
  findInhibition(labels: LabelSet, at: Instant, before = Number.POSITIVE_INFINITY): Inhibition | undefined {
    const list = this.#byValue.size === 0 ? undefined : this.#byValue.get(this.#valueOf(labels))
    if (list === undefined) return undefined
    for (const rule of this.#byTarget.candidates(labels)) {
      if (rule.order >= before) break
      if (!list.mayHave(rule.kind) || !matchAll(rule.rule.targetMatchers, labels)) continue
      const source = this.#sourceFor(labels, { list, rule, at, equalTo: labels })
      if (source !== undefined) return { source, rule: rule.order }
    }
    return undefined
  }

  /** Yields the sources that would inhibit an alert if their rules had no `equal`. Compares at most `limit`. */
  *sourcesIgnoringEqual(
    labels: LabelSet,
    at: Instant,
    limit: number,
  ): Generator<{ rule: InhibitRule; source: Fingerprint }> {
    const rules = this.#byTarget.candidates(labels).filter(({ rule }) => matchAll(rule.targetMatchers, labels))
    const share = Math.ceil(limit / this.#byValue.size)
    let compared = 0
    for (const list of this.#byValue.values().take(limit)) {
      for (const { alert, kinds } of list.sources().take(share)) {
        for (const rule of rules.filter(({ kind }) => kinds.includes(kind))) {
          if (compared++ === limit) return
          const source = this.#sourceFor(labels, { list, rule, at, equalTo: alert.labels })
          if (source !== undefined) yield { rule: rule.rule, source }
        }
      }
    }
  }

  dropResolved(now: Instant): void {
    dropResolvedFrom(this.#byValue, now)
  }

  /** See `SourceList.nextEnd`. */
  nextEnd(now: Instant): Instant {
    let next = Number.POSITIVE_INFINITY
    for (const list of this.#byValue.values()) next = Math.min(next, list.nextEnd(now))
    return next
  }

  /**
   * Returns the firing source alert that inhibits a target of a rule. If there are several, returns the one that has
   * been firing longest, but prefers sources that are not targets.
   */
  #sourceFor(target: LabelSet, { list, rule, at, equalTo }: Question): Fingerprint | undefined {
    const first = (mayBeTarget: boolean): Source | undefined => {
      const search = searchFor(rule, { at, equalTo, mayBeTarget })
      const found = list.find(search)
      if (found?.alert.extension === undefined || at < this.#waitsUntil(target)) return found
      return list.find({ ...search, isStrict: true })
    }
    // Two alerts that are both sources and targets do not inhibit each other.
    const source = first(false) ?? (matchAll(rule.kind.matchers, target) ? undefined : first(true))
    return source?.alert.labels.fingerprint
  }

  #valueOf(labels: LabelSet): string {
    return this.#name === undefined ? '' : labels.get(this.#name)
  }
}

interface Question {
  readonly list: SourceList
  readonly rule: IndexedRule
  readonly at: Instant
  /** Has the values that a source must have in the rule's `equal` labels. */
  readonly equalTo: LabelSet
}

function searchFor(
  { rule, kind, equal, withoutTargets }: IndexedRule,
  { at, equalTo, mayBeTarget }: Pick<Question, 'at' | 'equalTo'> & { readonly mayBeTarget: boolean },
): Search {
  return {
    at,
    isStrict: false,
    accepts: ({ alert: { labels }, kinds }) =>
      equal.every(({ name }) => labels.get(name) === equalTo.get(name)) &&
      kinds.includes(kind) &&
      (mayBeTarget || !matchAll(rule.targetMatchers, labels)),
    step(depth) {
      const label = equal[depth]
      if (label !== undefined) return [label.division, equalTo.get(label.name)]
      return depth === equal.length ? [byKind, kind] : [withoutTargets, true]
    },
  }
}
