// Classifies the responses of Slack, which reports failures in the body of a response with status 200. Follows
// Alertmanager's notify/slack/slack.go.

import type { FailureReason } from '../../model/notification.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { classifyByStatus, excerpt } from '../http/classify-response.ts'
import { deliveryDataFor } from './message.ts'

const byStatus = classifyByStatus()

/**
 * Classifies a response.
 * @param options.remember whether the result contains the data that is needed to update the message later
 */
export function classifySlackResponse(response: HttpResponse, options: { readonly remember: boolean }): SendResult {
  const result = byStatus(response)
  if (!result.sent) return result
  if (response.headers['content-type']?.startsWith('application/json')) return classifyJson(response.body, options)
  // An incoming webhook responds with plain text.
  if (response.body === 'ok') return { sent: true }
  return failure(`received an error response from Slack: ${excerpt(response.body)}`, { retry: false })
}

/**
 * Slack's errors for a message that cannot be updated: it was deleted, it belongs to another app, the workspace does not
 * allow changes of old messages, or the new text is too long for an update.
 */
const updateErrors: readonly (string | undefined)[] = [
  'message_not_found',
  'cant_update_message',
  'edit_window_closed',
  'msg_too_long',
]

/** Returns true if Slack has refused to update a message, because the message cannot be updated any more. */
export function saysNotUpdatable({ body }: HttpResponse): boolean {
  return updateErrors.includes(parseSlackResponse(body)?.error)
}

/** The errors of chat.postMessage for a thread that is gone, or that takes no replies. */
const threadErrors =
  /^(?:thread_not_found|message_not_found|cannot_reply_to_message|restricted_action_(?:thread_locked|non_threadable_channel))$/

/** Returns true if Slack has refused a reply because of its thread. */
export function saysNoThread({ body }: HttpResponse): boolean {
  return threadErrors.test(parseSlackResponse(body)?.error ?? '')
}

/** The errors that Slack's reference of chat.postMessage attributes to its own side, or to a limit that passes. */
const temporaryErrors: ReadonlyMap<string, FailureReason> = new Map([
  ['internal_error', 'serverError'],
  ['fatal_error', 'serverError'],
  ['service_unavailable', 'serverError'],
  ['request_timeout', 'serverError'],
  ['team_added_to_org', 'serverError'],
  ['org_login_required', 'serverError'],
  ['ratelimited', 'rateLimited'],
  ['rate_limited', 'rateLimited'],
])

function classifyJson(body: string, { remember }: { readonly remember: boolean }): SendResult {
  const response = parseSlackResponse(body)
  if (response === undefined)
    return failure(`could not unmarshal JSON response ${JSON.stringify(excerpt(body))}`, { retry: true })
  if (!response.ok) {
    const reason = temporaryErrors.get(response.error)
    const error = `error response from Slack: ${excerpt(response.error)}`
    return { sent: false, retry: reason !== undefined, reason: reason ?? 'clientError', error }
  }
  if (!remember || response.ts === '' || response.channel === '') return { sent: true }
  return { sent: true, data: deliveryDataFor(response.ts, response.channel) }
}

interface SlackResponse {
  readonly ok: boolean
  readonly error: string
  readonly ts: string
  readonly channel: string
}

/**
 * Parses a JSON response. Returns undefined if the body has an unexpected format. As in Go, missing members get their
 * zero value.
 */
function parseSlackResponse(body: string): SlackResponse | undefined {
  let value: unknown
  try {
    value = JSON.parse(body)
  } catch {
    return undefined
  }
  if (typeof value !== 'object' || Array.isArray(value)) return undefined
  const { ok, error, ts, channel } = { ok: null, error: null, ts: null, channel: null, ...value }
  if (ok !== null && typeof ok !== 'boolean') return undefined
  for (const text of [error, ts, channel]) if (text !== null && typeof text !== 'string') return undefined
  return { ok: ok ?? false, error: error ?? '', ts: ts ?? '', channel: channel ?? '' }
}

function failure(error: string, { retry }: { readonly retry: boolean }): SendResult {
  return { sent: false, retry, reason: 'clientError', error }
}
