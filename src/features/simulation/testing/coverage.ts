// Counts how often tests reach the routes, inhibition rules, time intervals and receivers of their configurations.

import type { Config, DecodedConfig } from '../../../alerting/config/config.ts'
import type { Generation } from '../../../alerting/generation/generation.ts'
import { mutedBy } from '../../../alerting/pipeline/time-intervals.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { pathOfKey } from '../../../model/delivery-path.ts'
import { formatMatchers } from '../../../model/matchers/matcher.ts'
import type { Notification } from '../../../model/notification.ts'
import type { SimulatedServer } from '../simulated-server.ts'

export const partKinds = ['route', 'inhibition rule', 'time interval', 'receiver'] as const

/** A part of a configuration. */
export interface CoveredPart {
  readonly kind: (typeof partKinds)[number]
  readonly name: string
  readonly file: string
  readonly line: number
  /** How often it took effect. */
  hits: number
}

export interface FileCoverage {
  readonly file: string
  /** In the order of their lines. */
  readonly parts: readonly CoveredPart[]
}

/**
 * A route is reached if one of its groups, or of those below it, is flushed. An inhibition rule is reached if it
 * suppresses an alert of a flush, and a time interval if a route that refers to it is flushed during it. A receiver is
 * reached if it is notified, or would be if it had integrations.
 */
export class Coverage {
  /** The parts of each configuration, by their kind and id. */
  readonly #parts = new Map<Config, ReadonlyMap<string, CoveredPart>>()
  /**
   * The id of the parent of each route, by the id of the route. An id consists of the ids of all parents, so it has the
   * same parent in every file.
   */
  readonly #parents = new Map<string, string>()

  get files(): readonly FileCoverage[] {
    return [...this.#parts.values()]
      .flatMap((parts) => [...Map.groupBy(parts.values(), ({ file }) => file)])
      .map(([file, parts]) => ({ file, parts: parts.sort((a, b) => a.line - b.line) }))
  }

  /** Adds a configuration, of which nothing is reached yet. */
  add({ config, decoded, context }: DecodedConfig): void {
    const parts = new Map<string, CoveredPart>()
    const files = new Map(config.parts.map(({ source }) => [source.name, source.file]))
    const add = (id: string | number, part: Omit<CoveredPart, 'hits' | 'file'>, included = ''): void =>
      void parts.set(`${part.kind} ${id}`, { ...part, file: files.get(included) ?? config.file, hits: 0 })
    for (const { id, matchers, receiver, line, part, routes } of walkRoutes(config.route)) {
      add(id, { kind: 'route', name: `${formatMatchers(matchers)} to ${receiver}`, line }, part)
      for (const child of routes) this.#parents.set(child.id, id)
    }
    for (const [index, { name, line, part }] of config.inhibitRules.entries())
      add(index, { kind: 'inhibition rule', name: name || String(index + 1), line }, part)
    for (const each of [...decoded.muteTimeIntervals, ...decoded.timeIntervals])
      add(each.name, { kind: 'time interval', name: each.name, line: context.lineOf(each) })
    for (const each of decoded.receivers)
      add(each.name, { kind: 'receiver', name: each.name, line: context.lineOf(each) })
    for (const { source, part } of config.parts)
      for (const { kind, name, line } of part?.definitions ?? [])
        if (kind !== 'template') add(name, { kind, name, line }, source.name)
    this.#parts.set(config, parts)
  }

  /** Counts what a server does from now on. */
  observe({ bus, coordinator }: SimulatedServer): void {
    bus.on('group flushed', ({ notification }) => this.#flushed(coordinator.current, notification))
    bus.on('notification attempted', ({ integration, groupKey }) => {
      for (const name of [integration.receiver, pathOfKey(groupKey).rota?.name ?? ''])
        this.#count(coordinator.config, 'receiver', name)
    })
  }

  #flushed(generation: Generation, notification: Notification): void {
    const { config } = generation
    const { routeId, receiver, alerts, muteTimeIntervals, activeTimeIntervals, now } = notification
    for (let id: string | undefined = routeId; id !== undefined; id = this.#parents.get(id))
      this.#count(config, 'route', id)
    const rules = new Set(alerts.map(({ labels }) => generation.findInhibitRule(labels, now)))
    for (const [index, rule] of config.inhibitRules.entries())
      if (rules.has(rule)) this.#count(config, 'inhibition rule', index)
    for (const name of mutedBy([...muteTimeIntervals, ...activeTimeIntervals], config.timeIntervals, now))
      this.#count(config, 'time interval', name)
    if (config.receivers.find(({ name }) => name === receiver)?.integrations.length === 0)
      this.#count(config, 'receiver', receiver)
  }

  #count(config: Config, kind: CoveredPart['kind'], id: string | number): void {
    const part = this.#parts.get(config)?.get(`${kind} ${id}`)
    if (part !== undefined) part.hits++
  }
}
