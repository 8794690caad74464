// Explains why receivers are or are not notified of an alert. Asks the functions that decide about real notifications, so the explanation
// cannot differ from what happens.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { ConfigOrigin } from '../../model/config-origin.ts'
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
import type { Pipeline, Suppression } from '../pipeline/pipeline.ts'
import { endOfMuting } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import type { RouteTrace } from '../routing/trace-routes.ts'
import { traceRoutes } from '../routing/trace-routes.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import { type Forecast, firstFlushFrom, forecast } from './forecast.ts'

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
  /** The first flush from the explained time on. Undefined if the group does not exist. */
  readonly nextFlush: Instant | undefined
  /** Whether the alert has ended, and stays in the group until its receiver is notified. */
  readonly hasEnded: boolean
  /** Whether a flush of the group has had the alert. */
  readonly wasFlushed: boolean
  /** Everything that suppresses the alert. */
  readonly suppressions: readonly ExplainedSuppression[]
  /** The integrations of the receiver. */
  readonly integrations: readonly ExplainedIntegration[]
  /** The receiver's fallback, followed by the fallbacks of that fallback. */
  readonly fallbacks: readonly FallbackPreview[]
}

export interface ExplainedSuppression extends Suppression {
  /** The inhibition rule that applies, and where it is written. */
  readonly rule?: (ConfigOrigin & { readonly name: string }) | undefined
  /** When time intervals stop muting the group. Undefined if that is more than 8 days ahead. */
  readonly until?: Instant | undefined
}

export interface ExplainedIntegration extends IntegrationPreview {
  /** When the last notification is repeated if nothing changes. Undefined if there was none, or if the group does not exist. */
  readonly nextRepeat: Instant | undefined
  /** The first notification from now on that has the alert. Undefined if none is in sight. */
  readonly next: Forecast | undefined
}

export interface ExplanationSources {
  readonly rules: AlertRules
  readonly inhibitor: Pick<Inhibitor, 'findInhibition'>
  readonly dispatcher: Pick<Dispatcher, 'findGroup'>
  readonly fallbacks: Pick<Fallbacks, 'previewFallbacks'>
  readonly pipeline: Pick<Pipeline, 'preview' | 'suppressionsOf'>
  readonly silences: Pick<SilenceStore, 'get'>
  readonly now: Instant
  /** No group is flushed before this time. */
  readonly startAt: Instant
  /** The time to explain: now, or a later one. */
  readonly at: Instant
}

/** Explains what happens to an alert, if all alerts that fire now keep firing and nothing else changes. */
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
  const { dispatcher, pipeline, now, at } = sources
  const { fingerprint } = alert.labels
  const group = dispatcher.findGroup(route, alert.labels)
  const labels = group?.labels ?? groupLabelsFor(route, alert.labels)
  const groupKey = group?.key ?? groupKeyFor(route, labels)
  const alerts = [...(group?.alerts ?? [])]
  // The group keeps a resolved alert until its receiver is notified, even if the alert store has removed the alert.
  const member = alerts.find((each) => each.labels.fingerprint === fingerprint)
  // An alert that has ended and left its group is explained as if it fired again.
  const subject = member ?? (isResolvedAt(alert, now) ? hypotheticalAlert(alert.labels, now) : alert)
  const flush = { groupKey, groupLabels: labels, now, untilNextFlush: route.groupInterval, flush: 0 }
  // An alert that fires in a snapshot has no end, so it still fires at any later time.
  const snapshot = notificationOf(route, { ...flush, alerts: member === undefined ? [...alerts, subject] : alerts })
  const alone = notificationOf(route, { ...flush, alerts: [subject] })
  const hasEnded = isResolvedAt(subject, now)
  const suppressionsAt = (time: Instant): readonly ExplainedSuppression[] =>
    pipeline
      .suppressionsOf(alone, time)
      .map((suppression) => locateSuppression(suppression, { ...sources, labels: alert.labels, route, at: time }))
  const previewAt = (time: Instant) => pipeline.preview(snapshot, { group, at: time })
  const schedule = group && { ...route, nextFlush: group.nextFlush, notBefore: Math.max(now, sources.startAt) }
  const forecasts = schedule && forecast({ ...sources, schedule, hasEnded, suppressionsAt, previewAt })
  return {
    route,
    groupKey,
    labels,
    nextFlush: schedule && firstFlushFrom(at, schedule),
    hasEnded,
    wasFlushed: member !== undefined && group?.isUnprocessed(fingerprint) === false,
    suppressions: suppressionsAt(at),
    fallbacks: sources.fallbacks.previewFallbacks(snapshot, group),
    integrations: previewAt(at).map((integration, index) => {
      const { lastNotified, isAcknowledged } = integration
      const next = forecasts?.[index]
      const isRepeated = schedule !== undefined && lastNotified !== undefined && !isAcknowledged
      // By the explained time, what is due will have been sent.
      if (next !== undefined && next.at < at) return { ...integration, next, reason: undefined, nextRepeat: undefined }
      return { ...integration, next, nextRepeat: isRepeated ? nextRepeat(lastNotified, schedule) : undefined }
    }),
  }
}

/** Adds which inhibition rule applies, or when the muting by time intervals ends. */
export function locateSuppression(
  suppression: ExplainedSuppression,
  { labels, route, rules, inhibitor, now, at }: LocationSources,
): ExplainedSuppression {
  switch (suppression.reason) {
    case 'inhibited': {
      const inhibition = inhibitor.findInhibition(labels, now)
      return { ...suppression, rule: inhibition && rules.inhibitRules[inhibition.rule] }
    }
    case 'muted':
    case 'inactive':
      return { ...suppression, until: endOfMuting(route, rules.timeIntervals, at) }
    default:
      return suppression
  }
}

interface LocationSources extends Pick<ExplanationSources, 'rules' | 'inhibitor' | 'now' | 'at'> {
  readonly labels: LabelSet
  readonly route: Route
}
