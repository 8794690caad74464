// GET /api/tocsin/v1/history: what has happened to alerts, groups, notifications, silences and the configuration, newest first.

import {
  type HistoryKind,
  type HistoryPage,
  type HistoryPosition,
  type HistoryQuery,
  historyKinds,
  type StoredEntry,
} from '../../history/history-entry.ts'
import { type Duration, day, type Instant, second } from '../../model/time/instant.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import type { ApiDeps } from '../api-deps.ts'
import type { Query } from '../query.ts'
import { errorResponse, type Parsed } from '../response/api-response.ts'
import { type ParserDeps, parseFilter } from '../v2/matcher-parameters.ts'
import { historyText } from './history-text.ts'
import { isoTime } from './iso-time.ts'
import type { WireHistory, WireHistoryEntry, WireHistorySummary, WirePayload } from './schema.ts'

const defaultLimit = 100
const maxLimit = 1000

/** Parses the query parameters. Every error names the parameter and says what it must be. */
export async function parseHistoryQuery(query: Query, deps: ParserDeps): Promise<Parsed<HistoryQuery>> {
  const matchers = await parseFilter(query, deps)
  if (!matchers.ok) return matchers
  try {
    const kinds = query.all('kind').map(readKind)
    return {
      ok: true,
      value: withoutUndefined({
        matchers: matchers.value.map(({ type, name, value }) => ({ type, name, value })),
        kinds: kinds.length === 0 ? undefined : kinds,
        fingerprint: query.last('fingerprint'),
        text: query.last('text'),
        groupKey: query.last('group_key'),
        receiver: query.last('receiver'),
        integration: query.last('integration'),
        from: readTime(query, 'from'),
        to: readTime(query, 'to'),
        before: readCursor(query.last('cursor')),
        hasAllAlerts: query.last('alerts') === 'all' || undefined,
        limit: readLimit(query.last('limit')),
      }),
    }
  } catch (error) {
    if (!(error instanceof ParameterError)) throw error
    return { ok: false, response: errorResponse(400, error.message) }
  }
}

/** Returns one page of the entries that match. */
export async function historyPage(
  history: NonNullable<ApiDeps['history']>,
  query: HistoryQuery,
): Promise<Parsed<WireHistory>> {
  const { entries, next, refusal } = await history.search(query)
  if (refusal !== undefined) return { ok: false, response: errorResponse(400, refusal) }
  return { ok: true, value: { entries: entries.map(wireEntry), ...(next && { next: cursorOf(next) }) } }
}

/** Yields all entries that match, one JSON object in each line. Reads one page at a time, so a long history does not fill the memory. */
export async function* historyLines(
  history: NonNullable<ApiDeps['history']>,
  query: HistoryQuery,
): AsyncGenerator<string> {
  let before = query.before
  do {
    const page: HistoryPage = await history.search({
      ...query,
      hasAllAlerts: true,
      limit: maxLimit,
      ...(before && { before }),
    })
    if (page.refusal !== undefined) throw new Error(page.refusal)
    if (page.entries.length > 0) yield page.entries.map((entry) => `${JSON.stringify(wireEntry(entry))}\n`).join('')
    before = page.next
  } while (before !== undefined)
}

export const historyIsOff = errorResponse(404, 'the history is off: start Tocsin with --history.retention=30d')

/** Returns what was sent to an integration. The parameter `id` is the id of the entry. */
export async function sentPayload({ history }: Pick<ApiDeps, 'history'>, query: Query): Promise<Parsed<WirePayload>> {
  if (history === undefined) return { ok: false, response: historyIsOff }
  const id = Number(query.last('id'))
  const payload = Number.isSafeInteger(id) ? await history.payloadOf(id) : undefined
  if (payload === undefined)
    return { ok: false, response: errorResponse(404, 'there is no entry with this id and a payload') }
  return { ok: true, value: { payload } }
}

/** The longest time range of a summary. */
const maxSummary: Duration = 7 * day

/** All summaries that are requested within this time end at the same time, so that their readers can share them. */
const summaryInterval: Duration = 5 * second

/** Summarizes a time range. By default, it is the last day. */
export async function historySummary(
  deps: ParserDeps & Pick<ApiDeps, 'history' | 'clock'>,
  query: Query,
): Promise<Parsed<WireHistorySummary>> {
  const { history, clock } = deps
  if (history === undefined) return { ok: false, response: historyIsOff }
  const matchers = await parseFilter(query, deps)
  if (!matchers.ok) return matchers
  try {
    const latest = Math.ceil(clock.now() / summaryInterval) * summaryInterval
    const to = Math.min(readTime(query, 'to') ?? latest, latest)
    const from = readTime(query, 'from') ?? to - day
    if (from > to || to - from > maxSummary) throw new ParameterError('`from` must be at most 7 days before `to`')
    const receiver = query.last('receiver')
    const { firstHour, ...summary } = await history.summarize({
      from,
      to,
      ...(receiver && { receiver }),
      matchers: matchers.value.map(({ type, name, value }) => ({ type, name, value })),
    })
    return { ok: true, value: { ...summary, from: isoTime(summary.from), firstHour: isoTime(firstHour) } }
  } catch (error) {
    if (!(error instanceof ParameterError)) throw error
    return { ok: false, response: errorResponse(400, error.message) }
  }
}

class ParameterError extends Error {}

function readKind(text: string): HistoryKind {
  const kind = historyKinds.find((each) => each === text)
  if (kind === undefined) throw new ParameterError(`kind must be one of: ${historyKinds.join(', ')}`)
  return kind
}

function readTime(query: Query, name: string): Instant | undefined {
  const text = query.last(name)
  if (text === undefined) return undefined
  const time = parseTimestamp(text)
  if (time === undefined) throw new ParameterError(`${name} must be a time such as 2026-01-31T12:00:00Z`)
  return time.at
}

function readLimit(text: string | undefined): number {
  if (text === undefined) return defaultLimit
  const limit = Number(text)
  if (!Number.isInteger(limit) || limit < 1 || limit > maxLimit)
    throw new ParameterError(`limit must be a number from 1 to ${maxLimit}`)
  return limit
}

function readCursor(text: string | undefined): HistoryPosition | undefined {
  if (text === undefined) return undefined
  const [at, id] = text.split('-').map(Number)
  if (!Number.isFinite(at) || !Number.isSafeInteger(id))
    throw new ParameterError('cursor must be the value of `next` in an earlier response')
  return { at: at as number, id: id as number }
}

function cursorOf({ at, id }: HistoryPosition): string {
  return `${at}-${id}`
}

/** Returns an entry in the format of the API. */
export function wireEntry(entry: StoredEntry): WireHistoryEntry {
  const { id, at, until, times, integration, details, hasPayload, ...fields } = entry
  return {
    id,
    at: isoTime(at),
    ...(times > 1 && { until: isoTime(until), times }),
    text: historyText(entry),
    ...fields,
    ...(integration !== undefined && { integration }),
    ...details,
    ...(hasPayload && { hasPayload }),
  }
}

function withoutUndefined<T extends object>(value: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined)) as {
    [K in keyof T]: Exclude<T[K], undefined>
  }
}
