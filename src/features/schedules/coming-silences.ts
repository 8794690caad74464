// Tells forecasts which silences the schedules are going to create. It follows the rule of `ScheduleRunner`, and
// creates nothing.

import { computeSlowMatches } from '../../alerting/silences/compute-slow-matches.ts'
import type { SilenceSeries } from '../../alerting/silences/expected-silences.ts'
import { SilenceIndex } from '../../alerting/silences/silence-index.ts'
import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { day, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import { type Occurrence, silenceOf, wantsSilence } from './occurrence.ts'
import type { Expand, Expansion, RecurrenceProblem } from './recurrence/recurrence.ts'
import type { Schedule } from './schedule.ts'
import type { ScheduleRunner } from './schedule-runner.ts'
import type { ScheduleStore } from './schedule-store.ts'

export interface ComingSilencesOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly slowMatches: SlowMatches
  readonly store: ScheduleStore
  readonly runner: Pick<ScheduleRunner, 'expansionOf' | 'problemOf'>
  readonly silences: Pick<SilenceStore, 'hasExisted'>
  readonly expand: Expand
}

/** The occurrences of a schedule from a time that is beyond those of the runner. */
interface LaterExpansion extends Expansion {
  readonly schedule: Schedule
  readonly from: Instant
}

interface DerivedSilence extends Occurrence {
  readonly silence: Silence
}

export class ComingSilences implements Disposable {
  readonly #options: ComingSilencesOptions
  /** Has one endless silence for each schedule, with the schedule's id, so it finds the schedules of an alert. */
  readonly #index: SilenceIndex
  /** Those of the requests that are under way. */
  readonly #later = new Set<LaterExpansion>()
  /** A forecast asks for the same silences for each alert of a group. */
  readonly #derived = new WeakMap<Expansion, Map<Instant, DerivedSilence>>()
  readonly #unsubscribe: () => void

  constructor(options: ComingSilencesOptions) {
    const { store, clock, bus } = options
    this.#options = options
    this.#index = new SilenceIndex(() => store.list().values().map(endlessSilenceOf), clock)
    this.#unsubscribe = bus.on('schedule changed', ({ schedule: { id } }) => {
      const schedule = store.get(id)
      if (schedule === undefined) this.#index.delete(id)
      else this.#index.set(endlessSilenceOf(schedule))
    })
  }

  /** See `FindSeries`. A schedule that cannot create its silences has none. */
  seriesFor(labels: LabelSet): readonly SilenceSeries[] {
    return this.#working(labels).map((schedule) => ({
      endingAfter: (at) => this.#endingAfter(schedule, at),
      endedBy: (at) => this.#endedBy(schedule, at),
      completeUntil: this.#options.runner.expansionOf(schedule)?.completeUntil ?? 0,
    }))
  }

  /**
   * Makes `seriesFor` complete for these labels around `at`, until the result is disposed. That takes work only if `at`
   * is beyond the occurrences that the runner has, which for an hourly schedule last three weeks.
   */
  async prepare(labels: LabelSet, at: Instant): Promise<Disposable | RecurrenceProblem> {
    const { runner, expand, clock } = this.#options
    await computeSlowMatches(this.#index, { ...this.#options, labelSets: [labels] })
    const added: LaterExpansion[] = []
    for (const schedule of at > clock.now() ? this.#working(labels) : []) {
      // The alert's next flush may be hours after `at`.
      if (at + day <= (runner.expansionOf(schedule)?.completeUntil ?? 0)) continue
      const expansion = await expand({ recurrence: schedule.recurrence, now: at })
      if ('problem' in expansion)
        return { problem: `it is not known whether the schedule ${schedule.id} applies then: ${expansion.problem}` }
      added.push({ ...expansion, schedule, from: at })
    }
    for (const each of added) this.#later.add(each)
    return {
      [Symbol.dispose]: () => {
        for (const each of added) this.#later.delete(each)
      },
    }
  }

  /** Says why a schedule that matches these labels does not silence them at `at`, unless that is its normal course. */
  explain(labels: LabelSet, at: Instant): readonly string[] {
    const { store, runner } = this.#options
    return this.#matching(labels).flatMap((schedule) => {
      const problem = runner.problemOf(schedule)
      if (problem !== undefined) return `The schedule ${schedule.id} matches, but creates no silences: ${problem}.`
      return (this.#expansionAt(schedule, at)?.starts ?? [])
        .filter((start) => start <= at && at < start + schedule.recurrence.duration)
        .filter((start) => store.occurrence(schedule, start).skip?.isSkipped)
        .map((start) => `The schedule ${schedule.id} matches, but its window from ${isoTime(start)} is skipped.`)
    })
  }

  [Symbol.dispose](): void {
    this.#unsubscribe()
  }

  #matching(labels: LabelSet): readonly Schedule[] {
    const { store, clock } = this.#options
    return store.isEmpty ? [] : this.#index.silencedBy(labels, clock.now()).flatMap((id) => store.get(id) ?? [])
  }

  #working(labels: LabelSet): readonly Schedule[] {
    return this.#matching(labels).filter((schedule) => this.#options.runner.problemOf(schedule) === undefined)
  }

  #expansionAt(schedule: Schedule, at: Instant): Expansion | undefined {
    const covers = (each: LaterExpansion): boolean =>
      each.schedule === schedule && each.from <= at && at + day <= each.completeUntil
    return this.#later.values().find(covers) ?? this.#options.runner.expansionOf(schedule)
  }

  *#endingAfter(schedule: Schedule, at: Instant): Generator<Silence> {
    const expansion = this.#expansionAt(schedule, at)
    const after = Math.max(at - schedule.recurrence.duration, this.#options.clock.now())
    if (expansion === undefined) return
    for (const start of expansion.starts) {
      const silence = start > after && this.#comingSilence(schedule, start, expansion)
      if (silence) yield silence
    }
  }

  #endedBy(schedule: Schedule, at: Instant): Silence | undefined {
    const expansion = this.#expansionAt(schedule, at)
    const now = this.#options.clock.now()
    const start = expansion?.starts.findLast(
      (start) =>
        now < start && start + schedule.recurrence.duration <= at && this.#comingSilence(schedule, start, expansion),
    )
    return expansion && start !== undefined ? this.#comingSilence(schedule, start, expansion) : undefined
  }

  /** Returns undefined if the occurrence is skipped, or has got its silence, which a user may have changed since. */
  #comingSilence(schedule: Schedule, start: Instant, expansion: Expansion): Silence | undefined {
    const { store, silences } = this.#options
    const occurrence = store.occurrence(schedule, start)
    if (!wantsSilence(occurrence)) return undefined
    const byStart = this.#derived.get(expansion) ?? new Map<Instant, DerivedSilence>()
    this.#derived.set(expansion, byStart)
    let known = byStart.get(start)
    if (known === undefined || known.skip !== occurrence.skip) {
      known = { ...occurrence, silence: silenceOf(occurrence) }
      byStart.set(start, known)
    }
    return silences.hasExisted(known.silence.id) ? undefined : known.silence
  }
}

function endlessSilenceOf(schedule: Schedule): Silence {
  const silence = silenceOf({ schedule, startsAt: schedule.updatedAt, skip: undefined })
  return { ...silence, id: schedule.id, startsAt: timestampOf(0), endsAt: timestampOf(Date.UTC(9999, 0)) }
}
