// What escalations add to the explanation of an alert.

import type { EscalatingAlert } from '../../alerting/escalation/escalating-group.ts'
import type { GroupWaits } from '../../alerting/escalation/group-waits.ts'
import { type Step, stepsOf } from '../../alerting/escalation/steps.ts'
import { matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatDuration } from '../../model/time/duration.ts'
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
    const state = alert && group?.stateOf(alert)
    if (steps.length === 0) return []
    if (group && state?.isStopped === false) return caveats(state, group.waits)
    if (state === undefined)
      return `Unless acknowledged, it escalates ${listed(steps.map(waitText))}, counting from when ${route.receiver} is first due to be notified.`
    const isAnswered = group?.waits.progressOf(state.alert)?.answer !== undefined
    if (!isAnswered && state.awaited.length === 0) return []
    return `Its escalation from ${route.receiver} is stopped. Once it is neither acknowledged nor suppressed, it escalates ${listed((isAnswered ? steps : state.awaited).map(waitText))} at the latest.`
  }
  const routes = matchRoutes(coordinator.config.route, labels)
  // The shifts that are off duty would all say the same.
  const active = routes.filter((route) => coordinator.current.mutedBy(route, clock.now()).length === 0)
  return (active.some(({ escalate }) => escalate.length > 0) ? active : routes).flatMap(sentenceOf)
}

function caveats({ alert, from, awaited, offDutyAt }: EscalatingAlert, waits: GroupWaits): readonly string[] {
  const { timed = [], cut = [] } = Object.groupBy(awaited, ({ at }) => (at === undefined ? 'cut' : 'timed'))
  const sentences: string[] = []
  if (timed.length > 0 && waits.unanswered.size > 1 && waits.progressOf(alert)?.since !== waits.wait.since)
    sentences.push(
      `Its group has waited longer at ${from}, so a response to another alert in the group may delay the steps.`,
    )
  if (offDutyAt !== undefined)
    sentences.push(
      `The route to ${from} goes off duty at ${isoTime(offDutyAt)}, before it escalates ${listed(cut.map(({ receiver }) => receiver))}. A route that takes over then starts its own steps.`,
    )
  return sentences
}

function waitText({ receiver, after }: Step): string {
  return `${receiver} after ${formatDuration(after)}`
}

function listed(targets: readonly string[]): string {
  return `to ${targets.join(', and to ')}`
}
