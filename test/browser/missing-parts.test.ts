/// <reference lib="dom" />
// The page in Chromium when the code that it loads on demand does not arrive, as during a restart or a rolling upgrade
// of the server.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire({ labels: { alertname: 'DiskFull' }, annotations: { summary: '95 % full' } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const bannerOf = (page: Page) => page.getByText('Part of this page could not be loaded.')

test('the alerts stay on the screen without any of the parts, which follow when the server is back', async () => {
  // On a phone, each line has a menu that is loaded on demand.
  await using opened = await fixture.open('/alerts', { viewport: { width: 360, height: 740 } })
  const { page } = opened
  await page.goto('about:blank')
  await page.clock.install()
  await page.route(/\/assets\/(?!index-|react-|rolldown-)/, (route) => route.abort())
  await page.goto(`${fixture.router.url}/#/alerts`)
  await bannerOf(page).waitFor({ state: 'attached' })
  await page.route('**/assets/*', (route) => route.abort())
  const alert = page.getByText('95 % full')
  await page.getByRole('checkbox', { name: /^Select/ }).check()
  await page.getByRole('button', { name: 'Acknowledge', exact: true }).last().click()
  await page.getByRole('link', { name: 'History', exact: true }).click()
  await alert.waitFor({ state: 'detached' })
  await page.evaluate(() => location.assign('#/alerts?filter={alertname=~"D[a-z]+Full"}'))
  await alert.waitFor()
  await page.clock.runFor(3000)
  expect(await page.getByText('This page ran into an error.').count()).toBe(0)

  await page.unrouteAll()
  await page.clock.runFor(3000)
  await bannerOf(page).waitFor({ state: 'detached' })
  await page.getByRole('button', { name: /^View/ }).waitFor()
  await alert.waitFor()
  expect(await bannerOf(page).count()).toBe(0)
})

test('after an upgrade has removed a part, the page is not loaded again while it has a form', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  const comment = page.getByRole('textbox', { name: 'Comment' })
  await comment.fill('new disks')
  await comment.blur()
  await page.clock.install()
  await page.route('**/assets/status-page-*', (route) => route.fulfill({ status: 404 }), { times: 2 })
  const requested: string[] = []
  page.on('request', (request) => requested.push(new URL(request.url()).pathname))
  await page.getByRole('link', { name: 'Status' }).hover()
  await bannerOf(page).waitFor()
  await page.clock.runFor(6000)
  expect(await comment.inputValue()).toBe('new disks')
  expect(requested).not.toContain('/')

  await page.getByRole('link', { name: 'Status' }).click()
  await comment.waitFor({ state: 'detached' })
  await page.clock.runFor(3000)
  await page.getByRole('heading', { name: 'Receivers' }).waitFor()
})

test('the filter takes Enter before any part has arrived', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page.goto('about:blank')
  await page.route(/\/assets\/(?!index-|react-|rolldown-)/, () => {})
  await page.goto(`${fixture.router.url}/#/alerts`, { waitUntil: 'commit' })
  await page.getByLabel('Filter alerts').fill('team=db')
  await page.keyboard.press('Enter')
  await expect.poll(() => decodeURIComponent(page.url())).toContain('team="db"')
})
