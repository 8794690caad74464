// Counts what has happened in a time range, for an overview: the notifications of each hour, how reliable and how fast
// each integration was, and the alerts that fired again and again.

import { Matcher } from '../../model/matchers/matcher.ts'
import { type Duration, hour, type Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { Database } from '../../platform/storage/database.ts'
import { alertReader, type CountedAlert } from './alert-reader.ts'
import {
  type HistoryKind,
  type HistorySummary,
  type HistorySummaryQuery,
  type IntegrationSummary,
  minFlaps,
} from './history-entry.ts'
import { receiverCondition } from './search-history.ts'

/** After this time, the summary ends with the entries that were read so far, which are the newest. */
const maxTime: Duration = 500

/** How many entries are read between two checks of the time limit. */
const entriesPerCheck = 500

const kinds: readonly HistoryKind[] = ['alert firing', 'notification sent', 'attempt failed', 'notification failed']

interface Row {
  readonly at: number
  readonly times: number
  readonly kind: HistoryKind
  readonly receiver: string | null
  readonly integration: string | null
  readonly took: number | null
  /** The ids of the entry's alerts, separated by commas. Null if there are none. */
  readonly alerts: string | null
}

/**
 * How many values of the label `severity` are counted apart. Alerts with other values count as alerts without the
 * label.
 */
const maxSeverities = 20

/** Summarizes the database of a HistoryDatabase. */
export function summarizeHistory(
  database: Database,
  { from, to, receiver, mayBeRota, matchers = [] }: HistorySummaryQuery,
  clock: Pick<Clock, 'now'>,
): HistorySummary {
  const ofReceiver = receiver === undefined ? undefined : receiverCondition(receiver, mayBeRota)
  const rows = database
    .prepare<(string | number)[], Row>(
      `SELECT e.at, e.times, e.kind, e.receiver, e.integration, e.details ->> 'took' AS took,
        (SELECT group_concat(alert) FROM entry_alerts WHERE entry = e.id) AS alerts
      FROM entries e
      WHERE e.at >= ? AND e.at < ? AND e.kind IN (${kinds.map(() => '?').join(', ')})
        AND (e.kind <> 'notification failed' OR e.details ->> 'isReplaced' IS NULL)
        ${ofReceiver ? `AND (e.kind = 'alert firing' OR ${ofReceiver.sql})` : ''}
      ORDER BY e.at DESC, e.id DESC`,
    )
    .iterate(from, to, ...kinds, ...(ofReceiver?.values ?? []))
  const deadline = clock.now() + maxTime
  const summary = new SummaryBuilder(from, to)
  const alertOf = alertReader(
    database,
    matchers.map(({ type, name, value }) => new Matcher(type, name, value)),
  )
  let count = 0
  for (const row of rows) {
    const alerts = (row.alerts?.split(',').map(alertOf) ?? []).filter(({ isCounted }) => isCounted)
    if (alerts.length > 0 || matchers.length === 0) summary.add(row, alerts)
    const isCheckDue = ++count % (matchers.length === 0 ? entriesPerCheck : 1) === 0
    if (isCheckDue && clock.now() > deadline) return summary.build(row.at)
  }
  return summary.build(from)
}

class SummaryBuilder {
  readonly #firstHour: number
  readonly #hours: number
  readonly #notifications = new Map<string, number[]>()
  readonly #severities = new Map<string, number[]>()
  readonly #integrations = new Map<string, IntegrationSummary & { readonly durations: number[] }>()
  /** The times at which each alert began to fire, newest first. */
  readonly #starts = new Map<string, { readonly name: string; readonly times: Instant[] }>()

  constructor(from: Instant, to: Instant) {
    this.#firstHour = Math.floor(from / hour)
    this.#hours = Math.ceil(to / hour) - this.#firstHour
  }

  add({ at, times, kind, receiver, integration, took }: Row, alerts: readonly CountedAlert[]): void {
    if (kind === 'alert firing') {
      for (const alert of alerts) this.#addFiring(alert, at)
      return
    }
    const key = JSON.stringify([receiver, integration])
    const known = this.#integrations.get(key) ?? {
      receiver: receiver ?? '',
      integration: integration ?? '',
      sent: 0,
      failedAttempts: 0,
      durations: [],
    }
    const isSent = kind === 'notification sent'
    this.#integrations.set(key, {
      ...known,
      sent: known.sent + Number(isSent),
      failedAttempts: known.failedAttempts + (isSent ? 0 : times),
    })
    if (!isSent) return
    if (took !== null) known.durations.push(took)
    for (const name of new Set(alerts.map(({ name }) => name))) this.#countIn(this.#notifications, name, at)
  }

  #addFiring({ fingerprint, name, severity }: CountedAlert, at: Instant): void {
    const known = this.#starts.get(fingerprint)
    if (known === undefined) this.#starts.set(fingerprint, { name, times: [at] })
    else known.times.push(at)
    const isCountedApart = this.#severities.has(severity) || this.#severities.size < maxSeverities
    this.#countIn(this.#severities, isCountedApart ? severity : '', at)
  }

  /** Adds one to the number of a name in the hour of `at`. */
  #countIn(countsByName: Map<string, number[]>, name: string, at: Instant): void {
    const counts = countsByName.getOrInsertComputed(name, () => Array.from({ length: this.#hours }, () => 0))
    const index = Math.floor(at / hour) - this.#firstHour
    counts[index] = (counts[index] ?? 0) + 1
  }

  /** @param from the time of the oldest entry that was read */
  build(from: Instant): HistorySummary {
    return {
      from,
      firstHour: this.#firstHour * hour,
      notifications: [...this.#notifications].map(([alertname, hours]) => ({ alertname, hours })),
      firing: [...this.#severities].map(([severity, hours]) => ({ severity, hours })),
      integrations: [...this.#integrations.values()].map(({ durations, ...integration }) => ({
        ...integration,
        ...durationsOf(durations),
      })),
      flapping: [...this.#starts].flatMap(([fingerprint, { name, times }]) => {
        const perHour = mostWithinAnHour(times)
        return perHour < minFlaps ? [] : [{ fingerprint, alertname: name, perHour }]
      }),
    }
  }
}

function durationsOf(durations: readonly Duration[]): Pick<IntegrationSummary, 'medianTime' | 'longestTime'> {
  const sorted = durations.toSorted((a, b) => a - b)
  const median = sorted[Math.floor(sorted.length / 2)]
  const longest = sorted.at(-1)
  return median === undefined || longest === undefined ? {} : { medianTime: median, longestTime: longest }
}

/**
 * Returns the largest number of `times` that lie within one hour.
 * @param times newest first
 */
export function mostWithinAnHour(times: readonly Instant[]): number {
  let most = 0
  let newest = 0
  for (const [oldest, at] of times.entries()) {
    while ((times[newest] as Instant) - at >= hour) newest++
    most = Math.max(most, oldest - newest + 1)
  }
  return most
}
