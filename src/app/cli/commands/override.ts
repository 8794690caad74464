// `override`: lets one member of a rota replace another for a time.

import type { WireOverride, WirePostableOverride } from '../../../features/rotas/schema.ts'
import { Location } from '../../../formats/go/time/location.ts'
import { day } from '../../../model/time/instant.ts'
import { firstInstantOf, localTimeOf } from '../../../model/time/zoned-time.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand, defineGroup, type Invocation } from '../command.ts'
import { authorLine } from '../output/format-silences.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { printList } from '../output/print-list.ts'
import { styled } from '../output/terminal.ts'
import { readStartTime, readTime, userName, wireTime } from '../read-arguments.ts'
import { afterStart } from '../silence-period.ts'
import { singleLine } from './single-line.ts'

const path = 'api/tocsin/v1/overrides'
const example = 'tocsin override add on-call-a --by=on-call-c --duration=15h'

const add = defineCommand({
  name: 'add',
  summary: 'Temporarily replace a member in every rota, or in those within your bounds.',
  details: `  ${example}`,
  operandName: 'member',
  maxOperands: 1,
  flags: {
    by: text({ placeholder: 'MEMBER', help: 'Who is on call instead.' }),
    start: text({
      placeholder: 'TIME',
      help: "Start time, such as '2027-01-31 18:00'. If omitted or a past date, starts now. A time of day before the current minute means tomorrow.",
    }),
    duration: text({
      short: 'd',
      placeholder: 'DURATION',
      help: 'Duration, such as 15h or 7d. Whole days follow the local clock, as shifts do.',
    }),
    end: text({ placeholder: 'TIME', help: "End time, such as '2027-02-01 09:00'. Overrides --duration." }),
    comment: text({ short: 'c', placeholder: 'COMMENT', help: 'The reason, such as a holiday.' }),
    author: text({ short: 'a', placeholder: 'AUTHOR', help: 'Author of the override. Defaults to your username.' }),
  },
  run: async ({ flags, operands: [receiver], io }) => {
    const { by, duration, end } = flags
    if (receiver === undefined || by === '' || duration + end === '')
      throw new CommandLineError(`expected a member, --by, and --duration or --end, as in: ${example}`)
    const start = readStartTime('start', flags.start)
    const startsAt = start ?? wireTime(new SystemClock().now())
    const endsAt = readTime('end', end, { after: Date.parse(startsAt) }) ?? endAfter(startsAt, duration)
    // Without --start, the server's clock says when it begins.
    const body: WirePostableOverride = {
      receiver,
      by,
      ...(start && { startsAt: start }),
      endsAt,
      createdBy: flags.author || userName(),
      ...(flags.comment && { comment: flags.comment }),
    }
    await using api = await connect({ flags, io })
    const added = await api.post<WireOverride>(path, body, { key: 'id' })
    if (added.kept) io.stderr(`Nothing was changed: ${by} already replaces ${receiver} for this whole period.\n`)
    if (flags.output === 'json') io.stdout(jsonLine(added))
    else print([added], { flags, io })
    return 0
  },
})

const query = defineCommand({
  name: 'query',
  isDefault: true,
  summary: 'List current and upcoming overrides.',
  flags: { quiet: toggle({ short: 'q', help: 'Print only the ids.' }) },
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    const overrides = await api.get<readonly WireOverride[]>(path, 'list')
    if (flags.quiet) io.stdout(overrides.map(({ id }) => `${id}\n`).join(''))
    else print(overrides, { flags, io })
    return 0
  },
})

const remove = defineCommand({
  name: 'remove',
  summary: 'End overrides now, or cancel them.',
  operandName: 'ids',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {},
  run: async ({ flags, operands, io }) => {
    if (operands.length === 0)
      throw new CommandLineError('expected ids of overrides, which `tocsin override query` lists')
    await using api = await connect({ flags, io })
    for (const id of operands) await api.delete(`${path}?${new URLSearchParams({ id })}`)
    return 0
  },
})

export const override = defineGroup({
  name: 'override',
  summary: 'Let one rota member replace another.',
  commands: [add, query, remove],
})

/**
 * Seven days from Monday 09:00 end on Monday 09:00, also if the clocks change. Otherwise, the replaced member would be
 * on call for an hour.
 */
function endAfter(startsAt: string, duration: string): string {
  const end = afterStart({ startsAt, duration })
  const length = Date.parse(end) - Date.parse(startsAt)
  if (length % day !== 0) return end
  const zone = Location.parse('Local')
  return wireTime(firstInstantOf(localTimeOf(Date.parse(startsAt), zone) + length, zone))
}

function print(overrides: readonly WireOverride[], { flags, io }: Pick<Invocation, 'flags' | 'io'>): void {
  const time = localTimes(flags)
  const rowOf = (override: WireOverride): readonly string[] => {
    const { id, receiver, by, startsAt, endsAt, createdBy, comment = '' } = override
    return [id, receiver, by, time(startsAt), time(endsAt), createdBy, effectOf(override), comment].map(singleLine)
  }
  const header = ['ID', 'Member', 'Replaced By', 'Starts At', 'Ends At', 'Created By', 'Rotas', 'Note']
  const blockOf = (each: WireOverride): readonly string[] => [
    `${styled('bold', each.id)}  ${each.by} replaces ${each.receiver}`,
    `  from ${time(each.startsAt)} until ${time(each.endsAt)}`,
    `  ${each.rotas?.length ? 'in ' : ''}${effectOf(each)}`,
    authorLine(each.createdBy, each.comment),
  ]
  printList(overrides, { header, rowOf, blockOf }, { flags, io })
}

function effectOf({ receiver, rotas = [], formerRotas, excludedRotas, problem }: WireOverride): string {
  const lost = formerRotas === undefined ? '' : ` (made for ${formerRotas.join(', ')}, but that shift has moved)`
  const excluded = excludedRotas && !problem ? ` (not in ${excludedRotas.join(', ')}: outside its bounds)` : ''
  const noShift = `${receiver} has no shift ${excludedRotas ? 'within its bounds ' : ''}in this period`
  return (rotas.join(', ') || `no effect: ${problem ?? noShift}`) + lost + excluded
}
