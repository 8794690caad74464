// The format in which alerts are stored on disk. It is compact, because Tocsin writes every alert that it receives. The
// format uses arrays instead of objects. Alerts are written in segments of many alerts. A segment stores only once what
// its alerts have in common: label names, times, and values that are equal to those of the previous alert.

import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { LabelSetParser } from '../../model/labels/label-set-parser.ts'
import type { Timestamp } from '../../model/time/instant.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import type { Patch, Segment, SegmentFormat } from '../../platform/storage/compacted-log.ts'

/** A segment as it is stored. The field names must stay the same, because existing databases contain them. */
interface StoredSegment {
  /** Lists of label names, to which the alerts refer by index. */
  readonly n: readonly (readonly string[])[]
  /** Times, to which the alerts refer by index. */
  readonly t: readonly string[]
  /** New and changed alerts. */
  readonly v: readonly StoredAlert[]
  /** Resent alerts, of which only `endsAt` and `updatedAt` have changed. */
  readonly m: readonly StoredPatch[]
  /** The fingerprints of deleted alerts, joined without a separator. */
  readonly g: string
}

/**
 * A stored alert. `labelNames` and `annotationNames` are indexes into the segment's `n`. `startsAt`, `endsAt` and
 * `updatedAt` are indexes into its `t`.
 */
type StoredAlert = readonly [
  labelNames: number,
  labelValues: readonly StoredText[],
  annotationNames: number,
  annotationValues: readonly StoredText[],
  startsAt: number,
  endsAt: number,
  updatedAt: number,
  generatorURL: StoredText,
  timeout: 0 | 1,
  extension?: readonly [originalEnd: number, resendDueAt: number],
]

type StoredPatch = readonly [endsAt: number, updatedAt: number, fingerprints: string]

/** A text, or 0 if the text is the same as in the previous alert. */
type StoredText = string | 0

/** Matches each fingerprint in a joined text. All fingerprints have the same length, so they need no separator. */
const eachFingerprint = /.{16}/g

/**
 * Returns the format for the append-only log of alerts. A resend changes only `endsAt` and `updatedAt`, so only these
 * two fields are written for it.
 */
export function alertSegments(): SegmentFormat<Alert> {
  const parser = new LabelSetParser()
  return {
    keyOf: ({ labels }) => labels.fingerprint,
    touchedFields: ({ endsAt, updatedAt }) => ({ endsAt, updatedAt }),
    encode,
    decode: (value) => new SegmentDecoder(value as StoredSegment, parser).segment,
  }
}

function encode({ rows, patches, deleted }: Segment<Alert>): StoredSegment {
  const names = new Dictionary<readonly string[]>()
  const times = new Dictionary<string>()
  let previous: Alert | undefined
  const alerts = rows.map((alert): StoredAlert => {
    const { labels, annotations, startsAt, endsAt, updatedAt, generatorURL, timeout, extension } = alert
    const stored = [
      names.indexOf(labels.names),
      changedValues(labels, previous?.labels),
      names.indexOf(annotations.names),
      changedValues(annotations, previous?.annotations),
      times.indexOf(startsAt.text),
      times.indexOf(endsAt.text),
      times.indexOf(updatedAt.text),
      generatorURL === previous?.generatorURL ? 0 : generatorURL,
      timeout ? 1 : 0,
    ] as const
    previous = alert
    return extension ? [...stored, [extension.originalEnd, extension.resendDueAt]] : stored
  })
  return { n: names.entries, t: times.entries, v: alerts, m: encodePatches(patches, times), g: deleted.join('') }
}

/**
 * Encodes resent alerts, with one entry for each run of equal `endsAt` and `updatedAt`. Alerts that were resent
 * together usually have the same times.
 */
function encodePatches(patches: readonly Patch<Alert>[], times: Dictionary<string>): readonly StoredPatch[] {
  const stored: [...StoredPatch][] = []
  for (const { key, fields } of patches) {
    const { endsAt, updatedAt } = fields
    if (endsAt === undefined || updatedAt === undefined) throw new TypeError('a patch of an alert needs both times')
    const end = times.indexOf(endsAt.text)
    const update = times.indexOf(updatedAt.text)
    const last = stored.at(-1)
    if (last?.[0] === end && last[1] === update) last[2] += key
    else stored.push([end, update, key])
  }
  return stored
}

