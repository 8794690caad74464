// The times of shifts. People plan them by the days of the week, so each time names its day.

import type { WireShift } from '../../../features/rotas/schema.ts'
import { ShortTime } from '../../components/time/times.tsx'
import classes from './on-call-page.module.css'

export function ShiftTime({ at }: { readonly at: string }) {
  return (
    <span className={classes.time}>
      <ShortTime at={at} hasDay />
    </span>
  )
}

export function Period({ startsAt, endsAt }: Pick<WireShift, 'startsAt' | 'endsAt'>) {
  return (
    <span className={classes.period}>
      <ShiftTime at={startsAt} /> – <ShiftTime at={endsAt} />
    </span>
  )
}
