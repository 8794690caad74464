// `schedule`: the commands for recurring silences.

import { droppedSkips, endedOccurrences } from '../../../features/schedules/save-effects.ts'
import type { WireOccurrence, WirePeriod, WireSchedule, WireSkip } from '../../../features/schedules/schema.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { type ApiClient, connect } from '../client/api-client.ts'
import { defineCommand, defineGroup, type Invocation } from '../command.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { printRemark } from '../output/terminal.ts'
import { matcherMode, readMatcher, userName, wireMatcher, withAlertName } from '../read-arguments.ts'
import { formatChanges, formatOccurrences, printSchedules } from './format-schedules.ts'
import { recurrenceFields, recurrenceFlags, scheduleFlags, withFlags } from './schedule-flags.ts'

const root = 'api/tocsin/v1/schedules'

const query = defineCommand({
  name: 'query',
  summary: 'List schedules.',
  isDefault: true,
  flags: {},
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    printSchedules(await api.get<readonly WireSchedule[]>(root, 'list'), { flags, io })
    return 0
  },
})

const add = defineCommand({
  name: 'add',
  summary: 'Create a schedule, or update the one with the same --name, and print its id.',
  details: `  tocsin schedule add team=db --cron='0 22 * * SAT' --time-zone=Europe/Berlin --duration=4h --comment='Weekly backup'`,
  operandName: 'matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {
    ...scheduleFlags,
    author: text({
      short: 'a',
      placeholder: 'AUTHOR',
      help: 'Author of the silences. Defaults to your login, or else your username.',
    }),
  },
  run: async ({ flags, operands, io, asksForJson }) => {
    const mode = matcherMode(flags)
    const matchers = withAlertName(operands, mode).map((each) => wireMatcher(readMatcher(each, mode)))
    if (matchers.length === 0) throw new CommandLineError('no matchers specified')
    if (flags.comment === '') throw new CommandLineError('a comment is required: add --comment="the reason"')
    const schedule = withFlags({ matchers, createdBy: flags.author || userName(), comment: '', duration: '' }, flags)
    await using api = await connect({ flags, io })
    if (flags.author === '') api.actAs(schedule.createdBy)
    // If this fails, the schedule is new, or the next request says why.
    const before = flags.name === '' ? undefined : await getSchedule(api, flags.name).catch(() => undefined)
    const saved = await api.post<WireSchedule>(root, schedule, { key: 'id' })
    io.stdout(asksForJson ? jsonLine(saved) : `${saved.id}\n`)
    if (before !== undefined && before.updatedAt !== saved.updatedAt) {
      // The name may be that of someone else's schedule, or a colleague may have edited it.
      printRemark(io, `Updated ${flags.name}: ${formatChanges(before, saved)}`)
      printEffects(before, saved, { flags, io })
    }
    if (saved.problem !== undefined)
      printRemark(io, `The schedule is saved, but cannot create silences: ${saved.problem}`)
    return 0
  },
})

const update = defineCommand({
  name: 'update',
  summary: 'Change a schedule and replace its silences.',
  details: '  tocsin schedule update ID --duration=6h --except=2026-12-26',
  operandName: 'id or name',
  maxOperands: 1,
  flags: scheduleFlags,
  run: async ({ flags, operands: [id], io }) => {
    await using api = await connect({ flags, io })
    const before = await getSchedule(api, id)
    const saved = await api.post<WireSchedule>(root, withFlags(before, flags), { key: 'id' })
    printSchedules([saved], { flags, io })
    printEffects(before, saved, { flags, io })
    return 0
  },
})

