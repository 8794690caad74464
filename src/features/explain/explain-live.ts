// Explains the present or a later time from the running server. The history only adds to that, so the answer does not
// depend on it.

import type { AlertExplanation, ExplainedGroup } from '../../alerting/explain/explain-alert.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isUnconfirmed } from '../../model/extension.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { budgets } from '../../platform/event-loop/budgets.ts'
import { type Chunked, mapChunked, runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { ExplanationAddition } from '../feature.ts'
import type { ExplainDeps, Findings, Subject } from './explain-deps.ts'
import { explainFromHistory } from './explain-from-history.ts'
import { missedInhibitionText, refusedPartsSummary } from './explanation-text.ts'
import { hypotheticalOutcomes, type LiveContext, laterOutcomes, presentOutcomes } from './live-outcomes.ts'
import { mergeEnded, mergeFiring } from './merge-outcomes.ts'
import { describeMissedSilences } from './missed-silences.ts'
import { defined } from './outcome.ts'
import { wireGroup, wireTrace } from './wire-explanation.ts'

/** How long an explanation waits for a part of the history that it can do without. */
const historyPatience: Duration = 4 * second

/** Explains the present, or a later time. */
export async function explainLive(
  deps: ExplainDeps,
  subject: Subject & { readonly isLater: boolean },
): Promise<Findings> {
  const { alerts, silences, clock } = deps
  const { labels, at } = subject
  await deps.computeSlowMatches([labels])
  await silences.computeSlowMatches([labels])
  const missedSilences = await describeMissedSilences(deps, subject)
  const { loaded: config, parts = [] } = deps.operation()
  const alert = alerts.get(labels.fingerprint)
  const now = clock.now()
  const waitsUntil = alert ? deps.waitsUntil(alert, now) : 0
  const context: LiveContext = { ...deps, labels, now, isWaiting: waitsUntil > now }
  const endedAt = alert !== undefined && isResolvedAt(alert, clock.now()) ? isoTime(alert.endsAt.at) : undefined
  const find = alert !== undefined && endedAt === undefined ? firingOutcomes : notFiringOutcomes
  const { explained, additions } = await runAtOnceIfShort(forecast(deps, subject), deps)
  return {
    ...(config && { config: { file: config.file, loadedAt: isoTime(config.at) } }),
    routes: wireTrace(explained.routes),
    groups: explained.groups.map((group) => wireGroup(context, group)),
    additions: [
      ...additions,
      {
        sentences: alert && !endedAt && isUnconfirmed(alert, clock.now()) ? [unconfirmedSentence(alert, context)] : [],
      },
      {
        sentences:
          alert && !isUnconfirmed(alert, now) && waitsUntil > at
            ? gracePeriodSentences(waitsUntil, endedAt, explained.groups)
            : [],
      },
      {
        sentences: endedAt
          ? []
          : [
              ...new Set(explained.missedInhibitions.map((each) => missedInhibitionText(labels, each))),
              ...missedSilences,
            ],
      },
      { sentences: refusedPartsSummary(labels, parts) },
    ],
    // This comes last, because it waits for the history, and the state above must be that of one moment.
    ...(await find(deps, { ...subject, context, endedAt, groups: explained.groups })),
  }
}

function* forecast(
  deps: ExplainDeps,
  { labels, at }: Subject,
): Chunked<{ readonly explained: AlertExplanation; readonly additions: readonly ExplanationAddition[] }> {
  const explained = yield* deps.explain(labels, at)
  const additions = yield* mapChunked(deps.sections, function* (section) {
    const addition = section.explain(labels, at)
    return 'sentences' in addition ? addition : yield* addition
  })
  return { explained, additions }
}

/** Yields to the event loop only after `budgets.explanation`, so that most explanations describe a single moment. */
async function runAtOnceIfShort<T>(steps: Chunked<T>, { clock, scheduler }: ExplainDeps): Promise<T> {
  for (const until = clock.now() + budgets.explanation; clock.now() < until;) {
    const step = steps.next()
    if (step.done) return step.value
  }
  return runWithinBudget(steps, scheduler.startJob())
}

function unconfirmedSentence(alert: Alert, { isWaiting }: LiveContext): string {
  const [since, until] = [alert.updatedAt, alert.endsAt].map(({ at }) => isoTime(at))
  const effect = isWaiting ? 'causes no notification' : 'causes no reminder'
  return `The alert is unconfirmed: it has not been resent since ${since}. Until it is resent, it ${effect}. Without a resend, it resolves at ${until}.`
}

/** See `StartupGracePeriod`. */
function gracePeriodSentences(
  until: Instant,
  endedAt: string | undefined,
  groups: readonly ExplainedGroup[],
): readonly string[] {
  const cause = 'The alert began while Tocsin was not running.'
  if (endedAt === undefined)
    return [
      `${cause} It causes no notification until ${isoTime(until)}, because an alert that inhibits it may still arrive.`,
    ]
  return groups.some(({ hasEnded }) => hasEnded)
    ? [
        `${cause} Its group is not reported as resolved before ${isoTime(until)}, because other alerts of the group may still arrive.`,
      ]
    : []
}

interface LiveSubject extends Subject {
  readonly isLater: boolean
  readonly context: LiveContext
  readonly groups: readonly ExplainedGroup[]
  /** The end of the alert in the store. */
  readonly endedAt: string | undefined
}

type Outcomes = Pick<Findings, 'facts' | 'outcomes'>

async function firingOutcomes(
  deps: ExplainDeps,
  { labels, at, isLater, context, groups }: LiveSubject,
): Promise<Outcomes> {
  if (isLater) {
    const limited = new Set(deps.config().receivers.flatMap(({ name, rateLimit }) => (rateLimit ? name : [])))
    const outcomes = groups.flatMap((group) => laterOutcomes(context, group, { at, limited }))
    return { facts: { state: 'firing', assumes: 'keeps firing' }, outcomes }
  }
  const live = groups.flatMap((group) => presentOutcomes(context, group))
  const { history } = deps
  const routed = groups.map(({ route: { receiver, id }, groupKey, destinations }) => ({
    receiver,
    routeId: id,
    groupKey,
    hasIntegrations: destinations[0]?.targets.length !== 0,
  }))
  const recorded = await unlessUnavailable(
    history && explainFromHistory({ ...deps, history }, { labels, at, groups: routed }),
    deps.clock,
  )
  if (recorded?.facts.state !== 'firing') return { facts: { state: 'firing' }, outcomes: live }
  return { facts: recorded.facts, outcomes: mergeFiring(live, recorded.outcomes) }
}

async function notFiringOutcomes(deps: ExplainDeps, subject: LiveSubject): Promise<Outcomes> {
  const { labels, context, groups, isLater } = subject
  const { history, clock } = deps
  const holding = groups.filter(({ hasEnded }) => hasEnded)
  const live = holding.flatMap((group) => presentOutcomes(context, group))
  const hypothetical = groups.flatMap((group) => hypotheticalOutcomes(context, group, { isLater }))
  const recorded = await unlessUnavailable(
    history && explainFromHistory({ ...deps, history }, { labels, at: clock.now() }),
    clock,
  )
  const past = recorded?.facts.state === 'ended' ? recorded : undefined
  const { endedAt = subject.endedAt } = past?.facts ?? {}
  const state = endedAt !== undefined || holding.length > 0 ? 'ended' : 'absent'
  const outcomes = mergeEnded(live, past?.outcomes ?? [])
  if (isLater || outcomes.length === 0)
    return { facts: { state, ...defined({ endedAt }), assumes: 'fires' }, outcomes: hypothetical }
  return { facts: { ...past?.facts, state, ...defined({ endedAt }) }, outcomes }
}

/**
 * The present can be explained without the history, whose file may be unusable or whose disk may have stalled. The
 * Status page reports both.
 */
export async function unlessUnavailable<T>(
  fromHistory: Promise<T> | undefined,
  clock: ExplainDeps['clock'],
): Promise<T | undefined> {
  if (fromHistory === undefined) return undefined
  const tooLate = Promise.withResolvers<undefined>()
  const timer = clock.at(clock.now() + historyPatience, () => tooLate.resolve(undefined))
  try {
    return await Promise.race([fromHistory.catch(() => undefined), tooLate.promise])
  } finally {
    timer.cancel()
  }
}
