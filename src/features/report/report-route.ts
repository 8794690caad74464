// GET /api/tocsin/v1/report.

import * as v from 'valibot'
import type { ApiDeps } from '../../api/api-deps.ts'
import { invalidRequest, problem } from '../../api/api-route.ts'
import { problemResponse } from '../../api/response/api-response.ts'
import { defineRoute, type TocsinRoute, timeParameter } from '../../api/tocsin/tocsin-route.ts'
import { alertParameters, parseFilter } from '../../api/v2/matcher-parameters.ts'
import * as w from '../../api/wire.ts'
import { nearestName } from '../../model/nearest-name.ts'
import { parseDuration } from '../../model/time/duration.ts'
import { type Duration, day, type Instant } from '../../model/time/instant.ts'
import { findZone } from '../../model/time/typed-time.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { WorkerBusyError, WorkerEndedError } from '../../platform/event-loop/workers/worker-pool.ts'
import { historyIsOff, withoutHistory } from '../history/history-routes.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import { progressResponse } from '../simulation/api/simulation-routes.ts'
import { reportCsv } from './report-csv.ts'
import type { Period } from './report-source.ts'
import type { ReportWorkers } from './report-workers.ts'
import { WireReport } from './schema.ts'

/** A leap year. */
const maxLength: Duration = 366 * day

const parameters = {
  last: w.optional(
    w.parsed(readLength, 'must be a duration such as 7d, up to 1y'),
    'The length of the period, in place of `from`. `7d` by default.',
  ),
  from: timeParameter('The start of the period, such as `2026-12-01T00:00:00+01:00`.'),
  to: timeParameter('The end of the period, which is not part of it. By default and at the latest, now.'),
  by: w.optional(w.text, 'A label such as `team`. Adds the figures for each of its values.'),
  receiver: w.optional(
    w.text,
    'Counts only the notifications of this receiver. For a rota, these are the ones that reached its members through it. For a member, they include those of all its rotas.',
  ),
  filter: alertParameters.filter,
  time_zone: w.optional(
    w.parsed(readZone, 'must be a time zone such as Europe/Berlin'),
    'For days, nights and weekends. `UTC` by default.',
  ),
  replays: w.optional(
    w.parsed((text) => (/^\d{1,4}$/.test(text) ? Number(text) : undefined), 'must be a number such as 10'),
    'For how many alert names the advice is replayed, the noisiest first. 10 by default. With 0, the report only counts.',
  ),
  format: w.optional(
    v.picklist(['json', 'jsonl', 'csv'], 'must be json, jsonl or csv'),
    'With `jsonl`, each line has a `partial` report or the `progress` from 0 to 1, and the last one the `result` or an `error`.',
  ),
}

/** `workers` and `history` are undefined when the history is off. */
export function reportRoute(
  workers: ReportWorkers | undefined,
  history: HistoryReader | undefined,
  api: ApiDeps,
): TocsinRoute {
  return defineRoute({
    method: 'GET',
    path: '/report',
    permission: 'read',
    summary:
      'Find the alerts that are noise, and replay what a change would have saved. Close the connection to cancel',
    query: parameters,
    responses: {
      200: { description: 'The report', schema: WireReport },
      400: invalidRequest,
      404: withoutHistory,
      503: problem('Too many reports are waiting, or this one cannot be made'),
    },
    async handle({ query, rawQuery, untilClosed, releaseSlot }) {
      if (workers === undefined || history === undefined) return historyIsOff
      const unknown = query.receiver && (await unknownReceiver(query.receiver, history, api))
      if (unknown) return problemResponse(400, unknown)
      const filter = await parseFilter(rawQuery, api)
      if (!filter.ok) return filter.response
      const { time_zone: timeZone = 'UTC', replays = 10, format } = query
      const now = api.clock.now()
      const period = periodOf(query, now)
      if (typeof period === 'string') return problemResponse(400, period)
      const matchers = filter.value.map(({ type, name, value }) => ({ type, name, value }))
      const request = {
        ...period,
        now,
        receiver: query.receiver || undefined,
        by: query.by || undefined,
        matchers,
        timeZone,
        replays,
      }
      // Reports have a queue of their own, and must not keep other readers out.
      releaseSlot()
      if (format === 'jsonl') return progressResponse((send) => workers.report(request, untilClosed(), send), describe)
      return workers.report(request, untilClosed()).then(
        (json) =>
          format === 'csv'
            ? { status: 200, headers: { 'content-type': 'text/csv; charset=utf-8' }, body: reportCsv(json) }
            : { json },
        (error: Error) => problemResponse(503, describe(error)),
      )
    },
  })
}

/** Returns the period that the parameters ask for, or an error. */
function periodOf(
  {
    last,
    from: start,
    to: end = Number.POSITIVE_INFINITY,
  }: Readonly<Partial<Record<'last' | 'from' | 'to', number | undefined>>>,
  now: Instant,
): Period | string {
  if (start !== undefined && last !== undefined) return 'from and last both set the start of the period: leave one out'
  const to = Math.min(end, now)
  const from = start ?? to - (last ?? 7 * day)
  if (from >= to) return from >= end ? 'from must be earlier than to' : 'from must be in the past'
  return to - from > maxLength ? 'from must be at most a year before to' : { from, to }
}

/** Returns an error, unless the configuration has the receiver, or the history. */
async function unknownReceiver(receiver: string, history: HistoryReader, api: ApiDeps): Promise<string | undefined> {
  const names = api.config().receivers.map(({ name }) => name)
  if (names.includes(receiver) || (await history.search({ receiver, limit: 1 })).entries.length > 0) return undefined
  const nearest = nearestName(receiver, names)
  return `unknown receiver ${JSON.stringify(receiver)}${nearest === undefined ? '' : `: did you mean ${JSON.stringify(nearest)}?`}`
}

function readLength(text: string): Duration | undefined {
  try {
    const length = parseDuration(text)
    return length > 0 && length <= maxLength ? length : undefined
  } catch {
    return undefined
  }
}

function readZone(name: string): string | undefined {
  return findZone(name)?.name
}

function describe(error: Error): string {
  if (error instanceof WorkerBusyError) return 'the server is busy with other reports: try again later'
  if (error instanceof WorkerEndedError)
    return 'the report needs more time or memory than the server allows: choose a shorter period, add matchers, or wait until there are fewer alerts'
  return reportIfBug(error, 'report')
}
