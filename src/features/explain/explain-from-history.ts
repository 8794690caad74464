// Explains an alert from the history alone: its entries say what was decided, the configuration of that time how the
// alert was routed, and the entries of that time about a silence what the silence said.

import type { ExplainedSuppression } from '../../alerting/explain/explain-alert.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { originOf } from '../../model/config-origin.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Gap } from '../history/history-gaps.ts'
import { findLabels, findSilences } from '../history/name-causes.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import { type AlertFacts, defined, hasReceived, type Outcome } from './outcome.ts'
import type { PastRouting } from './past-configs.ts'
import { type Episode, readEpisode } from './read-episode.ts'
import { type RecordedOutcome, type RoutedGroup, recordedOutcomes } from './recorded-outcomes.ts'
import type { WireGap, WireSuppression } from './schema.ts'

export interface PastDeps extends Pick<ApiDeps, 'alerts'> {
  readonly history: HistoryReader
  /** Undefined if the history does not have the configuration of that time. */
  routePast(labels: LabelSet, at: Instant): Promise<PastRouting | undefined>
}

export interface RecordedExplanation {
  readonly facts: AlertFacts
  readonly outcomes: readonly Outcome[]
  /** At the explained time, or at the end of the alert if that was earlier. */
  readonly routing: PastRouting | undefined
}

/** How many gaps an explanation names. */
const maxGaps = 3

/** How many silences of one suppression are looked up. */
const maxSilences = 5

/**
 * Explains an alert at a time up to now.
 * @param question.groups those of the alert, if it fires now and `at` is now
 */
export async function explainFromHistory(
  deps: PastDeps,
  question: { readonly labels: LabelSet; readonly at: Instant; readonly groups?: readonly RoutedGroup[] },
): Promise<RecordedExplanation> {
  const { labels, at } = question
  const stored = deps.alerts.get(labels.fingerprint)
  const episode = await readEpisode(deps.history, { fingerprint: labels.fingerprint, at, stored })
  const routing = question.groups ? undefined : await deps.routePast(labels, episode.end ?? at)
  const groups =
    question.groups ??
    routing?.groups.map(({ route: { receiver, id }, groupKey }) => ({
      receiver,
      routeId: id,
      groupKey,
      hasIntegrations: !routing.emptyReceivers.has(receiver),
    }))
  const loadedAt = (await deps.history.configAt(at))?.at ?? 0
  const rows = episode.state === 'absent' ? [] : recordedOutcomes(groups, { episode, loadedAt })
  const facts = factsOf(episode, stored !== undefined)
  const outcomes = await Promise.all(rows.map((row) => withSuppression(deps, row, question)))
  // What was sent before a gap is still true in it.
  const isInGap = facts.state === 'not running' || facts.state === 'unknown'
  return { facts, routing, outcomes: isInGap ? outcomes.filter(hasReceived).map(onlyWhatWasSent) : outcomes }
}

function factsOf({ state, start, end, gaps, at, isOver }: Episode, isStored: boolean): AlertFacts {
  const current = gaps.find((gap) => gap.to > at)
  // The store has forgotten an alert whose end the history does not have.
  const isEndMissing = state === 'firing' && !isOver && !isStored
  const relevant = gaps.filter((gap) => gap === current || (gap.from ?? gap.to) <= (end ?? at))
  return {
    state: current?.cause === 'stopped' ? 'not running' : current || isEndMissing ? 'unknown' : state,
    ...(start !== undefined && { receivedAt: isoTime(start) }),
    ...(end !== undefined && { endedAt: isoTime(end) }),
    ...(relevant.length > 0 && { gaps: relevant.slice(-maxGaps).map(wireGap) }),
  }
}

function wireGap({ cause, from, to }: Gap): WireGap {
  return { cause, ...(from !== undefined && { from: isoTime(from) }), to: isoTime(to) }
}

function onlyWhatWasSent(row: Outcome): Outcome {
  const { receiver, integration, routeId, rota, fallbackFor, escalatedFrom, notifiedAt, sender } = row
  if (row.state === 'end notified') return row
  return {
    receiver,
    state: 'notified',
    ...defined({ integration, routeId, rota, fallbackFor, escalatedFrom, at: notifiedAt, notifiedAt, sender }),
  }
}

async function withSuppression(
  deps: PastDeps,
  { suppressedBy: entry, ...row }: RecordedOutcome,
  { labels, at }: { readonly labels: LabelSet; readonly at: Instant },
): Promise<Outcome> {
  if (entry === undefined) return row
  const { reason = '', by = [] } = entry.details ?? {}
  if (reason === 'silenced')
    return {
      ...row,
      suppression: { reason, by, silences: await findSilences(deps.history, by.slice(0, maxSilences), at) },
    }
  const source = reason === 'inhibited' ? await findLabels(deps.history, by[0], at) : undefined
  // The configuration may have changed since the last flush.
  const flushedAt = Math.min(entry.until, at)
  const routing = await deps.routePast(labels, flushedAt)
  const route = routing?.groups.find((group) => group.route.id === row.routeId)?.route
  const found = { reason: reason as ExplainedSuppression['reason'], by }
  const { rule, absentLabels = [], until } = (route && routing?.locate(found, { route, source })) ?? {}
  const suppression: WireSuppression = {
    ...found,
    ...(reason === 'inhibited' && { sources: source ? [source.toJSON()] : [] }),
    ...(rule && { rule: { name: rule.name, ...originOf(rule) } }),
    ...(absentLabels.length > 0 && { absentLabels }),
    ...(until !== undefined && { until: isoTime(until) }),
  }
  return { ...row, suppression }
}
