// Predicts whom the escalation steps of one route page for an alert until a later time. Unlike `StepTimes`, it
// simulates the waits, so it also knows the steps after a silence, a mute time or an acknowledgement has ended.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Chunked } from '../../platform/event-loop/chunked.ts'
import { firingMessage } from '../delivery/delivery-status.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { EscalatingGroup } from '../escalation/escalating-group.ts'
import type { WaitPeriod } from '../escalation/forecast-waits.ts'
import { hasBegunAgain, type Progress } from '../escalation/progress.ts'
import type { Step } from '../escalation/steps.ts'
import { resumedSince } from '../escalation/wait.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { Forecaster } from './forecast.ts'
import { flushesOf } from './group-forecast.ts'

/** A message to a step that is no reminder. */
export interface StepPage {
  readonly step: Step
  /** The step's receiver or, for a rota, the member who is on call at `at`. */
  readonly receiver: string
  /** When it is due. A rate limit of the receiver may delay it. */
  readonly at: Instant
}

export interface StepForecast {
  /** In no particular order. */
  readonly pages: readonly StepPage[]
  /** Present if the simulation has ended before the asked time: from when on `pages` may be incomplete. */
  readonly incompleteFrom?: Instant
  /** Present if the alert's wait has begun, and is stopped at the asked time: the steps that follow afterwards. */
  readonly stoppedBefore?: readonly Step[]
}

interface Limits {
  readonly until: Instant
  /** The simulation ends once it has found more pages than this. */
  readonly maxPages: number
}

/** Where an alert stands at one step, in its current wait. */
interface StepState {
  readonly step: Step
  isReached: boolean
  /** When the step was last paged. */
  pagedAt?: Instant
  /** If the page for the present member waits for a digest or a retry: until when. */
  readonly pendingUntil?: Instant
}

/** Returns undefined if the route has no steps. The alert must be firing, and in the group. */
export function* forecastSteps(
  group: Group,
  alert: Alert,
  limits: Limits,
  context: FlushContext,
): Chunked<StepForecast | undefined> {
  const escalating = context.escalator.viewOf(group)
  if (escalating === undefined || escalating.steps.length === 0) return undefined
  const flushes = flushesOf(group, context)
  const forecaster = new Forecaster(decisiveAlerts(escalating, alert, context), flushes, context)
  const pages: StepPage[] = []
  let states = presentStates(escalating, alert, { ...context, nextFlush: flushes.first })
  let before: Progress | undefined = escalating.waits.progressOf(alert)
  let knownUntil = context.clock.now()
  for (const period of forecaster.periodsOfWait(alert.labels)) {
    if (period.from > limits.until) return { pages }
    const { progress, since, to } = period
    if (hasBegunAgain(before, progress)) states = states.map(({ step }) => ({ step, isReached: false }))
    for (const state of states) pages.push(...advance(state, period, limits, context))
    if (to > limits.until) {
      // After an answer or a long pause, the wait begins again, and also passes the steps that it has reached.
      const isContinued = progress && resumedSince(progress, to, group.route.groupInterval) !== undefined
      const left = states.filter(({ isReached }) => !isReached || !isContinued)
      return { pages, ...(progress && since === undefined && { stoppedBefore: left.map(({ step }) => step) }) }
    }
    before = progress
    knownUntil = to
    if (pages.length > limits.maxPages || forecaster.isExhaustedBySchedules) break
    yield 'long'
  }
  return { pages, incompleteFrom: knownUntil }
}

/**
 * Returns a snapshot of the group with only the alerts that can affect the steps of `subject`. Alerts without a
 * silence, an inhibition or an acknowledgement all pause together, so only the one that has waited longest matters.
 */
function decisiveAlerts({ group, waits }: EscalatingGroup, subject: Alert, context: FlushContext): Notification {
  const { acknowledgements, clock, generation, expectedSilences } = context
  const snapshot = snapshotOf(group, clock.now())
  const { alerts, now, receiver } = snapshot
  const labelsOfReceiver = generation.receiverLabels.get(receiver)
  const alike = generation.pipeline
    .unsuppressed({ ...snapshot, muteTimeIntervals: [], activeTimeIntervals: [] })
    .filter((alert) => !isResolvedAt(alert, now) && !alert.labels.equals(subject.labels))
    .filter(({ labels }) => !acknowledgements.find(labels.fingerprint))
    .filter(({ labels }) => !Number.isFinite(expectedSilences.nextStart(labels, now, labelsOfReceiver)))
    .flatMap((alert) => {
      const since = waits.progressOf(alert)?.since
      return since === undefined ? [] : { alert, since }
    })
    .sort((one, other) => one.since - other.since)
  const needless = new Set(alike.slice(1).map(({ alert }) => alert))
  return { ...snapshot, alerts: alerts.filter((alert) => !needless.has(alert)) }
}

/** Returns the pages to a step within a period, and updates its state. */
function advance(
  state: StepState,
  { from, to, since }: WaitPeriod,
  { until, maxPages }: Limits,
  { rotas, clock }: FlushContext,
): readonly StepPage[] {
  if (since === undefined) return []
  const { step, pendingUntil = 0 } = state
  const end = Math.min(to, until + 1)
  const pages: StepPage[] = []
  let start = state.isReached ? from : Math.max(from, since + step.after)
  state.isReached ||= start < end
  // Each member who comes on call for the step is paged too.
  while (start < end && pages.length <= maxPages) {
    const { receiver = step.receiver, startsAt = 0, endsAt = end } = rotas.dutyAt(step.receiver, start) ?? {}
    const at = startsAt <= clock.now() ? Math.max(start, pendingUntil) : start
    const isPaged = state.pagedAt !== undefined && state.pagedAt >= startsAt
    if (!isPaged && at < Math.min(endsAt, end)) {
      pages.push({ step, receiver, at })
      state.pagedAt = at
    }
    start = endsAt
  }
  return pages
}

function presentStates(
  escalating: EscalatingGroup,
  alert: Alert,
  { clock, nextFlush }: FlushContext & { readonly nextFlush: Instant },
): readonly StepState[] {
  const waitBegan = escalating.waits.unnotifiedSince(alert)
  const reached = new Set(escalating.stateOf(alert)?.reached.map(({ id }) => id))
  return escalating.steps.map((step) => {
    const isReached = reached.has(step.id)
    const targets = escalating.recipientsOf(step).map(({ deliveryStatusOf, activity }) => ({
      status: deliveryStatusOf(alert.labels),
      activity,
    }))
    // A message without a time was followed by a reminder that a rate limit has held.
    const sent = targets.flatMap(({ status }) => firingMessage(status) ?? []).map(({ at = clock.now() }) => at)
    const pagedAt = Math.max(...sent)
    const pending = targets.flatMap(({ status, activity }) =>
      status.state === 'held' ? status.dueAt : (activity?.nextAttempt ?? []),
    )
    const isUnsent = isReached && targets.every(({ status }) => firingMessage(status) === undefined)
    const pendingUntil = pending.length > 0 ? Math.min(...pending) : isUnsent ? nextFlush : 0
    return { step, isReached, pendingUntil, ...(pagedAt >= waitBegan && { pagedAt }) }
  })
}
