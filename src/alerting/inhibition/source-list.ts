// Source alerts in the order in which they began to fire, shared by many inhibition rules. A search scans a short list.
// It divides a long one, for example by the label `node`, and continues in one part. The parts are kept up to date for
// later searches. So an alert is stored again only where a search would otherwise be slow, and not for each rule.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { inhibitsAllUntil } from '../../model/extension.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Instant } from '../../model/time/instant.ts'

export interface Source {
  readonly alert: Alert
  /** The lists of source matchers that the alert matches. See `SourceKind`. */
  readonly kinds: readonly object[]
}

/** Returns the keys of the parts to which a source belongs. Searches that use the same function share the parts. */
export type Division = (source: Source) => readonly unknown[]

export interface Search {
  readonly at: Instant
  /** Whether alerts that have long been unconfirmed are left out. */
  readonly isStrict: boolean
  readonly accepts: (source: Source) => boolean
  /**
   * Returns how to narrow the list after so many divisions, and the key of the part with the accepted sources. After
   * the last step, only accepted sources must be left.
   */
  readonly step: (depth: number) => readonly [Division, unknown]
}

/** A list of this length is scanned. */
const maxScanned = 8

export class SourceList {
  readonly #sources = new Map<Fingerprint, Source>()
  #divisions: Map<Division, Map<unknown, SourceList>> | undefined
  /** The kinds of a long list's sources, once they were asked for. Some of these sources may have left since. */
  #kinds: Set<object> | undefined
  /** The latest results of `#first`, until the list changes. Each search would otherwise pass all expired sources. */
  #lastSearch: { readonly at: Instant; readonly found: Source | undefined } | undefined
  #lastStrictSearch: { readonly at: Instant; readonly found: Source | undefined } | undefined

  /** May include sources that have expired. */
  sources(): IteratorObject<Source> {
    return this.#sources.values()
  }

  get size(): number {
    return this.#sources.size
  }

  /** Returns the alert with this fingerprint, if it is in the list and firing. */
  firing(fingerprint: Fingerprint, now: Instant): Alert | undefined {
    const alert = this.#sources.get(fingerprint)?.alert
    return alert === undefined || isResolvedAt(alert, now) ? undefined : alert
  }

  /** False if the list has no source of this kind. */
  mayHave(kind: object): boolean {
    if (this.size > maxScanned) {
      this.#kinds ??= new Set(this.sources().flatMap(({ kinds }) => kinds))
      return this.#kinds.has(kind)
    }
    for (const { kinds } of this.#sources.values()) if (kinds.includes(kind)) return true
    return false
  }

  /** Returns the first accepted source that is firing. It removes none, because the time may be in the future. */
  find(search: Search, depth = 0): Source | undefined {
    if (this.size <= maxScanned) {
      for (const source of this.#sources.values()) if (search.accepts(source) && inhibits(source, search)) return source
      return undefined
    }
    const first = this.#first(search)
    if (first === undefined || search.accepts(first)) return first
    const [division, key] = search.step(depth)
    return this.#partsBy(division)
      .get(key)
      ?.find(search, depth + 1)
  }

  /** Adds or replaces a source, or removes it if it has resolved. */
  update(source: Source, now: Instant): void {
    const { fingerprint } = source.alert.labels
    const isFiring = !isResolvedAt(source.alert, now)
    if (!isFiring || this.firing(fingerprint, now) === undefined) this.#sources.delete(fingerprint)
    if (isFiring) this.#sources.set(fingerprint, source)
    this.#dropUntilFiring(now)
    if (this.#kinds !== undefined) for (const kind of source.kinds) this.#kinds.add(kind)
    if (this.#divisions === undefined) return
    for (const [division, parts] of this.#divisions) {
      for (const key of division(source)) updatePart(parts, key, source, now)
    }
  }

  dropResolved(now: Instant): void {
    this.#lastSearch = undefined
    this.#lastStrictSearch = undefined
    for (const [fingerprint, { alert }] of this.#sources)
      if (isResolvedAt(alert, now)) this.#sources.delete(fingerprint)
    for (const parts of this.#divisions?.values() ?? []) dropResolvedFrom(parts, now)
  }

  /**
   * Returns the time at which the next source alert resolves if its client does not resend it. Returns Infinity if no
   * source alert is firing.
   */
  nextEnd(now: Instant): Instant {
    let next = Number.POSITIVE_INFINITY
    for (const { alert } of this.#sources.values()) {
      const end = inhibitsAllUntil(alert) > now ? Math.min(inhibitsAllUntil(alert), alert.endsAt.at) : alert.endsAt.at
      if (end > now && end < next) next = end
    }
    return next
  }

  #first(search: Search): Source | undefined {
    const { at, isStrict } = search
    let last = isStrict ? this.#lastStrictSearch : this.#lastSearch
    if (last === undefined || at < last.at || (last.found !== undefined && !inhibits(last.found, search))) {
      last = { at, found: this.sources().find((source) => inhibits(source, search)) }
      if (isStrict) this.#lastStrictSearch = last
      else this.#lastSearch = last
    }
    return last.found
  }

  #partsBy(division: Division): ReadonlyMap<unknown, SourceList> {
    this.#divisions ??= new Map()
    const known = this.#divisions.get(division)
    if (known !== undefined) return known
    const parts = new Map<unknown, SourceList>()
    for (const [fingerprint, source] of this.#sources) {
      for (const key of division(source)) partOf(parts, key).#sources.set(fingerprint, source)
    }
    this.#divisions.set(division, parts)
    return parts
  }

  /** Removes the resolved alerts before the first one that is firing. */
  #dropUntilFiring(now: Instant): void {
    this.#lastSearch = undefined
    this.#lastStrictSearch = undefined
    for (const { alert } of this.#sources.values()) {
      if (!isResolvedAt(alert, now)) return
      this.#sources.delete(alert.labels.fingerprint)
    }
  }
}

/** Calls `update` on the list with this key, which exists only while it has sources. */
export function updatePart<Key>(parts: Map<Key, SourceList>, key: Key, source: Source, now: Instant): void {
  const part = partOf(parts, key)
  part.update(source, now)
  if (part.size === 0) parts.delete(key)
}

/** Calls `dropResolved` on each list, and removes those that are then empty. */
export function dropResolvedFrom(parts: Map<unknown, SourceList>, now: Instant): void {
  for (const [key, part] of parts) {
    part.dropResolved(now)
    if (part.size === 0) parts.delete(key)
  }
}

function partOf<Key>(parts: Map<Key, SourceList>, key: Key): SourceList {
  return parts.getOrInsertComputed(key, () => new SourceList())
}

function inhibits({ alert }: Source, { at, isStrict }: Search): boolean {
  return !isResolvedAt(alert, at) && (!isStrict || at < inhibitsAllUntil(alert))
}
