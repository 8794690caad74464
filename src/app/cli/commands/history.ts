// `history`: lists what has happened to alerts, notifications, silences and the configuration, and follows what
// happens.

import type { WireHistoryEntry } from '../../../features/history/schema.ts'
import type { WireTimeline } from '../../../features/history/timeline/schema.ts'
import { type Duration, day, type Instant, minute, second } from '../../../model/time/instant.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { text, toggle } from '../../../platform/command-line/flag-kinds.ts'
import { pause, SystemClock } from '../../../platform/event-loop/clock.ts'
import { readAlertSelection } from '../alert-selection.ts'
import { ApiError, connect, type Parameters } from '../client/api-client.ts'
import { findPages, type HistoryPage } from '../client/history-pages.ts'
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

/** The kinds that say that nothing has happened, or only how alerts are grouped. `unsent` adds the exceptions. */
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
  limit: text({
    short: 'n',
    default: '50',
    help: 'How many of the latest entries to list. With --from, the default is all of them.',
  }),
  all: toggle({ help: 'Also list flushes that had nothing new to send, and groups opening and closing.' }),
  follow: toggle({ short: 'f', help: 'Keep printing new entries until interrupted.' }),
  timeline: toggle({ help: 'Fold the range into a few lines that say what happened. By default, the last day.' }),
  markdown: toggle({ help: 'Print the timeline as Markdown, for a post-mortem. Implies --timeline.' }),
}

export const history = defineCommand({
  name: 'history',
  summary: 'List past events, oldest first, and follow new ones.',
  details: `  tocsin history DiskFull --from=-2h      past events for alerts with this name
  tocsin history --follow --receiver=db   what is sent to db, as it happens
  tocsin history --timeline --from=-2h    an incident in a few lines

With --output=json, each line is one entry. If the list is cut, a line on standard error says so.
--timeout applies to each request, so a long list may take longer.`,
  operandName: 'fingerprint or matchers',
  maxOperands: Number.POSITIVE_INFINITY,
  flags,
  run: async (invocation) => {
    const { flags } = invocation
    if (flags.timeline || flags.markdown) return showTimeline(invocation)
    const limit = readLimit(invocation)
    if (flags.follow && flags.to !== '') throw new CommandLineError('--follow has no end: remove --to')
    const printer = new HistoryPrinter(invocation, await conditionsOf(invocation))
    const isStillRead = await printer.list(readRange(invocation), limit)
    if (isStillRead && flags.follow) await printer.follow()
    return 0
  },
})

async function showTimeline(invocation: Invocation<typeof flags>): Promise<number> {
  const { flags, given } = invocation
  const other = (['kind', 'search', 'limit', 'all', 'follow'] as const).find((name) => given.has(name))
  if (other !== undefined) throw new CommandLineError(`a timeline cannot have --${other}: remove one of them`)
  const conditions = (await conditionsOf(invocation)).filter(([name]) => name !== 'kind' && name !== 'unsent')
  if (conditions.some(([name]) => name === 'fingerprint'))
    throw new CommandLineError('a timeline takes matchers, such as cluster=eu1, instead of a fingerprint')
  const { printTimeline } = await import('../output/print-timeline.ts')
  await using api = await connect(invocation)
  const parameters = [...conditions, ...readRange(invocation)]
  const timeline = await api.get<WireTimeline>('api/tocsin/v1/history/timeline', { key: 'lines' }, parameters)
  printTimeline(timeline, invocation, { page: api.urlOf('#/history'), isMarkdown: flags.markdown })
  return 0
}

function readLimit({ flags: { from, limit }, given }: Invocation<typeof flags>): number {
  if (from !== '' && !given.has('limit')) return Number.POSITIVE_INFINITY
  const count = Number(limit)
  if (!Number.isInteger(count) || count < 0)
    throw new CommandLineError(`--limit: "${limit}" is not a number such as 50`)
  return count
}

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
    ...(given.all || given.kind !== '' ? [] : [['unsent', 'true'] as const]),
    ...(given.receiver === '' ? [] : [['receiver', given.receiver] as const]),
    ...(given.search === '' ? [] : [['text', given.search] as const]),
  ]
}

class HistoryPrinter {
  readonly #invocation: Invocation<typeof flags>
  readonly #conditions: Parameters
  readonly #clock = new SystemClock()
  /** The last entries on the screen. */
  #printed: readonly WireHistoryEntry[] = []
  /** When the last search began. */
  #searchedAt: Instant = this.#clock.now()
  /** The next poll asks for what was written after this entry. */
  #lastId: number | undefined
  /** The entries after `#lastId` that are printed already. */
  #printedIds: ReadonlySet<number> = new Set()

