// The routes of the history: what has happened to alerts, groups, notifications, silences and the configuration.

import { Readable } from 'node:stream'
import * as v from 'valibot'
import type { ApiDeps } from '../../api/api-deps.ts'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import { type ApiResponse, errorResponse } from '../../api/response/api-response.ts'
import { SharedResponses } from '../../api/response/shared-responses.ts'
import { maxComplete } from '../../api/tocsin/groups.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import {
  defineRoute,
  type TocsinRequest,
  type TocsinResponse,
  type TocsinRoute,
  timeParameter,
} from '../../api/tocsin/tocsin-route.ts'
import { alertParameters, parseFilter } from '../../api/v2/matcher-parameters.ts'
import * as w from '../../api/wire.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import { type Duration, day, type Instant, minute, second } from '../../model/time/instant.ts'
import { idBaseOf } from './entry-ids.ts'
import type { HistoryPage, HistoryPosition, HistoryQuery, HistorySummaryQuery, StoredEntry } from './history-entry.ts'
import { findGaps } from './history-gaps.ts'
import { historyText } from './history-text.ts'
import { type CauseNames, nameCauses } from './name-causes.ts'
import {
  historyKinds,
  WireHistory,
  type WireHistoryEntry,
  WireHistorySummary,
  WirePastAlerts,
  WirePastLabels,
  WirePayload,
} from './schema.ts'
import type { HistoryReader } from './searchable-history.ts'
import { WireTimeline } from './timeline/schema.ts'

const maxLimit = 1000

/** Each takes a search of the full-text index. */
const maxNear = 10

/** The longest time range of a summary. */
const maxSummary: Duration = 7 * day

/** All summaries that are requested within this time end at the same time, so that their readers can share them. */
const summaryInterval: Duration = 5 * second

export const historyIsOff = errorResponse(404, 'the history is off: start Tocsin with --history.retention=40d')

/** Describes `historyIsOff`. */
export const withoutHistory = refusal('The history is off')

const limit = w.parsed((text) => {
  const count = Number(text)
  return Number.isInteger(count) && count >= 1 && count <= maxLimit ? count : undefined
}, `must be a number from 1 to ${maxLimit}`)

const cursor = w.parsed((text): HistoryPosition | undefined => {
  const [at = Number.NaN, id = Number.NaN] = text.split('-').map(Number)
  return Number.isFinite(at) && Number.isSafeInteger(id) ? { at, id } : undefined
}, 'must be the value of `next` in an earlier response')

const entryId = w.parsed(
  (text) => (/^\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : undefined),
  'must be the id of an entry',
)

const misdirected = refusal(
  'An id or a cursor is from another replica of the cluster. Another attempt may reach that one',
)

const searchParameters = {
  filter: w.repeated(
    w.text,
    'A matcher such as `team=~"web|shop"`. One alert of the entry must match all of them. A silence or a schedule is found if its own matchers name such values.',
  ),
  fingerprint: w.optional(w.text, 'The fingerprint of an alert.'),
  text: w.optional(
    w.text,
    'Words that start words of the entry, or that are in the labels of its alerts. Inside a word, at least three characters are found, if one of the newest 20,000 alerts has that word.',
  ),
  kind: w.repeated(v.picklist(historyKinds, `kind must be one of: ${historyKinds.join(', ')}`), 'A kind of entry.'),
  unsent: w.optional(
    v.picklist(['true', 'false'], 'must be true or false'),
    'With `kind`, `true` also selects the entries `notification unnecessary` about alerts that resolved before they were sent.',
  ),
  group_key: w.optional(w.text, 'The key of a group.'),
  receiver: w.optional(
    w.text,
    'The name of a receiver. For a rota, this includes its notifications to its members. For a member, it includes what was suppressed during its shifts.',
  ),
  integration: w.optional(w.text, 'An integration of the receiver, such as `webhook[0]`.'),
  from: timeParameter('The start of a time range, such as `2026-01-31T12:00:00Z`.'),
  to: timeParameter('The end of the time range.'),
  after_id: w.optional(entryId, 'Selects the entries that were written after the one with this id.'),
  instance_of: w.optional(entryId, 'The id of an entry. Only the replica that has it answers with entries.'),
  cursor: w.optional(cursor, 'The value of `next` in the response with the previous page.'),
  limit: w.optional(limit, 'The maximum number of entries, up to 1000. 100 by default.'),
  format: w.optional(w.text, '`jsonl` for all entries with all their alerts, one JSON object in each line.'),
  alerts: w.optional(w.text, '`all` for all alerts of each entry, instead of the first 20.'),
}

const summaryParameters = {
  from: timeParameter('The start, in RFC 3339 format. By default, a day before `to`.'),
  to: timeParameter('The end, at most 7 days later. By default, now.'),
  receiver: w.optional(w.text, 'Counts only the notifications of this receiver, or of this rota to its members.'),
  filter: alertParameters.filter,
}

