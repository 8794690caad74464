// Explains why receivers were or were not notified of an alert at a time in the past. The history says what was decided. The configuration of
// that time says how the alert was routed.

import type { ExplainedSuppression } from '../../alerting/coordinator/explain-alert.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { originOf } from '../../model/config-origin.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { HistoryKind, StoredEntry } from '../history/history-entry.ts'
import { wireEntry } from '../history/history-routes.ts'
import type { HistoryReader } from '../history/searchable-history.ts'
import { causeText } from './explanation-text.ts'
import type { PastRouting } from './past-configs.ts'
import type { WireExplainedGroup, WireExplanation } from './schema.ts'
import { wireSuppression, wireTrace } from './wire-explanation.ts'

export interface PastDeps extends Pick<ApiDeps, 'silences' | 'lastResult' | 'awaitedMember'> {
  readonly history: HistoryReader | undefined
  /** Undefined if the history does not have the configuration of that time. */
  routePast(labels: LabelSet, at: Instant): Promise<PastRouting | undefined>
}

const deliveries: readonly HistoryKind[] = ['notification sent', 'notification held']

/**
 * The kinds of entries that record whether a receiver was notified. Each list is searched on its own, so that the many entries about an
 * integration that keeps failing do not hide the others.
 */
const decisions: readonly (readonly HistoryKind[])[] = [
  deliveries,
  ['alerts suppressed', 'notification unnecessary'],
  ['attempt failed', 'notification failed'],
]

const stateChanges: readonly HistoryKind[] = ['alert firing', 'alert resolved', 'alert expired']

/** How many entries each search reads. */
const limit = 100

interface PastAlert {
  readonly labels: LabelSet
  readonly at: Instant
}

/** The last time that an alert was firing. The start is undefined if the history does not have it, and the end while the alert fires. */
interface FiringPeriod {
  readonly start: Instant | undefined
  readonly end: Instant | undefined
}

type PastExplanation = Pick<WireExplanation, 'summary' | 'config' | 'routes' | 'groups'>

/** Explains an alert at a time before now. */
export async function explainPast(deps: PastDeps, alert: PastAlert): Promise<PastExplanation> {
  const { start, end } = await lastFiringPeriod(deps, alert)
  const made = end === undefined ? await findDecisions(deps, alert, start) : []
  if (end === undefined && (start !== undefined || made.length > 0)) return explainFiring(deps, alert, made)
  const summary =
    end === undefined
      ? 'The history has no such alert at that time.'
      : `The alert was not firing. It had ended at ${isoTime(end)}.${await beforeEnd(deps, alert.labels, { start, end })}`
  return { ...routingFacts(await deps.routePast(alert.labels, alert.at)), summary, groups: [] }
}

/**
 * Says when an alert that is not firing has ended, and who was notified before that. Returns undefined if the alert is unknown.
 * @param alert.endsAt the end of the alert in the store, because the history records an expiry only later
 */
export async function endingSummary(
  deps: PastDeps,
  alert: PastAlert & { readonly endsAt: Instant | undefined },
): Promise<string | undefined> {
  const { start, end = alert.endsAt } = await lastFiringPeriod(deps, alert)
  if (end === undefined) return undefined
  return `The alert ended at ${isoTime(end)}.${await beforeEnd(deps, alert.labels, { start, end })}`
}

/** Explains the last millisecond in which an alert was firing. Returns the empty text if the history knows nothing about it. */
async function beforeEnd(
  deps: PastDeps,
  labels: LabelSet,
  { start, end }: FiringPeriod & { readonly end: Instant },
): Promise<string> {
  const alert = { labels, at: end - 1 }
  const made = await findDecisions(deps, alert, start)
  if (start === undefined && made.length === 0) return ''
  return ` Before that: ${(await explainFiring(deps, alert, made)).summary}`
}

async function lastFiringPeriod({ history }: PastDeps, { labels, at }: PastAlert): Promise<FiringPeriod> {
  const { fingerprint } = labels
  const { entries = [] } = (await history?.search({ fingerprint, kinds: stateChanges, to: at, limit })) ?? {}
  const firing = entries.find(({ kind }) => kind === 'alert firing')
  // Prometheus sends a resolved alert again and again, so there may be several ends. The oldest of them counts.
  const ends = firing === undefined ? entries : entries.slice(0, entries.indexOf(firing))
  return { start: firing?.at, end: ends.at(-1)?.at }
}

async function findDecisions(
  { history }: PastDeps,
  { labels: { fingerprint }, at }: PastAlert,
  from: Instant | undefined,
): Promise<readonly StoredEntry[]> {
  const query = { fingerprint, ...(from !== undefined && { from }), to: at, limit }
  const pages = await Promise.all(decisions.map((kinds) => history?.search({ ...query, kinds })))
  return pages.flatMap((page) => page?.entries ?? [])
}

async function explainFiring(deps: PastDeps, alert: PastAlert, made: readonly StoredEntry[]): Promise<PastExplanation> {
  const routing = await deps.routePast(alert.labels, alert.at)
  if (routing === undefined) {
    const ofGroups = Map.groupBy(made, ({ receiver, groupKey }) => `${receiver}\n${groupKey}`)
    const texts = [...ofGroups.values()].flatMap((ofGroup) => outcomes(ofGroup, alert.at)).map(decisionText)
    return { summary: texts.join(' ') || notFlushed, groups: [] }
  }
  const groups = await Promise.all(routing.groups.map((group) => explainGroup(deps, { alert, made, routing, group })))
  return { ...routingFacts(routing), summary: [...new Set(groups.map(({ summary }) => summary))].join(' '), groups }
}

