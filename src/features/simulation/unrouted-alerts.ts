// Collects the alerts that no route has taken, for the report and for simulations. Such an alert stays with the root
// route, and is lost if that has no integrations, as when a rule has `team="serach"`.

import type { Config } from '../../alerting/config/config.ts'
import { matchRoutes } from '../../alerting/routing/route.ts'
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

/** Alerts with one name, between which the root's routes see no difference. */
interface Group {
  readonly first: LabelSet
  readonly fingerprints: Set<string>
  lastAt: Instant
}

export class UnroutedAlerts {
  readonly #config: Config
  readonly #isRootEmpty: boolean
  /** The labels in the matchers of the root's routes, the most used first. */
  readonly #names: readonly string[]
  readonly #groups = new Map<string, Group>()

  constructor(config: Config) {
    const { route, receivers, rotas } = config
    this.#config = config
    this.#isRootEmpty =
      !rotas.has(route.receiver) && !receivers.find(({ name }) => name === route.receiver)?.integrations.length
    const uses = Map.groupBy(
      route.routes.flatMap(({ matchers }) => matchers),
      ({ name }) => name,
    )
    uses.delete(alertNameLabel)
    this.#names = [...uses].sort(([, a], [, b]) => b.length - a.length).map(([name]) => name)
  }

  /** Whether the configuration loses an alert. A route that takes it to a receiver without integrations means to. */
  hasNoRoute(labels: LabelSet): boolean {
    const { route } = this.#config
    return this.#isRootEmpty && matchRoutes(route, labels)[0] === route
  }

  /** Ignores heartbeats and severities below warning, which many configurations leave to the root on purpose. */
  add(labels: LabelSet, at: Instant): void {
    if (severityOf(labels) === 'info' || isHeartbeat(this.#config, labels)) return
    const key = labels.valueKey([alertNameLabel, ...this.#names])
    const group = this.#groups.get(key) ?? { first: labels, fingerprints: new Set<string>(), lastAt: at }
    group.fingerprints.add(labels.fingerprint)
    group.lastAt = Math.max(group.lastAt, at)
    this.#groups.set(key, group)
  }

  toWire(): WireUnrouted {
    const groups = [...this.#groups.values()]
    groups.sort((a, b) => severityRank(a.first) - severityRank(b.first) || b.lastAt - a.lastAt)
    return {
      count: groups.reduce((sum, { fingerprints }) => sum + fingerprints.size, 0),
      groups: groups.slice(0, maxGroups).map(({ first, fingerprints, lastAt }) => ({
        alertname: first.get(alertNameLabel),
        labels: Object.fromEntries(
          this.#names.flatMap((name, rank) =>
            rank < maxMissingLabels || first.has(name) ? [[name, first.get(name)]] : [],
          ),
        ),
        count: fingerprints.size,
        lastAt: isoTime(lastAt),
      })),
    }
  }
}

/** Whether an alert is meant to fire always, by its name or by the configuration. */
export function isHeartbeat({ heartbeats }: Config, labels: LabelSet): boolean {
  return isHeartbeatName(labels.get(alertNameLabel)) || heartbeats.some(({ matchers }) => matchAll(matchers, labels))
}
