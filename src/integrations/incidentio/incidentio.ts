// The incident.io integration: posts the notification as JSON, in the format of the webhook integration. Follows
// Alertmanager's notify/incidentio/incidentio.go.

import { goJson } from '../../formats/go/json.ts'
import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'
import type { HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { defineIntegration, type RequestInput } from '../contract.ts'
import { classifyByStatus } from '../http/classify-response.ts'
import { overHttp } from '../http/over-http.ts'
import { changesFirst } from '../rendering/alert-priority.ts'
import { fitAlerts } from '../rendering/fit-alerts.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { type Payload, payloadJson, payloadOf } from '../rendering/payload.ts'
import { type IncidentioConfig, incidentioConfig, withTokenAuthorization } from './schema.ts'

/** The maximum size of a request body that incident.io accepts. */
const maxBodyBytes = 512 * 1024

export const incidentio = defineIntegration({
  name: 'incidentio',
  key: 'incidentio_configs',
  keepsIncidents: true,
  config: incidentioConfig,
  service: (config) => [config.url, config.urlFile, config.alertSourceToken, config.alertSourceTokenFile],
  sendsRawAlerts: true,
  inherit: withTokenAuthorization,
  ...overHttp({
    name: 'incident.io',
    request: incidentioRequest,
    classify: classifyByStatus({ detail: errorDetail }),
  }),
})

export async function incidentioRequest(input: RequestInput<IncidentioConfig>): Promise<HttpRequest> {
  const { config, readFile } = input
  const payload = payloadOf(input, config.maxAlerts)
  const render = optionRenderer(input, payload)
  const metadata = Array.from(config.metadata, ([name, template]) => [name, render(`metadata.${name}`, template)])
  const more = metadata.length === 0 ? '' : `,"metadata":${goJson(Object.fromEntries(metadata))}`
  return {
    method: 'POST',
    url: config.url ?? (await readFile('url_file', config.urlFile)),
    headers: { 'Content-Type': 'application/json' },
    body: bodyWithinLimit(payload, more),
  }
}

/** Returns the body of the request, with as many alerts as fit. Even a body with one alert may exceed the limit. */
function bodyWithinLimit(payload: Payload, more: string): string {
  return fitAlerts(payload, {
    max: maxBodyBytes,
    order: changesFirst,
    render: (part) => payloadJson(part, { version: '1', more }),
    fits: (body) => Buffer.byteLength(body) <= maxBodyBytes,
  }).message
}

/** Returns the explanation of an error, or '' unless it consists of texts. */
function errorDetail({ body }: HttpResponse): string {
  const { message = '', error = '', errors = [] } = parseResponseObject(body) ?? {}
  if (!Array.isArray(errors) || [message, error, ...errors].some((part) => typeof part !== 'string')) return ''
  return [message, error, errors.join(', ')].filter((part) => part !== '').join(': ')
}
