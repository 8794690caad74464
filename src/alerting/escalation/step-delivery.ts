// Sends the alerts of one group to the receiver of one step. The step is flushed like a group of its own, so the
// notification log, the turns of a cluster, fallbacks and rate limits apply as they always do.

import { withoutMarkup, withoutMentions } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { type DeliveryPath, directPath, keyOf } from '../../model/delivery-path.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { withMarks } from '../../model/marks.ts'
import { addressedTo, type Notification, noRepeats } from '../../model/notification.ts'
import { firingMessage } from '../delivery/delivery-status.ts'
import { isResolutionPending } from '../delivery/pending-resolutions.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { EscalationSources } from './escalation-sources.ts'
import type { GroupWaits } from './group-waits.ts'
import type { RouteReceiver } from './route-receiver.ts'
import type { Step } from './steps.ts'

/** The alerts that have reached a step, and are unanswered. */
type DueAlerts = ReadonlySet<Fingerprint>

export class StepDelivery {
  readonly #path: DeliveryPath
  readonly #group: Group
  readonly #waits: GroupWaits
  readonly #routeReceiver: RouteReceiver
  readonly #sources: EscalationSources
  #flushes = 0
  #due: DueAlerts = new Set()
  /**
   * The alerts of the last notification, until it is delivered. The receiver may already have them although the
   * notification log does not say so. `snapshot` therefore keeps them in the next notification.
   */
  #undelivered: ReadonlySet<Fingerprint> = new Set()

  constructor(
    {
      group,
      waits,
      routeReceiver,
    }: { readonly group: Group; readonly waits: GroupWaits; readonly routeReceiver: RouteReceiver },
    step: Step,
    sources: EscalationSources,
  ) {
    this.#path = { ...directPath(group.key), step: { from: step.from, id: step.id } }
    this.#group = group
    this.#waits = waits
    this.#routeReceiver = routeReceiver
    this.#sources = sources
  }

  /** Whether the notification comes from the latest flush of this step, and `release` has not been called since. */
  isCurrent({ flush }: Notification): boolean {
    return flush === this.#flushes
  }

  /** Whether the last notification has yet to be delivered. */
  get isUndelivered(): boolean {
    return this.#undelivered.size > 0
  }

  /** Whether an alert was due at the last flush of the step. */
  has({ labels }: Alert): boolean {
    return this.#due.has(labels.fingerprint)
  }

  /**
   * Whether the step has to be flushed before the group's next flush: further alerts are due, or a retry contains one
   * that is no longer due.
   */
  differsFrom(due: DueAlerts): boolean {
    return !due.isSubsetOf(this.#due) || (this.isUndelivered && due.size < this.#due.size)
  }

  /**
   * Replaces an undelivered notification if some of its due alerts have resolved, or are answered or suppressed. Those
   * alerts are then no longer due.
   */
  withdraw(step: Step, unanswered: ReadonlyMap<Fingerprint, Alert>): void {
    if (this.isUndelivered && !this.#due.isSubsetOf(unanswered))
      void this.flush(step, this.#due.intersection(unanswered), { mayRepeat: false })
  }

  /** Flushes the step, which notifies its receiver of any change. Resolves with true if nothing is left to deliver. */
  async flush(step: Step, due: DueAlerts, { mayRepeat }: { readonly mayRepeat: boolean }): Promise<boolean> {
    this.#due = due
    this.#flushes++
    const notification = { ...this.snapshot(step), ...(!mayRepeat && { repeatInterval: noRepeats }) }
    this.#undelivered = new Set(notification.alerts.map(({ labels }) => labels.fingerprint))
    if (notification.alerts.length === 0) {
      this.#sources.delivery.drop(this)
      return true
    }
    const isDelivered = await this.#sources.flushStep(notification, this)
    if (isDelivered && this.isCurrent(notification)) this.#undelivered = new Set()
    return isDelivered
  }

  /** Returns the integrations of the step's receiver or of whoever is on call, and of their fallbacks. */
  recipients(step: Step): readonly Recipient[] {
    return this.#sources.delivery.recipientsOf(this.#addressedTo(step, []))
  }

  /**
   * Returns the notification with the due alerts, and with those that the receiver may have as firing.
   * @param more alerts that count as due, too
   */
  snapshot(step: Step, more: readonly Fingerprint[] = []): Notification {
    const due = this.#due.union(new Set(more))
    const targets = this.recipients(step)
    const now = this.#sources.clock.now()
    const alerts = [...this.#group.alerts].filter((alert) => {
      if (due.has(alert.labels.fingerprint)) return true
      const pending = targets.filter((target) => isResolutionPending(target, alert, now))
      if (pending.length === 0) return this.#undelivered.has(alert.labels.fingerprint)
      // Leave out a firing alert that was only held for a digest and never sent. It is no longer due, so it must not
      // page the receiver now.
      return (
        isResolvedAt(alert, now) ||
        pending.some(({ deliveryStatusOf }) => firingMessage(deliveryStatusOf(alert.labels)))
      )
    })
    const request = this.#waits.wait.requests?.find((each) => each.step === step.id)
    const isMissed = this.#routeReceiver.hasMissed(alerts.filter(({ labels }) => due.has(labels.fingerprint)))
    const escalation = {
      from: step.from,
      after: step.after,
      by: request && withoutMarkup(request.author),
      note: request?.comment ? withoutMentions(request.comment) : undefined,
      isUnreached: isMissed,
    }
    return this.#addressedTo(
      step,
      alerts.map((alert) => withMarks(alert, { escalation })),
      due,
    )
  }

  /** Stops all retries. */
  release(): void {
    const { delivery, bus } = this.#sources
    this.#flushes++
    delivery.release(this)
    bus.emit({ type: 'deliveries ended', groupKey: keyOf(this.#path) })
  }

  #addressedTo({ receiver }: Step, alerts: readonly Alert[], due: DueAlerts = new Set()): Notification {
    const { route, key, labels, nextFlush } = this.#group
    const { acknowledgements, clock } = this.#sources
    const isNotDue = (alert: Alert, { fingerprint } = alert.labels): boolean =>
      !due.has(fingerprint) || isResolvedAt(alert, clock.now()) || acknowledgements.find(fingerprint) !== undefined
    const notDue = alerts.filter((alert) => isNotDue(alert)).map((alert) => alert.labels.fingerprint)
    const snapshot = snapshotOf({ route, key, labels, nextFlush, alerts }, clock.now(), this.#flushes)
    return { ...addressedTo(snapshot, { path: this.#path, receiver }), notDue }
  }
}
