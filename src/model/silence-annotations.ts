// The annotations of silences that mean something to Tocsin. To Alertmanagers and their clients, they are ordinary
// annotations.

import { LabelSet } from './labels/label-set.ts'
import type { Silence } from './silence.ts'
import { parseDuration } from './time/duration.ts'
import type { Duration } from './time/instant.ts'

/** The names of the annotations. */
export const silenceAnnotations = {
  /** A duration. The silence expires when no alert has matched it for this long. */
  expireWhenIdle: 'tocsin_expire_when_idle',
  /** A duration: how long before the end the reminders of `silence_events` are sent. */
  remindBefore: 'tocsin_remind_before',
  /** `true` or `false`: whether alerts that still fire are sent again when the silence ends. */
  renotify: 'tocsin_renotify',
  /** For whom the creator acts, or who has first created the silence. It decides no permission and no recipient. */
  author: 'tocsin_author',
  /** The id of the schedule that has created the silence. */
  schedule: 'tocsin_schedule',
  /** The start of the occurrence for which the schedule has created the silence. */
  occurrence: 'tocsin_occurrence',
} as const

/**
 * Returns the id of the schedule that has created a silence. A client can copy the annotation, but cannot choose the id
 * of its silence: that is a UUID of version 4, and those of schedules have version 8. So has a silence that
 * replaces one of a schedule.
 */
export function scheduleOf({ id, annotations }: Pick<Silence, 'id' | 'annotations'>): string | undefined {
  return (id[14] === '8' && annotations.get(silenceAnnotations.schedule)) || undefined
}

/**
 * Returns the annotations for an edit of a silence. It stays linked to its schedule, whichever annotations the client
 * sends.
 */
export function withScheduleOf(previous: Silence, annotations: LabelSet): LabelSet {
  if (scheduleOf(previous) === undefined) return annotations
  const link = previous.annotations.only([silenceAnnotations.schedule, silenceAnnotations.occurrence])
  return LabelSet.fromRecord({ ...annotations.toJSON(), ...link.toJSON() })
}

type Attributed = Pick<Silence, 'createdBy' | 'annotations'>

/** Returns the author of a silence, which is its creator unless it has the annotation. */
export function authorOf({ createdBy, annotations }: Attributed): string {
  return annotations.get(silenceAnnotations.author) || createdBy
}

/** Gives a silence an author, unless it names one itself. An author who is the creator needs no annotation. */
export function withAuthor<T extends Attributed>(silence: T, author: string): T {
  const { annotations, createdBy } = silence
  const name = annotations.get(silenceAnnotations.author) || author
  const wanted = name === createdBy ? '' : name
  if (wanted === annotations.get(silenceAnnotations.author)) return silence
  const others = annotations.filter((each) => each !== silenceAnnotations.author).toJSON()
  return {
    ...silence,
    annotations: LabelSet.fromRecord({ ...others, ...(wanted && { [silenceAnnotations.author]: wanted }) }),
  }
}

/** Whether two silences are linked to the same occurrence of the same schedule. */
export function haveSameOccurrence(one: Silence, other: Silence): boolean {
  const { occurrence } = silenceAnnotations
  return (
    scheduleOf(one) !== undefined &&
    scheduleOf(one) === scheduleOf(other) &&
    one.annotations.get(occurrence) === other.annotations.get(occurrence)
  )
}

/** Returns the annotations that belong to Tocsin, including those of a later version at another instance. */
export function optionsOf({ annotations }: Pick<Silence, 'annotations'>): LabelSet {
  return annotations.filter((name) => name.startsWith('tocsin_'))
}

/**
 * Returns the duration in an annotation. Undefined if it is absent or invalid, as it may be in a silence from an
 * Alertmanager.
 */
export function annotatedDuration(annotations: LabelSet, name: string): Duration | undefined {
  if (!annotations.has(name)) return undefined
  try {
    return parseDuration(annotations.get(name))
  } catch {
    return undefined
  }
}

/** Says which of these annotations has an invalid value. Undefined if none has. */
export function findInvalidAnnotation(annotations: LabelSet): string | undefined {
  const { expireWhenIdle, remindBefore, renotify } = silenceAnnotations
  for (const name of [expireWhenIdle, remindBefore]) {
    if (annotations.has(name) && annotatedDuration(annotations, name) === undefined)
      return `the annotation ${name} must be a duration such as 30m`
  }
  if (!annotations.has(renotify) || ['true', 'false'].includes(annotations.get(renotify))) return undefined
  return `the annotation ${renotify} must be true or false`
}
