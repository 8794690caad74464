// The metrics that /metrics returns: Alertmanager's, with the same names and labels, and a few of our own. Counters
// listen to the event bus. Gauges read the current state at each scrape.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { BuildInfo } from '../version.ts'
import { formatMetrics, type Metric, type MetricGroup } from './exposition.ts'
import { gauge } from './instruments.ts'

interface Exposition {
  readonly contentType: string
  readonly body: string
}

export class MetricRegistry implements Disposable {
  readonly #bus: EventBus
  readonly #metrics: Metric[] = []
  readonly #listening = new DisposableStack()
  readonly #formatProcessMetrics: () => Promise<string>
  /** All clients that ask while the metrics are being formatted receive the same text. */
  #formatting: Promise<Exposition> | undefined

  /**
   * @param hasProcessMetrics true to include the process_* and nodejs_* metrics. Only one caller per process may set
   * it.
   */
  constructor(bus: EventBus, build: BuildInfo, hasProcessMetrics: boolean) {
    this.#bus = bus
    this.#formatProcessMetrics = hasProcessMetrics ? loadAtFirstScrape() : async () => ''
    this.add({ metrics: buildInfo(build) })
  }

  /** All metrics, except those of the process. */
  get all(): readonly Metric[] {
    return this.#metrics
  }

  /** Starts to count events for these metrics. Earlier events are not counted. */
  add(...groups: readonly MetricGroup[]): void {
    this.#metrics.push(...groups.flatMap(({ metrics }) => metrics))
    for (const { counts } of groups) this.#listening.defer(this.#bus.listen(counts))
  }

  /**
   * Returns all metrics in the text format 0.0.4. Like Alertmanager, it does so even if the client requests another
   * text format.
   */
  expose(): Promise<Exposition> {
    this.#formatting ??= this.#format().finally(() => {
      this.#formatting = undefined
    })
    return this.#formatting
  }

  /** Stops listening to the bus. */
  [Symbol.dispose](): void {
    this.#listening.dispose()
  }

  async #format(): Promise<Exposition> {
    const body = (await formatMetrics(this.#metrics)) + (await this.#formatProcessMetrics())
    return { contentType: 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores', body }
  }
}

function loadAtFirstScrape(): () => Promise<string> {
  let loading: Promise<() => Promise<string>> | undefined
  return async () => {
    loading ??= import('./process-metrics.ts').then(({ observeProcess }) => observeProcess())
    return (await loading)()
  }
}

function buildInfo({ version, compatibleWith, runtime, os, architecture }: BuildInfo): readonly Metric[] {
  return [
    // Clients such as karma read Alertmanager's version from this metric, so `version` is the version that Tocsin is
    // compatible with.
    gauge({
      name: 'alertmanager_build_info',
      help: "A metric with a constant '1' value labeled by the version of the Alertmanager that this program is compatible with, and by what it runs on.",
      read: () => [
        {
          labels: {
            branch: '',
            goarch: architecture,
            goos: os,
            goversion: runtime,
            revision: '',
            tags: '',
            version: compatibleWith,
          },
          value: 1,
        },
      ],
    }),
    gauge({
      name: 'tocsin_build_info',
      help: "A metric with a constant '1' value labeled by the version of Tocsin and of Node.js.",
      read: () => [{ labels: { version, runtime }, value: 1 }],
    }),
  ]
}
