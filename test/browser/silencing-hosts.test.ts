/// <reference lib="dom" />
// A silence for several hosts: typing, pasting and editing them, and reading them afterwards.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireAlert } from '../../src/api/v2/schema.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  const instances = ['db-1.dc.example:9100', 'db-12.dc.example:9100', 'https://shop.example/']
  await fixture.fire(...instances.map((instance) => ({ labels: { alertname: 'Slow', instance, env: 'prod' } })), {
    labels: { alertname: 'NotReady', node: 'kube-2' },
  })
  await fixture.fire({ labels: { alertname: 'OldKernel', nodename: 'ci-1' } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

async function enter(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Matchers' }).fill(text)
  await page.keyboard.press('Enter')
}

function paste(page: Page, text: string): Promise<void> {
  return page.getByRole('combobox', { name: 'Matchers' }).evaluate((input, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)
}

const suggestion = (page: Page, hosts: string) => page.getByRole('button', { name: new RegExp(`^instance: ${hosts}`) })

async function save(page: Page): Promise<void> {
  await page.getByLabel('Creator').fill('db-team')
  await page.locator('main [type=submit]').click()
  await page.getByRole('button', { name: 'Undo' }).waitFor()
}

async function createSilence(value: string, comment: string): Promise<string> {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'instance', value, isRegex: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'db-team',
    comment,
  })
  return ((await response.json()) as { silenceID: string }).silenceID
}

/** Fires an alert for each instance, and returns those that are silenced. */
async function silencedAmong(...instances: readonly string[]): Promise<readonly string[]> {
  await fixture.fire(...instances.map((instance) => ({ labels: { alertname: 'Rebooted', instance, env: 'prod' } })))
  const all = (await fixture.router.get('/api/v2/alerts?filter=alertname=Rebooted')) as readonly WireAlert[]
  return instances.filter((each) => all.some(({ labels, status }) => labels.instance === each && status.silencedBy[0]))
}

test('two hosts that are typed one after the other are both silenced', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'db-1')
  await suggestion(page, 'db-1').click()
  await enter(page, 'db-2')
  await suggestion(page, 'db-2').click()
  await page.getByRole('button', { name: 'Remove db-2', exact: true }).waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  await save(page)
  const silenced = ['db-1.dc.example:9187', 'db-2.dc.example:9100', 'db-2']
  expect(await silencedAmong(...silenced, 'db-1.other:9100', 'db-20:9100')).toEqual(silenced)
})

test('an edit adds and removes a host, and the others keep their suffixes', async () => {
  const id = await createSilence(String.raw`(app-1|app-2)(\.dc\.example)?(:[0-9]+)?`, 'racks')
  await using opened = await fixture.open(`/silences/${id}/edit`)
  const { page } = opened
  await enter(page, 'app-3')
  await suggestion(page, 'app-3').click()
  await page.getByRole('button', { name: 'Remove app-2.dc.example', exact: true }).click()
  await save(page)
  const silenced = ['app-1.dc.example:80', 'app-3.other:80']
  expect(await silencedAmong(...silenced, 'app-1.other:80', 'app-2.dc.example:80')).toEqual(silenced)
})

test.each([
  ['web-7, web-8', '', 'web'],
  ['mail-7\r\nmail-8\r\n', '', 'mail'],
  ['dns-7\ndns-8', 'instance=', 'dns'],
])('the pasted list %j after %j leads to a suggestion for both hosts', async (pasted, typed, name) => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await page.getByRole('combobox', { name: 'Matchers' }).fill(typed)
  await paste(page, pasted)
  await page.keyboard.press('Enter')
  await suggestion(page, `${name}-7, ${name}-8`).click()
  await save(page)
  const silenced = [`${name}-7:9100`, `${name}-8.dc.example:9100`]
  expect(await silencedAmong(...silenced, `${name}-9:9100`)).toEqual(silenced)
})

test('a search for a healthy host leads to the form, which asks for its label without an error', async () => {
  await using opened = await fixture.open('/alerts?search=compute-7&filter={env="prod"}')
  const { page } = opened
  await page.getByRole('link', { name: 'Silence “compute-7”…' }).click()
  await suggestion(page, 'compute-7').waitFor()
  expect(await page.locator('main [role=alert], [data-invalid=true]').allInnerTexts()).toEqual([])
  await page.getByRole('button', { name: 'env="prod"', exact: true }).waitFor()
  await suggestion(page, 'compute-7').click()
  await save(page)
  expect(await silencedAmong('compute-7:9100', 'compute-70:9100')).toEqual(['compute-7:9100'])
})

test('a further host joins the others, even if it is known as the value of another label', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'kube-1')
  await suggestion(page, 'kube-1').click()
  await enter(page, 'kube-2')
  await suggestion(page, 'kube-2').click()
  await suggestion(page, 'kube-1, kube-2').waitFor()
})

test.each([
  ['an exact value', 'build-1', 'build-1'],
  ['a pattern', 'build-2(:[0-9]+)?', 'build-2:9100'],
])('a host that is known as a nodename joins the instance that %s names', async (_, value, instance) => {
  await using opened = await fixture.open(`/silences/${await createSilence(value, 'kernels')}/edit`)
  const { page } = opened
  await enter(page, 'ci-1')
  const offers = page.getByText('Match ci-1 against:').getByRole('button')
  await offers.first().waitFor()
  expect((await offers.allInnerTexts()).slice(0, 2)).toEqual([expect.stringMatching(/^instance/), 'nodename="ci-1"'])
  await offers.first().click()
  await save(page)
  expect(await silencedAmong(instance, 'ci-1:9100', 'ci-10:9100')).toEqual([instance, 'ci-1:9100'])
})

