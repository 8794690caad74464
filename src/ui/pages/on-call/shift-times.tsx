// The times of shifts. People plan them by the days of the week, so each time names its day.

import type { WireShift } from '../../../features/rotas/schema.ts'
import { formatWeekday } from '../../components/time/format-time.ts'
import { ShortTime } from '../../components/time/times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './on-call-page.module.css'

export function ShiftTime({ at }: { readonly at: string }) {
  const zone = useObservable(useServices().settings.timeZone)
  return (
    <span className={classes.time}>
      {formatWeekday(Date.parse(at), zone)} <ShortTime at={at} />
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
