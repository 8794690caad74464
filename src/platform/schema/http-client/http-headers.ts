// `http_headers`: headers to add to each request. They correspond to Headers in prometheus/common/config.

import { member } from '../field.ts'
import { listOrEmpty, mapOf } from '../fields/collection-fields.ts'
import { object } from '../fields/object.ts'
import { filePath, masked, secret, text } from '../fields/text-fields.ts'

const header = object('a header', {
  values: member(masked(listOrEmpty(text)), 'Values.'),
  secrets: member(listOrEmpty(secret), 'Secret values, which are never displayed.'),
  files: member(listOrEmpty(filePath), 'Files with one value each, read for each request and trimmed.'),
})

/**
 * The headers that `http_headers` cannot set, because they belong to the connection, the authentication or the body.
 */
const reserved: readonly string[] = [
  'Authorization',
  'Host',
  'Content-Encoding',
  'Content-Length',
  'Content-Type',
  'User-Agent',
  'Connection',
  'Keep-Alive',
  'Proxy-Authenticate',
  'Proxy-Authorization',
  'Www-Authenticate',
  'Accept-Encoding',
  'X-Prometheus-Remote-Write-Version',
  'X-Prometheus-Remote-Read-Version',
  'X-Prometheus-Scrape-Timeout-Seconds',
  'X-Amz-Date',
  'X-Amz-Security-Token',
  'X-Amz-Content-Sha256',
]
const reservedLower: ReadonlySet<string> = new Set(reserved.map((name) => name.toLowerCase()))

/** Headers by name. Each value is sent as a separate header line: first `values`, then `secrets`, then `files`. */
export const httpHeaders = mapOf(header, {
  key: (name) =>
    reservedLower.has(name.toLowerCase())
      ? {
          message: `the header ${name} cannot be set here`,
          hint:
            name.toLowerCase() === 'content-type'
              ? 'For a webhook, set content_type next to url. Other integrations set this header themselves.'
              : 'Use authorization or basic_auth for credentials. The other reserved headers are set automatically.',
        }
      : undefined,
})

/**
 * Like httpHeaders, but allows all header names. For the `tracing` section, in which Alertmanager does not check header
 * names.
 */
export const uncheckedHeaders = mapOf(header)
