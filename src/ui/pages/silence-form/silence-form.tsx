// The form of a silence, with a preview of the alerts that the silence would suppress. The submit button also describes the effect.

import { t } from '@lingui/core/macro'
import { useRouter } from '@tanstack/react-router'
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import type { WireSilence } from '../../../api/v2/schema.ts'
import { overrideAnnotation } from '../../../model/policy-override.ts'
import { breaksPolicy, failureText } from '../../api/failure-text.ts'
import { Button } from '../../components/button/button.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import type { FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { formatShortTime } from '../../components/time/format-time.ts'
import { RoleNotice } from '../../identity/role-notice.tsx'
import { useIdentity, useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { postableFromDraft, validateDraft } from './draft.ts'
import { durationText } from './duration-choice.ts'
import { DurationField, StartField } from './duration-field.tsx'
import { DescriptionFields } from './fields/description-fields.tsx'
import { MatchersField } from './matchers-field.tsx'
import { previewText, previewWarning, submitText } from './preview.ts'
import { PreviewPanel } from './preview-panel.tsx'
import classes from './silence-form.module.css'
import type { DraftState } from './use-draft.ts'
import { useSaveSilence } from './use-save-silence.ts'

interface SilenceFormProps {
  readonly draftState: DraftState
  /** The silence that the user is editing. Undefined for a new silence. */
  readonly replaced: WireSilence | undefined
  /** Runs before the form saves the silence. Returns the silence to replace, or the reason why the user must submit the form again. */
  readonly beforeSave?: () => Promise<{ readonly replaced: WireSilence | undefined } | { readonly stop: string }>
  /** Content above the fields. */
  readonly children?: ReactNode
}

export function SilenceForm({ draftState, replaced, beforeSave, children }: SilenceFormProps) {
  const { live, clock, settings } = useServices()
  useEffect(() => live.pause(), [live])
  const zone = useObservable(settings.timeZone)
  const save = useSaveSilence()
  const matchersField = useRef<FilterBarHandle>(null)
  const form = useRef<HTMLFormElement>(null)
  const [isValidated, setValidated] = useState(false)
  const [isSaving, setSaving] = useState(false)
  const [failure, setFailure] = useState<string>()
  const identity = useIdentity()
  const maySilence = useMaySilence()
  const isIdentified = identity?.name !== undefined
  // Undefined until the policy has refused the silence of an admin.
  const [overrideReason, setOverrideReason] = useState<string>()
  const { draft, validated, preview, latestPreview, change } = draftState
  const errors = isValidated ? validated.errors : {}
  const hasMatchers = validated.matchers.length > 0

  const now = clock.now()
  const duration = durationText(draft.duration, { start: validated.start, now, zone })
  const when = draft.start === undefined ? duration : t`from ${formatShortTime(validated.start, now, zone)} ${duration}`
  const isUpdate = replaced !== undefined

  const submit = async (): Promise<void> => {
    const before = beforeSave === undefined ? { replaced } : await beforeSave()
    if ('stop' in before) return setFailure(before.stop)
    const silence = postableFromDraft(draft, validateDraft(draft, { now: clock.now(), zone }), before.replaced)
    const { done } = submitText(latestPreview(), { isUpdate: before.replaced !== undefined, when })
    const annotations = { ...silence.annotations, ...(overrideReason && { [overrideAnnotation]: overrideReason }) }
    await save({ silence: { ...silence, annotations }, replaced: before.replaced, doneText: done })
  }
  const onSubmit = async (event: FormEvent): Promise<void> => {
    event.preventDefault()
    setValidated(true)
    setFailure(undefined)
    if (validated.errors.chips !== undefined) return matchersField.current?.focus()
    if (Object.keys(validated.errors).length > 0) return focusFirstInvalid(form.current)
    setSaving(true)
    try {
      await submit()
    } catch (error) {
      setFailure(t`${failureText(error)} Your input is kept.`)
      if (breaksPolicy(error) && isIdentified && identity.role === 'admin') setOverrideReason(overrideReason ?? '')
    } finally {
      setSaving(false)
    }
  }

  return (
    <form ref={form} className={classes.form} noValidate onSubmit={(event) => void onSubmit(event)}>
      <div className={classes.matchers}>
        {children}
        <MatchersField
          ref={matchersField}
          chips={draft.chips}
          onChange={(chips) => change({ chips })}
          matchers={validated.matchers}
          counts={preview.countByMatcher}
          error={errors.chips}
        />
        <RoleNotice chips={draft.chips} onChange={(chips) => change({ chips })} />
      </div>
      <div className={classes.preview}>
        <PreviewPanel
          text={hasMatchers ? previewText(preview) : undefined}
          warning={hasMatchers ? previewWarning(preview, validated.matchers) : undefined}
          preview={preview}
        />
      </div>
      <div className={classes.fields}>
        <DurationField
          start={draft.start}
          duration={draft.duration}
          onChange={(duration) => change({ duration })}
          error={errors.duration}
        />
        {replaced?.status.state !== 'active' && (
          <StartField start={draft.start} onChange={(start) => change({ start })} error={errors.start} />
        )}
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
          <Button type="submit" variant="primary" disabled={isSaving || !maySilence}>
            {submitText(preview, { isUpdate, when }).button}
          </Button>
          <CancelButton />
        </div>
      </div>
    </form>
  )
}

function CancelButton() {
  const router = useRouter()
  const cancel = (): void => {
    if (router.history.canGoBack()) router.history.back()
    else void router.navigate({ to: '/silences' })
  }
  return <Button onClick={cancel}>{t`Cancel`}</Button>
}

function focusFirstInvalid(form: HTMLFormElement | null): void {
  // React marks the invalid fields in the next rendering, so the search for the first one must wait.
  requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus())
}
