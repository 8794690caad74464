import { describe, expect, test } from 'vitest'
import {
  type CannedResponse,
  configProblems,
  configuredEntry,
  createFakeVendor,
  defaultDelivery,
} from '../../../test/support/integrations/vendor-fixture.ts'
import type { HttpClientConfig } from '../../platform/schema/http-client/http-client.ts'
import type { SlackConfig } from './schema.ts'

// test/compatibility/integrations/slack.json has requests of Alertmanager, and the responses after which it retries.

const vendor = 'slack'
const entry = '{api_url: "https://hooks.example/T1/secret", channel: "#a"}'
const bot = '{api_url: "https://slack.com/api/chat.postMessage", update_message: true, channel: "#a"}'
const json = { 'content-type': 'application/json' }
const posted = { headers: json, body: '{"ok":true,"ts":"17.5","channel":"C1"}' }
const refusal = (error: string) => ({ headers: json, body: JSON.stringify({ ok: false, error }) })
/** What is stored about `posted`, if it was sent to #a. */
const data = { threadTs: '17.5', channelId: 'C1', destination: '9034eb6a0702e9e0' }

describe('a response', () => {
  test.each<[string, CannedResponse, object]>([
    ['ok', { body: 'ok' }, { sent: true }],
    ['ok in JSON', { headers: json, body: '{"ok":true,"ts":"1","channel":"C"}' }, { sent: true }],
    ['ok in JSON of another type', { body: '{"ok":true}' }, { sent: true }],
    [
      'with another text',
      { body: 'no_service' },
      {
        sent: false,
        retry: false,
        reason: 'clientError',
        error: 'channel "#a": received an error response from Slack: no_service',
      },
    ],
    [
      'with an error in JSON',
      { headers: json, body: '{"ok":false,"error":"not_in_channel"}' },
      {
        sent: false,
        retry: false,
        reason: 'clientError',
        error: 'channel "#a": error response from Slack: not_in_channel',
      },
    ],
    ["with Rocket.Chat's success", { headers: json, body: '{"success":true}' }, { sent: true }],
    ["with Rocket.Chat's failure", { headers: json, body: '{"success":false}' }, { sent: false, retry: false }],
    ['with a success that is not ok', { headers: json, body: '{"ok":false,"success":true}' }, { sent: false }],
    ['with broken JSON', { headers: json, body: '{"ok":' }, { sent: false, retry: true, reason: 'clientError' }],
    ['with unexpected JSON', { headers: json, body: '{"ok":1}' }, { sent: false, retry: true, reason: 'clientError' }],
    [
      'that repeats the URL',
      { status: 404, body: 'no https://hooks.example/T1/secret' },
      {
        sent: false,
        retry: false,
        reason: 'clientError',
        error:
          'channel "#a": unexpected status code 404: no <redacted>; check api_url: the path is wrong, or what it names was deleted',
      },
    ],
    ['with a rate limit', { status: 429 }, { sent: false, retry: true, reason: 'rateLimited' }],
    [
      'that does not arrive',
      { error: 'Post "<redacted>": gone' },
      { sent: false, retry: true, error: 'Post "<redacted>": gone' },
    ],
  ])('%s', async (_, response, expected) => {
    expect(await createFakeVendor({ vendor, entry }, [response]).send()).toMatchObject(expected)
  })
})

describe('update_message', () => {
  test('returns the data for updating the message', async () => {
    expect(await createFakeVendor({ vendor, entry: bot }, [posted]).send()).toEqual({ sent: true, data })
  })

  test('returns no data when it is off', async () => {
    expect(await createFakeVendor({ vendor, entry }, [posted]).send()).toEqual({ sent: true })
  })

  test.each([
    [{ threadTs: '17.5', channelId: 'C1' }, 'https://slack.com/api/chat.update', { ts: '17.5', channel: 'C1' }],
    [{ threadTs: '17.5' }, 'https://slack.com/api/chat.postMessage', { channel: '#a' }],
    [{ threadTs: 17, channelId: 'C1' }, 'https://slack.com/api/chat.postMessage', { channel: '#a' }],
    [{ threadTs: '', channelId: '' }, 'https://slack.com/api/chat.postMessage', { channel: '#a' }],
  ])('with the previous data %j', async (previous, url, body) => {
    const slack = createFakeVendor({ vendor, entry: bot }, [posted])
    await slack.send({ ...defaultDelivery, previous })
    expect(slack.requests).toMatchObject([{ url }])
    expect(JSON.parse(String(slack.requests[0]?.body))).toMatchObject(body)
  })

  test.each([
    ['another channel', bot.replace('#a', '#b')],
    ['another result of a template', bot.replace('#a', '#{{ .Status }}')],
    ['another server', bot.replace('slack.com', 'slack-gov.com')],
  ])('posts a new message to %s, and remembers that one', async (_, entry) => {
    const slack = createFakeVendor({ vendor, entry }, [posted, posted])
    const result = await slack.send({ ...defaultDelivery, previous: { ...data, threadTs: '1.1' } })
    await slack.send({ ...defaultDelivery, previous: (result.sent && result.data) || {} })
    expect(slack.requests.map(({ body }) => JSON.parse(String(body)).ts)).toEqual([undefined, '17.5'])
  })

  test("adds the destination to Alertmanager's data", async () => {
    const previous = { threadTs: '17.5', channelId: 'C1' }
    expect(await createFakeVendor({ vendor, entry: bot }, [posted]).send({ ...defaultDelivery, previous })).toEqual({
      sent: true,
      data,
    })
  })

  test('forgets the message when a later one is not remembered', async () => {
    const slack = createFakeVendor({ vendor, entry }, [{ body: 'ok' }])
    expect(await slack.send({ ...defaultDelivery, previous: data })).toEqual({ sent: true, data: {} })
  })

  test.each(['message_not_found', 'is_archived', 'is_inactive', 'channel_not_found'])(
    'posts a new message after %s',
    async (error) => {
      const slack = createFakeVendor({ vendor, entry: bot }, [refusal(error), posted])
      const previous = { threadTs: '1.1', channelId: 'C0' }
      expect(await slack.send({ ...defaultDelivery, previous })).toEqual({ sent: true, data })
      expect(slack.requests.map(({ url }) => url)).toEqual([
        'https://slack.com/api/chat.update',
        'https://slack.com/api/chat.postMessage',
      ])
      const { channel, ts } = JSON.parse(String(slack.requests[1]?.body))
      expect({ channel, ts }).toEqual({ channel: '#a', ts: undefined })
    },
  )
})

