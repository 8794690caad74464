// Parses the body of POST /alerts, with the checks and error messages of Alertmanager's go-openapi layer. The parser
// reads the body only once, because it has to be fast: every received alert passes through it.

import { isJsonObject, type JsonObject } from '../../../formats/go/json-object.ts'
import { isRequestUri } from '../../../formats/go/openapi/request-uri.ts'
import { timestampParseError } from '../../../formats/go/openapi/timestamp-parse-error.ts'
import {
  jsonTypeName,
  keysByLowerCase,
  stringMapError,
  unmarshalTypeError,
  withExactKeys,
} from '../../../formats/go/openapi/unmarshal.ts'
import { goQuote } from '../../../formats/go/text/quote.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { type LabelSetParser, parseManyLabels } from '../../../model/labels/label-set-parser.ts'
import { type Timestamp, zeroTimestamp } from '../../../model/time/instant.ts'
import { parseTimestamp } from '../../../model/time/timestamp.ts'
import { type ApiResponse, type Parsed, problemResponse } from '../../response/api-response.ts'
import { invalidBody } from '../json-body.ts'

/** A posted alert whose fields have the right types. */
export interface PostedAlert {
  readonly labels: LabelSet
  readonly annotations: LabelSet
  /** Undefined when the field was absent or had Go's zero time. */
  readonly startsAt: Timestamp | undefined
  readonly endsAt: Timestamp | undefined
  readonly generatorURL: string
}

/**
 * The parser expects a Map in place of an object with more members than this. To list the keys of such an object would
 * take long.
 */
export const maxObjectMembers = 1000

/** The parser yields after this many labels and annotations, which take a few milliseconds. */
const labelsPerStep = 8192

const fieldNames: ReadonlySet<string> = new Set(['labels', 'annotations', 'startsAt', 'endsAt', 'generatorURL'])
const fieldsByLowerCase = keysByLowerCase(fieldNames)

/** encoding/json first decodes an alert into an anonymous struct, which Go's error messages describe by this text. */
const firstStruct =
  'value of type struct { Annotations models.LabelSet "json:\\"annotations,omitempty\\""; EndsAt strfmt.DateTime "json:\\"endsAt,omitempty\\""; StartsAt strfmt.DateTime "json:\\"startsAt,omitempty\\"" }'

export class PostedAlertParser {
  readonly #labels: LabelSetParser
  /** The last valid generator URL. All alerts of a rule have the same URL, which needs only one check. */
  #validURL = ''

  constructor(labels: LabelSetParser) {
    this.#labels = labels
  }

  /**
   * Parses all alerts of a request, in short steps. As in Alertmanager, one malformed alert makes the whole request
   * fail.
   * @param body the decoded JSON
   */
  *parse(body: unknown): Generator<void, Parsed<readonly PostedAlert[]>, void> {
    const alerts: PostedAlert[] = []
    if (body === null) return { ok: true, value: alerts }
    if (!Array.isArray(body))
      return invalidBody('alerts', unmarshalTypeError(body, 'value of type models.PostableAlerts'))
    const items: readonly unknown[] = body
    const timestamps = new TimestampCache()
    // The first validation error. It is returned only when all types are right, because Alertmanager decodes the whole
    // body before it validates.
    let problem: ApiResponse | undefined
    let labelCount = 0
    for (let i = 0; i < items.length; i++) {
      const item = asObject(items[i])
      // Alertmanager panics when an alert is null. This response is the error that its validation would return.
      if (item === null) {
        problem ??= problemResponse(602, `${i} in body is required`)
        continue
      }
      if (!isJsonObject(item)) return invalidBody('alerts', unmarshalTypeError(item, firstStruct))
      const exact = hasExactNames(item) ? item : withExactKeys(item, fieldsByLowerCase)
      const object = exact.labels instanceof Map || exact.annotations instanceof Map ? yield* parseMany(exact) : exact
      const alert = this.#parseAlert(object, timestamps)
      if (typeof alert === 'string') return invalidBody('alerts', alert)
      problem ??= this.#validate(object, i)
      alerts.push(alert)
      labelCount += sizeOf(alert)
      if (labelCount < labelsPerStep) continue
      labelCount = 0
      yield
    }
    return problem === undefined ? { ok: true, value: alerts } : { ok: false, response: problem }
  }

