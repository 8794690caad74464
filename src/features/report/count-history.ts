// Makes a report whose advice is not replayed yet, in one pass over the history.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import { findGaps } from '../history/history-gaps.ts'
import { type Advice, advise } from './advice/advise.ts'
import { noisiestFirst } from './counts/counts.ts'
import { listForgotten } from './counts/forgotten-alerts.ts'
import type { Reach } from './counts/reach.ts'
import { readActivity } from './counts/read-activity.ts'
import { readFailures } from './counts/read-failures.ts'
import { Tally } from './counts/tally.ts'
import { receiverFilter } from './receiver-filter.ts'
import type { ReportQuery, ReportSource } from './report-source.ts'
import type { WireReport } from './schema.ts'

const maxRows = 1000
const alertsWithStrip = 10

interface CountedHistory {
  readonly report: WireReport
  /** By alert name, the noisiest first. */
  readonly advice: ReadonlyMap<string, readonly Advice[]>
  readonly reach: Reach
}

/** Counts a period and the one before it. */
export async function countHistory(source: ReportSource, query: ReportQuery): Promise<CountedHistory> {
  const { from, to, timeZone } = query
  const { historyStart } = source
  const hasPrevious = historyStart <= from - (to - from)
  const since = hasPrevious ? from - (to - from) : from
  const gaps = [
    ...(historyStart > from ? [{ cause: 'no history', from, to: Math.min(historyStart, to) } as const] : []),
    ...(await findGaps(source.history, { from: since, to, explained: since, entries: [] })),
  ]
  const tally = new Tally({ ...query, historyStart, config: source.config })
  const selection = { ...query, selects: receiverFilter(source.config, query.receiver) }
  await readActivity(source, { ...selection, isUnroutedGroup: (key) => tally.unrouted.isUnroutedGroup(key) }, tally)
  const failures = await readFailures(source, selection, tally)
  const rows = Array.from(tally.alerts, ([alertname, row]) => ({
    alertname,
    row,
    caused: row.counts.caused,
    unreached: row.missed.size,
    ...row.counts.toWire(hasPrevious),
  }))
  rows.sort(noisiestFirst)
  const advice = new Map<string, readonly Advice[]>()
  const alerts = rows.slice(0, maxRows).map(({ row, ...alert }, rank) => {
    const { alertname } = alert
    const routes = tally.reach.routesOf(alertname).filter(({ receiver }) => receiver === (query.receiver ?? receiver))
    const own = row.symptoms
      .diagnose()
      .flatMap((diagnosis) => advise(diagnosis, { alertname, routes, text: source.config.text }) ?? [])
    // Those with advice come first.
    own.sort((a, b) => Number(a.change === undefined) - Number(b.change === undefined))
    if (own[0]?.change) advice.set(alertname, own)
    const hasStrip = rank < alertsWithStrip || own.length > 0
    return {
      ...alert,
      receivers: [...row.receivers].sort(),
      findings: own.map(({ finding }) => finding),
      ...(hasStrip && { strip: row.strip.toWire() }),
    }
  })
  const receivers = Array.from(tally.receivers, ([receiver, counts]) => ({ receiver, ...counts.toWire(hasPrevious) }))
  const report: WireReport = {
    from: isoTime(from),
    to: isoTime(to),
    timeZone,
    total: tally.total.toWire(hasPrevious),
    failures,
    unrouted: tally.unrouted.toWire(),
    forgotten: listForgotten(tally.forgotten),
    heartbeats: Array.from(tally.heartbeats, ([alertname, notifications]) => ({ alertname, notifications })),
    alertCount: rows.length,
    alerts,
    receivers: receivers.sort((a, b) => b.notifications - a.notifications),
    ...(tally.byLabel && { by: tally.byLabel.toWire(hasPrevious, maxRows) }),
    labelNames: [...tally.labelNames].slice(0, maxRows).sort(),
    ...tally.calendar.toWire(),
    unused: historyStart < to ? tally.unused() : { routes: [], receivers: [], silences: [] },
    gaps: gaps.map((gap) => ({ cause: gap.cause, from: isoTime(gap.from ?? since), to: isoTime(gap.to) })),
  }
  return { report, advice, reach: tally.reach }
}
