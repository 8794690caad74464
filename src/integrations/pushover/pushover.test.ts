import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { attemptWith, readEntry } from '../../../test/support/integrations/vendor-entry.ts'
import { createFakeVendor } from '../../../test/support/integrations/vendor-fixture.ts'
import { pushover, pushoverMessage } from './pushover.ts'

test.each([
  ['{token: t}', ['1: this pushover integration has no user']],
  ['{user_key: u}', ['1: this pushover integration has no token']],
  ['{user_key: u, user_key_file: f, token: t}', ['30: only one of user_key and user_key_file can be set']],
  ['{user_key: u, token: t, token_file: f}', ['37: only one of token and token_file can be set']],
  ['{user_key: u, token: t, html: true, monospace: true}', ['48: only one of html and monospace can be set']],
  ['{user_key: u, token: t, ttl: 5}', ['30: time: missing unit in duration "5"']],
])('problems of %s', (yaml, problems) => {
  expect(readEntry(pushover, yaml).problems).toEqual(problems)
})

async function parameters(yaml: string) {
  const { config, problems } = readEntry(pushover, yaml)
  expect(problems).toEqual([])
  const renderHtml = (text: string) => `<${text}>`
  const { url, ...rest } = (await pushoverMessage(attemptWith(config, { renderHtml }))).request
  return { ...rest, parameters: Object.fromEntries(new URL(url).searchParams) }
}

test.each([
  [100, 'ü'.repeat(100)],
  [101, `${'ü'.repeat(99)}…`],
])('a url_title of %s characters fits into 100', async (length, expected) => {
  const { parameters: sent } = await parameters(`{user_key: u, token: t, url_title: ${'ü'.repeat(length)}}`)
  expect(sent.url_title).toBe(expected)
})

test('the query contains the whole message', async () => {
  const yaml = '{user_key: u, token: t, title: a, message: m, url: "", priority: "1", ttl: 1.9s, monospace: true}'
  expect(await parameters(yaml)).toEqual({
    method: 'POST',
    headers: { 'Content-Type': 'text/plain' },
    secrets: ['t', 'u'],
    parameters: {
      token: 't',
      user: 'u',
      title: 'a',
      message: 'm',
      url: '',
      url_title: '',
      priority: '1',
      retry: '60',
      expire: '3600',
      device: '',
      sound: '',
      monospace: '1',
      ttl: '1',
    },
  })
})

// The changelog of Alertmanager 0.35: keys in files that end with a newline are accepted.
test('the files are trimmed', async () => {
  expect(await parameters('{user_key_file: f, token_file: g}')).toMatchObject({
    parameters: { user: 'user_key_file f', token: 'token_file g' },
  })
})

test('HTML is rendered with renderHtml, and an empty message is replaced', async () => {
  expect(await parameters('{user_key: u, token: t, html: true, message: m}')).toMatchObject({
    parameters: { html: '1', message: '<m>' },
  })
  expect(await parameters('{user_key: u, token: t, message: " "}')).toMatchObject({
    parameters: { message: '(no details)' },
  })
})

// https://pushover.net/api/receipts: an emergency is repeated until it is acknowledged, expires, or is cancelled by its
// tag.
test.each([
  [200, true],
  [400, true],
  [503, false],
])(
  'an emergency is cancelled before the end is sent; with the status %d, the end follows: %s',
  async (status, sent) => {
    const vendor = createFakeVendor({ vendor: 'pushover', entry: '{user_key: u, token: t}' }, [{}, { status }])
    const firing = await vendor.send()
    const end = deliveryOf([deliveredAlert({ alertname: 'Disk' }, { endsAt: resolvedAt })])
    const result = await vendor.send({ ...end, previous: (firing.sent && firing.data) || {} })
    expect([result.sent, JSON.stringify(result).includes('could not be cancelled')]).toEqual([sent, status !== 200])
    const [emergency, cancellation, ...rest] = vendor.requests
    const tag = new URL(String(emergency?.url)).searchParams.get('tags')
    expect(cancellation).toMatchObject({
      url: `https://api.pushover.net/1/receipts/cancel_by_tag/${tag}.json`,
      body: 'token=t',
    })
    expect(rest.map(({ url }) => new URL(url).searchParams.get('priority'))).toEqual(sent ? ['0'] : [])
  },
)

test.each([
  [200, true],
  [400, false],
])('if a cancellation gets %d and the message fails, the resolution may have arrived: %s', async (status, expected) => {
  const vendor = createFakeVendor({ vendor: 'pushover', entry: '{user_key: u, token: t}' }, [
    { status },
    { status: 500 },
  ])
  const end = deliveryOf([deliveredAlert({ alertname: 'Disk' }, { endsAt: resolvedAt })])
  const result = await vendor.send({ ...end, previous: { emergency: 1 } })
  expect([result.sent, 'mayHaveArrived' in result]).toEqual([false, expected])
})

test('a readable resolution that is rejected after the cancellation is replaced by a short one', async () => {
  const responses = [{}, { status: 400 }, {}, {}]
  const vendor = createFakeVendor({ vendor: 'pushover', entry: '{user_key: u, token: t}' }, responses)
  const end = deliveryOf([deliveredAlert({ alertname: 'Disk' }, { endsAt: resolvedAt })])
  const result = await vendor.send({ ...end, previous: { emergency: 1 }, style: { isReadable: true, zone: undefined } })
  expect(result).toMatchObject({ sent: true, problems: [{ error: expect.stringContaining('a short message') }] })
})
