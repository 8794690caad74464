// The state of the silence form: the draft, its validation, and its preview.

import { useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import { useAllGroups } from '../../api/queries.ts'
import { formatLocalDateTime, parseLocalDateTime } from '../../components/time/local-date-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { matchersOf } from '../../filter/chip.ts'
import { useIdentity } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import type { TimeZone } from '../../settings/settings.ts'
import { type SilenceDraft, type ValidatedDraft, validateDraft } from './draft.ts'
import { createPreview, type Preview } from './preview.ts'

export interface DraftState {
  readonly draft: SilenceDraft
  readonly validated: ValidatedDraft
  /** The preview that the form shows. While the user types, it may be older than the draft. */
  readonly preview: Preview
  readonly latestPreview: () => Preview
  readonly change: (change: Partial<SilenceDraft>) => void
}

/** @param editedId the id of the silence that the user is editing; '' for a new silence */
export function useDraft(initial: SilenceDraft, editedId = ''): DraftState {
  const zone = useObservable(useServices().settings.timeZone)
  const now = useNow()
  const [edited, setDraft] = useState(initial)
  // The server ignores any other creator.
  const draft = { ...edited, creator: useIdentity()?.name ?? edited.creator }
  const previousZone = useRef(zone)
  useEffect(() => {
    const previous = previousZone.current
    if (previous === zone) return
    previousZone.current = zone
    setDraft((draft) => convertTimes(draft, previous, zone))
  }, [zone])
  const { data } = useAllGroups()
  const chips = useDeferredValue(draft.chips)
  const preview = useMemo(() => createPreview(matchersOf(chips), data?.alerts ?? [], editedId), [chips, data, editedId])
  return {
    draft,
    validated: validateDraft(draft, { now, zone }),
    preview,
    latestPreview: () => createPreview(matchersOf(draft.chips), data?.alerts ?? [], editedId),
    change: (change) => setDraft((draft) => ({ ...draft, ...change })),
  }
}

/** Converts the start and the end of a draft to another time zone. They stay the same instants. */
function convertTimes(draft: SilenceDraft, from: TimeZone, to: TimeZone): SilenceDraft {
  const convert = (text: string): string => {
    const instant = parseLocalDateTime(text, from)
    return instant === undefined ? text : formatLocalDateTime(instant, to)
  }
  const { start, duration } = draft
  return {
    ...draft,
    start: start === undefined ? undefined : convert(start),
    duration: duration.kind === 'until' ? { kind: 'until', text: convert(duration.text) } : duration,
  }
}
