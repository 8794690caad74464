// Classifies Telegram's responses by their body, and ignores the status. So does extractOk of telebot, the library that
// Alertmanager's notify/telegram/telegram.go uses.

import { type Duration, second } from '../../model/time/instant.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { excerpt, explained, failureReasonOf, retryAfter } from '../http/classify-response.ts'

/** Classifies a response. Every failure is retried, as in Alertmanager. */
export function classifyTelegramResponse(response: HttpResponse): SendResult {
  const body = parseResponseObject(response.body)
  if (body?.ok === true) return { sent: true }
  if (body === undefined) {
    return {
      sent: false,
      retry: true,
      reason: 'other',
      error: `status code ${response.status} with an unexpected body: ${JSON.stringify(excerpt(response.body))}`,
      ...retryAfter(response),
    }
  }
  const code = typeof body.error_code === 'number' ? body.error_code : response.status
  const description = typeof body.description === 'string' ? body.description : ''
  return {
    sent: false,
    retry: true,
    reason: failureReasonOf(code),
    error: `${explained('telegram', response, description)} (${code})${migrationIn(body.parameters)}`,
    ...(retryAfterIn(body.parameters) ?? retryAfter(response)),
  }
}

/** A group gets another id when it becomes a supergroup. */
function migrationIn(parameters: unknown): string {
  const { migrate_to_chat_id: id } = (parameters ?? {}) as { readonly migrate_to_chat_id?: unknown }
  return typeof id === 'number' ? `; the group has a new id: set chat_id to ${id}` : ''
}

/**
 * Returns the delay that Telegram asks for in `retry_after`, which is in seconds
 * (https://core.telegram.org/bots/api#responseparameters).
 */
function retryAfterIn(parameters: unknown): { readonly after: Duration } | undefined {
  const { retry_after: seconds } = (parameters ?? {}) as { readonly retry_after?: unknown }
  return typeof seconds === 'number' && seconds > 0 ? { after: seconds * second } : undefined
}
