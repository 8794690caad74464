// Sends the notifications for a rota to the member that is on call. To the rest of the delivery, a member is an ordinary receiver, so the notification
// log, rate limits and fallbacks are the member's own. A former member is sent only the resolved notification.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { addressedTo, type Notification, namedReceiver } from '../../../model/notification.ts'
import { membersOf } from '../../../model/rota.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { fallbackFor, isFromOutbox } from '../../../model/way.ts'
import { LastNotification } from '../../notification-log/last-notification.ts'
import type { RotaStore } from '../../rotas/rota-store.ts'
import type { GroupHandle, Recipient } from '../delivery/delivery-loops.ts'
import { isOwedResolution } from '../delivery/owed-resolutions.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { Address, Fallbacks } from '../fallbacks/fallbacks.ts'

export interface RotaDeliveryOptions extends Pick<DeliverySources, 'bus' | 'notificationLog'> {
  readonly rotas: Pick<RotaStore, 'all' | 'dutyAt' | 'resolve' | 'replacementsIn'>
  readonly fallbacks: Fallbacks
}

/** Wraps `Fallbacks`, and adds rotas to its methods. A notification for any other receiver passes unchanged. */
export class RotaDelivery {
  readonly #options: RotaDeliveryOptions
  /** For each group of a rota, the handles under which it is delivered to the members. */
  readonly #handles = new Map<GroupHandle, Map<string, { readonly groupKey: string }>>()
  /** By rota: its members, and those of earlier configurations that may still have alerts as firing. */
  #members: ReadonlyMap<string, readonly string[]> = new Map()
  /** By rota: its members in the configuration. */
  #configured: readonly (readonly [rota: string, member: string])[] = []

  constructor(options: RotaDeliveryOptions) {
    this.#options = options
  }

  /** Returns the members that may be owed resolutions. They stay in use even if a new configuration drops them. */
  used(): readonly string[] {
    return this.#usedPairs().map(([, member]) => member)
  }

  /** Call this when `rotas` has those of a new configuration. */
  configure(): void {
    const used = this.#usedPairs()
    this.#configured = [...this.#options.rotas.all].flatMap(([name, rota]) =>
      membersOf(rota).map((member) => [name, member] as const),
    )
    const byRota = Map.groupBy([...this.#configured, ...used], ([rota]) => rota)
    this.#members = new Map(Array.from(byRota, ([rota, pairs]) => [rota, [...new Set(pairs.map(([, name]) => name))]]))
  }

  /** Returns the notification as it goes to whoever is on call at its time. */
  toOnCall(notification: Notification): Notification {
    const duty = this.#options.rotas.dutyAt(notification.receiver, notification.now)
    return duty === undefined ? notification : toMember(notification, duty.receiver)
  }

  notify(notification: Notification, group: GroupHandle): Promise<boolean> {
    const { fallbacks } = this.#options
    if (!this.#members.has(notification.receiver)) return fallbacks.notify(notification, group)
    const current = this.toOnCall(notification)
    const handle = current === notification ? group : this.#handleFor(current, group)
    // What still waits for a former member is outdated. This flush hands over again the resolutions that are still true.
    for (const other of [group, ...this.#handlesOf(group)]) if (other !== handle) fallbacks.drop(other)
    const hasResolved = notification.alerts.some((alert) => isResolvedAt(alert, notification.now))
    const results = [
      fallbacks.notify(current, handle),
      ...(hasResolved ? this.#toFormer(notification) : []).flatMap((former) =>
        fallbacks.sendResolutions(former, this.#handleFor(former, group)),
      ),
    ]
    return Promise.all(results).then((all) => all.every(Boolean))
  }

  /** Returns the addresses of whoever is on call and of that receiver's fallbacks. See `Fallbacks.addressesOf`. */
  addressesOf(notification: Notification, group?: GroupHandle): readonly Address[] {
    const current = this.toOnCall(notification)
    const handle = current === notification ? group : group && this.#handles.get(group)?.get(current.receiver)
    return this.#options.fallbacks.addressesOf(current, handle)
  }

  /** Returns all integrations that may have got a group's alerts: those of `addressesOf`, and those of former members and their fallbacks. */
  recipientsOf(notification: Notification): readonly Recipient[] {
    const former = this.#toFormer(notification).flatMap((each) => this.#options.fallbacks.addressesOf(each))
    return [
      ...this.addressesOf(notification).flatMap(({ targets }) => targets),
      ...former.flatMap(({ targets }) => targets.map((target) => ({ ...target, isOffCall: true }))),
    ]
  }

  /** Returns the alerts of a notification whose resolution is owed to any of its recipients. */
  openAlerts(notification: Notification): ReadonlySet<Alert> {
    const recipients = this.recipientsOf(notification)
    const { alerts, now } = notification
    return new Set(alerts.filter((alert) => recipients.some((each) => isOwedResolution(each, alert, now))))
  }

  /** Returns when the member that a notification goes to has come on call. Undefined for any other receiver, including a fallback. */
  dutyStartOf(notification: Notification): Instant | undefined {
    const { way, receiver, now } = notification
    const duty = way.fallbacks.length === 0 ? this.#options.rotas.dutyAt(namedReceiver(notification), now) : undefined
    return way.rota === undefined || receiver === duty?.receiver ? duty?.startsAt : undefined
  }

  drop(group: GroupHandle): void {
    for (const handle of [group, ...this.#handlesOf(group)]) this.#options.fallbacks.drop(handle)
  }

  release(group: GroupHandle): void {
    const { fallbacks, bus } = this.#options
    fallbacks.release(group)
    for (const handle of this.#handlesOf(group)) {
      fallbacks.release(handle)
      bus.emit({ type: 'deliveries ended', groupKey: handle.groupKey })
    }
    this.#handles.delete(group)
  }

  /** Returns the notification as it goes to each member that is not on call. Most of them have nothing open, and are sent nothing. */
  #toFormer(notification: Notification): readonly Notification[] {
    const { receiver, now } = notification
    const { rotas } = this.#options
    const known = this.#members.get(receiver)
    if (known === undefined) return []
    const onCall = rotas.resolve(receiver, now)
    return [...new Set([...known, ...rotas.replacementsIn(receiver)])].flatMap((member) =>
      member === onCall ? [] : { ...toMember(notification, member), isOffCall: true },
    )
  }

  #handlesOf(group: GroupHandle): Iterable<{ readonly groupKey: string }> {
    return this.#handles.get(group)?.values() ?? []
  }

  #handleFor({ receiver, groupKey }: Notification, group: GroupHandle): GroupHandle {
    const handles = this.#handles.get(group) ?? new Map()
    this.#handles.set(group, handles)
    if (!handles.has(receiver)) handles.set(receiver, { groupKey })
    return handles.get(receiver)
  }

  /** The configured members count too, because an attempt that is under way has no entry in the log yet. */
  #usedPairs(): readonly (readonly [rota: string, member: string])[] {
    const pairs = [...this.#configured]
    for (const entry of this.#options.notificationLog.entries()) {
      const last = new LastNotification(entry)
      const { way } = last
      if (way.rota !== undefined && (last.has('firing') || last.hold))
        pairs.push([way.rota.name, fallbackFor(way) ?? entry.receiver])
    }
    return pairs
  }
}

/** Addresses a notification for a rota to one of its members. The key of a notice names its receiver already. */
function toMember(notification: Notification, member: string): Notification {
  const { way, receiver: name } = notification
  return addressedTo(notification, { way: isFromOutbox(way) ? way : { ...way, rota: { name } }, receiver: member })
}
