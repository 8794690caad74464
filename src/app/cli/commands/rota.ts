// `rota`: prints who is on call, now and in the coming weeks.

import type { WireShift } from '../../../features/rotas/schema.ts'
import { type Duration, day, hour, type Instant } from '../../../model/time/instant.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { localTimes } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { styled } from '../output/terminal.ts'
import { readStartTime, readTime, wireTime, withMidnight } from '../read-arguments.ts'
import { singleLine } from './single-line.ts'

export const rota = defineCommand({
  name: 'rota',
  summary: 'Print who is on call, now and in the coming weeks.',
  details: `Name a rota or a member to see only those shifts. By default, all rotas are printed.

  tocsin rota primary --from=2027-03-01 --to=2027-04-01 --hours`,
  operandName: 'receiver',
  maxOperands: 1,
  flags: {
    from: text({ placeholder: 'TIME', help: 'Begin with the shift at this time or day. Defaults to now.' }),
    to: text({ placeholder: 'TIME', help: 'End at this time. Defaults to four weeks later.' }),
    hours: toggle({ help: 'Print how many hours each member is on call in this period.' }),
  },
  run: async ({ flags, operands: [receiver], io }) => {
    const now = new SystemClock().now()
    const from = readStartTime('from', withMidnight(flags.from))
    const after = from === undefined ? now : Date.parse(from)
    const to = readTime('to', withMidnight(flags.to), { after }) ?? wireTime(after + 28 * day)
    await using api = await connect({ flags, io })
    const list = (period: { readonly from?: string | undefined; readonly to: string }) => {
      const query = Object.entries({ receiver, ...period }).filter((pair): pair is [string, string] => !!pair[1])
      return api.get<readonly WireShift[]>('api/tocsin/v1/shifts', 'list', query)
    }
    const time = localTimes(flags)
    if (flags.hours) {
      const { totals, lateStarts } = await hoursOnCall(list, { from: after, to: Date.parse(to) })
      const hasNotes = totals.some(({ editedAt }) => editedAt !== undefined)
      const notesOf = ({ editedAt }: Total): readonly string[] =>
        editedAt === undefined ? [] : [`past shifts of this rota were changed by an edit at ${time(editedAt)}`]
      const rowOf = (each: Total) =>
        [each.rota, each.receiver, `${each.hours}`, ...(hasNotes ? [notesOf(each).join()] : [])].map(singleLine)
      const blockOf = (each: Total) => [
        `${styled('bold', each.rota)}  ${each.receiver}  hours: ${each.hours}`,
        ...notesOf(each).map((note) => `  ${note}`),
      ]
      const header = ['Rota', 'On Call', 'Hours', ...(hasNotes ? ['Note'] : [])]
      printList(totals, { header, rowOf, blockOf }, { flags, io })
      for (const [rota, at] of lateStarts)
        io.stderr(`No hours are counted for ${singleLine(rota)} before its first rotation begins, at ${time(at)}.\n`)
      return 0
    }
    const shifts = await list({ from, to })
    const rowOf = (each: WireShift): readonly string[] =>
      [each.rota, each.receiver, time(each.startsAt), time(each.endsAt), noteOf(each, now)].map(singleLine)
    const blockOf = (each: WireShift): readonly string[] => {
      const note = noteOf(each, now)
      return [
        `${styled('bold', each.rota)}  ${each.receiver}${note && `  (${note})`}`,
        `  from ${time(each.startsAt)} until ${time(each.endsAt)}`,
      ]
    }
    const header = ['Rota', 'On Call', 'From', 'Until', 'Note']
    printList(shifts, { header, rowOf, blockOf }, { flags, io })
    return 0
  },
})

function noteOf({ insteadOf, startsAt, endsAt, firstRotationAt }: WireShift, now: Instant): string {
  const isNow = Date.parse(startsAt) <= now && now < Date.parse(endsAt)
  const isEarly = firstRotationAt !== undefined && Date.parse(endsAt) <= Date.parse(firstRotationAt)
  const notes = [
    isNow && 'now',
    insteadOf !== undefined && `instead of ${insteadOf}`,
    isEarly && 'before the first rotation',
  ]
  return notes.filter(Boolean).join(', ')
}

interface Total {
  readonly rota: string
  readonly receiver: string
  readonly hours: number
  /** See `WireShift.editedAt`. */
  readonly editedAt?: string | undefined
}

/**
 * Sums up the parts of the shifts that lie within a period, for each member of each rota. `lateStarts` has the first
 * rotation of each rota whose earlier time was left out.
 */
async function hoursOnCall(
  list: (period: Readonly<Record<'from' | 'to', string>>) => Promise<readonly WireShift[]>,
  { from, to }: Readonly<Record<'from' | 'to', Instant>>,
): Promise<{ readonly totals: readonly Total[]; readonly lateStarts: ReadonlyMap<string, string> }> {
  const lateStarts = new Map<string, string>()
  const totals = new Map<string, { rota: string; receiver: string; length: Duration }>()
  // A response has a limited number of shifts, so each month has its own request.
  for (let first = from; first === from || first < to; first += 30 * day) {
    const last = Math.min(first + 30 * day, to)
    const shifts = await list({ from: wireTime(first), to: wireTime(last) })
    for (const { rota, receiver, startsAt, endsAt, firstRotationAt } of shifts) {
      if (firstRotationAt !== undefined && Date.parse(firstRotationAt) > first) lateStarts.set(rota, firstRotationAt)
      const key = JSON.stringify([rota, receiver])
      const length = Math.min(Date.parse(endsAt), last) - Math.max(Date.parse(firstRotationAt ?? startsAt), first)
      if (length > 0) totals.set(key, { rota, receiver, length: length + (totals.get(key)?.length ?? 0) })
    }
  }
  // A member's own shifts may all be in other months than the changed ones.
  const whole = await list({ from: wireTime(from), to: wireTime(to) })
  const edits = new Map(whole.map(({ rota, editedAt }) => [rota, editedAt]))
  const sorted = [...totals].sort(([one], [other]) => (one < other ? -1 : 1))
  const inHours = sorted.map(([, { length, ...member }]) => ({
    ...member,
    hours: Number((length / hour).toFixed(2)),
    editedAt: edits.get(member.rota),
  }))
  return { totals: inHours, lateStarts }
}
