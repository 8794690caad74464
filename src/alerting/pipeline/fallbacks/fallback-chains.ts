// Which receivers stand in for which: the fallbacks of the configuration, and those of earlier ones that may still have open alerts. The latter are
// sent only resolutions.

import type { DeliveryPolicy, Fallback } from '../../../model/delivery-policy.ts'
import type { Notification } from '../../../model/notification.ts'
import { LastNotification } from '../../notification-log/last-notification.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { QueuedNotices } from '../outbox/queued-notices.ts'

export interface FallbackPair {
  readonly receiver: string
  readonly fallback: string
}

interface Sources extends Pick<DeliverySources, 'bus' | 'notificationLog'> {
  readonly queue: Pick<QueuedNotices, 'digestsOf'>
}

export class FallbackChains {
  readonly #sources: Sources
  readonly #former = new Map<string, readonly string[]>()
  #current: ReadonlyMap<string, Fallback> = new Map()

  constructor(sources: Sources) {
    this.#sources = sources
    // A former fallback can still get firing alerts, if a person sends its dead letter again. It is then owed their resolutions.
    sources.bus.on('notification sent', ({ notification }) => {
      if (notification.fallbackFor !== undefined) this.#noteFormer(pairsLeadingTo(notification))
    })
  }

  /** The fallbacks of the configuration, by receiver. */
  get current(): ReadonlyMap<string, Fallback> {
    return this.#current
  }

  /** Takes over the fallbacks of a configuration. @param used those that may be owed resolutions */
  configure(policies: readonly DeliveryPolicy[], used: readonly FallbackPair[]): void {
    this.#current = new Map(policies.flatMap(({ name, fallback }) => (fallback ? [[name, fallback]] : [])))
    this.#former.clear()
    this.#noteFormer(used)
  }

  /** Yields the fallbacks that may have open alerts, once for each group. */
  *open(): Generator<FallbackPair> {
    const { notificationLog, queue } = this.#sources
    for (const entry of notificationLog.entries()) {
      const last = new LastNotification(entry)
      // A digest that waits may still call an alert firing.
      if (last.has('firing') || queue.digestsOf({ receiver: entry.receiver }).length > 0)
        yield* pairsLeadingTo({ receiver: entry.receiver, failed: last.origin.failed })
    }
  }

  /** Returns the former fallbacks of a notification's receiver. Those that the notification has passed already are left out, which prevents a cycle. */
  formerOf({ receiver, failed }: Notification): readonly string[] {
    return this.#former.get(receiver)?.filter((name) => !failed?.includes(name)) ?? []
  }

  /** Returns the fallback of a notification's receiver, followed by its former ones. */
  allOf(notification: Notification): readonly string[] {
    const current = this.#current.get(notification.receiver)
    return [...(current ? [current.receiver] : []), ...this.formerOf(notification)]
  }

  #noteFormer(pairs: readonly FallbackPair[]): void {
    for (const { receiver, fallback } of pairs) {
      const known = this.#former.get(receiver) ?? []
      if (this.#current.get(receiver)?.receiver !== fallback && !known.includes(fallback))
        this.#former.set(receiver, [...known, fallback])
    }
  }
}

/** Returns each receiver on the way to a fallback, with the one after it. The resolutions later take the same way. */
function pairsLeadingTo({
  receiver: last,
  failed = [],
}: Pick<Notification, 'receiver' | 'failed'>): readonly FallbackPair[] {
  return failed.map((receiver, index) => ({ receiver, fallback: failed[index + 1] ?? last }))
}
