// Parses the body of POST /silences, with the checks and error messages of Alertmanager's go-openapi layer. The silence
// store does all other checks.

import type { MatcherInput, SilenceInput } from '../../../alerting/silences/silence-rules.ts'
import { isJsonObject, type JsonObject } from '../../../formats/go/json-object.ts'
import { timestampParseError } from '../../../formats/go/openapi/timestamp-parse-error.ts'
import {
  isStringMap,
  jsonTypeName,
  keysByLowerCase,
  stringMapError,
  unmarshalTypeError,
  withExactKeys,
} from '../../../formats/go/openapi/unmarshal.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { Timestamp } from '../../../model/time/instant.ts'
import { parseTimestamp } from '../../../model/time/timestamp.ts'
import { errorResponse, type Parsed, type ParseFailure, problemResponse } from '../../response/api-response.ts'
import { invalidBody } from '../json-body.ts'
import { findExceededLimit } from './silence-limits.ts'

const silenceFields = keysByLowerCase(['id', 'matchers', 'startsAt', 'endsAt', 'createdBy', 'comment', 'annotations'])
const matcherFields = keysByLowerCase(['name', 'value', 'isRegex', 'isEqual'])

/** encoding/json first decodes a silence into an anonymous struct, which Go's error messages describe by this text. */
const firstStruct = 'value of type struct { ID string "json:\\"id,omitempty\\"" }'

/**
 * Parses and validates a posted silence.
 * @param body the decoded JSON
 */
export function parsePostedSilence(body: unknown): Parsed<SilenceInput> {
  if (body !== null && !isJsonObject(body)) return invalidBody('silence', unmarshalTypeError(body, firstStruct))
  const silence = withExactKeys(body ?? {}, silenceFields)
  const exceeded = findExceededLimit(silence)
  if (exceeded !== undefined) return { ok: false, response: errorResponse(400, exceeded) }
  const typeError = findTypeError(silence)
  if (typeError !== undefined) return invalidBody('silence', typeError)

  // All fields have the right types here. Absent fields are reported in the order in which Alertmanager validates them.
  const { id, comment, createdBy, annotations, matchers } = silence as {
    readonly id?: string | null
    readonly comment?: string | null
    readonly createdBy?: string | null
    readonly annotations?: Readonly<Record<string, string | null>> | null
    readonly matchers?: readonly (JsonObject | null)[] | null
  }
  if (typeof comment !== 'string') return required('comment')
  if (typeof createdBy !== 'string') return required('createdBy')
  const endsAt = timestampIn(silence.endsAt)
  if (endsAt === undefined) return required('endsAt')
  if (!Array.isArray(matchers)) return required('matchers')
  if (matchers.length === 0)
    return { ok: false, response: problemResponse(612, 'matchers in body should have at least 1 items') }
  const matcherInputs: MatcherInput[] = []
  for (const [index, matcher] of matchers.entries()) {
    const missing = findMissingField(matcher, index)
    if (missing !== undefined) return required(missing)
    matcherInputs.push(matcherInput(withExactKeys(matcher as JsonObject, matcherFields)))
  }
  const startsAt = timestampIn(silence.startsAt)
  if (startsAt === undefined) return required('startsAt')
  const texts = Object.entries(annotations ?? {}).map(([key, text]) => [key, text ?? ''] as const)
  return {
    ok: true,
    value: {
      id: id ?? '',
      matchers: matcherInputs,
      startsAt,
      endsAt,
      createdBy,
      comment,
      annotations: LabelSet.fromEntries(texts),
      omitsAnnotations: annotations === undefined || annotations === null,
    },
  }
}

function required(field: string): ParseFailure {
  return { ok: false, response: problemResponse(602, `${field} in body is required`) }
}

function timestampIn(value: unknown): Timestamp | undefined {
  return typeof value === 'string' ? parseTimestamp(value) : undefined
}

/**
 * Returns the path of the first required field that a matcher lacks, or the path of the matcher itself if the matcher
 * is null. Alertmanager panics when a matcher is null, but its validation would report this path.
 */
function findMissingField(matcher: JsonObject | null | undefined, index: number): string | undefined {
  if (matcher === null || matcher === undefined) return `matchers.${index}`
  const exact = withExactKeys(matcher, matcherFields)
  for (const field of ['isRegex', 'name', 'value']) {
    if (!isGiven(exact[field])) return `matchers.${index}.${field}`
  }
  return undefined
}

function matcherInput(matcher: JsonObject): MatcherInput {
  const isEqual = matcher.isEqual ?? true
  const type = matcher.isRegex === true ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!='
  // `name` and `value` are strings here, because findTypeError and findMissingField have checked their types.
  return { type, name: matcher.name as string, value: matcher.value as string }
}

/**
 * Returns an error message for the first field with a wrong type. Go decodes `id` first, and then the other fields in
 * the order of the body.
 */
function findTypeError(silence: JsonObject): string | undefined {
  const { id } = silence
  if (isGiven(id) && typeof id !== 'string') return unmarshalTypeError(id, 'struct field .id of type string')
  for (const [field, value] of Object.entries(silence)) {
    const error = isGiven(value) ? fieldTypeError(field, value) : undefined
    if (error !== undefined) return error
  }
  return undefined
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null
}

function fieldTypeError(field: string, value: unknown): string | undefined {
  switch (field) {
    case 'comment':
    case 'createdBy':
      return typeof value === 'string'
        ? undefined
        : unmarshalTypeError(value, `struct field Silence.${field} of type string`)
    case 'annotations':
      return isStringMap(value) ? undefined : stringMapError(value, 'Silence.annotations')
    case 'startsAt':
    case 'endsAt':
      return timestampError(value)
    case 'matchers':
      return matchersTypeError(value)
    default:
      return undefined
  }
}

function timestampError(value: unknown): string | undefined {
  if (typeof value !== 'string') return `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type string`
  return parseTimestamp(value) === undefined ? timestampParseError(value) : undefined
}

function matchersTypeError(value: unknown): string | undefined {
  if (!Array.isArray(value)) return unmarshalTypeError(value, 'struct field Silence.matchers of type models.Matchers')
  const items: readonly unknown[] = value
  for (const [index, item] of items.entries()) {
    if (item === null) continue
    // Go's message for a matcher that is not an object lacks the words "Go struct field", so unmarshalTypeError cannot
    // create it.
    if (!isJsonObject(item))
      return `json: cannot unmarshal ${jsonTypeName(item)} into Silence.matchers.${index} of type models.Matcher`
    for (const [name, inner] of Object.entries(withExactKeys(item, matcherFields))) {
      const type = name === 'name' || name === 'value' ? 'string' : 'bool'
      if (isGiven(inner) && jsonTypeName(inner) !== type) {
        return unmarshalTypeError(inner, `struct field Silence.matchers.${index}.${name} of type ${type}`)
      }
    }
  }
  return undefined
}
