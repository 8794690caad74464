// The options with which a webhook reaches a service without a bridge.

import { describe, expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { bareContext } from '../../../test/support/integrations/bare-context.ts'
import {
  configProblems,
  configuredEntry,
  createFakeVendor,
  defaultDelivery,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { buildReceivers } from '../../alerting/coordinator/build-receivers.ts'
import type { Network } from '../../platform/network/network.ts'
import { buildIntegration } from '../integration.ts'
import { dingtalkSignature, feishuSignature, signatureHeaders, signingKey } from './signature.ts'

const settingOf = (options: string) => ({
  vendor: 'webhook',
  entry: `{url: "http://h.example/{{ .IdempotencyKey }}", ${options}}`,
})
const summary = 'a: "b" & <c>=%20\n{{ 1 }}'
const text = '{{ .CommonAnnotations.summary }}'

async function send(
  options: string,
  { response = {}, alerts = [deliveredAlert({ a: '1' }, { annotations: { summary } })] } = {},
) {
  const webhook = createFakeVendor(settingOf(options), [response])
  return { result: await webhook.send(deliveryOf(alerts)), request: webhook.requests[0] }
}

test.each<[string, string, (body: string) => unknown]>([
  [`body: "${text}"`, 'text/plain; charset=utf-8', (body) => body],
  [`body: {a: ["${text}"]}`, 'application/json', (body) => JSON.parse(body).a[0]],
  [
    'body: "[{{ toJson .CommonAnnotations.summary }}]", content_type: application/x+json',
    'application/x+json',
    (body) => JSON.parse(body)[0],
  ],
  ['payload: ["{{ toJson .CommonAnnotations.summary }}"]', 'application/json', (body) => JSON.parse(body)[0]],
  [`form: {a: "${text}"}`, 'application/x-www-form-urlencoded', (body) => new URLSearchParams(body).get('a')],
])('the text of an alert arrives as it is: %s', async (options, type, read) => {
  const { request } = await send(options)
  expect([request?.headers['Content-Type'], read(String(request?.body))]).toEqual([type, summary])
})

test('HTML is escaped, and broken JSON is not sent', async () => {
  expect((await send(`body: "<p>${text}</p>", content_type: text/html`)).request?.body).toContain('&amp; &lt;c&gt;')
  expect(await send(`body: '["${text}"]', content_type: application/json`)).toMatchObject({
    result: { sent: false, retry: false, error: expect.stringContaining('toJson') },
    request: undefined,
  })
})

test('the method is the configured one, and a GET has no body', async () => {
  const { request } = await send('method: PUT')
  expect(request).toMatchObject({ method: 'PUT', url: `http://h.example/${request?.headers['Idempotency-Key']}` })
  expect((await send('method: GET')).request).not.toHaveProperty('body')
})

describe('max_body_size', () => {
  const alerts = Array.from({ length: 100 }, (_, n) =>
    deliveredAlert({ n: String(n) }, { annotations: { summary: 'é"'.repeat(10) } }),
  )
  const body = 'body: {text: "{{ range .Alerts }}{{ .Annotations.summary }}{{ end }}", more: "{{ .TruncatedAlerts }}"}'

  test.each([
    [23 + 3 * 40, { text: 'é"'.repeat(30), more: '97' }],
    [22 + 3 * 40, { text: `${'é"'.repeat(9)}…`.repeat(3), more: '97' }],
    [22 + 2 * 40, { text: `${'é"'.repeat(9)}…`.repeat(2), more: '98' }],
    [23 + 11, { text: 'é"é"…', more: '99' }],
    [1, { text: '…', more: '99' }],
  ])('%d bytes', async (size, expected) => {
    const { request } = await send(`${body}, max_body_size: ${size}`, { alerts })
    expect(JSON.parse(String(request?.body))).toEqual(expected)
  })

  test('keeps the new alert, and its labels', async () => {
    const latest = deliveredAlert({ instance: 'db-primary-01.example.org' })
    const webhook = createFakeVendor(settingOf('max_body_size: 50'))
    await webhook.send({ ...deliveryOf([...alerts, latest]), added: new Set([latest.labels.fingerprint]) })
    expect(JSON.parse(String(webhook.requests[0]?.body)).alerts).toMatchObject([{ labels: latest.labels.toJSON() }])
  })
})

describe('the signature', () => {
  const secret = 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw'
  const key = signingKey(secret) as Buffer

  test('is that of the libraries of Standard Webhooks', () => {
    const message = { id: 'msg_p5jXN8AQM9LWM0D4loKWxJek', now: 1_614_265_330_900, body: '{"test": 2432232314}' }
    expect(signatureHeaders(key, message)).toEqual({
      'webhook-id': message.id,
      'webhook-timestamp': '1614265330',
      'webhook-signature': 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=',
    })
  })

  // Computed with Python's hmac, as in the documentation of each service.
  test('is that of DingTalk, or that of Feishu', () => {
    expect([dingtalkSignature, feishuSignature].map((sign) => sign('SECret', 1_700_000_000_900.5))).toEqual([
      { timestamp: '1700000000900', sign: 'QbaQp3v1AfH7Bup259c5riEAWWDo8VxO/sI3Pr/Dqfs=' },
      { timestamp: '1700000000', sign: '5iSV9Pr3uPe5co6u1yZRRkYDEYGNySKiq4yfM953e9A=' },
    ])
  })

  test.each(['dingtalk', 'feishu'])('of %s is neither in the recorded payload nor in an error', async (scheme) => {
    const entry = configuredEntry(settingOf(`signing_scheme: ${scheme}, signing_secret: SECret, body: {a: b}`))
    const network = {
      request: async ({ url, body }) => ({ status: 400, headers: {}, body: `${url.split('?')[1]} ${body}` }),
    } satisfies Network
    const integration = buildIntegration(entry, { ...bareContext, clock: new ManualClock(), network, externalURL: '' })
    const result = await integration.send(defaultDelivery, new AbortController().signal)
    const shown = `${JSON.stringify(result)} ${result.payload?.()}`
    expect(shown).toContain('<redacted>')
    expect(shown).not.toMatch(/SECret|[\w+/%]{40}/)
  })

  test('covers the body; a retry has the same id, and its own time', async () => {
    const webhook = createFakeVendor(settingOf(`signing_secret: ${secret}`))
    const times = [webhook.clock.now(), webhook.clock.now() + 60_000]
    await webhook.send()
    await webhook.clock.advance(60_000)
    await webhook.send()
    const id = String(webhook.requests[0]?.headers['Idempotency-Key'])
    const body = String(webhook.requests[0]?.body)
    expect(webhook.requests).toMatchObject(times.map((now) => ({ headers: signatureHeaders(key, { id, now, body }) })))
  })
})

test.each([
  [200, '{"code":0,"data":{"ok":true}}', { sent: true }],
  [
    200,
    '{"code":"0","data":{"ok":false}}',
    { sent: false, retry: false, error: expect.stringContaining('"ok":false') },
  ],
  [200, '{"code":-1}', { sent: false, retry: true }],
  [400, '{"code":9}', { sent: false, retry: true }],
  [200, '<html>', { sent: false, retry: false }],
  [500, '{"code":0,"data":{"ok":true}}', { sent: false, retry: true }],
])('the response %d %s', async (status, body, expected) => {
  const options = 'response: {success: {code: 0, data.ok: true}, success_text: code, retry: {code: [-1, 9]}}'
  expect((await send(options, { response: { status, body } })).result).toMatchObject(expected)
})

test.each([
  ['code', '\ufeff{"code":0}'],
  ['0.code', '[{"code":0}]'],
  ['a.b.c', '{"a":{"x":1},"a.b":{"c":0.0}}'],
])('the field %s is found in %s', async (path, body) => {
  expect((await send(`response: {success: {${path}: 0}}`, { response: { body } })).result).toEqual({ sent: true })
})

test.each([
  ['signing_scheme: dingtalk', 'there is no secret to sign with'],
  ['signing_scheme: feishu, signing_secret: s, body: a', 'the signature of Feishu is part of the body'],
  ['body: a, form: {a: b}', 'only one of payload, body and form can be set'],
  ['method: GET, form: {a: b}', 'a GET request has no body'],
  ['method: put', '"put" is not a method of a webhook'],
  ['body: 5', 'this body is neither a text nor a mapping'],
  ['content_type: "a/b\\r\\nX: y"', 'this is not a media type'],
  ['signing_secret: whsec_%', 'this is not whsec_ and a key in base64'],
  ['signing_secret: password', 'this is not whsec_ and a key in base64'],
  ['response: {retry: {a: 1}}', 'response does not say what a success is'],
  ['response: {success: {a: {b: 1}}}', 'a field has a mapping as its value'],
])('%s is refused', (options, message) => {
  expect(configProblems(settingOf(options))).toEqual([message])
})

test('a value from the environment is neither in the recorded payload nor in an error', async () => {
  const text =
    'route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: "http://h", form: {key: "$' + '{KEY}"}}]}]'
  const config = parseConfig(text, { file: 'a.yml', mode: 'fallback', environment: { KEY: 'top/secret +1' } })
  const network = { request: async ({ body }) => ({ status: 400, headers: {}, body: String(body) }) } satisfies Network
  const { receivers } = buildReceivers(config, {
    acknowledgements: { find: () => undefined },
    clock: new ManualClock(),
    buildIntegration: (entry, context) => buildIntegration(entry, { ...bareContext, ...context, network }),
    runComposeJob: undefined,
    receiversWithIncidents: [],
    externalURL: () => '',
  })
  const result = await receivers.get('a')?.[0]?.send(defaultDelivery, new AbortController().signal)
  expect(result?.payload?.()).toBe('key=<redacted>')
  expect(result).toMatchObject({ error: expect.stringContaining('key=<redacted>') })
})
