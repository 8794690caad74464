import { describe, expect, test } from 'vitest'
import {
  type CannedResponse,
  configProblems,
  createFakeVendor,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'

// test/compatibility/integrations/rocketchat.json has requests of Alertmanager, and the responses after which it
// retries.

const vendor = 'rocketchat'
const entry = '{token: token-1, token_id: user-1, channel: "#a"}'

test('files are read for each notification', async () => {
  await using files = await scratchDirectory()
  const path = await files.write('token', ' old \n')
  const rocketchat = createFakeVendor({ vendor, entry: `{token_file: ${path}, token_id: i}` })
  await rocketchat.send()
  await files.write('token', 'new')
  await rocketchat.send()
  expect(rocketchat.requests.map(({ headers }) => headers['X-Auth-Token'])).toEqual(['old', 'new'])
})

test.each([
  ['https://r.example', 'https://r.example/api/v1/chat.postMessage'],
  ['https://r.example/', 'https://r.example/api/v1/chat.postMessage'],
  ['https://r.example/a/b', 'https://r.example/a/b/api/v1/chat.postMessage'],
])('api_url %s', async (apiUrl, url) => {
  const rocketchat = createFakeVendor({ vendor, entry: entry.replace('{', `{api_url: "${apiUrl}", `) })
  await rocketchat.send()
  expect(rocketchat.requests).toMatchObject([{ url, headers: { 'X-Auth-Token': 'token-1', 'X-User-Id': 'user-1' } }])
})

test.each([
  ['{title: Team, value: "{{ .CommonLabels.team }}"}', [{ short: false, title: 'Team', value: '-' }]],
  ['{title: " ", value: db}', [{ short: false, title: '-', value: 'db' }]],
  [
    '{title: "", value: " {{ .CommonLabels.team }}"}, {title: a, value: " b"}',
    [{ short: false, title: 'a', value: ' b' }],
  ],
  ['{}', undefined],
])('the fields %s have no empty text', async (fields, expected) => {
  const rocketchat = createFakeVendor({ vendor, entry: entry.replace('{', `{fields: [${fields}], `) })
  await rocketchat.send()
  expect(JSON.parse(String(rocketchat.requests[0]?.body)).attachments[0].fields).toEqual(expected)
})

describe('a response', () => {
  test.each<[string, CannedResponse, object]>([
    ['of success', { body: '{"success":true}' }, { sent: true }],
    [
      'of failure',
      { body: '{"success":false,"error":"no token-1"}' },
      {
        sent: false,
        retry: false,
        reason: 'clientError',
        error: 'channel "#a": error response from Rocketchat: no <redacted>',
      },
    ],
    ['that is null', { body: 'null' }, { sent: false, retry: false, reason: 'clientError' }],
    ['that is not JSON', { body: 'ok' }, { sent: false, retry: true, reason: 'clientError' }],
    ['of unexpected type', { body: '{"success":1}' }, { sent: false, retry: true, reason: 'clientError' }],
    ['401', { status: 401 }, { sent: false, retry: false, reason: 'authError' }],
    ['503', { status: 503 }, { sent: false, retry: true, reason: 'serverError' }],
  ])('%s', async (_, response, expected) => {
    expect(await createFakeVendor({ vendor, entry }, [response]).send()).toMatchObject(expected)
  })
})

test.each([
  ['{token: t}', '{}', ['this rocketchat integration has no user']],
  ['{token_id: i}', '{}', ['this rocketchat integration has no token']],
  ['{token: t, token_file: f, token_id: i}', '{}', ['only one of token and token_file can be set']],
  ['{token: t, token_id: i, token_id_file: f}', '{}', ['only one of token_id and token_id_file can be set']],
  [entry, '{rocketchat_api_url: }', ['this rocketchat integration has no server']],
  ['{}', '{rocketchat_token: t, rocketchat_token_id_file: f}', []],
])('%s with %s: %j', (own, global, messages) => {
  expect(configProblems({ vendor, entry: own, global })).toEqual(messages)
})

// The changelog of Alertmanager 0.35.
test('message_text is the text of the message', async () => {
  const chat = createFakeVendor({
    vendor: 'rocketchat',
    entry: '{token: t, token_id: i, message_text: "{{ .Status }}"}',
  })
  await chat.send()
  expect(JSON.parse(String(chat.requests[0]?.body))).toMatchObject({ text: 'firing' })
})
