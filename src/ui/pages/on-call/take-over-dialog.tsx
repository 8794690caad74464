// Asks who takes over a shift. By default, the override lasts for the rest of the shift, so that choosing a member is
// enough.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { WireShift } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { Button } from '../../components/button/button.tsx'
import { DialogForm } from '../../components/dialog/dialog-form.tsx'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { TextField } from '../../components/field/text-field.tsx'
import { DateTimeField } from '../../components/time/date-time-field.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './on-call-page.module.css'
import { Period } from './shift-times.tsx'
import { SideEffects } from './side-effects.tsx'
import { useColleagues } from './use-shifts.ts'
import { useTakeOver } from './use-take-over.ts'

interface TakeOverDialogProps {
  readonly shift: WireShift
  /** The shifts of the rota that have not begun. */
  readonly later: readonly WireShift[]
  readonly onClose: () => void
}

export function TakeOverDialog({ shift, later, onClose }: TakeOverDialogProps) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const { receiver, insteadOf } = shift
  const colleaguesOf = useColleagues()
  const [by, setBy] = useState<string | null>(null)
  // A start in the past counts as now, by the server's clock.
  const [startsAt, setStart] = useState<string | undefined>(shift.startsAt)
  const [endsAt, setEnd] = useState<string | undefined>(shift.endsAt)
  const period = startsAt !== undefined && endsAt !== undefined ? { startsAt, endsAt } : undefined
  const [comment, setComment] = useState('')
  const [isSwap, setIsSwap] = useState(false)
  const isWholeShift = startsAt === shift.startsAt && endsAt === shift.endsAt
  const inReturn = later.find(
    (each) => isWholeShift && each.receiver === by && each.insteadOf === undefined && each.startsAt >= shift.endsAt,
  )
  const { mutate, error, isPending } = useTakeOver(onClose)
  const back =
    isSwap && inReturn
      ? { startsAt: inReturn.startsAt, endsAt: inReturn.endsAt, receiver: inReturn.receiver, by: receiver }
      : undefined
  const submit = (): void => {
    if (by === null || period === undefined) return
    const about = { createdBy: settings.creator.value || 'Someone', comment: comment.trim() }
    mutate([{ receiver, by, ...period, ...about }, ...(back ? [{ ...back, ...about }] : [])])
  }
  const [firstStart] = useState(() => new Date(Math.max(Date.parse(shift.startsAt), clock.now())).toISOString())
  const shownStart = startsAt === shift.startsAt ? firstStart : startsAt
  const errorOf = (at: string | undefined) => (at === undefined ? t`Enter a date and a time.` : undefined)
  const others = colleaguesOf(receiver).filter((member) => member !== insteadOf)
  return (
    <DialogForm
      title={t`Take over the shift of ${receiver}`}
      description={t`During this period, the chosen member covers for ${receiver} in every rota and is notified of firing alerts.`}
      submit={
        <Button type="submit" variant="primary" disabled={isPending || by === null || !period}>{t`Take over`}</Button>
      }
      onSubmit={submit}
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
        <DateTimeField label={t`Start`} at={shownStart} zone={zone} onChange={setStart} error={errorOf(startsAt)} />
        <span aria-hidden>{t`End`}</span>
        <DateTimeField label={t`End`} at={endsAt} zone={zone} onChange={setEnd} error={errorOf(endsAt)} />
      </div>
      {by !== null && inReturn && (
        <label className={classes.swap}>
          <input type="checkbox" checked={isSwap} onChange={(event) => setIsSwap(event.currentTarget.checked)} />
          <span>
            {t`Swap: ${receiver} takes the next shift of ${by}`} <Period {...inReturn} />
          </span>
        </label>
      )}
      {by !== null && period && <SideEffects receiver={receiver} by={by} {...period} />}
      {back && <SideEffects {...back} />}
      <TextField label={t`Note`} value={comment} onChange={setComment} />
      <FieldError text={error === null ? undefined : failureText(error)} />
    </DialogForm>
  )
}
