// The form of a schedule. It shares its layout, and all fields except the times, with the form of a silence.

import { t } from '@lingui/core/macro'
import { useNavigate } from '@tanstack/react-router'
import type { WirePostableSilence } from '../../../api/v2/schema.ts'
import type { WireRecurrence, WireSchedule } from '../../../features/schedules/schema.ts'
import { useScheduleChanges, useSchedules } from '../../api/schedule-queries.ts'
import { clockTolerance } from '../../page-clock.ts'
import { useServices } from '../../services.tsx'
import { hasSameMatchers } from '../../silences/wire-silence.ts'
import { postableFromDraft, type SilenceDraft } from '../silence-form/draft.ts'
import { DraftForm } from '../silence-form/draft-form.tsx'
import { useDraft } from '../silence-form/use-draft.ts'
import { discardStoredEdits, useBlankFormName, useStoredEdits } from '../silence-form/use-stored-edits.ts'
import { OccurrencePreview } from './occurrence-preview.tsx'
import { type RecurrenceDraft, RecurrenceFields, recurrenceDraftOf, recurrenceOf } from './recurrence-fields.tsx'

interface ScheduleFormProps {
  /** Empty for a new schedule. */
  readonly id: string
  /** Fields that the user has not changed follow these two, so saving keeps what a colleague has changed meanwhile. */
  readonly initialSilence: SilenceDraft
  readonly initialRecurrence: WireRecurrence
  /** The name of the stored draft in which the user has clicked Repeat. It is kept for Back, until this is saved. */
  readonly silenceDraft?: string | undefined
}

export function ScheduleForm({ id, initialSilence, initialRecurrence, silenceDraft }: ScheduleFormProps) {
  const { toasts } = useServices()
  const navigate = useNavigate()
  const { save } = useScheduleChanges()
  const { refetch } = useSchedules()
  const blankName = useBlankFormName()
  const name = `schedule ${id || blankName}`
  const draftState = useDraft(initialSilence, [name])
  const { validated, change } = draftState
  const storedTimes = useStoredEdits<RecurrenceDraft>([`times of ${name}`])
  const times = { ...recurrenceDraftOf(initialRecurrence), ...storedTimes.edits }
  const recurrence = recurrenceOf(times)
  const leave = (): void => {
    storedTimes.discard()
    void navigate({ to: '/silences/calendar', replace: true })
  }

  /** Returns the id of the schedule that a submit without a response has created, or ''. */
  const findCreated = async ({ unconfirmed }: SilenceDraft): Promise<string> => {
    const { data = [] } = unconfirmed.length === 0 ? {} : await refetch({ throwOnError: true })
    // The start of such a request is the time at which it was made.
    const isFrom = (sent: WirePostableSilence, stored: WireSchedule): boolean =>
      Date.parse(stored.updatedAt) > Date.parse(sent.startsAt) - clockTolerance &&
      sent.comment === stored.comment &&
      hasSameMatchers(sent, stored)
    return data.find((stored) => unconfirmed.some((sent) => isFrom(sent, stored)))?.id ?? ''
  }
  const onSave = async (draft: SilenceDraft): Promise<string | undefined> => {
    if (recurrence === undefined) return t`Choose a day and a time.`
    const silence = postableFromDraft(draft, validated, undefined)
    const { matchers, createdBy, comment, annotations = {} } = silence
    if (id === '') change({ unconfirmed: [...draft.unconfirmed, silence] })
    await save({ id: id || (await findCreated(draft)), matchers, createdBy, comment, annotations, ...recurrence })
    if (silenceDraft !== undefined) discardStoredEdits(silenceDraft)
    toasts.done(t`Schedule saved`)
    leave()
    return undefined
  }
  return (
    <DraftForm
      draftState={draftState}
      buttonText={t`Save schedule`}
      onSave={onSave}
      onCancel={leave}
      renderTimes={() => <RecurrenceFields draft={times} onChange={storedTimes.change} />}
      abovePreview={<OccurrencePreview recurrence={recurrence} />}
    />
  )
}
