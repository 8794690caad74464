// What escalations add to the explanation of an alert.

import type { EscalatingAlert } from '../../alerting/escalation/escalating-group.ts'
import type { GroupWaits } from '../../alerting/escalation/group-waits.ts'
import type { ComingSteps } from '../../alerting/escalation/step-times.ts'
import { type Step, stepsOf } from '../../alerting/escalation/steps.ts'
import { resumedSince } from '../../alerting/escalation/wait.ts'
import { matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { Services } from '../feature.ts'

/**
 * The rows have the steps with their times. These sentences say what no row can: that the wait has not begun, is
 * stopped, or may change.
 */
export function explainEscalation(
  labels: LabelSet,
  { alerts, coordinator, clock }: Pick<Services, 'alerts' | 'coordinator' | 'clock'>,
): readonly string[] {
  const alert = alerts.find(labels.fingerprint)
  if (alert !== undefined && isResolvedAt(alert, clock.now())) return []
  const sentenceOf = (route: Route): string | readonly string[] => {
    const steps = stepsOf(route, coordinator.current)
    const group = coordinator.escalator.groupsOf(labels).find((each) => each.group.route === route)
    const state = alert && group?.forecastOf(alert)
    if (steps.length === 0) return []
    if (group && state?.since !== undefined) return caveats(state, group.waits)
    if (state === undefined) {
      const since = group && resumedSince(group.waits.wait, clock.now(), route.groupInterval)
      return beforeWaitText(steps, route, since && clock.now() - since)
    }
    const isAnswered = group?.waits.progressOf(state.alert)?.answer !== undefined
    if (!isAnswered && state.awaited.length === 0) return []
    return `Its escalation from ${route.receiver} is stopped. Once it is neither acknowledged nor suppressed, it escalates ${listed((isAnswered ? steps : state.awaited).map(waitText))} at the latest.`
  }
  const routes = matchRoutes(coordinator.config.route, labels)
  // The shifts that are off duty would all say the same.
  const active = routes.filter((route) => coordinator.current.mutedBy(route, clock.now()).length === 0)
  return (active.some(({ escalate }) => escalate.length > 0) ? active : routes).flatMap(sentenceOf)
}

/** @param waited how long the alert's group has been unanswered. Undefined if it is not, or does not exist. */
function beforeWaitText(steps: readonly Step[], { receiver }: Route, waited: Duration | undefined): string {
  const own = `${listed(steps.map(waitText))}, counting from when ${receiver} is first due to be notified`
  if (waited === undefined) return `Unless acknowledged, it escalates ${own}.`
  const passed = steps.filter(({ after }) => after <= waited).map((step) => step.receiver)
  const state =
    passed.length > 0 ? `has already escalated ${listed(passed)}` : `already waits for ${receiver} to answer`
  return `Its group ${state}. Unless acknowledged, it escalates along with that group, possibly at once. At the latest, it escalates ${own}.`
}

function caveats(state: EscalatingAlert & ComingSteps, waits: GroupWaits): readonly string[] {
  const { alert, from, coming, offDutyAt, silencedAt } = state
  const { timed = [], cut = [] } = Object.groupBy(coming, ({ at }) => (at === undefined ? 'cut' : 'timed'))
  const sentences: string[] = []
  if (timed.length > 0 && waits.unanswered.size > 1 && waits.progressOf(alert)?.since !== waits.wait.since)
    sentences.push(
      `Its group has waited longer at ${from}, so a response to another alert in the group may delay the steps.`,
    )
  const missed = listed(cut.map(({ receiver }) => receiver))
  if (silencedAt !== undefined)
    sentences.push(
      `A planned silence begins at ${isoTime(silencedAt)}, before it escalates ${missed}. The escalation goes on after the silence, if the alert still fires. Its own wait then starts from zero.`,
    )
  if (offDutyAt !== undefined)
    sentences.push(
      `The route to ${from} goes off duty at ${isoTime(offDutyAt)}, before it escalates ${missed}. A route that takes over then starts its own steps.`,
    )
  return sentences
}

function waitText({ receiver, after }: Step): string {
  return `${receiver} after ${formatDuration(after)}`
}

function listed(targets: readonly string[]): string {
  return `to ${targets.join(', and to ')}`
}
