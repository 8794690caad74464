import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { configProblems, createFakeVendor } from '../../../test/support/integrations/vendor-fixture.ts'

// test/compatibility/integrations/discord.json has requests of Alertmanager, and the responses after which it retries.

const vendor = 'discord'

function bodyOf(request: { readonly body?: string | Uint8Array } | undefined): unknown {
  return JSON.parse(String(request?.body))
}

test.each([
  ['firing', {}, 0x992d22],
  ['resolved', { endsAt: resolvedAt }, 0x2ecc71],
])('a %s alert', async (status, more, color) => {
  const discord = createFakeVendor({
    vendor,
    entry: '{webhook_url: "http://d.example/x", title: "{{ .Status }}", message: m}',
  })
  expect(await discord.send(deliveryOf([deliveredAlert({ alertname: 'Disk' }, more)]))).toEqual({ sent: true })
  expect(discord.requests).toMatchObject([{ method: 'POST', url: 'http://d.example/x?wait=true' }])
  expect(bodyOf(discord.requests[0])).toEqual({ content: '', embeds: [{ title: status, description: 'm', color }] })
})

test.each([
  ['http://a.example/{{ .Status }}', 'http://a.example/{{ .Status }}'],
  ['http://a example/%zz', undefined],
  ['', undefined],
])('avatar_url %j', async (avatar, expected) => {
  const entry = JSON.stringify({ webhook_url: 'http://d.example/x', username: '{{ .Status }}', avatar_url: avatar })
  const discord = createFakeVendor({ vendor, entry })
  await discord.send()
  expect(bodyOf(discord.requests[0])).toMatchObject({ username: '{{ .Status }}' })
  expect((bodyOf(discord.requests[0]) as { avatar_url?: string }).avatar_url).toBe(expected)
})

test.each([
  ['{}', ['this integration has no URL']],
  ['{webhook_url: "http://a", webhook_url_file: f}', ['only one of webhook_url and webhook_url_file can be set']],
])('%s is invalid', (entry, messages) => {
  expect(configProblems({ vendor, entry })).toEqual(messages)
})

test('an unreadable file is not retried', async () => {
  const { send } = createFakeVendor({ vendor, entry: '{webhook_url_file: /nowhere/url}' })
  expect(await send()).toMatchObject({
    sent: false,
    retry: false,
    error: expect.stringContaining('read webhook_url_file'),
  })
})

// "Execute Webhook" in Discord's documentation: without it, a message that is not saved returns no error.
test.each([
  ['http://d.example/x?thread_id=1#a', 'http://d.example/x?thread_id=1&wait=true'],
  ['http://d.example/x?wait=false', 'http://d.example/x?wait=false'],
])('%s waits for the confirmation, unless it says otherwise', async (configured, url) => {
  const discord = createFakeVendor({ vendor, entry: `{webhook_url: "${configured}"}` })
  await discord.send()
  expect(discord.requests).toMatchObject([{ url }])
})
