// Builds the requests for one notification. Follows Alertmanager's notify/opsgenie/opsgenie.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { appendPath } from '../http/request-url.ts'
import { type FieldRenderer, fieldRenderer } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { renderRunes } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { type PriorityScale, renderPriority } from '../rendering/render-priority.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codeUnits, truncateTo } from '../rendering/truncate.ts'
import type { OpsgenieConfig } from './schema.ts'

/** Opsgenie's limits, in characters (its Alert API). */
const maxMessageLength = 130
const descriptionLimit = codeUnits(15_000)
const noteLimit = codeUnits(25_000)

/** Without a priority, Opsgenie uses P3. */
const priorities: PriorityScale = {
  valid: ['P1', 'P2', 'P3', 'P4', 'P5', ''],
  byLevel: { critical: 'P1', warning: 'P2', other: 'P3', info: 'P4' },
}

/**
 * Returns the requests in the order in which the caller must send them. After a failed request, the caller must not
 * send the remaining requests.
 */
export async function opsgenieRequests(input: RequestInput<OpsgenieConfig>): Promise<readonly HttpRequest[]> {
  const { config } = input
  const payload = payloadOf(input)
  const render = fieldRenderer(input, payload)
  const key = await renderApiKey(input, render)
  const request = (method: 'POST' | 'PUT', path: string, body: JsonValue): HttpRequest => ({
    method,
    url: appendPath(config.apiUrl ?? '', path, path === 'v2/alerts' ? {} : { identifierType: 'alias' }),
    headers: { 'Content-Type': 'application/json', Authorization: `GenieKey ${key}` },
    body: `${goJson(body)}\n`,
    secrets: [key],
  })
  const alias = groupHash(payload.groupKey)
  const source = render.optional('source', config.source)
  if (payload.status === 'resolved') return [request('POST', `v2/alerts/${alias}/close`, { source })]
  const message = renderRunes(render.required, ['message', config.message], maxMessageLength)
  const description = renderWithin(
    input,
    { ...payload, markup: markups.opsgenie },
    {
      option: 'description',
      template: config.description,
      limit: descriptionLimit,
    },
  )
  const priority = renderPriority(input, payload, { option: 'priority', template: config.priority, scale: priorities })
  const members = { alias, message, description, source, priority, details: details(config, payload, render) }
  const create = request('POST', 'v2/alerts', createAlertBody(config, render, members))
  if (!config.updateAlerts) return [create]
  return [
    create,
    request('PUT', `v2/alerts/${alias}/message`, omitEmpty({ message })),
    request('PUT', `v2/alerts/${alias}/description`, omitEmpty({ description })),
  ]
}

function createAlertBody(
  config: OpsgenieConfig,
  render: FieldRenderer,
  rendered: Readonly<Record<string, JsonValue>>,
): JsonValue {
  const members = {
    ...rendered,
    responders: responders(config, render),
    tags: splitList(render.optional('tags', config.tags)),
    note: truncateTo(render.text('note', config.note), noteLimit),
    entity: render.text('entity', config.entity),
    actions: splitList(render.optional('actions', config.actions)),
  }
  return omitEmpty(members, ['alias', 'message', 'details', 'source'])
}

function details(config: OpsgenieConfig, payload: Payload, render: FieldRenderer): Readonly<Record<string, string>> {
  // This object has no prototype, because a label may be named __proto__.
  const all: Record<string, string> = Object.create(null)
  for (const [name, value] of payload.commonLabels) all[name] = value
  for (const [name, template] of config.details) all[name] = render.text(`details.${name}`, template)
  return all
}

function responders(config: OpsgenieConfig, render: FieldRenderer): readonly Record<string, JsonValue>[] {
  return config.responders.flatMap((responder) => {
    const name = render.strict('responders', responder.name)
    const type = render.strict('responders', responder.type)
    const rest = {
      id: render.strict('responders', responder.id),
      username: render.strict('responders', responder.username),
    }
    if (name === '' && type === '' && rest.id === '' && rest.username === '') return []
    if (type !== 'teams') return [{ ...omitEmpty({ ...rest, name }), type }]
    // Alertmanager renders each team name a second time, so Tocsin does the same.
    return splitList(name).map((team) => ({ ...omitEmpty({ name: render.strict('responders', team) }), type: 'team' }))
  })
}

/** Splits a comma-separated list. Like Alertmanager, this function trims the whole text, but not each item. */
function splitList(text: string): readonly string[] {
  return text
    .trim()
    .split(',')
    .filter((part) => part !== '')
}

async function renderApiKey(
  { config, readFile }: RequestInput<OpsgenieConfig>,
  render: FieldRenderer,
): Promise<string> {
  if (config.apiKey !== undefined) return render.strict('api_key', config.apiKey.reveal())
  return render.strict('api_key_file', await readFile('api_key_file', config.apiKeyFile)).trim()
}
