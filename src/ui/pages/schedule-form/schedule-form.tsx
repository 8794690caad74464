// The form of a schedule. It shares its layout, and all fields except the times, with the form of a silence.

import { t } from '@lingui/core/macro'
import { Link, useNavigate } from '@tanstack/react-router'
import { type FormEvent, useState } from 'react'
import type { WireRecurrence } from '../../../features/schedules/schema.ts'
import { overrideAnnotation } from '../../../model/policy-override.ts'
import { breaksPolicy, failureText } from '../../api/failure-text.ts'
import { useScheduleChanges } from '../../api/schedule-queries.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { RoleNotice } from '../../identity/role-notice.tsx'
import { useIdentity, useMaySilence } from '../../identity/use-identity.ts'
import { useServices } from '../../services.tsx'
import { postableFromDraft, type SilenceDraft } from '../silence-form/draft.ts'
import { DescriptionFields } from '../silence-form/fields/description-fields.tsx'
import { MatchersField } from '../silence-form/matchers-field.tsx'
import { previewText, previewWarning } from '../silence-form/preview.ts'
import { PreviewPanel } from '../silence-form/preview-panel.tsx'
import classes from '../silence-form/silence-form.module.css'
import { useDraft } from '../silence-form/use-draft.ts'
import { OccurrencePreview } from './occurrence-preview.tsx'
import { RecurrenceFields, recurrenceDraftOf, recurrenceOf } from './recurrence-fields.tsx'

interface ScheduleFormProps {
  /** Empty for a new schedule. */
  readonly id: string
  readonly initialSilence: SilenceDraft
  readonly initialRecurrence: WireRecurrence
}

export function ScheduleForm({ id, initialSilence, initialRecurrence }: ScheduleFormProps) {
  const { toasts, settings } = useServices()
  const navigate = useNavigate()
  const { save } = useScheduleChanges()
  const identity = useIdentity()
  const maySilence = useMaySilence()
  const { draft, validated, preview, change } = useDraft(initialSilence)
  const [times, setTimes] = useState(() => recurrenceDraftOf(initialRecurrence))
  const [isSaving, setSaving] = useState(false)
  const [failure, setFailure] = useState<string>()
  // Undefined until the policy has refused the schedule of an admin.
  const [overrideReason, setOverrideReason] = useState<string>()
  const errors = failure === undefined ? {} : validated.errors
  const recurrence = recurrenceOf(times)

  const onSubmit = async (event: FormEvent): Promise<void> => {
    event.preventDefault()
    const [mistake] = Object.values(validated.errors)
    if (mistake !== undefined || recurrence === undefined) return setFailure(mistake ?? t`Choose a day and a time.`)
    const { matchers, createdBy, comment, annotations: own } = postableFromDraft(draft, validated, undefined)
    const annotations = { ...own, ...(overrideReason && { [overrideAnnotation]: overrideReason }) }
    setSaving(true)
    try {
      await save({ id, matchers, createdBy, comment, annotations, ...recurrence })
      if (id === '') settings.creator.set(createdBy)
      toasts.done(t`Schedule saved`)
      await navigate({ to: '/silences/calendar', replace: true })
    } catch (error) {
      setFailure(t`${failureText(error)} Your input is kept.`)
      if (breaksPolicy(error) && identity?.name && identity.role === 'admin') setOverrideReason(overrideReason ?? '')
    } finally {
      setSaving(false)
    }
  }

  return (
    <form className={classes.form} noValidate onSubmit={(event) => void onSubmit(event)}>
      <div className={classes.matchers}>
        <MatchersField
          chips={draft.chips}
          onChange={(chips) => change({ chips })}
          matchers={validated.matchers}
          counts={preview.countByMatcher}
          error={errors.chips}
        />
        <RoleNotice chips={draft.chips} onChange={(chips) => change({ chips })} />
      </div>
      <div className={classes.preview}>
        <OccurrencePreview recurrence={recurrence} />
        <PreviewPanel
          text={validated.matchers.length > 0 ? previewText(preview) : undefined}
          // That no alert matches at the moment is normal for a schedule.
          warning={
            validated.matchers.length > 0 && preview.matching.length > 0
              ? previewWarning(preview, validated.matchers)
              : undefined
          }
          preview={preview}
        />
      </div>
      <div className={classes.fields}>
        <RecurrenceFields draft={times} onChange={setTimes} />
        <DescriptionFields draft={draft} errors={errors} onChange={change} />
        {failure !== undefined && (
          <p className={classes.failure} role="alert">
            {failure}
          </p>
        )}
        {overrideReason !== undefined && (
          <TextField label={t`Reason for overriding the policy`} value={overrideReason} onChange={setOverrideReason} />
        )}
        <div className={classes.buttons}>
          <Button type="submit" variant="primary" disabled={isSaving || !maySilence}>{t`Save schedule`}</Button>
          <Link to="/silences/calendar" className={buttonClass()}>{t`Cancel`}</Link>
        </div>
      </div>
    </form>
  )
}
