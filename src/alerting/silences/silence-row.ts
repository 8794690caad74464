// The format in which silences are stored on disk.

import { LabelSet } from '../../model/labels/label-set.ts'
import { isMatchType, Matcher, type MatchType } from '../../model/matchers/matcher.ts'
import type { Silence, SilenceExtension } from '../../model/silence.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import type { Row } from '../../platform/storage/storage.ts'

export interface SilenceRow extends Row {
  readonly silence: Silence
  /**
   * The latest `expiresAt` of the earlier versions of the silence, if it is later than that of this one. See
   * SilenceTombstones.
   */
  readonly latestExpiry?: Instant
}

/** Returns `row` as it is stored when it replaces `previous`. */
export function withLatestExpiry(row: SilenceRow, previous: SilenceRow | undefined): SilenceRow {
  const latestExpiry = previous?.latestExpiry ?? previous?.expiresAt ?? 0
  return latestExpiry > row.expiresAt ? { ...row, latestExpiry } : row
}

/** Returns the row for a silence. The storage may delete it `retention` after the silence has expired. */
export function silenceRow(silence: Silence, retention: Duration): SilenceRow {
  return {
    key: silence.id,
    updatedAt: silence.updatedAt.at,
    expiresAt: silence.endsAt.at + retention,
    silence,
  }
}

type StoredMatchers = readonly { readonly type: MatchType; readonly name: string; readonly value: string }[]

/** A silence as it is stored. The field names must stay the same, because existing databases contain them. */
interface StoredSilence {
  readonly id: string
  readonly matchers: StoredMatchers
  readonly startsAt: string
  readonly endsAt: string
  readonly updatedAt: string
  readonly createdBy: string
  readonly comment: string
  readonly annotations: Readonly<Record<string, string>>
  readonly expiresAt: Instant
  readonly latestExpiry?: Instant
  readonly extension?: {
    readonly alternatives: readonly StoredMatchers[]
    readonly receivers: readonly StoredMatchers[]
    /** In base64. */
    readonly unknown: string
  }
}

export function encodeSilence({ silence, expiresAt, latestExpiry }: SilenceRow): StoredSilence {
  return {
    id: silence.id,
    matchers: encodeMatchers(silence.matchers),
    startsAt: silence.startsAt.text,
    endsAt: silence.endsAt.text,
    updatedAt: silence.updatedAt.text,
    createdBy: silence.createdBy,
    comment: silence.comment,
    annotations: silence.annotations.toJSON(),
    expiresAt,
    ...(latestExpiry !== undefined && { latestExpiry }),
    ...(silence.extension && { extension: encodeExtension(silence.extension) }),
  }
}

function encodeExtension({
  alternatives,
  receivers,
  unknown,
}: SilenceExtension): NonNullable<StoredSilence['extension']> {
  return {
    alternatives: alternatives.map(encodeMatchers),
    receivers: receivers.map(encodeMatchers),
    unknown: Buffer.from(unknown).toString('base64'),
  }
}

function encodeMatchers(matchers: readonly Matcher[]): StoredMatchers {
  return matchers.map(({ type, name, value }) => ({ type, name, value }))
}

/** Decodes a value that `encodeSilence` returned. For any other value, returns undefined or throws. */
export function decodeSilence(value: unknown): SilenceRow | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  // If a field is missing or has the wrong type, one of the following lines throws or returns undefined.
  const stored = value as StoredSilence
  const startsAt = parseTimestamp(stored.startsAt)
  const endsAt = parseTimestamp(stored.endsAt)
  const updatedAt = stored.updatedAt === stored.startsAt ? startsAt : parseTimestamp(stored.updatedAt)
  if (startsAt === undefined || endsAt === undefined || updatedAt === undefined) return undefined
  if (!isText(stored.id) || !isText(stored.createdBy) || !isText(stored.comment)) return undefined
  if (!Object.values(stored.annotations).every(isText)) return undefined
  const { alternatives = [], receivers = [] } = stored.extension ?? {}
  if (![stored.matchers, ...alternatives, ...receivers].flat().every(isStoredMatcher)) return undefined
  if (stored.id === '' || stored.matchers.length === 0 || !Number.isFinite(stored.expiresAt)) return undefined
  const silence: Silence = {
    id: stored.id,
    matchers: decodeMatchers(stored.matchers),
    startsAt,
    endsAt,
    updatedAt,
    createdBy: stored.createdBy,
    comment: stored.comment,
    annotations: LabelSet.fromRecord(stored.annotations),
    ...(stored.extension && {
      extension: {
        alternatives: alternatives.map(decodeMatchers),
        receivers: receivers.map(decodeMatchers),
        unknown: Buffer.from(stored.extension.unknown, 'base64'),
      },
    }),
  }
  const { expiresAt, latestExpiry } = stored
  const row = { key: silence.id, updatedAt: updatedAt.at, expiresAt, silence }
  return typeof latestExpiry === 'number' ? { ...row, latestExpiry } : row
}

function decodeMatchers(matchers: StoredMatchers): readonly Matcher[] {
  return matchers.map(({ type, name, value }) => Matcher.lazy(type, name, value))
}

function isStoredMatcher({ type, name, value }: StoredMatchers[number]): boolean {
  return isMatchType(type) && isText(name) && isText(value)
}

function isText(value: unknown): boolean {
  return typeof value === 'string'
}
