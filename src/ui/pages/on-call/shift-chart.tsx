// The coming weeks of a rota as a picture: a row for each member, and a bar for each shift. The list of shifts has the
// same facts as text.

import { t } from '@lingui/core/macro'
import type { WireShift } from '../../../features/rotas/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { useNow } from '../../components/time/times.tsx'
import type { CalendarDay } from '../calendar/calendar-days.ts'
import classes from './shift-chart.module.css'

interface ShiftChartProps {
  readonly shifts: readonly WireShift[]
  readonly members: readonly string[]
  /** The first day of each week. */
  readonly weeks: readonly CalendarDay[]
  readonly from: Instant
  readonly to: Instant
}

export function ShiftChart({ shifts, members, weeks, from, to }: ShiftChartProps) {
  const now = useNow()
  const share = (at: Instant): number => (100 * (Math.min(Math.max(at, from), to) - from)) / (to - from)
  // A member of only earlier or later rotations has no row, and one from another rota has one while it replaces
  // someone.
  const named = new Set(shifts.flatMap(({ receiver, insteadOf = receiver }) => [receiver, insteadOf]))
  const rows = new Set([...members.filter((member) => named.has(member)), ...named])
  return (
    <div className={classes.chart} role="img" aria-label={t`Shifts in the coming weeks`}>
      <div className={classes.weeks}>
        {weeks.map(({ date }) => (
          <span key={date}>{date.slice('yyyy-'.length)}</span>
        ))}
      </div>
      {Array.from(rows, (member) => (
        <div key={member} className={classes.row}>
          <span className={classes.member}>{member}</span>
          <div className={classes.track} style={{ backgroundSize: `${100 / weeks.length}% 100%` }}>
            {shifts
              .filter(({ receiver, insteadOf }) => receiver === member || insteadOf === member)
              .map(({ receiver, startsAt, endsAt }) => {
                const start = Date.parse(startsAt)
                const end = Date.parse(endsAt)
                const style = { left: `${share(start)}%`, width: `${share(end) - share(start)}%` }
                const state = receiver !== member ? 'replaced' : start <= now && now < end ? 'now' : 'on call'
                return <span key={startsAt} className={classes.bar} data-state={state} style={style} />
              })}
            <span className={classes.now} style={{ left: `${share(now)}%` }} />
          </div>
        </div>
      ))}
    </div>
  )
}
