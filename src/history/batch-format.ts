// The bytes of a batch in the backlog. The main thread produces them for every new alert of a storm. V8's serializer takes its time for each
// object and each text, so such an entry becomes a single array, without the values that the previous alert has too.

import { DefaultDeserializer, serialize } from 'node:v8'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { Instant } from '../model/time/instant.ts'
import type { HistoryBatch, HistoryEntry, HistoryKind, TextPairs } from './history-entry.ts'

/** An entry about a firing alert. The values are those of the labels, and then those of the annotations. */
type AlertRow = [
  id: number,
  at: Instant,
  kind: HistoryKind,
  fingerprint: Fingerprint,
  startsAt: string,
  labelNames: readonly string[],
  annotationNames: readonly string[],
  ...values: string[],
]

interface StoredBatch extends Pick<HistoryBatch, 'repetitions'> {
  /** An array is an AlertRow with null wherever the previous one has the same value. */
  readonly entries: readonly (HistoryEntry | unknown[])[]
}

/** Returns the bytes of a batch without its payloads. The history's thread appends these, because copying them takes long. */
export function encodeBatch({ entries, repetitions }: HistoryBatch): Uint8Array<ArrayBuffer> {
  const previous: unknown[] = []
  const stored = entries.map((entry) => {
    const row: unknown[] | undefined = rowOf(entry)
    if (row === undefined) return entry
    for (let i = 0; i < row.length; i++) {
      if (row[i] === previous[i]) row[i] = null
      else previous[i] = row[i]
    }
    // `previous` must not keep values beyond this row, because the decoder will not have them.
    if (previous.length > row.length) previous.length = row.length
    return row
  })
  return serialize({ entries: stored, repetitions })
}

/**
 * Reads the result of `encodeBatch`, followed by the payloads. Throws if the bytes are damaged, or if a newer Node.js has written them in a
 * format that this one does not know.
 */
export function decodeBatch(bytes: Uint8Array): HistoryBatch {
  const reader = new DefaultDeserializer(bytes)
  reader.readHeader()
  const { entries: stored, repetitions }: StoredBatch = reader.readValue()
  let previous: readonly unknown[] = []
  const entries = stored.map((entry) => {
    if (!Array.isArray(entry)) return entry
    previous = entry.map((value, i) => value ?? previous[i])
    return entryOf(previous as AlertRow)
  })
  const payloads = reader.readRawBytes(entries.reduce((sum, { payloadSize = 0 }) => sum + payloadSize, 0))
  return { entries, repetitions, payloads }
}

/** Returns the AlertRow of an entry about receiving a firing alert, and undefined for all others, which have no annotations. */
function rowOf({ id, at, kind, alerts, details, annotations }: HistoryEntry): AlertRow | undefined {
  const alert = alerts?.[0]
  if (annotations === undefined || alert?.labels === undefined || details?.startsAt === undefined) return undefined
  const { fingerprint, labels } = alert
  return [
    id,
    at,
    kind,
    fingerprint,
    details.startsAt,
    labels.names,
    annotations.names,
    ...labels.values,
    ...annotations.values,
  ]
}

function entryOf([
  id,
  at,
  kind,
  fingerprint,
  startsAt,
  labelNames,
  annotationNames,
  ...values
]: AlertRow): HistoryEntry {
  const labels: TextPairs = { names: labelNames, values: values.slice(0, labelNames.length) }
  const annotations: TextPairs = { names: annotationNames, values: values.slice(labelNames.length) }
  return { id, at, kind, alerts: [{ fingerprint, labels }], details: { startsAt }, annotations }
}
