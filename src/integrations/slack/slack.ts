// The Slack integration: posts a message with one attachment, through an incoming webhook or as an app. An app can also
// update its message later, and reply to it. Follows Alertmanager's notify/slack.

import { type Attempt, afterEarlier, defineIntegration, type SendResult } from '../contract.ts'
import type { RequestOutcome } from '../http/over-http.ts'
import { postToChannel } from '../http/post-to-channel.ts'
import { classifySlackResponse, postedMessageOf } from './classify-response.ts'
import { checkSlackGlobals, inheritSlack, slackGlobals } from './globals.ts'
import {
  deliveryDataFor,
  type PostedMessage,
  postedMessageIn,
  postRequest,
  type SlackMessage,
  type SlackRequest,
  slackMessage,
  updateRequest,
} from './message.ts'
import { type SlackConfig, slackConfig } from './schema.ts'

export const slack = defineIntegration({
  name: 'slack',
  key: 'slack_configs',
  config: slackConfig,
  service({ apiUrl, apiUrlFile, appUrl, appToken, appTokenFile, channel }) {
    // An app's messages are limited for each channel (Slack's reference of chat.postMessage).
    const isApp = appToken !== undefined || appTokenFile !== '' || apiUrl?.reveal().endsWith('/chat.postMessage')
    return [apiUrl, apiUrlFile, appUrl, appToken, appTokenFile, isApp && channel]
  },
  destination: (config) => [config.channel],
  globals: slackGlobals,
  checkGlobals: checkSlackGlobals,
  inherit: inheritSlack,
  compose: slackMessage,
  send: continueOrPost,
})

/**
 * Continues the group's first message. Posts a new one if there is none, or if Slack refuses that permanently, whatever
 * the cause: the message may be deleted, too old or of another app, and its channel archived or in another workspace.
 */
async function continueOrPost(attempt: Attempt<SlackConfig>, message: SlackMessage): Promise<SendResult> {
  const { config, delivery } = attempt
  const isRemembered = config.updateMessage || config.postUpdatesToThread
  const first = isRemembered ? postedMessageIn(delivery.previous, message) : undefined
  const continued = first && (await continueMessage(attempt, message, first))
  if (first && continued) {
    const lacksDestination = delivery.previous?.destination === undefined && message.channel !== ''
    if (continued.sent && lacksDestination) return { ...continued, data: deliveryDataFor(first, message) }
    if (continued.sent || continued.retry) return continued
  }
  const { result, response } = await send(attempt, postRequest(message))
  if (!result.sent) return afterEarlier(continued, result)
  const posted = isRemembered ? postedMessageOf(response) : undefined
  if (posted !== undefined) return { ...result, data: deliveryDataFor(posted, message) }
  // An earlier message is no longer the one that people look at.
  return delivery.previous?.threadTs === undefined ? result : { ...result, data: {} }
}

/** Updates a posted message, replies to it, or both. */
async function continueMessage(
  attempt: Attempt<SlackConfig>,
  message: SlackMessage,
  first: PostedMessage,
): Promise<SendResult> {
  const { updateMessage, postUpdatesToThread } = attempt.config
  const updated = updateMessage ? (await send(attempt, updateRequest(message, first))).result : undefined
  if (updated && (!updated.sent || !postUpdatesToThread)) return updated
  return afterEarlier(updated, (await send(attempt, postRequest(message, first))).result)
}

function send(attempt: Attempt<SlackConfig>, { request, channel }: SlackRequest): Promise<RequestOutcome> {
  return postToChannel(attempt, request, { name: 'slack', channel, classify: classifySlackResponse })
}
