// The Pushover integration: sends one message for each notification, and cancels the emergencies of a group that has
// resolved. Follows Alertmanager's notify/pushover/pushover.go.

import { markups } from '../../model/message/markup.ts'
import type { DeliveryProblem } from '../../model/notification.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { type Attempt, afterEarlier, defineIntegration, type RequestInput, type SendResult } from '../contract.ts'
import { excerpt } from '../http/classify-response.ts'
import { sendOnce } from '../http/over-http.ts'
import { encodeQuery } from '../http/request-url.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { payloadOf } from '../rendering/payload.ts'
import { type PriorityScale, renderPriority } from '../rendering/render-priority.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codePoints, truncateRunes } from '../rendering/truncate.ts'
import { type PushoverConfig, pushoverConfig } from './schema.ts'

export const pushover = defineIntegration({
  name: 'pushover',
  key: 'pushover_configs',
  config: pushoverConfig,
  service: (config) => [config.token, config.tokenFile, config.userKey, config.userKeyFile],
  destination: (config) => [config.device],
  htmlTemplates: ({ html, message }) => (html ? { message } : {}),
  compose: pushoverMessage,
  send,
})

const apiURL = 'https://api.pushover.net/1'

/** The priority of an emergency, which Pushover repeats until it is acknowledged, expires or is cancelled. */
const emergency = '2'

/** Tocsin never makes a message an emergency on its own. */
const priorities: PriorityScale = {
  valid: [emergency, '1', '0', '-1', '-2', ''],
  byLevel: { critical: '1', warning: '0', other: '0', info: '-1' },
}

interface PushoverMessage {
  readonly request: HttpRequest
  readonly isFiringEmergency: boolean
  /** Cancels the emergencies of the group. Undefined unless the group had one, and has resolved. */
  readonly cancellation: HttpRequest | undefined
}

async function send(attempt: Attempt<PushoverConfig>, message: PushoverMessage): Promise<SendResult> {
  const handling = { name: 'pushover' }
  const problems: DeliveryProblem[] = []
  const cancelled = message.cancellation && (await sendOnce(attempt, message.cancellation, handling))
  if (cancelled?.result.sent === false) {
    const result = cancelled.result
    const error = `the emergency could not be cancelled: ${result.error}`
    if (result.retry && cancelled.response !== undefined) return { ...result, error }
    // A cancellation that can never succeed must not hold back the message of the end.
    problems.push({ reason: result.reason, error })
  }
  const { result, response } = await sendOnce(attempt, message.request, handling)
  if (!result.sent) return afterEarlier(cancelled?.result, result)
  problems.push(...(result.problems ?? []))
  // Pushover accepts a message even if the user has no active device, and says so here.
  const info = parseResponseObject(response?.body ?? '')?.info
  if (typeof info === 'string' && info !== '')
    problems.push({ reason: 'clientError', error: `Pushover says: ${excerpt(info)}` })
  return {
    sent: true,
    ...(message.isFiringEmergency && { data: { emergency: 1 } }),
    ...(problems.length > 0 && { problems }),
  }
}

/** Pushover's limits, in characters. */
const maxTitleLength = 250
const maxMessageLength = 1024
const maxUrlLength = 512
const maxUrlTitleLength = 100

/** Builds the requests. That of the message has no body: the query of its URL contains the whole message. */
export async function pushoverMessage(input: RequestInput<PushoverConfig>): Promise<PushoverMessage> {
  const { config, delivery } = input
  const payload = payloadOf(input)
  const render = fieldRenderer(input, payload)
  const token = render.strict('token', config.token?.reveal() ?? (await input.readFile('token_file', config.tokenFile)))
  const user = render.strict(
    'user_key',
    config.userKey?.reveal() ?? (await input.readFile('user_key_file', config.userKeyFile)),
  )
  const field = { option: 'message', template: config.message, limit: codePoints(maxMessageLength) }
  const message = config.html
    ? renderWithin({ ...input, render: input.renderHtml }, { ...payload, markup: markups.pushoverHtml }, field)
    : renderWithin(input, payload, field)
  const priority = renderPriority(input, payload, { option: 'priority', template: config.priority, scale: priorities })
  const parameters: [string, string][] = [
    ['token', token],
    ['user', user],
    ['title', truncateRunes(render.text('title', config.title), maxTitleLength)],
    // Pushover refuses empty messages.
    ['message', message.trim() || '(no details)'],
    ['url', truncateRunes(render.optional('url', config.url), maxUrlLength)],
    ['url_title', truncateRunes(render.optional('url_title', config.urlTitle), maxUrlTitleLength)],
    ['priority', priority],
    ['retry', wholeSeconds(config.retry)],
    ['expire', wholeSeconds(config.expire)],
    ['device', render.strict('device', config.device)],
    ['sound', render.optional('sound', config.sound)],
  ]
  if (config.html) parameters.push(['html', '1'])
  if (config.monospace) parameters.push(['monospace', '1'])
  if (config.ttl >= second) parameters.push(['ttl', wholeSeconds(config.ttl)])
  // Each repetition is an emergency of its own. A tag cancels them all, even one whose receipt was lost with its
  // response.
  const tag = groupHash(delivery.logKey).slice(0, 16)
  const isFiringEmergency = payload.status === 'firing' && priority.trim() === emergency
  if (isFiringEmergency) parameters.push(['tags', tag])
  const post = (path: string, type: string): HttpRequest => ({
    method: 'POST',
    url: `${apiURL}/${path}`,
    headers: { 'Content-Type': type },
    secrets: [token, user],
  })
  const cancellation =
    payload.status === 'resolved' && delivery.previous?.emergency !== undefined
      ? {
          ...post(`receipts/cancel_by_tag/${tag}.json`, 'application/x-www-form-urlencoded'),
          body: encodeQuery([['token', token]]),
        }
      : undefined
  return { request: post(`messages.json?${encodeQuery(parameters)}`, 'text/plain'), isFiringEmergency, cancellation }
}

function wholeSeconds(duration: Duration): string {
  return String(Math.trunc(duration / second))
}
