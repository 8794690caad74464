// Makes the timeline of a period from the database, in one pass. It runs in the history's thread, and returns little.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { summarizeNames } from '../../../model/labels/name-summary.ts'
import { Matcher, matchAll } from '../../../model/matchers/matcher.ts'
import { parseMatcher } from '../../../model/matchers/matcher-parser.ts'
import { oneLine } from '../../../model/message/shorten.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { Database } from '../../../platform/storage/database.ts'
import { alertReader, type CountedAlert } from '../alert-reader.ts'
import { type HistorySummaryQuery, maxEntrySpan, type RecordedDetails, type TimelineQuery } from '../history-entry.ts'
import { namesLabels, receiverCondition } from '../search-history.ts'
import type { WireAlertNames, WireTimeline, WireTimelineEvent, WireTimelineLine } from './schema.ts'
import {
  alertChanges,
  failureKinds,
  type TimelineEntry,
  type TimelineEvent,
  TimelineEvents,
  timelineKinds,
} from './timeline-events.ts'
import { type Line, linesOf } from './timeline-lines.ts'
import { lineText } from './timeline-text.ts'

/** At any of these limits, the timeline ends before the end of its period. Other readers wait for its time. */
const maxTime: Duration = 4 * second
const maxEvents = 50_000
const maxLines = 500

/** How many events of a line, and how many names of an event, are listed. The others are counted. */
const maxListedEvents = 12
const maxListed = 5

const maxTextLength = 1000

interface Row extends Omit<TimelineEntry, 'alerts' | 'isFilteredOut' | 'details'> {
  /** The ids of the entry's alerts, separated by commas. */
  readonly alerts: string | null
  readonly details: string | null
}

/** Reads the database of a HistoryDatabase. */
export function readTimeline(database: Database, query: TimelineQuery, clock: Pick<Clock, 'now'>): WireTimeline {
  const deadline = clock.now() + maxTime
  const matchers = (query.matchers ?? []).map(({ type, name, value }) => new Matcher(type, name, value))
  const alertOf = alertReader(database, matchers)
  const events = new TimelineEvents(query.from)
  let { to } = query
  for (const row of rowsOf(database, query)) {
    if (events.all.length >= maxEvents || clock.now() > deadline) {
      to = Math.max(row.at, query.from)
      break
    }
    const alerts = row.alerts?.split(',').map(alertOf) ?? []
    const counted = alerts.filter(({ isCounted }) => isCounted)
    const kill = row.kind === 'server started' && query.kills?.find((each) => each.to === row.at)
    const details: RecordedDetails = kill ? { startsAt: isoTime(kill.from) } : JSON.parse(row.details ?? '{}')
    events.add({ ...row, details, alerts: counted, isFilteredOut: alerts.length > 0 && counted.length === 0 })
  }
  const isLate = (): boolean => clock.now() > deadline + second
  const lines = linesOf(matchers.length === 0 ? events.all : withoutOtherSilences(events.all, matchers, isLate))
  to = lines[maxLines]?.[0].at ?? to
  const isCut = to < query.to
  return {
    from: isoTime(query.from),
    to: isoTime(to),
    lines: lines.slice(0, maxLines).map((line) => wireLine(line, matchers)),
    ...(isCut ? { isCut } : events.firing.size > 0 && { stillFiring: namesOf(events.firing.keys()) }),
  }
}

function rowsOf(database: Database, { from, to, receiver, mayBeRota }: HistorySummaryQuery): Iterable<Row> {
  const among = (kinds: readonly string[]): string => `e.kind IN (${kinds.map((kind) => `'${kind}'`)})`
  const { sql = 'TRUE', values = [] } = receiver === undefined ? {} : receiverCondition(receiver, mayBeRota)
  return database
    .prepare<(string | number)[], Row>(
      `SELECT e.at, e.until, e.times, e.kind, ifnull(g.text, '') AS groupKey, ifnull(e.receiver, '') AS receiver,
        ifnull(e.integration, '') AS integration, iif(e.kind <> 'alert firing', e.details, NULL) AS details,
        (SELECT group_concat(alert) FROM entry_alerts WHERE entry = e.id) AS alerts
      FROM entries e INDEXED BY entries_by_time LEFT JOIN group_keys g ON g.id = e.group_key
      WHERE e.at BETWEEN ? AND ? AND e.until >= ? AND ${among(timelineKinds)}
        AND (NOT ${among(['notification sent', ...failureKinds])} OR ${sql})
      ORDER BY e.at, e.id`,
    )
    .iterate(from - maxEntrySpan, to, from, ...values)
}

