// Puts the explanation of an alert together, and gives it its texts.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { hour, type Instant } from '../../model/time/instant.ts'
import { minFlaps } from '../history/history-entry.ts'
import { namedEntry } from '../history/history-routes.ts'
import { nameCauses } from '../history/name-causes.ts'
import type { ExplainDeps } from './explain-deps.ts'
import { explainLive, unlessUnavailable } from './explain-live.ts'
import { explainPast } from './explain-past.ts'
import { alertSentences, outcomeText } from './explanation-text.ts'
import { type AlertFacts, defined, type Outcome } from './outcome.ts'
import { refusalSentences } from './refused-alert.ts'
import type { WireExplanation, WireOutcome } from './schema.ts'

/** How many entries of the history an explanation contains. */
const maxEntries = 50

/**
 * Explains an alert, which need not exist.
 * @param at undefined means the current time. An earlier time needs the history.
 */
export async function explainSubject(
  deps: ExplainDeps,
  labels: LabelSet,
  at: Instant | undefined,
): Promise<WireExplanation> {
  const { clock, history } = deps
  const now = clock.now()
  const subject = { labels, at: at ?? now }
  const { fingerprint } = labels
  const page = await unlessUnavailable(history?.search({ fingerprint, to: subject.at, limit: maxEntries }), clock)
  const entries = page?.entries ?? []
  const names = await unlessUnavailable(history && nameCauses(entries, history, deps), clock)
  const flaps = entries.filter(({ kind, at }) => kind === 'alert firing' && at > subject.at - hour).length
  const {
    facts: allFacts,
    outcomes,
    groups,
    additions = [],
    ...routing
  } = subject.at < now && history !== undefined
    ? await explainPast({ ...deps, history }, subject, entries)
    : await explainLive({ ...deps, history: page && history }, { ...subject, isLater: subject.at > now })
  const facts = withRelevantGaps(allFacts, outcomes)
  const rows = outcomes.map(
    (outcome): WireOutcome => ({
      ...outcome,
      text: outcomeText(outcome, { at: isoTime(subject.at), file: routing.config?.file }),
    }),
  )
  const refusals = facts.state === 'firing' ? [] : await refusalSentences(deps, subject)
  const notes = [...refusals, ...additions.flatMap(({ sentences }) => sentences)]
  const textOf = (some: readonly WireOutcome[]): readonly string[] => [...new Set(some.map(({ text }) => text))]
  return {
    at: isoTime(subject.at),
    fingerprint,
    labels: labels.toJSON(),
    summary: [...refusals, ...alertSentences(facts), ...textOf(rows), ...notes.slice(refusals.length)].join(' '),
    ...facts,
    outcomes: rows,
    ...(notes.length > 0 && { notes }),
    ...routing,
    groups: groups.map((group) => ({
      ...group,
      summary: textOf(
        rows.filter(
          (row) =>
            row.routeId === group.routeId || [row.fallbackFor, row.escalatedFrom, row.rota].includes(group.receiver),
        ),
      ).join(' '),
    })),
    ...(flaps >= minFlaps && { flapping: flaps }),
    history: entries.map((entry) => namedEntry(entry, names)),
    ...Object.assign({}, ...additions.map(({ fields }) => fields)),
  }
}

/** A restart explains nothing if everyone has been notified, or the alert is suppressed. */
function withRelevantGaps({ gaps, ...facts }: AlertFacts, outcomes: readonly Outcome[]): AlertFacts {
  const isKnown = facts.state === 'firing' || facts.state === 'ended'
  const isSettled = outcomes.every(
    ({ state, notifiedAt }) => state === 'suppressed' || (notifiedAt !== undefined && state !== 'unknown'),
  )
  return isKnown && isSettled ? facts : { ...facts, ...defined({ gaps }) }
}
