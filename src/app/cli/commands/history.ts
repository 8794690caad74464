// `history`: lists what has happened to alerts, notifications, silences and the configuration, and follows what
// happens.

import type { WireHistory, WireHistoryEntry } from '../../../features/history/schema.ts'
import { type Duration, day, minute, second } from '../../../model/time/instant.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { pause, SystemClock } from '../../../platform/event-loop/clock.ts'
import { readAlertSelection } from '../alert-selection.ts'
import { ApiError, connect, type Parameters } from '../client/api-client.ts'
import { defineCommand, type Invocation } from '../command.ts'
import { entryAlerts, entryLine, entryLines } from '../output/format-history.ts'
import { jsonLine, localTimes } from '../output/output-format.ts'
import { printLines, printNote, printRemark } from '../output/terminal.ts'
import { matcherMode, readPastTime, wireTime } from '../read-arguments.ts'
import { filterOf } from '../request-explanations.ts'
import { singleLine } from './single-line.ts'

const pollInterval: Duration = second

/**
 * An expiry gets its entry only at the next flush or garbage collection, with its own time. A poll looks this far back
 * for such entries.
 */
const lookBack: Duration = 30 * minute

/** The kinds that say that nothing has happened, or only how alerts are grouped. */
const quietKinds: readonly string[] = ['notification unnecessary', 'group opened', 'group closed']

const flags = {
  from: text({
    placeholder: 'TIME',
    help: 'Start of the time range, such as `11:42`, `2026-01-31T03:00:00Z` or `-2h`.',
  }),
  to: text({ placeholder: 'TIME', help: 'End of the time range.' }),
  receiver: text({ short: 'r', placeholder: 'NAME', help: 'Only entries for this receiver or rota.' }),
  kind: text({
    placeholder: 'KINDS',
    help: 'Only entries of these kinds, comma-separated, such as `notification sent,attempt failed`.',
  }),
  search: text({ placeholder: 'WORDS', help: 'Only entries containing these words.' }),
  limit: text({ short: 'n', default: '50', help: 'How many of the latest entries to list.' }),
  all: toggle({ help: 'Also list flushes that had nothing to send, and groups opening and closing.' }),
  follow: toggle({ short: 'f', help: 'Keep printing new entries until interrupted.' }),
}

export const history = defineCommand({
  name: 'history',
  summary: 'List past events, oldest first, and follow new ones.',
  details: `  tocsin history DiskFull --from=-2h      past events for alerts with this name
  tocsin history --follow --receiver=db   what is sent to db, as it happens

With --output=json, each line is one entry.`,
  operandName: 'fingerprint or matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags,
  run: async (invocation) => {
    const { flags } = invocation
    const limit = Number(flags.limit)
    if (!Number.isInteger(limit) || limit < 0)
      throw new CommandLineError(`--limit: "${flags.limit}" is not a number such as 50`)
    if (flags.follow && flags.to !== '') throw new CommandLineError('--follow has no end: remove --to')
    const printer = new HistoryPrinter(invocation, await conditionsOf(invocation))
    const range = readRange(invocation)
    // One entry more than the limit shows whether the list is cut.
    const found = await printer.read(range, flags.follow ? limit : limit + 1)
    const entries = found.length > limit ? found.slice(1) : found
    printer.print(entries)
    if (found.length > limit)
      printNote(invocation.io, `There are older entries. To see them, set --limit higher than ${limit}.`)
    if (found.length === 0 && !flags.follow)
      printNote(invocation.io, 'No entry matches. Names must be exact; --search also finds the beginning of a word.')
    return flags.follow ? printer.follow(entries) : 0
  },
})

function readRange({ flags: given, io }: Invocation<typeof flags>): Parameters {
  const from = readPastTime('from', given.from)
  const isBeforeStart = (end = ''): boolean => Date.parse(end) < Date.parse(from ?? '')
  let to = readPastTime('to', given.to)
  // At 07:30, the last 08:00 was before the last 22:00. So `--from=22:00 --to=08:00` means the 08:00 after the start.
  if (isBeforeStart(to)) to = readPastTime('to', given.to, Date.parse(from ?? '') + day)
  if (isBeforeStart(to)) printRemark(io, 'warning: --to is before --from, so the time range is empty')
  return Object.entries({ from, to }).flatMap(([name, time]) => (time === undefined ? [] : [[name, time] as const]))
}

