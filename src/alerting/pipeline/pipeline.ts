// Processes the notification of a group that was flushed. First, the stages remove suppressed alerts. Then, each
// integration delivers the notification.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { StopReason } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { GroupHandle } from '../delivery/retries/delivery-loops.ts'
import type { RotaDelivery } from '../delivery/rotas/rota-delivery.ts'
import { addResolved } from './resolved-when-muted.ts'
import { runStages, type Stage, type StageObservers } from './stage.ts'
import { createStages, type StageSources } from './stages.ts'

export interface PipelineOptions extends StageSources, Pick<StageObservers, 'traceStage'> {
  readonly bus: EventBus
  /** Adds `renotify` and `nextStep` to a notification after the stages have removed its suppressed alerts. */
  readonly withDeliveryHints: (notification: Notification) => Notification
  readonly delivery: Pick<RotaDelivery, 'notify' | 'drop' | 'openAlerts'>
  /** See `DeliveryChain.withhold`. */
  readonly withhold: (flushed: Notification, withheld: readonly Alert[], group: GroupHandle) => boolean
}

/**
 * Something that suppresses an alert. `by` contains ids of silences, fingerprints of source alerts, or names of time
 * intervals.
 */
export interface Suppression {
  readonly reason: StopReason
  readonly by: readonly string[]
}

/** What a flush hands to the integrations. */
export interface StageResult {
  /** The notification may have no alerts. */
  readonly notification: Notification
  /** Whether the group must keep its resolved alerts for a later flush. */
  readonly isPostponed: boolean
}

/** The pipeline of one configuration. A reload creates a new pipeline. */
export class Pipeline {
  readonly #options: PipelineOptions
  readonly #stages: readonly Stage[]
  readonly #observers: StageObservers

  constructor(options: PipelineOptions) {
    this.#options = options
    this.#stages = createStages(options)
    this.#observers = {
      traceStage: options.traceStage,
      onStopped: (reason, alerts, notification) =>
        options.bus.emit({ type: 'notification stopped', reason, notification, alerts }),
    }
  }

  /**
   * Processes a notification. Resolves with true if nothing is left to deliver: every integration was notified or
   * needed no notification, or all alerts are suppressed. The group can then remove its resolved alerts. Resolves with
   * false if an integration was not notified, if a later flush replaced this notification, or if the next flush must
   * see a suppressed resolution again.
   */
  run(flushed: Notification, group: GroupHandle): Promise<boolean> {
    const { delivery, withhold } = this.#options
    const { notification, isPostponed } = this.#result(flushed, runStages(this.#stages, flushed, this.#observers))
    const withheld = withheldResolutions(flushed, notification)
    const isSettled = withheld.length === 0 || withhold(flushed, withheld, group)
    if (notification.alerts.length === 0) {
      delivery.drop(group)
      return Promise.resolve(isSettled && !isPostponed)
    }
    const delivered = delivery.notify(notification, group)
    return isSettled ? delivered : delivered.then(() => false)
  }

  /**
   * Returns what a flush at the time `at` would hand to the integrations if no alert changes until then. Silences and
   * time intervals apply as they will at that time. Inhibitions apply as they do now, because clients keep extending
   * the end times of the source alerts.
   */
  preview(snapshot: Notification, at: Instant, onStopped?: StageObservers['onStopped']): StageResult {
    const later = { ...snapshot, now: at }
    return this.#result(later, runStages(this.#stagesAsOf(snapshot.now), later, { onStopped }))
  }

  /**
   * Returns everything that would suppress an alert at the time `at`, by the same rules as `preview`. The notification
   * must contain only that alert. The first suppression in the result is the one that `run` reports.
   */
  suppressionsOf(snapshot: Notification, at: Instant): readonly Suppression[] {
    return this.#stagesAsOf(snapshot.now).flatMap((stage) =>
      stage.decide({ ...snapshot, now: at }).stopped.map(({ by }) => ({ reason: stage.reason, by })),
    )
  }

  /**
   * Returns the alerts that the stages let pass, without emitting an event. Used to check the alerts of a waiting
   * message again before it is sent.
   */
  unsuppressed(notification: Notification): readonly Alert[] {
    const passed = runStages(this.#stages, notification, {}).alerts
    if (!notification.notifyResolvedWhenMuted) return passed
    return addResolved(notification, { passed, open: new Set(notification.alerts) }).alerts
  }

  /** Returns the fingerprints of the silenced alerts, including those that are also inhibited or muted. */
  silenced(notification: Notification): ReadonlySet<Fingerprint> {
    const stopped = this.#stages.find(({ reason }) => reason === 'silenced')?.decide(notification).stopped
    return new Set(stopped?.map(({ fingerprint }) => fingerprint))
  }

  #stagesAsOf(now: Instant): readonly Stage[] {
    return this.#stages.map((stage) =>
      stage.reason === 'inhibited' ? { ...stage, decide: (later) => stage.decide({ ...later, now }) } : stage,
    )
  }

  /**
   * Completes the result of the stages: adds the resolutions for `notify_resolved_when_muted`, and then `renotify` and
   * `nextStep`.
   */
  #result(flushed: Notification, passed: Notification): StageResult {
    const { delivery, withDeliveryHints } = this.#options
    const { alerts, isPostponed } = flushed.notifyResolvedWhenMuted
      ? addResolved(flushed, { passed: passed.alerts, open: delivery.openAlerts(flushed) })
      : { alerts: passed.alerts, isPostponed: false }
    const notification = alerts === passed.alerts ? passed : { ...passed, alerts }
    return { notification: withDeliveryHints(notification), isPostponed }
  }
}

function withheldResolutions({ alerts, now }: Notification, passed: Notification): readonly Alert[] {
  if (passed.alerts.length === alerts.length) return []
  const passing = new Set(passed.alerts)
  return alerts.filter((alert) => isResolvedAt(alert, now) && !passing.has(alert))
}
