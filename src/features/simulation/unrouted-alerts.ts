// Collects the alerts that no route has taken, for the report and for simulations. Such an alert gets the root
// route's receiver, and is lost if that has no integrations, as when a rule has `team="serach"`.

import type { Config } from '../../alerting/config/config.ts'
import { matchRoutes, type Route, walkRoutes } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isHeartbeatName } from '../../model/heartbeat-name.ts'
import { alertNameLabel, type LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { severityOf, severityRank } from '../../model/severity.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { WireUnrouted } from './schema.ts'

const maxGroups = 100

/** With hundreds of routes, a list of all the labels that an alert lacks would hide the one that it has. */
const maxMissingLabels = 5

/** Alerts with one name, between which the routes see no difference. */
interface Group {
  readonly first: LabelSet
  readonly names: readonly string[]
  readonly fingerprints: Set<string>
  firings: number
  lastAt: Instant
}

export class UnroutedAlerts {
  readonly #config: Config
  readonly #isRootEmpty: boolean
  /**
   * The root, and the routes that only pass alerts on to their children and name no receiver. Each has the labels in
   * its own and its children's matchers, the most used first.
   */
  readonly #junctions = new Map<Route, readonly string[]>()
  readonly #junctionKeys: ReadonlySet<string>
  readonly #groups = new Map<string, Group>()

  constructor(config: Config) {
    const { route: root, receivers, rotas } = config
    this.#config = config
    this.#isRootEmpty =
      !rotas.has(root.receiver) && !receivers.find(({ name }) => name === root.receiver)?.integrations.length
    for (const route of walkRoutes(root))
      if (route === root || (route.hasRootReceiver && route.routes.length > 0))
        this.#junctions.set(route, labelsOf(route))
    this.#junctionKeys = new Set(this.#junctions.keys().map(({ key }) => key))
  }

  /** Whether the configuration loses an alert. A route that takes it to a receiver without integrations means to. */
  hasNoRoute(labels: LabelSet): boolean {
    return this.#isRootEmpty && matchRoutes(this.#config.route, labels).every((route) => this.#junctions.has(route))
  }

  /** Whether a group has the alerts that no route took. Its key is that of its route, a colon, and its labels. */
  isUnroutedGroup(groupKey: string): boolean {
    return groupKey.matchAll(/(?<=\}):\{/g).some(({ index }) => this.#junctionKeys.has(groupKey.slice(0, index)))
  }

  /**
   * Call this for each firing. Ignores heartbeats and severities below warning, which many configurations leave to the
   * root on purpose. Returns false for those.
   */
  add(labels: LabelSet, at: Instant): boolean {
    if (severityOf(labels) === 'info' || isHeartbeat(this.#config, labels)) return false
    const { route: root } = this.#config
    const junction = matchRoutes(root, labels).find((route) => this.#junctions.has(route)) ?? root
    const names = this.#junctions.get(junction) ?? []
    const key = `${junction.index} ${labels.valueKey([alertNameLabel, ...names])}`
    const group = this.#groups.get(key) ?? {
      first: labels,
      names,
      fingerprints: new Set<string>(),
      firings: 0,
      lastAt: at,
    }
    group.fingerprints.add(labels.fingerprint)
    group.firings++
    group.lastAt = Math.max(group.lastAt, at)
    this.#groups.set(key, group)
    return true
  }

  toWire(): WireUnrouted {
    const groups = [...this.#groups.values()]
    groups.sort((a, b) => severityRank(a.first) - severityRank(b.first) || b.lastAt - a.lastAt)
    return {
      count: groups.reduce((sum, { fingerprints }) => sum + fingerprints.size, 0),
      groups: groups.slice(0, maxGroups).map(({ first, names, fingerprints, firings, lastAt }) => ({
        alertname: first.get(alertNameLabel),
        labels: Object.fromEntries(
          names.flatMap((name, rank) => (rank < maxMissingLabels || first.has(name) ? [[name, first.get(name)]] : [])),
        ),
        count: fingerprints.size,
        firings,
        lastAt: isoTime(lastAt),
      })),
    }
  }
}

function labelsOf(route: Route): readonly string[] {
  const uses = Map.groupBy(
    [route, ...route.routes].flatMap(({ matchers }) => matchers),
    ({ name }) => name,
  )
  uses.delete(alertNameLabel)
  return [...uses].sort(([, a], [, b]) => b.length - a.length).map(([name]) => name)
}

/** Whether an alert is meant to fire always, by its name or by the configuration. */
export function isHeartbeat({ heartbeats }: Config, labels: LabelSet): boolean {
  return isHeartbeatName(labels.get(alertNameLabel)) || heartbeats.some(({ matchers }) => matchAll(matchers, labels))
}
