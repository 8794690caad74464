import { describe, expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import type { JsonValue } from '../../formats/go/json.ts'
import { initialValues } from '../../platform/schema/fields/object.ts'
import { Secret } from '../../platform/schema/secret.ts'
import type { RequestInput } from '../contract.ts'
import { idempotencyKey } from '../rendering/idempotency-key.ts'
import { type WebhookConfig, webhookConfig } from './schema.ts'
import { webhookRequest } from './webhook.ts'

const delivery = deliveryOf([deliveredAlert({ alertname: 'A' }), deliveredAlert({ alertname: 'A', n: '2' })])

async function request(given: Partial<WebhookConfig>, input: Partial<RequestInput<WebhookConfig>> = {}) {
  const original = initialValues(webhookConfig.members)
  return webhookRequest({
    delivery,
    config: { ...original, original, payload: undefined, body: undefined, bodySecrets: [], ...given },
    externalURL: 'http://am',
    now: 0,
    render: (text) => text,
    renderHtml: (text) => text,
    writeHtml: () => {},
    readFile: async (option, path) => `http://from-${option}${path}`,
    ...input,
  })
}

const url = new Secret('http://hook/secret')

describe('the request', () => {
  test('posts the payload', async () => {
    const { body, ...rest } = await request({ url })
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': idempotencyKey(delivery) }
    expect(rest).toEqual({ method: 'POST', url: 'http://hook/secret', headers })
    expect(JSON.parse(String(body))).toMatchObject({
      version: '4',
      receiver: 'team',
      truncatedAlerts: 0,
      alerts: [{}, {}],
    })
  })

  test('uses the URL in url_file', async () => {
    expect(await request({ urlFile: '/file' })).toMatchObject({ url: 'http://from-url_file/file' })
  })

  test('contains at most max_alerts alerts', async () => {
    expect(JSON.parse(String((await request({ url, maxAlerts: 1 })).body))).toMatchObject({
      truncatedAlerts: 1,
      alerts: [{}],
    })
  })

  test.each<[JsonValue, string]>([
    [{ b: 'x', a: ['42', '<'] }, '{"a":[42,"\\u003c"],"b":"x"}\n'],
    ['just text', '"just text"\n'],
    [false, 'false\n'],
  ])('has the payload %j', async (payload, body) => {
    expect((await request({ url, payload })).body).toBe(body)
  })

  test('renders the URL, and the keys and values of the payload', async () => {
    const render: RequestInput<WebhookConfig>['render'] = (text, { status }) => text.replace('{{ .Status }}', status)
    const given = { url: new Secret('http://hook/{{ .Status }}'), payload: { '{{ .Status }}': 'is {{ .Status }}' } }
    expect(await request(given, { render })).toMatchObject({
      url: 'http://hook/firing',
      body: '{"firing":"is firing"}\n',
    })
  })

  test.each([
    ['no URL', { urlFile: '/f' }, { readFile: async () => '' }, 'webhook URL is empty, because its file is empty'],
    [
      'an empty label',
      { url },
      { render: (): string => '' },
      expect.stringMatching(/^webhook URL is empty .*group_by$/),
    ],
    [
      'an infinite number',
      { url, payload: ['.inf'] },
      {},
      'failed to render custom payload: json: unsupported value: +Inf',
    ],
    [
      'a failing template',
      { url, payload: 'x' },
      {
        render: () => {
          throw new Error('no such field')
        },
      },
      'failed to render custom payload: no such field',
    ],
  ])('%s: fails without a retry', async (_, given, input, message) => {
    await expect(request(given, input)).rejects.toMatchObject({ name: 'IntegrationError', retry: false, message })
  })
})
