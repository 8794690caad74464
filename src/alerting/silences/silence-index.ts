// Finds the silences that match a label set, and are active at a time. What the index holds depends on the clock alone,
// and never on the time of a query, which may be in the future. The silences that exist at the start are added later,
// or at the first query.

import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Matcher, tryMatchAll } from '../../model/matchers/matcher.ts'
import { RememberedMatches } from '../../model/matchers/remembered-matches.ts'
import type { Silence } from '../../model/silence.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'

/** A longer list of hosts takes milliseconds to compile. */
const maxLazyLength = 10_000

/** How long a silence stays in the index after its end. A flush or a response asks about the time at which it began. */
const gracePeriod = minute

export class SilenceIndex {
  /**
   * Returns all silences. The index needs them when the wall clock was set back, because expired silences may be active
   * again.
   */
  readonly #all: () => Iterable<Silence>
  readonly #clock: Pick<Clock, 'now'>
  /** The silences that existed at the start and are not in the index yet. Undefined when there are none left. */
  #unindexed: Iterator<Silence> | undefined
  /**
   * The silences that end after `#horizon`, by id. A silence with alternative matchers has a copy for each of them,
   * because the index of matchers has one list of matchers for each item.
   */
  readonly #indexed = new Map<string, readonly [Silence, ...Silence[]]>()
  readonly #matchers = new RememberedMatches<Silence>()
  /** The position of each silence in the order of creation. Edits do not change the position. */
  readonly #positions = new Map<string, number>()
  #created = 0
  /** The index can answer for this time and for all later ones. */
  #horizon: Instant
  /** No silence in the index ends before this time. */
  #nextEnd: Instant = Number.POSITIVE_INFINITY
  #version = 0
  /** A period in which no silence starts or ends, and for which `#version` is valid. Undefined after a change. */
  #versionPeriod: { readonly from: Instant; readonly until: Instant } | undefined

  constructor(all: () => Iterable<Silence>, clock: Pick<Clock, 'now'>) {
    this.#all = all
    this.#clock = clock
    this.#horizon = clock.now() - gracePeriod
    this.#unindexed = all()[Symbol.iterator]()
  }

  /**
   * Adds the silences that existed at the start: all of them, or the next `count`. Returns whether some are left.
   * Without a call of this method, the first query adds all of them, which takes a tenth of a second if there are tens
   * of thousands.
   */
  load(count = Number.POSITIVE_INFINITY): boolean {
    for (let added = 0; added < count && this.#unindexed !== undefined; added++) {
      const { value, done } = this.#unindexed.next()
      if (done) this.#unindexed = undefined
      else this.#set(value)
    }
    return this.#unindexed !== undefined
  }

  /** Adds a silence, or replaces the silence with the same id. */
  set(silence: Silence): void {
    this.load()
    this.#set(silence)
  }

  #set(silence: Silence): void {
    let position = this.#positions.get(silence.id)
    if (position === undefined) {
      position = this.#created++
      this.#positions.set(silence.id, position)
    } else {
      this.#remove(silence.id)
    }
    this.#versionPeriod = undefined
    if (silence.endsAt.at <= this.#horizon) return
    const { alternatives = [] } = silence.extension ?? {}
    const variants = [silence, ...alternatives.map((matchers) => ({ ...silence, matchers }))] as const
    this.#indexed.set(silence.id, variants)
    // Compiles long lists of hosts now, one silence at a time. The next alert would otherwise compile them all at once.
    for (const matcher of silence.matchers) if (matcher.value.length > maxLazyLength) matcher.matchesQuickly('')
    for (const variant of variants) this.#matchers.add(variant, variant.matchers, position)
    this.#nextEnd = Math.min(this.#nextEnd, silence.endsAt.at)
  }

  delete(id: string): void {
    this.load()
    this.#remove(id)
    this.#positions.delete(id)
    this.#versionPeriod = undefined
  }

