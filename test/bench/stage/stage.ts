// The servers and sinks of one round of a scenario, in a folder of its own. Disposing of the stage removes all of them.

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RouterKind } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import type { Form } from '../scenario.ts'
import { type Server, startServer } from './server.ts'
import { openSink, type Sink } from './sink.ts'

/** How to start a server. */
export interface Start {
  /** The text of its configuration file. */
  readonly configuration: string
  readonly flags?: readonly string[]
  /** In place of the command of the stage. */
  readonly program?: readonly string[]
}

export interface StageOptions {
  readonly kind: RouterKind
  readonly form: Form
  /** The command that starts a server of this kind. */
  readonly program: readonly string[]
  /** Shows how far a long scenario has come. */
  readonly progress?: (line: string) => void
}

/** The lag that Tocsin reports for an idle event loop, in milliseconds. Stalls below 100 ms can be missed. */
const idleLag = 10

export class Stage implements AsyncDisposable {
  readonly kind: RouterKind
  readonly form: Form
  readonly program: readonly string[]
  readonly progress: (line: string) => void
  /** The 99th percentiles of the delay of Tocsin's event loop in milliseconds, for each server and measured period. */
  readonly loopDelays: number[] = []
  readonly #closing = new AsyncDisposableStack()
  readonly #servers: Server[] = []
  #folder: string | undefined
  #directories = 0
  #peakMemory = 0

  constructor({ kind, form, program, progress = () => {} }: StageOptions) {
    this.kind = kind
    this.form = form
    this.program = program
    this.progress = progress
  }

  /** Starts a server. With the `directory` of an earlier one, it has the data of that one. */
  async start(
    { configuration, flags = [], program = this.program }: Start,
    directory = `${this.#directories++}`,
  ): Promise<Server> {
    const { configFile, path } = await this.files(configuration, directory)
    const server = await startServer(this.kind, {
      configFile,
      directory: path,
      flags,
      program,
      idleShare: 0.05,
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
  }

  /**
   * Records the delay of the event loop since the last call. Call it before a pause too, since idle turns would hide
   * the delay.
   */
  async endMeasuring(): Promise<void> {
    this.#peakMemory = Math.max(this.#peakMemory, ...this.#servers.map((server) => server.memory().peak))
    this.loopDelays.push(...(await this.#loopDelay()))
  }

  /** The servers that were started, oldest first. */
  get servers(): readonly Server[] {
    return this.#servers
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

  /** The delay since the last scrape: each scrape resets it. */
  async #loopDelay(): Promise<readonly number[]> {
    if (this.kind !== 'tocsin') return []
    const delays: number[] = []
    for (const server of this.#servers) {
      const seconds = await server.metric('nodejs_eventloop_lag_p99_seconds').catch(() => undefined)
      if (seconds !== undefined && Number.isFinite(seconds)) delays.push(Math.max(0, seconds * 1000 - idleLag))
    }
    return delays
  }
}
