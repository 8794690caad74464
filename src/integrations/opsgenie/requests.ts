// Builds the requests for one notification. Follows Alertmanager's notify/opsgenie/opsgenie.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import { markups } from '../../model/message/markup.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import type { RequestInput } from '../contract.ts'
import { appendPath } from '../http/request-url.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { optionRenderer, type RenderOption, renderRunes } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codeUnits, truncateTo } from '../rendering/truncate.ts'
import type { OpsgenieConfig } from './schema.ts'

/** Opsgenie's limits, in characters (its Alert API). */
const maxMessageLength = 130
const descriptionLimit = codeUnits(15_000)
const noteLimit = codeUnits(25_000)

/**
 * Returns the requests in the order in which the caller must send them. After a failed request, the caller must not
 * send the remaining requests.
 */
export async function opsgenieRequests(input: RequestInput<OpsgenieConfig>): Promise<readonly HttpRequest[]> {
  const { config } = input
  const payload = payloadOf(input)
  const render = optionRenderer(input, payload)
  const key = await renderApiKey(input, render)
  const request = (method: 'POST' | 'PUT', path: string, body: JsonValue): HttpRequest => ({
    method,
    url: appendPath(config.apiUrl ?? '', path, path === 'v2/alerts' ? {} : { identifierType: 'alias' }),
    headers: { 'Content-Type': 'application/json', Authorization: `GenieKey ${key}` },
    body: `${goJson(body)}\n`,
    secrets: [key],
  })
  const alias = groupHash(payload.groupKey)
  const source = render('source', config.source)
  if (payload.status === 'resolved') return [request('POST', `v2/alerts/${alias}/close`, { source })]
  const message = renderRunes(render, ['message', config.message], maxMessageLength)
  const description = renderWithin(
    input,
    { ...payload, markup: markups.opsgenie },
    {
      option: 'description',
      template: config.description,
      limit: descriptionLimit,
    },
  )
  const required = { alias, message, description, source, details: details(config, payload, render) }
  const create = request('POST', 'v2/alerts', createAlertBody(config, render, required))
  if (!config.updateAlerts) return [create]
  return [
    create,
    request('PUT', `v2/alerts/${alias}/message`, omitEmpty({ message })),
    request('PUT', `v2/alerts/${alias}/description`, omitEmpty({ description })),
  ]
}

function createAlertBody(
  config: OpsgenieConfig,
  render: RenderOption,
  required: Readonly<Record<string, JsonValue>>,
): JsonValue {
  const members = {
    ...required,
    responders: responders(config, render),
    tags: splitList(render('tags', config.tags)),
    note: truncateTo(render('note', config.note), noteLimit),
    priority: render('priority', config.priority),
    entity: render('entity', config.entity),
    actions: splitList(render('actions', config.actions)),
  }
  return omitEmpty(members, ['alias', 'message', 'details', 'source'])
}

function details(config: OpsgenieConfig, payload: Payload, render: RenderOption): Readonly<Record<string, string>> {
  // This object has no prototype, because a label may be named __proto__.
  const all: Record<string, string> = Object.create(null)
  for (const [name, value] of payload.commonLabels) all[name] = value
  for (const [name, template] of config.details) all[name] = render(`details.${name}`, template)
  return all
}

function responders(config: OpsgenieConfig, render: RenderOption): readonly Record<string, JsonValue>[] {
  return config.responders.flatMap((responder) => {
    const name = render('responders', responder.name)
    const type = render('responders', responder.type)
    const rest = { id: render('responders', responder.id), username: render('responders', responder.username) }
    if (name === '' && type === '' && rest.id === '' && rest.username === '') return []
    if (type !== 'teams') return [{ ...omitEmpty({ ...rest, name }), type }]
    // Alertmanager renders each team name a second time, so Tocsin does the same.
    return splitList(name).map((team) => ({ ...omitEmpty({ name: render('responders', team) }), type: 'team' }))
  })
}

/** Splits a comma-separated list. Like Alertmanager, this function trims the whole text, but not each item. */
function splitList(text: string): readonly string[] {
  return text
    .trim()
    .split(',')
    .filter((part) => part !== '')
}

async function renderApiKey({ config, readFile }: RequestInput<OpsgenieConfig>, render: RenderOption): Promise<string> {
  if (config.apiKey !== undefined) return render('api_key', config.apiKey.reveal())
  return render('api_key_file', await readFile('api_key_file', config.apiKeyFile)).trim()
}
