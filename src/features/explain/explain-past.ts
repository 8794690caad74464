// Explains an earlier time: what the history has, and the attempts that are too young to be in it.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import { originOf } from '../../model/config-origin.ts'
import { slowAfter } from '../../model/longest-waits.ts'
import { isEarlyAcknowledgement } from '../history/early-acknowledgement.ts'
import type { HistoryKind, StoredEntry } from '../history/history-entry.ts'
import { acknowledgedText } from '../history/history-text.ts'
import type { ExplainDeps, Findings, Subject } from './explain-deps.ts'
import { explainFromHistory, type PastDeps } from './explain-from-history.ts'
import { explainLive } from './explain-live.ts'
import { defined, isSameTarget, type Outcome } from './outcome.ts'
import { wireTrace } from './wire-explanation.ts'

const stateKinds: readonly HistoryKind[] = [
  'alert firing',
  'alert resolved',
  'alert expired',
  'alert acknowledged',
  'acknowledgement ended',
]

/**
 * Explains a time before now. Rejects if the history cannot be read.
 * @param entries the latest of the alert, newest first
 */
export async function explainPast(
  deps: ExplainDeps & PastDeps,
  subject: Subject,
  entries: readonly StoredEntry[],
): Promise<Findings> {
  const { facts, routing, ...recorded } = await explainFromHistory(deps, subject)
  const outcomes = await withOpenAttempts(deps, subject, recorded.outcomes)
  const acknowledgement = facts.state === 'firing' ? lastAcknowledgement(entries)?.details : undefined
  const isInForce = acknowledgement !== undefined && !(Date.parse(acknowledgement.endsAt ?? '') <= subject.at)
  const additions = [{ sentences: isInForce ? [acknowledgedText(acknowledgement)] : [] }]
  if (routing === undefined) return { facts, outcomes, additions, groups: [] }
  const { config, routes } = routing
  const groups = routing.groups.map(({ route, groupKey, labels }) => ({
    receiver: route.receiver,
    routeId: route.id,
    ...originOf(route),
    groupKey,
    labels: labels.toJSON(),
    suppressions: outcomes.flatMap((row) => (row.routeId === route.id && row.suppression) || []).slice(0, 1),
    integrations: [],
  }))
  return {
    facts,
    outcomes,
    additions,
    routes: wireTrace(routes),
    config: { file: config.file, loadedAt: isoTime(config.at) },
    groups: facts.state === 'firing' ? groups : [],
  }
}

/** Returns the acknowledgement of an alert's last firing, unless an entry has ended it. `entries` are newest first. */
function lastAcknowledgement(entries: readonly StoredEntry[]): StoredEntry | undefined {
  const [last, before] = entries.filter(({ kind }) => stateKinds.includes(kind))
  if (last?.kind === 'alert acknowledged') return last
  const isEarly = last?.kind === 'alert firing' && before?.kind === 'alert acknowledged'
  return isEarly && isEarlyAcknowledgement(before.at, last.at) ? before : undefined
}

/** An attempt has its entry only when it has ended, or after `slowAfter`. */
async function withOpenAttempts(
  deps: ExplainDeps,
  { labels, at }: Subject,
  recorded: readonly Outcome[],
): Promise<readonly Outcome[]> {
  const now = deps.clock.now()
  if (now - at > slowAfter) return recorded
  const { outcomes } = await explainLive({ ...deps, history: undefined }, { labels, at: now, isLater: false })
  const open = outcomes.filter((row) => row.state === 'sending' && Date.parse(row.at ?? '') <= at)
  const isReplaced = (row: Outcome): boolean =>
    open.some((each) => isSameTarget(each, row) || (row.integration === undefined && each.routeId === row.routeId))
  const known = (row: Outcome) => defined({ notifiedAt: recorded.find((each) => isSameTarget(each, row))?.notifiedAt })
  return [
    ...recorded.filter((row) => !isReplaced(row)),
    ...open.map(({ notifiedAt: _, ...row }) => ({ ...row, ...known(row) })),
  ]
}
