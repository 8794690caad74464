// The Discord integration: posts a message with one embed to a webhook. Follows Alertmanager's notify/discord.

import { parseGoUrl } from '../../formats/go/url.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { overHttp } from '../http/over-http.ts'
import { postJson } from '../http/post-json.ts'
import { appendQuery } from '../http/request-url.ts'
import { readWebhookUrl } from '../http/webhook-url.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { renderRunes } from '../rendering/option-renderer.ts'
import { moodOf, payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codePoints } from '../rendering/truncate.ts'
import { type DiscordConfig, discordConfig } from './schema.ts'

/** Discord's limits, in characters. */
const maxLength = { title: 256, message: 4096, content: 2000 } as const

const colors = { firing: 0x99_2d_22, warning: 0xe6_7e_22, info: 0x1a_5f_b4, resolved: 0x2e_cc_71 } as const

export const discord = defineIntegration({
  name: 'discord',
  key: 'discord_configs',
  config: discordConfig,
  service: (config) => [config.webhookUrl, config.webhookUrlFile],
  ...overHttp({ name: 'discord', request: discordRequest }),
})

export async function discordRequest(input: RequestInput<DiscordConfig>): Promise<HttpRequest> {
  const { config } = input
  const payload = { ...payloadOf(input), markup: markups.discord }
  const render = fieldRenderer(input, payload)
  const title = renderRunes(render.text, ['title', config.title], maxLength.title)
  const description = renderWithin(input, payload, {
    option: 'message',
    template: config.message,
    limit: codePoints(maxLength.message),
  })
  const content = renderRunes(render.text, ['content', config.content], maxLength.content)
  return postJson(withWait(await readWebhookUrl(input)), {
    content,
    embeds: [{ title, description, color: colors[moodOf(payload)] }],
    ...omitEmpty({ username: config.username, avatar_url: isUrl(config.avatarUrl) ? config.avatarUrl : '' }),
  })
}

/**
 * Without `wait=true`, Discord reports no error for a message that it has not saved (its documentation, "Execute
 * Webhook").
 */
function withWait(url: string): string {
  return /^[^#]*[?&]wait=/.test(url) ? url : appendQuery(url, { wait: 'true' })
}

function isUrl(text: string): boolean {
  try {
    parseGoUrl(text)
    return true
  } catch {
    return false
  }
}
