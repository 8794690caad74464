// Checks and simulates uploaded configurations in child processes, with limits for their time and memory. A configuration can be as expensive as
// its author wants, so the server only supplies the history. The processes run src/simulation-worker.ts.

import { WorkerPool, type WorkerPoolOptions } from '../../../event-loop/workers/worker-pool.ts'
import type { CallBack } from '../../../event-loop/workers/worker-protocol.ts'
import type { HistoryQuery } from '../../../history/history-entry.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import type { MatcherMode } from '../../../model/matchers/matcher-parser.ts'
import { type Duration, minute, second } from '../../../model/time/instant.ts'
import { simulationWorkerFile } from '../../../package-files.ts'
import type { ApiDeps } from '../../api-deps.ts'
import type { WireHistoryEntry } from '../schema.ts'
import type { WireConfigCheck, WireSimulation, WireSimulationProgress } from './schema.ts'
import type { SimulationRequest, Simulator } from './simulator.ts'
import { WorkerProcess } from './worker-process.ts'

const maxCheckTime: Duration = 30 * second

/** After this time, a simulation ends with what it has found. A process that has not answered a minute later is terminated. */
const maxSimulationTime: Duration = 5 * minute

/** How many alerts and silences are copied to a process at once. */
const itemsPerCall = 500

/** What is needed of the configuration in force. */
interface LoadedConfig {
  readonly file: string
  readonly templates: readonly string[]
  readonly templateSet: { readonly sources: readonly { readonly name: string; readonly text: string }[] }
  textWithoutSecrets(): string
}

/** An uploaded configuration, and all that it may use of the server. */
export interface Upload {
  readonly text: string
  readonly mode: MatcherMode
  /** Whether the server replaces `${NAME}`. The values of its variables are not available, because they may be secret. */
  readonly expandsEnvironment: boolean
  /** The path of the configuration in force, its patterns of template files, and the templates that it has loaded. */
  readonly loaded: Pick<LoadedConfig, 'file' | 'templates'> & LoadedConfig['templateSet']
  /** The configuration in force with its parts, and without secrets. */
  readonly snapshot?: string
}

/** The jobs of the processes. */
export type SimulationJobs = {
  checkUpload(upload: Upload): Promise<WireConfigCheck>
  simulateUpload(
    input: Upload & SimulationRequest & { readonly timeout: Duration; readonly isClustered: boolean },
    callBack: CallBack,
  ): Promise<WireSimulation>
}

/** What a simulation asks of the server. `current` returns the next alerts and silences of the server, and at last an empty list. */
export type SimulationCall =
  | { readonly type: 'search'; readonly query: HistoryQuery }
  | { readonly type: 'current' }
  | { readonly type: 'progress'; readonly progress: WireSimulationProgress }

/** A firing alert or a silence that a server has now. It may be older than the history. */
export type CurrentItem = Pick<
  WireHistoryEntry,
  'alerts' | 'annotations' | 'silence' | 'matchers' | 'startsAt' | 'endsAt'
>

export interface SimulationWorkersOptions
  extends Pick<ApiDeps, 'clock' | 'alerts' | 'silences' | 'history'>,
    Pick<Upload, 'mode' | 'expandsEnvironment'> {
  readonly config: () => LoadedConfig
  readonly snapshot: () => string
  readonly isClustered: () => boolean
}

export class SimulationWorkers implements Simulator, AsyncDisposable {
  readonly #options: SimulationWorkersOptions
  /** Checks have a process of their own, so that the editor works during a simulation. */
  readonly #checks: WorkerPool<SimulationJobs>
  readonly #simulations: WorkerPool<SimulationJobs>

  constructor(options: SimulationWorkersOptions) {
    this.#options = options
    const pool: WorkerPoolOptions = {
      clock: options.clock,
      file: simulationWorkerFile,
      startWorker: (file, maxHeap) => new WorkerProcess(file, maxHeap),
    }
    // In a container, the heaps must run out before its memory does.
    const memory = (process.constrainedMemory() || Number.POSITIVE_INFINITY) / 2 ** 20
    this.#checks = new WorkerPool({ ...pool, maxWaiting: 8, maxHeap: Math.min(256, memory / 8) })
    this.#simulations = new WorkerPool({ ...pool, maxWaiting: 0, maxHeap: Math.min(512, memory / 4) })
  }

  configText(): string {
    return this.#options.config().textWithoutSecrets()
  }

  check(text: string, signal: AbortSignal): Promise<WireConfigCheck> {
    return this.#checks.run('checkUpload', this.#upload(text), { signal, maxTime: maxCheckTime })
  }

  simulate(...[request, signal, onProgress]: Parameters<Simulator['simulate']>): Promise<WireSimulation> {
    const { history, isClustered } = this.#options
    const current = this.#currentPages()
    const onCall: CallBack = async (message) => {
      const call = message as SimulationCall // Only `simulateUpload` makes calls.
      if (call.type === 'progress') return onProgress(call.progress)
      return call.type === 'current' ? (current.next().value ?? []) : history?.search(call.query)
    }
    const input = { ...request, ...this.#upload(request.text), timeout: maxSimulationTime, isClustered: isClustered() }
    return this.#simulations.run('simulateUpload', input, {
      signal,
      onCall,
      maxTime: maxSimulationTime + minute,
      isLarge: true,
    })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#checks[Symbol.asyncDispose](), this.#simulations[Symbol.asyncDispose]()])
  }

  #upload(text: string): Upload {
    const { config, mode, expandsEnvironment, snapshot } = this.#options
    const { file, templates, templateSet } = config()
    return {
      text,
      mode,
      expandsEnvironment,
      snapshot: snapshot(),
      loaded: { file, templates, sources: templateSet.sources },
    }
  }

  *#currentPages(): Generator<readonly CurrentItem[], undefined> {
    const { alerts, silences, clock } = this.#options
    const now = clock.now()
    const page: CurrentItem[] = []
    for (const alert of alerts.all()) {
      if (isResolvedAt(alert, now)) continue
      const { labels, annotations, startsAt } = alert
      page.push({
        alerts: [{ fingerprint: labels.fingerprint, labels: labels.toJSON() }],
        annotations: annotations.toJSON(),
        startsAt: startsAt.text,
      })
      if (page.length === itemsPerCall) yield page.splice(0)
    }
    for (const { id, matchers, startsAt, endsAt } of silences.list()) {
      page.push({
        alerts: [],
        silence: id,
        matchers: matchers.map(String),
        startsAt: startsAt.text,
        endsAt: endsAt.text,
      })
      if (page.length === itemsPerCall) yield page.splice(0)
    }
    yield page
  }
}
