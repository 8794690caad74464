// A testbed in virtual time: Tocsin runs in this process, with a clock that the timeline advances.

import type { App } from '../../../src/app/create-app.ts'
import type { Ports } from '../../../src/app/ports.ts'
import type { HistoryStore } from '../../../src/features/history/history-entry.ts'
import type { Duration, Instant } from '../../../src/model/time/instant.ts'
import { openClusterOfOne } from '../cluster/cluster-of-one.ts'
import { ManualClock } from '../manual-clock.ts'
import { type ScratchDirectory, scratchDirectory } from '../scratch-directory.ts'
import { clockOf, ServerProcess, storageOf } from '../server-process.ts'
import { discardedHistory, memoryHistory } from '../storage/history.ts'
import { memoryStorage } from '../storage/memory-storage.ts'
import { virtualApp } from '../virtual-app.ts'
import { type Behaviour, externalURL, receiverOrigin, type Second, type TimelineCase } from './timeline-case.ts'
import { TimelineNetwork } from './timeline-network.ts'
import { type ApiCall, type ApiReply, playTimeline, type Testbed } from './timeline-player.ts'
import { ScriptedReceivers } from './timeline-receivers.ts'
import type { ReceivedRequest, RecordedRequest } from './timeline-recording.ts'

/** A Monday noon, when timelines start by default. */
const defaultStart: Instant = Date.UTC(2026, 0, 5, 12, 0, 0)

export interface TestbedOptions extends Pick<TimelineCase, 'config' | 'flags'> {
  /** Second zero. */
  readonly start?: Instant
  /** Whether the server has a history. By default it has none, which is faster. */
  readonly hasHistory?: boolean
  /** A history of the test's own, instead of the real one. */
  readonly history?: HistoryStore
  /** Opens the cluster of the server. By default it has none. */
  readonly openCluster?: Ports['openCluster']
}

/** Starts a Tocsin with its own clock. */
export async function openVirtualTestbed(setting: TestbedOptions): Promise<Testbed> {
  const testbed = new VirtualTestbed(setting, await scratchDirectory())
  await testbed.open()
  return testbed
}

/** Plays a timeline, as fast as the machine can. */
export async function playVirtual(timeline: TimelineCase): Promise<readonly RecordedRequest[]> {
  await using testbed = await openVirtualTestbed(timeline)
  return await playTimeline(timeline, testbed)
}

class VirtualTestbed implements Testbed {
  readonly start: Instant
  readonly #setting: TestbedOptions
  readonly #directory: ScratchDirectory
  readonly #clock: ManualClock
  readonly #receivers = new ScriptedReceivers()
  /** Survives a restart, like a data directory. */
  readonly #storage = memoryStorage()
  /** Survives a restart, too. */
  readonly #history: HistoryStore | undefined
  #app: App | undefined
  #process = new ServerProcess()
  /** By how much the wall clock was set. */
  #setBy: Duration = 0

  constructor(setting: TestbedOptions, directory: ScratchDirectory) {
    this.start = setting.start ?? defaultStart
    this.#setting = setting
    this.#directory = directory
    this.#clock = new ManualClock(this.start)
    this.#history = setting.hasHistory === true ? memoryHistory(this.#clock) : setting.history
  }

  async open(): Promise<void> {
    await this.writeConfig(this.#setting.config)
    await this.#launch()
  }

  async until(second: Second): Promise<void> {
    await this.#clock.advanceTo(this.start + second * 1000 + this.#setBy)
  }

  async call({ method, path, body, headers = {} }: ApiCall): Promise<ApiReply> {
    const reply = await this.#running.server.inject({
      method,
      url: path,
      headers,
      ...(body === undefined
        ? {}
        : { payload: JSON.stringify(body), headers: { ...headers, 'content-type': 'application/json' } }),
    })
    return { status: reply.statusCode, body: reply.body }
  }

  async writeConfig(yaml: string): Promise<void> {
    await this.#directory.write('alertmanager.yml', yaml.replaceAll(receiverOrigin, 'http://receiver.test'))
  }

  async restart(): Promise<void> {
    await this.#shutDown()
    await this.#launch()
  }

  /** The old process is not closed, but has no effect any more. */
  async crash(clockSetBy: Second = 0): Promise<void> {
    this.#process.end()
    this.#app = undefined
    if (clockSetBy !== 0) this.setClock(clockSetBy)
    await this.#launch()
  }

  suspend(seconds: Second): void {
    this.#clock.suspend(seconds * 1000)
  }

  setClock(seconds: Second): void {
    this.#setBy += seconds * 1000
    this.#clock.step(this.#clock.now() + seconds * 1000)
  }

  /** The wall clock after it was set: a step corrects the server's clock, and clients have the right time. */
  timeAt(second: Second): Instant {
    return this.start + second * 1000 + this.#setBy
  }

  behave(path: string, behaviour: Behaviour): void {
    this.#receivers.behave(path, behaviour)
  }

  received(): readonly ReceivedRequest[] {
    return this.#receivers.received()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#app !== undefined) await this.#shutDown()
    await this.#directory[Symbol.asyncDispose]()
  }

  get #running(): App {
    if (this.#app === undefined) throw new Error('the server is down')
    return this.#app
  }

  async #launch(): Promise<void> {
    const { openCluster } = this.#setting
    const flags = [
      `--config.file=${this.#directory.path}/alertmanager.yml`,
      `--storage.path=${this.#directory.path}/data`,
      `--web.external-url=${externalURL}`,
      `--cluster.listen-address=${openCluster === undefined ? '' : '127.0.0.1:9094'}`,
      ...(this.#setting.flags ?? []),
    ]
    const process = new ServerProcess()
    this.#process = process
    const clock = clockOf(process, this.#clock)
    this.#app = await virtualApp(flags, {
      clock,
      network: new TimelineNetwork(clock, this.#receivers, () => clock.now() - this.#setBy),
      openCluster: openCluster ?? openClusterOfOne,
      openStorage: async () => storageOf(process, this.#storage),
      onBugReport: process.onBugReport,
      openHistory: (file) => this.#history ?? discardedHistory(file),
    })
  }

  /** Advances the clock while closing, which may wait for attempts under way. */
  async #shutDown(): Promise<void> {
    let closed = false
    const closing = this.#running.close().finally(() => {
      closed = true
    })
    this.#app = undefined
    // The await below throws the error of a failed close.
    closing.catch(() => {})
    while (!closed) await this.#clock.advance(100)
    await closing
  }
}
