// Proves that a rota gets no alerts outside a silencer's bounds. docs/architecture/identity.md has the argument.

import { formatOrigin } from '../../model/config-origin.ts'
import type { DeliveryPolicy } from '../../model/delivery-policy.ts'
import { implies } from '../../model/matchers/implies.ts'
import { formatMatchers, Matcher } from '../../model/matchers/matcher.ts'
import { type Bounds, membersFrom, type Rota } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Route } from '../routing/route.ts'

/** The parts of a configuration that decide which alerts reach a rota. */
export interface RotaConfig {
  readonly rotas: ReadonlyMap<string, Rota>
  readonly route: Route
  readonly receivers: readonly DeliveryPolicy[]
}

/** A route that names `receiver`, as its own receiver or as a step. */
interface Source {
  readonly receiver: string
  readonly route: Route
  /** Including those of its parents. */
  readonly matchers: readonly Matcher[]
}

interface SourceIndex {
  readonly routes: ReadonlyMap<string, readonly Source[]>
  /** For each fallback: the receivers that have it. */
  readonly fallbackOf: ReadonlyMap<string, readonly string[]>
  /** For each member: the rotas in which it can be on call. */
  readonly onCallIn: ReadonlyMap<string, readonly string[]>
}

/** The proofs for one configuration. It computes nothing until it is asked. */
export class RotaBounds {
  readonly #config: RotaConfig
  readonly #loadedAt: Instant
  #index: SourceIndex | undefined
  readonly #byKey = new Map<string, ReadonlySet<string>>()
  /** Saves computing the key, which would be needed for each pair of a rota and an override. */
  readonly #byIdentity = new WeakMap<Bounds, ReadonlySet<string>>()

  /** @param loadedAt whoever has left a rota by then gets none of its alerts */
  constructor(config: RotaConfig, loadedAt: Instant) {
    this.#config = config
    this.#loadedAt = loadedAt
  }

  /**
   * Returns the rotas whose alerts are all within a single binding. A rota without any route is not among them, or
   * every team could change it.
   */
  rotasWithin(bounds: Bounds): ReadonlySet<string> {
    const prove = (): ReadonlySet<string> => this.#byKey.getOrInsertComputed(keyOf(bounds), () => this.#prove(bounds))
    return this.#byIdentity.getOrInsertComputed(bounds, prove)
  }

  /** Says why a rota is not among `rotasWithin`. */
  whyOutside(rota: string, bounds: Bounds): string {
    const bindings = matchersOf(bounds)
    const outside = (some: typeof bindings): Source | undefined =>
      this.#sourcesOf(rota).find(({ matchers }) => !some.some((binding) => implies(matchers, binding)))
    const foreign = outside(bindings)
    const source = foreign ?? outside(bindings.slice(0, 1))
    if (source === undefined) return `no route leads to the rota ${rota}`
    const { receiver, route, matchers } = source
    const name = route === this.#config.route ? 'the root route' : `the route ${formatMatchers(matchers)}`
    const way = receiver === rota ? '' : `, by way of ${receiver} and a fallback`
    const several = foreign === undefined ? ', and no single role binding covers all of its routes' : ''
    return `the rota ${rota} can get alerts from ${name} (${formatOrigin(route)})${way}${several}`
  }

  #prove(bounds: Bounds): ReadonlySet<string> {
    const bindings = matchersOf(bounds)
    const isWithin = (rota: string): boolean =>
      bindings.some((binding) => this.#sourcesOf(rota).every(({ matchers }) => implies(matchers, binding))) &&
      !this.#sourcesOf(rota).next().done
    return new Set(this.#config.rotas.keys().filter(isWithin))
  }

  /** Yields the routes whose alerts can reach a rota, the nearest first. */
  *#sourcesOf(rota: string): Generator<Source> {
    this.#index ??= indexSources(this.#config, this.#loadedAt)
    const { routes, fallbackOf, onCallIn } = this.#index
    const lists = new Set<readonly string[] | undefined>([[rota]])
    const seen = new Set<string>()
    // The loop also visits the lists that it adds.
    for (const list of lists) {
      for (const name of list ?? []) {
        if (seen.has(name)) continue
        seen.add(name)
        yield* routes.get(name) ?? []
        lists.add(fallbackOf.get(name)).add(onCallIn.get(name))
      }
    }
  }
}

/** Returns the same text for bounds that differ only in their order. */
export function keyOf(bounds: Bounds | undefined): string {
  return JSON.stringify(
    matchersOf(bounds ?? [])
      .map((binding) => binding.map(String).sort())
      .sort(),
  )
}

/** Formats bounds as `{team="db"} or {team="web"}`. */
export function formatBounds(bounds: Bounds): string {
  return matchersOf(bounds).map(formatMatchers).join(' or ')
}

/** Returns the matchers of each binding. They were validated when the web configuration was read. */
export function matchersOf(bounds: Bounds): readonly (readonly Matcher[])[] {
  return bounds.map((binding) => binding.map(({ type, name, value }) => Matcher.lazy(type, name, value)))
}

function indexSources({ rotas, route, receivers }: RotaConfig, at: Instant): SourceIndex {
  const byFallback = Map.groupBy(receivers, ({ fallback }) => fallback?.receiver ?? '')
  return {
    routes: Map.groupBy(sourcesIn(route, []), ({ receiver }) => receiver),
    fallbackOf: new Map(Array.from(byFallback, ([name, own]) => [name, own.map((each) => each.name)])),
    onCallIn: linkedRotas(rotas, at),
  }
}

function* sourcesIn(route: Route, inherited: readonly Matcher[]): Generator<Source> {
  const matchers = [...inherited, ...route.matchers]
  for (const { receiver } of [route, ...route.escalate]) yield { receiver, route, matchers }
  for (const child of route.routes) yield* sourcesIn(child, matchers)
}

/**
 * Returns the rotas in which each member can be on call. Overrides chain, so these are its own, those of its
 * colleagues, those of their colleagues, and so on. The members of linked rotas share one list.
 */
function linkedRotas(rotas: ReadonlyMap<string, Rota>, at: Instant): ReadonlyMap<string, readonly string[]> {
  const members = new Map(Array.from(rotas, ([name, rota]) => [name, membersFrom(rota, at)]))
  const places = members.entries().flatMap(([rota, names]) => names.map((member) => ({ rota, member })))
  const byMember = Map.groupBy(places, ({ member }) => member)
  const linked = new Map<string, readonly string[]>()
  for (const first of byMember.keys()) {
    if (linked.has(first)) continue
    const found = new Set<string>()
    const colleagues = new Set([first])
    // The loop also visits the members that it adds.
    for (const member of colleagues) {
      for (const { rota } of byMember.get(member) ?? []) {
        if (!found.has(rota)) for (const colleague of members.get(rota) ?? []) colleagues.add(colleague)
        found.add(rota)
      }
    }
    const list = [...found]
    for (const member of colleagues) linked.set(member, list)
  }
  return linked
}
