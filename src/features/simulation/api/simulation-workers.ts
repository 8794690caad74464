// Checks and simulates uploaded configurations in child processes, with limits for their time and memory. A
// configuration can be as expensive as its author wants, so the server only supplies the history. The processes run
// src/simulation-worker.ts.

import type { AcknowledgementStore } from '../../../alerting/acknowledgements/acknowledgement-store.ts'
import type { Config, FileText } from '../../../alerting/config/config.ts'
import type { Environment } from '../../../alerting/config/environment-variables.ts'
import { writeSnapshot } from '../../../alerting/config/parts/part-snapshots.ts'
import type { ApiDeps } from '../../../api/api-deps.ts'
import type { EntryConfig } from '../../../integrations/entry-members.ts'
import type { Acknowledgement } from '../../../model/acknowledgement.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import type { MatcherMode } from '../../../model/matchers/matcher-parser.ts'
import { scheduleOf } from '../../../model/silence-annotations.ts'
import { type Duration, type Instant, minute, second } from '../../../model/time/instant.ts'
import type { WorkerPool } from '../../../platform/event-loop/workers/worker-pool.ts'
import type { CallBack } from '../../../platform/event-loop/workers/worker-protocol.ts'
import { type CloneableConfig, toCloneableConfig } from '../../../platform/network/cloneable-config.ts'
import type { WireHistoryEntry } from '../../history/schema.ts'
import type { HistoryReader } from '../../history/searchable-history.ts'
import type { WirePreview } from '../preview/schema.ts'
import type { Baseline, WireConfigCheck, WireSimulation, WireSimulationProgress } from '../schema.ts'
import { processPool } from './worker-process.ts'

const maxCheckTime: Duration = 30 * second

/**
 * After this time, a replay ends with what it has found. A process that has not answered a minute after its last replay
 * should have ended is terminated.
 */
const maxSimulationTime: Duration = 5 * minute

/** How many alerts and silences are copied to a process at once. */
const itemsPerCall = 500

export interface SimulationRequest {
  /** The text of the configuration. */
  readonly text: string
  readonly from: Instant
  readonly to: Instant
  readonly baseline: Baseline
}

/** An uploaded configuration, and all that it may use of the server. */
export interface Upload {
  readonly text: string
  readonly mode: MatcherMode
  /** Whether the server replaces `${NAME}`. Its variables' values are not available, because they may be secret. */
  readonly expandsEnvironment: boolean
  /**
   * The variables that the configuration in force uses outside its secrets. Never set for a text that someone has
   * uploaded.
   */
  readonly variables?: Environment
  /** The path of the configuration in force, its patterns of template files, and the templates that it has loaded. */
  readonly loaded: Pick<Config, 'file' | 'templates'> & Pick<Config['templateSet'], 'sources'>
  /** The overlay in force, without its secrets. It applies to the upload, too. */
  readonly overlay?: FileText | undefined
  /** The configuration in force with its parts, and without secrets. */
  readonly snapshot?: string
}

/** What to preview. */
export interface PreviewQuery {
  readonly receiver: string
  readonly matchers: string
}

/**
 * The options of the integrations in force. The text without secrets lacks the templates among them, such as a
 * webhook's `body`.
 */
type OptionsInForce = CloneableConfig<Pick<Config, 'expandedValues'> & { readonly options: readonly EntryConfig[] }>

/** The jobs of the processes. */
export type SimulationJobs = {
  checkUpload(upload: Upload): Promise<WireConfigCheck>
  previewUpload(
    input: Upload &
      PreviewQuery & {
        readonly externalURL: string
        readonly now: Instant
        readonly inForce: OptionsInForce | undefined
      },
    callBack: CallBack,
  ): Promise<WirePreview>
  simulateUpload(
    input: Upload &
      Omit<SimulationRequest, 'text'> & {
        readonly running: Upload
        /** See `Config.original`. */
        readonly printed: string
        readonly timeout: Duration
        readonly isClustered: boolean
      },
    callBack: CallBack,
  ): Promise<WireSimulation>
}

/** What a job asks of the server. */
export interface ServerCalls<Message> extends Pick<HistoryReader, 'search' | 'scan' | 'lookUp'> {
  /** Returns the next alerts and silences, and at last an empty list. The call after that begins again. */
  current(): Promise<readonly CurrentItem[]>
  send(message: Message): Promise<void>
}

/** A firing alert or a silence that a server has now. It may be older than the history. */
export type CurrentItem = Pick<
  WireHistoryEntry,
  'alerts' | 'annotations' | 'silence' | 'matchers' | 'startsAt' | 'endsAt' | 'createdBy' | 'comment' | 'schedule'
> & { readonly generatorURL?: string | undefined; readonly acknowledgement?: Acknowledgement | undefined }

export interface SimulationWorkersOptions
  extends Pick<ApiDeps, 'clock' | 'alerts' | 'silences'>,
    Pick<Upload, 'mode' | 'expandsEnvironment'> {
  readonly acknowledgements: Pick<AcknowledgementStore, 'find'>
  readonly history: HistoryReader | undefined
  readonly config: () => Config
  readonly externalURL: () => string
  readonly isClustered: () => boolean
}

/**
 * `check`, `preview` and `simulate` reject if too many others are running, if they exceed their time or memory, and
 * when `signal` aborts.
 */
export class SimulationWorkers implements AsyncDisposable {
  readonly #options: SimulationWorkersOptions
  /** Checks have a process of their own, so that the editor works during a simulation. */
  readonly #checks: WorkerPool<SimulationJobs>
  readonly #simulations: WorkerPool<SimulationJobs>

