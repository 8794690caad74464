// The integration with Microsoft Teams through a workflow of Power Automate: posts an adaptive card. Follows
// Alertmanager's notify/msteamsv2.

import type { JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { HttpClientConfig } from '../../platform/schema/http-client/http-client.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { classifyTeamsResponse } from '../http/classify-teams-response.ts'
import { overHttp } from '../http/over-http.ts'
import { postJson } from '../http/post-json.ts'
import { readWebhookUrl } from '../http/webhook-url.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { moodOf, payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { bytesInJson, roomIn, truncateRunes, truncateTo } from '../rendering/truncate.ts'
import { defaultText, defaultTitle, type Msteamsv2Config, msteamsv2Config } from './schema.ts'
import { elementsOf, isMarked, marked, runsOf } from './text-runs.ts'

/** The maximum size of a message, in bytes. Microsoft documents 28 KB. */
const maxMessageBytes = 28_000

const colors = { firing: 'Attention', warning: 'Warning', info: 'Accent', resolved: 'Good' } as const

export const msteamsv2 = defineIntegration({
  name: 'msteamsv2',
  key: 'msteamsv2_configs',
  config: msteamsv2Config,
  service: (config) => [config.webhookUrl, config.webhookUrlFile],
  inherit: inheritProxy,
  ...overHttp({ name: 'msteamsv2', request: msteamsv2Request, classify: classifyTeamsResponse }),
})

/**
 * Adds the proxy of `global.http_config` to the entry's own `http_config` if the entry configures no proxy.
 * Alertmanager's config/config.go does so for this integration only.
 */
export function inheritProxy(
  config: Msteamsv2Config,
  globals: { readonly httpConfig?: HttpClientConfig },
): Msteamsv2Config {
  const { httpConfig } = config
  const proxyUrl = globals.httpConfig?.proxyUrl
  if (httpConfig === undefined || httpConfig.proxyUrl !== undefined || proxyUrl === undefined) return config
  return { ...config, httpConfig: { ...httpConfig, proxyUrl } }
}

export async function msteamsv2Request(input: RequestInput<Msteamsv2Config>): Promise<HttpRequest> {
  const { config } = input
  const payload = { ...payloadOf(input), markup: markups.teams }
  const render = fieldRenderer(input, payload)
  const max = maxMessageBytes * 0.75
  const limit = { max, sizeOf: (text: string) => Buffer.byteLength(JSON.stringify(elementsOf(text))) }
  // The user's own templates are Markdown.
  const mayBeRuns = payload.isReadable && !payload.isShort && config.text === defaultText
  const asRuns = mayBeRuns ? render.text('text', config.text, { limit, markup: marked }) : ''
  const isRuns = isMarked(asRuns)
  const isTitleRuns = isRuns && config.title === defaultTitle
  const titleMedium = isTitleRuns ? { markup: marked } : undefined
  const title = truncateTo(render.text('title', config.title, titleMedium), roomIn(String, maxMessageBytes / 4))
  const color = colors[moodOf(payload)]
  const heading = isTitleRuns
    ? { type: 'RichTextBlock', inlines: runsOf(title, { weight: 'Bolder', size: 'Medium', color }) }
    : { type: 'TextBlock', text: title, weight: 'Bolder', size: 'Medium', wrap: true, style: 'heading', color }
  // Without it, a locked phone shows only "Sent a card". Which member Teams takes depends on how the workflow posts the
  // card.
  const summary = payload.isReadable
    ? truncateRunes(render.text('title', config.title, { markup: markups.plain }), 250)
    : ''
  const messageWith = (text: string): JsonValue => {
    const content = {
      $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
      type: 'AdaptiveCard',
      version: '1.2',
      body: [heading, ...(isRuns ? elementsOf(text) : [{ type: 'TextBlock', text, wrap: true }])],
      msteams: { width: 'full' },
      ...omitEmpty({ fallbackText: summary, speak: summary }),
    }
    const attachment = { contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }
    return { type: 'message', ...omitEmpty({ summary }), attachments: [attachment] }
  }
  const field = {
    option: 'text',
    template: config.text,
    limit: roomIn(messageWith, maxMessageBytes),
    outlineLimit: bytesInJson(max),
  }
  const text = isRuns ? truncateTo(asRuns, field.limit) : renderWithin(input, payload, field)
  return postJson(await readWebhookUrl(input), messageWith(text))
}
