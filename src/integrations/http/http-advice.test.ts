// What errors and problems advise after a response of a real server.

import { afterEach, expect, test } from 'vitest'
import { bareContext } from '../../../test/support/integrations/bare-context.ts'
import { HttpFixture } from '../../../test/support/integrations/http-network.ts'
import {
  configuredEntry,
  createFakeVendor,
  defaultDelivery,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { HttpNetwork } from '../../platform/network/http-client/http-network.ts'
import { buildIntegration } from '../integration.ts'

const fixture = new HttpFixture()
afterEach(() => fixture.close())

/** Sends to `/hook` of a server that responds there with `status`, and elsewhere with 200 and `page`. */
async function send(options: string, { status = 401, location = '', page = 'ok', vendor = 'webhook' } = {}) {
  const other = await fixture.serve((_, response) => response.end(page))
  const server = await fixture.serve((request, response) => {
    if (request.url?.startsWith('/hook') && request.method === 'POST')
      response.writeHead(status, { location: location.replace('OTHER', other.url) }).end()
    else response.end(page)
  })
  const clock = new SystemClock()
  const entry = `{${vendor === 'webhook' ? 'url' : 'api_url'}: "${server.url}/hook", ${options}}`
  const network = new HttpNetwork({ clock, version: '1', environment: {} })
  const integration = buildIntegration(configuredEntry({ vendor, entry }), {
    ...bareContext,
    externalURL: '',
    clock,
    network,
  })
  const result = await integration.send(defaultDelivery, new AbortController().signal)
  await integration.close()
  const text = result.sent ? result.problems?.map(({ error }) => error).join() : result.error
  return { sent: result.sent, text: text?.replace(other.url, 'OTHER').replace(server.url, 'SAME') }
}

const moved = (status: number, origin: string, key = 'url') =>
  `the notification was lost: a redirect (${status}) to ${origin} turned the request into a GET without a body; set ${key} to the address that it leads to`
const login = expect.stringMatching(/lost: .* to a login page at SAME .*; set credentials in http_config/)

test.each([
  [301, 'OTHER/new?token=hush-1234', 'ok', moved(301, 'OTHER')],
  [302, 'OTHER/hook', 'ok', moved(302, 'OTHER')],
  [303, '/hook/', 'ok', moved(303, 'the same URL with a final slash at SAME')],
  [302, 'OTHER/macros/echo?user_content_key=k', '{"ok":true}', undefined],
  [303, '/hook/17', '<html>Created</html>', undefined],
  [303, '/hook', 'ok', undefined],
  [308, 'OTHER/hook', 'ok', undefined],
])('a redirect %i to %s', async (status, location, page, text) => {
  expect(await send('', { status, location, page })).toEqual({ sent: true, text })
})

test.each([
  [302, '/users/sign_in?next=1', 'ok'],
  [303, '/portal', '<html><title>Sign in</title></html>'],
])('a redirect %i to the login at %s is a failure', async (status, location, page) => {
  expect(await send('', { status, location, page })).toEqual({ sent: false, text: login })
})

test('a 401 after a redirect to another host does not blame the credentials', async () => {
  const { port } = await fixture.serve((_, response) => response.writeHead(401).end())
  const location = `http://localhost:${port}/hush-1234`
  expect((await send('http_config: {authorization: {credentials: hush-1}}', { status: 308, location })).text).toBe(
    `unexpected status code 401; a redirect led to http://localhost:${port}, and credentials do not follow to another host: use that address in the URL`,
  )
})

test('a proxy that demands a login for an http URL', async () => {
  const proxy = await fixture.serve((_, response) => response.writeHead(407).end())
  expect((await send(`http_config: {proxy_url: "${proxy.url}"}`)).text).toMatch(/407; .*login.*http_config\.proxy_url/)
})

test.each([
  ['Basic realm="a, Bearer b"', 'authorization: {credentials: hush-1}', /asks for Basic.*basic_auth in http_config$/],
  ['bearer', 'basic_auth: {username: u}', /asks for Bearer.*authorization or oauth2 in http_config$/],
  ['Basic realm="a", Bearer', 'authorization: {credentials: hush-1}', /these credentials$/],
  ['Basic realm="a"', 'basic_auth: {username: u}', /these credentials$/],
])('the challenge %s for %s', async (challenge, http, error) => {
  const entry = `{url: "http://h.example", http_config: {${http}}}`
  const vendor = createFakeVendor({ vendor: 'webhook', entry }, [
    { status: 401, headers: { 'www-authenticate': challenge } },
  ])
  expect(await vendor.send()).toMatchObject({ error: expect.stringMatching(error) })
})

test.each([
  ['slack', '', 'ok', true],
  ['opsgenie', 'api_key: hush-1', '{}', true],
  ['jira', 'project: P, issue_type: Bug, http_config: {authorization: {credentials: hush-1}}', '{}', false],
])('%s reports a redirect of its api_url', async (vendor, options, page, sent) => {
  expect(await send(options, { status: 301, location: 'OTHER/', page, vendor })).toEqual({
    sent,
    text: expect.stringContaining(moved(301, 'OTHER', 'api_url')),
  })
})

test('a redirect that is not followed says where it leads', async () => {
  expect(await send('http_config: {follow_redirects: false}', { status: 308, location: 'OTHER/hush-1234' })).toEqual({
    sent: false,
    text: 'unexpected status code 308; a redirect (308) to OTHER was not followed, because follow_redirects is false; set url to the address that it leads to',
  })
})

test.each([
  ['authorization: {credentials_file: FILE}', '\n', '401; the file FILE is empty'],
  ['authorization: {credentials_file: FILE}', 'Bearer hush-1', '401; the file FILE begins with "Bearer "'],
  ['authorization: {credentials: bearer hush-1}', '', '401; authorization.credentials begins with "Bearer "'],
  ['authorization: {credentials_file: FILE}', 'hush-1', '401; check http_config.authorization'],
  ['authorization: {credentials_file: FILE}', 'hush-1\nhush-2', 'the file FILE has a line break'],
  ['http_headers: {X-Key: {files: [FILE]}}', 'hush-1\nhush-2', 'the file FILE has a line break'],
  ['basic_auth: {username: u, password_file: FILE}', 'hush-1\nhush-2', '401; the file FILE has several lines'],
])('%s with %j', async (http, content, expected) => {
  const file = await (await fixture.files()).write('token', content)
  const { text } = await send(`http_config: {${http.replace('FILE', file)}}`)
  expect(text).toContain(expected.replace('FILE', file))
  expect(text).not.toContain('hush')
})

test("a line break in an integration's own file names its key", async () => {
  const file = await (await fixture.files()).write('key', 'hush-1\nhush-2')
  expect((await send(`api_key_file: ${file}`, { vendor: 'opsgenie' })).text).toContain('the file in api_key_file')
})

const hook = '{url: "http://h.example"}'
const robot = (scheme: string) =>
  `{url: "http://h.example", body: {a: b}, signing_scheme: ${scheme}, signing_secret: hush-1}`

test.each([
  ['webhook', hook, 403, '', /^unexpected status code 403; .*set authorization, basic_auth or oauth2/],
  ['pagerduty', '{routing_key: hush-1}', 401, '', /401; check routing_key,/],
  ['webhook', hook, 410, 'gone\n', /^unexpected status code 410: gone; check url:/],
  ['slack', '{api_url: "http://h.example"}', 404, 'no_service', /^unexpected status code 404: .*revoked.*api_url$/],
  ['webhook', hook, 405, '', /check the path in url, and method$/],
  ['webhook', hook, 413, '', /max_alerts or max_body_size$/],
  ['discord', '{webhook_url: "http://h.example"}', 413, '', /shorten the templates/],
  ['webhook', hook, 415, '', /set content_type/],
  ['webhook', hook, 400, '{"error":"message or title is too large after replacing template"}', /max_body_size to 4000/],
  ['webhook', hook, 400, 'no_text', /use slack_configs/],
  ['webhook', hook, 400, 'The plain HTTP request was sent to HTTPS port', /begin url with https/],
  ['webhook', robot('dingtalk'), 200, '{"errcode":310000,"errmsg":"sign not match"}', /310000.*signing_secret/],
  ['webhook', robot('feishu'), 200, '{"code":19021,"msg":"sign match fail"}', /19021.*signing_secret/],
])('%s %s: %i %s', async (vendor, entry, status, body, error) => {
  expect(await createFakeVendor({ vendor, entry }, [{ status, body }]).send()).toMatchObject({
    sent: false,
    retry: false,
    error: expect.stringMatching(error),
  })
})

test.each([
  ['dingtalk', '{"errcode":0}', { sent: true }],
  ['dingtalk', '{"errcode":130101}', { sent: false, retry: true }],
  ['feishu', '{"code":0}', { sent: true }],
  ['feishu', '{"code":11232}', { sent: false, retry: true }],
])('the scheme %s knows the response %s', async (scheme, body, expected) => {
  expect(await createFakeVendor({ vendor: 'webhook', entry: robot(scheme) }, [{ body }]).send()).toMatchObject(expected)
})
