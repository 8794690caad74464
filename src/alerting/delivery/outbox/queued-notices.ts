// Groups the records of the outbox into notices. Every instance of a cluster has all the records.

import { hash } from 'node:crypto'
import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Notice } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { RecordCollection, RecordWrite } from '../../../platform/records/record-collection.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { type Envelope, type OutboxEntry, outboxFormat, partKey } from './outbox-entry.ts'

/** How many records are changed before the code waits for the disk. The wait lets the event loop do other work. */
const batchSize = 200

/**
 * A digest with more alerts than this is split into several notices, because sorting and comparing the alerts of a
 * notice blocks the event loop.
 */
const maxAlerts = 1000

/** An entry with the key of its record. */
export interface QueuedEntry extends OutboxEntry {
  readonly key: string
}

/**
 * A notice that is not delivered yet. The object stays the same until the notice has no entries left, so it can serve
 * as a `GroupHandle`.
 */
export interface QueuedNotice {
  readonly envelope: Envelope
  /** The entries, by the fingerprints of their alerts. An alert has one entry for each group that held it. */
  readonly entries: ReadonlyMap<string, readonly QueuedEntry[]>
}

export interface QueuedNoticesOptions extends Pick<DeliverySources, 'records' | 'retention'> {
  /** Called when any instance has added, replaced or removed an entry of a notice. */
  readonly onChange: (notice: QueuedNotice) => void
}

export class QueuedNotices {
  readonly #options: QueuedNoticesOptions
  readonly #records: RecordCollection<OutboxEntry>
  /** All notices, by their group keys. */
  readonly #notices = new Map<string, QueuedNotice & { readonly entries: Map<string, readonly QueuedEntry[]> }>()
  /** Those notices that are digests, by their receivers. */
  readonly #digests = new Map<string, Set<QueuedNotice>>()

  constructor(options: QueuedNoticesOptions) {
    this.#options = options
    this.#records = options.records.collection(outboxFormat)
    for (const [key, entry] of this.#records.entries()) this.#added({ ...entry, key })
    this.#records.subscribe(({ key, value, previous }) => {
      if (value !== undefined) options.onChange(this.#added({ ...value, key }))
      else if (previous !== undefined) this.#removed({ ...previous, key })
    })
  }

  all(): Iterable<QueuedNotice> {
    return this.#notices.values()
  }

  get(groupKey: string): QueuedNotice | undefined {
    return this.#notices.get(groupKey)
  }