// notify/slack/slack.go of Alertmanager 0.35.
describe('post_updates_to_thread', () => {
  const reply = { headers: json, body: '{"ok":true,"ts":"99","channel":"C1"}' }
  const both = 'update_message: true, post_updates_to_thread: true'

  async function exchange(options: string, previous: typeof data | undefined, responses: readonly CannedResponse[]) {
    const slack = createFakeVendor({ vendor, entry: `{app_token: t, channel: '#a', ${options}}` }, responses)
    const result = await slack.send({ ...defaultDelivery, ...(previous && { previous }) })
    const bodies = slack.requests.map(({ body }) => JSON.parse(String(body)))
    const requests = bodies.map(({ channel, ts, thread_ts }, index) =>
      [slack.requests[index]?.url.split('.').at(-1), channel, ts ?? thread_ts].join(' ').trim(),
    )
    return { result, requests, bodies }
  }

  test.each<[string, typeof data | undefined, CannedResponse[], string[], object]>([
    ['post_updates_to_thread: true', undefined, [posted], ['postMessage #a'], { sent: true, data }],
    ['post_updates_to_thread: true', data, [reply], ['postMessage C1 17.5'], { sent: true }],
    [
      'post_updates_to_thread: true',
      data,
      [refusal('thread_not_found'), posted],
      ['postMessage C1 17.5', 'postMessage #a'],
      { sent: true, data },
    ],
    [both, undefined, [posted], ['postMessage #a'], { sent: true, data }],
    [both, data, [refusal('update_failed')], ['update C1 17.5'], expect.objectContaining({ sent: false, retry: true })],
    [both, data, [posted, reply], ['update C1 17.5', 'postMessage C1 17.5'], { sent: true }],
    [both, data, [{ status: 503 }], ['update C1 17.5'], expect.objectContaining({ sent: false, retry: true })],
    [both, data, [refusal('msg_too_long'), posted], ['update C1 17.5', 'postMessage #a'], { sent: true, data }],
  ])('%s after %j, with the responses %j', async (options, previous, responses, requests, result) => {
    const found = await exchange(options, previous, responses)
    expect([found.requests, found.result]).toEqual([requests, result])
  })

  test.each<[string, CannedResponse[], boolean]>([
    ['the reply fails', [posted, { status: 503 }], true],
    ['the reply and the new message fail', [posted, refusal('thread_not_found'), refusal('is_archived')], true],
    ['the edit fails', [{ status: 503 }], false],
    ['the edit and the new message fail', [refusal('message_not_found'), refusal('is_archived')], false],
  ])('if %s, with the responses %j, the message may have arrived: %s', async (_, responses, expected) => {
    const { result } = await exchange(both, data, responses)
    expect([result.sent, 'mayHaveArrived' in result]).toEqual([false, expected])
  })

  // The reference of chat.update, and GitLab's merge request 258898, which has measured the unit.
  test('an update has at most 4,000 bytes of escaped text, and its reply has all of it', async () => {
    const { bodies } = await exchange(`${both}, message_text: "${'ü&'.repeat(1000)}"`, data, [posted, reply])
    expect(bodies.map(({ text }) => text)).toEqual([`${'ü&'.repeat(571)}…`, 'ü&'.repeat(1000)])
  })

  test.each([
    ['{slack_api_url: "https://slack.com/api/chat.postMessage"}', []],
    ['{slack_app_token: t}', []],
    ['{slack_api_url: "https://hooks.slack.com/services/x"}', ['post_updates_to_thread requires the token of a bot']],
  ])('with the global %s', (global, problems) => {
    expect(configProblems({ vendor, entry: '{post_updates_to_thread: true}', global })).toEqual(problems)
  })
})

