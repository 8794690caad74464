// Tests that the error of a failed notification contains no secret, even if a server, a proxy or a template repeats the
// secret.

import { afterEach, expect, test } from 'vitest'
import { bareContext } from '../../../test/support/integrations/bare-context.ts'
import { defaultRenderers } from '../../../test/support/integrations/default-renderers.ts'
import { HttpFixture } from '../../../test/support/integrations/http-network.ts'
import { configuredEntry, defaultDelivery } from '../../../test/support/integrations/vendor-fixture.ts'
import type { RecordingServer } from '../../../test/support/servers/recording-server.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { HttpNetwork } from '../../platform/network/http-client/http-network.ts'
import { buildIntegration } from '../integration.ts'

/** This secret looks different in URLs, in JSON, in HTML and in Base64. */
const secret = 'Hunter2"&/kangaroo'
const encoded = encodeURIComponent(secret)

const fixture = new HttpFixture()
afterEach(() => fixture.close())

/**
 * Starts a server that responds with the whole request. If the URL contains `cut`, the secret is where the error is
 * cut.
 */
function serveEcho(status: number): Promise<RecordingServer> {
  return fixture.serve(({ url, headers, body }, response) => {
    const basic = Buffer.from(String(headers.authorization).replace('Basic ', ''), 'base64').toString()
    const echo = [decodeURIComponent(url), url, basic, JSON.stringify(headers), body].join('\n')
    response.writeHead(status).end(`${'.'.repeat(url.includes('cut') ? 1000 : 0)}${echo}`)
  })
}

async function errorOf(entry: string, environment: Readonly<Record<string, string>> = {}): Promise<string> {
  const clock = new SystemClock()
  const network = new HttpNetwork({ clock, version: '1', environment })
  const integration = buildIntegration(configuredEntry({ vendor: 'webhook', entry }), {
    ...bareContext,
    externalURL: 'http://am',
    clock,
    network,
    ...defaultRenderers(),
  })
  const result = await integration.send(defaultDelivery, new AbortController().signal)
  await integration.close()
  return result.sent ? 'sent' : result.error
}

const quoted = JSON.stringify(secret)

test.each<[what: string, entry: string]>([
  ['in the path of the URL', `url: SERVER/${encoded}`],
  ['in the path of the URL, where the error is cut', `url: SERVER/cut/${encoded}`],
  ['in the query of the URL', `url: "SERVER/?key=${encoded}&x"`],
  ['in a template of the URL', `url: 'SERVER/?{{ .Status }}=${encoded}'`],
  ['in basic_auth', `url: SERVER, http_config: {basic_auth: {username: u, password: ${quoted}}}`],
  ['in authorization', `url: SERVER, http_config: {authorization: {credentials: ${quoted}}}`],
  ['in http_headers', `url: SERVER, http_config: {http_headers: {X-Key: {secrets: [${quoted}]}}}`],
  ['in a file of http_headers', 'url: SERVER, http_config: {http_headers: {X-Key: {files: [FILE]}}}'],
  ['of an HTTP proxy', `url: http://a.example, http_config: {proxy_url: "http://u:${encoded}@PROXY"}`],
  ['of a proxy in the environment', 'url: http://a.example, http_config: {proxy_from_environment: true}'],
  [
    'of an OAuth 2 client',
    `url: SERVER, http_config: {oauth2: {client_id: i, client_secret: ${quoted}, token_url: SERVER}}`,
  ],
  ['in token_url', `url: SERVER, http_config: {oauth2: {client_id: i, token_url: "SERVER/?key=${encoded}"}}`],
  [
    'in endpoint_params',
    `url: SERVER, http_config: {oauth2: {client_id: i, token_url: SERVER, endpoint_params: {k: ${quoted}}}}`,
  ],
  ['in a url_file with a broken template', 'url_file: TEMPLATE'],
  ['in place of the path of a file', `url_file: "https://hooks.example/${encoded}"`],
])('a secret %s is not in the error', async (_, entry) => {
  const server = await serveEcho(400)
  const files = await fixture.files()
  const file = await files.write('header', secret)
  const template = await files.write('url', `http://127.0.0.1:9/{{ Hunter2kangaroo }}`)
  const text = entry
    .replaceAll('SERVER', server.url)
    .replace('PROXY', `127.0.0.1:${server.port}`)
    .replace('FILE', file)
    .replace('TEMPLATE', template)
  const environment = { HTTP_PROXY: `http://u:${encoded}@127.0.0.1:${server.port}` }
  const error = await errorOf(`{${text}}`, environment)
  expect(error).toMatch(/<redacted>|not the path of a file/)
  expect(error).not.toMatch(/hunter|kangaroo/i)
  expect(error).not.toContain(Buffer.from(secret).toString('base64').slice(0, 8))
})