function routingFacts(routing: PastRouting | undefined): Pick<WireExplanation, 'config' | 'routes'> {
  if (routing === undefined) return {}
  const { config, routes } = routing
  return { config: { file: config.file, loadedAt: isoTime(config.at) }, routes: wireTrace(routes) }
}

const notFlushed = 'The alert was firing, and its group had not been flushed yet.'

/**
 * Returns what is worth saying about the decisions for one group before a time, oldest first: the last delivery of each integration, and then
 * either what suppressed the alert or the latest decision for each integration.
 *
 * An entry also stands for its repetitions, the last of which was at `until`. The latest decision is therefore in the entry that ends last, even
 * if another entry began later. When a flush finds its alerts suppressed, the attempts of an earlier flush are given up at the same time. Of
 * these two entries, the suppression counts as the later one, because it is the cause.
 */
function outcomes(made: readonly StoredEntry[], at: Instant): readonly StoredEntry[] {
  const isCause = ({ kind }: StoredEntry): boolean => kind === 'alerts suppressed'
  const ordered = made.toSorted(
    (one, other) =>
      Math.min(one.until, at) - Math.min(other.until, at) ||
      Number(isCause(one)) - Number(isCause(other)) ||
      one.id - other.id,
  )
  const lastOfEach = (entries: readonly StoredEntry[]): Iterable<StoredEntry> =>
    new Map(entries.map((entry) => [entry.integration, entry])).values()
  const afterSuppression = ordered.slice(ordered.findLastIndex(isCause) + 1)
  const chosen = new Set([
    ...lastOfEach(ordered.filter(({ kind }) => deliveries.includes(kind))),
    ...(afterSuppression.length > 0 ? lastOfEach(afterSuppression) : ordered.slice(-1)),
  ])
  return ordered.filter((entry) => chosen.has(entry))
}

async function explainGroup(
  deps: PastDeps,
  {
    alert: { at },
    made,
    routing,
    group: { route, groupKey, labels: groupLabels },
  }: {
    readonly alert: PastAlert
    readonly made: readonly StoredEntry[]
    readonly routing: PastRouting
    readonly group: PastRouting['groups'][number]
  },
): Promise<WireExplainedGroup> {
  const { receiver } = route
  const ofReceiver = made.filter((entry) => entry.receiver === receiver)
  const ofGroup = ofReceiver.filter((entry) => entry.groupKey === groupKey)
  // A group that a reload has moved to another route keeps the key of its former route. Its entries are then found by their receiver.
  const found = outcomes(ofGroup.length > 0 ? ofGroup : ofReceiver, at)
  const common = {
    receiver,
    routeId: route.id,
    ...originOf(route),
    groupKey,
    labels: groupLabels.toJSON(),
    integrations: [],
  }
  const decision = found.at(-1)
  if (decision === undefined) {
    const isEmpty = routing.emptyReceivers.has(receiver)
    const summary = isEmpty ? `${receiver} had no integrations, so nothing was sent.` : notFlushed
    return { ...common, suppressions: [], summary }
  }
  const { kind, details: { reason, by = [] } = {} } = decision
  if (kind !== 'alerts suppressed' || !isSuppression(reason)) {
    const ofFallback = made.find(({ details }) => details?.fallbackFor === receiver)
    return { ...common, suppressions: [], summary: [ofFallback ?? [], found].flat().map(decisionText).join(' ') }
  }
  const source = reason === 'inhibited' ? await findLabels(deps, by[0], at) : undefined
  const { file } = routing.config
  const located = routing.locate({ reason, by }, { route, source })
  const suppression = wireSuppression({ ...deps, file, labelsOf: () => source }, located)
  const cause = `${timesText(decision)}: ${receiver} was not notified: ${causeText(suppression, file)}.`
  return { ...common, suppressions: [suppression], summary: [...found.slice(0, -1).map(decisionText), cause].join(' ') }
}

function isSuppression(reason: string | undefined): reason is ExplainedSuppression['reason'] {
  return reason === 'silenced' || reason === 'inhibited' || reason === 'muted' || reason === 'inactive'
}

/** Returns the labels that an alert had according to the history. */
async function findLabels(
  { history }: PastDeps,
  fingerprint: string | undefined,
  at: Instant,
): Promise<LabelSet | undefined> {
  if (fingerprint === undefined) return undefined
  const { entries = [] } = (await history?.search({ fingerprint, to: at, limit: 1 })) ?? {}
  const labels = entries[0]?.alerts.find((alert) => alert.fingerprint === fingerprint)?.labels
  return labels && LabelSet.fromRecord(labels)
}

function decisionText(decision: StoredEntry): string {
  const { text } = wireEntry(decision)
  // A sentence that ends with an error has no full stop, but other sentences may follow it here.
  return `${timesText(decision)}: ${text}${text.endsWith('.') ? '' : '.'}`
}

function timesText({ at, until, times }: StoredEntry): string {
  return times === 1 ? isoTime(at) : `${isoTime(at)} to ${isoTime(until)}`
}
