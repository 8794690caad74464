// Sends the notifications for a rota to the member that is on call. To the rest of the delivery, a member is an
// ordinary receiver, so the notification log, rate limits and fallbacks are the member's own. `IncidentCloser` closes
// the incident of a member who has gone off call.

import type { Alert } from '../../../model/alert.ts'
import { type Destination, idOf, isFromOutbox } from '../../../model/delivery-path.ts'
import { addressedTo, type Notification, namedReceiver } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { RotaStore } from '../../rotas/rota-store.ts'
import type { DeliveryLayer, GroupHandle } from '../delivery-layer.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { DestinationHandles } from '../destination-handles.ts'
import type { DestinationStatus, Fallbacks } from '../fallbacks/fallbacks.ts'
import { isResolutionPending } from '../pending-resolutions.ts'
import type { Recipient } from '../retries/delivery-loops.ts'

export interface RotaDeliveryOptions extends Pick<DeliverySources, 'bus' | 'notificationLog'> {
  readonly rotas: Pick<RotaStore, 'dutyAt'>
  readonly fallbacks: Fallbacks
}

/** A notification for a receiver that is no rota passes unchanged to `Fallbacks`. */
export class RotaDelivery implements DeliveryLayer {
  readonly #options: RotaDeliveryOptions
  readonly #members: DestinationHandles

  constructor(options: RotaDeliveryOptions) {
    this.#options = options
    this.#members = new DestinationHandles(options.fallbacks, options.bus)
  }

  /** Returns the notification as it goes to whoever is on call at its time. */
  toOnCall(notification: Notification): Notification {
    const { rotas, notificationLog } = this.#options
    const { path, receiver: name, now } = notification
    const { receiver } = rotas.dutyAt(name, now) ?? {}
    if (receiver === undefined) return notification
    // The key of a notice names its receiver already.
    if (isFromOutbox(path)) return { ...notification, receiver }
    // Before version 0.5, keys did not name the member. An incident from then keeps its key, so that the upgrade pages
    // no one again.
    const member = notificationLog.isOpen({ path: { ...path, rota: { name } }, receiver }) ? undefined : receiver
    return addressedTo(notification, { path: { ...path, rota: { name, member } }, receiver })
  }

  notify(notification: Notification, group: GroupHandle): Promise<boolean> {
    const { fallbacks } = this.#options
    const current = this.toOnCall(notification)
    if (current === notification && !this.#members.of(group)) return fallbacks.notify(notification, group)
    const handle = current === notification ? group : this.#members.open(group, current)
    // A retry for the day shift must not page it after the night shift has come on call.
    if (handle !== group) fallbacks.drop(group)
    this.#members.drop(group, handle)
    return fallbacks.notify(current, handle)
  }

  /** Returns whoever is on call, followed by that receiver's fallbacks. See `Fallbacks.destinationsOf`. */
  destinationsOf(notification: Notification, group?: GroupHandle): readonly DestinationStatus[] {
    return this.#options.fallbacks.destinationsOf(...this.#onCall(notification, group))
  }

  /** Returns the integrations of whoever is on call, without those of the fallbacks. */
  targetsOf(notification: Notification, group?: GroupHandle): readonly Recipient[] {
    return this.#options.fallbacks.targetsOf(...this.#onCall(notification, group))
  }

  /** Returns where a notification may go now: to whoever is on call, and to the current fallbacks of that receiver. */
  inUse(notification: Notification): readonly Destination[] {
    return this.#options.fallbacks.chainOf(this.toOnCall(notification))
  }

  /** Returns the integrations of `destinationsOf`, except for fallbacks that a reload or a handover has replaced. */
  recipientsOf(notification: Notification, group?: GroupHandle): readonly Recipient[] {
    return this.destinationsOf(notification, group).flatMap(({ targets, isRetired }) => (isRetired ? [] : targets))
  }

  /** Returns the alerts of a notification that any of its recipients has as firing. */
  openAlerts(notification: Notification): ReadonlySet<Alert> {
    const recipients = this.recipientsOf(notification)
    const { alerts, now } = notification
    return new Set(alerts.filter((alert) => recipients.some((each) => isResolutionPending(each, alert, now))))
  }

  /** Returns when the notification's member has come on call. Undefined for a plain receiver or a fallback. */
  dutyStartOf(notification: Notification): Instant | undefined {
    const { path, receiver, now } = notification
    const duty = path.fallbacks.length === 0 ? this.#options.rotas.dutyAt(namedReceiver(notification), now) : undefined
    return path.rota === undefined || receiver === duty?.receiver ? duty?.startsAt : undefined
  }

  drop(group: GroupHandle): void {
    this.#options.fallbacks.drop(group)
    this.#members.drop(group)
  }

  release(group: GroupHandle): void {
    this.#options.fallbacks.release(group)
    this.#members.release(group)
  }

  /** Returns the notification for whoever is on call, and the group's handle for that receiver. */
  #onCall(notification: Notification, group: GroupHandle | undefined): [Notification, GroupHandle | undefined] {
    const current = this.toOnCall(notification)
    return [current, current === notification ? group : group && this.#members.of(group)?.get(idOf(current))]
  }
}
