import { describe, expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import {
  type CannedResponse,
  configProblems,
  createFakeVendor,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'

// test/compatibility/integrations/telegram.json has requests of Alertmanager, and the responses after which it retries.

const vendor = 'telegram'

async function sent(entry: string): Promise<{ readonly url: string | undefined; readonly body: unknown }> {
  const telegram = createFakeVendor({ vendor, entry }, [{ body: '{"ok":true}' }])
  expect(await telegram.send()).toEqual({ sent: true })
  const [request] = telegram.requests
  return { url: request?.url, body: JSON.parse(String(request?.body)) }
}

test('all values are texts', async () => {
  const entry =
    '{bot_token: "1:a", chat_id: -9007199254740993, message_thread_id: 9, disable_notifications: true, parse_mode: Markdown, message: m}'
  expect(await sent(entry)).toEqual({
    url: 'https://api.telegram.org/bot1:a/sendMessage',
    body: {
      chat_id: '-9007199254740993',
      text: 'm',
      disable_web_page_preview: 'true',
      disable_notification: 'true',
      parse_mode: 'Markdown',
      message_thread_id: '9',
    },
  })
})

test.each([
  ['HTML', '<b>{{ .ExternalURL }}+</b>', '<b>http://am+</b>'],
  ['HTML', '{{ "<a+b>" }}', '&lt;a&#43;b&gt;'],
  ['Markdown', '{{ "<a+b>" }}', '<a+b>'],
  ['""', 'x'.repeat(4097), `${'x'.repeat(4095)}…`],
  ['HTML', '😀'.repeat(4096), '😀'.repeat(4096)],
  // Only visible text counts (Alertmanager's pull request 5499).
  [
    'HTML',
    `<a href="http://${'u'.repeat(5000)}">${'&lt;'.repeat(4096)}</a>`,
    `<a href="http://${'u'.repeat(5000)}">${'&lt;'.repeat(4096)}</a>`,
  ],
])('a message with parse_mode $0: $1', async (mode, message, text) => {
  const entry = `{bot_token: t, chat_id: 1, parse_mode: ${mode}, message: ${JSON.stringify(message)}}`
  expect((await sent(entry)).body).toMatchObject({ text })
})

test.each([
  ['HTML', `<b>&lt;${'x'.repeat(4096)}</b>`, `<${'x'.repeat(4094)}…`],
  ['HTML', `<a href="http://${'u'.repeat(33_000)}">link</a>`, 'link'],
  ['MarkdownV2', `*${'x'.repeat(4096)}*`, `*${'x'.repeat(4094)}…`],
])('one alert that is too long in %s is sent as plain text', async (mode, message, text) => {
  const { body } = await sent(`{bot_token: t, chat_id: 1, parse_mode: ${mode}, message: ${JSON.stringify(message)}}`)
  expect(body).toEqual({ chat_id: '1', text, disable_web_page_preview: 'true' })
})

test.each([
  ['HTML', '<b>', '</b>'],
  ['MarkdownV2', '*', '*'],
])('a group that is too long in %s loses whole alerts, resolved ones first', async (mode, open, close) => {
  const message = `{{ range .Alerts }}${open}{{ .Labels.pod }} {{ .Annotations.text }}${close}{{ end }}`
  const telegram = createFakeVendor({
    vendor,
    entry: `{bot_token: t, chat_id: 1, parse_mode: ${mode}, message: '${message}'}`,
  })
  const text = 'x'.repeat(500)
  const alert = (pod: string) =>
    deliveredAlert({ pod }, { annotations: { text }, ...(pod < 'c' && { endsAt: resolvedAt }) })
  await telegram.send(deliveryOf([...'abcdefghij'].map(alert)))
  expect(JSON.parse(String(telegram.requests[0]?.body))).toMatchObject({
    parse_mode: mode,
    text: `${[...'cdefghij'].map((pod) => `${open}${pod} ${text}${close}`).join('')}\n… shortened: 8 firing and 2 resolved in total`,
  })
})

describe('files', () => {
  test.each([
    [' 1:a\n', ' +42 \n', 'https://api.telegram.org/bot1:a/sendMessage', '42'],
    ['t', '-1001234567890', 'https://api.telegram.org/bott/sendMessage', '-1001234567890'],
  ])('%j and %j', async (token, chat, url, chat_id) => {
    await using files = await scratchDirectory()
    const paths = [await files.write('token', token), await files.write('chat', chat)]
    expect(await sent(`{bot_token_file: ${paths[0]}, chat_id_file: ${paths[1]}}`)).toMatchObject({
      url,
      body: { chat_id },
    })
  })

  test.each([
    ['{bot_token_file: /nowhere/token, chat_id: 1}', 'read bot_token_file'],
    ['{bot_token: t, chat_id_file: /nowhere/chat}', 'read chat_id_file'],
    ['{bot_token: t, chat_id_file: /etc/hosts}', 'chat_id_file /etc/hosts does not contain a number'],
  ])('%s: retried', async (entry, error) => {
    const telegram = createFakeVendor({ vendor, entry })
    expect(await telegram.send()).toMatchObject({ sent: false, retry: true, error: expect.stringContaining(error) })
    expect(telegram.requests).toEqual([])
  })
})

test.each([
  ['chat not found', 0, /chat not found \(400\); check chat_id, .* -100 .* the bot is a member/],
  ['message thread not found', 1, /; the topic General takes no id: remove message_thread_id$/],
  ['message thread not found', 7, /; check that message_thread_id is the id of a topic/],
])('the error "%s" with the topic %s says what to do', async (description, thread, error) => {
  const body = JSON.stringify({ ok: false, error_code: 400, description: `Bad Request: ${description}` })
  const entry = `{bot_token: "1:secret", chat_id: -42, message_thread_id: ${thread}}`
  const { send } = createFakeVendor({ vendor, entry }, [{ status: 400, body }])
  expect(await send()).toMatchObject({ sent: false, error: expect.stringMatching(error) })
})

describe('a response', () => {
  test.each<[string, CannedResponse, object]>([
    [
      'with an error',
      { status: 400, body: '{"ok":false,"error_code":400,"description":"no bott"}' },
      { reason: 'clientError', error: 'telegram: no bott (400)' },
    ],
    ['with a rate limit', { status: 429, body: '{"ok":false,"error_code":429}' }, { reason: 'rateLimited' }],
    [
      'with the new id of a group',
      { status: 400, body: '{"ok":false,"error_code":400,"parameters":{"migrate_to_chat_id":-1001234567890}}' },
      { error: expect.stringContaining('set chat_id to -1001234567890') },
    ],
    [
      'with a time to wait',
      { status: 429, body: '{"ok":false,"error_code":429,"parameters":{"retry_after":35}}' },
      { reason: 'rateLimited', after: 35_000 },
    ],
    [
      'with a time to wait in the header',
      { status: 429, body: '{"ok":false,"error_code":429}', headers: { 'retry-after': '7' } },
      { after: 7000 },
    ],
    ['to an unknown bot', { status: 401, body: '{"ok":false,"error_code":401}' }, { reason: 'authError' }],
    ['that is not an object', { body: '[1]' }, { reason: 'other' }],
    ['without a body', {}, { reason: 'other' }],
    [
      'that repeats the token',
      { body: '1:secret is wrong' },
      { error: 'status code 200 with an unexpected body: "<redacted> is wrong"' },
    ],
  ])('%s', async (_, response, expected) => {
    const { send } = createFakeVendor({ vendor, entry: '{bot_token: "1:secret", chat_id: 1}' }, [response])
    expect(await send()).toMatchObject({ sent: false, retry: true, ...expected })
  })
})

test.each([
  ['{chat_id: 1}', ['this telegram integration has no token']],
  ['{bot_token: t}', ['this telegram integration has no chat']],
  ['{bot_token: t, chat_id: 1, chat_id_file: f}', ['only one of chat_id and chat_id_file can be set']],
  ['{bot_token: t, bot_token_file: f, chat_id: 1}', ['only one of bot_token and bot_token_file can be set']],
  ['{bot_token: t, chat_id: 1, parse_mode: html}', ['"html" is not a parse mode of Telegram']],
])('%s is invalid', (entry, messages) => {
  expect(configProblems({ vendor, entry })).toEqual(messages)
})
