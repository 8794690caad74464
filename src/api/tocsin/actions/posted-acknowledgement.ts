// Checks the body of POST /api/tocsin/v1/acknowledgements, also against the silence policy.

import type { AcknowledgementInput } from '../../../acknowledgements/acknowledgement-store.ts'
import type { JsonObject } from '../../../go/json-object.ts'
import type { Caller } from '../../../identity/caller.ts'
import { isUserName } from '../../../identity/identity.ts'
import { findViolations } from '../../../identity/silences/silence-policy.ts'
import { policyRefusal } from '../../../model/policy-override.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../../model/time/timestamp.ts'
import type { Parsed } from '../../response/api-response.ts'
import { invalid } from './json-request.ts'

/** As many as one commit writes. */
const maxFingerprints = 500
const maxCommentLength = 1024

interface Circumstances {
  readonly caller: Caller | undefined
  readonly now: Instant
}

/** Returns the distinct fingerprints of a request. */
export function parseFingerprints(value: unknown): Parsed<readonly string[]> {
  const isValid = Array.isArray(value) && value.every((each) => typeof each === 'string' && /^[0-9a-f]{16}$/.test(each))
  if (!isValid || value.length === 0 || value.length > maxFingerprints)
    return invalid(`expected 1 to ${maxFingerprints} fingerprints of alerts, such as 6bc9f93b02613edd`)
  return { ok: true, value: [...new Set<string>(value)] }
}

/** Returns who acknowledges, why and for how long. */
export function parseAcknowledgement(fields: JsonObject, { caller, now }: Circumstances): Parsed<AcknowledgementInput> {
  const { comment = '' } = fields
  const createdBy = caller?.identity?.name ?? fields.createdBy
  if (!isUserName(createdBy)) return invalid('createdBy must be a name of 1 to 256 characters')
  if (typeof comment !== 'string' || comment.length > maxCommentLength)
    return invalid(`comment must be a text of at most ${maxCommentLength} characters`)
  const endsAt = typeof fields.endsAt === 'string' ? parseTimestamp(fields.endsAt)?.at : undefined
  if (fields.endsAt !== undefined && (endsAt === undefined || endsAt <= now))
    return invalid('endsAt must be a time in the future, written like 2026-01-31T12:00:00Z')
  return applyPolicy({ createdBy, comment, endsAt }, { caller, now })
}

/** Applies the rules about durations and comments. The others limit what matchers select, and an acknowledgement has none. */
function applyPolicy(input: AcknowledgementInput, { caller, now }: Circumstances): Parsed<AcknowledgementInput> {
  const rules = (caller?.silencePolicy ?? []).map((rule) => ({ ...rule, requiredMatchers: [] }))
  const limits = rules.flatMap(({ maxDuration }) => maxDuration ?? [])
  const endsAt = input.endsAt ?? (limits.length === 0 ? undefined : now + Math.min(...limits))
  const silence = {
    matchers: [],
    comment: input.comment,
    startsAt: timestampOf(now),
    endsAt: timestampOf(endsAt ?? now),
  }
  const violations = findViolations(rules, { silence, now, alerts: undefined })
  return violations.length > 0
    ? invalid(policyRefusal + violations.join('; '))
    : { ok: true, value: { ...input, endsAt } }
}
