// Credentials that are written into `body`, `form` or `payload` are sent, and shown nowhere.

import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { bareContext } from '../../../test/support/integrations/bare-context.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { fromCloneableConfig, toCloneableConfig } from '../../platform/network/cloneable-config.ts'
import type { Network } from '../../platform/network/network.ts'
import { buildIntegration, type IntegrationConfig } from '../integration.ts'
import { rendererFactory } from '../rendering/renderers.ts'

const summary = '{{ .CommonAnnotations.summary }}'

/** Sends an alert to a service that refuses it. By default, its response repeats the request. */
async function send(options: string, respond = (body: string): string => body) {
  const text = `route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: "http://h", ${options}}]}]`
  const config = parseConfig(text, { file: 'a.yml', mode: 'fallback' })
  const decoded = config.receivers[0]?.integrations[0] as IntegrationConfig // The text has exactly one.
  // Previews and large messages are composed from such a copy.
  const entry = { ...decoded, config: fromCloneableConfig(structuredClone(toCloneableConfig(decoded.config))) }
  let sent = ''
  const network: Network = {
    async request({ body }) {
      sent = String(body)
      return { status: 400, headers: {}, body: respond(sent) }
    },
  }
  const integration = buildIntegration(entry, {
    ...bareContext,
    createRenderers: rendererFactory(config.templateSet),
    clock: new ManualClock(),
    network,
    externalURL: '',
  })
  const delivery = deliveryOf([deliveredAlert({ a: '1' }, { annotations: { summary: 'disk 42 full' } })])
  const result = await integration.send(delivery, new AbortController().signal)
  return { sent, payload: result.payload?.(), error: result.sent ? '' : result.error, status: config.original() }
}

/** In the last column, the parts in `«»` are sent, but hidden. */
test.each([
  ['form: {api_key: zq1zq2zq3, to: ops}', 'api_key=«zq1zq2zq3»&to=ops'],
  ['form: {password: "zq &/ö+"}', 'password=«zq+%26%2F%C3%B6%2B»'],
  ['form: {"auth[token]": zq}', 'auth%5Btoken%5D=«zq»'],
  [`form: {payload: '{"token": "zq"}'}`, 'payload=%7B%22token%22%3A+%22«zq»%22%7D'],
  [`body: {secret: 'zq"<\\zq'}`, '{"secret":"«zq\\"\\u003c\\\\zq»"}'],
  ['body: {a: [{b: {accessToken: zq}}]}', '{"a":[{"b":{"accessToken":"«zq»"}}]}'],
  ['body: {tokens: [zq, zqa, zq], to: ops}', '{"to":"ops","tokens":["«zq»","«zqa»","«zq»"]}'],
  ['body: {auth: {id: zq, tls: true}}', '{"auth":{"id":"«zq»","tls":true}}'],
  ['body: {link: "https://h/?a=1&token=zq#b"}', '{"link":"https://h/?a=1\\u0026token=«zq#b»"}'],
  ['body: {token: "zq1zq2-{{ .Status }}"}', '{"token":"«zq1zq2»-firing"}'],
  ['body: {token: "{{ .Status }}:zq1zq2"}', '{"token":"firing:«zq1zq2»"}'],
  ['form: {key: "zq1-{{ .Status }}"}', 'key=«zq1»-firing'],
  ['body: {paramName: token, paramValue: zq}', '{"paramName":"token","paramValue":"«zq»"}'],
  [`body: '{"paramName": "token", "paramValue": "zq"}'`, '{"paramName": "token", "paramValue": "«zq»"}'],
  [`body: '{"name": "a", "secretValue": "zq"}'`, '{"name": "a", "secretValue": "«zq»"}'],
  [`body: {token: '{{ printf "%s" "zq1zq2" }}'}`, '{"token":"«zq1zq2»"}'],
  [`body: {token: '{{ if eq .Status "firing" }}zq1zq2{{ else }}zq2zq1{{ end }}'}`, '{"token":"«zq1zq2»"}'],
  [`body: '{"token": "zq1zq2-{{ .Status }}", "a": "b"}'`, '{"token": "«zq1zq2»-firing", "a": "b"}'],
  [`body: 'pwd=zq1zq2.{{ .Status }}&a=b'`, 'pwd=«zq1zq2».firing&a=b'],
  [
    'body: [{name: token, value: zq}, {name: a, value: b}]',
    '[{"name":"token","value":"«zq»"},{"name":"a","value":"b"}]',
  ],
  ['body: {Value: "zq1zq2-{{ .Status }}", Name: X-Api-Key}', '{"Name":"X-Api-Key","Value":"«zq1zq2»-firing"}'],
  [
    `body: '[{"value": "b", "name": "a"}, {"value": "zq", "name": "token"}, {"name": "c", "value": "d"}]'`,
    '[{"value": "b", "name": "a"}, {"value": "«zq»", "name": "token"}, {"name": "c", "value": "d"}]',
  ],
  [
    'payload: "- name: token\\n  value: zq\\n- name: a\\n  value: b"',
    '[{"name":"token","value":"«zq»"},{"name":"a","value":"b"}]\n',
  ],
  [
    `body: '<p name="token" value="zq"/><p name="a" value="b"/>'`,
    '<p name="token" value="«zq»"/><p name="a" value="b"/>',
  ],
  ['payload: {X-Api-Key: zq}', '{"X-Api-Key":"«zq»"}\n'],
  [`payload: "token: zq\\ntext: ${summary}"`, '{"text":"disk 42 full","token":"«zq»"}\n'],
  [`payload: '{"text": {{ toJson "a" }}, "token": "zq"}'`, '{"text":"a","token":"«zq»"}\n'],
  [`body: '{"a": "{{ print "b" }}", "apiKey": "zq\\"\\u007aq"}'`, '{"a": "b", "apiKey": "«zq\\"\\u007aq»"}'],
  [
    `body: '{"auth": {"id": "zq", "keys": ["zqa"]}, "b": "c"}'`,
    '{"auth": {"id": "«zq»", "keys": ["«zqa»"]}, "b": "c"}',
  ],
  [`body: '{"a": "{\\"token\\": \\"zq\\"}"}'`, '{"a": "{\\"token\\": \\"«zq»\\"}"}'],
  [`body: 'pwd=zq%2Bzq{{ if .Status }}&a=b{{ end }}'`, 'pwd=«zq%2Bzq»&a=b'],
  [
    `body: '<a key="zq"><Password>zqa</Password>${summary}</a>'`,
    '<a key="«zq»"><Password>«zqa»</Password>disk 42 full</a>',
  ],
])('%s', async (options, marked) => {
  const { sent, payload, error, status } = await send(options)
  expect(sent).toBe(marked.replace(/[«»]/g, ''))
  expect(payload).toBe(marked.replace(/«.*?»/g, '<redacted>'))
  expect(error).toContain('<redacted>')
  expect(error + status).not.toContain('zq')
})

