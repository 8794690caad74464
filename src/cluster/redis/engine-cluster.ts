// A cluster whose members reach each other through Redis or Valkey, the engine of the cluster. It is for members that
// cannot send each other messages. Each member has everything on its own disk. So if the engine is unavailable or loses
// its data, a notification may be sent more than once, but none is lost.

import type { Turns } from '../../alerting/delivery/turns.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { type Clock, pause } from '../../platform/event-loop/clock.ts'
import { ClosableClock } from '../closable-clock.ts'
import { type Cluster, type ClusterMember, type GossipFigures, headStart, type SharedTable } from '../cluster.ts'
import { GossipTurns } from '../gossip/gossip-turns.ts'
import { onResumed } from '../on-resumed.ts'
import { answerInTime } from './answer-in-time.ts'
import { ClaimedTurns } from './claimed-turns.ts'
import { EngineMembers, type EngineMembersOptions } from './engine-members.ts'
import type { RedisConnection } from './redis-connection.ts'
import { RedisDatabase } from './redis-database.ts'
import { explainRedisError } from './redis-problem.ts'
import { RedisTable } from './redis-table.ts'

export interface EngineClusterOptions extends Omit<EngineMembersOptions, 'clock'> {
  readonly clock: Clock
  /** Identifies this process, even if another member has the same name by mistake. */
  readonly processId: string
  /** What all keys in the database begin with. */
  readonly prefix: string
  /**
   * While the engine is unavailable and there are no peers, the members take turns. Each waits this long for the one
   * before it.
   */
  readonly peerTimeout: Duration
  /** The gossip cluster of the same members, if they are also peers. */
  readonly peers: Cluster | undefined
  /** Opens a connection to the engine. Rejects if the engine cannot be reached. */
  readonly connect: () => Promise<RedisConnection>
}

/** How often a member says that it is alive. */
const keepAliveInterval: Duration = 2 * second

/** How long a member waits before it tries again to connect to the engine. */
const reconnectInterval: Duration = second

/**
 * How long the members wait before they claim attempts after the engine has lost its data. In this time, all members
 * write their rows and claims again. Each of them notices the loss within two seconds, when it next says that it is
 * alive.
 */
const restoreTime: Duration = 3 * second

/** How long the engine may take to answer a command. */
const commandTimeout: Duration = 2 * second

/** How long the engine may take to accept a connection. */
const connectTimeout: Duration = 5 * second

/** If a connection has lasted longer than this, its settings are correct, and it has ended for another reason. */
const stableConnection: Duration = 10 * second

/** After this number of keep-alives, which is once a minute, all rows are compared, in case a change got lost. */
const keepAlivesPerComparison = 30

/** How long a shutdown waits for the engine. */
const leaveTimeout: Duration = second

/** Returns at once, and connects to the engine in the background. */
export function openEngineCluster(options: EngineClusterOptions): Cluster {
  return new EngineCluster({ ...options, clock: new ClosableClock(options.clock) })
}

class EngineCluster implements Cluster {
  readonly #options: EngineClusterOptions & { readonly clock: ClosableClock }
  readonly turns: ClaimedTurns
  readonly #tables: readonly RedisTable[]
  /** Undefined while the engine is unavailable. */
  #database: RedisDatabase | undefined
  /** Why the engine is unavailable. */
  #problem: string | undefined
  readonly #members: EngineMembers
  readonly #settled = Promise.withResolvers<void>()
  #isSettled = false
  /** Ends the current connection. */
  #disconnect: (error: unknown) => void = () => undefined
  #isClosed = false
  /** Whether there was a connection before. */
  #wasConnected = false
  /** Set after the engine has lost its data. Resolves when the members have written everything again. */
  #restored: Promise<void> | undefined
  /** Set after this process was suspended. Resolves when it has read what has changed in the meantime. */
  #catchingUp: PromiseWithResolvers<void> | undefined

