// What escalations add to the explanation of an alert.

import { matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { ExplanationSection } from '../feature.ts'
import type { Escalator, EscalatorOptions } from './escalator.ts'
import { type Step, stepsOf } from './steps.ts'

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
    const stored = alerts.find(labels.fingerprint)
    const steps = stepsOf(route, coordinator.current)
    if (steps.length === 0 || (stored !== undefined && isResolvedAt(stored, clock.now()))) return []
    const found = find(labels, route)
    if (found === undefined)
      return [
        `While it fires unacknowledged, it goes ${listed(steps.map(waitText))}, counted from when ${route.receiver} is first due to be notified.`,
      ]
    const { group, alert, awaited, reached, isStopped } = found
    if (isStopped) {
      const owed = reached.filter((step) => steps.some(({ id }) => id === step.id) && !group.hasPaged(step, alert))
      const later = [...owed.map(({ receiver }) => `${receiver} at once`), ...awaited.map(waitText)]
      return later.length === 0
        ? []
        : [
            `Its escalation from ${route.receiver} is stopped. Once it is neither acknowledged nor suppressed, it goes ${listed(later)}.`,
          ]
    }
    const times = awaited.map(({ receiver, at = 0 }) => `${receiver} at ${isoTime(at)}`)
    return isLater && times.length > 0
      ? [`Unless it is acknowledged or suppressed, it is escalated from ${route.receiver} ${listed(times)}.`]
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

function waitText({ receiver, after }: Step): string {
  return `${receiver} after ${formatDuration(after)}`
}

function listed(targets: readonly string[]): string {
  return `to ${targets.join(', and to ')}`
}