const preview = defineCommand({
  name: 'preview',
  summary: 'Print the next ten windows of a schedule or an unsaved rule.',
  details: `  tocsin schedule preview --rrule='FREQ=MONTHLY;BYDAY=2TU;BYHOUR=22' --duration=3h`,
  operandName: 'id or name',
  maxOperands: 1,
  flags: recurrenceFlags,
  run: async ({ flags, operands: [id], io }) => {
    const rule = [...recurrenceFields(flags), ...flags.except.map((each) => ['exceptions', each] as const)]
    if (id !== undefined && rule.length > 0) throw new CommandLineError('specify either a schedule ID or a rule')
    await using api = await connect({ flags, io })
    const occurrences =
      id === undefined
        ? await api.get<readonly WirePeriod[]>(`${root}/preview`, 'list', rule)
        : (await getSchedule(api, id)).next
    io.stdout(formatOccurrences(occurrences, flags))
    return 0
  },
})

const skip = defineCommand({
  name: 'skip',
  summary: "Skip one of a schedule's windows.",
  details: '  tocsin schedule skip ID',
  operandName: 'id or name',
  maxOperands: 1,
  flags: {
    at: text({
      placeholder: 'DATE',
      help: 'Day (YYYY-MM-DD) or time when the window begins. Defaults to the current or next window.',
    }),
    undo: toggle({ help: 'Restore the window instead.' }),
  },
  run: async ({ flags, operands: [id], io }) => {
    await using api = await connect({ flags, io })
    const schedule = await getSchedule(api, id)
    const startsAt = flags.at || (schedule.next[0]?.planned ?? schedule.next[0])?.startsAt
    if (startsAt === undefined) throw new CommandLineError('the schedule has no more occurrences')
    const body: WireSkip = { scheduleID: schedule.id, startsAt, isSkipped: !flags.undo }
    io.stdout(formatOccurrences([await api.post<WireOccurrence>(`${root}/skip`, body, { key: 'state' })], flags))
    return 0
  },
})

const remove = defineCommand({
  name: 'delete',
  summary: 'Delete a schedule and expire its silences.',
  operandName: 'id or name',
  maxOperands: 1,
  flags: {},
  run: async ({ flags, operands: [id], io }) => {
    await using api = await connect({ flags, io })
    const body = await api.delete(pathOf(id))
    if (body === '') throw new CommandLineError('the server is older than this command: check with `tocsin schedule`')
    printLeftAlone(JSON.parse(body), io)
    return 0
  },
})

export const scheduleCommands = defineGroup({
  name: 'schedule',
  summary: 'List, create, change and skip recurring silences.',
  commands: [query, add, update, preview, skip, remove],
})

/** Says what a save has taken away. */
function printEffects(
  before: WireSchedule,
  saved: WireSchedule,
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
): void {
  if (saved.updatedAt === before.updatedAt) return
  const kept = [...(saved.edited ?? []), ...(saved.leftAlone ?? [])].map(({ startsAt }) => startsAt)
  for (const { startsAt } of (before.edited ?? []).filter((each) => !kept.includes(each.startsAt)))
    printRemark(
      io,
      `The window at ${localTimes(flags)(startsAt)} has lost its edits, because its time or matchers changed.`,
    )
  const now = Date.parse(saved.updatedAt)
  for (const { startsAt } of endedOccurrences(before, saved.next, now))
    printRemark(io, `The window that was running since ${localTimes(flags)(startsAt)} has ended.`)
  for (const { startsAt } of droppedSkips(before, saved, now))
    printRemark(io, `The skip of ${localTimes(flags)(startsAt)} no longer applies, because no window begins then.`)
  printLeftAlone(saved, io)
}

function printLeftAlone({ leftAlone = [] }: WireSchedule, io: Invocation['io']): void {
  for (const { silenceID } of leftAlone)
    printRemark(io, `The silence ${silenceID} is unchanged, because it is outside the bounds of your role.`)
}

function pathOf(id: string | undefined): string {
  if (!id) throw new CommandLineError('no schedule ID specified: `tocsin schedule` lists them')
  return `api/tocsin/v1/schedule/${encodeURIComponent(id)}`
}

function getSchedule(api: ApiClient, id: string | undefined): Promise<WireSchedule> {
  return api.get<WireSchedule>(pathOf(id), { key: 'next' })
}
