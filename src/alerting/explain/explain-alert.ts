// Explains why receivers are or are not notified of an alert. Asks the functions that decide about real notifications,
// so the explanation cannot differ from what happens.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { ConfigOrigin } from '../../model/config-origin.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification, NotificationReason } from '../../model/notification.ts'
import { hour, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { AlertRules } from '../config/alert-rules.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import type { DeliveryStatus } from '../delivery/delivery-status.ts'
import type { Target } from '../delivery/retries/delivery-loops.ts'
import { groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { previewStages } from '../flush/remove-suppressed.ts'
import type { Inhibitor } from '../inhibition/inhibitor.ts'
import type { Suppression } from '../pipeline/pipeline.ts'
import { endOfMuting } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { type RouteTrace, traceRoutes } from '../routing/trace-routes.ts'
import { type Flushes, type Forecast, Forecaster, firstFlushFrom } from './forecast.ts'
import { flushesOf } from './group-forecast.ts'
import { type MissedInhibition, missedInhibitions } from './missed-inhibitions.ts'

/** Why receivers are or are not notified of an alert. */
export interface AlertExplanation {
  readonly routes: RouteTrace
  readonly groups: readonly ExplainedGroup[]
  readonly missedInhibitions: readonly MissedInhibition[]
}

/** A group that contains the explained alert, or that would be created for it. */
export interface ExplainedGroup {
  readonly route: Route
  readonly groupKey: string
  readonly labels: LabelSet
  /** The first flush from the explained time on. Undefined if the group does not exist. */
  readonly nextFlush: Instant | undefined
  /** Whether the alert has resolved, and stays in the group until its receiver is notified. */
  readonly hasEnded: boolean
  /** When the alert began. A resolution that was sent before then belongs to an earlier episode. */
  readonly startsAt: Instant
  /** Whether a flush of the group has had the alert. */
  readonly wasFlushed: boolean
  /** Everything that suppresses the alert. */
  readonly suppressions: readonly ExplainedSuppression[]
  /** The receiver of the route, or the member of its rota, followed by that receiver's fallbacks. */
  readonly destinations: readonly ExplainedDestination[]
  /** The steps that the alert has reached, and those for which it waits. */
  readonly steps: readonly ExplainedDestination[]
}

/** A receiver to which the alert goes, or may go. */
export interface ExplainedDestination {
  readonly receiver: string
  readonly groupKey: string
  /** When a fallback stands in at the latest, or when a step that the alert has not reached is due. */
  readonly dueAt: Instant | undefined
  /** For a step that has no `dueAt`: what is going to stop the alert's wait first. */
  readonly stoppedBy?: 'planned silence' | 'off duty' | undefined
  /** For a rota: when the shift of the explained member ends. */
  readonly shiftEndsAt: Instant | undefined
  readonly targets: readonly ExplainedTarget[]
}

export interface ExplainedSuppression extends Suppression {
  /** The inhibition rule that applies, and where it is written. */
  readonly rule?: (ConfigOrigin & { readonly name: string }) | undefined
  /** The labels in `equal` of that rule which both alerts lack, and which so count as equal. */
  readonly absentLabels?: readonly string[] | undefined
  /**
   * When time intervals stop muting the group. Undefined if that is more than 8 days ahead; with a recurrence, up to
   * 100 days are searched.
   */
  readonly until?: Instant | undefined
}

export interface ExplainedTarget extends Target {
  readonly status: DeliveryStatus
  /** Why a flush at the explained time would notify the integration, if it would. */
  readonly reason: NotificationReason | undefined
  /** Whether all firing alerts of the group are acknowledged at the explained time. */
  readonly isAcknowledged: boolean
  /** The first message from now on that has the alert. Undefined if none is expected, and for a fallback. */
  readonly next: Forecast | undefined
  /** The last of these messages up to the explained time, and the first after it. Undefined if they are not known. */
  readonly around: { readonly last: Forecast | undefined; readonly next: Forecast | undefined } | undefined
}

interface ExplanationSources extends FlushContext {
  readonly now: Instant
  /** The time to explain: now, or a later one. */
  readonly at: Instant
}

/** How many messages are followed up to the explained time. */
const maxMessages = 100

/**
 * Explains what happens to an alert, which need not exist, if all alerts that fire now keep firing.
 * @param at now, or a later time
 */
export function explainAlert(labels: LabelSet, at: Instant, context: FlushContext): AlertExplanation {
  const { route: root } = context.generation.config
  const now = Math.min(at, context.clock.now())
  const alert = context.alerts.get(labels.fingerprint) ?? hypotheticalAlert(labels, now)
  return {
    routes: traceRoutes(root, alert.labels),
    groups: matchRoutes(root, alert.labels).map((route) => explainGroup(alert, route, { ...context, now, at })),
    missedInhibitions: missedInhibitions(alert.labels, at, context),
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
  const { generation, escalator, now, at } = sources
  const { config: rules, dispatcher, inhibitor, pipeline } = generation
  const { fingerprint } = alert.labels
  const group = dispatcher.findGroup(route, alert.labels)
  const labels = group?.labels ?? groupLabelsFor(route, alert.labels)
  const key = group?.key ?? groupKeyFor(route, labels)
  const alerts = [...(group?.alerts ?? [])]
  // The group keeps a resolved alert until its receiver is notified, even if the alert store has removed the alert.
  const grouped = alerts.find((each) => each.labels.fingerprint === fingerprint)
  // An alert that has resolved and left its group is explained as if it fired again.
  const subject = grouped ?? (isResolvedAt(alert, now) ? hypotheticalAlert(alert.labels, now) : alert)
  // An alert that fires in a snapshot has no end, so it still fires at any later time.
  const snapshot = snapshotOf(
    { route, key, labels, alerts: grouped === undefined ? [...alerts, subject] : alerts },
    now,
  )
  const flushes = group && flushesOf(group, sources)
  const explain = (what: Subject) => explainDestinations(what, alert.labels, sources)
  const escalating = group && escalator.of(group)
  // At a later time, what stops a step may be over. `forecastSteps` knows when the step follows then.
  const steps = (grouped && escalating?.stepsFor(grouped).filter(({ stoppedBy }) => !stoppedBy || at === now)) ?? []
  // When a wait begins, the steps may be paged again, with other alerts than now. The forecast does not follow that.
  const restartsAt = flushes && steps.length > 0 ? new Forecaster(snapshot, flushes, sources).nextStartOfWait() : 0
  return {
    route,
    groupKey: key,
    labels,
    nextFlush: flushes && firstFlushFrom(at, flushes),
    hasEnded: isResolvedAt(subject, now),
    startsAt: subject.startsAt.at,
    wasFlushed: grouped !== undefined && group?.isUnprocessed(fingerprint) === false,
    suppressions: pipeline
      .suppressionsOf(snapshotOf({ route, key, labels, alerts: [subject] }, now), at)
      .map((suppression) => locateSuppression(suppression, { labels: alert.labels, route, rules, inhibitor, now, at })),
    destinations: explain({
      snapshot,
      handle: group,
      flushes,
      addressedAt: Math.max(at, (group?.timer.flushes === 0 && flushes?.first) || at),
    }),
    steps: steps.flatMap(({ snapshot, handle, dueAt, stoppedBy }) =>
      explain({
        snapshot,
        handle,
        addressedAt: dueAt ?? at,
        flushes: flushes && {
          ...flushes,
          escalation: undefined,
          first: dueAt ?? flushes.first,
          until: Math.max(restartsAt, (dueAt ?? 0) + 1),
        },
      })
        .slice(0, 1)
        .map((destination) => ({ ...destination, dueAt, stoppedBy })),
    ),
  }
}

/** A group, or a step of it. `handle` and `flushes` are undefined if the group does not exist. */
interface Subject {
  readonly snapshot: Notification
  readonly handle: GroupHandle | undefined
  readonly flushes: Flushes | undefined
  /**
   * For a rota, the member who is on call at this time is explained. It is the explained time, or a later first flush.
   * For a step that is still to come, it is the step's due time, even if that is before the explained time.
   */
  readonly addressedAt: Instant
}

function explainDestinations(
  { snapshot, handle, flushes, addressedAt }: Subject,
  about: LabelSet,
  sources: ExplanationSources,
): readonly ExplainedDestination[] {
  const { deliveries, acknowledgements, openIncidents, rotas, at } = sources
  const { notification: passed } = previewStages(snapshot, { at }, sources)
  const duty = rotas.dutyAt(snapshot.receiver, addressedAt)
  const forecaster = flushes && new Forecaster(snapshot, { ...flushes, duty }, sources)
  return deliveries.rotaDelivery
    .destinationsOf(duty ? { ...snapshot, now: addressedAt } : snapshot, handle)
    .map(({ notification: { receiver, groupKey }, dueAt, targets }, index) => ({
      receiver,
      groupKey,
      dueAt,
      shiftEndsAt: duty?.endsAt,
      targets: targets.map((target) => {
        const update = deliveries.loops.updateFor(passed, target)
        const isClosed = openIncidents.expectedAt(at, { ...snapshot, groupKey }, target).length > 0
        const own = index === 0 ? forecaster : undefined
        const nearest = own && around(at, own.flushes(target, about))
        return {
          ...target,
          status: target.deliveryStatusOf(about),
          reason: update?.alerts.length ? update.reason : isClosed ? 'all alerts resolved' : undefined,
          isAcknowledged: acknowledgements.covers(passed),
          next: own?.next(target, about),
          // The forecast of a step ends when the escalation restarts, so what it has last may not be the last message.
          around: snapshot.path.step && !nearest?.next ? undefined : nearest,
        }
      }),
    }))
}

function around(at: Instant, messages: Generator<Forecast>): ExplainedTarget['around'] {
  let last: Forecast | undefined
  let count = 0
  for (const next of messages) {
    if (next.at > at) return { last, next }
    if (++count === maxMessages) return undefined
    last = next
  }
  return { last, next: undefined }
}

/** Adds which inhibition rule applies, or when the muting by time intervals ends. */
export function locateSuppression(
  suppression: ExplainedSuppression,
  { labels, route, rules, inhibitor, now, at }: LocationSources,
): ExplainedSuppression {
  switch (suppression.reason) {
    case 'inhibited': {
      const inhibition = inhibitor.findInhibition(labels, now)
      const rule = inhibition && rules.inhibitRules[inhibition.rule]
      return { ...suppression, rule, absentLabels: rule?.equal.filter((name) => labels.get(name) === '') }
    }
    case 'muted':
    case 'inactive':
      return { ...suppression, until: endOfMuting(route, rules.timeIntervals, at) }
    default:
      return suppression
  }
}

interface LocationSources extends Pick<ExplanationSources, 'now' | 'at'> {
  readonly rules: AlertRules
  readonly inhibitor: Pick<Inhibitor, 'findInhibition'>
  readonly labels: LabelSet
  readonly route: Route
}
