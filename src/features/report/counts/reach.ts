// Where the configuration in force takes the alerts of a period: which routes they reach, and which alert names affect
// each other.

import type { Config } from '../../../alerting/config/config.ts'
import { groupingKeyFor, matchRoutes, type Route, walkRoutes } from '../../../alerting/routing/route.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { matchAll } from '../../../model/matchers/matcher.ts'

/** Of one alert name. The texts are keys, which are equal where two names meet. */
interface Ties {
  readonly routes: Set<Route>
  /** Groups and rate limits. */
  readonly shares: Set<string>
  readonly inhibits: Set<string>
  readonly inhibitedBy: Set<string>
}

type Tie = Exclude<keyof Ties, 'routes'>

export class Reach {
  readonly #config: Config
  readonly #limited: ReadonlySet<string>
  readonly #byName = new Map<string, Ties>()
  readonly #seen = new WeakSet<LabelSet>()

  constructor(config: Config) {
    this.#config = config
    this.#limited = new Set(config.receivers.filter(({ rateLimit }) => rateLimit !== undefined).map(({ name }) => name))
  }

  /** The routes to which an alert is assigned. */
  get routes(): ReadonlySet<Route> {
    return new Set(this.#byName.values().flatMap(({ routes }) => routes))
  }

  add(labels: LabelSet): void {
    if (this.#seen.has(labels)) return
    this.#seen.add(labels)
    const name = labels.get('alertname')
    const ties = this.#byName.getOrInsertComputed(name, () => ({
      routes: new Set(),
      shares: new Set(),
      inhibits: new Set(),
      inhibitedBy: new Set(),
    }))
    for (const route of matchRoutes(this.#config.route, labels)) {
      ties.routes.add(route)
      if (this.#limited.has(route.receiver)) ties.shares.add(`limit ${route.receiver}`)
      if (!route.groupByAll && !route.groupBy.includes('alertname'))
        ties.shares.add(`${route.index} ${groupingKeyFor(route, labels)}`)
    }
    for (const [index, { sourceMatchers, targetMatchers, equal }] of this.#config.inhibitRules.entries()) {
      if (equal.includes('alertname')) continue
      if (matchAll(sourceMatchers, labels)) ties.inhibits.add(`${index} ${labels.valueKey(equal)}`)
      if (matchAll(targetMatchers, labels)) ties.inhibitedBy.add(`${index} ${labels.valueKey(equal)}`)
    }
  }

  routesOf(alertname: string): readonly Route[] {
    return [...(this.#byName.get(alertname)?.routes ?? [])]
  }

  /** Returns the routes through which no alert has passed, without those below them. */
  unusedRoutes(): readonly Route[] {
    const reached = this.routes
    const below = (parent: Route): readonly Route[] =>
      parent.routes.flatMap((route) => (walkRoutes(route).some((each) => reached.has(each)) ? below(route) : [route]))
    return below(this.#config.route)
  }

  /** Returns the names that a replay needs in order to show all effects of a change to one of them. */
  relatedTo(alertname: string): ReadonlySet<string> {
    const changed = this.#extend([alertname], ['inhibits', 'inhibitedBy'])
    const affected = this.#extend(changed, ['shares', 'shares'])
    return new Set(this.#extend(affected, ['inhibitedBy', 'inhibits']))
  }

  #extend(names: readonly string[], [own, theirs]: readonly [Tie, Tie]): readonly string[] {
    const keys = new Set(names.values().flatMap((name) => this.#byName.get(name)?.[own] ?? []))
    return [
      ...names,
      ...this.#byName.entries().flatMap(([name, ties]) => (ties[theirs].isDisjointFrom(keys) ? [] : [name])),
    ]
  }
}
