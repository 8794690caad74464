// What Tocsin adds to the data of an entry in the notification log. Alertmanager's fields have no place for a notification that a rate limit has
// held, or that was too large for its message. The names must not change, because they are stored. The functions are pure.

import type { Alert } from '../../../model/alert.ts'
import type { DeliveryData } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'

/** Says that the last notification of a group went into a digest. */
export interface Hold {
  /** When that digest is due. */
  readonly dueAt: Instant
  /** Whether the group has opened an incident with a message of its own, which only another one closes. */
  readonly hasIncident: boolean
  /** When the integration had last accepted a message with the group's alerts. Undefined if it had not, or if that is not known. */
  readonly sentAt: Instant | undefined
}

export function holdIn(data: DeliveryData | undefined): Hold | undefined {
  const { tocsinDigestAt: dueAt, tocsinDigestOnly, tocsinSentAt: sentAt } = data ?? {}
  if (typeof dueAt !== 'number') return undefined
  return { dueAt, hasIncident: tocsinDigestOnly === undefined, sentAt: typeof sentAt === 'number' ? sentAt : undefined }
}

export function withHold(data: DeliveryData | undefined, { dueAt, hasIncident, sentAt }: Hold): DeliveryData {
  return {
    ...ownData(data),
    tocsinDigestAt: dueAt,
    ...(!hasIncident && { tocsinDigestOnly: 1 }),
    ...(sentAt && { tocsinSentAt: sentAt }),
  }
}

/** If the last message has left alerts out, returns the fingerprints of those that it had. There are fewer of them. */
export function includedIn(data: DeliveryData | undefined): ReadonlySet<string> | undefined {
  return typeof data?.tocsinIncluded === 'string' ? new Set(data.tocsinIncluded.split(' ')) : undefined
}

export function withIncluded(data: DeliveryData | undefined, alerts: Iterable<Alert>): DeliveryData {
  return { ...data, tocsinIncluded: Array.from(alerts, ({ labels }) => labels.fingerprint).join(' ') }
}

/** Returns only what the integration itself has stored. */
export function ownData(data: DeliveryData | undefined): DeliveryData | undefined {
  if (data?.tocsinDigestAt === undefined && data?.tocsinIncluded === undefined) return data
  const { tocsinDigestAt, tocsinDigestOnly, tocsinSentAt, tocsinIncluded, ...own } = data
  return own
}
