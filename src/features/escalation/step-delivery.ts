// Sends the alerts of one group to the receiver of one step. To the pipeline, this is a group of its own, so the notification log, the turns of
// a cluster, fallbacks and rate limits apply as they always do.

import type { Coordinator } from '../../alerting/coordinator/coordinator.ts'
import { type Group, notificationOf } from '../../alerting/dispatch/group.ts'
import type { IntegrationPreview } from '../../alerting/pipeline/delivery/deliveries.ts'
import { loggedStates } from '../../alerting/pipeline/delivery/notification-update.ts'
import { type Alert, withAnnotations } from '../../model/alert.ts'
import { escalatedAfterAnnotation, escalatedFromAnnotation, escalationKey } from '../../model/escalation.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Notification } from '../../model/notification.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { Step } from './steps.ts'

/** The alerts that have reached a step and are not stopped, each with the beginning of its wait. */
export type DueAlerts = ReadonlyMap<Fingerprint, Instant>

export interface StepSources {
  readonly clock: Clock
  readonly bus: EventBus
  readonly coordinator: Coordinator
}

export class StepDelivery {
  readonly groupKey: string
  readonly #group: Group
  readonly #sources: StepSources
  #flushes = 0
  #due: DueAlerts = new Map()
  /** The alerts of the last notification, until it is delivered. An attempt may be under way that the notification log does not know yet. */
  #undelivered: ReadonlySet<Fingerprint> = new Set()

  constructor(group: Group, step: Step, sources: StepSources) {
    this.groupKey = escalationKey(group.key, step)
    this.#group = group
    this.#sources = sources
  }

  /** See `Group.isCurrent`. */
  isCurrent({ flush }: Notification): boolean {
    return flush === this.#flushes
  }

  /** Whether other alerts are due than at the last flush. An end does not count: it waits for the next flush of the group, as it does there. */
  differsFrom(due: DueAlerts, ended: ReadonlySet<Fingerprint>): boolean {
    return (
      due.keys().some((fingerprint) => !this.#due.has(fingerprint)) ||
      this.#due.keys().some((fingerprint) => !due.has(fingerprint) && !ended.has(fingerprint))
    )
  }

  /** Notifies the receiver if it has news. Resolves with true if nothing is left to deliver. */
  async flush(step: Step, due: DueAlerts): Promise<boolean> {
    const { coordinator } = this.#sources
    this.#due = due
    this.#flushes++
    const notification = this.#escalated(step, this.#concerned(step))
    this.#undelivered = new Set(notification.alerts.map(({ labels }) => labels.fingerprint))
    if (notification.alerts.length === 0) {
      coordinator.deliveries.entry.drop(this)
      return true
    }
    const isDelivered = await coordinator.current.notify(notification, this)
    if (isDelivered && this.isCurrent(notification)) this.#undelivered = new Set()
    return isDelivered
  }

  /** Returns what the integrations of the step know of an alert, and what they are doing. */
  preview(step: Step, alert: Alert): readonly IntegrationPreview[] {
    return this.#sources.coordinator.deliveries.entry.preview(this.#escalated(step, [alert]), this)
  }

  /** Whether the receiver or its fallback has accepted a message in which the alert fires. What a rate limit still holds does not count. */
  hasPaged(step: Step, alert: Alert): boolean {
    const { coordinator, clock } = this.#sources
    const isPaged = ({ last, digestAt = 0 }: IntegrationPreview): boolean =>
      digestAt <= clock.now() && loggedStates(last, {})(alert.labels) === 'firing'
    return (
      this.preview(step, alert).some(isPaged) ||
      coordinator.deliveries.entry.knownToFallbacks(this.#addressedTo(step, [alert])).size > 0
    )
  }

  /** Ends all retries. */
  release(): void {
    const { coordinator, bus } = this.#sources
    this.#flushes++
    coordinator.deliveries.entry.release(this)
    bus.emit({ type: 'deliveries ended', groupKey: this.groupKey })
  }

  #addressedTo(step: Step, alerts: Iterable<Alert>): Notification {
    const { route, labels: groupLabels, nextFlush } = this.#group
    const now = this.#sources.clock.now()
    const flush = { groupKey: this.groupKey, groupLabels, now, untilNextFlush: nextFlush - now, flush: this.#flushes }
    return { ...notificationOf(route, { ...flush, alerts }), receiver: step.receiver }
  }

  /** Returns the due alerts, and those whose end the receiver may be owed. */
  #concerned(step: Step): readonly Alert[] {
    const alerts = [...this.#group.alerts]
    const known = this.#sources.coordinator.deliveries.entry.notifiedAsFiring({
      ...this.#addressedTo(step, []),
      alerts,
    })
    return alerts.filter(
      (alert) =>
        known.has(alert) || this.#due.has(alert.labels.fingerprint) || this.#undelivered.has(alert.labels.fingerprint),
    )
  }

  #escalated(step: Step, alerts: readonly Alert[]): Notification {
    const annotations = [
      [escalatedFromAnnotation, step.from],
      [escalatedAfterAnnotation, formatDuration(step.after)],
    ] as const
    const annotated = alerts.map((alert) => withAnnotations(alert, annotations))
    const withheld = alerts.map(({ labels }) => labels.fingerprint).filter((each) => !this.#due.has(each))
    const waitedFrom = this.#due.values().reduce((latest, since) => Math.max(latest, since), 0)
    return { ...this.#addressedTo(step, annotated), escalation: { from: step.from, withheld, waitedFrom } }
  }
}
