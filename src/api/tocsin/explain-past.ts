// Explains why receivers were or were not notified of an alert at a time in the past. The history says what was decided. The configuration of
// that time says how the alert was routed.

import type { HistoryKind, StoredEntry } from '../../history/history-entry.ts'
import { originOf } from '../../model/config-origin.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { ApiDeps, ExplainedSuppression, PastRouting } from '../api-deps.ts'
import { causeText, type ExplanationContext } from './explanation-text.ts'
import { wireEntry } from './history.ts'
import { isoTime } from './iso-time.ts'
import type { WireExplainedGroup, WireExplanation } from './schema.ts'
import { wireSuppression, wireTrace } from './wire-explanation.ts'

type PastDeps = Pick<ApiDeps, 'history' | 'routePast' | 'silences' | 'lastResult' | 'awaitedMember'>

/** The kinds of entries that record whether a receiver was notified. */
const decisions: readonly HistoryKind[] = [
  'alerts suppressed',
  'notification unnecessary',
  'notification sent',
  'notification held',
  'attempt failed',
  'notification failed',
]

const stateChanges: readonly HistoryKind[] = ['alert firing', 'alert resolved', 'alert expired']

interface PastAlert {
  readonly labels: LabelSet
  readonly at: Instant
  /** What had happened to the alert before `at`, newest first. */
  readonly entries: readonly StoredEntry[]
}

export async function explainPast(
  deps: PastDeps,
  alert: PastAlert,
): Promise<Pick<WireExplanation, 'summary' | 'config' | 'routes' | 'groups'>> {
  const { labels, at, entries } = alert
  const routing = await deps.routePast(labels, at)
  const known = routing && {
    config: { file: routing.config.file, loadedAt: isoTime(routing.config.at) },
    routes: wireTrace(routing.routes),
  }
  if (entries.length === 0) return { ...known, summary: 'The history has no such alert at that time.', groups: [] }
  // Undefined for an alert that has been firing for so long that only later entries were read.
  const lastChange = entries.find(({ kind }) => stateChanges.includes(kind))
  if (lastChange !== undefined && lastChange.kind !== 'alert firing')
    return { ...known, summary: `The alert was not firing. It had ended at ${isoTime(lastChange.at)}.`, groups: [] }
  const since = entries.filter(({ until }) => until >= (lastChange?.at ?? 0))
  const made = since.filter(({ kind }) => decisions.includes(kind))
  if (routing === undefined) {
    const last = lastDecision(made, at)
    return { summary: last === undefined ? notFlushed : decisionText(last), groups: [] }
  }
  const groups = await Promise.all(routing.groups.map((group) => explainGroup(deps, { alert, made, routing, group })))
  return { ...known, summary: [...new Set(groups.map(({ summary }) => summary))].join(' '), groups }
}

const notFlushed = 'The alert was firing, and its group had not been flushed yet.'

/**
 * Returns the latest decision before a time. An entry also stands for its repetitions, the last of which was at `until`. The latest decision is
 * therefore in the entry that ends last, even if another entry began later. When a flush finds its alerts suppressed, the attempts of an earlier
 * flush are given up at the same time. Of these two entries, the suppression is returned, because it is the cause.
 */
function lastDecision(made: readonly StoredEntry[], at: Instant): StoredEntry | undefined {
  const isCause = ({ kind }: StoredEntry): number => Number(kind === 'alerts suppressed')
  return made.toSorted(
    (one, other) => Math.min(other.until, at) - Math.min(one.until, at) || isCause(other) - isCause(one),
  )[0]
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
  const ofReceiver = made.filter(({ receiver }) => receiver === route.receiver)
  const ofGroup = ofReceiver.filter((entry) => entry.groupKey === groupKey)
  // A group that a reload has moved to another route keeps the key of its former route. Its entries are then found by their receiver.
  const decision = lastDecision(ofGroup.length > 0 ? ofGroup : ofReceiver, at)
  const common = {
    receiver: route.receiver,
    routeId: route.id,
    ...originOf(route),
    groupKey,
    labels: groupLabels.toJSON(),
  }
  if (decision === undefined) return { ...common, suppressions: [], integrations: [], summary: notFlushed }
  const { kind, details: { reason, by = [] } = {} } = decision
  if (kind !== 'alerts suppressed' || !isSuppression(reason)) {
    const ofFallback = made.find(({ details }) => details?.fallbackFor === route.receiver)
    const summary = [ofFallback ?? [], decision].flat().map(decisionText).join(' ')
    return { ...common, suppressions: [], integrations: [], summary }
  }
  const source = reason === 'inhibited' ? await findLabels(deps, by[0], at) : undefined
  const suppression = routing.locate({ reason, by }, { route, source })
  const context: ExplanationContext = { ...deps, file: routing.config.file, labelsOf: () => source }
  return {
    ...common,
    suppressions: [wireSuppression(suppression)],
    integrations: [],
    summary: `${timesText(decision)}: ${route.receiver} was not notified: ${causeText(context, suppression)}.`,
  }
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
  return `${timesText(decision)}: ${wireEntry(decision).text}`
}

function timesText({ at, until, times }: StoredEntry): string {
  return times === 1 ? isoTime(at) : `${isoTime(at)} to ${isoTime(until)}`
}
