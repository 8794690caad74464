// Remembers for a while that Tocsin has hit a bug of its own. Such a bug can stop notifications without any failed
// attempt, so nothing else would report it.

import { bugWindow } from '../../model/conditions.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import type { Services } from '../feature.ts'

export class RecentBugs implements Disposable {
  /** Where the last bug occurred. Undefined if there was none within `bugWindow`. */
  latest: string | undefined
  readonly #services: Pick<Services, 'bus' | 'clock'>
  readonly #stopListening: () => void
  #timer: Timer | undefined

  constructor(services: Pick<Services, 'bus' | 'clock'>) {
    this.#services = services
    this.#stopListening = services.bus.listen({
      'assertion failed': ({ claim }) => this.#occurred(`assertion failed: ${claim}`),
      'bug reported': ({ where, stack }) => this.#occurred(`${where}: ${stack.split('\n', 2).join(' ')}`),
    })
  }

  [Symbol.dispose](): void {
    this.#stopListening()
    this.#timer?.cancel()
  }

  #occurred(description: string): void {
    const { bus, clock } = this.#services
    const isFirst = this.latest === undefined
    this.latest = description
    this.#timer?.cancel()
    this.#timer = clock.at(clock.now() + bugWindow, () => {
      this.latest = undefined
      bus.emit({ type: 'problems changed' })
    })
    // A bug in a listener of this event must not cause the event again.
    if (isFirst) bus.emit({ type: 'problems changed' })
  }
}
