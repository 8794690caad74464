// Keeps the silences in line with the schedules: creates those of the next occurrences, and expires obsolete ones. It
// runs for a schedule after each change, and for all once a minute, and persists nothing of its own, so it continues
// after any failure by running again.

import type { SilenceRefusal } from '../../alerting/silences/silence-change.ts'
import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import type { Attribution } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { scheduleOf } from '../../model/silence-annotations.ts'
import { type Duration, day, type Instant, minute, second } from '../../model/time/instant.ts'
import { ChangeQueue } from '../../platform/event-loop/change-queue.ts'
import { type Clock, every, type Timer, withTimeout } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import { isObsolete, occurrenceStartOf, silenceIdOf, silenceOf, wantsSilence } from './occurrence.ts'
import type { Expand, Expansion, RecurrenceProblem } from './recurrence/recurrence.ts'
import { findExcess, mayHaveExcess } from './recurrence/recurrence-limits.ts'
import { referenceTo, type Schedule } from './schedule.ts'
import type { ScheduleStore } from './schedule-store.ts'

/** A silence is created this long before it begins, unless the schedule already has `maxPending` pending ones. */
const leadTime: Duration = 7 * day
const maxPending = 3

/**
 * If no run has begun for this long, the process did not run, and the silences that were created ahead may all have
 * ended.
 */
const maxPause: Duration = 2 * minute

/** How long flushes wait for the silences of schedules. After that, a notification too many is better than none. */
const catchUpPatience: Duration = 30 * second

/** Flushes also wait for the silences that begin this soon, because the first run may take minutes to reach them. */
const catchUpLead: Duration = 10 * minute

export interface ScheduleRunnerOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly store: ScheduleStore
  readonly silences: Pick<SilenceStore, 'rows' | 'hasExisted' | 'add' | 'expire'>
  readonly expand: Expand
  /** Returns a promise while this instance catches up with its cluster. Its schedules may be outdated until then. */
  readonly settling?: () => Promise<void> | undefined
  /** Checks a schedule against the current roles and the current silence policy. See `admitSchedule`. */
  readonly admit: (schedule: Schedule, expansion: Expansion | undefined) => Promise<SilenceRefusal | Attribution>
}

interface CachedExpansion {
  readonly at: Instant
  readonly result: Expansion | RecurrenceProblem
}

/** Has no timer while there are no schedules. */
export class ScheduleRunner implements Disposable {
  readonly #options: ScheduleRunnerOptions
  /** Each version of a schedule is another object, so a change invalidates its entry. */
  readonly #expansions = new WeakMap<Schedule, CachedExpansion>()
  /** Has an entry for each version that was processed. */
  readonly #problems = new WeakMap<Schedule, string | undefined>()
  readonly #queue = new ChangeQueue()
  readonly #unsubscribe: () => void
  #timer: Timer | undefined
  #isClosed = false
  /** Until when the silences that exist are known to be all that apply. */
  #completeUntil: Instant = 0
  #catchingUp: Promise<void> | undefined
  /** The ids of the schedules for the next run. Undefined for all of them. */
  #due: Set<string> | undefined
  readonly #runNext = shareNextRun(() => this.#run())