  constructor(options: EngineClusterOptions & { readonly clock: ClosableClock }) {
    this.#options = options
    const { clock, bus, scheduler, tables } = options
    // If there are peers, their gossip cluster already reports who joins and leaves, and corrects this instance's
    // clock.
    const observer = options.peers === undefined ? {} : { bus: new EventBus(), correctClock: () => undefined }
    this.#members = new EngineMembers({ ...options, ...observer })
    this.#tables = tables.map(
      (table) =>
        new RedisTable({
          table,
          now: () => clock.now() + this.#members.clockOffset,
          scheduler,
          onWritten: (count) => bus.emit({ type: 'rows shared', kind: table.kind, direction: 'sent', count }),
          onMerged: (kind, keys) => {
            bus.emit({ type: 'rows shared', kind, direction: 'received', count: keys.length })
            if (kind === 'notification log') for (const key of keys) this.turns.notified(key)
          },
          onInvalid: (error) => bus.emit({ type: 'gossip invalid', error }),
        }),
    )
    const log = tables.find(({ kind }) => kind === 'notification log') as SharedTable
    onResumed(clock, () => void this.#catchUp())
    this.turns = new ClaimedTurns({
      clock,
      holder: options,
      restored: () => this.#restored,
      onForgotten: () => this.#restore(),
      log,
      settling: () => {
        // Reading the time reveals a suspension.
        clock.now()
        return this.#isSettled ? this.#catchingUp?.promise : this.#settled.promise
      },
      database: () => this.#database,
      logWritten: async () => this.#tables.find(({ kind }) => kind === log.kind)?.written(),
      memberCount: () => this.#members.all.length,
      peers: options.peers?.turns,
      substitute: options.peers?.turns ?? this.#turnsOfLastSeen(),
      onFailure: (error) => this.#disconnect(error),
    })
    void this.#run()
  }

  /**
   * Decides while the engine is unavailable and there are no peers: for each notification, the members that were last
   * seen take turns in a certain order. No member knows of the attempts of the others, so a failure does not change the
   * order, and each member retries on its own.
   */
  #turnsOfLastSeen(): Turns {
    const { clock, name, peerTimeout } = this.#options
    const turns = new GossipTurns({
      clock,
      self: name,
      settled: () => (this.#isSettled ? undefined : this.#settled.promise),
      members: () => this.#members.all.map((member) => ({ name: member.name, reports: true })),
      peerTimeout,
      logVersion: () => 0,
      resendEntry: () => undefined,
      report: () => undefined,
    })
    return {
      take: (key) => turns.take(key),
      begin: () => undefined,
      fail: () => undefined,
      end: (key) => turns.end(key),
      notified: (key) => turns.notified(key),
      awaited: (key) => turns.awaited(key),
      failures: () => 0,
    }
  }

  get name(): string {
    return this.#options.name
  }

  get state(): 'settling' | 'ready' {
    return this.#isSettled && this.#options.peers?.state !== 'settling' ? 'ready' : 'settling'
  }