  /** Returns an error message when a field has the wrong type. Fields are checked in Go's order. */
  #parseAlert(object: JsonObject, timestamps: TimestampCache): PostedAlert | string {
    const annotations = this.#parseLabelSet(object.annotations, 'keep')
    if (annotations === undefined) return stringMapError(asObject(object.annotations), '.annotations')
    const endsAt = timestamps.parse(object.endsAt)
    if (typeof endsAt === 'string') return endsAt
    const startsAt = timestamps.parse(object.startsAt)
    if (typeof startsAt === 'string') return startsAt
    const labels = this.#parseLabelSet(object.labels, 'drop')
    if (labels === undefined) return stringMapError(asObject(object.labels), 'Alert.labels')
    const generatorURL = object.generatorURL ?? ''
    if (typeof generatorURL !== 'string') return notString(generatorURL)
    return { labels, annotations, startsAt, endsAt, generatorURL }
  }

  /**
   * Returns undefined when the value is not an object of strings.
   * @param empty whether to keep or drop entries with empty values. Labels with empty values are dropped, as in
   * Prometheus.
   */
  #parseLabelSet(value: unknown, empty: 'keep' | 'drop'): LabelSet | undefined {
    if (value === undefined || value === null) return LabelSet.empty
    if (value instanceof LabelSet) return value
    return isJsonObject(value) && !(value instanceof Map) ? this.#labels.parse(value, empty) : undefined
  }

  #validate({ generatorURL, labels }: JsonObject, index: number): ApiResponse | undefined {
    if (typeof generatorURL === 'string' && generatorURL !== this.#validURL) {
      if (generatorURL !== '' && !isRequestUri(generatorURL))
        return problemResponse(601, `${index}.generatorURL in body must be of type uri: ${goQuote(generatorURL)}`)
      this.#validURL = generatorURL
    }
    if (labels === undefined || labels === null) return problemResponse(602, `${index}.labels in body is required`)
    return undefined
  }
}

/** Divides alerts into parts, each of which is stored in a few milliseconds. There is at least one part. */
export function partsOf(alerts: readonly PostedAlert[]): readonly (readonly PostedAlert[])[] {
  const parts: PostedAlert[][] = [[]]
  let labelCount = 0
  for (const alert of alerts) {
    if (labelCount >= labelsPerStep) {
      labelCount = 0
      parts.push([])
    }
    labelCount += sizeOf(alert)
    parts.at(-1)?.push(alert)
  }
  return parts
}

/**
 * Estimates how long it takes to store an alert. The unit is the time for one label or annotation. The alert itself
 * takes about 8 units, but even one with a single label may open a group.
 */
function sizeOf({ labels, annotations }: PostedAlert): number {
  return Math.max(24, 8 + labels.size + annotations.size)
}

/** Returns false if a known field's name is in another case, such as `startsat`. Go accepts such names. */
function hasExactNames(object: JsonObject): boolean {
  for (const key in object) {
    if (!fieldNames.has(key) && fieldsByLowerCase.has(key.toLowerCase())) return false
  }
  return true
}

/** Caches the parsed timestamps of one request, because most of them occur many times in the request. */
class TimestampCache {
  readonly #parsed = new Map<string, Timestamp>()

  /**
   * Returns undefined for an absent time and for Go's zero time, which Alertmanager treats alike. Returns an error
   * message as a string when the value is invalid.
   */
  parse(value: unknown): Timestamp | string | undefined {
    if (value === undefined || value === null) return undefined
    if (typeof value !== 'string') return notString(value)
    let timestamp = this.#parsed.get(value)
    if (timestamp === undefined) {
      timestamp = parseTimestamp(value)
      if (timestamp === undefined) return timestampParseError(value)
      this.#parsed.set(value, timestamp)
    }
    return timestamp.at === zeroTimestamp.at ? undefined : timestamp
  }
}

/**
 * Parses the labels and annotations of an alert that has thousands of them. Values of the wrong type stay as they are.
 */
function* parseMany(alert: JsonObject): Generator<void, JsonObject, void> {
  const { labels, annotations } = alert
  return {
    ...alert,
    labels: labels instanceof Map ? ((yield* parseManyLabels(labels, 'drop')) ?? labels) : labels,
    annotations:
      annotations instanceof Map ? ((yield* parseManyLabels(annotations, 'keep')) ?? annotations) : annotations,
  }
}

function asObject(value: unknown): unknown {
  return value instanceof Map ? Object.fromEntries(value) : value
}

function notString(value: unknown): string {
  return `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type string`
}
