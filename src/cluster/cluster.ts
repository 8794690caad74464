// The port between an instance and the other instances of its cluster, with whom it notifies as if they were one. There
// is one implementation for each way in which instances can reach each other: `openGossipCluster` for peers that send
// each other messages, `openEngineCluster` for instances that use Redis or Valkey, and `clusterOfOne` for an instance
// without others. All of them pass test/virtual-time/cluster/contract.test.ts.
//
// The truth is in the stores of each instance. What instances share may be lost at any time, and comes back from any
// other instance. So an instance that reaches no other goes on alone: a notification may then be sent twice, but none
// is lost.
//
// How the parts work together:
// - create-app.ts opens the cluster with one SharedTable for each store, after the stores have read their rows from
//   disk.
// - When a store has changed a row, its table calls the listener of `subscribe`. The cluster reads the row with `find`
//   and sends it.
// - The cluster passes the rows that it receives to `merge`. Rows that were merged are not announced to the listener
//   again.
// - The delivery loop (src/alerting/delivery/retries/delivery-loop.ts) asks `turns` before each attempt to notify, and
//   then compares the notification with the notification log again. After the attempt, it adds a row to the
//   notification log, or reports the failure to `turns`.

import type { Turns } from '../alerting/delivery/turns.ts'
import type { EventBus } from '../model/events/event-bus.ts'
import type { Duration, Instant } from '../model/time/instant.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import type { FairScheduler } from '../platform/event-loop/fair-scheduler.ts'

/** What every implementation of the port receives when it is opened. */
export interface ClusterContext {
  /** The clock of this machine, without the correction that `correctClock` makes. */
  readonly clock: Clock
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  /** Returns a number from 0 up to but not including 1. */
  readonly random: () => number
  readonly tables: readonly SharedTable[]
  /** The version of this Tocsin, which the other instances show. */
  readonly version: string
  /**
   * Returns the hash of the configuration in force, which the other instances compare with theirs. Undefined before the
   * first load.
   */
  readonly configHash?: () => number | undefined
  /**
   * Corrects the time by which the rest of the program decides. See MemberClocks (member-clocks.ts), which calls this
   * function.
   */
  readonly correctClock: (by: Duration | undefined) => void
}

/** The instances that notify together. */
export interface Cluster extends AsyncDisposable {
  /** The name of this instance in the cluster. */
  readonly name: string
  /**
   * `settling` while this instance still looks for the other instances. It makes no attempt to notify before it is
   * `ready`.
   */
  readonly state: 'disabled' | 'settling' | 'ready'
  /** The instances, including this one. */
  readonly members: readonly ClusterMember[]
  /**
   * How far the clocks of the other instances are ahead of this instance's clock: the median. Negative if they are
   * behind.
   */
  readonly clockOffset: Duration
  /** Why a notification may be sent more than once at the moment. Undefined while all instances reach each other. */
  readonly problem: string | undefined
  /**
   * The addresses of the configured peers that were stopped more than a minute ago. That is no `problem`, because a
   * stopped instance sends nothing, and a planned stop must page no one.
   */
  readonly stopped?: readonly string[] | undefined
  /**
   * Whether anyone who reaches this instance's cluster port can become an instance, because no certificate is verified.
   */
  readonly isOpenToAll: boolean
  readonly turns: Turns
  /** Figures for Alertmanager's metrics. Undefined if this implementation of the port has no such figures. */
  readonly gossip?: GossipFigures | undefined
  /**
   * Why the engine cannot be used, if the instances reach each other through one. The problem is undefined while the
   * engine can be used.
   */
  readonly engine?: { readonly problem: string | undefined }
}

/** An instance that started this much earlier than another one has had its first flushes. */
export const headStart: Duration = 10_000

export interface ClusterMember {
  readonly name: string
  /** IP address and port. */
  readonly address: string
  /** When the instance joined, as far as this instance knows. */
  readonly since: Instant
  /** The version of Tocsin. Undefined for an Alertmanager, and until the instance has sent its version. */
  readonly version?: string
  /** See `ClusterContext.configHash`. Undefined for this instance, and for one that has not sent it. */
  readonly configHash?: number | undefined
  /** How far the instance's clock is ahead of this instance's. Undefined if the instance has not sent its time. */
  readonly clockOffset?: Duration
}

export interface GossipFigures {
  /** The number of instances that cannot be reached. */
  readonly failedPeers: number
  /** How many messages wait to be sent. */
  readonly queued: number
  /** From 0 (good) to 7. Grows when other instances do not answer and this instance is probably the cause. */
  readonly health: number
}

/** The state that all instances share, as one table for each store. */
export interface SharedTable {
  readonly kind: 'silences' | 'notification log' | 'alerts' | 'records'
  /** The keys of all rows. An instance that joins needs all of them. */
  keys(): Iterable<string>
  /** Returns undefined if the row was deleted in the meantime. */
  find(key: string): SharedRow | undefined
  /**
   * Whether this instance needs a row of another instance, of which only the key and the version are known. An
   * implementation of the port can ask this before it transfers a row.
   * @param known the version to compare with. By default, this is the version of the row in this table.
   */
  needs(key: string, version: string, known?: string): boolean
  /**
   * Takes over rows of another instance: the `bytes` of one row, or those of several rows one after the other. Ignores
   * rows that are not newer than the known ones. Resolves with the keys of the rows that have changed this table.
   * Rejects if the bytes are invalid, or if the rows cannot be written to disk.
   */
  merge(bytes: Uint8Array): Promise<readonly string[]>
  /**
   * Calls `listener` with the keys of rows that this instance has added or changed. Returns a function that removes the
   * listener.
   */
  subscribe(listener: (keys: readonly string[]) => void): () => void
}

export interface SharedRow {
  /** Unique among the rows of the same kind. */
  readonly key: string
  /** Differs between two versions of a row. Only the table can say which of them is newer. */
  readonly version: string
  /** When the instances no longer need the row. */
  readonly expiresAt: Instant
  /**
   * The whole row, including its key and version, in a format that only the table knows. It is encoded when this
   * property is read.
   */
  readonly bytes: Uint8Array
}
