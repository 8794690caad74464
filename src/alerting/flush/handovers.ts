// Flushes groups at a handover, so that whoever comes on call at 18:00 gets the firing alerts then, and not at the next
// `group_interval`. A handover is a change of a rota's member, or the start of a shift that is written as a route.

import type { EventBus } from '../../model/events/event-bus.ts'
import { day, type Instant } from '../../model/time/instant.ts'
import type { TimeSpan } from '../../model/time/zoned-time.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { Group } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import { isShift, startsOfShifts } from '../pipeline/shifts.ts'
import { boundaries, intervalsOf } from '../pipeline/time-intervals.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import { type Route, walkRoutes } from '../routing/route.ts'

interface HandoversOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly rotas: RotaStore
  readonly current: () => Pick<Generation, 'config' | 'dispatcher'>
  /** Called when someone else is on call in a rota, before any group is flushed. */
  readonly onChange: () => void
}

export class Handovers {
  readonly #options: HandoversOptions
  /** What the last `check` has found. Undefined until the first configuration is loaded, and after `stop`. */
  #last: { readonly at: Instant; readonly onCall: ReadonlyMap<string, string> } | undefined
  #timer: Timer | undefined

  constructor(options: HandoversOptions) {
    this.#options = options
    options.bus.on('override changed', () => this.#last && this.check())
  }

  /** Call this after each load of the configuration, and after a step of the clock. */
  check(): void {
    const { clock, rotas, current } = this.#options
    const { route: root, timeIntervals } = current().config
    const now = clock.now()
    const last = this.#last
    const onCall = new Map(rotas.all.keys().map((name) => [name, rotas.resolve(name, now)]))
    const shifts = [...walkRoutes(root).filter((route) => isShift(route, timeIntervals))]
    this.#last = { at: now, onCall }
    if (last !== undefined) {
      const changed = [...onCall].filter(([rota, member]) => last.onCall.get(rota) !== member)
      const begun = shifts.filter((route) => this.#startOfShift(route, { first: last.at + 1, last: now }))
      if (changed.length + begun.length > 0) this.#handOver(new Map(changed), new Set(begun))
    } else if (onCall.size + shifts.length > 0) {
      // The process has just started. A handover may have happened since a group's last regular flush.
      this.#flush(({ route, nextFlush }) => {
        return this.firstIn(route, { first: nextFlush - route.groupInterval + 1, last: now }) !== undefined
      })
    }
    // The first boundary is `now` itself.
    const [, boundary = now + day] = boundaries(intervalsOf(shifts, timeIntervals), { first: now, last: now + day })
    const next = Math.min(rotas.nextChange(now), shifts.length > 0 ? boundary : Number.POSITIVE_INFINITY)
    this.#timer?.cancel()
    this.#timer = Number.isFinite(next) ? clock.at(next, () => this.check()) : undefined
  }

  /** Returns the first handover that flushes the groups of a route within a span, if there is one. */
  firstIn(route: Route, span: TimeSpan): Instant | undefined {
    const { rotas } = this.#options
    const ends =
      rotas.all.size === 0 ? [] : receiversOf(route).map((name) => rotas.dutyAt(name, span.first - 1)?.endsAt)
    const times = [...ends, this.#startOfShift(route, span)].filter((at) => at !== undefined && at <= span.last)
    return times.length === 0 ? undefined : Math.min(...(times as Instant[]))
  }

  stop(): void {
    this.#last = undefined
    this.#timer?.cancel()
  }

  /** @param members the new member of each rota that has changed */
  #handOver(members: ReadonlyMap<string, string>, begun: ReadonlySet<Route>): void {
    for (const [rota, receiver] of members) this.#options.bus.emit({ type: 'shift began', rota, receiver })
    if (members.size > 0) this.#options.onChange()
    this.#flush(({ route }) => begun.has(route) || receiversOf(route).some((name) => members.has(name)))
  }

  /** A group that still waits for its first flush keeps its `group_wait`. */
  #flush(hasHandover: (group: Group) => boolean): void {
    for (const group of this.#options.current().dispatcher.groups())
      if (group.timer.flushes > 0 && hasHandover(group)) group.flushSoon()
  }

  #startOfShift(route: Route, span: TimeSpan): Instant | undefined {
    const { timeIntervals } = this.#options.current().config
    // If the clock jumps by a year, only the last day is searched. A regular flush has covered any earlier shift.
    const first = Math.max(span.first, span.last - route.groupInterval - day)
    return isShift(route, timeIntervals) ? startsOfShifts(route, timeIntervals, { ...span, first })[0] : undefined
  }
}

/** The receiver of a route, and those of its steps. */
function receiversOf({ receiver, escalate }: Route): readonly string[] {
  return [receiver, ...escalate.map((step) => step.receiver)]
}
