// Explains why receivers are or are not notified of an alert. Asks the functions that decide about real notifications, so the explanation
// cannot differ from what happens.

import type { AlertExplanation, ExplainedGroup, ExplainedSuppression, PastRouting } from '../api/api-deps.ts'
import type { AlertRules } from '../config/alert-rules.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import { groupKeyFor, notificationOf } from '../dispatch/group.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import { type Alert, isResolvedAt } from '../model/alert.ts'
import { LabelSet } from '../model/labels/label-set.ts'
import { hour, type Instant } from '../model/time/instant.ts'
import { timestampOf } from '../model/time/timestamp.ts'
import type { Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { nextRepeat } from '../pipeline/delivery/notification-reason.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import { endOfMuting } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { traceRoutes } from '../routing/trace-routes.ts'

export interface ExplanationSources {
  readonly rules: AlertRules
  readonly inhibitor: Pick<Inhibitor, 'findInhibition'>
  readonly dispatcher: Pick<Dispatcher, 'findGroup'>
  readonly fallbacks: Pick<Fallbacks, 'previewFallbacks'>
  readonly pipeline: Pick<Pipeline, 'preview'>
  readonly now: Instant
}

/** Explains what would happen to an alert if its groups were flushed at `now`. */
export function explainAlert(alert: Alert, sources: ExplanationSources): AlertExplanation {
  const { route: root } = sources.rules
  return {
    routes: traceRoutes(root, alert.labels),
    groups: matchRoutes(root, alert.labels).map((route) => explainGroup(alert, route, sources)),
  }
}

/** Returns an invented alert with these labels, as if it had just started firing. */
export function hypotheticalAlert(labels: LabelSet, now: Instant): Alert {
  return {
    labels,
    annotations: LabelSet.empty,
    startsAt: timestampOf(now),
    endsAt: timestampOf(now + hour),
    updatedAt: timestampOf(now),
    generatorURL: '',
    timeout: true,
  }
}

function explainGroup(alert: Alert, route: Route, sources: ExplanationSources): ExplainedGroup {
  const { dispatcher, pipeline, now } = sources
  const { fingerprint } = alert.labels
  const group = dispatcher.findGroup(route, alert.labels)
  const labels = group?.labels ?? groupLabelsFor(route, alert.labels)
  const groupKey = group?.key ?? groupKeyFor(route, labels)
  const alerts = [...(group?.alerts ?? [])]
  // The group keeps a resolved alert until its receiver is notified, even if the alert store has removed the alert.
  const member = alerts.find((each) => each.labels.fingerprint === fingerprint)
  // An alert that has ended and left its group is explained as if it fired again.
  const added = isResolvedAt(alert, now) ? hypotheticalAlert(alert.labels, now) : alert
  const notification = notificationOf(route, {
    groupKey,
    groupLabels: labels,
    now,
    untilNextFlush: route.groupInterval,
    flush: 0,
    alerts: member === undefined ? [...alerts, added] : alerts,
  })
  const { suppressions, integrations } = pipeline.preview(notification, { fingerprint, group })
  const nextFlush = group?.nextFlush
  return {
    route,
    groupKey,
    labels,
    nextFlush,
    hasEnded: member !== undefined && isResolvedAt(member, now),
    suppressions: suppressions.map((suppression) =>
      locateSuppression(suppression, { ...sources, labels: alert.labels, route }),
    ),
    fallbacks: sources.fallbacks.previewFallbacks(notification, group),
    integrations: integrations.map((integration) => ({
      ...integration,
      nextRepeat:
        nextFlush === undefined || integration.lastNotified === undefined || integration.isAcknowledged
          ? undefined
          : nextRepeat(integration.lastNotified, { ...route, nextFlush }),
    })),
  }
}

/** Adds which inhibition rule applies, or when the muting by time intervals ends. */
function locateSuppression(
  suppression: ExplainedSuppression,
  { labels, route, rules, inhibitor, now }: LocationSources,
): ExplainedSuppression {
  switch (suppression.reason) {
    case 'inhibited': {
      const inhibition = inhibitor.findInhibition(labels, now)
      return { ...suppression, rule: inhibition && rules.inhibitRules[inhibition.rule] }
    }
    case 'muted':
    case 'inactive':
      return { ...suppression, until: endOfMuting(route, rules.timeIntervals, now) }
    default:
      return suppression
  }
}

interface LocationSources extends Pick<ExplanationSources, 'rules' | 'inhibitor' | 'now'> {
  readonly labels: LabelSet
  readonly route: Route
}

/** Routes an alert by the rules of an earlier configuration. */
export function routePastAlert(
  labels: LabelSet,
  { rules, now }: Pick<ExplanationSources, 'rules' | 'now'>,
): Omit<PastRouting, 'config' | 'emptyReceivers'> {
  return {
    routes: traceRoutes(rules.route, labels),
    groups: matchRoutes(rules.route, labels).map((route) => {
      const groupLabels = groupLabelsFor(route, labels)
      return { route, labels: groupLabels, groupKey: groupKeyFor(route, groupLabels) }
    }),
    locate(suppression, { route, source }) {
      const inhibitor = new Inhibitor(rules.inhibitRules)
      if (source !== undefined) inhibitor.alertChanged(hypotheticalAlert(source, now), now)
      return locateSuppression(suppression, { labels, route, rules, inhibitor, now })
    },
  }
}
