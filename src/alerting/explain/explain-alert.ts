// Explains why receivers are or are not notified of an alert. Asks the functions that decide about real notifications,
// so the explanation cannot differ from what happens.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { ConfigOrigin } from '../../model/config-origin.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification, NotificationReason } from '../../model/notification.ts'
import type { Silence } from '../../model/silence.ts'
import { type Duration, hour, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { type Chunked, mapChunked } from '../../platform/event-loop/chunked.ts'
import type { AlertRules } from '../config/alert-rules.ts'
import type { NotificationUpdate } from '../delivery/deduplication/notification-update.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import { type DeliveryStatus, firingMessage } from '../delivery/delivery-status.ts'
import type { Target } from '../delivery/retries/delivery-loops.ts'
import { groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { previewStages } from '../flush/remove-suppressed.ts'
import type { Inhibitor } from '../inhibition/inhibitor.ts'
import type { Suppression } from '../pipeline/pipeline.ts'
import { endOfMuting } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { type RouteTrace, traceRoutes } from '../routing/trace-routes.ts'
import { type Flushes, type Forecast, Forecaster, firstFlushFrom, nextMessage } from './forecast.ts'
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
  readonly delivery: RouteDelivery
  /** The receiver of the route, or the member of its rota, followed by that receiver's fallbacks. */
  readonly destinations: readonly ExplainedDestination[]
  /** The steps that the alert has reached, and those for which it waits. */
  readonly steps: readonly ExplainedDestination[]
  /** For each step of the route: its receiver, or the member of its rota who has got the alert, or would get it. */
  readonly stepReceivers: readonly string[]
}

/**
 * Whom a route notifies of the alert. An alert that no flush has had is judged at its first one: with `group_wait: 5m`,
 * an alert that begins at 21:58 is stopped by a silence from 22:00.
 */
export interface RouteDelivery {
  /** When that flush is. Undefined if the explained time has the same result. */
  readonly decidedAt: Instant | undefined
  /** The receiver of the route, or the member of its rota. */
  readonly receiver: string
  readonly suppressions: readonly ExplainedSuppression[]
  /** The fallback that stands in for `receiver` now, followed by the one that stands in for that, and so on. */
  readonly standIns: readonly string[]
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
  /** Those of the silences in `by` that a schedule has not created yet. */
  readonly scheduled?: readonly Silence[] | undefined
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
  /** When the digest is due, if a rate limit keeps the alert from the integration until then, or is going to. */
  readonly heldUntil: Instant | undefined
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
export function* explainAlert(labels: LabelSet, at: Instant, context: FlushContext): Chunked<AlertExplanation> {
  const { route: root } = context.generation.config
  const now = Math.min(at, context.clock.now())
  const alert = context.alerts.get(labels.fingerprint) ?? hypotheticalAlert(labels, now)
  return {
    routes: traceRoutes(root, alert.labels),
    groups: yield* mapChunked(matchRoutes(root, alert.labels), (route) =>
      explainGroup(alert, route, { ...context, now, at }),
    ),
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

function* explainGroup(alert: Alert, route: Route, sources: ExplanationSources): Chunked<ExplainedGroup> {
  const { generation, escalator, now, at } = sources
  const { fingerprint } = alert.labels
  const group = generation.dispatcher.findGroup(route, alert.labels)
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
  const alone = snapshotOf({ route, key, labels, alerts: [subject] }, now)
  const hasEnded = isResolvedAt(subject, now)
  const wasFlushed = grouped !== undefined && group?.isUnprocessed(fingerprint) === false
  // A group whose alerts have all resolved closes at its next flush.
  const isOpen = flushes && (at <= flushes.first || alerts.some((each) => !isResolvedAt(each, now)))
  const joinsAt = isOpen ? firstFlushFrom(at, flushes) : Math.max(at + route.groupWait, sources.startAt())
  const judgedAt = grouped === undefined || hasEnded ? joinsAt : wasFlushed ? at : Math.max(at, flushes?.first ?? at)
  const suppressions = suppressionsAt(at, { alone, route }, sources)
  const explainedSteps = yield* explainSteps()
  const known = Map.groupBy(explainedSteps, ({ groupKey }) => pathOfKey(groupKey).rota?.name)
  return {
    route,
    groupKey: key,
    labels,
    nextFlush: flushes && firstFlushFrom(at, flushes),
    hasEnded,
    startsAt: subject.startsAt.at,
    wasFlushed,
    suppressions,
    delivery: deliveryAt(judgedAt, { alone, route, suppressions }, sources),
    destinations: yield* explain({
      snapshot,
      handle: group,
      flushes,
      firstStep: route.escalate[0]?.after,
      addressedAt: grouped ? Math.max(at, (group?.timer.flushes === 0 && flushes?.first) || at) : joinsAt,
    }),
    steps: explainedSteps,
    stepReceivers: route.escalate.map(
      ({ receiver, after }) =>
        known.get(receiver)?.shift()?.receiver ?? sources.rotas.resolve(receiver, judgedAt + after),
    ),
  }

  function* explainSteps(): Chunked<readonly ExplainedDestination[]> {
    // When a wait begins, the steps may be paged again, with other alerts than now. The forecast does not follow that.
    const restartsAt =
      flushes && steps.length > 0 ? yield* new Forecaster(snapshot, flushes, sources).nextStartOfWait() : 0
    const explained = yield* mapChunked(steps, function* ({ snapshot, handle, dueAt, stoppedBy }) {
      const destinations = yield* explain({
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
      return destinations.slice(0, 1).map((destination) => ({ ...destination, dueAt, stoppedBy }))
    })
    return explained.flat()
  }
}

interface RoutedAlert {
  /** A notification of the route that has only the explained alert. */
  readonly alone: Notification
  readonly route: Route
}

function suppressionsAt(
  at: Instant,
  { alone, route }: RoutedAlert,
  { generation, expectedSilences, now }: ExplanationSources,
): readonly ExplainedSuppression[] {
  const { config: rules, inhibitor, pipeline } = generation
  const labels = alone.alerts[0]?.labels ?? LabelSet.empty
  return pipeline
    .suppressionsOf(alone, at)
    .map((each) =>
      each.reason === 'silenced'
        ? { ...each, scheduled: expectedSilences.scheduledAt(labels, at) }
        : locateSuppression(each, { labels, route, rules, inhibitor, now, at }),
    )
}

/** @param alert.suppressions those at the explained time */
function deliveryAt(
  time: Instant,
  alert: RoutedAlert & Pick<ExplainedGroup, 'suppressions'>,
  sources: ExplanationSources,
): RouteDelivery {
  const { deliveries, rotas, at } = sources
  const suppressions = time === at ? alert.suppressions : suppressionsAt(time, alert, sources)
  const chain = deliveries.rotaDelivery.inUse({ ...alert.alone, now: time }).map(({ receiver }) => receiver)
  const [receiver = alert.route.receiver] = chain
  const lastNeeded = chain.findIndex((each) => deliveries.fallbacks.standsInSince(each) === undefined)
  const isSame =
    suppressions.length > 0 === alert.suppressions.length > 0 && receiver === rotas.resolve(alert.route.receiver, at)
  return {
    decidedAt: isSame ? undefined : time,
    receiver,
    suppressions,
    standIns: chain.slice(1, lastNeeded < 0 ? undefined : lastNeeded + 1),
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
  /** How long after the group's first notification a step follows. */
  readonly firstStep?: Duration | undefined
}

function* explainDestinations(
  { snapshot, handle, flushes, addressedAt, firstStep }: Subject,
  about: LabelSet,
  sources: ExplanationSources,
): Chunked<readonly ExplainedDestination[]> {
  const { deliveries, acknowledgements, closer, rotas, at } = sources
  const { notification: passed } = previewStages(snapshot, { at }, sources)
  const duty = rotas.dutyAt(snapshot.receiver, addressedAt)
  const forecaster = flushes && new Forecaster(snapshot, { ...flushes, duty }, sources)
  const isForeseeable = at === sources.now || at <= sources.expectedSilences.completeUntil(about)
  const destinations = deliveries.rotaDelivery.destinationsOf(
    duty ? { ...snapshot, now: addressedAt } : snapshot,
    handle,
  )
  const isAcknowledged = acknowledgements.covers(passed)
  /** For a group that does not exist yet, and so has no forecast. */
  const firstDigest = (update: NotificationUpdate, { integration }: Target): Instant | undefined => {
    const step = firstStep !== undefined && { nextStep: { after: firstStep, at: addressedAt + firstStep } }
    const first = deliveries.rotaDelivery.toOnCall({ ...passed, ...step, now: addressedAt })
    return deliveries.rateLimits.digestFor(update, first, integration)?.dueAt
  }
  return yield* mapChunked(destinations, function* ({ notification: { receiver, groupKey }, dueAt, targets }, index) {
    return {
      receiver,
      groupKey,
      dueAt,
      shiftEndsAt: duty?.endsAt,
      targets: yield* mapChunked(targets, function* (target) {
        const status = target.deliveryStatusOf(about)
        const update = deliveries.loops.updateFor(passed, target)
        const isClosed = closer.expectedAt(at, { ...snapshot, groupKey }, target).length > 0
        const own = index === 0 ? forecaster : undefined
        const nearest = own && isForeseeable ? yield* around(at, own, own.flushes(target, about)) : undefined
        const next = own && (yield* own.next(target, about))
        const digestAt = own ? next?.by === 'digest' && next.at : index === 0 && update && firstDigest(update, target)
        const hasAlert = firingMessage(status) !== undefined
        return {
          ...target,
          status,
          reason: update?.alerts.length ? update.reason : isClosed ? 'all alerts resolved' : undefined,
          isAcknowledged,
          next,
          heldUntil: !hasAlert && digestAt && digestAt > at ? digestAt : undefined,
          // The forecast of a step ends when the escalation restarts, so what it has last may not be the last message.
          around: snapshot.path.step && !nearest?.next ? undefined : nearest,
        }
      }),
    }
  })
}

function* around(
  at: Instant,
  forecaster: Forecaster,
  messages: ReturnType<Forecaster['flushes']>,
): Chunked<ExplainedTarget['around']> {
  let last: Forecast | undefined
  for (let count = 0; count < maxMessages; count++) {
    const { done, value } = yield* nextMessage(messages)
    if (done) return value === 'cut' ? undefined : { last, next: undefined }
    if (value.at > at) return { last, next: value }
    if (forecaster.isExhaustedBySchedules) break
    last = value
  }
  return undefined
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
