/// <reference lib="dom" />
// The whole story of one alert in Chromium: what would happen to it, why its receiver is not notified, when the
// receiver was notified, and what the history says after the alert has resolved.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

let stack: AsyncDisposableStack
let sink: WebhookSink
let fixture: PageFixture

beforeAll(async () => {
  stack = new AsyncDisposableStack()
  sink = stack.use(await openWebhookSink())
  const configuration = `
route:
  receiver: ops
  routes: [{ receiver: db, matchers: [team="db"], group_by: [alertname], group_wait: 0s, group_interval: 1s }]
receivers: [{ name: ops }, { name: db, webhook_configs: [{ url: '${sink.url}' }] }]
`
  fixture = stack.use(await pageFixture({ configuration }))
})

afterAll(() => stack.disposeAsync())

test('from the question what would happen, to the history of the resolved alert', async () => {
  const { router } = fixture
  const silence = await router.post('/api/v2/silences', {
    matchers: [{ name: 'team', value: 'db', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ann',
    comment: 'new disks',
  })
  const { silenceID } = (await silence.json()) as { readonly silenceID: string }
  const labels = { alertname: 'DiskFull', team: 'db' }
  await using opened = await fixture.open('/routes?filter={alertname="DiskFull",team="db"}')
  const { page } = opened
  await page.getByRole('heading', { name: /^Does not notify db/ }).waitFor()
  await page.getByText(/^Silenced by ann: new disks, until /).waitFor()

  await fixture.fire({ labels, annotations: { summary: '95 % full' } })
  await page.goto(`${router.url}/#/alerts?silenced=true`)
  await page.getByText('95 % full').click()
  const explanation = page.getByRole('region', { name: 'Notifications' })
  await explanation.getByRole('row', { name: /^db silenced · by ann, until/ }).waitFor()
  await page.getByRole('link', { name: 'new disks' }).waitFor()
  await page.getByText('Timeline and routes').click()
  await page.getByText('Latest events').click()
  await page.getByText('The alert started firing.').waitFor()
  expect(sink.arrivals).toEqual([])

  await fetch(`${router.url}/api/v2/silence/${silenceID}`, { method: 'DELETE' })
  await explanation.getByRole('row', { name: /^db notified .* reminder at/ }).waitFor()

  await fixture.fire({ labels, ends: -1 })
  await sink.waitFor(({ payload }) => payload.status === 'resolved')
  await page.getByRole('link', { name: 'Full history of this alert' }).click()
  await page.getByText('Only the alert DiskFull').waitFor()
  // Until the alert resolves, its group is flushed each second, and mostly there is nothing new.
  const story = page.getByRole('listitem').filter({ has: page.locator('time'), hasNotText: 'nothing had changed' })
  const texts = [
    /db \(webhook\) · all alerts resolved/,
    /Resolved\s+DiskFull/,
    /db \(webhook\) · first notification/,
    /db · silenced by/,
    /Fired\s+DiskFull/,
  ]
  await expect.poll(() => story.allInnerTexts()).toEqual(texts.map((text) => expect.stringMatching(text)))
  await story.first().getByRole('button').last().click()
  await page.getByRole('region', { name: 'What was sent' }).getByText('"status": "resolved"').waitFor()
  expect(await seriousFaults(page)).toEqual([])
  expect(opened.complaints).toEqual([])
})
