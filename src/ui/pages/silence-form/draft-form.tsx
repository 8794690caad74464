// What the forms of silences and schedules share: the layout, the preview, and the way from the button to the request.

import { plural, t } from '@lingui/core/macro'
import { type FormEvent, type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { overrideAnnotation } from '../../../model/policy-override.ts'
import { ApiError } from '../../api/client.ts'
import { breaksPolicy, failureText } from '../../api/failure-text.ts'
import { useAllGroups } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { DialogForm } from '../../components/dialog/dialog-form.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import type { FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { addChip } from '../../filter/chip.ts'
import { RoleNotice } from '../../identity/role-notice.tsx'
import { useIdentity, useMaySilence } from '../../identity/use-identity.ts'
import { useServices } from '../../services.tsx'
import { useMediaQuery } from '../../use-media-query.ts'
import { chipSetsOf, type DraftErrors, type SilenceDraft } from './draft.ts'
import classes from './draft-form.module.css'
import { ExclusionWarning } from './exclusion-warning.tsx'
import { DescriptionFields } from './fields/description-fields.tsx'
import { MatchersField } from './matchers-field.tsx'
import { needsConfirmation, previewText, previewWarning } from './preview.ts'
import { PreviewPanel } from './preview-panel.tsx'
import type { DraftState } from './use-draft.ts'

interface DraftFormProps {
  readonly draftState: DraftState
  readonly buttonText: string
  /** Saves a valid draft. Resolves with a text if the user has to submit again, and rejects with an ApiError. */
  readonly onSave: (draft: SilenceDraft) => Promise<string | undefined>
  readonly onCancel: () => void
  readonly renderTimes: (errors: DraftErrors) => ReactNode
  readonly abovePreview?: ReactNode
  /** Whether this is the form for a new silence. */
  readonly isNew?: boolean
  /** A text beside the button, while no submit has a message of its own. */
  readonly notice?: string | undefined
}

/** The focus begins in the comment, or in the matchers if there are none. Ctrl+Enter submits from any field. */
export function DraftForm(props: DraftFormProps) {
  const { draftState, buttonText, onSave, onCancel, renderTimes, abovePreview, notice } = props
  const { draft, validated, preview, known, change } = draftState
  const warning = previewWarning(preview, [...known.corrections.keys()])
  const { settings } = useServices()
  const identity = useIdentity()
  const maySilence = useMaySilence()
  // Without the alerts, the form cannot know whether to ask for a confirmation.
  const { isPending } = useAllGroups()
  // On a phone, the preview is out of sight, so its warning stands above the button.
  const isNarrow = useMediaQuery('(max-width: 900px)')
  const matchersField = useRef<FilterBarHandle>(null)
  const button = useRef<HTMLButtonElement>(null)
  const [phase, setPhase] = useState<'untried' | 'editing' | 'confirming' | 'saving'>('untried')
  const [failure, setFailure] = useState<string>()
  // Undefined until the policy has refused the draft of an admin.
  const [overrideReason, setOverrideReason] = useState<string>()
  const [hasAsked, setAsked] = useState(false)
  const isAnonymous = draft.creator.trim() === ''
  const errors = {
    ...(phase === 'untried' ? validated.conflicts : validated.errors),
    ...(hasAsked && isAnonymous && { creator: t`Enter your name, or save again without one.` }),
  }
  const [beganEmpty] = useState(preview.sets.length === 0)
  const isLinked = props.isNew === true && !beganEmpty && draft.chosen === undefined
  useEffect(() => {
    if (beganEmpty) matchersField.current?.focus()
  }, [beganEmpty])

  const save = async (): Promise<void> => {
    setPhase('saving')
    if (draftState.isCreatorTyped) settings.creator.set(draft.creator.trim())
    try {
      const override = overrideReason ? [{ row: -1, name: overrideAnnotation, text: overrideReason }] : []
      const stop = await onSave({ ...draft, annotations: [...draft.annotations, ...override] })
      // The button stays disabled until the next page has replaced the form.
      if (stop === undefined) return draftState.discard()
      setFailure(stop)
    } catch (error) {
      const isLost = error instanceof ApiError && error.kind === 'unreachable'
      const reason = isLost
        ? t`The connection to the server failed. Try again: nothing will be saved twice.`
        : failureText(error)
      setFailure(t`${reason} Your input has been kept.`)
      if (breaksPolicy(error) && identity?.name && identity.role === 'admin') setOverrideReason(overrideReason ?? '')
    }
    setPhase('editing')
  }
  const onSubmit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setFailure(undefined)
    // The invalid fields must be marked before the first of them can be found.
    flushSync(() => {
      setPhase('editing')
      setAsked(true)
    })
    if (validated.errors.chips !== undefined) matchersField.current?.focus()
    else if (Object.keys(validated.errors).length > 0 || (isAnonymous && !hasAsked))
      event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
    else if (needsConfirmation(preview)) setPhase('confirming')
    else void save()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    event.stopPropagation()
    if (event.repeat) return
    // A matcher that is still being typed becomes a chip when its input loses the focus.
    flushSync(() => button.current?.focus())
    button.current?.click()
  }
  const cancel = (): void => {
    draftState.discard()
    onCancel()
  }

  return (
    <>
      <form className={card.ground} noValidate onSubmit={onSubmit} onKeyDownCapture={onKeyDown}>
        <div className={classes.columns}>
          <div className={`${card.box} ${classes.fields}`}>
            <div>
              <MatchersField ref={matchersField} draftState={draftState} error={errors.chips} isLinked={isLinked} />
              {isNarrow && <ExclusionWarning draftState={draftState} />}
              <RoleNotice
                silences={chipSetsOf(draft)}
                onRestrict={(needed) => change({ chips: needed.reduce(addChip, draft.chips) })}
              />
            </div>
            <DescriptionFields draft={draft} errors={errors} onChange={change} autoFocus={!beganEmpty}>
              {renderTimes(errors)}
            </DescriptionFields>
          </div>
          <div className={classes.preview}>
            {abovePreview}
            <PreviewPanel warning={isNarrow ? undefined : warning} preview={preview} past={draftState.past}>
              {!isNarrow && <ExclusionWarning draftState={draftState} />}
            </PreviewPanel>
          </div>
        </div>
        <div className={`${card.box} ${classes.footer}`} data-submit-bar>
          {(failure ?? notice) !== undefined && (
            <p className={classes.failure} role="alert">
              {failure ?? notice}
            </p>
          )}
          {overrideReason !== undefined && (
            <TextField
              label={t`Reason for overriding the policy`}
              value={overrideReason}
              onChange={setOverrideReason}
              autoFocus
            />
          )}
          {isNarrow && warning !== undefined && (
            <span className={classes.caution} role="status">
              {warning}
            </span>
          )}
          {preview.extra.size > 0 && (
            <strong className={classes.caution} role="status">
              {plural(preview.extra.size, {
                one: 'Also silences # alert that you did not choose.',
                other: 'Also silences # alerts that you did not choose.',
              })}
            </strong>
          )}
          <div className={classes.buttons}>
            <Button
              ref={button}
              type="submit"
              variant="primary"
              disabled={phase === 'saving' || isPending || !maySilence}
              // The second click of a double click would confirm a warning that the user has had no time to read.
              onClick={(event) => event.detail > 1 && event.preventDefault()}
            >
              {buttonText}
            </Button>
            <Button onClick={cancel}>{t`Cancel`}</Button>
            <kbd className="quiet">Ctrl+Enter</kbd>
          </div>
        </div>
      </form>
      {phase === 'confirming' && (
        <DialogForm
          title={t`Silence this many alerts?`}
          description={previewText(preview)}
          submit={
            <Button type="submit" variant="primary">
              {buttonText}
            </Button>
          }
          onSubmit={() => void save()}
          onClose={() => setPhase('editing')}
        >
          {warning}
        </DialogForm>
      )}
    </>
  )
}
