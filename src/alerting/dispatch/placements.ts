// Finds the groups to which alerts belong in a route tree. That depends on their labels alone, so a reload computes it
// in short steps while the old configuration is still in force. What happens to an alert meanwhile cannot outdate it.

import type { LabelSet } from '../../model/labels/label-set.ts'
import { groupingKeyFor, groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { groupName, routeIdentities } from '../routing/route-identity.ts'
import type { GroupAssignment } from './plan-adoption.ts'

type Placement = Omit<GroupAssignment, 'alert'>

type KnownRoutes = (labels: LabelSet) => readonly Route[] | undefined

/** Keeps all its results, so use it for one reload only. */
export class Placements {
  readonly #root: Route
  readonly #knownRoutes: KnownRoutes | undefined
  readonly #routeIdentities: ReadonlyMap<Route, string>
  readonly #byAlert = new Map<LabelSet, readonly Placement[]>()
  /** By the index of the route, and the grouping key. */
  readonly #byGroup = new Map<string, Placement>()

  /** @param knownRoutes returns the routes of an alert in this tree if they are known, so that no matcher has to run */
  constructor(root: Route, knownRoutes?: KnownRoutes) {
    this.#root = root
    this.#knownRoutes = knownRoutes
    this.#routeIdentities = routeIdentities(root)
  }

  /** Computes the results of `of` in advance, one in each step. */
  *prepare(labelSets: Iterable<LabelSet>): Generator<void, void, void> {
    for (const labels of labelSets) {
      this.#byAlert.set(labels, this.of(labels))
      yield
    }
  }

  /** Whether `prepare` has had these labels. */
  isPrepared(labels: LabelSet): boolean {
    return this.#byAlert.has(labels)
  }

  /** Returns the groups of an alert with these labels, one for each matching route. */
  of(labels: LabelSet): readonly Placement[] {
    const prepared = this.#byAlert.get(labels)
    if (prepared !== undefined) return prepared
    const routes = this.#knownRoutes?.(labels) ?? matchRoutes(this.#root, labels)
    return routes.map((route) => this.#placementIn(route, labels))
  }

  #placementIn(route: Route, alertLabels: LabelSet): Placement {
    const key = `${route.index}:${groupingKeyFor(route, alertLabels)}`
    const known = this.#byGroup.get(key)
    if (known !== undefined) return known
    const labels = groupLabelsFor(route, alertLabels)
    const placement = { route, labels, name: groupName(this.#routeIdentities, route, labels) }
    this.#byGroup.set(key, placement)
    return placement
  }
}
