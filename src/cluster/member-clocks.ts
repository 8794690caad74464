// Compares this instance's clock with those of the other instances. An implementation of the Cluster port (cluster.ts)
// exchanges the times.

import type { EventBus } from '../model/events/event-bus.ts'
import { type Duration, type Instant, second } from '../model/time/instant.ts'
import type { Clock } from '../platform/event-loop/clock.ts'

/** Clocks that differ by less than this count as equal. */
const tolerance: Duration = 2 * second

/** How many of the last comparisons with an instance are remembered. */
const maxComparisons = 6

export interface MemberClocksOptions {
  readonly clock: Clock
  readonly bus: EventBus
  /**
   * Called with the correction for this instance's clock: 0 if the clock is correct, undefined if there is no clock
   * left to compare with.
   */
  readonly correctClock: (by: Duration | undefined) => void
}

export class MemberClocks {
  readonly #options: MemberClocksOptions
  /** By how much the clock of each other instance seemed to be ahead, in the last few comparisons. */
  readonly #differences = new Map<string, Duration[]>()
  #isReported = false

  constructor(options: MemberClocksOptions) {
    this.#options = options
    options.clock.onStep((by) => {
      for (const differences of this.#differences.values()) {
        for (const [index, difference] of differences.entries()) differences[index] = difference - by
      }
    })
  }

  /** Call this method when another instance has sent the time of its clock. */
  received(name: string, sentAt: Instant): void {
    const differences = this.#differences.getOrInsert(name, [])
    differences.push(sentAt - this.#options.clock.now())
    if (differences.length > maxComparisons) differences.shift()
    this.#changed()
  }

  /** Call this method when an instance has left. */
  forget(name: string): void {
    if (this.#differences.delete(name)) this.#changed()
  }

  /** How far the clock of another instance is ahead of this instance's. Undefined if it has not sent its time. */
  offsetOf(name: string): Duration | undefined {
    const differences = this.#differences.get(name)
    // A message takes time to arrive, which makes the sender's clock seem to be behind. The greatest difference comes
    // from the fastest message, so it is the most accurate one.
    return differences && Math.max(...differences)
  }

  /**
   * How far the clocks of the other instances are ahead of this instance's: the median. If there are two middle values,
   * the one closer to 0 counts. So among three instances, a single wrong clock has no effect on the other two.
   */
  get offset(): Duration {
    const offsets = [...this.#differences.keys()].map((name) => this.offsetOf(name) ?? 0).sort((a, b) => a - b)
    const middle = (offsets.length - 1) / 2
    const lower = offsets[Math.floor(middle)] ?? 0
    const upper = offsets[Math.ceil(middle)] ?? 0
    return Math.abs(lower) < Math.abs(upper) ? lower : upper
  }

  #changed(): void {
    const { offset } = this
    const isWrong = Math.abs(offset) >= tolerance
    const others = this.#differences.size
    // If only one other clock differs, no one can know which of the two is wrong. An earlier correction then stays in
    // force.
    if (!isWrong || others > 1) this.#options.correctClock(others === 0 ? undefined : isWrong ? offset : 0)
    if (isWrong === this.#isReported) return
    this.#isReported = isWrong
    this.#options.bus.emit({ type: 'cluster clocks compared', offset, isWrong })
  }
}
