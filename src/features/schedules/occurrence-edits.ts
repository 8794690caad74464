// What users have changed in the silence of one occurrence. Each version of a schedule has silences with other ids, so
// these changes are read from the old silence and applied to the new one. The functions are pure.

import { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { authorOf, silenceAnnotations, withAuthor } from '../../model/silence-annotations.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { changedAt, type Occurrence, silenceOf } from './occurrence.ts'
import { matchersOf, type OccurrenceEdits } from './schedule.ts'

/** Returns how a silence differs from the one that the schedule gives its occurrence. Undefined if it does not. */
export function editsOf(silence: Silence, occurrence: Occurrence, now: Instant): OccurrenceEdits | undefined {
  const planned = silenceOf(occurrence)
  const names = Object.keys({ ...planned.annotations.toJSON(), ...silence.annotations.toJSON() })
  const annotations = names
    .map((name) => [name, silence.annotations.get(name)] as const)
    .filter(([name, text]) => name !== silenceAnnotations.author && text !== planned.annotations.get(name))
  const edits = {
    ...(silence.matchers.join() !== planned.matchers.join() && {
      matchers: silence.matchers.map(({ type, name, value }) => ({ type, name, value })),
    }),
    // A running silence gets a later start whenever it is replaced, which nobody has asked for.
    ...(Math.max(silence.startsAt.at, now) !== Math.max(planned.startsAt.at, now) && { startsAt: silence.startsAt.at }),
    ...(silence.endsAt.at !== planned.endsAt.at && { endsAt: silence.endsAt.at }),
    ...(silence.comment !== planned.comment && { comment: silence.comment }),
    ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
  }
  // With logins, even an edit that was undone has replaced the creator, so the creator alone does not count.
  if (Object.keys(edits).length === 0 && !occurrence.skip?.isSkipped) return undefined
  return {
    ...edits,
    occurrence: occurrence.startsAt,
    ...(silence.createdBy !== planned.createdBy && { createdBy: silence.createdBy }),
  }
}

/**
 * Returns the silence of an occurrence with these edits. It is one millisecond newer than the unedited silence with
 * the same id, which other instances may create meanwhile, so that it wins when the two are merged.
 */
export function editedSilenceOf(occurrence: Occurrence, edits: OccurrenceEdits): Silence {
  const planned = silenceOf(occurrence)
  const { matchers = occurrence.schedule.matchers, startsAt = occurrence.startsAt, endsAt = planned.endsAt.at } = edits
  const annotations = LabelSet.fromRecord({ ...planned.annotations.toJSON(), ...edits.annotations })
  const silence = {
    id: planned.id,
    matchers: matchersOf({ matchers }),
    startsAt: timestampOf(Math.min(Math.max(startsAt, changedAt(occurrence)), endsAt)),
    endsAt: timestampOf(endsAt),
    updatedAt: timestampOf(changedAt(occurrence) + 1),
    createdBy: edits.createdBy ?? planned.createdBy,
    comment: edits.comment ?? planned.comment,
    annotations: annotations.filter((name) => edits.annotations?.[name] !== ''),
  }
  return withAuthor(silence, authorOf(planned))
}
