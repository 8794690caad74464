// The state of the silence form: the draft, its validation, and its preview.

import { useMemo } from 'react'
import type { WirePastAlerts } from '../../../features/history/schema.ts'
import { usePastAlerts } from '../../api/past-queries.ts'
import { useAllGroups } from '../../api/queries.ts'
import { useNow } from '../../components/time/times.tsx'
import { type Chip, matchersOf, parseFilters } from '../../filter/chip.ts'
import { useIdentity } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { chipSetsOf, type SilenceDraft, type ValidatedDraft, validateDraft } from './draft.ts'
import { createPreview, type Preview } from './preview.ts'
import { type KnownLabels, useKnownLabels } from './use-known-labels.ts'
import { useStoredEdits } from './use-stored-edits.ts'

export interface DraftState {
  /** One of the names under which the draft is stored. */
  readonly name: string
  readonly draft: SilenceDraft
  readonly validated: ValidatedDraft
  readonly preview: Preview
  readonly known: KnownLabels
  /**
   * The alerts of the history that the silence would have covered. Undefined without a history, and for several
   * silences.
   */
  readonly past: WirePastAlerts | undefined
  /** Whether the user has typed the name of the creator. Only then is it the user's own. */
  readonly isCreatorTyped: boolean
  readonly change: (change: Partial<SilenceDraft>) => void
  /** Forgets the stored draft. */
  readonly discard: () => void
}

/**
 * @param initial must keep its chips from one rendering to the next
 * @param names those under which the draft is stored
 * @param editedId the id of the silence that the user is editing; '' for a new silence
 */
export function useDraft(initial: SilenceDraft, names: readonly string[], editedId = ''): DraftState {
  const zone = useObservable(useServices().settings.timeZone)
  const now = useNow()
  const { edits, change, discard } = useStoredEdits(names, withParsedChips)
  const edited = { ...initial, ...edits }
  // The server ignores any other creator.
  const draft = { ...edited, creator: useIdentity()?.name ?? edited.creator }
  const { chips, variants, chosen, deliberate, inputZone, start, duration } = draft
  const { data } = useAllGroups()
  const preview = useMemo(
    () =>
      createPreview(chipSetsOf({ chips, variants }).map(matchersOf), data?.alerts ?? [], {
        editedId,
        chosen,
        deliberate,
      }),
    [chips, variants, chosen, deliberate, data, editedId],
  )
  const known = useKnownLabels(preview.sets, chosen !== undefined)
  const past = usePastAlerts((preview.sets.length === 1 && preview.sets[0]) || []).data
  return {
    name: names[0] ?? '',
    known,
    past,
    isCreatorTyped: edited.creator !== initial.creator,
    draft,
    validated: validateDraft(draft, { now, zone }),
    preview,
    // A restored draft has its own times. It follows the alerts that are chosen then, unless its matchers were edited
    // or submitted.
    change: (changed) =>
      change({
        inputZone,
        start,
        duration,
        ...((changed.chips ?? changed.variants ?? changed.unconfirmed) && { chips, variants, chosen }),
        ...(changed.chips && { deliberate: withAddedMatcher(draft, changed.chips) }),
        ...changed,
      }),
    discard,
  }
}

/** Pasted labels come several at a time, and may include some that the user has not looked at. */
function withAddedMatcher({ chips, deliberate = [] }: SilenceDraft, changed: readonly Chip[]): readonly string[] {
  const added = changed.map(({ text }) => text).filter((text) => !chips.some((chip) => chip.text === text))
  return added.length === 1 ? [...deliberate, ...added] : deliberate
}

function withParsedChips({ chips, variants = [], ...edits }: Partial<SilenceDraft>): Partial<SilenceDraft> {
  const parse = (stored: readonly Chip[]) => parseFilters(stored.map(({ text }) => text))
  return chips === undefined ? edits : { ...edits, chips: parse(chips), variants: variants.map(parse) }
}
