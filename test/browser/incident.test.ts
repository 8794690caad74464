/// <reference lib="dom" />
// An incident on the timeline and on the On call tab, on a phone.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const phone = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true }
const note = `<b>Do not restart</b> ${'pg'.repeat(40)}`
let stack: AsyncDisposableStack
let fixture: PageFixture

beforeAll(async () => {
  stack = new AsyncDisposableStack()
  const sink = stack.use(await openWebhookSink())
  const configuration = `
route: { receiver: primary, group_by: [alertname], group_wait: 0s }
receivers:
  - { name: primary, rota: { rotations: [{ from: '2026-01-05 09:00', every: 7d, receivers: [ana] }] } }
  - { name: ana, webhook_configs: [{ url: '${sink.url}' }] }
`
  fixture = stack.use(await pageFixture({ configuration }))
  await fixture.fire({ labels: { alertname: 'PostgresDown', instance: 'pg-1' } })
  await fixture.fire(
    ...Array.from({ length: 5 }, (_, index) => ({ labels: { alertname: 'Errors', service: `s${index}` } })),
  )
  await sink.waitFor(() => true)
  await acknowledge('PostgresDown', note)
})
afterAll(() => stack.disposeAsync())

async function acknowledge(name: string, comment: string) {
  const response = await fetch(`${fixture.router.url}/api/v2/alerts?filter=alertname=${name}`)
  const fingerprints = ((await response.json()) as { fingerprint: string }[]).map(({ fingerprint }) => fingerprint)
  await fixture.router.post('/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'bo', comment })
}

test('the timeline keeps the period, is copied as Markdown, and leads to the entries of a line', async () => {
  await using opened = await fixture.open('/history?range=hour', phone)
  const { page } = opened
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('link', { name: 'Timeline' }).tap()
  await page.getByText(`bo acknowledged PostgresDown on pg-1: ${note}`).waitFor()
  expect(page.url()).toContain('/history/timeline?range=hour')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  expect(await accessibilityFaults(page)).toEqual([])
  await page.getByRole('button', { name: 'Copy as Markdown' }).tap()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^- \[[\d:]+\]\(http\S+#\/history\?from=\S+\) Errors began on 5 services/m)
  await page.getByRole('link', { name: /Errors began on 5 services/ }).tap()
  await expect.poll(() => page.getByRole('list', { name: 'History' }).getByRole('button').count()).toBe(5)
  await page.getByRole('button', { name: 'Show all kinds' }).waitFor()
  expect(opened.complaints).toEqual([])
})

test('the On call tab says what is open, and follows acknowledgements and silences', async () => {
  await using opened = await fixture.open('/on-call', phone)
  const { page } = opened
  const open = page.getByRole('region', { name: 'Open in primary' })
  await open.getByText('Not acknowledged').waitFor()
  expect(await open.getByRole('link').allTextContents()).toEqual(['PostgresDown on pg-1', 'Errors on 5 services'])
  expect(await open.textContent()).toContain(note)
  await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'service', value: 's1', isRegex: false }],
    startsAt: new Date(),
    endsAt: new Date(Date.now() + 3_600_000),
    createdBy: 'cy',
    comment: 'being moved',
  })
  await open.getByText('cy: being moved').waitFor()
  await acknowledge('Errors', 'symptoms')
  await open.getByText(/symptoms/).waitFor()
  expect(await open.getByText('Not acknowledged').count()).toBe(0)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  expect(await accessibilityFaults(page)).toEqual([])
})

test('both say so if the server fails', async () => {
  await using opened = await fixture.open('/status')
  const { page } = opened
  await page.route(/v1\/(handovers|history\/timeline)/, (route) => route.fulfill({ status: 500, json: 'broken' }))
  await page.getByRole('link', { name: 'On call' }).click()
  await page.getByText(/What is open could not be loaded/).waitFor()
  await page.goto(`${fixture.router.url}/#/history/timeline`)
  await page.getByText('The history could not be searched').waitFor()
  expect(await page.getByText('The history has no events').count()).toBe(0)
})
