// Builds the kind of request that most vendors expect: a POST with a JSON document.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import type { HttpRequest } from '../../platform/network/network.ts'

/** Builds a POST request with a JSON body. `headers` are sent in addition to Content-Type. */
export function postJson(url: string, document: JsonValue, headers: HttpRequest['headers'] = {}): HttpRequest {
  return {
    method: 'POST',
    url,
    headers: { 'Content-Type': 'application/json', ...headers },
    body: `${goJson(document)}\n`,
  }
}
