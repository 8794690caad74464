// The outputs that post events to a URL, as Alertmanager's eventrecorder/webhook.go does.

import PQueue from 'p-queue'
import type { WebhookOutputConfig } from '../../alerting/config/schema/event-recorder-schema.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { type Clock, type Timer, withDeadline } from '../../platform/event-loop/clock.ts'
import type { Network } from '../../platform/network/network.ts'
import {
  type EventOutput,
  type EventSchema,
  identifyOutput,
  maxCloseTime,
  type SerializedEvent,
} from './event-output.ts'

/** How many events can wait for their delivery. Further events are dropped. */
const maxWaiting = 1024

const maxBackoff: Duration = 30 * second

export interface WebhookOutputOptions {
  readonly config: WebhookOutputConfig
  readonly clock: Clock
  readonly network: Network
  readonly bus: EventBus
}

export class WebhookOutput implements EventOutput {
  readonly name: string
  readonly schema: EventSchema
  readonly #options: WebhookOutputOptions
  readonly #settings: WebhookSettings
  readonly #requests: PQueue
  /** The events of the next batch. Without `batch: true`, it is always empty. */
  #batch: SerializedEvent[] = []
  /** How many more bytes the next batch may have. */
  #roomInBatch = 0
  #batchTimer: Timer | undefined
  /** The number of events that have been accepted, but neither delivered nor given up. */
  #waiting = 0
  /** Aborted when `close` does not wait any longer. */
  readonly #deadline = new AbortController()

  constructor(options: WebhookOutputOptions) {
    const { config } = options
    this.#options = options
    this.#settings = settingsOf(config)
    // The path of a webhook's URL is often secret.
    const { name, schema } = identifyOutput('webhook', config.name, `webhook:${new URL(this.#settings.url).origin}`)
    this.name = name
    this.schema = schema
    this.#requests = new PQueue({ concurrency: this.#settings.workers })
  }

  async write(events: readonly SerializedEvent[]): Promise<readonly number[]> {
    for (const event of events) this.#accept(event)
    return events.map(({ json }) => Buffer.byteLength(json))
  }

  async close(): Promise<void> {
    const { clock, network } = this.#options
    this.#sendBatch()
    const timer = clock.at(clock.now() + maxCloseTime, () => this.#deadline.abort(new Error('the server stops')))
    await this.#requests.onIdle()
    timer.cancel()
    await network.release?.(this)
  }

  #accept(event: SerializedEvent): void {
    if (this.#waiting >= maxWaiting) {
      this.#options.bus.emit({ type: 'event dropped', eventType: event.type, output: this.name })
      return
    }
    this.#waiting++
    const { batch } = this.#settings
    if (batch === undefined) this.#enqueue(event.json, 1)
    else this.#addToBatch(event, batch)
  }

  #addToBatch(event: SerializedEvent, { maxEvents, maxBytes, flushInterval }: BatchSettings): void {
    const { clock } = this.#options
    const size = Buffer.byteLength(event.json) + ','.length
    // An event that is larger than the limit is posted alone.
    if (size > this.#roomInBatch) this.#sendBatch()
    if (this.#batch.length === 0) {
      this.#roomInBatch = maxBytes
      this.#batchTimer = clock.at(clock.now() + flushInterval, () => this.#sendBatch())
    }
    this.#batch.push(event)
    this.#roomInBatch -= size
    if (this.#roomInBatch <= 0 || this.#batch.length >= maxEvents) this.#sendBatch()
  }

  #sendBatch(): void {
    this.#batchTimer?.cancel()
    this.#batchTimer = undefined
    if (this.#batch.length === 0) return
    this.#enqueue(`[${this.#batch.map(({ json }) => json).join(',')}]`, this.#batch.length)
    this.#batch = []
  }

  #enqueue(body: string, events: number): void {
    void this.#requests.add(async () => {
      const error = await this.#deliver(body)
      this.#waiting -= events
      if (error !== undefined) this.#options.bus.emit({ type: 'event output failed', output: this.name, error })
    })
  }

  /** Posts a body until it is accepted or has failed too often. Resolves with the last error, or with undefined. */
  async #deliver(body: string): Promise<string | undefined> {
    const { maxAttempts, backoff } = this.#settings
    for (let attempt = 1; ; attempt++) {
      const error = await this.#post(body)
      if (error === undefined || attempt >= maxAttempts) return error
      await this.#pause(Math.min(backoff * 2 ** (attempt - 1), maxBackoff))
      if (this.#deadline.signal.aborted) return error
    }
  }

  async #post(body: string): Promise<string | undefined> {
    const { config, clock, network } = this.#options
    const { url, timeout } = this.#settings
    const request = { method: 'POST', url, headers: { 'Content-Type': 'application/json' }, body } as const
    const { status, ...response } = await withDeadline(clock, timeout, `no response within ${timeout} ms`, (signal) =>
      network.request(request, {
        owner: this,
        http: config.httpConfig,
        signal: AbortSignal.any([signal, this.#deadline.signal]),
      }),
    )
    if (status === undefined) return 'error' in response ? response.error : 'no response'
    return status >= 200 && status < 300 ? undefined : `the webhook responded with status ${status}`
  }

  /** Resolves after `duration`, or when `close` does not wait any longer. */
  #pause(duration: Duration): Promise<void> {
    const { clock } = this.#options
    const { signal } = this.#deadline
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel()
        signal.removeEventListener('abort', finish)
        resolve()
      }
      const timer = clock.at(clock.now() + duration, finish)
      signal.addEventListener('abort', finish)
    })
  }
}

interface BatchSettings {
  readonly maxEvents: number
  readonly maxBytes: number
  readonly flushInterval: Duration
}

interface WebhookSettings {
  readonly url: string
  readonly timeout: Duration
  readonly workers: number
  readonly maxAttempts: number
  readonly backoff: Duration
  /** Undefined if each event is posted alone. */
  readonly batch: BatchSettings | undefined
}

/** Returns the settings of an output with Alertmanager's defaults. */
function settingsOf(config: WebhookOutputConfig): WebhookSettings {
  return {
    url: config.url?.reveal() ?? '',
    timeout: config.timeout || 10 * second,
    workers: positive(config.workers) ?? 4,
    maxAttempts: positive(config.maxRetries) ?? 3,
    backoff: config.retryBackoff || 0.5 * second,
    batch: config.batch
      ? {
          maxEvents: config.batchMaxEvents || 100,
          maxBytes: config.batchMaxBytes || 1024 * 1024,
          flushInterval: config.batchFlushInterval || 0.1 * second,
        }
      : undefined,
  }
}

function positive(value: number): number | undefined {
  return value > 0 ? value : undefined
}