async function conditionsOf({ flags: given, operands }: Invocation<typeof flags>): Promise<Parameters> {
  const alerts =
    operands.length === 0 ? undefined : readAlertSelection(operands, { mode: matcherMode(given), command: 'history' })
  const { historyKinds } = await import('../../../features/history/schema.ts')
  const usual = given.all ? [] : historyKinds.filter((kind) => !quietKinds.includes(kind))
  const kinds = given.kind === '' ? usual : given.kind.split(',').map((kind) => kind.trim())
  return [
    ...(alerts === undefined
      ? []
      : 'matchers' in alerts
        ? filterOf(alerts.matchers)
        : [['fingerprint', alerts.fingerprint] as const]),
    ...kinds.map((kind) => ['kind', kind] as const),
    ...(given.receiver === '' ? [] : [['receiver', given.receiver] as const]),
    ...(given.search === '' ? [] : [['text', given.search] as const]),
  ]
}

class HistoryPrinter {
  readonly #invocation: Invocation<typeof flags>
  readonly #conditions: Parameters
  /** The last entries on the screen. */
  #printed: readonly WireHistoryEntry[] = []

  constructor(invocation: Invocation<typeof flags>, conditions: Parameters) {
    this.#invocation = invocation
    this.#conditions = conditions
  }

  /** Returns the latest entries, oldest first. Each call has its own connection, so that --timeout applies to each. */
  async read(range: Parameters, limit: number): Promise<readonly WireHistoryEntry[]> {
    await using api = await connect(this.#invocation)
    const entries: WireHistoryEntry[] = []
    let cursor: Parameters = []
    while (entries.length < limit) {
      const parameters: Parameters = [
        ...this.#conditions,
        ...range,
        ...cursor,
        ['limit', `${Math.min(1000, limit - entries.length)}`],
      ]
      const page = await api.get<WireHistory>('api/tocsin/v1/history', { key: 'entries' }, parameters)
      entries.push(...page.entries)
      if (page.next === undefined) break
      cursor = [['cursor', page.next]]
    }
    return entries.reverse()
  }

  print(entries: readonly WireHistoryEntry[]): void {
    const { flags, io } = this.#invocation
    const withLocalTimes = localTimes(flags)
    const lineOf = (entry: WireHistoryEntry): string =>
      `${singleLine(`${withLocalTimes(entryLine(entry))}  ${entryAlerts(entry)}`)}\n`
    if (io.screen) printLines(io, entryLines(entries, this.#printed, io.screen, withLocalTimes))
    else io.stdout(entries.map(flags.output === 'json' ? jsonLine : lineOf).join(''))
    this.#printed = [...this.#printed, ...entries].slice(-200)
  }

  /** Ends only with an error that the server reports. While the server is down, it waits. */
  async follow(printed: readonly WireHistoryEntry[]): Promise<never> {
    const clock = new SystemClock()
    const latest = printed.length > 0 ? printed : await this.read([], 1)
    let lastId = latest.reduce((last, { id }) => Math.max(last, id), 0)
    let polledAt = clock.now()
    let isDown = false
    for (;;) {
      await pause(clock, pollInterval)
      try {
        const now = clock.now()
        const entries = await this.read(
          [
            ['from', wireTime(polledAt - lookBack)],
            ['after_id', `${lastId}`],
          ],
          Number.POSITIVE_INFINITY,
        )
        this.print(entries)
        lastId = entries.reduce((last, { id }) => Math.max(last, id), lastId)
        polledAt = now
        isDown = false
      } catch (error) {
        if (!(error instanceof CommandLineError) || (error instanceof ApiError && error.status < 500)) throw error
        if (!isDown) this.#invocation.io.stderr(`${error.message}. Waiting for the server.\n`)
        isDown = true
      }
    }
  }
}
