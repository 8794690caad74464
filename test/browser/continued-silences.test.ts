/// <reference lib="dom" />
// A silence that another one continues, and the author of a silence, in Chromium against the built server.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireSilence } from '../../src/api/v2/schema.ts'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture
beforeAll(async () => {
  const configuration = 'route: { receiver: a }\nreceivers: [{ name: a }]'
  fixture = await pageFixture({ configuration, flags: ['--history.retention=0s'] })
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

async function save(host: string, fields: object = {}): Promise<string> {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'instance', value: host, isRegex: false }],
    startsAt: new Date(),
    endsAt: new Date(Date.now() + 3_600_000),
    createdBy: 'ci',
    comment: `work on ${host}`,
    ...fields,
  })
  return ((await response.json()) as { silenceID: string }).silenceID
}

const running = async (host: string) =>
  ((await fixture.router.get(`/api/v2/silences?expired=false&filter=instance=${host}`)) as WireSilence[]).map(
    ({ id }) => id,
  )

test('after Expire and Undo, the page and the old link show the running silence with its author', async () => {
  const id = await save('db-1', { annotations: { tocsin_author: 'job-812' } })
  await using opened = await fixture.open('/silences?creator=job-812')
  const { page } = opened
  await page.getByText('ci (author: job-812)').waitFor()
  await page.goto(`${fixture.router.url}/#/silences/${id}`)
  await page.getByRole('button', { name: 'Expire now' }).click()
  await page.getByText('Expired', { exact: true }).waitFor()
  await page.getByRole('button', { name: 'Undo' }).click()
  await page.getByText('Active', { exact: true }).waitFor()
  const [successor = ''] = await running('db-1')
  expect(page.url()).toContain(successor)

  await using link = await fixture.open(`/silences/${id}`)
  await link.page.waitForURL(new RegExp(successor))
  await link.page.getByText(/created by ci \(author: job-812\)/).waitFor()
})

test('two people who recreate a silence make one', async () => {
  const id = await save('db-2')
  await fetch(`${fixture.router.url}/api/v2/silence/${id}`, { method: 'DELETE' })
  await using first = await fixture.open(`/silences/${id}/edit`)
  await using second = await fixture.open(`/silences/${id}/edit`)
  for (const [name, { page }] of Object.entries({ first, second })) await page.getByLabel('Creator').fill(name)
  await first.page.locator('button[type=submit]').click()
  await first.page.getByText('Active', { exact: true }).waitFor()
  const created = await running('db-2')
  await second.page.locator('button[type=submit]').click()
  await second.page.getByText(/^Not saved\./).waitFor()
  await second.page.locator('button[type=submit]').click()
  await second.page.getByText('Active', { exact: true }).waitFor()
  expect(await running('db-2')).toEqual(created)
})

test("a save after a colleague's Expire and Undo changes the running silence", async () => {
  const id = await save('db-3')
  await using opened = await fixture.open(`/silences/${id}/edit`)
  const { page } = opened
  await page.getByLabel('Comment').fill('mine')
  await fetch(`${fixture.router.url}/api/v2/silence/${id}`, { method: 'DELETE' })
  const successor = await save('db-3', { id })
  await page.locator('button[type=submit]').click()
  await page.getByText(/^Not saved\./).waitFor()
  await page.locator('button[type=submit]').click()
  await page.getByRole('heading', { name: 'mine' }).waitFor()
  expect(await running('db-3')).toEqual([successor])
})
