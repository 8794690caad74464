// Classifies Telegram's responses by their body, and ignores the status. So does extractOk of telebot, the library that
// Alertmanager's notify/telegram/telegram.go uses.

import { type Duration, second } from '../../model/time/instant.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { excerpt, explained, failureReasonOf, retryAfter } from '../http/classify-response.ts'

/**
 * Classifies a response. Every failure is retried, as in Alertmanager.
 * @param threadId the `message_thread_id` of the request
 */
export function classifyTelegramResponse(response: HttpResponse, threadId: number): SendResult {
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
  const remedy = migrationIn(body.parameters) ?? remedyFor(description, threadId)
  return {
    sent: false,
    retry: true,
    reason: failureReasonOf(code),
    error: `${explained('telegram', response, description)} (${code})${remedy ? `; ${remedy}` : ''}`,
    ...(retryAfterIn(body.parameters) ?? retryAfter(response)),
  }
}

/** A group gets another id when it becomes a supergroup. */
function migrationIn(parameters: unknown): string | undefined {
  const { migrate_to_chat_id: id } = (parameters ?? {}) as { readonly migrate_to_chat_id?: unknown }
  return typeof id === 'number' ? `the group has a new id: set chat_id to ${id}` : undefined
}

/** The links in Telegram's apps show a group's id without its `-100`, and the topic General with the id 1. */
function remedyFor(description: string, threadId: number): string | undefined {
  if (/chat not found/i.test(description))
    return 'check chat_id, which begins with -100 for a channel and most groups, and that the bot is a member of that chat'
  if (!/thread not found/i.test(description)) return undefined
  return threadId === 1
    ? 'the topic General takes no id: remove message_thread_id'
    : 'check that message_thread_id is the id of a topic in that chat'
}

/**
 * Returns the delay that Telegram asks for in `retry_after`, which is in seconds
 * (https://core.telegram.org/bots/api#responseparameters).
 */
function retryAfterIn(parameters: unknown): { readonly after: Duration } | undefined {
  const { retry_after: seconds } = (parameters ?? {}) as { readonly retry_after?: unknown }
  return typeof seconds === 'number' && seconds > 0 ? { after: seconds * second } : undefined
}
