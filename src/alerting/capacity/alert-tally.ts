// Adds up what the stored alerts cost under one configuration, in total and for each kind. A *kind* is an alert name
// with its set of routes. An alert pays for its groups until it leaves the store, because a resend can open them again.

import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { groupingKeyFor, groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import {
  alertCost,
  type CostConfig,
  costAt,
  groupSizeOf,
  inhibitionCost,
  kindCost,
  ownTextCost,
  type Rate,
  type RouteCosts,
  routeCosts,
  sum,
  textSizeOf,
} from './costs.ts'

/** A kind with fewer alerts is no flood. */
export const minFloodSize = 100

export interface Kind {
  readonly name: string
  readonly routing: Routing
  /** The kind's first alert. The others share most of their text with it. */
  readonly first: Alert
  count: number
  bytes: number
}

/** A set of routes, with what they cost together. */
interface Routing {
  readonly matching: readonly Route[]
  /** One for each of `matching`. */
  readonly routes: readonly RouteTally[]
  readonly alert: Rate
  readonly alertRows: Rate
  readonly perOwnByte: number
  /** By name. */
  readonly kinds: Map<string, Kind>
  /** Of all its kinds. */
  bytes: number
}

interface RouteTally {
  readonly route: Route
  readonly costs: RouteCosts
  /** By `groupingKeyFor`. */
  readonly groups: Map<string, GroupTally>
}

interface GroupTally extends Cost {
  readonly key: string
  /** That of the group's first alert. */
  readonly payer: Kind
  count: number
}

interface Cost {
  readonly bytes: number
  /** The part of `bytes` that is for timers, log entries and records. */
  readonly rows: number
}

/** What it would cost to store an alert, or to replace its stored version. */
export interface Quote {
  readonly alert: Alert
  readonly kind: Kind
  readonly bytes: number
}

interface NewAlert extends Quote {
  readonly own: Cost
  /** One for each route. The count of a new group is 0. */
  readonly groups: readonly GroupTally[]
}

export class AlertTally {
  /** The cost of all alerts and their groups. */
  bytes = 0
  /** See `Cost`. */
  rows = 0
  /** The kinds with at least `minFloodSize` alerts. */
  readonly largeKinds = new Set<Kind>()
  readonly #config: CostConfig | undefined
  readonly #costsOf: ((route: Route) => RouteCosts) | undefined
  readonly #kinds = new Map<Fingerprint, Kind>()
  readonly #routings = new Map<Route | string, Routing>()
  readonly #routes = new Map<Route, RouteTally>()
  /** The last result of `quote`, so that `count` need not route the alert again. */
  #quoted: NewAlert | undefined

  /** @param config undefined before the first load, when an alert costs only its place in the store */
  constructor(config?: CostConfig) {
    this.#config = config
    this.#costsOf = config && routeCosts(config)
  }

  kindOf({ fingerprint }: LabelSet): Kind | undefined {
    return this.#kinds.get(fingerprint)
  }

  /** Returns the routes of a counted alert. Undefined if the tally is for another tree of routes than `root`. */
  routesOf(root: Route, labels: LabelSet): readonly Route[] | undefined {
    return root === this.#config?.route ? this.kindOf(labels)?.routing.matching : undefined
  }

  /** Returns the receivers of the set of routes that takes more than half of the alerts' memory, if there is one. */
  busiestReceivers(): readonly string[] {
    const busiest = this.#routings.values().find(({ bytes }) => bytes > this.bytes / 2)
    return busiest?.matching.map(({ receiver }) => receiver) ?? []
  }

  /** Changes nothing. */
  quote(alert: Alert, stored: Alert | undefined): Quote {
    const kind = stored && this.kindOf(alert.labels)
    if (stored && kind) return { alert, kind, bytes: costOf(alert, kind).bytes - costOf(stored, kind).bytes }
    this.#quoted = this.#quoteNew(alert)
    return this.#quoted
  }

  /** See `RowMeter.count`. An alert that the tally does not have yet is added, even if it replaces one. */
  count(alert: Alert | undefined, previous: Alert | undefined): void {
    const quoted = this.#quoted
    this.#quoted = undefined
    const kind = previous && this.kindOf(previous.labels)
    if (previous === undefined || kind === undefined) {
      if (alert !== undefined) this.#add(quoted?.alert === alert ? quoted : this.#quoteNew(alert))
    } else if (alert === undefined) this.#remove(previous, kind)
    else if (!hasSameText(alert, previous)) {
      this.#charge(kind, costOf(previous, kind), -1)
      this.#charge(kind, costOf(alert, kind), 1)
    }
  }

  /** Returns the routes of a quoted alert on which its group has alerts already. */
  sharedRoutesOf({ alert, kind }: Quote): readonly Route[] {
    const isShared = ({ route, groups }: RouteTally): boolean => groups.has(groupingKeyFor(route, alert.labels))
    return kind.routing.routes.filter(isShared).map(({ route }) => route)
  }

  #quoteNew(alert: Alert): NewAlert {
    const { labels } = alert
    const routing = this.#routingOf(labels)
    const name = labels.get(alertNameLabel)
    const kind = routing.kinds.get(name) ?? { name, routing, first: alert, count: 0, bytes: 0 }
    const own = costOf(alert, kind)
    let bytes = own.bytes + (kind.count === 0 ? overheadOf(kind).bytes : 0)
    const groups = routing.routes.map(({ route, costs, groups }): GroupTally => {
      const key = groupingKeyFor(route, labels)
      const known = groups.get(key)
      if (known !== undefined) return known
      const size = groupSizeOf(route, groupLabelsFor(route, labels))
      const rows = costAt(costs.groupRows, size)
      const group = { key, payer: kind, count: 0, rows, bytes: rows + costAt(costs.group, size) }
      bytes += group.bytes
      return group
    })
    return { alert, kind, bytes, own, groups }
  }

  #add({ alert, kind, own, groups }: NewAlert): void {
    const { routes, kinds } = kind.routing
    this.#kinds.set(alert.labels.fingerprint, kind)
    this.#charge(kind, own, 1)
    if (++kind.count === minFloodSize) this.largeKinds.add(kind)
    if (kind.count === 1) {
      kinds.set(kind.name, kind)
      this.#charge(kind, overheadOf(kind), 1)
    }
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i] as GroupTally
      if (++group.count > 1) continue
      routes[i]?.groups.set(group.key, group)
      this.#charge(kind, group, 1)
    }
  }

  #remove(alert: Alert, kind: Kind): void {
    const { routes, kinds } = kind.routing
    this.#kinds.delete(alert.labels.fingerprint)
    this.#charge(kind, costOf(alert, kind), -1)
    if (kind.count-- === minFloodSize) this.largeKinds.delete(kind)
    if (kind.count === 0) {
      kinds.delete(kind.name)
      this.#charge(kind, overheadOf(kind), -1)
    }
    for (const { route, groups } of routes) {
      const group = groups.get(groupingKeyFor(route, alert.labels))
      if (group === undefined || --group.count > 0) continue
      groups.delete(group.key)
      this.#charge(group.payer, group, -1)
    }
  }

  #charge(kind: Kind, { bytes, rows }: Cost, sign: 1 | -1): void {
    kind.bytes += sign * bytes
    kind.routing.bytes += sign * bytes
    this.bytes += sign * bytes
    this.rows += sign * rows
  }

  #routingOf(labels: LabelSet): Routing {
    const routes = this.#config === undefined ? [] : matchRoutes(this.#config.route, labels)
    const key = routes.length === 1 ? (routes[0] as Route) : routes.map(({ index }) => index).join()
    return this.#routings.getOrInsertComputed(key, () => this.#newRouting(routes))
  }

  #newRouting(matching: readonly Route[]): Routing {
    const costsOf = this.#costsOf as (route: Route) => RouteCosts // Without a configuration, no route matches.
    const routes = matching.map(
      (route) => this.#routes.get(route) ?? { route, costs: costsOf(route), groups: new Map() },
    )
    for (const each of routes) this.#routes.set(each.route, each)
    const costs = routes.map(({ costs }) => costs)
    const stored: Rate = [alertCost + (this.#config ? inhibitionCost(this.#config) : 0), 0]
    return {
      matching,
      routes,
      alert: sum([stored, ...costs.map(({ alert }) => alert)]),
      alertRows: sum(costs.map(({ alertRows }) => alertRows)),
      perOwnByte: ownTextCost * (costs.some(({ isSent }) => isSent) ? 2 : 1),
      kinds: new Map(),
      bytes: 0,
    }
  }
}

/** Whether two versions of an alert cost the same for certain. A resend shares its text with the stored version. */
export function hasSameText(alert: Alert, other: Alert): boolean {
  return alert.annotations === other.annotations && alert.generatorURL === other.generatorURL
}

function costOf(alert: Alert, { routing, first }: Kind): Cost {
  const { all, own } = textSizeOf(alert, first)
  const rows = costAt(routing.alertRows, all)
  return { rows, bytes: rows + costAt(routing.alert, all) + Math.ceil(own * routing.perOwnByte) }
}

function overheadOf({ first, routing }: Kind): Cost {
  return { rows: 0, bytes: costAt([kindCost, routing.perOwnByte], textSizeOf(first, undefined).own) }
}
