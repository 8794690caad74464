// The Webex integration: posts a message in Markdown to a room. Follows Alertmanager's notify/webex.

import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { member } from '../../platform/schema/field.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { overHttp } from '../http/over-http.ts'
import { postJson } from '../http/post-json.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { utf8Bytes } from '../rendering/truncate.ts'
import { type WebexConfig, webexConfig } from './schema.ts'

/** Webex's limit for a message, in bytes. */
const maxMessageBytes = 7439

const globals = {
  webex_api_url: member(httpUrl, 'The URL of the Webex API.', { initial: 'https://webexapis.com/v1/messages' }),
} as const

export const webex = defineIntegration({
  name: 'webex',
  key: 'webex_configs',
  config: webexConfig,
  service: (config) => [config.apiUrl],
  destination: (config) => [config.roomId],
  globals,
  inherit(config, { webexApiUrl }, report) {
    const apiUrl = config.apiUrl ?? webexApiUrl
    if (apiUrl === undefined)
      report('api_url', 'this webex integration has no URL', 'Add api_url here, or webex_api_url to global.')
    return { ...config, apiUrl }
  },
  ...overHttp({ name: 'webex', request: webexRequest }),
})

export function webexRequest(input: RequestInput<WebexConfig>): HttpRequest {
  const { config } = input
  const payload = { ...payloadOf(input), markup: markups.commonMark }
  const render = fieldRenderer(input, payload)
  const markdown = renderWithin(input, payload, {
    option: 'message',
    template: config.message,
    limit: utf8Bytes(maxMessageBytes),
  })
  return postJson(config.apiUrl ?? '', { markdown, ...omitEmpty({ roomId: render.strict('room_id', config.roomId) }) })
}
