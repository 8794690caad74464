// Finds the schedules of an alert, so that forecasts know the silences that these are going to create.

import { computeSlowMatches } from '../../alerting/silences/compute-slow-matches.ts'
import { SilenceIndex } from '../../alerting/silences/silence-index.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import { silenceOf } from './occurrence.ts'
import type { Expand, RecurrenceProblem } from './recurrence/recurrence.ts'
import type { Schedule } from './schedule.ts'
import { ScheduleSeries, type SeriesSources } from './schedule-series.ts'

export interface ComingSilencesOptions extends SeriesSources {
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly slowMatches: SlowMatches
  readonly expand: Expand
}

export class ComingSilences implements Disposable {
  readonly #options: ComingSilencesOptions
  /** Has one endless silence for each schedule, with the schedule's id, so it finds the schedules of an alert. */
  readonly #index: SilenceIndex
  /** By the id of the schedule. */
  readonly #series = new Map<string, ScheduleSeries>()
  readonly #unsubscribe: () => void

  constructor(options: ComingSilencesOptions) {
    const { store, clock, bus } = options
    this.#options = options
    this.#index = new SilenceIndex(() => store.list().values().map(endlessSilenceOf), clock)
    this.#unsubscribe = bus.on('schedule changed', ({ schedule: { id } }) => {
      const schedule = store.get(id)
      this.#series.delete(id)
      if (schedule === undefined) this.#index.delete(id)
      else this.#index.set(endlessSilenceOf(schedule))
    })
  }

  /** See `FindSeries`. It leaves out a schedule that cannot create its silences. */
  seriesFor(labels: LabelSet): readonly ScheduleSeries[] {
    return this.#matching(labels).filter(({ problem }) => problem === undefined)
  }

  /**
   * Makes `seriesFor` complete for these labels around `at`, until the result is disposed. That takes work only right
   * after a start, or if `at` is beyond the runner's occurrences, which for an hourly schedule last three weeks.
   */
  async prepare(labels: LabelSet, at: Instant): Promise<Disposable | RecurrenceProblem> {
    const { expand, clock, runner } = this.#options
    await computeSlowMatches(this.#index, { ...this.#options, labelSets: [labels] })
    for (const { schedule } of this.seriesFor(labels)) await runner.prepare(schedule)
    using added = new DisposableStack()
    for (const series of at > clock.now() ? this.seriesFor(labels) : []) {
      if (series.reaches(at)) continue
      const { id, recurrence } = series.schedule
      const expansion = await expand({ recurrence, now: at })
      if ('problem' in expansion)
        return { problem: `it is not known whether the schedule ${id} applies then: ${expansion.problem}` }
      series.later.add(added.adopt({ ...expansion, from: at }, (later) => void series.later.delete(later)))
    }
    return added.move()
  }

  /** Says why a schedule that matches these labels does not silence them at `at`, unless that is its normal course. */
  explain(labels: LabelSet, at: Instant): readonly string[] {
    return this.#matching(labels).flatMap((series) => {
      const { schedule, problem } = series
      const matches = `The schedule ${schedule.id} matches, but`
      if (problem !== undefined) return `${matches} creates no silences: ${problem}.`
      return series.skippedAt(at).map((start) => `${matches} its window from ${isoTime(start)} is skipped.`)
    })
  }

  [Symbol.dispose](): void {
    this.#unsubscribe()
  }

  #matching(labels: LabelSet): readonly ScheduleSeries[] {
    const { store, clock } = this.#options
    const found: ScheduleSeries[] = []
    for (const id of store.isEmpty ? [] : this.#index.silencedBy(labels, clock.now())) {
      const schedule = this.#series.has(id) ? undefined : store.get(id)
      if (schedule !== undefined) this.#series.set(id, new ScheduleSeries(schedule, this.#options))
      const series = this.#series.get(id)
      if (series !== undefined) found.push(series)
    }
    return found
  }
}

function endlessSilenceOf(schedule: Schedule): Silence {
  const silence = silenceOf({ schedule, startsAt: schedule.updatedAt, skip: undefined })
  return { ...silence, id: schedule.id, startsAt: timestampOf(0), endsAt: timestampOf(Date.UTC(9999, 0)) }
}
