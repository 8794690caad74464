// The form of a schedule. It shares its layout, and all fields except the times, with the form of a silence.

import { t } from '@lingui/core/macro'
import { useNavigate } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import type { WirePostableSilence } from '../../../api/v2/schema.ts'
import { droppedSkips } from '../../../features/schedules/save-effects.ts'
import type { WirePostableSchedule, WireRecurrence, WireSchedule } from '../../../features/schedules/schema.ts'
import { showSavedSchedule, useScheduleChange, useSchedules } from '../../api/schedule-queries.ts'
import { asNewSchedule, saveSchedule } from '../../api/schedule-writes.ts'
import { useIdentity } from '../../identity/use-identity.ts'
import { clockTolerance } from '../../page-clock.ts'
import { useServices } from '../../services.tsx'
import { hasSameMatchers } from '../../silences/wire-silence.ts'
import { leftAloneText, periodsText, scheduleName } from '../calendar/schedule-texts.ts'
import { postableFromDraft, type SilenceDraft } from '../silence-form/draft.ts'
import { DraftForm } from '../silence-form/draft-form.tsx'
import { useDraft } from '../silence-form/use-draft.ts'
import { discardStoredEdits, useStoredEdits, useVisitName } from '../silence-form/use-stored-edits.ts'
import { OccurrencePreview } from './occurrence-preview.tsx'
import { RecurrenceFields } from './recurrence-fields.tsx'
import {
  describeChanges,
  mergeFields,
  postableOf,
  type RecurrenceDraft,
  recurrenceDraftOf,
  recurrenceOf,
} from './schedule-fields.ts'
import { submitEdit } from './submit-edit.ts'

/** The schedule that the form edits. */
export interface EditedSchedule {
  /** The version in which the user makes changes. */
  readonly base: WireSchedule
  /** Undefined if the schedule has been deleted. */
  readonly latest: WireSchedule | undefined
  /** Stores the version with the user's changes, so that a reload does not take them for changes to a later one. */
  readonly setBase: (base: WireSchedule) => void
  readonly discard: () => void
}

interface ScheduleFormProps {
  /** Absent for a new schedule. */
  readonly edited?: EditedSchedule
  readonly initialSilence: SilenceDraft
  readonly initialRecurrence: WireRecurrence
  /** The name of the stored draft in which the user has clicked Repeat. It is kept for Back, until this is saved. */
  readonly silenceDraft?: string | undefined
}