  /** Returns a number that changes whenever a result of `silencedBy` may have changed. */
  versionAt(at: Instant): number {
    this.#prepareFor(at)
    const period = this.#versionPeriod
    if (period !== undefined && period.from <= at && at < period.until) return this.#version
    let until = Number.POSITIVE_INFINITY
    for (const [silence] of this.#indexed.values()) until = Math.min(until, transitionAfter(silence, at))
    this.#versionPeriod = { from: at, until }
    return ++this.#version
  }

  /** Returns the next time at which a silence starts or ends, or Infinity. */
  nextTransition(at: Instant): Instant {
    this.versionAt(at)
    return this.#versionPeriod?.until ?? Number.POSITIVE_INFINITY
  }

  /**
   * Returns the ids of the active silences that match `labels`, in the order of their creation. Leaves out silences
   * with a slow matcher whose result has not been computed yet. See `findSlowMatcher`.
   * @param at any time from a minute ago on. Silences that ended before that may be missing
   * @param receiver the labels of the receiver. If absent, silences that only apply to some receivers are left out
   */
  silencedBy(labels: LabelSet, at: Instant, receiver?: LabelSet): readonly string[] {
    this.#prepareFor(at)
    const matching = this.#matchers.matching(labels)
    if (matching.length === 0) return none
    const active = matching.filter(
      (silence) => at >= silence.startsAt.at && at < silence.endsAt.at && appliesTo(silence, receiver),
    )
    // The variants of a silence have the same position, so they are next to each other.
    return active.map(({ id }) => id).filter((id, index, ids) => id !== ids[index - 1])
  }

  /**
   * Returns the first time after `after` at which a silence that matches `labels` starts, or Infinity. Unlike
   * `nextTransition`, it leaves the version alone, so it may be asked about the future. See `silencedBy`.
   */
  nextStart(labels: LabelSet, after: Instant, receiver?: LabelSet): Instant {
    this.#prepareFor(after)
    let next = Number.POSITIVE_INFINITY
    for (const silence of this.#matchers.matching(labels)) {
      const { at } = silence.startsAt
      if (at > after && at < Math.min(next, silence.endsAt.at) && appliesTo(silence, receiver)) next = at
    }
    return next
  }

  /**
   * Returns the first time from `at` on at which no silence applies to `labels`. With silences from 10:00 to 11:00 and
   * from 10:30 to 12:00, that is 12:00. See `silencedBy`.
   */
  silencedUntil(labels: LabelSet, at: Instant, receiver?: LabelSet): Instant {
    this.#prepareFor(at)
    const remaining = this.#matchers.matching(labels).filter((each) => each.endsAt.at > at && appliesTo(each, receiver))
    let until = at
    for (const { startsAt, endsAt } of remaining.sort((one, other) => one.startsAt.at - other.startsAt.at))
      if (startsAt.at <= until) until = Math.max(until, endsAt.at)
    return until
  }

  /** False if no silence needs the regular expression engine. In that case, `findSlowMatcher` never finds a matcher. */
  get hasRegexps(): boolean {
    this.load()
    return this.#matchers.hasRegexps
  }

  /** See MatcherIndex. */
  get hasLongLists(): boolean {
    return this.#matchers.hasLongLists
  }

  /** See MatcherIndex. */
  matchLongLists(labelSets: readonly LabelSet[]): Generator<void, void, void> {
    return this.#matchers.matchLongLists(labelSets)
  }

  /** Finds a matcher whose result for these labels takes too long to compute in the main thread. */
  findSlowMatcher(labels: LabelSet): Matcher | undefined {
    this.load()
    return this.#matchers.findSlowMatcher(labels)
  }

  /** Must be called after results of slow matchers were stored, because they can change the results of `silencedBy`. */
  slowResultsChanged(): void {
    this.#version++
  }

  /** The time of a query only decides whether the clock is worth reading, which is too slow to do for each alert. */
  #prepareFor(at: Instant): void {
    this.load()
    if (at < this.#horizon || at - gracePeriod >= this.#nextEnd) this.#followClock()
  }

  /** Removes the silences that have ended, and adds them again if the wall clock was set back. */
  #followClock(): void {
    const now = this.#clock.now()
    if (now < this.#horizon) {
      this.#horizon = now - gracePeriod
      for (const silence of this.#all()) this.#set(silence)
    } else if (now - gracePeriod >= this.#nextEnd) {
      this.#horizon = now - gracePeriod
      this.#nextEnd = Number.POSITIVE_INFINITY
      for (const [{ id, endsAt }] of this.#indexed.values()) {
        if (endsAt.at <= this.#horizon) this.#remove(id)
        else this.#nextEnd = Math.min(this.#nextEnd, endsAt.at)
      }
    }
  }

  #remove(id: string): void {
    for (const variant of this.#indexed.get(id) ?? []) this.#matchers.delete(variant)
    this.#indexed.delete(id)
  }
}

const none: readonly string[] = []

/** Returns the first time after `at` at which a silence starts or ends, or Infinity if it has ended. */
function transitionAfter({ startsAt, endsAt }: Silence, at: Instant): Instant {
  if (endsAt.at <= at) return Number.POSITIVE_INFINITY
  return startsAt.at > at ? Math.min(startsAt.at, endsAt.at) : endsAt.at
}

function appliesTo({ extension }: Silence, receiver: LabelSet | undefined): boolean {
  if (extension === undefined || extension.receivers.length === 0) return true
  return receiver !== undefined && extension.receivers.some((matchers) => tryMatchAll(matchers, receiver) === true)
}
