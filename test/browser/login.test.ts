/// <reference lib="dom" />
// Logins, roles and logouts in Chromium, against the built server below a route prefix and a real OpenID provider.
// @module-tag browser

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openIdProvider } from '../support/identity/openid-provider.ts'
import { type OpenPage, openPage, seriousFaults } from '../support/page-fixture.ts'
import { serverCommand } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const opened = new AsyncDisposableStack()
const newSilence = `/silences/new?filter=${encodeURIComponent('{alertname="Disk"}')}`
let browser: Browser
let url: string
let issuer: string

beforeAll(async () => {
  const port = await freePort()
  url = `http://127.0.0.1:${port}/alerting`
  const { oidc } = opened.use(await openIdProvider(url))
  issuer = oidc.issuer
  const tocsin = {
    oidc,
    role_bindings: [
      { role: 'viewer', users: ['vera@example.com'] },
      { role: 'silencer', groups: ['dba'], matchers: ['team=~"db[0-9]"'] },
      { role: 'admin', groups: ['root'] },
    ],
    silence_policy: [{ comment_pattern: 'OPS-[0-9]+', message: 'Name a ticket.' }],
  }
  const scratch = opened.use(await scratchDirectory())
  const server = startProcess([
    ...serverCommand,
    `--config.file=${await scratch.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')}`,
    `--web.config.file=${await scratch.write('web.yml', JSON.stringify({ tocsin }))}`,
    `--storage.path=${scratch.path}/data`,
    `--web.listen-address=127.0.0.1:${port}`,
    `--web.external-url=${url}`,
    '--cluster.listen-address=',
  ])
  await opened.use(server).printed(/Listening on/)
  browser = opened.use(await openBrowser())
})

afterAll(() => opened.disposeAsync())

async function enterName(page: Page, user: string): Promise<void> {
  await page.getByLabel('User').fill(user)
  await page.keyboard.press('Enter')
}

async function signIn(user: string, route: string): Promise<OpenPage> {
  const open = await openPage(browser, 'about:blank')
  await open.page.goto(`${url}/#${route}`, { waitUntil: 'commit' })
  await enterName(open.page, user)
  return open
}

const submit = (page: Page) => page.locator('button[type=submit]')
const account = (page: Page) => page.getByRole('button', { name: /^Signed in as/ })

test('a link survives the login, and a silencer is led into its bounds and the policy', async () => {
  await using open = await signIn('dba', newSilence)
  const { page } = open
  await expect.poll(() => page.getByLabel('Creator').inputValue()).toBe('dba@example.com')
  expect(await page.getByLabel('Creator').isEditable()).toBe(false)
  expect(await page.evaluate(() => document.cookie)).toBe('')
  await page.getByLabel('Comment').fill('later')
  await submit(page).click()
  await page.getByText('Permission denied: you may only silence alerts within').waitFor()
  expect(await seriousFaults(page)).toEqual([])
  await page.getByRole('button', { name: 'Restrict to team=~"db[0-9]"' }).click()
  await submit(page).click()
  await page.getByText('The silence policy does not allow this: Name a ticket.').waitFor()
  expect(await page.getByText(/Reason for overriding|certain alerts/).count()).toBe(0)
  await page.getByLabel('Comment').fill('OPS-1')
  await submit(page).click()
  await page.getByRole('button', { name: 'Expire now' }).waitFor()

  await using viewer = await signIn('vera', page.url().split('#')[1] ?? '')
  await account(viewer.page).waitFor()
  await viewer.page.getByText('dba@example.com').waitFor()
  expect(await viewer.page.getByRole('button', { name: /Expire|Extend/ }).count()).toBe(0)
  await viewer.page.goto(`${url}/#${newSilence}`)
  await viewer.page.getByText('Viewers cannot save silences').waitFor()
  expect(await submit(viewer.page).isDisabled()).toBe(true)
})

test('an admin overrides the policy, and signs out here and at the provider', async () => {
  await using open = await signIn('root', newSilence)
  const { page } = open
  await account(page).waitFor()
  await page.getByLabel('Comment').fill('no ticket')
  await submit(page).click()
  await page.getByLabel('Reason for overriding the policy').fill('the tracker is down')
  await submit(page).click()
  await page.getByRole('link', { name: 'All silences' }).waitFor()
  await page.getByText('the tracker is down').waitFor()
  await account(page).click()
  await page.getByRole('menuitem', { name: 'Sign out' }).click()
  await page.getByText('Leave the provider').click()
  await page.getByRole('heading', { name: 'Signed out' }).waitFor()
  await page.getByRole('link', { name: 'Sign in to Tocsin' }).click()
  await enterName(page, 'guest')
  await page.getByText('guest@example.com has no role').waitFor()
  expect(await seriousFaults(page)).toEqual([])
})

test('a logout at the provider ends the session, and a login in another tab saves the form', async () => {
  await using open = await signIn('root', newSilence)
  const { page } = open
  await account(page).waitFor()
  await page.getByLabel('Comment').fill('OPS-2')
  const tab = await page.context().newPage()
  await tab.goto(`${issuer}/session/end`)
  await tab.getByText('Leave the provider').click()
  await tab.getByText('Goodbye').waitFor()
  await submit(page).click()
  await page.getByText('Your session has expired. Open a new tab to sign in').waitFor()
  await tab.goto(url, { waitUntil: 'commit' })
  await enterName(tab, 'root')
  await account(tab).waitFor()
  await submit(page).click()
  await page.getByRole('button', { name: 'Expire now' }).waitFor()
})
