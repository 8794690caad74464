// Reads Alertmanager's snapshot of the notification log (nflog/nflogpb/nflog.proto, MeshEntry), and computes the hashes
// that identify alerts in the snapshot.

import { type ProtobufMessage, readDelimited } from '../../formats/delimited-protobuf.ts'
import {
  bytesField,
  delimited,
  doubleField,
  messageField,
  numberField,
  packedField,
} from '../../formats/protobuf-writer.ts'
import { xxhash64 } from '../../formats/xxhash64.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { DeliveryData } from '../../model/notification.ts'
import { type Instant, isInstant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { timestampField } from '../../platform/storage/timestamp-field.ts'
import { entryKey, entryVersion, type LogEntry } from './log-entry.ts'

/**
 * The prefix of every alert identity in an imported entry. In Tocsin's own entries, the identity of an alert is its
 * fingerprint, without a prefix.
 */
const prefix = 'xxh64:'

/**
 * The field of a MeshEntry in which a Tocsin writes its name, so that the other instances know who has notified.
 * Alertmanager ignores fields that it does not know. The number is far from those that Alertmanager may still use.
 */
const senderField = 1000

const isAscii = /^[^\x80-\uffff]*$/

export interface LogSnapshot {
  readonly entries: readonly LogEntry[]
  /** The number of damaged places in the file. */
  readonly gaps: number
}

export function readLogSnapshot(bytes: Uint8Array): LogSnapshot {
  const { found, gaps } = readDelimited(bytes, logEntryIn)
  return { entries: found, gaps }
}

/** Whether an entry was imported from Alertmanager. Imported entries identify alerts by Alertmanager's hashes. */
export function isImported({ firing, resolved }: Pick<LogEntry, 'firing' | 'resolved'>): boolean {
  return [...firing, ...resolved].some((identity) => identity.startsWith(prefix))
}

/**
 * Returns the identity that an alert with these labels has in an imported entry. It contains the same hash as
 * Alertmanager's hashAlert (notify/notify.go).
 */
export function importedIdentity(labels: LabelSet): string {
  return identityOf(alertHash(labels))
}

/** Returns Alertmanager's hash of an alert with these labels. It is not the fingerprint. */
export function alertHash({ names, values }: LabelSet): bigint {
  // Each name and each value ends with the byte 0xff, so the UTF-8 bytes are put together as Latin-1.
  const bytesOf = (text = ''): string => (isAscii.test(text) ? text : Buffer.from(text).toString('latin1'))
  let bytes = ''
  for (let i = 0; i < names.length; i++) bytes += `${bytesOf(names[i])}\xff${bytesOf(values[i])}\xff`
  return xxhash64(Buffer.from(bytes, 'latin1'))
}

/**
 * Returns an identity that `encodeLogEntry` passes on without knowing the labels. It is much cheaper than
 * `importedIdentity`, but an Alertmanager does not recognize the alert by it.
 */
export function portableIdentity({ fingerprint }: LabelSet): string {
  return identityOf(BigInt(`0x${fingerprint}`))
}

/** The inverse of `portableIdentity`. */
export function portableFingerprint(identity: string): string {
  return identity.slice(prefix.length).padStart(16, '0')
}

function identityOf(hash: bigint): string {
  return `${prefix}${hash.toString(16)}`
}

/**
 * Encodes an entry in the format that Alertmanager uses both for snapshots and for gossip.
 * @param labelsOf returns the labels of the alert with a fingerprint. If it returns undefined, the alert is left out
 */
export function encodeLogEntry(entry: LogEntry, labelsOf: (fingerprint: string) => LabelSet | undefined): Buffer {
  const hashes = (identities: readonly string[]): readonly bigint[] =>
    identities.flatMap((identity) => {
      if (identity.startsWith(prefix)) return [BigInt(`0x${identity.slice(prefix.length)}`)]
      const labels = labelsOf(identity)
      return labels === undefined ? [] : [alertHash(labels)]
    })
  const message = messageField(1, [
    bytesField(1, entry.groupKey),
    messageField(2, [bytesField(1, entry.receiver), bytesField(2, entry.integration), numberField(3, entry.index)]),
    timestampField(5, timestampOf(entryVersion(entry))),
    packedField(6, hashes(entry.firing)),
    packedField(7, hashes(entry.resolved)),
    ...Object.entries(entry.data ?? {}).map(([name, value]) =>
      messageField(8, [bytesField(1, name), messageField(2, [dataField(value)])]),
    ),
    ...(entry.unknown ? [entry.unknown] : []),
  ])
  const expiresAt = timestampField(2, timestampOf(entry.expiresAt))
  return delimited(Buffer.concat([message, expiresAt, bytesField(senderField, entry.sender ?? '')]))
}

function dataField(value: string | number): Buffer {
  if (typeof value === 'string') return messageField(1, [Buffer.from(value)])
  return Number.isSafeInteger(value) && value >= 0 ? numberField(2, value) : doubleField(3, value)
}

/** Reads one entry of a snapshot. Undefined when the message is no entry. */
export function logEntryIn(message: ProtobufMessage): LogEntry | undefined {
  const entry = message.message(1)
  const receiver = entry?.message(2)
  if (entry === undefined || receiver === undefined) return undefined
  const groupKey = entry.text(1)
  const recipient = { receiver: receiver.text(1), name: receiver.text(2), index: receiver.number(3) }
  const at = instantIn(entry.message(5))
  if (groupKey === '' || recipient.name === '' || at <= 0 || !isInstant(at)) return undefined
  const data = Object.fromEntries(
    entry.messages(8).map((pair) => [pair.text(1), dataValue(pair.message(2))] as const),
  ) satisfies DeliveryData
  const sender = message.text(senderField)
  const unknown = entry.encodedAfter(8)
  return {
    key: entryKey(groupKey, recipient),
    expiresAt: instantIn(message.message(2)),
    groupKey,
    receiver: recipient.receiver,
    integration: recipient.name,
    index: recipient.index,
    at,
    firing: entry.unsigned64(6).map(identityOf),
    resolved: entry.unsigned64(7).map(identityOf),
    ...(Object.keys(data).length > 0 && { data }),
    ...(sender !== '' && { sender }),
    ...(unknown.length > 0 && { unknown: Buffer.from(unknown) }),
  }
}

function dataValue(message: ProtobufMessage | undefined): string | number {
  if (message?.has(2)) return message.number(2)
  if (message?.has(3)) return message.number(3)
  return message?.text(1) ?? ''
}

function instantIn(message: ProtobufMessage | undefined): Instant {
  return message === undefined ? 0 : message.number(1) * 1000 + message.number(2) / 1e6
}