/**
 * Returns the values of a label set, with 0 for each value that is the same in the previous set. If the sets have
 * different names, all values are returned.
 */
function changedValues({ names, values }: LabelSet, previous: LabelSet | undefined): readonly StoredText[] {
  if (previous?.names !== names) return values
  const changed: StoredText[] = []
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as string
    changed.push(value === previous.values[i] ? 0 : value)
  }
  return changed
}

/**
 * Assigns an index to each distinct value. Lists of names are compared by identity, which is sufficient: LabelSetParser
 * uses the same list for all label sets that it parsed from objects with the same keys.
 */
class Dictionary<T> {
  readonly entries: T[] = []
  readonly #indexes = new Map<T, number>()

  indexOf(value: T): number {
    const known = this.#indexes.get(value)
    if (known !== undefined) return known
    this.#indexes.set(value, this.entries.length)
    return this.entries.push(value) - 1
  }
}

/**
 * Decodes one stored segment. The constructor throws if one of the segment's lists is missing. `segment` is undefined
 * if a value in them is invalid, such as an alert's time.
 */
class SegmentDecoder {
  readonly segment: Segment<Alert> | undefined
  readonly #names: readonly (readonly string[] | undefined)[]
  readonly #times: readonly (Timestamp | undefined)[]
  readonly #parser: LabelSetParser
  #previous: Alert | undefined

  constructor(stored: StoredSegment, parser: LabelSetParser) {
    this.#names = stored.n.map((names) => (areSortedNames(names) ? parser.internNames(names) : undefined))
    this.#parser = parser
    this.#times = stored.t.map(parseTimestamp)
    const rows = stored.v.map((alert) => this.#alert(alert))
    const patches = stored.m.flatMap((patch) => this.#patches(patch))
    if (!rows.every(isDefined) || !patches.every(isDefined)) return
    this.segment = { rows, patches, deleted: fingerprintsIn(stored.g) }
  }

  #alert(stored: StoredAlert): Alert | undefined {
    const [labelNames, labelValues, annotationNames, annotationValues, start, end, update, url, timeout, later] = stored
    const startsAt = this.#times[start]
    const endsAt = this.#times[end]
    const updatedAt = this.#times[update]
    if (startsAt === undefined || endsAt === undefined || updatedAt === undefined) return undefined
    const labels = this.#labels(labelNames, labelValues, this.#previous?.labels)
    const annotations = this.#labels(annotationNames, annotationValues, this.#previous?.annotations)
    if (labels === undefined || labels.size === 0 || annotations === undefined) return undefined
    const generatorURL = url === 0 ? this.#previous?.generatorURL : url
    if (!isText(generatorURL) || (timeout !== 0 && timeout !== 1)) return undefined
    this.#previous = { labels, annotations, startsAt, endsAt, updatedAt, generatorURL, timeout: timeout === 1 }
    if (later === undefined) return this.#previous
    const [originalEnd, resendDueAt] = later
    return [originalEnd, resendDueAt].every(Number.isFinite)
      ? { ...this.#previous, extension: { originalEnd, resendDueAt } }
      : undefined
  }

  #labels(namesIndex: number, stored: readonly StoredText[], previous: LabelSet | undefined): LabelSet | undefined {
    const names = this.#names[namesIndex]
    const values = stored.map((value, i) => (value === 0 ? previous?.values[i] : value))
    if (names?.length !== values.length || !values.every(isText)) return undefined
    return this.#parser.intern(LabelSet.fromSorted(names, values))
  }

  #patches([end, update, fingerprints]: StoredPatch): readonly (Patch<Alert> | undefined)[] {
    const endsAt = this.#times[end]
    const updatedAt = this.#times[update]
    if (endsAt === undefined || updatedAt === undefined) return [undefined]
    const fields = { endsAt, updatedAt }
    return fingerprintsIn(fingerprints).map((key) => ({ key, fields }))
  }
}

function areSortedNames(names: readonly string[]): boolean {
  return names.every((name, i) => isText(name) && (i === 0 || compareUtf8(names[i - 1] as string, name) < 0))
}

function fingerprintsIn(joined: string): readonly Fingerprint[] {
  return joined.match(eachFingerprint) ?? []
}

function isDefined<T>(value: T | undefined): value is T {
  return value !== undefined
}

function isText(value: unknown): value is string {
  return typeof value === 'string'
}
