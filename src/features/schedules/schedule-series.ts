// The silences that one schedule is going to create, by the rule of `ScheduleRunner`. It creates nothing.

import type { SilenceSeries } from '../../alerting/silences/expected-silences.ts'
import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { silenceOf, wantsSilence } from './occurrence.ts'
import type { Expansion } from './recurrence/recurrence.ts'
import type { Schedule } from './schedule.ts'
import type { ScheduleRunner } from './schedule-runner.ts'
import type { ScheduleStore } from './schedule-store.ts'

export interface SeriesSources {
  readonly clock: Clock
  readonly store: ScheduleStore
  readonly runner: Pick<ScheduleRunner, 'expansionOf' | 'problemOf' | 'prepare'>
  readonly silences: Pick<SilenceStore, 'hasExisted'>
}

/** The occurrences from a time that is beyond those of the runner. */
interface LaterExpansion extends Expansion {
  readonly from: Instant
}

/** An alert's next flush may be hours after the time that someone asks about. */
const margin: Duration = day

/** Valid until the schedule or one of its skips changes. */
export class ScheduleSeries implements SilenceSeries {
  readonly schedule: Schedule
  readonly annotations: LabelSet
  /** Those of the requests that are under way. */
  readonly later = new Set<LaterExpansion>()
  readonly #sources: SeriesSources
  /** A forecast asks for the same silences for each alert of a group. The runner replaces an expansion every day. */
  readonly #derived = new WeakMap<Expansion, Map<Instant, Silence | undefined>>()

  constructor(schedule: Schedule, sources: SeriesSources) {
    this.schedule = schedule
    this.annotations = LabelSet.fromRecord(schedule.annotations)
    this.#sources = sources
  }

  /** See `ScheduleRunner.problemOf`. */
  get problem(): string | undefined {
    return this.#sources.runner.problemOf(this.schedule)
  }

  get completeUntil(): Instant {
    return this.#sources.runner.expansionOf(this.schedule)?.completeUntil ?? 0
  }

  /** Whether the runner's occurrences are enough for a question about this time. */
  reaches(at: Instant): boolean {
    return at + margin <= this.completeUntil
  }

  *endingAfter(at: Instant): Generator<Silence> {
    const expansion = this.#expansionAt(at)
    if (expansion === undefined) return
    const after = Math.max(at - this.schedule.recurrence.duration, this.#sources.clock.now())
    for (let index = countUpTo(expansion.starts, after); index < expansion.starts.length; index++) {
      const silence = this.#silence(expansion, index)
      if (silence !== undefined) yield silence
    }
  }

  endedBy(at: Instant): Silence | undefined {
    const expansion = this.#expansionAt(at)
    if (expansion === undefined) return undefined
    const first = countUpTo(expansion.starts, this.#sources.clock.now())
    for (let index = countUpTo(expansion.starts, at - this.schedule.recurrence.duration) - 1; index >= first; index--) {
      const silence = this.#silence(expansion, index)
      if (silence !== undefined) return silence
    }
    return undefined
  }

  /** Returns the starts of the skipped occurrences that would apply at this time. */
  skippedAt(at: Instant): readonly Instant[] {
    const { schedule } = this
    return (this.#expansionAt(at)?.starts ?? [])
      .filter((start) => start <= at && at < start + schedule.recurrence.duration)
      .filter((start) => this.#sources.store.occurrence(schedule, start).skip?.isSkipped)
  }

  #expansionAt(at: Instant): Expansion | undefined {
    for (const each of this.later) if (each.from <= at && at + margin <= each.completeUntil) return each
    return this.#sources.runner.expansionOf(this.schedule)
  }

  /** Returns undefined if the occurrence is skipped, or has got its silence, which a user may have changed since. */
  #silence(expansion: Expansion, index: number): Silence | undefined {
    const start = expansion.starts[index] ?? 0
    const silence = this.#derived
      .getOrInsertComputed(expansion, () => new Map())
      .getOrInsertComputed(start, () => {
        const occurrence = this.#sources.store.occurrence(this.schedule, start)
        return wantsSilence(occurrence) ? silenceOf(occurrence) : undefined
      })
    return silence && !this.#sources.silences.hasExisted(silence.id) ? silence : undefined
  }
}

function countUpTo(starts: readonly Instant[], time: Instant): number {
  const index = starts.findIndex((start) => start > time)
  return index < 0 ? starts.length : index
}
