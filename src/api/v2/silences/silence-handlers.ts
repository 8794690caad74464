// The handlers of /api/v2/silences and /api/v2/silence/{silenceID}.

import type { Admission, SilenceRefusal, Written } from '../../../alerting/silences/silence-change.ts'
import { goQuote } from '../../../formats/go/text/quote.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { type Silence, type SilenceState, silenceState } from '../../../model/silence.ts'
import { outdatedStatus, versionHeader } from '../../../model/version-header.ts'
import type { ApiDeps } from '../../api-deps.ts'
import {
  type ApiResponse,
  emptyResponse,
  errorResponse,
  jsonResponse,
  problemResponse,
} from '../../response/api-response.ts'
import { bodyOfTexts, jsonArray } from '../../response/json-stream.ts'
import type { ApiRequest } from '../api-request.ts'
import { parseJsonBody } from '../json-body.ts'
import { parseFilter } from '../matcher-parameters.ts'
import type { StepRunner } from '../step-runner.ts'
import { parsePostedSilence } from './posted-silence.ts'
import { admissionFor, attributeTo } from './silence-admission.ts'
import { silenceJson } from './silence-json.ts'

/**
 * GET /silences: lists silences in the order of the store. Behaves like getSilencesHandler in Alertmanager's
 * api/v2/api.go.
 */
export async function listSilences(deps: ApiDeps, { query, isAborted }: ApiRequest): Promise<ApiResponse> {
  const filter = await parseFilter(query, deps)
  if (!filter.ok) return filter.response
  const isListed: Readonly<Record<SilenceState, boolean>> = {
    active: query.flag('active'),
    pending: query.flag('pending'),
    expired: query.flag('expired'),
  }
  const now = deps.clock.now()
  const listed: { readonly silence: Silence; readonly state: SilenceState }[] = []
  for (const silence of deps.silences.list()) {
    const state = silenceState(silence, now)
    if (isListed[state] && hasMatchers(silence, filter.value)) listed.push({ silence, state })
  }
  const budget = deps.scheduler.startJob(isAborted)
  const texts = jsonArray(listed, ({ silence, state }) => silenceJson(silence, state))
  return { status: 200, body: await bodyOfTexts(texts, budget) }
}

/** GET /silence/{silenceID}. */
export function getSilence(deps: ApiDeps, { silenceID }: ApiRequest): ApiResponse {
  if (!isUuid(silenceID)) return notUuid(silenceID)
  const silence = deps.silences.get(silenceID)
  if (silence === undefined) return { status: 404 }
  return { status: 200, body: `${silenceJson(silence, silenceState(silence, deps.clock.now()))}\n` }
}

/** DELETE /silence/{silenceID}: expires the silence. Also succeeds when the silence has already expired. */
export async function deleteSilence(deps: ApiDeps, request: ApiRequest): Promise<ApiResponse> {
  const { silenceID, basedOn } = request
  if (!isUuid(silenceID)) return notUuid(silenceID)
  if (Number.isNaN(basedOn)) return invalidVersion
  const result = await deps.silences.expireVersion(silenceID, { admit: admissionOf(request, deps), basedOn })
  await deps.silenceChangeWritten?.()
  if (result.ok) return basedOn === undefined ? emptyResponse : writtenResponse(result, deps)
  return result.code === 'not found' ? { status: 404 } : refusalResponse(result)
}

/**
 * POST /silences: creates or updates a silence, and responds after the silence is on disk. Behaves like
 * postSilencesHandler in Alertmanager's api/v2/api.go.
 */
export async function postSilence(deps: ApiDeps, runner: StepRunner, request: ApiRequest): Promise<ApiResponse> {
  const body = await runner.run(parseJsonBody(request.body, 'silence'))
  if (!body.ok) return body.response
  const silence = parsePostedSilence(body.value)
  if (!silence.ok) return silence.response
  const { caller, basedOn } = request
  if (Number.isNaN(basedOn)) return invalidVersion
  const input = caller === undefined ? silence.value : attributeTo(caller, silence.value, request.claimedAuthor)
  const result = await deps.silences.write({ ...input, basedOn }, admissionOf(request, deps))
  await deps.silenceChangeWritten?.()
  if (!result.ok) return refusalResponse(result)
  return basedOn === undefined ? jsonResponse({ silenceID: result.silence.id }) : writtenResponse(result, deps)
}

const invalidVersion = errorResponse(
  400,
  `the header ${versionHeader} must be the updatedAt of the silence, such as 2026-01-31T12:00:00.000Z`,
)

/** A client that names versions needs the one it has written. A later GET could already return someone else's. */
function writtenResponse({ silence, isChanged }: Written, { clock }: ApiDeps): ApiResponse {
  const json = silenceJson(silence, silenceState(silence, clock.now()))
  return jsonResponse({ silenceID: silence.id, silence: JSON.parse(json), isChanged })
}

/** A server that identifies its clients ignores the name that a client claims. */
function admissionOf({ caller, claimedAuthor: author, isAborted }: ApiRequest, deps: ApiDeps): Admission | undefined {
  if (caller === undefined) return author === undefined ? undefined : async () => ({ author })
  const admit = admissionFor(caller, deps, isAborted)
  // A silence policy needs no logins.
  return caller.identity || author === undefined ? admit : async (change) => ({ author, ...(await admit(change)) })
}

/** The response to a change that was refused. */
export function refusalResponse({ code, message }: SilenceRefusal): ApiResponse {
  return errorResponse(statusOf(code), message)
}

function statusOf(code: SilenceRefusal['code']): 400 | 403 | 404 | 412 | 500 | 503 {
  switch (code) {
    case 'forbidden':
      return 403
    case 'not found':
      return 404
    case 'outdated':
      return outdatedStatus
    case 'invalid':
      return 400
    case 'storage':
      return 500
    case 'stalled':
      return 503
    default:
      return code satisfies never
  }
}

/**
 * True when a set of the silence's matchers contains each of these matchers, with the same name, operator and value.
 * The matchers are not applied to labels.
 */
function hasMatchers(silence: Silence, matchers: readonly Matcher[]): boolean {
  const sets = [silence.matchers, ...(silence.extension?.alternatives ?? [])]
  return sets.some((set) => matchers.every((matcher) => set.some((own) => own.equals(matcher))))
}

/**
 * Whether Go's package google/uuid accepts the text. It accepts a UUID in any case, with or without dashes, and as a
 * URN. It also accepts a UUID between any two characters, which are meant to be braces. The text is not normalized
 * before the silence is looked up.
 */
function isUuid(text: string): boolean {
  return (
    /^[0-9a-f]{32}$/i.test(text) ||
    dashedUuid.test(text.replace(/^urn:uuid:/i, '')) ||
    dashedUuid.test(text.slice(1, -1))
  )
}

const dashedUuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i

function notUuid(text: string): ApiResponse {
  return problemResponse(601, `silenceID in path must be of type uuid: ${goQuote(text)}`)
}
