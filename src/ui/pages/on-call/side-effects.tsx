// Names the other members whom an override would put on call: the next in line, or whoever replaces the chosen member
// in that time. Also names the rotas outside the user's bounds, in which the member stays on call.

import { t } from '@lingui/core/macro'
import type { WireShift } from '../../../features/rotas/schema.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { useServices } from '../../services.tsx'
import classes from './on-call-page.module.css'
import { type Cover, useOwnRotas, useShifts } from './use-shifts.ts'

export function SideEffects({ receiver, by, startsAt, endsAt }: Cover) {
  const { clock } = useServices()
  const from = Date.parse(startsAt)
  const to = Date.parse(endsAt)
  const { data: before, error: errorBefore } = useShifts(from, to)
  const { data: after, error: errorAfter } = useShifts(from, to, { replace: receiver, by })
  const own = new Set(useOwnRotas().map(({ name }) => name))
  const error = errorBefore ?? errorAfter
  if (error !== null && from < to) return <FieldError text={t`The shifts could not be loaded: ${error.message}`} />
  if (before === undefined || after === undefined) return null
  // The server assumes the override for the whole period, but a real one does not change the past.
  const start = Math.max(from, clock.now())
  // A shift may reach beyond the period, in which nothing changes.
  const covers = (old: WireShift, shift: WireShift): boolean =>
    old.rota === shift.rota &&
    old.receiver === shift.receiver &&
    Date.parse(old.startsAt) <= Math.max(Date.parse(shift.startsAt), start) &&
    Date.parse(old.endsAt) >= Math.min(Date.parse(shift.endsAt), to)
  const isLeft = ({ endsAt }: WireShift): boolean => Date.parse(endsAt) > start
  // If the shifts are open to anyone, the server does not know the user, and assumes the override in every rota.
  const gained = after.filter(
    (shift) =>
      own.has(shift.rota) && isLeft(shift) && shift.receiver !== by && !before.some((old) => covers(old, shift)),
  )
  const kept = before.filter((shift) => !own.has(shift.rota) && isLeft(shift) && shift.receiver === receiver)
  const sentences = new Set([
    ...gained.map(({ receiver, rota }) => t`This puts ${receiver} on call for ${rota}.`),
    ...kept.map(({ rota }) => t`${receiver} stays on call for ${rota}, which is outside your bounds.`),
  ])
  return Array.from(sentences, (text) => (
    <strong key={text} className={classes.problem} role="status">
      {text}
    </strong>
  ))
}
