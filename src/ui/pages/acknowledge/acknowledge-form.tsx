// The buttons of the page. Without a login, the name is the last one typed in this browser. Without one, the
// acknowledgement says only which receiver has got the link, so that one tap is enough.

import { plural, t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import { useParams, useSearch } from '@tanstack/react-router'
import { useId, useState } from 'react'
import type { WireLinkedGroup } from '../../../features/escalation/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { Button } from '../../components/button/button.tsx'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { useIdentity, useMaySilence } from '../../identity/use-identity.ts'
import { useServices } from '../../services.tsx'
import { endAfter, useDurationChoices } from '../alerts/acknowledge/durations.ts'
import { EscalateButton } from '../alerts/acknowledge/escalate-button.tsx'
import { GroupChoice, useExtent } from '../alerts/acknowledge/group-choice.tsx'
import { useAcknowledgementChanges } from '../alerts/acknowledge/use-acknowledgements.ts'
import classes from './acknowledge-page.module.css'

export function AcknowledgeForm({ unacknowledged: fingerprints, onRequest }: WireLinkedGroup) {
  const { settings, clock } = useServices()
  const { receiver: [receiver = ''] = [] } = useSearch({ strict: false })
  const { group: link = '' } = useParams({ strict: false })
  const formId = useId()
  const identityName = useIdentity()?.name
  const [name, setName] = useState(settings.creator.value)
  const [comment, setComment] = useState('')
  const extent = useExtent({ duration: 'resolved', group: false })
  const { duration, setDuration, group } = extent
  const choices = useDurationChoices([1, 4])
  const { mutate, error, isPending } = useMutation({ mutationFn: useAcknowledgementChanges().save })
  if (!useMaySilence()) return <p>{t`Viewers cannot acknowledge alerts. Ask an admin for the silencer role.`}</p>
  // Without a name, the receiver that was paged answers.
  const unnamed = receiver
  const createdBy = identityName ?? (name.trim() || unnamed)
  const escalate = (
    <EscalateButton
      alerts={{ link }}
      onRequest={onRequest}
      suggestedName={name.trim()}
      suggestedNote={comment}
      unnamed={unnamed}
      variant={fingerprints.length === 0 ? 'text' : 'secondary'}
    />
  )
  if (fingerprints.length === 0) return <p>{escalate}</p>
  return (
    <>
      <form
        id={formId}
        className={classes.form}
        onSubmit={(event) => {
          event.preventDefault()
          // The field may be out of sight, so a disabled button would not explain itself.
          if (createdBy === '') return event.currentTarget.querySelector('input')?.focus()
          if (identityName === undefined) settings.creator.set(name.trim())
          const endsAt = endAfter(duration, clock.now())
          mutate({
            fingerprints,
            createdBy,
            comment: comment.trim(),
            ...(endsAt && { endsAt }),
            ...(group && { group }),
          })
        }}
      >
        {identityName === undefined && <TextField label={t`Your name`} value={name} onChange={setName} />}
        <TextField label={t`Note`} value={comment} onChange={setComment} />
      </form>
      <div className={classes.submit} data-submit-bar>
        <ChoiceGroup label={t`Duration`} isLabelHidden value={duration} onChange={setDuration} choices={choices} />
        <GroupChoice {...extent} />
        <div className={classes.buttons}>
          <Button
            type="submit"
            form={formId}
            variant="primary"
            disabled={isPending}
            onClick={(event) => event.detail > 1 && event.preventDefault()}
          >
            {plural(fingerprints.length, { one: 'Acknowledge # alert', other: 'Acknowledge # alerts' })}
          </Button>
          {escalate}
        </div>
        <FieldError text={error === null ? undefined : failureText(error)} />
      </div>
    </>
  )
}
