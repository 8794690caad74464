// Tracks the fallbacks of each receiver. The current fallback is the one in the configuration. A "former" fallback comes from an earlier
// configuration or an earlier shift, and may still have alerts as firing. A former fallback is sent only resolutions.

import type { DeliveryPolicy, Fallback } from '../../../model/delivery-policy.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Way } from '../../../model/way.ts'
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
    // A former fallback can still get firing alerts, if a person sends its dead letter again. Remember that fallback, so that it gets the resolutions too.
    sources.bus.on('notification sent', ({ notification }) => {
      if (notification.way.fallbacks.length > 0) this.#noteFormer(pairsLeadingTo(notification))
    })
  }

  /** The fallbacks of the configuration, by receiver. */
  get current(): ReadonlyMap<string, Fallback> {
    return this.#current
  }

  /**
   * Replaces the fallbacks with those of a new configuration.
   * @param used the fallbacks that may be owed resolutions. Those that the new configuration lacks become former fallbacks.
   */
  configure(policies: readonly DeliveryPolicy[], used: readonly FallbackPair[]): void {
    this.#current = new Map(policies.flatMap(({ name, fallback }) => (fallback ? [[name, fallback]] : [])))
    this.#former.clear()
    this.#noteFormer(used)
  }

  /** Yields the fallbacks that may have alerts as firing, each with its receiver. A pair is repeated for each log entry that involves it. */
  *open(): Generator<FallbackPair> {
    const { notificationLog, queue } = this.#sources
    for (const entry of notificationLog.entries()) {
      const last = new LastNotification(entry)
      // A waiting digest counts too, because it may yet send an alert as firing.
      if (last.has('firing') || queue.digestsOf({ receiver: entry.receiver }).length > 0)
        yield* pairsLeadingTo({ receiver: entry.receiver, way: last.way })
    }
  }

  /** Returns the former fallbacks of a notification's receiver. To prevent a cycle, leaves out the receivers in the notification's `failed` list. */
  formerOf({ receiver, way }: Notification): readonly string[] {
    return this.#former.get(receiver)?.filter((name) => !hasFailed(way, name)) ?? []
  }

  /** Returns the current fallback of a notification's receiver. A fallback that is a rota can lead back to a receiver that has failed, which is skipped. */
  currentOf({ receiver, way }: Notification): Fallback | undefined {
    const fallback = this.#current.get(receiver)
    return fallback && fallback.receiver !== receiver && !hasFailed(way, fallback.receiver) ? fallback : undefined
  }

  /** Returns the current fallback of a notification's receiver, followed by the receiver's former fallbacks. */
  allOf(notification: Notification): readonly string[] {
    const current = this.currentOf(notification)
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

/** Returns the chain that led to a fallback, as pairs: `failed` [a, b] and `receiver` c give a → b and b → c. Resolutions later follow the same chain. */
function pairsLeadingTo({
  receiver: last,
  way: { fallbacks },
}: Pick<Notification, 'receiver' | 'way'>): readonly FallbackPair[] {
  return fallbacks.map(({ failed }, index) => ({ receiver: failed, fallback: fallbacks[index + 1]?.failed ?? last }))
}

function hasFailed({ fallbacks }: Way, receiver: string): boolean {
  return fallbacks.some(({ failed }) => failed === receiver)
}
