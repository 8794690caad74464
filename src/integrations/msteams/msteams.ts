// The integration with Microsoft Teams through an Office 365 connector: posts a message card. The integration msteamsv2
// is its successor. Follows Alertmanager's notify/msteams.

import type { JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { classifyTeamsResponse } from '../http/classify-teams-response.ts'
import { overHttp } from '../http/over-http.ts'
import { postJson } from '../http/post-json.ts'
import { readWebhookUrl } from '../http/webhook-url.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { moodOf, payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { bytesInJson, roomIn, truncateTo } from '../rendering/truncate.ts'
import { type MsteamsConfig, msteamsConfig } from './schema.ts'

/**
 * The maximum size of a message, in bytes. Microsoft documents 28 KB, but its connectors refuse messages of more than
 * about 20,800 bytes.
 */
const maxMessageBytes = 20_000

const colors = { firing: '8C1A1A', warning: 'E67E22', info: '1A5FB4', resolved: '2DC72D' } as const

export const msteams = defineIntegration({
  name: 'msteams',
  key: 'msteams_configs',
  config: msteamsConfig,
  service: (config) => [config.webhookUrl, config.webhookUrlFile],
  ...overHttp({ name: 'msteams', request: msteamsRequest, classify: classifyTeamsResponse }),
})

export async function msteamsRequest(input: RequestInput<MsteamsConfig>): Promise<HttpRequest> {
  const { config } = input
  const payload = payloadOf(input)
  const render = fieldRenderer(input, payload)
  const renderShort = (option: string, template: string): string =>
    truncateTo(render.text(option, template), roomIn(String, maxMessageBytes / 4))
  const title = renderShort('title', config.title)
  const summary = renderShort('summary', config.summary)
  const cardWith = (text: string): JsonValue => ({
    '@context': 'http://schema.org/extensions',
    type: 'MessageCard',
    title,
    text,
    summary,
    themeColor: colors[moodOf(payload)],
  })
  const field = {
    option: 'text',
    template: config.text,
    limit: roomIn(cardWith, maxMessageBytes),
    outlineLimit: bytesInJson(maxMessageBytes * 0.75),
  }
  const text = renderWithin(input, { ...payload, markup: markups.teams }, field)
  return postJson(await readWebhookUrl(input), cardWith(text))
}
