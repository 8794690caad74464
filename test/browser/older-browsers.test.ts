/// <reference lib="dom" />
// The page in a Chromium without what Safari on iOS 16.4 lacks, and the polyfills that only such browsers load.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type OpenPage, openPage, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { mailServer } from '../support/servers/mail-server.ts'

const polyfills = /\/assets\/stable-.*\.js$/
let smtp: Awaited<ReturnType<typeof mailServer>>
let fixture: PageFixture

beforeAll(async () => {
  smtp = await mailServer()
  fixture = await pageFixture({
    configuration: `
global: { smtp_smarthost: '${smtp.smarthost}', smtp_from: tocsin@example.org, smtp_require_tls: false }
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops, acknowledge_links: true, email_configs: [{ to: ops@example.org }] }]`,
  })
  await fixture.fire(
    { labels: { alertname: 'DiskFull', instance: 'db-1:9100', job: 'node', severity: 'critical' } },
    { labels: { alertname: 'HighLoad', instance: 'web-1:9100', job: 'node', severity: 'warning' } },
  )
})

afterAll(async () => {
  await fixture?.[Symbol.asyncDispose]()
  await smtp?.[Symbol.asyncDispose]()
})

/** Runs in the browser. According to MDN's compatibility data, Safari got these after 16.4, or has yet to. */
function deleteNewerApis(): void {
  const apis: [object, string][] = [
    [Iterator.prototype, 'constructor drop every filter find flatMap forEach map reduce some take toArray'],
    [globalThis, 'Iterator DisposableStack AsyncDisposableStack Float16Array Temporal requestIdleCallback navigation'],
    [Set.prototype, 'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union'],
    [Map, 'groupBy'],
    [Map.prototype, 'getOrInsert getOrInsertComputed'],
    [Object, 'groupBy'],
    [Promise, 'try withResolvers'],
    [RegExp, 'escape'],
    [Error, 'captureStackTrace isError'],
    [Math, 'sumPrecise'],
    [JSON, 'isRawJSON rawJSON'],
    [Uint8Array, 'fromBase64 fromHex'],
    [Uint8Array.prototype, 'toBase64 toHex'],
    [URL, 'canParse parse'],
    [URLSearchParams.prototype, 'size'],
    [AbortSignal, 'any'],
    [Response.prototype, 'bytes'],
    [Element.prototype, 'checkVisibility'],
    [HTMLElement.prototype, 'showPopover'],
    [Document.prototype, 'startViewTransition'],
  ]
  for (const [owner, names] of apis) for (const name of names.split(' ')) Reflect.deleteProperty(owner, name)
}

/** Opens an empty page, in which `prepare` will run before any script. */
async function openWith(prepare: () => void): Promise<OpenPage & { readonly requested: readonly string[] }> {
  const opened = await openPage(fixture.browser, 'about:blank')
  const requested: string[] = []
  opened.page.on('request', (request) => requested.push(request.url()))
  await opened.page.addInitScript(prepare)
  return { ...opened, requested }
}

/** Returns the address of the first link with this text in the email about an alert. */
async function linkInMail(alertName: string, text: string): Promise<string> {
  const html = () => smtp.mails.find((mail) => mail.html.includes(alertName))?.html
  await expect.poll(html).toBeDefined()
  await using reader = await fixture.browser.newPage()
  await reader.setContent(html() ?? '')
  const link = await reader.getByRole('link', { name: text, exact: true }).first().getAttribute('href')
  return `${fixture.router.url}/${new URL(link ?? '').hash}`
}

test('a current browser requests no polyfills, and preloads no module', async () => {
  await using opened = await openWith(() => {})
  await opened.page.goto(`${fixture.router.url}/#/silences/new`)
  await opened.page.getByLabel('Comment').waitFor()
  expect(opened.requested.filter((url) => polyfills.test(url))).toEqual([])
  expect(await opened.page.locator('link[rel=modulepreload]').count()).toBe(0)
})

test('the page starts although the polyfills do not arrive', async () => {
  await using opened = await openWith(() => Reflect.deleteProperty(RegExp, 'escape'))
  await opened.page.route(polyfills, (route) => route.abort())
  await opened.page.goto(fixture.router.url)
  await opened.page.getByRole('heading', { name: 'HighLoad' }).waitFor()
  expect(opened.requested).toContainEqual(expect.stringMatching(polyfills))
})

test('iOS 16.4 lists alerts, silences and acknowledges from an email, and opens every tab', async () => {
  await using opened = await openWith(deleteNewerApis)
  const { page } = opened
  await page.goto(fixture.router.url)
  await page.getByRole('heading', { name: 'DiskFull' }).waitFor()
  expect(opened.requested).toContainEqual(expect.stringMatching(polyfills))

  await page.goto('about:blank')
  await page.goto(await linkInMail('DiskFull', 'Silence'))
  await page.getByLabel('Creator').fill('on-call')
  await page.getByRole('button', { name: 'Silence 1 alert for 1 h' }).click()
  await page.getByText('Active', { exact: true }).waitFor()
  expect(await fixture.router.get('/api/v2/silences')).toMatchObject([{ createdBy: 'on-call' }])

  await page.goto(await linkInMail('HighLoad', 'Acknowledge'))
  await page.getByRole('button', { name: 'Acknowledge 1 alert' }).click()
  await expect.poll(() => fixture.router.metric('tocsin_alerts_acknowledged')).toBe(1)

  for (const [path, text] of [
    ['silences', 'DiskFull'],
    ['silences/calendar', 'DiskFull'],
    ['history', 'HighLoad'],
    ['routes', 'ops'],
    ['status', 'ops'],
    ['wall', 'HighLoad'],
  ] as const) {
    await page.goto('about:blank')
    await page.goto(`${fixture.router.url}/#/${path}`)
    await page.getByText(text).filter({ visible: true }).first().waitFor()
  }
  expect(opened.complaints).toEqual([])
})
