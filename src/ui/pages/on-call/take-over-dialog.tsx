// Asks who takes over a shift. By default, the override lasts for the rest of the shift, so that choosing a member is
// enough. Choosing the member whose covered shift it is ends the cover instead.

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
import { useIdentity } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { EndedCovers, useCovers } from './ended-covers.tsx'
import classes from './on-call-page.module.css'
import { relatedOverrides } from './related-overrides.ts'
import { Period } from './shift-times.tsx'
import { SideEffects } from './side-effects.tsx'
import { useColleagues, useOverrides, useReplaced, useTakers } from './use-shifts.ts'
import { takeOverKey, useTakeBack, useTakeOver } from './use-take-over.ts'

interface TakeOverDialogProps {
  readonly shift: WireShift
  /** The shifts of the rota that have not begun. */
  readonly later: readonly WireShift[]
  readonly onClose: () => void
}

export function TakeOverDialog({ shift, later, onClose }: TakeOverDialogProps) {
  const { clock, queries, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const { insteadOf } = shift
  const receiver = useReplaced()(shift)
  const hasBounds = useIdentity()?.bounds !== undefined
  const colleaguesOf = useColleagues()
  const [by, setBy] = useState<string | null>(null)
  // A start in the past counts as now, by the server's clock.
  const [startsAt, setStart] = useState<string | undefined>(shift.startsAt)
  const [endsAt, setEnd] = useState<string | undefined>(shift.endsAt)
  const period = startsAt !== undefined && endsAt !== undefined ? { startsAt, endsAt } : undefined
  const [comment, setComment] = useState('')
  // A colleague's change may make another shift the next one, to which the user has not agreed.
  const [swappedStart, setSwappedStart] = useState<string>()
  const isTakenBack = by === insteadOf
  const covers = useCovers(shift) ?? []
  const related = relatedOverrides(covers, useOverrides().data ?? [])
  const [alsoEnded, setAlsoEnded] = useState<ReadonlySet<string>>(new Set())
  const cover = by === null || period === undefined || isTakenBack ? undefined : { receiver, by, ...period }
  const isTaken = isOnly(by, useTakers(shift, cover))
  const isWholeShift = startsAt === shift.startsAt && endsAt === shift.endsAt
  const inReturn = later.find(
    (each) => isWholeShift && each.receiver === by && each.insteadOf === undefined && each.startsAt >= shift.endsAt,
  )
  const returned = cover &&
    inReturn && { receiver: inReturn.receiver, by: receiver, startsAt: inReturn.startsAt, endsAt: inReturn.endsAt }
  const returnedTo = useTakers(inReturn, returned)
  const maySwap = receiver === shift.receiver && isTaken && isOnly(receiver, returnedTo)
  const back = maySwap && returned?.startsAt === swappedStart ? returned : undefined
  const takeOver = useTakeOver(onClose)
  const takeBack = useTakeBack(onClose)
  const { error } = isTakenBack ? takeBack : takeOver
  const mayEnd = covers.length > 0 && !covers.some(({ outOfBounds }) => outOfBounds)
  const isReady = !takeOver.isPending && !takeBack.isPending && (isTakenBack ? mayEnd : cover !== undefined)
  const submit = (): void => {
    // The second click of a double click may come before the button is disabled.
    if (queries.isMutating({ mutationKey: takeOverKey }) > 0) return
    if (isTakenBack)
      takeBack.mutate({ member: by, covers: [...covers, ...related.filter(({ id }) => alsoEnded.has(id))] })
    if (cover === undefined) return
    const about = { createdBy: settings.creator.value || 'Someone', comment: comment.trim() }
    takeOver.mutate({ overrides: [{ ...cover, ...about }, ...(back ? [{ ...back, ...about }] : [])], isTaken })
  }
  const [firstStart] = useState(() => new Date(Math.max(Date.parse(shift.startsAt), clock.now())).toISOString())
  const shownStart = startsAt === shift.startsAt ? firstStart : startsAt
  const errorOf = (at: string | undefined) => (at === undefined ? t`Enter a date and a time.` : undefined)
  const members = new Set([...(insteadOf === undefined ? [] : [insteadOf]), ...colleaguesOf(receiver)])
  const others = returnedTo?.filter((member) => member !== receiver).join(', ')
  return (
    <DialogForm
      title={t`Take over the shift of ${receiver}`}
      description={
        isTakenBack
          ? t`This ends the cover for ${by} that is listed below, in every rota. Hours that have passed stay as they are.`
          : hasBounds
            ? t`During this period, the chosen member covers for ${receiver} in the rotas within your bounds and is notified of firing alerts.`
            : t`During this period, the chosen member covers for ${receiver} in every rota and is notified of firing alerts.`
      }
      submit={<Button type="submit" variant="primary" disabled={!isReady}>{t`Take over`}</Button>}
      onSubmit={submit}
      onClose={onClose}
    >
      <ChoiceGroup
        label={t`Who takes over`}
        value={by}
        onChange={setBy}
        choices={Array.from(members, (member) => ({ value: member, text: member }))}
      />
      {isTakenBack ? (
        <>
          <EndedCovers shift={shift} />
          {related.map(({ id, by, receiver, ...override }) => (
            <label key={id} className={classes.swap}>
              <input
                type="checkbox"
                checked={alsoEnded.has(id)}
                onChange={() => setAlsoEnded(alsoEnded.symmetricDifference(new Set([id])))}
              />
              <span>
                {t`Also end: ${by} instead of ${receiver}`} <Period {...override} />
              </span>
            </label>
          ))}
        </>
      ) : (
        <>
          <div className={classes.times}>
            <span aria-hidden>{t`Start`}</span>
            <DateTimeField label={t`Start`} at={shownStart} zone={zone} onChange={setStart} error={errorOf(startsAt)} />
            <span aria-hidden>{t`End`}</span>
            <DateTimeField label={t`End`} at={endsAt} zone={zone} onChange={setEnd} error={errorOf(endsAt)} />
          </div>
          {by !== null && returned && maySwap && (
            <label className={classes.swap}>
              <input
                type="checkbox"
                checked={back !== undefined}
                onChange={(event) => setSwappedStart(event.currentTarget.checked ? returned.startsAt : undefined)}
              />
              <span>
                {t`Swap: ${receiver} takes the next shift of ${by}`} <Period {...returned} />
              </span>
            </label>
          )}
          {by !== null && isTaken && others && (
            <span className="quiet">{t`A swap is not possible: the next shift of ${by} would go to ${others}.`}</span>
          )}
          {cover && <SideEffects {...cover} />}
          {back && <SideEffects {...back} />}
          <TextField label={t`Note`} value={comment} onChange={setComment} />
        </>
      )}
      <FieldError text={error === null ? undefined : failureText(error)} />
    </DialogForm>
  )
}

function isOnly(member: string | null, members: readonly string[] | undefined): boolean {
  return members?.length === 1 && members[0] === member
}
