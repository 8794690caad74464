/// <reference lib="dom" />
// What a row shows of an alert or a silence, and where the opened alert and the history put things.
// @module-tag browser

import type { Locator } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture
const desk = { viewport: { width: 1440, height: 900 } }
const boxOf = (element: Locator) => element.first().evaluate((each) => each.getBoundingClientRect().toJSON())
const lag = (messages: number) => `The lag is ${messages} in the partition 0. ${'Check the consumers. '.repeat(9)}`

beforeAll(async () => {
  fixture = await pageFixture({
    configuration: "{ route: { receiver: a, group_by: ['...'] }, receivers: [{ name: a }] }",
  })
  await fixture.fire(
    ...[240_011, 95].map((messages, index) => ({
      labels: { alertname: 'KafkaLag', team: 'orders', cluster: `production-${index}`, instance: `kafka-${index}` },
      annotations: { summary: 'Kafka lag', description: lag(messages), runbook_url: 'https://wiki.example/lag' },
    })),
    {
      labels: {
        alertname: 'VolumeFull',
        instance: '10.2.1.14:10250',
        namespace: 'shop',
        persistentvolumeclaim: 'data-0',
      },
      annotations: { summary: 'Volume full (instance 10.2.1.14:10250)' },
    },
    {
      labels: { alertname: 'QueueFull', instance: '10.0.0.5:15692', queue: 'mails' },
      annotations: { summary: 'Queue full (instance 10.0.0.5:15692)' },
    },
    {
      labels: { alertname: 'GuestStopped', instance: 'pve-1:9221', id: 'qemu/104' },
      annotations: { summary: 'Guest stopped (instance pve-1:9221)', description: 'The guest qemu/104 is off.' },
    },
  )
})

afterAll(() => fixture[Symbol.asyncDispose]())

test.each(['/alerts', '/alerts?receiver=a'])('a row of %s names its object', async (address) => {
  await using opened = await fixture.open(address)
  const rows = () => opened.page.locator('[data-lone] [aria-expanded]').allTextContents()
  await expect
    .poll(rows)
    .toEqual(
      expect.arrayContaining([
        'VolumeFull data-0',
        'QueueFull mails10.0.0.5:15692',
        'GuestStopped pve-1:9221id=qemu/104',
      ]),
    )
})

test.each([1440, 1024, 390])('at %i px, a long text is cut before a label that tells rows apart', async (width) => {
  await using opened = await fixture.open('/alerts', { viewport: { width, height: 900 } })
  const column = opened.page.locator('[data-column="text"]', { hasText: lag(240_011).trim() })
  const room = await boxOf(column)
  const tag = await boxOf(column.getByText('production-0'))
  expect([tag.right <= room.right, tag.bottom <= room.bottom]).toEqual([true, true])
})

test('the opened alert has its labels below the object, and its runbook below the text', async () => {
  await using opened = await fixture.open('/alerts', desk)
  const row = opened.page.locator('[data-lone]', { hasText: 'production-0' })
  await row.getByRole('button').click()
  const lefts = (...all: Locator[]) => Promise.all(all.map(async (each) => (await boxOf(each)).left))
  expect(
    await lefts(row.getByRole('button', { name: 'team=orders' }), row.getByRole('link', { name: 'Runbook' })),
  ).toEqual(await lefts(row.getByRole('button'), row.locator('[data-column="text"]')))
})

test('the history shows ten events without scrolling', async () => {
  await fixture.fire(...[...'ABCDE'].map((letter) => ({ labels: { alertname: `Event${letter}` } })))
  await using opened = await fixture.open('/history', desk)
  const tenth = await boxOf(opened.page.locator('[data-kind]').nth(9))
  expect([tenth.bottom < 900, tenth.height < 40]).toEqual([true, true])
})

test("a silence's line shows an absent label as an empty value", async () => {
  const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 600_000) }
  const matchers = [
    { name: 'job', value: 'x', isRegex: false },
    { name: 'state', value: '|running', isRegex: true },
  ]
  await fixture.router.post('/api/v2/silences', { ...times, matchers, createdBy: 'a', comment: 'b' })
  await using opened = await fixture.open('/silences')
  await expect.poll(() => opened.page.getByRole('main').textContent()).toContain('state="", running')
})

test('Cancel stays one word beside a long submit button', async () => {
  await using opened = await fixture.open('/silences/new?filter={team="orders"}', {
    viewport: { width: 1024, height: 900 },
  })
  const { page } = opened
  await page.locator('[type=submit]').evaluate((button) => button.append(' from tomorrow until next Monday'))
  expect((await boxOf(page.getByRole('button', { name: 'Cancel' }))).height).toBe(32)
})

test('on a phone, the text of a row has two lines, and an alert without a severity has no badge', async () => {
  const summary = 'The load per core has been above 2 for 15 minutes, and is at'
  await fixture.fire(
    ...[{ severity: 'warning' }, {}].map((labels, index) => ({
      labels: { alertname: 'HighLoad', instance: `web-${index}`, ...labels },
      annotations: { summary: `${summary} ${index}.72` },
    })),
  )
  await using opened = await fixture.open('/alerts?filter={alertname=~"HighLoad|QueueFull"}', {
    viewport: { width: 390, height: 800 },
  })
  const text = opened.page.getByText(`${summary} 1.72`)
  expect(await boxOf(text)).toMatchObject({ height: 40 })
  expect(await text.evaluate((each) => each.scrollHeight + each.scrollWidth - each.clientWidth)).toBe(40)
  expect(await opened.page.locator('main span[data-severity]:empty').count()).toBe(0)
})

test.each([
  ['Restarting', 'Pod keeps crashing.', ''],
  ['RestartingAgain', 'Pod cart-1 keeps crashing.', ''],
  ['RestartingOften', 'Container sidecar keeps crashing.', 'Container sidecar keeps crashing. · '],
])(
  'the history shows the namespace of %s, and its summary only if that adds a label',
  async (alertname, summary, shown) => {
    const labels = { alertname, pod: 'cart-1', namespace: 'shop', cluster: 'eu', container: 'sidecar' }
    await fixture.fire({ labels, annotations: { summary } })
    await using opened = await fixture.open(`/history?show=alerts&filter={alertname="${alertname}"}`)
    const line = opened.page.getByRole('button', { name: /Fired/ })
    const details = (await line.innerText()).split('\n').at(-1)
    expect(details?.replace(/\w+=/g, '')).toBe(`${shown}shop · sidecar · eu`)
    await line.click()
    await opened.page.getByText(summary, { exact: true }).waitFor()
  },
)
