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
import { endAfter, useDurationChoices } from './durations.ts'
import { GroupChoice, useExtent } from './group-choice.tsx'
import { useAcknowledgementChanges, useAcknowledgements } from './use-acknowledgements.ts'

interface AcknowledgeDialogProps {
  readonly fingerprints: readonly string[]
  /** Why the server has refused an acknowledgement without a note. */
  readonly refusal?: string
  readonly onClose: () => void
}

export function AcknowledgeDialog({ fingerprints, refusal, onClose }: AcknowledgeDialogProps) {
  const { settings, clock } = useServices()
  const identityName = useIdentity()?.name
  const existing = useAcknowledgements()?.get(fingerprints[0] ?? '')
  const [name, setName] = useState(settings.creator.value)
  const [comment, setComment] = useState(existing?.comment ?? '')
  const extent = useExtent({
    duration: existing?.endsAt === undefined ? 'resolved' : 'unchanged',
    group: existing?.group === true,
  })
  const { duration, setDuration, group } = extent
  const { mutate, error, isPending } = useMutation({ mutationFn: useAcknowledgementChanges().save, onSuccess: onClose })
  const createdBy = identityName ?? name.trim()
  const submit = (): void => {
    const endsAt = duration === 'unchanged' ? existing?.endsAt : endAfter(duration, clock.now())
    settings.creator.set(createdBy)
    mutate({ fingerprints, createdBy, comment: comment.trim(), ...(endsAt && { endsAt }), ...(group && { group }) })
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