test("a typed matcher stays as it is, and a user's own pattern still narrows", async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'instance=~cache-.*')
  await enter(page, 'instance=cache-1')
  await suggestion(page, 'cache-1').waitFor()
  await save(page)
  expect(await silencedAmong('cache-1', 'cache-1:9100', 'cache-2')).toEqual(['cache-1'])
})

test('the list names the hosts of a silence, and a click shows the pattern', async () => {
  await createSilence(String.raw`gpu-7(\.dc\.example)?(:[0-9]+)?|gpu-10([.:].+)?`, 'new cards')
  await createSilence('gpu-[0-9]+:.*', 'new drivers')
  await using opened = await fixture.open('/silences')
  const line = (comment: string) => opened.page.getByRole('listitem').filter({ hasText: comment })
  await line('new cards').getByText('gpu-7.dc.example, gpu-10').last().waitFor()
  expect(await line('new cards').innerText()).not.toContain('[0-9]')
  expect(await line('new drivers').innerText()).toContain('gpu-[0-9]+:.*')
  await line('new cards').locator('[data-silence]').click()
  await line('new cards').getByText('(:[0-9]+)?').waitFor()
})

test('the list says "any port" only if that holds for every host', async () => {
  const patterns = { exact: 'db-9', pattern: 'db-9(:[0-9]+)?', mixed: 'db-8|db-9(:[0-9]+)?' }
  for (const [kind, value] of Object.entries(patterns)) await createSilence(value, `ports: ${kind}`)
  await using opened = await fixture.open('/silences?search=ports:')
  const textOf = (kind: string) =>
    opened.page
      .getByRole('listitem')
      .filter({ hasText: `ports: ${kind}` })
      .innerText()
  expect(await textOf('pattern')).toMatch(/^instance=db-9\b.*Any port, any alert/s)
  expect(await textOf('exact')).not.toMatch(/any port/i)
  expect(await textOf('mixed')).toContain('2 hosts, any alert')
})

test('the page of a silence folds a long list of hosts, and its line leaves the comment in its column', async () => {
  const hosts = Array.from({ length: 500 }, (_, index) => `worker-${index}`)
  const id = await createSilence(`(${hosts.join('|')})(:[0-9]+)?`, 'move: all racks')
  await createSilence('worker-0', 'move: one rack')
  await using opened = await fixture.open('/silences?search=move:')
  const { page } = opened
  const startOf = async (comment: string) => (await page.getByText(comment).boundingBox())?.x
  expect(await startOf('all racks')).toBe(await startOf('one rack'))
  await page.goto(`${fixture.router.url}/#/silences/${id}`)
  await page.getByRole('heading', { name: 'move: all racks', level: 1 }).waitFor()
  const card = page.getByRole('region', { name: 'Matchers' })
  expect(await card.innerText()).toMatch(
    /worker-19 and 480 more \(any port\)\s+Show all values and the pattern\s+Start/,
  )
  await card.getByText('Show all').click()
  await expect.poll(() => card.innerText()).toMatch(/worker-498, worker-499 \(any port\).*\(:\[0-9]\+\)\?/s)
  expect(await accessibilityFaults(page)).toEqual([])
})

test("an alert's details name its silence by the comment, once", async () => {
  await createSilence('ldap-1(:[0-9]+)?', 'new certificates')
  await silencedAmong('ldap-1:9100')
  await using opened = await fixture.open('/alerts?silenced=true&search=ldap-1')
  const { page } = opened
  await page.getByRole('button', { name: /ldap-1:9100/, expanded: false }).click()
  await page.getByRole('link', { name: 'new certificates' }).waitFor()
  await page.getByRole('region', { name: 'Notifications' }).getByRole('table').waitFor()
  expect(await page.getByText('new certificates').count()).toBe(1)
})

test('if a search takes several silences, the offer for the host comes first, and the matchers are collapsed', async () => {
  await fixture.fire(
    { labels: { alertname: 'DiskFull', instance: 'nas-1:9100', mountpoint: '/' } },
    { labels: { alertname: 'Unreachable', instance: 'nas-1', probe: 'ping' } },
  )
  await using opened = await fixture.open('/alerts?search=nas-1')
  const { page } = opened
  await page.getByRole('link', { name: 'Silence these 2' }).click()
  const summary = page.getByText('Creates 2 silences')
  await summary.waitFor()
  expect(await page.locator('form').innerText()).toMatch(/All alerts with instance nas-1\s+Creates 2 silences/)
  expect(await page.getByRole('combobox', { name: /Matchers|Silence no/ }).count()).toBe(0)
  expect(await accessibilityFaults(page)).toEqual([])
  await summary.click()
  await page.getByRole('combobox', { name: 'Silence no. 2' }).waitFor()
})

test('two silences with one matcher each are not collapsed', async () => {
  await fixture.fire({ labels: { alertname: 'Frozen' } }, { labels: { volume: 'Frozen' } })
  await using opened = await fixture.open('/alerts?search=Frozen')
  const { page } = opened
  await page.getByRole('link', { name: 'Silence these 2' }).click()
  await page.getByRole('combobox', { name: 'Silence no. 2' }).waitFor()
  await page.getByText('Creates 2 silences.', { exact: true }).waitFor()
})
