// Asks who acknowledges alerts, with which note, and for how long.

import { plural, t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { failureText } from '../../../api/failure-text.ts'
import { Button } from '../../../components/button/button.tsx'
import { DialogForm } from '../../../components/dialog/dialog-form.tsx'
import { ChoiceGroup } from '../../../components/field/choice-group.tsx'
import { FieldError } from '../../../components/field/field-error.tsx'
import { TextField } from '../../../components/field/text-field.tsx'
import { useIdentity } from '../../../identity/use-identity.ts'
import { useServices } from '../../../services.tsx'
import { authorsText, keptText } from './acknowledgement-texts.ts'
import { endAfter, useDurationChoices } from './durations.ts'
import { GroupChoice, useExtent } from './group-choice.tsx'
import { type SeenAcknowledgements, useAcknowledgementChanges } from './use-acknowledgements.ts'

/** What the dialog was opened for. It does not follow later changes, so that the server can tell what the user saw. */
export interface ChosenAlerts extends SeenAcknowledgements {
  readonly fingerprints: readonly string[]
  /** Why the server has refused an acknowledgement without a note. */
  readonly refusal?: string
}

interface AcknowledgeDialogProps extends ChosenAlerts {
  readonly onClose: () => void
}

export function AcknowledgeDialog(props: AcknowledgeDialogProps) {
  const { fingerprints, replaced = [], skipped = [], refusal, onClose } = props
  const { settings, clock } = useServices()
  const identityName = useIdentity()?.name
  const [existing] = replaced
  const [name, setName] = useState(settings.creator.value)
  const [comment, setComment] = useState(existing?.comment ?? '')
  const extent = useExtent({
    duration: existing?.endsAt === undefined ? 'resolved' : 'unchanged',
    group: existing?.group === true,
  })
  const { duration, setDuration, group } = extent
  const { mutate, error, isPending } = useMutation({ mutationFn: useAcknowledgementChanges().save, onSuccess: onClose })
  const createdBy = identityName ?? name.trim()
  const authors = authorsText(replaced.filter((each) => each.createdBy !== createdBy))
  const submit = (): void => {
    const endsAt = duration === 'unchanged' ? existing?.endsAt : endAfter(duration, clock.now())
    settings.creator.set(createdBy)
    mutate({
      fingerprints,
      createdBy,
      comment: comment.trim(),
      replaced,
      skipped,
      ...(endsAt && { endsAt }),
      ...(group && { group }),
    })
  }
  const choices = [
    ...(existing?.endsAt === undefined ? [] : [{ value: 'unchanged', text: t`As before` }]),
    ...useDurationChoices([1, 4, 12, 24]),
  ]
  return (
    <DialogForm
      title={plural(fingerprints.length, { one: 'Acknowledge # alert', other: 'Acknowledge # alerts' })}
      description={t`Acknowledged alerts do not escalate. No reminders are sent while all of a group's alerts are acknowledged. New and resolved alerts are still reported.`}
      submit={
        <Button type="submit" variant="primary" disabled={isPending || createdBy === ''}>{t`Acknowledge`}</Button>
      }
      onSubmit={submit}
      onClose={onClose}
    >
      {authors !== '' && <strong>{t`This replaces the acknowledgement by ${authors}.`}</strong>}
      {skipped.length > 0 && <span>{keptText(skipped)}</span>}
      {identityName === undefined && (
        <TextField label={t`Your name`} value={name} onChange={setName} autoFocus={name === ''} />
      )}
      <TextField label={t`Note`} value={comment} onChange={setComment} autoFocus={createdBy !== ''} />
      <ChoiceGroup label={t`Duration`} value={duration} onChange={setDuration} choices={choices} />
      <GroupChoice {...extent} />
      <FieldError text={error === null ? refusal : failureText(error)} />
    </DialogForm>
  )
}