describe('a template that fails', () => {
  const broken = '"{{ .CommonAnotations.summary }}"'

  test('is replaced by the built-in text, and reported', async () => {
    const slack = createFakeVendor({ vendor, entry: `{api_url: "https://s.example", text: ${broken}}` }, [
      { body: 'ok' },
    ])
    expect(await slack.send()).toEqual({
      sent: true,
      problems: [
        { reason: 'templateError', error: expect.stringMatching(/^the template of text failed: .*CommonAnotations/) },
      ],
    })
    expect(JSON.parse(String(slack.requests[0]?.body))).toMatchObject({
      username: 'Alertmanager',
      attachments: [
        { text: 'FIRING: Disk (template failed)', color: 'danger', fallback: expect.stringContaining('FIRING') },
      ],
    })
  })

  test('is named in the refusal that it may have caused', async () => {
    const slack = createFakeVendor({ vendor, entry: `{app_token: hush-1, channel: ${broken}}` }, [
      refusal('channel_not_found'),
    ])
    expect(await slack.send()).toMatchObject({
      error: expect.stringMatching(/channel_not_found; the template of channel failed/),
    })
  })
})

test('texts are truncated to 40,000 characters', async () => {
  const slack = createFakeVendor({ vendor, entry: `{api_url: "https://s.example", text: "${'x'.repeat(40_001)}"}` })
  await slack.send()
  const { attachments } = JSON.parse(String(slack.requests[0]?.body))
  expect(attachments[0].text).toBe(`${'x'.repeat(39_999)}…`)
})

describe('URL and authorization', () => {
  const bearer = { type: 'Bearer', credentialsFile: '' }

  function configOf(options: { readonly entry: string; readonly global?: string }) {
    const { apiUrl, apiUrlFile, httpConfig } = configuredEntry({ vendor, ...options }).config as SlackConfig
    const { authorization } = httpConfig as HttpClientConfig
    return {
      url: apiUrl?.reveal() ?? `file ${apiUrlFile}`,
      authorization: authorization && { ...authorization, credentials: authorization.credentials?.reveal() },
    }
  }

  test.each([
    ['{}', '{slack_api_url: "https://g.example"}', 'https://g.example', undefined],
    ['{}', '{slack_api_url_file: f}', 'file f', undefined],
    ['{api_url_file: e}', '{slack_api_url: "https://g.example"}', 'file e', undefined],
    ['{}', '{slack_app_token: t}', 'https://slack.com/api/chat.postMessage', { ...bearer, credentials: 't' }],
    ['{app_url: "https://a.example"}', '{slack_app_token: t}', 'https://a.example', { ...bearer, credentials: 't' }],
    ['{api_url: "https://e.example"}', '{slack_app_token: t}', 'https://e.example', undefined],
    [
      '{app_token: e}',
      '{slack_api_url: "https://g.example"}',
      'https://slack.com/api/chat.postMessage',
      { ...bearer, credentials: 'e' },
    ],
    ['{}', '{slack_app_token_file: f}', 'https://slack.com/api/chat.postMessage', { ...bearer, credentialsFile: 'f' }],
  ])('%s with %s', (own, global, url, authorization) => {
    expect(configOf({ entry: own, global })).toMatchObject({ url, ...(authorization && { authorization }) })
    if (authorization === undefined) expect(configOf({ entry: own, global }).authorization).toBeUndefined()
  })

  test.each([
    ['{}', '{}', 'this slack integration has neither a URL nor a token'],
    ['{app_token: t}', '{slack_app_url: }', 'this slack integration has no URL for its app'],
    [
      '{app_token: t, http_config: {authorization: {credentials: c}}}',
      '{}',
      'http_config cannot have an authorization beside the token of a Slack app',
    ],
    [
      '{}',
      '{slack_api_url: "https://g.example", slack_app_token: t}',
      'slack_app_token and slack_api_url exclude each other',
    ],
    ['{api_url: "https://e.example", fields: [~]}', '{}', 'this list has an empty entry'],
    ['{api_url: "https://e.example", update_message: true}', '{}', 'update_message requires the token of a bot'],
  ])('%s with %s is invalid', (own, global, message) => {
    expect(configProblems({ vendor, entry: own, global })).toEqual([message])
  })
})

test("an entry's api_url_file takes precedence over the global token, as its api_url does", () => {
  const { config } = configuredEntry({ vendor, entry: '{api_url_file: hook}', global: '{slack_app_token: t}' })
  const { apiUrl, apiUrlFile, appToken, httpConfig } = config as SlackConfig
  expect([apiUrl, apiUrlFile, appToken, httpConfig?.authorization]).toEqual([undefined, 'hook', undefined, undefined])
})