/**
 * With the filter `cluster=eu1`, a silence stays if it names that cluster, or matches an alert of the timeline.
 * @param isLate from then on, all silences stay
 */
function withoutOtherSilences(
  events: readonly TimelineEvent[],
  filter: readonly Matcher[],
  isLate: () => boolean,
): readonly TimelineEvent[] {
  const alerts = [...new Set(events.flatMap((event) => [...event.alerts]))]
  return events.filter(({ details: { matchers: texts } }) => {
    if (texts === undefined || isLate() || namesLabels(texts, filter)) return true
    const own = texts.map((text) => parseMatcher(text, 'utf8-strict-mode'))
    return alerts.some(({ labels }) => isLate() || matchAll(own, labels()))
  })
}

function wireLine(line: Line, matchers: readonly Matcher[]): WireTimelineLine {
  const [{ at, kind, receiver, first }] = line
  const until = line.reduce((latest, event) => Math.max(latest, event.until), at)
  const name = first[0]?.name
  const isOfOneName = alertChanges.includes(kind) && line.every(({ first }) => first[0]?.name === name)
  const filter = [
    ...(line.some(({ alerts }) => alerts.size > 0) || kind === 'attempt failed' ? matchers : []),
    ...(isOfOneName && name ? [new Matcher('=', 'alertname', name)] : []),
  ]
  const search = new URLSearchParams([
    ['from', isoTime(Math.floor(at))],
    ['to', isoTime(Math.floor(until) + 1)],
    ...(kind === 'attempt failed' ? failureKinds : [kind]).map((each) => ['kind', each]),
    ...(receiver && line.every((event) => event.receiver === receiver) ? [['receiver', receiver]] : []),
    ...filter.map((matcher) => ['filter', String(matcher)]),
  ])
  const parts = { at: isoTime(at), events: line.slice(0, maxListedEvents).map(wireEvent), eventCount: line.length }
  return {
    ...parts,
    until: isoTime(until),
    text: lineText({ ...parts, until: isoTime(until) }),
    search: String(search),
  }
}

function wireEvent(event: TimelineEvent): WireTimelineEvent {
  const { at, until, kind, times, receiver, integration, resolutions, lastFiringAt, recoveredAt } = event
  const { ended, annotations, acknowledgedAt, previous, ...details } = event.details
  return {
    at: isoTime(at),
    until: isoTime(until),
    kind,
    times,
    ...(receiver && { receiver }),
    ...(integration && { integration }),
    ...shortened(details),
    ...(previous && { previous: shortened(previous) }),
    ...(event.alerts.size > 0 && { alerts: namesOf(event.alerts) }),
    ...(kind === 'notification sent' && { firstAlerts: namesOf(event.first), resolutions }),
    ...(lastFiringAt !== undefined && { lastFiringAt: isoTime(lastFiringAt) }),
    ...(recoveredAt !== undefined && { recoveredAt: isoTime(recoveredAt) }),
  }
}

/** A silence's comment and matchers may be very long, and the error of a configuration has many lines. */
function shortened<T extends Pick<RecordedDetails, 'comment' | 'error' | 'matchers'>>(details: T): T {
  const { comment, error, matchers } = details
  return {
    ...details,
    ...(comment && { comment: oneLine(comment, maxTextLength) }),
    ...(error && { error: oneLine(error, maxTextLength) }),
    ...(matchers && { matchers: matchers.map((text) => oneLine(text, maxTextLength)) }),
  }
}

function namesOf(alerts: Iterable<CountedAlert>): WireAlertNames {
  const labelSets = Array.from(alerts, ({ labels }) => labels())
  const names = summarizeNames(labelSets)
  return { count: labelSets.length, nameCount: names.length, names: names.slice(0, maxListed) }
}