test.each([
  ['body: {pin: 4711}', '4711'],
  ['body: {pin: 47114711}', '47114711'],
  [`body: '{"pin":4711}'`, '4711'],
  ['payload: {pin: "04711"}', '2505'],
])('a number is hidden, and the JSON stays valid: %s', async (options, number) => {
  const { sent, payload = '', error, status } = await send(options)
  expect(sent.trim()).toBe(`{"pin":${number}}`)
  expect(JSON.parse(payload)).toEqual({ pin: '<redacted>' })
  expect(error + status).not.toMatch(/4711|2505/)
})

test.each(['key', 'token', 'APIKey', 'sendkey', 'corpsecret', 'client-secret', 'PASSWORD', 'token2', 'api_key_prod'])(
  '%s is the name of a credential',
  async (name) => {
    expect((await send(`form: {${name}: zq}`)).payload).toBe(`${name}=<redacted>`)
  },
)

test.each([
  'form: {keyword: zq, author: zq, monkey: zq, bypass: zq, token_type: zq, max_tokens: zq}',
  'body: {dedup_key: "{{ .CommonLabels.zq }}", token: "", secret: true, key: null}',
  `body: '{"key": "{{ .CommonLabels.zq }}"}'`,
  `body: {token: '{{ index .CommonLabels "zq" }}'}`,
  'body: [{name: host, value: zq}, {name: token, value: "{{ .CommonLabels.zq }}"}]',
  'body: "Key: zq is missing"',
])('nothing is hidden in %s', async (options) => {
  const { sent, payload, status } = await send(options)
  expect(payload).toBe(sent)
  expect(status.match(/zq/g)).toEqual(options.match(/zq/g))
})

test('a word beside a template stays readable in the history, unless its key leaves no doubt', async () => {
  const { payload, status } = await send('form: {dedup_key: "zq-{{ .Status }}", token: "zq-{{ .Status }}"}')
  expect(payload).toBe('dedup_key=zq-firing&token=<redacted>-firing')
  expect(status).not.toContain('zq')
})

test.each(['disk', '42', 'full'])('`key: %s` is hidden only after its key', async (word) => {
  const { payload, error, status } = await send(`form: {key: ${word}, text: "${summary}", topic: ${word}}`)
  const expected = `key=<redacted>&text=disk+42+full&topic=${word}`
  expect(payload).toBe(expected)
  expect(error).toContain(expected)
  expect(status).toMatch(new RegExp(`key: <secret>.*topic: "?${word}`, 's'))
})

test.each([
  'signature: Prometheus',
  'routing_key: database',
  'dedup_key: node-01',
  'key: database-primary-01',
  'key: KubePodCrashLooping',
  'auth: {type: certificate}',
])('the value of `%s` stays readable in other fields', async (field) => {
  const word = /[\w-]+(?=}?$)/.exec(field)?.[0]
  const { payload, error } = await send(`body: {${field}, text: about ${word}}`)
  for (const shown of [payload, error]) expect(shown).toMatch(new RegExp(`<redacted>.*about ${word}`))
})

test.each<[string, string, (body: string) => string]>([
  ['without its key', 'password: zqzqzqzq', () => 'zqzqzqzq is wrong'],
  ['without its scheme', 'Authorization: Bearer zq1zq2', () => 'zq1zq2 has expired'],
  ['in a sentence', 'token: zq', () => "invalid token 'zq'"],
  ['in JSON', 'token: zq', (body) => JSON.stringify({ got: body })],
  ['in a URL', 'token: zq', (body) => encodeURIComponent(body)],
  ['in HTML', 'token: zq', (body) => body.replaceAll('"', '&quot;')],
  ['where the quote ends', `token: ${'zq'.repeat(40)}`, () => `${'zq'.repeat(40)} `.repeat(200)],
])('a response may repeat a credential %s', async (_, field, respond) => {
  const { error } = await send(`body: {${field}}`, respond)
  expect(error).toContain('<redacted>')
  expect(error).not.toContain('zq')
})