  constructor(invocation: Invocation<typeof flags>, conditions: Parameters) {
    this.#invocation = invocation
    this.#conditions = conditions
  }

  /** Prints the latest entries of a time range, and says what is missing. Returns false if the reader is gone. */
  async list(range: Parameters, limit: number): Promise<boolean> {
    const { flags, io } = this.#invocation
    await using api = await connect(this.#invocation)
    const { pages, hasOlder } = await findPages(api, [...this.#conditions, ...range], limit)
    const total = pages.reduce((sum, { ids }) => sum + ids.length, 0)
    let count = 0
    try {
      for (const page of pages) {
        const entries = await page.entries()
        if (!(await this.#print(entries))) return false
        count += entries.length
      }
    } catch (error) {
      if (error instanceof CommandLineError)
        printRemark(io, `The list is incomplete: it stops after ${count} of ${total} entries.`)
      throw error
    }
    if (count < total)
      printRemark(io, `The list is incomplete: the server has deleted ${total - count} of ${total} entries meanwhile.`)
    if (hasOlder) printRemark(io, `There are older entries. To see them, set --limit higher than ${limit}.`)
    else if (total === 0 && !flags.follow)
      printNote(io, 'No entry matches. Names must be exact; --search also finds the beginning of a word.')
    this.#advance(pages)
    return true
  }

  /** Ends when the reader is gone, or with an error that the server reports. While the server is down, it waits. */
  async follow(): Promise<void> {
    if (this.#lastId === undefined) this.#advance((await this.#read([], 1)).pages)
    let isDown = false
    for (;;) {
      await pause(this.#clock, pollInterval)
      const entries = await this.#poll().catch((error: unknown) => {
        if (!(error instanceof CommandLineError) || (error instanceof ApiError && error.status < 500)) throw error
        if (!isDown) this.#invocation.io.stderr(`${error.message}. Waiting for the server.\n`)
        return undefined
      })
      isDown = entries === undefined
      if (!(await this.#print(entries ?? []))) return
    }
  }

  /** Returns the entries that were written since the last search, oldest first. */
  async #poll(): Promise<readonly WireHistoryEntry[]> {
    const now = this.#clock.now()
    const range: Parameters = [
      ['from', wireTime(this.#searchedAt - lookBack)],
      ['after_id', `${this.#lastId ?? 0}`],
    ]
    const { pages, entries } = await this.#read(range, Number.POSITIVE_INFINITY)
    const unseen = entries.filter(({ id }) => !this.#printedIds.has(id))
    this.#advance(pages)
    this.#searchedAt = now
    return unseen
  }

  async #read(
    range: Parameters,
    limit: number,
  ): Promise<{ readonly pages: readonly HistoryPage[]; readonly entries: readonly WireHistoryEntry[] }> {
    await using api = await connect(this.#invocation)
    const { pages } = await findPages(api, [...this.#conditions, ...range], limit)
    const entries: WireHistoryEntry[] = []
    for (const page of pages) entries.push(...(await page.entries()))
    return { pages, entries }
  }

  /**
   * Sets where the next poll begins. Only the newest page counts, because it was fetched first. An older page may have
   * an expiry that was recorded afterwards, and its id would skip other entries of that time.
   */
  #advance(pages: readonly HistoryPage[]): void {
    const newest = pages.at(-1)
    if (newest === undefined) return
    const lastId = Math.max(...newest.ids)
    this.#lastId = lastId
    this.#printedIds = new Set(pages.flatMap(({ ids }) => ids.filter((id) => id > lastId)))
  }

  /** Waits for the reader, so that a slow one does not fill the memory. Returns false if the reader is gone. */
  async #print(entries: readonly WireHistoryEntry[]): Promise<boolean> {
    const { flags, io } = this.#invocation
    const withLocalTimes = localTimes(flags)
    const lineOf = (entry: WireHistoryEntry): string =>
      `${singleLine(`${withLocalTimes(entryLine(entry))}  ${entryAlerts(entry, withLocalTimes)}`)}\n`
    if (io.screen) printLines(io, entryLines(entries, this.#printed, io.screen, withLocalTimes))
    else io.stdout(entries.map(flags.output === 'json' ? jsonLine : lineOf).join(''))
    this.#printed = [...this.#printed, ...entries].slice(-200)
    return io.flushStdout?.() ?? true
  }
}
