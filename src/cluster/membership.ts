// The cluster of this instance. It exists before the instance has joined, so that it can be passed to parts that are
// created earlier.

import type { Turns } from '../alerting/delivery/turns.ts'
import type { EventBus } from '../model/events/event-bus.ts'
import { type Duration, type Instant, minute, second } from '../model/time/instant.ts'
import { type Clock, every, type Timer } from '../platform/event-loop/clock.ts'
import type { Cluster } from './cluster.ts'
import { clusterOfOne } from './cluster-of-one.ts'

/** During a rolling reload, the configurations of a healthy cluster differ for up to this long. */
const maxReloadTime: Duration = minute

const comparisonInterval: Duration = 5 * second

export class Membership {
  readonly #clock: Clock
  readonly #bus: EventBus
  #cluster = clusterOfOne()
  #configHash: number | undefined
  /** Undefined until another instance has joined. */
  #comparisons: Timer | undefined
  #differsSince: Instant | undefined
  #differing: readonly string[] = []

  constructor({ clock, bus }: { readonly clock: Clock; readonly bus: EventBus }) {
    this.#clock = clock
    this.#bus = bus
    bus.on('config loaded', ({ hash }) => {
      this.#configHash = hash
    })
    bus.on('cluster changed', ({ change }) => {
      if (change === 'joined' && this.#cluster.members.length > 1) this.#beginComparisons()
    })
  }

  /** The turns of `cluster`. This object stays the same, and its functions need no `this`. */
  readonly turns: Required<Omit<Turns, 'notified'>> = {
    settling: () => this.#cluster.turns.settling?.(),
    take: (key) => this.#cluster.turns.take(key),
    begin: (key) => this.#cluster.turns.begin(key),
    fail: (key, retryAfter) => this.#cluster.turns.fail(key, retryAfter),
    end: (key) => this.#cluster.turns.end(key),
    endPauses: () => this.#cluster.turns.endPauses?.(),
    failures: (key) => this.#cluster.turns.failures(key),
    awaited: (key) => this.#cluster.turns.awaited?.(key),
    wasHandedOver: (key) => this.#cluster.turns.wasHandedOver?.(key) ?? false,
  }

  /** A disabled cluster until `join`. */
  get cluster(): Cluster {
    return this.#cluster
  }

  /** See `ClusterContext.configHash`. */
  get configHash(): number | undefined {
    return this.#configHash
  }

  /**
   * The addresses and names of the instances whose configuration differs from this one's, once that has lasted longer
   * than a rolling reload.
   */
  get differingInstances(): readonly string[] {
    return this.#differing
  }

  /** Must first be called before a configuration is loaded, and thus before anything is sent. */
  join(cluster: Cluster): void {
    this.#cluster = cluster
    if (cluster.members.length > 1) this.#beginComparisons()
  }

  /** Leaves the cluster. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#cluster[Symbol.asyncDispose]()
    this.#comparisons?.cancel()
  }

  #beginComparisons(): void {
    this.#comparisons ??= every(this.#clock, comparisonInterval, () => this.#compare())
  }

  #compare(): void {
    const now = this.#clock.now()
    const own = this.#configHash
    const others = this.#cluster.members.filter(({ configHash = own }) => own !== undefined && configHash !== own)
    this.#differsSince = others.length === 0 ? undefined : (this.#differsSince ?? now)
    const differing =
      now - (this.#differsSince ?? now) >= maxReloadTime
        ? others.map(({ name, address }) => `${address} (${name})`)
        : []
    if (`${differing}` === `${this.#differing}`) return
    this.#differing = differing
    this.#bus.emit({ type: 'problems changed' })
  }
}

/** The options that name other instances. */
export interface MemberSources {
  readonly cluster: { readonly peers: readonly unknown[] } | undefined
  readonly engine: object | undefined
}

/** Whether the server was started with peers or an engine. Without them, it may still be joined by others. */
export function expectsOtherInstances({ cluster, engine }: MemberSources): boolean {
  return engine !== undefined || (cluster !== undefined && cluster.peers.length > 0)
}
