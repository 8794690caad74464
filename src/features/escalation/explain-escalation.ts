// What escalations add to the explanation of an alert.

import { matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { ExplanationSection } from '../feature.ts'
import type { Escalator, EscalatorOptions } from './escalator.ts'
import { stepsOf } from './steps.ts'

/** The rows of the present have the steps. Sentences say what no row can: that the wait has not begun, is stopped, or will have ended by a later time. */
export function explainEscalation(
  escalator: Escalator,
  { alerts, coordinator, clock }: EscalatorOptions,
): ExplanationSection {
  const find = (labels: LabelSet, route: Route) => {
    const group = escalator.groupsOf(labels).find((each) => each.group.route === route)
    const alert = alerts.find(labels.fingerprint)
    const state = alert && group?.stateOf(alert)
    return group && state && { group, ...state }
  }
  const sentencesOf = (labels: LabelSet, route: Route, isLater: boolean): readonly string[] => {
    const { awaited } = find(labels, route) ?? {}
    const steps = awaited ?? stepsOf(route, coordinator.current)
    const waits = steps.map(({ receiver, after }) => `${receiver} after ${formatDuration(after)}`).join(', and to ')
    const alert = alerts.find(labels.fingerprint)
    if (steps.length === 0 || (alert !== undefined && isResolvedAt(alert, clock.now()))) return []
    if (awaited === undefined)
      return [
        `While it fires unacknowledged, it goes to ${waits}, counted from its first notification to ${route.receiver}.`,
      ]
    if (awaited[0]?.at === undefined)
      return [
        `Its escalation from ${route.receiver} is stopped. Once it is neither acknowledged nor suppressed, it goes to ${waits}.`,
      ]
    const times = awaited.map(({ receiver, at = 0 }) => `${receiver} at ${isoTime(at)}`).join(', and to ')
    return isLater
      ? [`Unless it is acknowledged or suppressed, it is escalated from ${route.receiver} to ${times}.`]
      : []
  }
  return {
    explain: (labels, at) => ({
      sentences: matchRoutes(coordinator.config.route, labels).flatMap((route) =>
        sentencesOf(labels, route, at > clock.now()),
      ),
    }),
    escalations(labels, route) {
      const found = find(labels, route)
      if (found === undefined) return []
      const { group, alert, reached, awaited } = found
      return [
        ...reached.map((step) => ({ ...group.preview(step, alert), dueAt: undefined })),
        ...awaited.flatMap((step) => (step.at === undefined ? [] : { ...group.preview(step, alert), dueAt: step.at })),
      ]
    },
  }
}
