// The entries of the notification log, their keys, and their format on disk.

import type { IntegrationRef } from '../../model/integration-name.ts'
import type { DeliveryData } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { RowFormat } from '../../platform/storage/row-segments.ts'

/** What one integration was last notified of for one group. */
export interface LogEntry {
  readonly key: string
  readonly groupKey: string
  readonly receiver: string
  /** The name of the integration's type: webhook, email, … */
  readonly integration: string
  /** The position of the integration among the receiver's integrations with the same name, from 0. */
  readonly index: number
  /** When the integration accepted the notification. */
  readonly at: Instant
  /** When the group was flushed for it. Undefined for the entries of other instances, and after a restart. */
  readonly flushedAt?: Instant
  readonly expiresAt: Instant
  /**
   * The alerts that the notification listed as firing. Each alert is identified by its fingerprint. Entries that were
   * imported from Alertmanager have Alertmanager's hash of the alert instead.
   */
  readonly firing: readonly string[]
  /** The alerts that the notification listed as resolved, identified in the same way. */
  readonly resolved: readonly string[]
  /**
   * The fingerprints of those alerts in `firing` whose resolution the integration may have received since, in an
   * attempt that is under way or had no clear outcome. It is stored, but not shared with other instances.
   */
  readonly maybeResolved?: readonly string[] | undefined
  /**
   * Data that the integration needs for its next notification of the group, such as the id of a message. Alertmanager
   * calls it receiver_data.
   */
  readonly data?: DeliveryData
  /**
   * The time that the other instances of a cluster receive instead of `at`. They keep the entry with the latest time,
   * and this entry or an earlier one came from an instance whose clock is ahead. Undefined otherwise, and after a
   * restart.
   */
  readonly version?: Instant
  /**
   * When the entry was received from another instance of the cluster. Undefined for this instance's own entries, and
   * after a restart.
   */
  readonly receivedAt?: Instant
  /**
   * For a received entry: the `firing` of the entry that it has replaced. The sender may not have known all of these
   * alerts. Undefined if that entry was read from the disk, because others may have followed it during the downtime.
   */
  readonly replacedFiring?: readonly string[]
  /** The name of the instance that has notified. Undefined if that was an Alertmanager, and after a restart. */
  readonly sender?: string
  /**
   * Encoded fields of Alertmanager that Tocsin does not use, such as `muted_alerts`. They are passed on to the other
   * instances.
   */
  readonly unknown?: Buffer
}

/** Returns the time by which the instances of a cluster decide which of two entries is newer. */
export function entryVersion({ at, version }: LogEntry): Instant {
  return Math.max(at, version ?? at)
}

/**
 * Returns the key of the entry for a group and an integration, in the format of Alertmanager's stateKey
 * (nflog/nflog.go).
 */
export function entryKey(groupKey: string, { receiver, name, index }: IntegrationRef): string {
  return `${groupKey}:${receiver}/${name}/${index}`
}

/** Returns the part of an entry's key that identifies the integration. */
export function integrationIn(key: string): string {
  return key.slice(key.lastIndexOf('}:') + 2)
}

/**
 * The format of entries on disk. The field names that `encode` writes must not change when a field of LogEntry is
 * renamed, because newer versions of Tocsin read the entries of older ones.
 */
export const entryFormat: RowFormat<LogEntry> = {
  keyOf: ({ key }) => key,
  // Sixteen fingerprints take about as much space as the rest of an entry.
  lengthOf: ({ firing, resolved }) => 1 + Math.floor((firing.length + resolved.length) / 16),
  encode: (entry) => ({ ...storedFields(entry), ...(entry.unknown && { unknown: entry.unknown.toString('base64') }) }),
  decode: (value) => {
    const { key, groupKey, receiver, integration, index, at, expiresAt, firing, resolved, maybeResolved } =
      value as LogEntry
    if (![key, groupKey, receiver, integration].every((text) => typeof text === 'string')) return undefined
    if (![index, at, expiresAt].every(Number.isFinite)) return undefined
    if (![firing, resolved, maybeResolved ?? []].every(isListOfTexts)) return undefined
    // `data` is not validated, because only the integration that created it knows its format.
    const entry = storedFields(value as LogEntry)
    const { unknown } = value as { readonly unknown?: unknown }
    return typeof unknown === 'string' ? { ...entry, unknown: Buffer.from(unknown, 'base64') } : entry
  },
}

function isListOfTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}

function storedFields(entry: LogEntry) {
  const { key, groupKey, receiver, integration, index, at, expiresAt, firing, resolved, maybeResolved, data } = entry
  return {
    key,
    groupKey,
    receiver,
    integration,
    index,
    at,
    expiresAt,
    firing,
    resolved,
    ...(maybeResolved && { maybeResolved }),
    ...(data && { data }),
  }
}
