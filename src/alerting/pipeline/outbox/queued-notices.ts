// The records of the outbox, put together into notices. All members of a cluster have all of them.

import { hash } from 'node:crypto'
import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Notification } from '../../../model/notification.ts'
import type { RecordCollection, RecordWrite } from '../../../platform/records/record-collection.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { type Envelope, type OutboxEntry, outboxFormat, partKey } from './outbox-entry.ts'

/** How many records are changed before the disk is awaited, which lets the event loop serve others. */
const batchSize = 200

/** A digest with more alerts is split into several notices, because each one is sorted and compared in one turn of the event loop. */
const maxAlerts = 1000

/** An entry with the key of its record. */
export interface QueuedEntry extends OutboxEntry {
  readonly key: string
}

/** A notice that is not delivered yet. It is the same object until it has no entries left. */
export interface QueuedNotice {
  readonly envelope: Envelope
  /** By the fingerprints of their alerts. An alert has one for each group whose notification of it was held. */
  readonly entries: ReadonlyMap<string, readonly QueuedEntry[]>
}

export interface QueuedNoticesOptions extends Pick<DeliverySources, 'records' | 'retention'> {
  /** Called when an entry was added to a notice or removed from it, by whichever member. */
  readonly onChange: (notice: QueuedNotice) => void
}

export class QueuedNotices {
  readonly #options: QueuedNoticesOptions
  readonly #records: RecordCollection<OutboxEntry>
  /** By their group keys. */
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

  /** Takes the alerts out of a digest that have left its queue since the outbox has flushed it. */
  stillQueued(digest: Notification): Notification {
    const entries = digest.origin.kind === 'digest' ? this.get(digest.groupKey)?.entries : undefined
    if (entries === undefined) return digest
    // The first alert is the summary.
    const alerts = digest.alerts.filter(({ labels }, index) => index === 0 || entries.has(labels.fingerprint))
    return { ...digest, alerts }
  }

  /** Returns the digests of an integration, or of all integrations of a receiver, oldest first. */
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

  /** Adds entries, or replaces their earlier versions. Resolves with true when they are on disk, and with false if the write has failed. */
  add(entries: readonly OutboxEntry[]): Promise<boolean> {
    return inBatches(entries, (given) => {
      const entry = { ...given, envelope: this.#findRoom(given.envelope, given.alert) }
      // A record outlasts the last attempt, so that a notice that was never delivered is reported even after a downtime.
      return this.#records.set(keyOf(entry), entry, { expiresAt: entry.envelope.dueAt + 2 * this.#options.retention })
    })
  }

  /** Removes entries, unless they have been replaced. */
  remove(entries: readonly QueuedEntry[]): Promise<boolean> {
    return inBatches(entries, async (entry) => {
      if (!this.get(entry.envelope.groupKey)?.entries.get(entry.alert.labels.fingerprint)?.includes(entry))
        return undefined
      // The collection does not report the deletion of a record that has expired.
      this.#removed(entry)
      return this.#records.delete(entry.key)
    })
  }

  /** Returns the envelope of the first notice of a digest that has the alert already, or is not full. */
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
    const notice = this.#notices.get(envelope.groupKey) ?? { envelope, entries: new Map() }
    this.#notices.set(envelope.groupKey, notice)
    if (envelope.digestOf !== undefined)
      this.#digests.set(envelope.receiver, (this.#digests.get(envelope.receiver) ?? new Set()).add(notice))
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
