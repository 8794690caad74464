// The servers and sinks of one round of a scenario, in a folder of its own. Disposing of the stage removes all of them.

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RouterKind } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import type { Form } from '../scenario.ts'
import type { Span } from '../studies/cpu-profile.ts'
import { type Server, type ServerOptions, startServer } from './server.ts'
import { openSink, type Sink } from './sink.ts'

/** How to start a server. */
export interface Start {
  /** The text of its configuration file. */
  readonly configuration: string
  readonly flags?: readonly string[]
}

export interface StageOptions {
  readonly kind: RouterKind
  readonly form: Form
  /** The command that starts a server of this kind. */
  readonly program: readonly string[]
  /** See {@link ServerOptions.idleShare}. A profiled server uses more than a plain one. */
  readonly idleShare?: number
}

/** Node.js reports the time between two runs of a timer with this interval, in milliseconds. The delay is what exceeds the interval. */
const samplingInterval = 10

export class Stage implements AsyncDisposable {
  readonly kind: RouterKind
  readonly form: Form
  readonly program: readonly string[]
  readonly #idleShare: ServerOptions['idleShare']
  /** The 99th percentiles of the delay of Tocsin's event loop in milliseconds, for each server and measured period. */
  readonly loopDelays: number[] = []
  /** The periods that get a flame graph when the scenario is profiled, by their names. */
  readonly phases = new Map<string, Span>()
  readonly #closing = new AsyncDisposableStack()
  readonly #servers: Server[] = []
  #folder: string | undefined
  #directories = 0
  #peakMemory = 0
  #period: Span = { from: 0, to: 0 }
  /** The CPU time of processes that were only started, until each was ready. */
  readonly #starts: { readonly span: Span; readonly cpu: number }[] = []
  #cpuBefore = 0
  #cpuTime = 0

  constructor({ kind, form, program, idleShare = 0.05 }: StageOptions) {
    this.kind = kind
    this.form = form
    this.program = program
    this.#idleShare = idleShare
  }

  /** Starts a server. With the `directory` of an earlier one, it has the data of that one. */
  async start({ configuration, flags = [] }: Start, directory = `${this.#directories++}`): Promise<Server> {
    const { configFile, path } = await this.files(configuration, directory)
    const { program } = this
    const server = await startServer(this.kind, {
      configFile,
      directory: path,
      flags,
      program,
      idleShare: this.#idleShare,
    })
    if (this.#closing.disposed) await server[Symbol.asyncDispose]() // interrupted during the start: the next line throws
    this.#closing.use(server)
    this.#servers.push(server)
    return server
  }

  /** Creates a folder for a server, with its configuration file. */
  async files(
    configuration: string,
    directory: string,
  ): Promise<{ readonly path: string; readonly configFile: string }> {
    this.#folder ??= this.#closing.use(await scratchDirectory()).path
    const path = join(this.#folder, directory)
    await mkdir(path, { recursive: true })
    const configFile = join(path, 'alertmanager.yml')
    await writeFile(configFile, configuration)
    return { path, configFile }
  }

  /** Disposes of the resource together with the stage. */
  use<T extends AsyncDisposable>(resource: T): T {
    return this.#closing.use(resource)
  }

  async sink(): Promise<Sink> {
    return this.#closing.use(await openSink())
  }

  /** Begins the measured period. Earlier delays of the event loop do not count. */
  async beginMeasuring(): Promise<void> {
    await this.#loopDelay()
    this.#cpuBefore = this.#cpu()
    this.#period = { from: microseconds(), to: Infinity }
  }

  /** Records the delay of the event loop since the last call. Call it before a pause too, since idle turns would hide the delay. */
  async endMeasuring(): Promise<void> {
    this.#peakMemory = Math.max(this.#peakMemory, ...this.#servers.map((server) => server.memory().peak))
    this.#period = { ...this.#period, to: microseconds() }
    this.#cpuTime = this.#cpu() - this.#cpuBefore
    this.loopDelays.push(...(await this.#loopDelay()))
  }

  /** Runs `work`, and adds its period to `phases`. */
  async phase<T>(name: string, work: () => Promise<T>): Promise<T> {
    const from = microseconds()
    const result = await work()
    this.phases.set(name, { from, to: microseconds() })
    return result
  }

  /** Records the start of a process that the scenario started itself, and its CPU time in seconds until it was ready. */
  recordStart(): { ready(cpu: number): void } {
    const from = microseconds()
    return { ready: (cpu) => this.#starts.push({ span: { from, to: microseconds() }, cpu }) }
  }

  /** The measured periods: the starts, or the time from `begin` to the last record. */
  get periods(): readonly Span[] {
    return this.#starts.length > 0 ? this.#starts.map(({ span }) => span) : [this.#period]
  }

  /** The CPU time of all servers in these periods, in seconds. */
  get cpuTime(): number {
    return this.#starts.reduce((sum, { cpu }) => sum + cpu, this.#cpuTime)
  }

  /** Stops the servers with SIGTERM. */
  async stop(): Promise<void> {
    for (const server of this.#servers) await server.stop()
  }

  /** The highest resident size of a server, in bytes. */
  get peakMemory(): number {
    return this.#peakMemory
  }

  /** Kills the processes when the signal aborts. */
  disposeOnAbort(signal: AbortSignal): void {
    const end = (): void => void this.#closing.disposeAsync()
    signal.addEventListener('abort', end)
    this.#closing.defer(() => signal.removeEventListener('abort', end))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#closing.disposeAsync()
  }

  #cpu(): number {
    return this.#servers.reduce((sum, server) => sum + server.cpu(), 0)
  }

  /** The delay since the last scrape: each scrape resets it. */
  async #loopDelay(): Promise<readonly number[]> {
    if (this.kind !== 'tocsin') return []
    const delays: number[] = []
    for (const server of this.#servers) {
      const seconds = await server.metric('nodejs_eventloop_lag_p99_seconds').catch(() => undefined)
      if (seconds !== undefined && Number.isFinite(seconds)) delays.push(Math.max(0, seconds * 1000 - samplingInterval))
    }
    return delays
  }
}

/** The time on the clock of V8's profiles, in microseconds. */
function microseconds(): number {
  return Number(process.hrtime.bigint() / 1000n)
}