/** @param history undefined when it is off */
export function historyRoutes(history: HistoryReader | undefined, api: ApiDeps): readonly TocsinRoute[] {
  // With many alerts, a summary keeps the history's thread busy for long. Each page asks once a minute, so one a minute
  // is enough for all.
  const summaries = new SharedResponses<TocsinResponse<WireHistorySummary>>(api.clock, () =>
    api.alerts.size > maxComplete ? minute : 0,
  )
  return [
    defineRoute({
      method: 'GET',
      path: '/history',
      permission: 'read',
      summary: 'Search what has happened to alerts, groups, notifications, silences and the configuration',
      query: searchParameters,
      responses: {
        200: { description: 'The entries, newest first', schema: WireHistory },
        400: invalidRequest,
        404: withoutHistory,
        421: misdirected,
      },
      handle: (request) => (history ? search(history, request, api) : historyIsOff),
    }),
    defineRoute({
      method: 'GET',
      path: '/history/summary',
      permission: 'read',
      summary: 'Count the notifications of each hour, and the successes and failures of each integration',
      query: summaryParameters,
      responses: {
        200: { description: 'The summary', schema: WireHistorySummary },
        400: invalidRequest,
        404: withoutHistory,
      },
      handle: (request) =>
        history
          ? summaries.get(request.url, () => summarize(history, request, api), request.releaseSlot)
          : historyIsOff,
    }),
    defineRoute({
      method: 'GET',
      path: '/history/timeline',
      permission: 'read',
      summary: 'Fold the entries of a period into a few lines that say what happened',
      query: { ...summaryParameters, to: timeParameter('The end. By default, now.') },
      responses: {
        200: { description: 'The timeline', schema: WireTimeline },
        400: invalidRequest,
        404: withoutHistory,
      },
      async handle(request) {
        if (history === undefined) return historyIsOff
        const query = await summaryQueryOf(request, api.clock.now(), api)
        if ('status' in query) return query
        if (query.from > query.to) return errorResponse(400, '`from` must be in the past, and before `to`')
        const gaps = await findGaps(history, { ...query, explained: query.from, entries: [] })
        const kills = gaps.flatMap(({ cause, to, from = to }) => (cause === 'killed' ? { from, to } : []))
        return { json: await history.timeline({ ...query, kills }) }
      },
    }),
    defineRoute({
      method: 'GET',
      path: '/history/alerts',
      permission: 'read',
      summary: 'Count and list the alerts of the history that a silence with these matchers would have covered',
      query: { filter: alertParameters.filter },
      responses: {
        200: { description: 'The alerts', schema: WirePastAlerts },
        400: invalidRequest,
        404: withoutHistory,
      },
      async handle({ rawQuery }) {
        if (history === undefined) return historyIsOff
        const matchers = await parseFilter(rawQuery, api)
        if (!matchers.ok) return matchers.response
        return {
          json: await history.pastAlerts(matchers.value.map(({ type, name, value }) => ({ type, name, value }))),
        }
      },
    }),
    defineRoute({
      method: 'GET',
      path: '/history/labels',
      permission: 'read',
      summary: 'Count the label values of past alerts, for suggestions',
      query: { near: w.repeated(w.text, `The beginning of a value, such as \`db-1\`. The first ${maxNear} are used.`) },
      responses: {
        200: { description: 'The labels', schema: WirePastLabels },
        400: invalidRequest,
        404: withoutHistory,
      },
      handle: async ({ query }) =>
        history ? { json: await history.pastLabels(query.near.slice(0, maxNear)) } : historyIsOff,
    }),
    defineRoute({
      method: 'GET',
      path: '/history/payload',
      permission: 'read',
      summary: 'Get what was sent to an integration, without secrets',
      query: { id: w.optional(w.text, 'The id of an entry of the history that has a payload.') },
      responses: {
        200: { description: 'The payload', schema: WirePayload },
        404: refusal('There is no such payload, or the history is off'),
        421: misdirected,
      },
      async handle({ query }) {
        if (history === undefined) return historyIsOff
        const id = Number(query.id)
        if (id > 0 && isForeign(id, history)) return misdirectedAt(history)
        const payload = Number.isSafeInteger(id) ? await history.payloadOf(id) : undefined
        return payload === undefined
          ? errorResponse(404, 'there is no entry with this id and a payload')
          : { json: { payload } }
      },
    }),
  ]
}

