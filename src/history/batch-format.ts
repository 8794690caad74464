// The bytes of a batch in the backlog. The main thread produces them for every new alert and every notification of a storm. V8's serializer
// takes its time for each object and each text, so such an entry becomes a single array, without the values that the previous one has too.

import { DefaultDeserializer, serialize } from 'node:v8'
import type { Fingerprint } from '../model/labels/fingerprint.ts'
import type { Duration, Instant } from '../model/time/instant.ts'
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

/** An entry about a notification that was sent, if it has only the usual details. */
type SentRow = [
  id: number,
  at: Instant,
  kind: 'notification sent',
  groupKey: string,
  receiver: string,
  integration: string,
  reason: string,
  attempts: number,
  took: Duration,
  payloadSize: number,
  ...fingerprints: Fingerprint[],
]

interface StoredBatch extends Pick<HistoryBatch, 'repetitions'> {
  /** An array is an AlertRow or a SentRow with null wherever the previous one has the same value. */
  readonly entries: readonly (HistoryEntry | unknown[])[]
}

/** Returns the bytes of a batch without its payloads. The history's thread appends these, because copying them takes long. */
export function encodeBatch({ entries, repetitions }: HistoryBatch): Uint8Array<ArrayBuffer> {
  const previous: unknown[] = []
  const stored = entries.map((entry) => {
    const row: unknown[] | undefined = entry.kind === 'notification sent' ? sentRowOf(entry) : alertRowOf(entry)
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
    return previous[2] === 'notification sent' ? sentEntryOf(previous as SentRow) : alertEntryOf(previous as AlertRow)
  })
  const payloads = reader.readRawBytes(entries.reduce((sum, { payloadSize = 0 }) => sum + payloadSize, 0))
  return { entries, repetitions, payloads }
}

/** Returns the AlertRow of an entry about receiving a firing alert, and undefined for all others, which have no annotations. */
function alertRowOf({ id, at, kind, alerts, details, annotations }: HistoryEntry): AlertRow | undefined {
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

function alertEntryOf([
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

/** Returns undefined if the entry has more than a SentRow can hold, such as the labels of a notice or the name of a fallback. */
function sentRowOf(entry: HistoryEntry): SentRow | undefined {
  const { id, at, groupKey, receiver, integration, alerts = [], details = {}, payloadSize = 0 } = entry
  const { reason, attempts, took } = details
  if (groupKey === undefined || receiver === undefined || integration === undefined) return undefined
  if (reason === undefined || attempts === undefined || took === undefined) return undefined
  if (Object.keys(details).length > 3 || alerts.some(({ labels }) => labels !== undefined)) return undefined
  const row: SentRow = [
    id,
    at,
    'notification sent',
    groupKey,
    receiver,
    integration,
    reason,
    attempts,
    took,
    payloadSize,
  ]
  for (const { fingerprint } of alerts) row.push(fingerprint)
  return row
}

function sentEntryOf(row: SentRow): HistoryEntry {
  const [id, at, kind, groupKey, receiver, integration, reason, attempts, took, payloadSize, ...fingerprints] = row
  const alerts = fingerprints.map((fingerprint) => ({ fingerprint }))
  return { id, at, kind, groupKey, receiver, integration, alerts, details: { reason, attempts, took }, payloadSize }
}
