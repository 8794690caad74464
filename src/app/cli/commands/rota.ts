// `rota`: prints who is on call, now and in the coming weeks.

import type { WireShift } from '../../../features/rotas/schema.ts'
import { day, hour, type Instant } from '../../../model/time/instant.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { formatTable } from '../output/align-columns.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { printList } from '../output/terminal.ts'
import { readTime, wireTime } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

export const rota = defineCommand({
  name: 'rota',
  summary: 'Print who is on call, now and in the coming weeks.',
  details: `The operand is a rota, or a member for its own shifts. Without it, all rotas are printed.

  tocsin rota primary --from=2027-03-01 --to=2027-04-01 --hours`,
  operandName: 'receiver',
  maxOperands: 1,
  flags: {
    from: text({ placeholder: 'TIME', help: 'Begin with the shift at this time or day. Now by default.' }),
    to: text({ placeholder: 'TIME', help: 'End at this time. Four weeks later by default.' }),
    hours: toggle({ help: 'Print for how many hours each member is on call in this period.' }),
  },
  run: async ({ flags, operands: [receiver], io }) => {
    const now = new SystemClock().now()
    const from = readTime('from', withMidnight(flags.from))
    const after = from === undefined ? now : Date.parse(from)
    const to = readTime('to', withMidnight(flags.to), { after }) ?? wireTime(after + 28 * day)
    await using api = await connect({ flags, io })
    const query = Object.entries({ ...(receiver && { receiver }), ...(from && { from }), to })
    const shifts = await api.get<readonly WireShift[]>('api/tocsin/v1/shifts', 'list', query)
    if (flags.hours) {
      const totals = hoursOnCall(shifts, { from: after, to: Date.parse(to) })
      const rows = totals.map(({ rota, receiver, hours }) => [rota, receiver, `${hours}`].map(singleLine))
      printList(flags.output === 'json' ? jsonLine(totals) : formatTable(['Rota', 'On Call', 'Hours'], rows), {
        flags,
        io,
      })
      return 0
    }
    const time = localTimes(flags)
    const rows = shifts.map(({ rota, receiver, insteadOf, startsAt, endsAt }) => {
      const notes = [
        ...(Date.parse(startsAt) <= now && now < Date.parse(endsAt) ? ['now'] : []),
        ...(insteadOf === undefined ? [] : [`instead of ${insteadOf}`]),
      ]
      return [rota, receiver, time(startsAt), time(endsAt), notes.join(', ')].map(singleLine)
    })
    const header = ['Rota', 'On Call', 'From', 'Until', 'Note']
    printList(flags.output === 'json' ? jsonLine(shifts) : formatTable(header, rows), { flags, io })
    return 0
  },
})

/** Sums up the parts of the shifts that lie within a period, for each member of each rota. */
function hoursOnCall(
  shifts: readonly WireShift[],
  { from, to }: Readonly<Record<'from' | 'to', Instant>>,
): readonly (Pick<WireShift, 'rota' | 'receiver'> & { readonly hours: number })[] {
  return [...Map.groupBy(shifts, ({ rota }) => rota)].flatMap(([rota, all]) =>
    Array.from(
      Map.groupBy(all, ({ receiver }) => receiver),
      ([receiver, own]) => {
        const lengths = own.map(
          ({ startsAt, endsAt }) => Math.min(Date.parse(endsAt), to) - Math.max(Date.parse(startsAt), from),
        )
        return { rota, receiver, hours: Number((lengths.reduce((sum, length) => sum + length) / hour).toFixed(2)) }
      },
    ),
  )
}

function withMidnight(time: string): string {
  return /^\d{4}-\d\d-\d\d$/.test(time) ? `${time} 00:00` : time
}
