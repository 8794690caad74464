// A group that reaches several destinations, such as two members of a rota, has a separate delivery to each.

import { idOf } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Notification } from '../../model/notification.ts'
import type { DeliveryLayer, GroupHandle } from './delivery-layer.ts'

export class DestinationHandles {
  readonly #next: DeliveryLayer
  readonly #bus: EventBus
  readonly #handles = new Map<GroupHandle, Map<string, { readonly groupKey: string }>>()

  constructor(next: DeliveryLayer, bus: EventBus) {
    this.#next = next
    this.#bus = bus
  }

  /** Returns a group's handles, by `idOf`. */
  of(group: GroupHandle): ReadonlyMap<string, GroupHandle> | undefined {
    return this.#handles.get(group)
  }

  /** Returns the handle for a notification's destination. */
  open(group: GroupHandle, notification: Notification): GroupHandle {
    const handles = this.#handles.getOrInsertComputed(group, () => new Map())
    return handles.getOrInsert(idOf(notification), { groupKey: notification.groupKey })
  }

  /** See `DeliveryLayer`. */
  drop(group: GroupHandle, except?: GroupHandle): void {
    for (const handle of this.#handles.get(group)?.values() ?? []) if (handle !== except) this.#next.drop(handle)
  }

  /** See `DeliveryLayer`. */
  release(group: GroupHandle): void {
    for (const handle of this.#handles.get(group)?.values() ?? []) {
      this.#next.release(handle)
      this.#bus.emit({ type: 'deliveries ended', groupKey: handle.groupKey })
    }
    this.#handles.delete(group)
  }
}
