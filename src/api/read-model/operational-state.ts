// Records what operators need for troubleshooting: the loaded configuration, the error if the last reload failed, and
// the quarantined data. The records come from events and are kept only in memory.

import type { PartStatus } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'

/** A configuration that the server refused to load. The server continues with the previous configuration. */
export interface RejectedConfig {
  readonly at: Instant
  readonly file: string
  /** The complete error report. It has the position of each problem and a hint. */
  readonly error: string
}

/**
 * A quarantined file, or quarantined rows of a file. `count` is the number of quarantines, and the other fields
 * describe the latest one.
 */
export interface QuarantinedData {
  readonly at: Instant
  readonly file: string
  readonly to: string
  readonly count: number
  readonly error: string
  readonly isTooLarge?: true
  /** How many rows of a damaged file were recovered. */
  readonly recoveredRows?: number
  /** Lists the recovered rows that are uncertain: each may be outdated, or may already have been deleted. */
  readonly uncertainRows?: string
}

export interface OperationalStatus {
  /** Undefined until the first configuration is loaded. */
  readonly loaded: { readonly at: Instant; readonly file: string; readonly warnings: readonly string[] } | undefined
  /** Undefined unless the last reload failed. */
  readonly refused: RejectedConfig | undefined
  readonly parts?: readonly PartStatus[]
  /** Why requests to Kubernetes fail. */
  readonly kubernetesProblem?: string | undefined
  readonly areResourcesMissing?: boolean
  /** The flag without which replicas may be unable to join. Undefined once one has joined. */
  readonly missingClusterFlag?: string | undefined
  /** Whether the disk does not respond. */
  readonly isStalled?: boolean
  readonly quarantined: readonly QuarantinedData[]
  /**
   * The last sign that the clocks of this server and of a client differ: a firing alert that had already ended when it
   * arrived. The clocks differ by `behind` or more.
   */
  readonly clockDifference: { readonly at: Instant; readonly behind: Duration } | undefined
}

export class OperationalState implements Disposable {
  readonly #unsubscribe: readonly (() => void)[]
  #state: OperationalStatus = { loaded: undefined, refused: undefined, quarantined: [], clockDifference: undefined }

  constructor({ clock, bus }: { readonly clock: Clock; readonly bus: EventBus }) {
    this.#unsubscribe = [
      bus.on('config loaded', ({ at, file, warnings, parts = [], isPartial }) => {
        const refused = isPartial ? this.#state.refused : undefined
        this.#state = { ...this.#state, loaded: { at, file, warnings }, parts, refused }
      }),
      bus.on('kubernetes state changed', ({ problem, areResourcesMissing }) => {
        this.#state = { ...this.#state, kubernetesProblem: problem, areResourcesMissing }
      }),
      bus.on('config refused', ({ at, file, error }) => {
        this.#state = { ...this.#state, refused: { at, file, error } }
      }),
      bus.on('alert received ended', ({ behind, isExtended }) => {
        if (isExtended) this.#state = { ...this.#state, clockDifference: { at: clock.now(), behind } }
      }),
      bus.on('cluster flag missing', ({ flag }) => {
        this.#state = { ...this.#state, missingClusterFlag: flag }
      }),
      bus.on('cluster changed', ({ change, isSelf }) => {
        if (change === 'joined' && !isSelf) this.#state = { ...this.#state, missingClusterFlag: undefined }
      }),
      bus.on('storage stalled', ({ isStalled }) => {
        this.#state = { ...this.#state, isStalled }
      }),
      bus.on('storage quarantined', ({ type: _, ...data }) => this.#addQuarantined({ at: clock.now(), ...data })),
    ]
  }

  get state(): OperationalStatus {
    return this.#state
  }

  [Symbol.dispose](): void {
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
  }

  /**
   * Adds quarantined data. There is one entry for each file and destination, because many rows of a file may be
   * damaged.
   */
  #addQuarantined(data: Omit<QuarantinedData, 'count'>): void {
    const isSame = ({ file, to }: QuarantinedData): boolean => file === data.file && to === data.to
    const { quarantined } = this.#state
    const count = (quarantined.find(isSame)?.count ?? 0) + 1
    this.#state = { ...this.#state, quarantined: [...quarantined.filter((each) => !isSame(each)), { ...data, count }] }
  }
}
