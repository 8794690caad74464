// An index of the groups of one configuration, by route and grouping labels.

import type { LabelSet } from '../../model/labels/label-set.ts'
import { groupingKeyFor, type Route } from '../routing/route.ts'
import { type Group, groupKeyFor } from './group.ts'

export class GroupIndex implements Iterable<Group> {
  readonly #groups = new Map<Route, Map<string, Group>>()
  /** Whether a reload has moved a group here that has kept the key of another route. */
  #hasForeignKeys = false
  /** The groups by key. Built at the first call of `withKey`, and kept up to date from then on. */
  #byKey: Map<string, Group[]> | undefined
  #size = 0

  get size(): number {
    return this.#size
  }

  /** Iterates over the groups route by route. The groups of a route are in the order in which they were added. */
  *[Symbol.iterator](): IterableIterator<Group> {
    for (const groups of this.#groups.values()) yield* groups.values()
  }

  /**
   * Returns a group of a route, or undefined if there is none.
   * @param labels the labels of the group or of any alert in the group
   */
  find(route: Route, labels: LabelSet): Group | undefined {
    return this.#groups.get(route)?.get(groupingKeyFor(route, labels))
  }

  /** Returns the groups with this key. There are several if routes have the same matchers. */
  withKey(key: string): readonly Group[] {
    this.#byKey ??= Map.groupBy(this, (group) => group.key)
    return this.#byKey.get(key) ?? []
  }

  add(group: Group): void {
    const { route, labels } = group
    const groups = this.#groups.getOrInsertComputed(route, () => new Map())
    groups.set(groupingKeyFor(route, labels), group)
    if (group.hasForeignKey) this.#hasForeignKeys = true
    this.#byKey?.set(group.key, [...this.withKey(group.key), group])
    this.#size++
  }

  delete(group: Group): void {
    this.#groups.get(group.route)?.delete(groupingKeyFor(group.route, group.labels))
    const others = this.#byKey?.get(group.key)?.filter((each) => each !== group) ?? []
    if (others.length > 0) this.#byKey?.set(group.key, others)
    else this.#byKey?.delete(group.key)
    this.#size--
  }

  /**
   * Returns the key for a new group. If a group that came from another route already has this key and the same
   * receiver, a number is added to the new key. Otherwise, the two groups would share their entries in the notification
   * log.
   */
  unusedKeyFor(route: Route, labels: LabelSet): string {
    const key = groupKeyFor(route, labels)
    if (!this.#hasForeignKeys) return key
    const isForeign = (group: Group): boolean => group.hasForeignKey && group.route.receiver === route.receiver
    let unused = key
    for (let count = 2; this.withKey(unused).some(isForeign); count++) unused = `${key} (${count})`
    return unused
  }
}
