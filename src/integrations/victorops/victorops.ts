// The integration with VictorOps, which is now called Splunk On-Call: sends one event for each notification. Follows
// Alertmanager's notify/victorops/victorops.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { overHttp } from '../http/over-http.ts'
import { appendPath, withTrailingSlash } from '../http/request-url.ts'
import { inheritSecret } from '../inherit-secret.ts'
import { type FieldRenderer, fieldRenderer, repairing } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { type PriorityScale, priorityOfWorst } from '../rendering/render-priority.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codePoints } from '../rendering/truncate.ts'
import { victoropsGlobals } from './globals.ts'
import { type VictoropsConfig, victoropsConfig } from './schema.ts'

export const victorops = defineIntegration({
  name: 'victorops',
  key: 'victorops_configs',
  keepsIncidents: true,
  config: victoropsConfig,
  service: (config) => [config.apiUrl, config.apiKey, config.apiKeyFile, config.routingKey],
  globals: victoropsGlobals,
  baseUrlKey: 'victorops_api_url',
  inherit(config, globals, report) {
    const apiUrl = config.apiUrl ?? globals.victoropsApiUrl
    const [apiKey, apiKeyFile] = inheritSecret(
      [config.apiKey, config.apiKeyFile],
      [globals.victoropsApiKey, globals.victoropsApiKeyFile],
    )
    if (apiUrl === undefined)
      report('api_url', 'this victorops integration has no url', 'Add api_url here, or victorops_api_url to global.')
    if (apiKey === undefined && apiKeyFile === '')
      report('api_key', 'this victorops integration has no key', 'Add api_key here, or victorops_api_key to global.')
    return { ...config, apiUrl: apiUrl && withTrailingSlash(apiUrl), apiKey, apiKeyFile }
  },
  ...overHttp({ name: 'victorops', request: victoropsRequest }),
})

/** VictorOps's limit for the state message, in characters. */
const maxMessageLength = 20_480

const messageTypes: PriorityScale = {
  valid: ['CRITICAL', 'WARNING', 'INFO'],
  byLevel: { critical: 'CRITICAL', warning: 'WARNING', other: 'CRITICAL', info: 'INFO' },
}

export async function victoropsRequest(input: RequestInput<VictoropsConfig>): Promise<HttpRequest> {
  const { config, readFile } = input
  const key = config.apiKey?.reveal() ?? (await readFile('api_key_file', config.apiKeyFile))
  const payload = payloadOf(input)
  const render = fieldRenderer(input, payload)
  return {
    method: 'POST',
    url: appendPath(config.apiUrl ?? '', `${key}/${render.strict('routing_key', config.routingKey)}`),
    headers: { 'Content-Type': 'application/json' },
    body: `${goJson(victoropsEvent(input, payload, render))}\n`,
    secrets: [key],
  }
}

function victoropsEvent(input: RequestInput<VictoropsConfig>, payload: Payload, render: FieldRenderer): JsonValue {
  const { config } = input
  // Without a name, a new incident shows only the hash in `entity_id`.
  const renderName = payload.status === 'firing' && config.entityDisplayName !== '' ? render.required : render.text
  // This object has no prototype, because a custom field may be named __proto__.
  const fields: Record<string, JsonValue> = Object.assign(Object.create(null), {
    message_type: payload.status === 'resolved' ? 'RECOVERY' : messageType(config.messageType, payload, render),
    entity_id: groupHash(payload.groupKey),
    entity_display_name: renderName('entity_display_name', config.entityDisplayName),
    state_message: renderWithin(input, payload, {
      option: 'state_message',
      template: config.stateMessage,
      limit: codePoints(maxMessageLength),
    }),
    monitoring_tool: render.optional('monitoring_tool', config.monitoringTool),
  })
  for (const [name, template] of config.customFields) fields[name] = render.text(`custom_fields.${name}`, template)
  return fields
}

/** As in Alertmanager, an invalid value means `CRITICAL`. */
function messageType(template: string, payload: Payload, render: FieldRenderer): string {
  const text =
    repairing(payload, () => render.strict('message_type', template)) ?? priorityOfWorst(payload, messageTypes)
  return messageTypes.valid.includes(text) ? text : 'CRITICAL'
}
