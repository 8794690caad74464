// The Slack integration: posts a message with one attachment, through an incoming webhook or as an app. An app can also
// update its message later. Follows Alertmanager's notify/slack.

import type { HttpResponse } from '../../platform/network/network.ts'
import { type Attempt, defineIntegration, type SendResult } from '../contract.ts'
import type { RequestOutcome } from '../http/over-http.ts'
import { postToChannel } from '../http/post-to-channel.ts'
import { classifySlackResponse, saysNotUpdatable } from './classify-response.ts'
import { checkSlackGlobals, inheritSlack, slackGlobals } from './globals.ts'
import { type SlackMessage, type SlackRequest, slackMessage } from './message.ts'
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

/** Updates the group's previous message. If there is none, or if it cannot be updated, posts a new one. */
async function sendSlackMessage(attempt: Attempt<SlackConfig>, { update, post }: SlackMessage): Promise<SendResult> {
  const classify = (response: HttpResponse, { updateMessage }: SlackConfig): SendResult =>
    classifySlackResponse(response, { remember: updateMessage })
  const send = ({ request, channel }: SlackRequest): Promise<RequestOutcome> =>
    postToChannel(attempt, request, { name: 'slack', channel, classify })
  if (update !== undefined) {
    const { result, response } = await send(update)
    if (response === undefined || !saysNotUpdatable(response)) return result
  }
  return (await send(post)).result
}