  get members(): readonly ClusterMember[] {
    const peers = this.#options.peers?.members ?? []
    return [...peers, ...this.#members.all.filter(({ name }) => !peers.some((peer) => peer.name === name))]
  }

  get clockOffset(): Duration {
    return this.#options.peers?.clockOffset ?? this.#members.clockOffset
  }

  get problem(): string | undefined {
    if (this.#problem === undefined) return undefined
    const { peers } = this.#options
    return peers === undefined ? `the engine of the cluster cannot be used: ${this.#problem}` : peers.problem
  }

  get stopped(): readonly string[] | undefined {
    return this.#options.peers?.stopped
  }

  get isOpenToAll(): boolean {
    return this.#options.peers?.isOpenToAll ?? false
  }

  get gossip(): GossipFigures | undefined {
    return this.#options.peers?.gossip
  }

  get engine(): { readonly problem: string | undefined } {
    return { problem: this.#problem }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    const { clock, peers } = this.#options
    await Promise.race([this.#leave(), pause(clock, leaveTimeout)])
    for (const table of this.#tables) table.close()
    this.#disconnect(new Error('this instance has ended'))
    clock.close()
    await peers?.[Symbol.asyncDispose]()
  }

  async #leave(): Promise<void> {
    await Promise.all(this.#tables.map((table) => table.written()))
    await this.#database?.leave(this.name).catch(() => undefined)
  }

  /** Connects again whenever the connection has ended. */
  async #run(): Promise<void> {
    const { clock } = this.#options
    while (!this.#isClosed) {
      const startedAt = clock.now()
      try {
        await this.#serve(await this.#connect())
      } catch (error) {
        // A connection that has lasted for a while may end because the engine restarts or fails over. This is a problem
        // only if the next attempt to connect fails.
        if (clock.now() - startedAt > stableConnection && this.#problem === undefined) continue
        if (!this.#isClosed) this.#lost(explainRedisError(error))
      }
      await pause(clock, reconnectInterval)
    }
  }

  /** Rejects if the engine does not answer. */
  async #connect(): Promise<RedisConnection> {
    const { clock, connect } = this.#options
    const connecting = connect()
    try {
      return this.#observed(await answerInTime(clock, connectTimeout, connecting))
    } catch (error) {
      void connecting.then((late) => late.close()).catch(() => undefined)
      throw error
    }
  }

  #observed(connection: RedisConnection): RedisConnection {
    const { clock, bus } = this.#options
    return {
      ...connection,
      run: async (...parameters) => {
        const startedAt = clock.now()
        let isError = true
        try {
          const reply = await answerInTime(clock, commandTimeout, connection.run(...parameters))
          isError = false
          return reply
        } finally {
          bus.emit({ type: 'cluster engine answered', took: clock.now() - startedAt, isError })
        }
      },
    }
  }

  /** Uses the connection until the engine fails. Then closes it and rejects. Never resolves. */
  async #serve(connection: RedisConnection): Promise<void> {
    const failed = Promise.withResolvers<never>()
    const ended = new AbortController()
    this.#disconnect = (error) => {
      ended.abort(error)
      failed.reject(error)
    }
    const database = new RedisDatabase(connection, this.#options.prefix)
    try {
      await Promise.race([failed.promise, this.#exchange(database, ended.signal)])
    } finally {
      this.#database = undefined
      for (const table of this.#tables) table.disconnect()
      connection.close()
      this.turns.claimAgain()
    }
  }

  async #exchange(database: RedisDatabase, ended: AbortSignal): Promise<void> {
    this.#members.connected()
    await database.checkRights()
    const { isNew, lastEntry } = await this.#members.keepAlive(database)
    // Only now does this member know how its clock differs from the engine's, which the others need to check theirs.
    await this.#members.keepAlive(database)
    for (const table of this.#tables) {
      await table.connect(database, this.#disconnect)
      // A write that fails ends the connection, but does not make `connect` reject.
      ended.throwIfAborted()
    }
    this.#database = database
    if (isNew && this.#wasConnected) this.#restore()
    this.#wasConnected = true
    this.#problem = undefined
    this.#options.bus.emit({ type: 'cluster engine changed' })
    this.#settle()
    await Promise.race([this.#followChanges(database, lastEntry), this.#stayAlive(database)])
  }

  async #followChanges(database: RedisDatabase, since: string): Promise<never> {
    for (let entry = since; ;) {
      const { lastEntry, rows } = await database.changesAfter(entry)
      entry = lastEntry
      for (const table of this.#tables) await table.receive(rows)
    }
  }

  async #stayAlive(database: RedisDatabase): Promise<never> {
    for (let count = 1; ; count++) {
      await pause(this.#options.clock, keepAliveInterval)
      const { isNew } = await this.#members.keepAlive(database)
      if (isNew) this.#restore()
      if (count % keepAlivesPerComparison === 0) await this.#compare()
    }
  }

  async #catchUp(): Promise<void> {
    if (this.#problem !== undefined || this.#catchingUp !== undefined) return
    this.#catchingUp = Promise.withResolvers()
    // If the connection has timed out during the suspension, the next attempt to connect ends the wait.
    const database = this.#database
    if (database === undefined) return
    try {
      await this.#compare()
      if (this.#database === database) this.#settle()
    } catch (error) {
      if (this.#database === database) this.#disconnect(error)
    }
  }

  async #compare(): Promise<void> {
    for (const table of this.#tables) await table.compare()
  }

  /** Writes everything again after the engine has lost its data, and gives the other members the time to do so, too. */
  #restore(): void {
    this.#restored ??= this.#writeAgain()
      .catch((error: unknown) => this.#disconnect(error))
      .finally(() => {
        this.#restored = undefined
      })
  }

  async #writeAgain(): Promise<void> {
    const { clock } = this.#options
    const othersHaveWritten = pause(clock, restoreTime)
    const database = this.#database
    if (database !== undefined) await this.#members.keepAlive(database)
    await this.turns.prolong()
    // Notifications do not wait for this, because it takes long if there are many rows.
    this.#compare().catch((error: unknown) => this.#disconnect(error))
    await othersHaveWritten
  }

  #lost(problem: string): void {
    if (this.#problem !== problem) this.#options.bus.emit({ type: 'cluster engine changed', problem })
    this.#problem = problem
    this.#settle()
  }

  #settle(): void {
    const { bus, clock } = this.#options
    const isEarlier = ({ name, since }: ClusterMember): boolean => name !== this.name && since < clock.now() - headStart
    if (!this.#isSettled && this.members.some(isEarlier)) bus.emit({ type: 'running cluster joined' })
    this.#catchingUp?.resolve()
    this.#catchingUp = undefined
    this.#isSettled = true
    this.#settled.resolve()
  }
}
