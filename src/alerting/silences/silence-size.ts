// Calculates the size that a silence has in Alertmanager's snapshot. With this size, --silences.max-silence-size-bytes
// refuses the same silences as in Alertmanager, although Tocsin stores silences in another format.

import type { Matcher } from '../../model/matchers/matcher.ts'
import type { Silence } from '../../model/silence.ts'
import type { Duration, Timestamp } from '../../model/time/instant.ts'

/**
 * Returns the size of a silence as the protobuf message MeshSilence (silence/silencepb/silence.proto), in bytes. Each
 * tag in this message takes one byte.
 */
export function silenceSize(silence: Silence, retention: Duration): number {
  let size = 0
  size += textField(silence.id)
  size += field(timestampSize(silence.startsAt))
  size += field(timestampSize(silence.endsAt))
  size += field(timestampSize(silence.updatedAt))
  size += textField(silence.createdBy)
  size += textField(silence.comment)
  for (const [name, value] of silence.annotations) {
    // Unlike other fields, keys and values of a map are encoded even when they are empty.
    size += field(field(Buffer.byteLength(name)) + field(Buffer.byteLength(value)))
  }
  let matcherSet = 0
  for (const matcher of silence.matchers) matcherSet += field(matcherSize(matcher))
  size += field(matcherSet)
  const expiresAt = { at: silence.endsAt.at + retention, text: silence.endsAt.text }
  return field(size) + field(timestampSize(expiresAt))
}

function matcherSize({ type, name, value }: Matcher): number {
  // The operator is an enum. Its first value, '=', is the default and is not encoded.
  return (type === '=' ? 0 : 2) + textField(name) + textField(value)
}

/**
 * Returns the size of a timestamp, which consists of seconds and nanoseconds. Protobuf does not encode a zero. The
 * nanoseconds come from `text`, because the number `at` is not precise enough.
 */
function timestampSize({ at, text }: Timestamp): number {
  const seconds = Math.floor(at / 1000)
  const fraction = /\.(\d+)/.exec(text)?.[1] ?? ''
  const nanoseconds = Number(fraction.padEnd(9, '0'))
  return (seconds === 0 ? 0 : 1 + varintSize(seconds)) + (nanoseconds === 0 ? 0 : 1 + varintSize(nanoseconds))
}

function textField(text: string): number {
  return text === '' ? 0 : field(Buffer.byteLength(text))
}

function field(length: number): number {
  return 1 + varintSize(length) + length
}

function varintSize(value: number): number {
  if (value < 0) return 10
  let size = 1
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) size++
  return size
}
