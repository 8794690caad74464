// Explains why receivers are or are not notified of an alert. Asks the functions that decide about real notifications, so the explanation
// cannot differ from what happens.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { ConfigOrigin } from '../../model/config-origin.ts'
import type { StopReason } from '../../model/events/event.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { AlertRules } from '../config/alert-rules.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import { groupKeyFor, notificationOf } from '../dispatch/group.ts'
import type { Inhibitor } from '../inhibition/inhibitor.ts'
import type { IntegrationPreview } from '../pipeline/delivery/deliveries.ts'
import type { FallbackPreview, Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { nextRepeat } from '../pipeline/delivery/notification-reason.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import { endOfMuting } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import type { RouteTrace } from '../routing/trace-routes.ts'
import { traceRoutes } from '../routing/trace-routes.ts'

/** Why receivers are or are not notified of an alert. */
export interface AlertExplanation {
  readonly routes: RouteTrace
  readonly groups: readonly ExplainedGroup[]
}

/** A group that contains the explained alert, or that would be created for it. */
export interface ExplainedGroup {
  readonly route: Route
  readonly groupKey: string
  readonly labels: LabelSet
  /** Undefined if the group does not exist. */
  readonly nextFlush: Instant | undefined
  /** Whether the alert has ended, and stays in the group until its receiver is notified. */
  readonly hasEnded: boolean
  /** Everything that suppresses the alert. */
  readonly suppressions: readonly ExplainedSuppression[]
  /** The integrations of the receiver. */
  readonly integrations: readonly ExplainedIntegration[]
  /** The receiver's fallback, followed by the fallbacks of that fallback. */
  readonly fallbacks: readonly FallbackPreview[]
}

export interface ExplainedSuppression {
  readonly reason: StopReason
  /** Ids of silences, fingerprints of alerts, or names of time intervals. */
  readonly by: readonly string[]
  /** The inhibition rule that applies, and where it is written. */
  readonly rule?: (ConfigOrigin & { readonly name: string }) | undefined
  /** When time intervals stop muting the group. Undefined if that is more than 8 days ahead. */
  readonly until?: Instant | undefined
}

export interface ExplainedIntegration extends IntegrationPreview {
  /** When the last notification is repeated if nothing changes. Undefined if there was none, or if the group does not exist. */
  readonly nextRepeat: Instant | undefined
}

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
export function locateSuppression(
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
