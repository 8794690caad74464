// Finds the silences of occurrences by their annotations. The id is not enough, because a silence gets another one when
// a user changes its matchers, or expires and recreates it.

import type { SilenceStore } from '../../alerting/silences/silence-store.ts'
import type { Silence } from '../../model/silence.ts'
import { scheduleOf } from '../../model/silence-annotations.ts'
import type { Instant } from '../../model/time/instant.ts'
import { isObsolete, type Occurrence, occurrenceStartOf, silenceIdOf, sparedIdOf } from './occurrence.ts'
import type { Schedule } from './schedule.ts'

type Silences = Pick<SilenceStore, 'rows' | 'hasExisted'>

/** An index of the silences at one moment. Building it reads all silences, so a request builds it once. */
export class LinkedSilences {
  readonly #silences: Silences
  readonly #now: Instant
  readonly #bySchedule = new Map<string, Map<Instant, Silence[]>>()

  /** @param only the id of a schedule, to leave out the silences of all others */
  constructor(silences: Silences, now: Instant, only?: string) {
    this.#silences = silences
    this.#now = now
    for (const { silence } of silences.rows.values()) {
      const id = scheduleOf(silence)
      if (id === undefined || id !== (only ?? id)) continue
      const start = occurrenceStartOf(silence)
      if (!Number.isNaN(start)) this.#bySchedule.getOrInsert(id, new Map()).getOrInsert(start, []).push(silence)
    }
  }

  /** The starts of the occurrences that have a silence in any state, in ascending order. */
  startsOf({ id }: Schedule): readonly Instant[] {
    return [...(this.#bySchedule.get(id)?.keys() ?? [])].sort((a, b) => a - b)
  }

  /** The pending and active silences of an occurrence that are not obsolete, the last updated first. */
  current(occurrence: Occurrence): readonly Silence[] {
    return this.#all(occurrence)
      .filter((silence) => silence.endsAt.at > this.#now && !isObsolete(silence, occurrence))
      .sort((a, b) => b.updatedAt.at - a.updatedAt.at)
  }

  /** The id of the silence that the schedule has given the occurrence, if it has given it one. */
  firstId(occurrence: Occurrence): string | undefined {
    return [silenceIdOf(occurrence), sparedIdOf(occurrence)].find((id) => id && this.#silences.hasExisted(id))
  }

  /** Whether the silences of an occurrence have all ended before the end that the schedule gives it. */
  hasEndedEarly(occurrence: Occurrence): boolean {
    if (this.firstId(occurrence) === undefined || this.current(occurrence).length > 0) return false
    const plannedEnd = occurrence.startsAt + occurrence.schedule.recurrence.duration
    return this.#all(occurrence).every(({ endsAt }) => endsAt.at > this.#now || endsAt.at < plannedEnd)
  }

  /** When a pending or active silence of the schedule was last updated. 0 if there is none. */
  lastUpdate({ id }: Schedule): Instant {
    const all = [...(this.#bySchedule.get(id)?.values() ?? [])].flat()
    return Math.max(0, ...all.filter(({ endsAt }) => endsAt.at > this.#now).map(({ updatedAt }) => updatedAt.at))
  }

  #all({ schedule, startsAt }: Occurrence): readonly Silence[] {
    return this.#bySchedule.get(schedule.id)?.get(startsAt) ?? []
  }
}
