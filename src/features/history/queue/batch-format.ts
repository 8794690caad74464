// The bytes of entries, in the queue and in the log. The main thread writes them for every new alert and every
// notification of a storm.
//
//   entry     time (float64), kind (text), and then an alert or fields
//   alert     -2 (int32), fingerprint, startsAt, endsAt (texts), names and values of the labels and of the
//             annotations (lists)
//   fields    EntryFields in JSON, payload (texts)
//   text      size in bytes (int32), UTF-8
//   list      length (int32), texts
//
// Alerts have a layout of their own, which is faster to write than JSON. A kind, or a text or list of an alert, that
// equals the previous one in the batch is written as -1. A change of this format needs a migration, because the log
// outlasts a restart.

import type { Alert } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { EncodedBatch, EntryFields, HistoryBatch, HistoryEntry, HistoryKind, TextPairs } from '../history-entry.ts'
import type { ByteQueue } from './byte-queue.ts'

/** The fields of an entry, or the alert if the entry is about receiving it. */
export type EntryContent = EntryFields | Alert

/** These numbers take the place of a size or length. */
const sameAsPrevious = -1
const alertFollows = -2

/** Encodes the entries of one batch. */
export class EntryEncoder {
  readonly #bytes: ByteQueue
  #kind: HistoryKind | undefined
  #alert: Alert | undefined

  constructor(bytes: ByteQueue) {
    this.#bytes = bytes
  }

  /**
   * Appends an entry to the bytes. Returns false and appends nothing if there is no room for it.
   * @param payload what was sent to an integration; '' if nothing is recorded
   */
  add(at: Instant, kind: HistoryKind, content: EntryContent, payload: string): boolean {
    const bytes = this.#bytes
    const isAlert = 'labels' in content
    // The JSON is created before the first write, so that an exception cannot leave half an entry in the bytes.
    const json = isAlert ? '' : JSON.stringify(content)
    bytes.writeFloat64(at)
    this.#writeText(kind, this.#kind)
    if (isAlert) {
      this.#writeAlert(content)
    } else {
      bytes.writeText(json)
      bytes.writeText(payload)
    }
    if (!bytes.commit()) return false
    this.#kind = kind
    if (isAlert) this.#alert = content
    return true
  }

  #writeAlert({ labels, annotations, startsAt, endsAt }: Alert): void {
    const previous = this.#alert
    this.#bytes.writeInt32(alertFollows)
    this.#bytes.writeText(labels.fingerprint)
    this.#writeText(startsAt.text, previous?.startsAt.text)
    this.#writeText(endsAt.text, previous?.endsAt.text)
    this.#writeList(labels.names, previous?.labels.names)
    this.#writeList(labels.values, previous?.labels.values)
    this.#writeList(annotations.names, previous?.annotations.names)
    this.#writeList(annotations.values, previous?.annotations.values)
  }

  #writeList(texts: readonly string[], previous: readonly string[] | undefined): void {
    this.#bytes.writeInt32(texts === previous ? sameAsPrevious : texts.length)
    if (texts === previous) return
    for (let i = 0; i < texts.length; i++) this.#writeText(texts[i] as string, previous?.[i])
  }

  #writeText(text: string, previous: string | undefined): void {
    if (text === previous) this.#bytes.writeInt32(sameAsPrevious)
    else this.#bytes.writeText(text)
  }
}

/**
 * Reads the entries that an EntryEncoder has written, and numbers them. Throws if the bytes end too early, or a size or
 * the JSON is invalid.
 */
export function decodeBatch({ firstId, entryCount, bytes, repetitions }: EncodedBatch): HistoryBatch {
  const decoder = new EntryDecoder(bytes)
  return { entries: Array.from({ length: entryCount }, (_, index) => decoder.next(firstId + index)), repetitions }
}

interface DecodedAlert {
  readonly fingerprint: string
  readonly startsAt: string
  readonly endsAt: string
  readonly labels: TextPairs
  readonly annotations: TextPairs
}

class EntryDecoder {
  readonly #bytes: Buffer
  #offset = 0
  #kind: HistoryKind | undefined
  #alert: DecodedAlert | undefined

  constructor({ buffer, byteOffset, length }: Uint8Array) {
    this.#bytes = Buffer.from(buffer, byteOffset, length)
  }

  next(id: number): HistoryEntry {
    const at = this.#bytes.readDoubleLE(this.#skip(8))
    const kind = this.#readText(this.#kind) as HistoryKind
    this.#kind = kind
    if (this.#bytes.readInt32LE(this.#offset) !== alertFollows) {
      const fields: EntryFields = JSON.parse(this.#readText())
      const payload = this.#readText()
      return { id, at, kind, ...fields, ...(payload !== '' && { payload }) }
    }
    this.#skip(4)
    const { fingerprint, startsAt, endsAt, labels, annotations } = this.#readAlert()
    const alerts = [{ fingerprint, labels }]
    return kind === 'alert resolved'
      ? { id, at, kind, alerts, details: { startsAt, endsAt } }
      : { id, at, kind, alerts, details: { startsAt }, annotations }
  }

  #readAlert(): DecodedAlert {
    const previous = this.#alert
    this.#alert = {
      fingerprint: this.#readText(),
      startsAt: this.#readText(previous?.startsAt),
      endsAt: this.#readText(previous?.endsAt),
      labels: this.#readPairs(previous?.labels),
      annotations: this.#readPairs(previous?.annotations),
    }
    return this.#alert
  }

  #readPairs(previous: TextPairs | undefined): TextPairs {
    return { names: this.#readList(previous?.names), values: this.#readList(previous?.values) }
  }

  #readList(previous: readonly string[] | undefined): readonly string[] {
    const length = this.#bytes.readInt32LE(this.#skip(4))
    if (length === sameAsPrevious && previous !== undefined) return previous
    const texts: string[] = []
    while (texts.length < length) texts.push(this.#readText(previous?.[texts.length]))
    return texts
  }

  #readText(previous?: string): string {
    const size = this.#bytes.readInt32LE(this.#skip(4))
    if (size === sameAsPrevious && previous !== undefined) return previous
    return this.#bytes.toString('utf8', this.#skip(size), this.#offset)
  }

  /** Moves past the next bytes, and returns where they begin. */
  #skip(size: number): number {
    const start = this.#offset
    if (size < 0 || start + size > this.#bytes.length) throw new RangeError(`invalid size ${size} before byte ${start}`)
    this.#offset += size
    return start
  }
}
