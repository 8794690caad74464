/// <reference lib="dom" />
// Someone acknowledges alerts on the page while a colleague does so too.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireAcknowledgement } from '../../src/features/acknowledgements/schema.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { type OpenPage, type PageFixture, pageFixture } from '../support/page-fixture.ts'

const path = '/api/tocsin/v1/acknowledgements'
let fixture: PageFixture
beforeAll(async () => {
  fixture = await pageFixture({
    configuration: '{ route: { receiver: ops, group_wait: 1h }, receivers: [{ name: ops, acknowledge_links: true }] }',
  })
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

/** Shows Ann a group of two new alerts. */
async function openGroup(alertname: string): Promise<OpenPage> {
  await fixture.fire(...['db-1', 'db-2'].map((instance) => ({ labels: { alertname, instance } })))
  const opened = await fixture.open(`/alerts?filter={alertname="${alertname}"}`)
  await opened.page.evaluate(() => localStorage.setItem('tocsin-creator', 'Ann'))
  await opened.page.reload()
  await opened.page.getByRole('checkbox', { name: /^Select all of/ }).check()
  return opened
}

async function bobTakes(alertname: string, instance: string): Promise<void> {
  const fingerprints = [LabelSet.fromRecord({ alertname, instance }).fingerprint]
  await fixture.router.post(path, { fingerprints, createdBy: 'Bob', comment: 'mine' })
}

async function stored(alertname: string): Promise<readonly string[]> {
  const all = (await (await fetch(fixture.router.url + path)).json()) as WireAcknowledgement[]
  const own = all.filter(({ labels }) => labels.alertname === alertname)
  return own.map(({ labels, createdBy, comment }) => `${labels.instance} ${createdBy} ${comment}`.trim()).sort()
}

async function submitNote(page: Page): Promise<void> {
  await page.getByLabel('Note').fill('note')
  await page.keyboard.press('Enter')
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
}

test.each(['Before', 'Meanwhile'])('the dialog leaves out what a colleague has acknowledged: %s', async (name) => {
  await using opened = await openGroup(name)
  const { page } = opened
  if (name === 'Before') {
    await bobTakes(name, 'db-2')
    await page.getByText('acknowledged by Bob').waitFor()
  }
  await page.keyboard.press('A')
  await page.getByLabel('Note').waitFor()
  if (name === 'Meanwhile') await bobTakes(name, 'db-2')
  await submitNote(page)
  expect(await stored(name)).toEqual(['db-1 Ann note', 'db-2 Bob mine'])
  await page.getByText(`Acknowledged ${name} db-1. Left out ${name} db-2: already acknowledged by Bob.`).waitFor()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => stored(name)).toEqual(['db-2 Bob mine'])
})

test('the button leaves out what a colleague has acknowledged while the request was under way', async () => {
  await using opened = await openGroup('Race')
  const { page } = opened
  await page.route(`**${path}`, async (route) => {
    if (route.request().method() === 'POST') await bobTakes('Race', 'db-2')
    await route.continue()
  })
  await page.getByRole('button', { name: 'Acknowledge 2' }).dblclick()
  await page.getByRole('button', { name: 'Undo' }).waitFor()
  expect(await stored('Race')).toEqual(['db-1 Ann', 'db-2 Bob mine'])
})

test('Undo keeps what a colleague has taken over, and a deliberate change replaces it', async () => {
  await using opened = await openGroup('Undo')
  const { page } = opened
  await page.keyboard.press('a')
  const undo = page.getByRole('button', { name: 'Undo', exact: true }).and(page.getByRole('alertdialog').locator('*'))
  await undo.hover()
  await bobTakes('Undo', 'db-2')
  await undo.click()
  await page.getByText('Reminders will resume').waitFor()
  expect(await stored('Undo')).toEqual(['db-2 Bob mine'])

  await page.getByRole('checkbox', { name: /db-1/ }).uncheck()
  await page.getByText('acknowledged by Bob', { exact: false }).first().waitFor()
  await expect.poll(() => page.getByText('acknowledged by Ann').count()).toBe(0)
  await page.keyboard.press('A')
  await page.getByText('This replaces the acknowledgement by Bob.').waitFor()
  await submitNote(page)
  expect(await stored('Undo')).toEqual(['db-2 Ann note'])
})
