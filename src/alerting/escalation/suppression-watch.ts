// Detects when a silence or an inhibition begins or stops applying. A group checks its suppressions only at a flush,
// which is too late for a step that is due between flushes.

import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { EscalationSources } from './escalation-sources.ts'

/**
 * The shortest time between two checks. A check that finds a change causes an evaluation of all escalating groups,
 * which is expensive.
 */
const minPause: Duration = second

export interface WatchSources extends Pick<EscalationSources, 'clock' | 'bus' | 'current' | 'silences'> {
  readonly alerts: Pick<AlertStore, 'subscribe'>
}

/** Costs nothing until it is started. */
export class SuppressionWatch {
  readonly #sources: WatchSources
  readonly #onChange: () => void
  #isRunning = false
  #version = ''
  #checkedAt: Instant = 0
  #next: { readonly at: Instant; readonly timer: Timer } | undefined

  constructor(sources: WatchSources, onChange: () => void) {
    this.#sources = sources
    this.#onChange = onChange
    const checkSoon = (): void => this.#checkSoon()
    sources.alerts.subscribe(() => {
      if (this.#isRunning && sources.current().config.inhibitRules.length > 0) checkSoon()
    })
    sources.bus.listen({ 'silence set': checkSoon, 'silence expired': checkSoon, 'config loaded': checkSoon })
    sources.clock.onStep(() => {
      this.#cancel()
      checkSoon()
    })
  }

  start(): void {
    if (this.#isRunning) return
    this.#isRunning = true
    this.#checkSoon()
  }

  stop(): void {
    this.#isRunning = false
    this.#cancel()
  }

  #checkSoon(): void {
    if (this.#isRunning) this.#checkBy(this.#sources.clock.now())
  }

  #checkBy(time: Instant): void {
    const { clock } = this.#sources
    const at = Math.max(time, Math.min(this.#checkedAt, clock.now()) + minPause)
    if (at >= (this.#next?.at ?? Number.POSITIVE_INFINITY)) return
    this.#cancel()
    this.#next = { at, timer: clock.at(at, () => this.#check()) }
  }

  #cancel(): void {
    this.#next?.timer.cancel()
    this.#next = undefined
  }

  #check(): void {
    const { clock, silences, current } = this.#sources
    const { inhibitor } = current()
    const now = clock.now()
    const version = `${silences.versionAt(now)} ${inhibitor.versionAt(now)}`
    this.#next = undefined
    this.#checkedAt = now
    if (version !== this.#version) this.#onChange()
    this.#version = version
    this.#checkBy(Math.min(silences.nextTransition(now), inhibitor.nextTransition(now)))
  }
}