export function ScheduleForm({ edited, initialSilence, initialRecurrence, silenceDraft }: ScheduleFormProps) {
  const services = useServices()
  const navigate = useNavigate()
  const write = useScheduleChange()
  const { refetch } = useSchedules()
  const isSignedIn = useIdentity()?.name !== undefined
  const name = `schedule ${edited?.base.id ?? ''} ${useVisitName()}`
  const draftState = useDraft(initialSilence, [name])
  const storedTimes = useStoredEdits<RecurrenceDraft>([`times of ${name}`])
  const times = { ...recurrenceDraftOf(initialRecurrence), ...storedTimes.edits }
  const [warnedOf, setWarnedOf] = useState<readonly string[]>([])
  const [isKnownDeleted, setKnownDeleted] = useState(false)
  // The name of a user who is signed in is no change that the user has made.
  const content = isSignedIn ? { ...draftState.draft, creator: initialSilence.creator } : draftState.draft

  const withBase =
    <Change,>(apply: (change: Change) => void) =>
    (change: Change): void => {
      edited?.setBase(edited.base)
      apply(change)
    }
  const rebase = (latest: WireSchedule, { base, setBase }: EditedSchedule): void => {
    const { fields } = mergeFields({ content, times }, { base, latest })
    draftState.change(fields.content)
    storedTimes.change(fields.times)
    setBase(latest)
  }
  const hasLeft = useRef(false)
  // A change to a field that the user has changed too waits until the server has refused the save.
  useEffect(() => {
    const latest = edited?.latest
    if (hasLeft.current || !edited || !latest || Date.parse(latest.updatedAt) <= Date.parse(edited.base.updatedAt))
      return
    if (!mergeFields({ content, times }, { base: edited.base, latest }).hasConflict) rebase(latest, edited)
  })
  const leave = (): void => {
    hasLeft.current = true
    storedTimes.discard()
    edited?.discard()
    void navigate({ to: '/silences/calendar', replace: true })
  }
  const finish = (saved: WireSchedule): undefined => {
    if (silenceDraft !== undefined) discardStoredEdits(silenceDraft)
    const known = (edited?.latest?.skipped ?? []).map(({ startsAt }) => startsAt)
    const moved = saved.skipped?.filter(({ startsAt }) => !known.includes(startsAt)) ?? []
    const periods = periodsText(moved, services)
    const skips = moved.length === 0 ? '' : ` · ${t`Skipped: ${periods}`}`
    const dropped = periodsText(
      edited?.latest ? droppedSkips(edited.latest, saved, services.clock.now()) : [],
      services,
    )
    const loss = dropped && ` · ${t`These skips no longer apply: ${dropped}`}`
    services.toasts.done(t`Schedule saved: ${scheduleName(saved)}` + skips + loss + leftAloneText(saved, services))
    showSavedSchedule(services.queries, saved)
    leave()
  }

  const create = async (draft: SilenceDraft, body: WirePostableSchedule): Promise<undefined> => {
    const { unconfirmed } = draft
    draftState.change({ unconfirmed: [...unconfirmed, postableFromDraft(draft, draftState.validated, undefined)] })
    const { data = [] } = unconfirmed.length === 0 ? {} : await refetch({ throwOnError: true })
    const created = data.find((stored) => unconfirmed.some((sent) => isFrom(sent, stored)))
    return finish(await write((client) => saveSchedule(client, { ...body, id: created?.id ?? '' }, created?.updatedAt)))
  }
  const onSave = async (draft: SilenceDraft): Promise<string | undefined> => {
    const body = postableOf({ content: draft, times })
    if (body === undefined) return t`Choose a day and a time.`
    if (edited === undefined) return create(draft, body)
    const { base } = edited
    if (isKnownDeleted && edited.latest === undefined) return create(draft, asNewSchedule(body, base))
    const outcome = await write((client) => submitEdit(client, { base, body, warnedOf, now: services.clock.now() }))
    switch (outcome.kind) {
      case 'saved':
        return finish(outcome.schedule)
      case 'deleted':
        setKnownDeleted(true)
        return t`Not saved: someone has deleted this schedule. Save again to create it anew.`
      case 'outdated': {
        rebase(outcome.latest, edited)
        const changes = describeChanges({ base, latest: outcome.latest }).join('; ') || '–'
        return t`Not saved: someone has changed this schedule (${changes}). The fields that you changed keep your input. Check them, and save again.`
      }
      case 'has losses': {
        setWarnedOf([...outcome.edited, ...outcome.ended].map(({ startsAt }) => startsAt))
        const periods = periodsText(outcome.edited, services)
        const running = periodsText(outcome.ended, services)
        const end = running && t`Saving ends the running silence (${running}) at once, so its alerts are notified.`
        return periods === ''
          ? t`Not saved yet. ${end} Save again to do that.`
          : `${t`Not saved yet: this changes the time or the matchers of occurrences that someone has extended or edited (${periods}). Save again to discard those edits.`} ${end}`.trim()
      }
      default:
        return outcome satisfies never
    }
  }
  return (
    <DraftForm
      draftState={{ ...draftState, change: withBase(draftState.change) }}
      buttonText={t`Save schedule`}
      onSave={onSave}
      onCancel={leave}
      renderTimes={() => <RecurrenceFields draft={times} onChange={withBase(storedTimes.change)} />}
      abovePreview={
        <OccurrencePreview recurrence={recurrenceOf(times)} skipped={(edited?.latest ?? edited?.base)?.skipped ?? []} />
      }
    />
  )
}

/** Whether a submit without a response has created this schedule. The start of such a request is when it was made. */
function isFrom(sent: WirePostableSilence, stored: WireSchedule): boolean {
  return (
    Date.parse(stored.updatedAt) > Date.parse(sent.startsAt) - clockTolerance &&
    sent.comment === stored.comment &&
    hasSameMatchers(sent, stored)
  )
}
