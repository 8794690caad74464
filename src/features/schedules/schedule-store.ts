// Persists schedules and skips, and emits an event for each change. ScheduleRunner turns them into silences.

import { randomUUID } from 'node:crypto'
import type { EventOf } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { changedAt, type Occurrence, uuidOf } from './occurrence.ts'
import { decodeSchedule, decodeSkip, referenceTo, type Schedule, type Skip } from './schedule.ts'

/** How long a deleted schedule and a past skip are retained, for instances that were down. */
const retention: Duration = 90 * day

export interface ScheduleStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
}

/** The schedules of a cluster. */
export class ScheduleStore {
  readonly #options: ScheduleStoreOptions
  readonly #schedules: RecordCollection<Schedule>
  readonly #skips: RecordCollection<Skip>

  constructor(options: ScheduleStoreOptions) {
    this.#options = options
    this.#schedules = options.records.collection({ name: 'schedules', decode: decodeSchedule })
    this.#skips = options.records.collection({ name: 'schedule skips', decode: decodeSkip })
    this.#schedules.subscribe(({ value, previous }) => {
      // A file of schedules may be applied at every commit, which must not fill the history.
      if (value === undefined || JSON.stringify(value) === JSON.stringify(previous)) return
      const change = value.isDeleted ? 'deleted' : previous === undefined || previous.isDeleted ? 'created' : 'changed'
      this.#emit(value, { change, author: value.savedBy?.name })
    })
    this.#skips.subscribe(({ value }) => {
      const schedule = value && this.get(value.scheduleId)
      if (value === undefined || schedule === undefined) return
      const { isSkipped, startsAt, author } = value
      this.#emit(schedule, { change: isSkipped ? 'skipped' : 'restored', startsAt, author })
    })
  }

  /** True if there is no schedule, not even a deleted one. */
  get isEmpty(): boolean {
    return this.#schedules.isEmpty
  }

  list(): readonly Schedule[] {
    return this.#schedules.values().filter(({ isDeleted }) => !isDeleted)
  }

  get(id: string): Schedule | undefined {
    const schedule = this.getEvenIfDeleted(id)
    return schedule?.isDeleted ? undefined : schedule
  }

  getEvenIfDeleted(id: string): Schedule | undefined {
    return this.#schedules.get(id)
  }

  /** Returns the id of the schedule with this name. Any other text is returned as it is. */
  idOf(idOrName: string): string {
    return this.#schedules.get(idOrName) ? idOrName : (this.findByName(idOrName)?.id ?? idOrName)
  }

  findByName(name: string): Schedule | undefined {
    return this.list().find((schedule) => schedule.name === name)
  }

  /**
   * Returns the id for a new schedule with a name. It follows from the name, so two instances that create the schedule
   * at once write the same record. The ids of deleted and renamed schedules are passed over.
   */
  #idFor(name: string): string {
    for (let count = 0; ; count++) {
      const id = uuidOf(`schedule ${count} ${name}`)
      if (this.#schedules.get(id) === undefined) return id
    }
  }

  occurrence(schedule: Schedule, startsAt: Instant): Occurrence {
    return { schedule, startsAt, skip: this.#skips.get(`${schedule.id}/${startsAt}`) }
  }

  /** The starts of the skipped occurrences, by the id of their schedule. */
  skippedStarts(): ReadonlyMap<string, readonly Instant[]> {
    const skips = this.#skips.values().filter(({ isSkipped }) => isSkipped)
    const groups = Map.groupBy(skips, ({ scheduleId }) => scheduleId)
    return new Map([...groups].map(([id, own]) => [id, own.map(({ startsAt }) => startsAt)]))
  }

  /**
   * Returns the version that follows `previous`, or a new schedule. It is not stored yet.
   * @param notBefore the last update of a silence that the version has to make obsolete
   */
  nextVersion(content: Omit<Schedule, 'id' | 'updatedAt'>, previous: Schedule | undefined, notBefore = 0): Schedule {
    const updatedAt = Math.max(this.#timeAfter(previous?.updatedAt ?? 0), Math.ceil(notBefore))
    return { ...content, id: previous?.id ?? (content.name ? this.#idFor(content.name) : randomUUID()), updatedAt }
  }

  /** Stores a version, which may be a deletion. */
  set(schedule: Schedule): RecordWrite {
    const expiresAt = schedule.isDeleted ? schedule.updatedAt + retention : undefined
    return this.#schedules.set(schedule.id, schedule, { expiresAt })
  }

  /**
   * Stores a schedule whose version is unchanged. That loses against any change that another instance has made
   * meanwhile, because the silences of this version would then have expired for good.
   */
  renew(schedule: Schedule): RecordWrite {
    return this.#schedules.set(schedule.id, schedule, { isDerived: true })
  }

  /**
   * Skips an occurrence, or restores it.
   * @param notBefore as for `nextVersion`
   */
  setSkip(occurrence: Occurrence, change: Pick<Skip, 'isSkipped' | 'author'>, notBefore = 0): RecordWrite {
    const { schedule, startsAt } = occurrence
    const updatedAt = Math.max(this.#timeAfter(changedAt(occurrence)), Math.ceil(notBefore))
    const skip = { ...change, scheduleId: schedule.id, startsAt, updatedAt }
    const expiresAt = startsAt + schedule.recurrence.duration + retention
    return this.#skips.set(`${schedule.id}/${startsAt}`, skip, { expiresAt })
  }

  /** The previous change may come from an instance whose clock is ahead. */
  #timeAfter(previous: Instant): Instant {
    return Math.max(Math.floor(this.#options.clock.now()), previous + 1)
  }

  #emit(schedule: Schedule, fields: Omit<EventOf<'schedule changed'>, 'type' | 'schedule'>): void {
    this.#options.bus.emit({ type: 'schedule changed', schedule: referenceTo(schedule), ...fields })
  }
}
