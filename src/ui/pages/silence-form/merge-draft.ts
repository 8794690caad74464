// Combines the draft of a silence with what someone else has changed since the user opened the form. The functions are
// pure.

import { t } from '@lingui/core/macro'
import type { WireSilence } from '../../../api/v2/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { formatShortTime } from '../../components/time/format-time.ts'
import { formatList } from '../../i18n/formats.ts'
import type { TimeZone } from '../../settings/settings.ts'
import { changedFields, ownAnnotations, type SilenceField, wireMatcherText } from '../../silences/wire-silence.ts'
import {
  type Annotation,
  draftFromContent,
  draftFromSilence,
  hasEndOf,
  hasStartOf,
  type SilenceDraft,
} from './draft.ts'

interface Versions {
  /** The version from which the draft was made. */
  readonly base: WireSilence
  readonly latest: WireSilence
  readonly now: Instant
  readonly zone: TimeZone
}

export interface Merge {
  /** Has the fields that the user has changed, and all others from the latest version. */
  readonly draft: SilenceDraft
  /** Says what has changed, and which of these changes saving would overwrite. */
  readonly note: string
}

/** Annotations are merged one by one, because the form shows some of them as separate options. */
export function mergeDraft(draft: SilenceDraft, versions: Versions): Merge {
  const { base, latest, now, zone } = versions
  const original = draftFromContent(base)
  const theirs = draftFromSilence(latest, { now, zone: draft.inputZone })
  // The times of an expired silence say only when it was ended.
  const isExpired = latest.status.state === 'expired'
  const chipTexts = ({ chips }: SilenceDraft): string => JSON.stringify(chips.map(({ text }) => text))
  const isEdited: Readonly<Record<SilenceField, boolean>> = {
    matchers: draft.variants.length > 0 || chipTexts(draft) !== chipTexts(original),
    startsAt: draft.start === undefined ? base.status.state === 'pending' : !hasStartOf(draft, base),
    endsAt: !hasEndOf(draft, base),
    createdBy: draft.creator.trim() !== base.createdBy.trim(),
    comment: draft.comment.trim() !== base.comment.trim(),
    annotations: changedNames(original.annotations, draft.annotations).some((name) =>
      changedNames(original.annotations, theirs.annotations).includes(name),
    ),
  }
  const merged: SilenceDraft = {
    ...draft,
    ...(!isEdited.matchers && { chips: theirs.chips }),
    ...(!isEdited.startsAt && !isExpired && { start: theirs.start }),
    ...(!isEdited.endsAt && !isExpired && { duration: theirs.duration }),
    ...(!isEdited.createdBy && { creator: theirs.creator }),
    ...(!isEdited.comment && { comment: theirs.comment }),
    annotations: mergeAnnotations(draft.annotations, original.annotations, theirs.annotations),
  }
  // A replacement begins when it is made, which is no change of the start that the user needs to hear of.
  const hasBegun = [base, latest].every(({ startsAt }) => Date.parse(startsAt) <= now)
  const changed = changedFields(base, latest).filter(
    (field) => !(field === 'startsAt' && (hasBegun || isExpired)) && !(field === 'endsAt' && isExpired),
  )
  const changes = changed.map((field) => `${fieldNames[field]}: ${valueText(field, versions)}`).join('; ')
  const overwritten = changed
    .filter((field) => isEdited[field] && field !== 'createdBy')
    .map((each) => fieldNames[each])
  const sentences = [
    base.status.state === 'expired' && !isExpired && t`Someone has already recreated this silence.`,
    // This comes early, because a long comment would push it out of sight on a phone.
    overwritten.length > 0 && t`Saving overwrites someone else’s change: ${formatList(overwritten)}.`,
    changed.length > 0 && t`This silence was changed meanwhile. ${changes}.`,
    changed.length === 0 && !isExpired && t`This silence was saved again meanwhile.`,
    isExpired && t`This silence expired at ${formatShortTime(Date.parse(latest.endsAt), now, zone)}.`,
    isExpired ? t`Saving creates a new silence.` : t`Your input has been kept. Check the form, and save again.`,
  ]
  return { draft: merged, note: sentences.filter(Boolean).join(' ') }
}

const fieldNames: Readonly<Record<SilenceField, string>> = {
  matchers: t`Matchers`,
  startsAt: t`Start`,
  endsAt: t`End`,
  createdBy: t`Creator`,
  comment: t`Comment`,
  annotations: t`Annotations`,
}

function valueText(field: SilenceField, { latest, now, zone }: Versions): string {
  switch (field) {
    case 'matchers':
      return latest.matchers.map(wireMatcherText).join(', ')
    case 'startsAt':
    case 'endsAt':
      return formatShortTime(Date.parse(latest[field]), now, zone)
    case 'createdBy':
    case 'comment':
      return `“${latest[field]}”`
    case 'annotations':
      return (
        ownAnnotations(latest)
          .map(([name, text]) => `${name}=${text}`)
          .join(', ') || t`none`
      )
    default:
      return field satisfies never
  }
}

/** Returns the names of the annotations that were added, changed or removed. */
function changedNames(before: readonly Annotation[], after: readonly Annotation[]): readonly string[] {
  const textIn = (list: readonly Annotation[], name: string) => list.find((each) => each.name === name)?.text
  return [...before, ...after].map(({ name }) => name).filter((name) => textIn(before, name) !== textIn(after, name))
}

function mergeAnnotations(
  mine: readonly Annotation[],
  original: readonly Annotation[],
  theirs: readonly Annotation[],
): readonly Annotation[] {
  const edited = changedNames(original, mine)
  return [
    ...theirs.filter(({ name }) => !edited.includes(name)),
    ...mine.filter(({ name }) => edited.includes(name)),
  ].map((annotation, row) => ({ ...annotation, row }))
}
