// The Slack integration: posts a message with one attachment, through an incoming webhook or as an app. An app can also
// update its message later, and reply to it. Follows Alertmanager's notify/slack.

import type { HttpResponse } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, type SendResult } from '../contract.ts'
import type { RequestOutcome } from '../http/over-http.ts'
import { postToChannel } from '../http/post-to-channel.ts'
import { classifySlackResponse, saysNoThread, saysNotUpdatable } from './classify-response.ts'
import { checkSlackGlobals, inheritSlack, slackGlobals } from './globals.ts'
import {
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
  globals: slackGlobals,
  checkGlobals: checkSlackGlobals,
  inherit: inheritSlack,
  compose: slackMessage,
  send: sendSlackMessage,
})

/** Updates the group's first message, replies to it, or both. If there is none, or if Slack refuses that, posts a new one. */
async function sendSlackMessage(attempt: Attempt<SlackConfig>, message: SlackMessage): Promise<SendResult> {
  const { updateMessage, postUpdatesToThread } = attempt.config
  const isRemembered = updateMessage || postUpdatesToThread
  const send = ({ request, channel }: SlackRequest, remember = false): Promise<RequestOutcome> => {
    const classify = (response: HttpResponse): SendResult => classifySlackResponse(response, { remember })
    return postToChannel(attempt, request, { name: 'slack', channel, classify })
  }
  const first = isRemembered ? postedMessageIn(attempt.delivery.previous) : undefined
  if (first !== undefined) {
    const update = updateMessage ? await send(updateRequest(message, first)) : undefined
    if (update?.response === undefined || !saysNotUpdatable(update.response)) {
      if (update !== undefined && !(update.result.sent && postUpdatesToThread)) return update.result
      const reply = await send(postRequest(message, first))
      if (reply.response === undefined || !saysNoThread(reply.response)) return reply.result
    }
  }
  const { result } = await send(postRequest(message), isRemembered)
  const posted = result.sent ? postedMessageIn(result.data) : undefined
  // Updates overwrite the message, so its thread keeps a copy. If only the copy fails, a retry would notify the channel twice.
  if (posted !== undefined && updateMessage && postUpdatesToThread) await send(postRequest(message, posted))
  return result
}
