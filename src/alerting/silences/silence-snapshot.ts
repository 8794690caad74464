// Reads and writes silences in the format of Alertmanager's snapshots and gossip (silence/silencepb/silence.proto,
// MeshSilence).

import { type ProtobufMessage, readDelimited } from '../../formats/delimited-protobuf.ts'
import { bytesField, delimited, messageField, numberField } from '../../formats/protobuf-writer.ts'
import { errorMessage } from '../../model/error-message.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, type MatchType } from '../../model/matchers/matcher.ts'
import type { Silence, SilenceExtension } from '../../model/silence.ts'
import { type Instant, lastTimestamp, type Timestamp } from '../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../model/time/timestamp.ts'
import { timestampField } from '../../platform/storage/timestamp-field.ts'
import type { SilenceRow } from './silence-row.ts'

/** The types of matchers. The index of each type in this list is its value in Alertmanager's protobuf enum. */
const matchTypes: readonly MatchType[] = ['=', '=~', '!=', '!~']

export interface SilenceSnapshot {
  readonly rows: readonly SilenceRow[]
  /** Descriptions of silences that cannot be imported. */
  readonly problems: readonly string[]
  /**
   * The number of damaged places that were found. The file has no checksums, so a changed letter in a text is not
   * found.
   */
  readonly gaps: number
}

/** The last field of a silence that Tocsin knows. */
const lastField = 12

export function readSilenceSnapshot(bytes: Uint8Array): SilenceSnapshot {
  const { found, gaps } = readDelimited(bytes, silenceIn)
  const rows: SilenceRow[] = []
  const problems: string[] = []
  let damaged = 0
  for (const { silence, expiresAt } of found) {
    try {
      rows.push(rowOf(silence, expiresAt))
    } catch (error) {
      damaged++
      problems.push(`silence ${silence.text(1)}: ${errorMessage(error)}`)
    }
  }
  return { rows, problems, gaps: gaps + damaged }
}

/** What decides whether a received silence is newer than the known one. */
export interface SilenceVersion {
  readonly id: string
  readonly updatedAt: Timestamp
}

/** Reads only the version of a silence, which is much cheaper than the whole. Undefined if it is no silence. */
export function silenceVersionIn(entry: ProtobufMessage): SilenceVersion | undefined {
  const found = silenceIn(entry)
  return found && { id: found.silence.text(1), updatedAt: timestampIn(found.silence.message(5)) }
}

/** Returns the silence in one entry of a snapshot. Throws an Error that says why Tocsin cannot apply the silence. */
export function silenceRowIn(entry: ProtobufMessage): SilenceRow {
  const found = silenceIn(entry)
  if (found === undefined) throw new Error('the entry is no silence')
  const { silence, expiresAt } = found
  return rowOf(silence, expiresAt)
}

function silenceIn(
  entry: ProtobufMessage,
): { readonly silence: ProtobufMessage; readonly expiresAt: Instant } | undefined {
  const silence = entry.message(1)
  const isSilence = silence !== undefined && silence.text(1) !== '' && instantIn(silence.message(4)) > 0
  return isSilence ? { silence, expiresAt: instantIn(entry.message(2)) } : undefined
}

function rowOf(message: ProtobufMessage, expiresAt: Instant): SilenceRow {
  // Alertmanager before version 0.33 has one list of matchers, in field 2.
  const [matchers = matchersIn(message, 2), ...alternatives] = matcherSetsIn(message, 11)
  if (![matchers, ...alternatives].every(({ length }) => length > 0)) throw new Error('it has no matchers')
  // No change could be later, so the silence could never be expired.
  if (instantIn(message.message(5)) >= lastTimestamp.at) throw new Error('the time of its last change is invalid')
  // Alertmanager before version 0.6 stored the author and the text of the comment together, in field 7.
  const comment = message.message(7)
  const annotations = message.messages(10).map((pair) => [pair.text(1), pair.text(2)] as const)
  const extension = { alternatives, receivers: matcherSetsIn(message, 12), unknown: message.encodedAfter(lastField) }
  const silence: Silence = {
    id: message.text(1),
    matchers,
    startsAt: timestampIn(message.message(3)),
    endsAt: timestampIn(message.message(4)),
    updatedAt: timestampIn(message.message(5)),
    createdBy: message.text(8) || (comment?.text(1) ?? ''),
    comment: message.text(9) || (comment?.text(2) ?? ''),
    annotations: LabelSet.fromEntries(annotations),
    ...(!isEmpty(extension) && { extension }),
  }
  return { key: silence.id, updatedAt: silence.updatedAt.at, expiresAt, silence }
}

function isEmpty({ alternatives, receivers, unknown }: SilenceExtension): boolean {
  return alternatives.length === 0 && receivers.length === 0 && unknown.length === 0
}

/** Reads a field of type MatcherSet. */
function matcherSetsIn(message: ProtobufMessage, field: number): readonly (readonly Matcher[])[] {
  return message.messages(field).map((set) => matchersIn(set, 1))
}

function matchersIn(message: ProtobufMessage, field: number): readonly Matcher[] {
  return message.messages(field).map(matcherOf)
}

function matcherOf(message: ProtobufMessage): Matcher {
  const type = matchTypes[message.number(1)]
  if (type === undefined) throw new Error(`unknown type of matcher ${message.number(1)}`)
  return new Matcher(type, message.text(2), message.text(3))
}

/** Encodes a silence in the format that Alertmanager uses both for snapshots and for gossip. */
export function encodeSilence({ silence, expiresAt }: SilenceRow): Buffer {
  const { alternatives = [], receivers = [], unknown } = silence.extension ?? {}
  const message = messageField(1, [
    bytesField(1, silence.id),
    ...matcherFields(2, silence.matchers),
    timestampField(3, silence.startsAt),
    timestampField(4, silence.endsAt),
    timestampField(5, silence.updatedAt),
    bytesField(8, silence.createdBy),
    bytesField(9, silence.comment),
    ...[...silence.annotations].map(([name, value]) => messageField(10, [bytesField(1, name), bytesField(2, value)])),
    // Alertmanager 0.33 and newer read this field. Older versions read field 2.
    ...[silence.matchers, ...alternatives].map((matchers) => messageField(11, matcherFields(1, matchers))),
    ...receivers.map((matchers) => messageField(12, matcherFields(1, matchers))),
    Buffer.from(unknown ?? []),
  ])
  return delimited(Buffer.concat([message, timestampField(2, timestampOf(expiresAt))]))
}

function matcherFields(field: number, matchers: readonly Matcher[]): readonly Buffer[] {
  return matchers.map(({ type, name, value }) =>
    messageField(field, [numberField(1, matchTypes.indexOf(type)), bytesField(2, name), bytesField(3, value)]),
  )
}

/**
 * Reads a time with all nine decimal places. An Instant is less precise, but the last decimal places can decide which
 * version of a silence is newer.
 */
function timestampIn(message: ProtobufMessage | undefined): Timestamp {
  // With a zone offset, Alertmanager accepts an end that is some hours later.
  const at = Math.min(instantIn(message), lastTimestamp.at)
  const seconds = timestampOf(Math.floor(at / 1000) * 1000).text.slice(0, -1)
  return parseTimestamp(`${seconds}.${`${message?.number(2) ?? 0}`.padStart(9, '0')}Z`) ?? timestampOf(at)
}

function instantIn(message: ProtobufMessage | undefined): Instant {
  return message === undefined ? 0 : message.number(1) * 1000 + message.number(2) / 1e6
}