  constructor(options: SimulationWorkersOptions) {
    this.#options = options
    this.#checks = processPool({ clock: options.clock, maxWaiting: 8, maxHeap: 256, memoryShare: 1 / 8 })
    this.#simulations = processPool({ clock: options.clock, maxWaiting: 0, maxHeap: 512, memoryShare: 1 / 4 })
  }

  check(text: string, signal: AbortSignal): Promise<WireConfigCheck> {
    return this.#checks.run('checkUpload', this.#upload(text), { signal, maxCpuTime: maxCheckTime })
  }

  /**
   * Also rejects if the configuration is invalid, or lacks the receiver.
   * @param text undefined for the configuration in force. An upload gets none of its secrets
   */
  preview(query: PreviewQuery, text: string | undefined, signal: AbortSignal): Promise<WirePreview> {
    const { config, externalURL, clock } = this.#options
    const { receivers, expandedValues, textWithoutSecrets } = config()
    const options =
      receivers.find(({ name }) => name === query.receiver)?.integrations.map((entry) => entry.config) ?? []
    const inForce = text === undefined ? toCloneableConfig({ options, expandedValues }) : undefined
    const input = {
      ...query,
      ...this.#upload(text ?? textWithoutSecrets()),
      externalURL: externalURL(),
      now: clock.now(),
      inForce,
    }
    return this.#checks.run('previewUpload', input, { signal, onCall: this.answerCalls(), maxCpuTime: maxCheckTime })
  }

  /** Also rejects if the configuration is invalid. */
  simulate(
    { text, ...request }: SimulationRequest,
    signal: AbortSignal,
    onProgress: (progress: WireSimulationProgress) => void,
  ): Promise<WireSimulation> {
    const { isClustered, config } = this.#options
    const running = this.inForce({ prefersDefaults: true })
    const input = {
      ...request,
      ...this.#upload(text),
      running,
      printed: config().original(),
      timeout: maxSimulationTime,
      isClustered: isClustered(),
    }
    return this.#simulations.run('simulateUpload', input, {
      signal,
      onCall: this.answerCalls(onProgress),
      maxTime: (request.baseline === 'running' ? 2 : 1) * maxSimulationTime + minute,
      isLarge: true,
    })
  }

  /**
   * What a process needs to replay the configuration in force.
   * @param options.prefersDefaults makes `${WAIT:-30s}` mean 30s, as in an upload, so that an unchanged copy is equal
   */
  inForce({ prefersDefaults = false } = {}): Upload {
    const upload = this.#upload(this.#options.config().textWithoutSecrets())
    const isUsed = (name: string): boolean =>
      [upload.snapshot, upload.overlay?.text].some((text) => text?.includes(`\${${name}${prefersDefaults ? '}' : ''}`))
    const variables = Object.entries(upload.expandsEnvironment ? process.env : {}).filter(([name]) => isUsed(name))
    return { ...upload, variables: Object.fromEntries(variables) }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#checks[Symbol.asyncDispose](), this.#simulations[Symbol.asyncDispose]()])
  }

  /** Returns the function that answers the calls of one job. Without a history, a search finds nothing. */
  answerCalls<Message>(onMessage?: (message: Message) => void): CallBack {
    let pages = this.#currentPages()
    const calls: Partial<ServerCalls<Message>> = {
      ...(this.#options.history ?? { search: async () => ({ entries: [] }) }),
      current: async () => {
        const page = pages.next().value ?? []
        if (page.length === 0) pages = this.#currentPages()
        return page
      },
      send: async (message) => onMessage?.(message),
    }
    return async (call) => {
      const { name, input } = call as { name: keyof typeof calls; input: never } // The job passes what that function takes.
      return calls[name]?.(input)
    }
  }

  #upload(text: string): Upload {
    const { config, mode, expandsEnvironment } = this.#options
    const { file, templates, templateSet, overlay } = config()
    return {
      text,
      mode,
      expandsEnvironment,
      overlay: overlay && { file: overlay.file, text: overlay.textWithoutSecrets() },
      snapshot: writeSnapshot(config()),
      loaded: { file, templates, sources: templateSet.sources },
    }
  }

  *#currentPages(): Generator<readonly CurrentItem[], undefined> {
    const { alerts, silences, clock } = this.#options
    const now = clock.now()
    const page: CurrentItem[] = []
    for (const alert of alerts.all()) {
      if (isResolvedAt(alert, now)) continue
      const { labels, annotations, startsAt, generatorURL } = alert
      page.push({
        alerts: [{ fingerprint: labels.fingerprint, labels: labels.toJSON() }],
        annotations: annotations.toJSON(),
        startsAt: startsAt.text,
        generatorURL,
        acknowledgement: this.#options.acknowledgements.find(labels.fingerprint),
      })
      if (page.length === itemsPerCall) yield page.splice(0)
    }
    for (const silence of silences.list()) {
      const { id, matchers, startsAt, endsAt, createdBy, comment } = silence
      const schedule = scheduleOf(silence)
      page.push({
        alerts: [],
        silence: id,
        matchers: matchers.map(String),
        startsAt: startsAt.text,
        endsAt: endsAt.text,
        createdBy,
        comment,
        ...(schedule !== undefined && { schedule }),
      })
      if (page.length === itemsPerCall) yield page.splice(0)
    }
    yield page
  }
}