  /** Returns the entries of the notices to a receiver that have one of its topics. */
  about({ receiver, topics = [] }: Pick<Notice, 'receiver' | 'topics'>): readonly QueuedEntry[] {
    const wanted = new Set(topics)
    const notices = wanted.size === 0 ? [] : [...this.#notices.values()]
    return notices
      .filter(({ envelope }) => envelope.receiver === receiver && envelope.digestOf === undefined)
      .flatMap(({ entries }) => [...entries.values()].flat())
      .filter((entry) => entry.topics?.some((topic) => wanted.has(topic)))
  }

  /**
   * Returns the digest without the alerts that have left the queue since the digest was flushed. If the whole digest
   * has left the queue, it is returned unchanged.
   */
  stillQueued(digest: Notification): Notification {
    const entries = digest.path.kind === 'digest' ? this.get(digest.groupKey)?.entries : undefined
    if (entries === undefined) return digest
    // The first alert is the summary.
    const alerts = digest.alerts.filter(({ labels }, index) => index === 0 || entries.has(labels.fingerprint))
    return { ...digest, alerts }
  }

  /**
   * Returns the digests of an integration, or of all integrations of a receiver. They are sorted by key, which begins
   * with the time at which they are due.
   */
  digestsOf({
    receiver,
    name,
    index,
  }: Pick<IntegrationRef, 'receiver'> & Partial<IntegrationRef>): readonly QueuedNotice[] {
    return [...(this.#digests.get(receiver) ?? [])]
      .filter(
        ({ envelope: { digestOf } }) => name === undefined || (digestOf?.name === name && digestOf.index === index),
      )
      .sort((one, other) => (one.envelope.groupKey < other.envelope.groupKey ? -1 : 1))
  }

  receiversOfDigests(): Iterable<string> {
    return this.#digests.keys()
  }

  /**
   * Adds entries, or replaces their earlier versions. Resolves with true when they are on disk, and with false if the
   * write has failed.
   */
  add(entries: readonly OutboxEntry[]): Promise<boolean> {
    return inBatches(entries, (given) => {
      const entry = { ...given, envelope: this.#findRoom(given.envelope, given.alert) }
      // The record outlasts the last attempt by one retention period, so that an undelivered notice is still reported
      // after a downtime.
      return this.#records.set(keyOf(entry), entry, { expiresAt: entry.envelope.dueAt + 2 * this.#options.retention })
    })
  }

  /** Removes entries. An entry that `add` has replaced since the caller read it stays in the queue. */
  remove(entries: readonly QueuedEntry[]): Promise<boolean> {
    return inBatches(entries, async (entry) => {
      if (!this.get(entry.envelope.groupKey)?.entries.get(entry.alert.labels.fingerprint)?.includes(entry))
        return undefined
      // Update the notice here, because the collection does not call its subscribers when an expired record is deleted.
      this.#removed(entry)
      return this.#records.delete(entry.key)
    })
  }

  /**
   * A large digest is split into several notices. Returns the envelope of the first notice that already has the alert,
   * or has room for it.
   */
  #findRoom(envelope: Envelope, { labels }: Alert): Envelope {
    for (let number = 1; ; number++) {
      const groupKey = partKey(envelope.groupKey, number)
      const notice = this.#notices.get(groupKey)
      if (notice === undefined) return { ...envelope, groupKey }
      if (notice.entries.size < maxAlerts || notice.entries.has(labels.fingerprint)) return notice.envelope
    }
  }

  #added(entry: QueuedEntry): QueuedNotice {
    const { envelope, alert } = entry
    const notice = this.#notices.getOrInsertComputed(envelope.groupKey, () => ({ envelope, entries: new Map() }))
    if (envelope.digestOf !== undefined) this.#digests.getOrInsert(envelope.receiver, new Set()).add(notice)
    notice.entries.set(alert.labels.fingerprint, [...othersIn(notice, entry), entry])
    return notice
  }

  #removed(entry: QueuedEntry): void {
    const { envelope, alert } = entry
    const notice = this.#notices.get(envelope.groupKey)
    if (notice === undefined) return
    const others = othersIn(notice, entry)
    if (others.length === (notice.entries.get(alert.labels.fingerprint)?.length ?? 0)) return
    if (others.length > 0) notice.entries.set(alert.labels.fingerprint, others)
    else notice.entries.delete(alert.labels.fingerprint)
    if (notice.entries.size === 0) {
      this.#notices.delete(envelope.groupKey)
      const digests = this.#digests.get(envelope.receiver)
      if (digests?.delete(notice) && digests.size === 0) this.#digests.delete(envelope.receiver)
    }
    this.#options.onChange(notice)
  }
}

function othersIn({ entries }: QueuedNotice, { key, alert }: QueuedEntry): readonly QueuedEntry[] {
  return (entries.get(alert.labels.fingerprint) ?? []).filter((other) => other.key !== key)
}

function keyOf({ envelope, alert, source }: OutboxEntry): string {
  return `${envelope.groupKey}/${alert.labels.fingerprint}${source ? `/${hash('sha256', source.groupKey).slice(0, 12)}` : ''}`
}

/** Resolves with whether all writes have succeeded. */
async function inBatches<Entry>(entries: readonly Entry[], write: (entry: Entry) => RecordWrite): Promise<boolean> {
  let isWritten = true
  for (let start = 0; start < entries.length; start += batchSize) {
    const errors = await Promise.all(entries.slice(start, start + batchSize).map(write))
    isWritten &&= errors.every((error) => error === undefined)
  }
  return isWritten
}
