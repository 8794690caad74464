// Classifies the responses of Slack, which reports failures in the body of a response with status 200. Follows
// Alertmanager's notify/slack/slack.go.

import type { FailureReason } from '../../model/notification.ts'
import { parseResponseObject, parseResponseStruct } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { classifyByStatus, excerpt, explained } from '../http/classify-response.ts'
import type { PostedMessage } from './message.ts'

const byStatus = classifyByStatus()

/**
 * The errors that Slack's references of chat.postMessage and chat.update attribute to its own side, or to a limit that
 * passes.
 */
const temporaryErrors: ReadonlyMap<string, FailureReason> = new Map([
  ['internal_error', 'serverError'],
  ['fatal_error', 'serverError'],
  ['service_unavailable', 'serverError'],
  ['request_timeout', 'serverError'],
  ['team_added_to_org', 'serverError'],
  ['org_login_required', 'serverError'],
  ['update_failed', 'serverError'],
  ['external_channel_migrating', 'serverError'],
  ['ratelimited', 'rateLimited'],
  ['rate_limited', 'rateLimited'],
])

/** Classifies a response of Slack's API, which is JSON, or of an incoming webhook, which is plain text. */
export function classifySlackResponse(response: HttpResponse): SendResult {
  const result = classifyByFormat(response)
  if (result.sent) return result
  const reason = temporaryErrors.get(parseSlackResponse(response.body)?.error ?? response.body)
  return reason === undefined ? result : { ...result, retry: true, reason }
}

/** Returns the message that a successful response identifies, or undefined if it identifies none. */
export function postedMessageOf(response: HttpResponse | undefined): PostedMessage | undefined {
  const { ts = '', channel = '' } = parseSlackResponse(response?.body ?? '') ?? {}
  return ts === '' || channel === '' ? undefined : { ts, channel }
}

function classifyByFormat(response: HttpResponse): SendResult {
  const { headers, body } = response
  const result = byStatus(response)
  if (!result.sent) return result
  const isJson = /^application\/json/i.test(headers['content-type'] ?? '') || parseResponseObject(body) !== undefined
  if (!isJson)
    return body === 'ok'
      ? result
      : unclear(explained('received an error response from Slack', response), { retry: false })
  const parsed = parseSlackResponse(body)
  if (parsed === undefined)
    return unclear(`could not unmarshal JSON response ${JSON.stringify(excerpt(body))}`, { retry: true })
  if (parsed.ok) return result
  const error = explained('error response from Slack', response, parsed.hasDetails ? '' : parsed.error)
  const isRejection = parsed.ok === false && parsed.error !== ''
  return isRejection ? { sent: false, retry: false, reason: 'clientError', error } : unclear(error, { retry: false })
}

interface SlackResponse {
  /** Null if the response does not say. */
  readonly ok: boolean | null
  readonly error: string
  /**
   * Whether there are further members, such as `needed` with a missing scope, or `response_metadata` with an invalid
   * field.
   */
  readonly hasDetails: boolean
  readonly ts: string
  readonly channel: string
}

/**
 * Parses a JSON response. Returns undefined if the body has an unexpected format. As in Go, missing texts are
 * empty.
 */
function parseSlackResponse(body: string): SlackResponse | undefined {
  const members = parseResponseStruct(body)
  if (members === undefined) return undefined
  const { ok, error, ts, channel, ...details } = {
    // Rocket.Chat takes Slack's messages, and answers `{"success":true}`.
    ok: 'success' in members && members.success === true ? true : null,
    error: null,
    ts: null,
    channel: null,
    ...(members as object),
  }
  if (ok !== null && typeof ok !== 'boolean') return undefined
  for (const text of [error, ts, channel]) if (text !== null && typeof text !== 'string') return undefined
  const hasDetails = Object.keys(details).length > 0
  return { ok, error: error ?? '', hasDetails, ts: ts ?? '', channel: channel ?? '' }
}

/** Other chats take Slack's messages, and answer in their own way. So the message may have been posted. */
function unclear(error: string, { retry }: { readonly retry: boolean }): SendResult {
  return { sent: false, retry, reason: 'clientError', error, mayHaveArrived: true }
}
