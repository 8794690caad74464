// Asks who takes over a shift. By default, the override lasts for the rest of the shift, so that choosing a member is enough.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { WireShift } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { Button } from '../../components/button/button.tsx'
import { DialogForm } from '../../components/dialog/dialog-form.tsx'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { DateTimeField } from '../../components/time/date-time-field.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './on-call-page.module.css'
import { useOverrideChanges } from './use-shifts.ts'

interface TakeOverDialogProps {
  readonly shift: WireShift
  readonly members: readonly string[]
  readonly onClose: () => void
}

export function TakeOverDialog({ shift, members, onClose }: TakeOverDialogProps) {
  const { clock, settings, toasts } = useServices()
  const zone = useObservable(settings.timeZone)
  const { add, remove } = useOverrideChanges()
  const { receiver: onCall, insteadOf: receiver = onCall } = shift
  const [by, setBy] = useState<string | null>(null)
  // A start in the past counts as now, by the server's clock.
  const [startsAt, setStart] = useState(shift.startsAt)
  const [endsAt, setEnd] = useState(shift.endsAt)
  const { mutate, error, isPending } = useMutation({
    mutationFn: add,
    onSuccess({ id, by }) {
      const undo = () => void remove(id).catch((error) => toasts.failed(failureText(error)))
      toasts.done(t`${by} takes over from ${onCall}.`, { label: t`Undo`, run: undo })
      onClose()
    },
  })
  const shownStart = new Date(Math.max(Date.parse(shift.startsAt), clock.now())).toISOString()
  const others = members.filter((member) => member !== onCall && member !== receiver)
  return (
    <DialogForm
      title={t`Take over the shift of ${receiver}`}
      description={t`In this time, the chosen member replaces ${receiver} in every rota, and is sent what fires.`}
      submit={<Button type="submit" variant="primary" disabled={isPending || by === null}>{t`Take over`}</Button>}
      onSubmit={() =>
        by !== null && mutate({ receiver, by, startsAt, endsAt, createdBy: settings.creator.value || 'Someone' })
      }
      onClose={onClose}
    >
      <ChoiceGroup
        label={t`Who takes over`}
        value={by}
        onChange={setBy}
        choices={others.map((member) => ({ value: member, text: member }))}
      />
      <div className={classes.times}>
        <span aria-hidden>{t`Start`}</span>
        <DateTimeField label={t`Start`} at={shownStart} zone={zone} onChange={setStart} />
        <span aria-hidden>{t`End`}</span>
        <DateTimeField label={t`End`} at={shift.endsAt} zone={zone} onChange={setEnd} />
      </div>
      <FieldError text={error === null ? undefined : failureText(error)} />
    </DialogForm>
  )
}
