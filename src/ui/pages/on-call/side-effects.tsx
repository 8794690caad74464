// Names the other members whom an override would put on call: the next in line, or whoever replaces the chosen member
// in that time.

import { t } from '@lingui/core/macro'
import type { WireOverride, WireShift } from '../../../features/rotas/schema.ts'
import classes from './on-call-page.module.css'
import { useShifts } from './use-shifts.ts'

export function SideEffects({
  receiver,
  by,
  startsAt,
  endsAt,
}: Pick<WireOverride, 'receiver' | 'by' | 'startsAt' | 'endsAt'>) {
  const from = Date.parse(startsAt)
  const to = Date.parse(endsAt)
  const { data: before } = useShifts(from, to)
  const { data: after } = useShifts(from, to, { replace: receiver, by })
  if (before === undefined || after === undefined) return null
  // A shift may reach beyond the period, in which nothing changes.
  const covers = (old: WireShift, shift: WireShift): boolean =>
    old.rota === shift.rota &&
    old.receiver === shift.receiver &&
    Date.parse(old.startsAt) <= Math.max(Date.parse(shift.startsAt), from) &&
    Date.parse(old.endsAt) >= Math.min(Date.parse(shift.endsAt), to)
  const gained = after.filter((shift) => shift.receiver !== by && !before.some((old) => covers(old, shift)))
  const sentences = new Set(gained.map(({ receiver, rota }) => t`This puts ${receiver} on call for ${rota}.`))
  return Array.from(sentences, (text) => (
    <strong key={text} className={classes.problem} role="status">
      {text}
    </strong>
  ))
}
