/// <reference lib="dom" />
// A silence that is made on the page covers what the person meant, and the list shows what it covers.
// @module-tag browser

import { isDeepStrictEqual } from 'node:util'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireAlert, WireSilence } from '../../src/api/v2/schema.ts'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

const many = (count: number, labelsOf: (index: number) => Record<string, string>) =>
  Array.from({ length: count }, (_, index) => ({ labels: labelsOf(index) }))

beforeAll(async () => {
  fixture = await pageFixture({
    configuration: `route: { receiver: ops }
receivers: [{ name: ops }]
inhibit_rules:
  - { source_matchers: [alertname=PostgresDown], target_matchers: [alertname=ReplicationLag], equal: [instance] }`,
  })
  const exporter = { job: 'kube-state-metrics', instance: '10.0.0.7:8080' }
  await fixture.fire(
    ...['PostgresDown', 'ReplicationLag', 'DiskFull'].map((alertname) => ({ labels: { alertname, instance: 'pg-1' } })),
    ...many(5, (index) => ({
      alertname: 'CrashLooping',
      namespace: 'shop',
      pod: `cart-${index}`,
      uid: `u${index}`,
      ...exporter,
    })),
    ...many(128, (index) => ({ alertname: 'Early', zone: 'b', severity: 'critical', instance: `a-${index}` })),
    ...many(490, (index) => ({ alertname: 'Frequent', zone: 'b', instance: `b-${index}` })),
    ...many(300, (index) => ({ alertname: 'Late', zone: 'b', instance: `c-${index}` })),
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

async function save(page: Page, comment: string): Promise<readonly string[]> {
  await page.getByLabel('Comment').fill(comment)
  await page.getByLabel('Creator').fill('db-team')
  await page.locator('main [type=submit]').click()
  await page.getByRole('button', { name: 'Undo' }).waitFor()
  const all = (await fixture.router.get('/api/v2/silences')) as readonly WireSilence[]
  return all.filter((each) => each.comment === comment).flatMap(({ matchers }) => matchers.map(({ name }) => name))
}

test('the silence of a filter also covers an alert that is inhibited', async () => {
  await using opened = await fixture.open('/alerts?filter={instance="pg-1"}')
  await opened.page.getByRole('link', { name: 'Silence these 2' }).click()
  await opened.page.getByRole('button', { name: /^Silence 3 alerts/ }).waitFor()
  expect(await save(opened.page, 'the host')).toEqual(['instance'])
})

/** Fires alerts, and returns for each whether it is silenced. */
async function areSilenced(...sets: readonly Record<string, string>[]): Promise<readonly boolean[]> {
  await fixture.fire(...sets.map((labels) => ({ labels })))
  const all = (await fixture.router.get('/api/v2/alerts')) as readonly WireAlert[]
  return sets.map((set) =>
    all.some(({ labels, status }) => isDeepStrictEqual(labels, set) && status.silencedBy.length > 0),
  )
}

test.each<[Record<string, string>, object]>([
  [{ alertname: 'TargetDown', job: 'node-exporter', namespace: 'monitoring' }, { job: 'grafana' }],
  [{ alertname: 'GuestStopped', id: 'qemu/104', instance: 'pve-1' }, { id: 'qemu/105' }],
])('the silence from the row of %j does not cover %j', async (labels, other) => {
  await fixture.fire({ labels })
  await using opened = await fixture.open(`/alerts?filter={alertname="${labels.alertname}"}`)
  await opened.page.getByRole('link', { name: 'Silence', exact: true }).click()
  await save(opened.page, JSON.stringify(other))
  expect(await areSilenced(labels, { ...labels, ...other })).toEqual([true, false])
})

test('when the pod becomes a pattern, the preview offers to remove the uid', async () => {
  await using opened = await fixture.open('/alerts?filter={pod="cart-0"}')
  const { page } = opened
  await page.getByRole('link', { name: 'Silence', exact: true }).click()
  await page.getByRole('button', { name: /^Silence 1 alert/ }).waitFor()
  await page.getByRole('button', { name: 'pod="cart-0"', exact: true }).click()
  await page.getByLabel('Edit pod=').fill('pod=~cart-.*')
  await page.keyboard.press('Enter')
  await page.getByText('4 similar alerts are not silenced because of uid="u0".').waitFor()
  await page.getByRole('button', { name: 'Remove uid', exact: true }).click()
  await page.getByRole('button', { name: /^Silence 5 alerts/ }).waitFor()
})

test("a group's silence covers the pod that replaces one of its pods, and the form says so", async () => {
  await using opened = await fixture.open('/alerts?filter={alertname="CrashLooping"}')
  await opened.page.getByRole('link', { name: 'Silence 5', exact: true }).click()
  await opened.page.getByText('future alerts with a different pod').waitFor()
  await save(opened.page, 'the group')
  const next = { alertname: 'CrashLooping', namespace: 'shop', pod: 'cart-9', uid: 'u9' }
  expect(await areSilenced(next, { ...next, namespace: 'bank' })).toEqual([true, false])
})

test('the form asks for the label of a host without alerts', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await page.getByRole('combobox', { name: 'Matchers' }).fill('db-7.corp.example:9100')
  await page.keyboard.press('Enter')
  await page.getByText('Match db-7.corp.example:9100 against:').waitFor()
  await page.getByRole('button', { name: 'instance="db-7.corp.example:9100"' }).click()
  expect(await save(page, 'a healthy host')).toEqual(['instance'])
})

test('after a search for a host, one click covers all of its alerts and keeps the filter', async () => {
  const on = (instance: string, alertname = 'Rebooted', env = 'prod') => ({ alertname, instance, env })
  await areSilenced(on('win-1.corp:9182', 'Cpu'), on('win-12.corp:9182', 'Cpu'))
  await using opened = await fixture.open('/alerts?search=win-1&filter={env="prod"}')
  await opened.page.getByRole('link', { name: 'Silence these 2' }).click()
  await opened.page.getByRole('button', { name: 'All alerts with instance win-1' }).click()
  await save(opened.page, 'a reboot')
  const later = [on('win-1.corp:4000'), on('win-1'), on('win-12.corp:9182'), on('win-1', 'Rebooted', 'test')]
  expect(await areSilenced(...later)).toEqual([true, true, false, false])
})

test('the preview has a line for each name, which opens to all of its alerts', async () => {
  await using opened = await fixture.open('/silences/new?filter={zone="b"}')
  const lines = opened.page.locator('summary', { hasText: /\d alerts$/ })
  await expect
    .poll(() => lines.locator('> :first-child, > :last-child').allInnerTexts())
    .toEqual(['Early', '128 alerts', 'Frequent', '490 alerts', 'Late', '300 alerts'])
  await lines.last().click()
  await expect.poll(() => opened.page.getByRole('link', { name: /^c-\d+$/ }).count()).toBe(300)
})

test('a planned silence is in the same list, and an extended one keeps its place', async () => {
  const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString()
  for (const [value, start, end] of [
    ['a-1', 0, 1],
    ['a-2', 0, 1.5],
    ['a-3', 5, 6],
    ['a-4', 0, 200],
  ] as const) {
    const matchers = [{ name: 'instance', value, isRegex: false }]
    const times = { startsAt: inHours(start), endsAt: inHours(end) }
    await fixture.router.post('/api/v2/silences', { matchers, ...times, createdBy: 'net-team', comment: 'switch' })
  }
  await using opened = await fixture.open('/silences?creator=net-team')
  const { page } = opened
  const hosts = async () => (await page.locator('[data-silence]').allTextContents()).map((text) => text.slice(-3))
  await expect.poll(hosts).toEqual(['a-1', 'a-2', 'a-4', 'a-3'])
  await page.locator('[data-silence]').first().press('e')
  await page
    .getByRole('listitem')
    .first()
    .getByText(/^1 h 5\d m left/)
    .waitFor()
  expect(await hosts()).toEqual(['a-1', 'a-2', 'a-4', 'a-3'])

  await page.locator('[data-silence]').first().click()
  await page.locator('summary', { hasText: 'Early' }).waitFor()
  expect(await page.getByRole('listitem').first().getByText('switch').count()).toBe(1)

  await page.getByRole('link', { name: 'Calendar' }).click()
  await page.getByText('Multi-day silences: 1').waitFor()
  expect(await page.getByText('a-4').count()).toBe(0)
})