async function search(
  history: HistoryReader,
  { query: parameters, rawQuery }: TocsinRequest<w.Values<typeof searchParameters>>,
  api: ApiDeps,
): Promise<TocsinResponse<WireHistory>> {
  const matchers = await parseFilter(rawQuery, api)
  if (!matchers.ok) return matchers.response
  const {
    filter: _,
    kind,
    unsent,
    group_key,
    after_id,
    instance_of,
    cursor,
    limit = 100,
    format,
    alerts,
    ...conditions
  } = parameters
  if ([after_id, instance_of, cursor?.id].some((id) => id !== undefined && isForeign(id, history)))
    return misdirectedAt(history)
  const query: HistoryQuery = {
    ...conditions,
    mayBeRota: mayBeRota(conditions.receiver, api),
    matchers: matchers.value.map(({ type, name, value }) => ({ type, name, value })),
    ...(kind.length > 0 && { kinds: kind, hasUnsent: unsent === 'true' }),
    ...(group_key !== undefined && { groupKey: group_key }),
    ...(after_id !== undefined && { afterId: after_id }),
    ...(cursor && { before: cursor }),
    hasAllAlerts: alerts === 'all',
    limit,
  }
  if (format === 'jsonl')
    return { stream: Readable.from(historyLines(history, query)), contentType: 'application/jsonl' }
  const { entries, next, refusal: refused } = await history.search(query)
  if (refused !== undefined) return errorResponse(400, refused)
  const names = await nameCauses(entries, history, api)
  return {
    json: {
      entries: entries.map((entry) => namedEntry(entry, names)),
      ...(next && { next: `${next.at}-${next.id}` }),
      ...(history.instance && { instance: history.instance.name }),
    },
  }
}

/** A rota has no integrations. A name that the configuration lacks may be that of a removed rota. */
function mayBeRota(receiver: string | undefined, api: ApiDeps): boolean {
  return !api.config().receivers.some(({ name, integrations }) => name === receiver && integrations.length > 0)
}

/** An id that names no instance is from a time when this one could not be in a cluster, or from an earlier version. */
function isForeign(id: number, { instance }: HistoryReader): boolean {
  return idBaseOf(id) !== 0 && idBaseOf(id) !== instance?.idBase
}

/** A load balancer may keep each connection at one instance, so the next attempt needs a new connection. */
function misdirectedAt({ instance }: HistoryReader): ApiResponse {
  const message = `this entry is in the history of another replica than ${instance?.name ?? 'this one'}: try again, or ask that replica`
  return { ...errorResponse(421, message), headers: { connection: 'close' } }
}

/**
 * Yields all entries that match, one JSON object in each line. Reads one page at a time, so a long history does not
 * fill the memory.
 */
async function* historyLines(history: HistoryReader, query: HistoryQuery): AsyncGenerator<string> {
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

type SummaryRequest = TocsinRequest<w.Values<typeof summaryParameters>>

/** @param latest the default of `to`, and its limit */
async function summaryQueryOf(
  { query, rawQuery }: SummaryRequest,
  latest: Instant,
  api: ApiDeps,
): Promise<HistorySummaryQuery | ApiResponse> {
  const matchers = await parseFilter(rawQuery, api)
  if (!matchers.ok) return matchers.response
  const to = Math.min(query.to ?? latest, latest)
  const { from = to - day, receiver } = query
  return {
    from,
    to,
    ...(receiver && { receiver, mayBeRota: mayBeRota(receiver, api) }),
    matchers: matchers.value.map(({ type, name, value }) => ({ type, name, value })),
  }
}

async function summarize(
  history: HistoryReader,
  request: SummaryRequest,
  api: ApiDeps,
): Promise<TocsinResponse<WireHistorySummary>> {
  const query = await summaryQueryOf(request, Math.ceil(api.clock.now() / summaryInterval) * summaryInterval, api)
  if ('status' in query) return query
  if (query.from > query.to || query.to - query.from > maxSummary)
    return errorResponse(400, '`from` must be at most 7 days before `to`')
  const { firstHour, ...summary } = await history.summarize(query)
  return { json: { ...summary, from: isoTime(summary.from), firstHour: isoTime(firstHour) } }
}

/** Returns an entry in the format of the API. */
export function wireEntry(entry: StoredEntry): WireHistoryEntry {
  const { id, at, until, times, integration, details, hasPayload, ...fields } = entry
  const escalatedFrom = pathOfKey(entry.groupKey).step?.from
  const wire = {
    id,
    at: isoTime(at),
    ...(times > 1 && { until: isoTime(until), times }),
    text: '',
    ...fields,
    ...(integration !== undefined && { integration }),
    ...details,
    ...(escalatedFrom !== undefined && { escalatedFrom }),
    ...(hasPayload && { hasPayload }),
  }
  return { ...wire, text: historyText(wire) }
}

/**
 * Like `wireEntry`, for a person to read.
 * @param names a result of `nameCauses`
 */
export function namedEntry(entry: StoredEntry, names: CauseNames = new Map()): WireHistoryEntry {
  const { by = [] } = entry.details ?? {}
  const byNames = names.get(entry.id)
  if (byNames === undefined) return wireEntry(entry)
  return { ...wireEntry({ ...entry, details: { ...entry.details, by: byNames } }), by, byNames }
}
