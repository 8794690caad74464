// The cluster of this instance. It exists before the instance has joined, so that it can be passed to parts that are created earlier.

import type { Turns } from '../alerting/pipeline/turns.ts'
import type { Cluster } from './cluster.ts'
import { clusterOfOne } from './cluster-of-one.ts'

export class Membership {
  #cluster = clusterOfOne()

  /** The turns of `cluster`. This object stays the same, and its functions need no `this`. */
  readonly turns: Required<Omit<Turns, 'notified'>> = {
    settling: () => this.#cluster.turns.settling?.(),
    take: (key) => this.#cluster.turns.take(key),
    begin: (key) => this.#cluster.turns.begin(key),
    fail: (key, retryAfter) => this.#cluster.turns.fail(key, retryAfter),
    end: (key) => this.#cluster.turns.end(key),
    failures: (key) => this.#cluster.turns.failures(key),
    awaited: (key) => this.#cluster.turns.awaited?.(key),
    wasHandedOver: (key) => this.#cluster.turns.wasHandedOver?.(key) ?? false,
  }

  /** A disabled cluster until `join`. */
  get cluster(): Cluster {
    return this.#cluster
  }

  /** Must be called before the first configuration is loaded, and thus before anything is sent. */
  join(cluster: Cluster): void {
    this.#cluster = cluster
  }

  /** Leaves the cluster. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#cluster[Symbol.asyncDispose]()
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
