// Alertmanager's event recorder (eventrecorder/recorder.go): writes what happens to alerts, silences and notifications
// to files, webhooks, Kafka or the standard output. It listens to the event bus. Nothing waits for the recorder: when
// its outputs are too slow, it drops events.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { camelCase } from '../../platform/schema/fields/object.ts'
import { integerText, message, timestampText } from './event-message.ts'
import type { EventOutput, EventSchema, SerializedEvent } from './event-output.ts'
import { type EventSources, observeEvents, type RecordedEvent } from './observe-events.ts'

/** How many events can wait to be written. Further events are dropped. As in Alertmanager. */
const maxWaiting = 8192

/** How many events are passed to the outputs at once. */
const maxBatch = 500

export interface EventRecorderOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  /** The host name, which identifies this instance in its events. */
  readonly instance: string
  /** Returns the position of this instance among the instances of its cluster, from 0. */
  readonly clusterPosition: () => number
  readonly sources: EventSources
  /** Describes this program, for the event that the recorder writes when the program starts. */
  readonly build: { readonly version: string; readonly context: string }
}

interface WaitingEvent extends RecordedEvent {
  readonly at: Instant
  readonly clusterPosition: number
}

/**
 * Writes the events of the bus to the outputs of the configuration. Before the first call of `setOutputs`, the events
 * wait.
 */
export class EventRecorder implements AsyncDisposable {
  readonly #options: EventRecorderOptions
  readonly #unsubscribe: () => void
  #outputs: readonly EventOutput[] | undefined
  readonly #closing = new Set<Promise<void>>()
  #waiting: WaitingEvent[] = []
  /** Resolves when all waiting events are written. Undefined when none are being written. */
  #writing: Promise<void> | undefined

  constructor(options: EventRecorderOptions) {
    this.#options = options
    const { bus, sources, build } = options
    this.#unsubscribe = observeEvents(bus, sources, (event) => this.#record(event))
    this.#record({
      type: 'alertmanager_startup_event',
      describe: () => message({ version: build.version, buildContext: build.context }),
    })
  }

  /** How many events wait to be written. */
  get waiting(): number {
    return this.#waiting.length
  }

  /**
   * Replaces the outputs. The previous ones deliver the events that they have accepted. Without outputs, events are
   * discarded.
   */
  setOutputs(outputs: readonly EventOutput[]): void {
    for (const replaced of this.#outputs ?? []) {
      const closing = replaced.close().finally(() => this.#closing.delete(closing))
      this.#closing.add(closing)
    }
    this.#outputs = outputs
    this.#writing ??= this.#write()
  }

  /** Writes the waiting events and the event of the shutdown, and closes the outputs. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#unsubscribe()
    this.#record({ type: 'alertmanager_shutdown_event', describe: () => ({}) })
    await this.#writing
    this.setOutputs([])
    await Promise.all(this.#closing)
  }

  #record(event: RecordedEvent): void {
    if (this.#outputs?.length === 0) return
    const { clock, bus, clusterPosition } = this.#options
    if (this.#waiting.length >= maxWaiting) {
      bus.emit({ type: 'event dropped', eventType: event.type })
      return
    }
    this.#waiting.push({ ...event, at: clock.now(), clusterPosition: clusterPosition() })
    if (this.#outputs !== undefined) this.#writing ??= this.#write()
  }

  async #write(): Promise<void> {
    const budget = this.#options.scheduler.startJob()
    // The events of one event loop iteration are written together.
    await budget.yield()
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, maxBatch)
      // A reload may replace the outputs meanwhile, and the new ones may need another schema.
      const serialized = new Map<EventSchema, readonly SerializedEvent[]>()
      for (
        let schema = this.#missingSchema(serialized);
        schema !== undefined;
        schema = this.#missingSchema(serialized)
      ) {
        const events: SerializedEvent[] = []
        for (const event of batch) {
          events.push({ type: event.type, json: this.#serialize(event, schema) })
          if (budget.countItem()) await budget.yield()
        }
        serialized.set(schema, events)
      }
      await Promise.all(
        (this.#outputs ?? []).map((output) => this.#writeTo(output, serialized.get(output.schema) ?? [])),
      )
    }
    this.#writing = undefined
  }

  #missingSchema(serialized: ReadonlyMap<EventSchema, unknown>): EventSchema | undefined {
    return this.#outputs?.find(({ schema }) => !serialized.has(schema))?.schema
  }

  async #writeTo(output: EventOutput, events: readonly SerializedEvent[]): Promise<void> {
    const { bus } = this.#options
    let sizes: readonly number[] = []
    try {
      sizes = await output.write(events)
    } catch (error) {
      bus.emit({ type: 'event output failed', output: output.name, error: reportIfBug(error, 'event recorder') })
    }
    for (const [index, { type }] of events.entries()) {
      bus.emit({ type: 'event recorded', eventType: type, output: output.name, bytes: sizes[index] })
    }
  }

  #serialize({ type, at, clusterPosition, describe }: WaitingEvent, schema: EventSchema): string {
    return JSON.stringify(
      message({
        '@timestamp': timestampText(timestampOf(at)),
        instance: this.#options.instance,
        data: { [camelCase(type)]: describe(schema) },
        clusterPosition: schema === 'v1' ? clusterPosition : integerText(clusterPosition),
      }),
    )
  }
}
