// Deliberate differences between Tocsin's responses and those recorded from Alertmanager 0.33.

import type { ApiCase } from './api-cases.ts'
import type { RecordedResponse } from './api-exchange.ts'

export interface RecordedCase {
  readonly sent: ApiCase
  readonly response: RecordedResponse
}

/** The response that is expected of Tocsin. */
export function expectedResponse({ sent, response }: RecordedCase): RecordedResponse {
  let expected = response
  for (const difference of differences) expected = difference({ sent, response: expected })
  return expected
}

type Difference = (recorded: RecordedCase) => RecordedResponse

const differences: readonly Difference[] = [
  addRouteLabels,
  addNosniff,
  replaceInvalidByte,
  keepMethod,
  allowMoreOrigins,
]

/** Since 0.34, groups have the labels of their route. */
function addRouteLabels({ sent, response }: RecordedCase): RecordedResponse {
  if (!sent.request.startsWith('GET /api/v2/alerts/groups') || !Array.isArray(response.body)) return response
  const groups = response.body as readonly object[]
  return { ...response, body: groups.map((group) => ({ ...group, routeLabels: {} })) }
}

/** Tocsin's page and all responses of its API have one more security header. */
function addNosniff({ response }: RecordedCase): RecordedResponse {
  if (response.body !== '<page>' && response.headers['cache-control'] !== 'no-store') return response
  return { ...response, headers: { ...response.headers, 'x-content-type-options': 'nosniff' } }
}

/** Go's message has the invalid byte, Tocsin's the character that replaces it. */
function replaceInvalidByte({ sent, response }: RecordedCase): RecordedResponse {
  if (sent.bytes !== 'ff') return response
  return { ...response, body: JSON.parse(JSON.stringify(response.body).replace('\\\\xff', '\ufffd')) }
}

/** As in 0.35, a redirect keeps a method that writes. */
function keepMethod({ sent, response }: RecordedCase): RecordedResponse {
  return response.status === 301 && /^(?:POST|DELETE) /.test(sent.request) ? { ...response, status: 307 } : response
}

/** As in 0.35, an allowed origin may send DELETE and `Authorization`. */
function allowMoreOrigins({ sent, response }: RecordedCase): RecordedResponse {
  const {
    origin,
    'access-control-request-method': method,
    'access-control-request-headers': names,
  } = sent.headers ?? {}
  if (origin === undefined || response.status === 401 || !sent.request.includes(' /api/v2/')) return response
  const isPreflight = method !== undefined && method !== 'PUT'
  const added = {
    ...((isPreflight || sent.request.startsWith('DELETE')) && { 'access-control-allow-origin': '*' }),
    ...(isPreflight && { 'access-control-allow-methods': method }),
    ...(isPreflight && names && { 'access-control-allow-headers': names }),
  }
  return { ...response, headers: { ...response.headers, ...added } }
}