  constructor(options: ScheduleRunnerOptions) {
    this.#options = options
    this.#unsubscribe = options.bus.on('schedule changed', ({ schedule }) => {
      this.#due?.add(schedule.id)
      void this.#runNext()
    })
  }

  /** Resolves when the silences agree with all changes up to now, as far as that is possible. */
  run(): Promise<void> {
    this.#due = undefined
    return this.#runNext()
  }

  /** Like `run`, but for one schedule. A request thus does not wait while the rules of all others are expanded. */
  async runFor(id: string): Promise<void> {
    const schedule = this.#options.store.get(id)
    if (schedule !== undefined) await this.#process(schedule)
    await this.#expireObsolete(new Set([id]))
  }

  /** After a start or a suspension, returns a promise until each schedule that applies now has its silence. */
  catchingUp(): Promise<void> | undefined {
    const { clock, store } = this.#options
    if (store.isEmpty || clock.now() < this.#completeUntil) return undefined
    this.#catchingUp ??= withTimeout(catchUpPatience, this.#catchUp(), clock).then(() => {
      this.#completeUntil = clock.now() + maxPause
      this.#catchingUp = undefined
    })
    return this.#catchingUp
  }

  /**
   * The occurrences of a schedule, of which the first may have ended. Undefined if they are not computed yet, or cannot
   * be.
   */
  expansionOf(schedule: Schedule): Expansion | undefined {
    const result = this.#expansions.get(schedule)?.result
    return result === undefined || 'problem' in result ? undefined : result
  }

  /** Takes over the occurrences that a request has just computed and checked for the version that it has stored. */
  keepExpansion(id: string, result: Expansion): void {
    const schedule = this.#options.store.get(id)
    if (schedule !== undefined) this.#expansions.set(schedule, { at: this.#options.clock.now(), result })
  }

  /** Computes the occurrences of a schedule that no run has reached yet, as after a start. Creates no silences. */
  async prepare(schedule: Schedule): Promise<void> {
    if (!this.#expansions.has(schedule)) await this.#inTurn(schedule, () => this.#expand(schedule))
  }

  /** Why the schedule lacks a silence that it should have by now. */
  problemOf(schedule: Schedule): string | undefined {
    return this.#problems.get(schedule)
  }

  [Symbol.dispose](): void {
    this.#isClosed = true
    this.#unsubscribe()
    this.#timer?.cancel()
  }

  async #run(): Promise<void> {
    const { clock, store, scheduler } = this.#options
    const due = this.#due
    if (due === undefined) this.#timer?.cancel()
    if (store.isEmpty || this.#isClosed) return
    this.#due = new Set()
    if (due === undefined) this.#timer = every(clock, minute, () => void this.run())
    await this.#options.settling?.()
    await this.catchingUp()
    if (due === undefined) this.#completeUntil = clock.now() + maxPause
    const budget = scheduler.startJob()
    for (const schedule of due ? [...due].flatMap((id) => store.get(id) ?? []) : store.list()) {
      if (budget.countItem()) await budget.yield()
      if (this.#isClosed) return
      await this.#process(schedule)
    }
    await this.#expireObsolete(due)
  }

  /**
   * Creates only the silences that apply now or very soon. All occurrences take dozens of times as long to compute, so
   * they are left to the run that follows.
   */
  async #catchUp(): Promise<void> {
    const { clock, store, expand } = this.#options
    const ahead = await this.#schedulesAhead()
    const attempts = new Map<Schedule, Promise<boolean>>()
    for (const schedule of store.list().filter(({ id }) => !ahead.has(id))) {
      if (this.#isClosed) break
      const now = clock.now()
      const expansion = await expand({ recurrence: schedule.recurrence, now, horizon: now + catchUpLead })
      const starts = 'problem' in expansion ? [] : dueStarts(expansion, schedule, clock.now())
      // Not awaited, so that many schedules share one write to the disk.
      if (starts.length > 0) attempts.set(schedule, this.#tryToCreate(schedule, starts))
    }
    for (const [schedule, isDone] of attempts) if (!(await isDone) && !this.#isClosed) await this.#process(schedule)
  }

  /**
   * Creates silences without knowing all occurrences. Resolves with false if only these can tell whether the schedule
   * is allowed: its rule may become too frequent, or the silence policy has a `max_duration`.
   */
  async #tryToCreate(schedule: Schedule, starts: readonly Instant[]): Promise<boolean> {
    if (mayHaveExcess(schedule.recurrence)) return false
    return (await this.#inTurn(schedule, () => this.#createSilences(schedule, starts))) === undefined
  }

  /**
   * Returns the ids of the schedules with a silence that is still to begin. They lack none, because silences are
   * created in order. A past window that a user has postponed does not count.
   */
  async #schedulesAhead(): Promise<ReadonlySet<string | undefined>> {
    const { clock, silences, scheduler } = this.#options
    const budget = scheduler.startJob()
    const ahead = new Set<string | undefined>()
    for (const { silence } of silences.rows.values()) {
      if (budget.countItem()) await budget.yield()
      const now = clock.now()
      if (silence.startsAt.at > now && occurrenceStartOf(silence) > now) ahead.add(scheduleOf(silence))
    }
    return ahead
  }

  #process(schedule: Schedule): Promise<void> {
    return this.#inTurn(schedule, async () => {
      const expansion = await this.#expand(schedule)
      if ('problem' in expansion) return this.#report(schedule, expansion.problem)
      const starts = dueStarts(expansion, schedule, this.#options.clock.now())
      this.#report(schedule, await this.#createSilences(schedule, starts, expansion))
    })
  }

  /** Runs a task after the earlier ones of the schedule, unless this version has been replaced by then. */
  #inTurn<T>(schedule: Schedule, task: () => Promise<T>): Promise<T | undefined> {
    return this.#queue.run(schedule.id, async () =>
      this.#options.store.get(schedule.id) === schedule ? task() : undefined,
    )
  }

  /** Resolves with the reason if a silence could not be created. */
  async #createSilences(schedule: Schedule, starts: readonly Instant[], all?: Expansion): Promise<string | undefined> {
    const { store, silences, admit } = this.#options
    const missing = starts
      .map((startsAt) => store.occurrence(schedule, startsAt))
      .filter((occurrence) => wantsSilence(occurrence) && !silences.hasExisted(silenceIdOf(occurrence)))
    if (missing.length === 0) return undefined
    const admitted = await admit(schedule, all)
    if ('code' in admitted) return admitted.message
    if (this.#isClosed) return undefined
    const results = await Promise.all(missing.map((occurrence) => silences.add(silenceOf(occurrence), admitted)))
    return results.find((result) => !result.ok)?.message
  }

  async #expand(schedule: Schedule): Promise<Expansion | RecurrenceProblem> {
    const now = this.#options.clock.now()
    const cached = this.#expansions.get(schedule)
    if (cached !== undefined && isFresh(cached, now)) return cached.result
    const { recurrence } = schedule
    const expanded = await this.#options.expand({ recurrence, now })
    // A rule may become too frequent only after the occurrences that were checked when it was saved.
    const excess = 'problem' in expanded ? undefined : findExcess(expanded, recurrence.duration)
    const result = excess === undefined ? expanded : { problem: excess }
    this.#expansions.set(schedule, { at: now, result })
    return result
  }

  /** Waits with a new version until it was processed, so that alerts stay silenced while a silence is replaced. */
  async #expireObsolete(only: ReadonlySet<string> | undefined): Promise<void> {
    const { clock, store, silences, scheduler } = this.#options
    const now = clock.now()
    const budget = scheduler.startJob()
    for (const { silence } of silences.rows.values()) {
      if (budget.countItem()) await budget.yield()
      const id = silence.endsAt.at > now ? scheduleOf(silence) : undefined
      const schedule = id === undefined || only?.has(id) === false ? undefined : store.getEvenIfDeleted(id)
      if (schedule === undefined || !(schedule.isDeleted || this.#problems.has(schedule))) continue
      if (isObsolete(silence, store.occurrence(schedule, occurrenceStartOf(silence))) && !this.#isClosed)
        await silences.expire(silence.id)
    }
  }

  #report(schedule: Schedule, error: string | undefined): void {
    const wasFailing = this.#problems.get(schedule) !== undefined
    this.#problems.set(schedule, error)
    if (error === undefined || wasFailing || this.#isClosed) return
    this.#options.bus.emit({ type: 'schedule failed', schedule: referenceTo(schedule), error })
  }
}

function isFresh({ at, result }: CachedExpansion, now: Instant): boolean {
  return at <= now && now < at + ('problem' in result ? 10 * minute : day)
}

function dueStarts({ starts }: Expansion, { recurrence: { duration } }: Schedule, now: Instant): readonly Instant[] {
  const active = starts.filter((start) => start <= now && now < start + duration)
  const pending = starts.filter((start) => now < start && start <= now + leadTime)
  return [...active, ...pending.slice(0, maxPending)]
}
