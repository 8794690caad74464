// When an entry of the notification log expires. The functions are pure.
//
// As in Alertmanager (nflog/nflog.go, Log), an entry expires after two repeat intervals, because each repeat writes it
// again. Some entries are needed without being repeated. These last for `--data.retention`, and are renewed while their
// group fires.

import { type DeliveryPath, isFromOutbox, isIndirect } from '../../model/delivery-path.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'

/** What an entry is used for. */
export interface EntryUse {
  /** A step, a fallback and the member of a rota get no repeats once they are not needed. */
  readonly path: DeliveryPath
  /** Whether its receiver has `acknowledge_links`. The page of a link reads the entry. */
  readonly hasLinks: boolean
  readonly notifyResolvedWhenMuted: boolean
}

/**
 * Whether an entry may be needed long after the last repeat: to send a resolved notification, or to show the page of a
 * link.
 */
export function outlastsRepeats({ path, hasLinks, notifyResolvedWhenMuted }: EntryUse): boolean {
  return isFromOutbox(path) || isIndirect(path) || hasLinks || notifyResolvedWhenMuted
}

/** A new entry. */
interface NewEntry {
  readonly at: Instant
  /** Undefined if the entry outlasts repeats. */
  readonly repeatInterval: Duration | undefined
  readonly isFiring: boolean
  /** When the entry that it replaces would have expired. */
  readonly replacesUntil: Instant | undefined
}

/**
 * Returns when a new entry expires. An entry in which nothing fires lasts at least as long as the one that it replaces.
 * Otherwise, an instance that was away could bring the older one back.
 */
export function expiryOf({ at, repeatInterval, isFiring, replacesUntil = 0 }: NewEntry, retention: Duration): Instant {
  const lifetime = Math.min(2 * (repeatInterval ?? retention), retention)
  return Math.max(at + lifetime, isFiring ? 0 : replacesUntil)
}
