// What Tocsin adds to the data of an entry in the notification log. Alertmanager's fields have no place for a notification that a rate limit has
// held, that was too large for its message, or whose ends were not sent. The names must not change, because they are stored. The functions are pure.

import type { Alert } from '../../../model/alert.ts'
import type { DeliveryData } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LogEntry } from '../../notification-log/log-entry.ts'

/** Says that the last notification of a group went into a digest. */
export interface Hold {
  /** When that digest is due. */
  readonly dueAt: Instant
  /** Whether the group has opened an incident with a message of its own, which only another one closes. */
  readonly hasIncident: boolean
  /** When the integration had last accepted a message with the group's alerts. Undefined if it had not, or if that is not known. */
  readonly sentAt: Instant | undefined
  /** Whether the digest has left out all firing alerts of the group. The message at `sentAt` is then still the last one. */
  readonly isDropped?: boolean
}

export function holdIn(data: DeliveryData | undefined): Hold | undefined {
  const { tocsinDigestAt: dueAt, tocsinDigestOnly, tocsinSentAt: sentAt, tocsinDropped } = data ?? {}
  if (typeof dueAt !== 'number') return undefined
  return {
    dueAt,
    hasIncident: tocsinDigestOnly === undefined,
    sentAt: typeof sentAt === 'number' ? sentAt : undefined,
    isDropped: tocsinDropped !== undefined,
  }
}

export function withHold(
  data: DeliveryData | undefined,
  { dueAt, hasIncident, sentAt, isDropped }: Hold,
): DeliveryData {
  return {
    ...ownData(data),
    tocsinDigestAt: dueAt,
    ...(!hasIncident && { tocsinDigestOnly: 1 }),
    ...(sentAt && { tocsinSentAt: sentAt }),
    ...(isDropped && { tocsinDropped: 1 }),
  }
}

/** Sets `Hold.isDropped` if a digest leaves out all firing alerts of an entry. Otherwise, returns the same object. */
export function markIfDropped<Entry extends Pick<LogEntry, 'firing' | 'data'>>(
  entry: Entry,
  isLeftOut: (identity: string) => boolean,
): Entry {
  const { firing, data } = entry
  const hold = holdIn(data)
  if (hold?.sentAt === undefined || hold.isDropped || firing.length === 0 || !firing.every(isLeftOut)) return entry
  return { ...entry, data: withHold(data, { ...hold, isDropped: true }) }
}

/**
 * The fields that name those alerts of an entry which its message had. Each is present only if the message lacked some.
 * `tocsinIncluded`: the message had no room for all alerts. `tocsinEnds`: it had no `send_resolved`, or an earlier message had some of the ends.
 */
type AlertList = 'tocsinIncluded' | 'tocsinEnds'

export function fingerprintsIn(data: DeliveryData | undefined, list: AlertList): ReadonlySet<string> | undefined {
  const text = data?.[list]
  return typeof text === 'string' ? new Set(text.split(' ')) : undefined
}

export function withFingerprints(
  data: DeliveryData | undefined,
  list: AlertList,
  alerts: Iterable<Alert>,
): DeliveryData {
  return { ...data, [list]: Array.from(alerts, ({ labels }) => labels.fingerprint).join(' ') }
}

/** Returns only what the integration itself has stored. */
export function ownData(data: DeliveryData | undefined): DeliveryData | undefined {
  return data && Object.fromEntries(Object.entries(data).filter(([name]) => !name.startsWith('tocsin')))
}
