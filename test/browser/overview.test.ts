/// <reference lib="dom" />
// The overview of the Alerts page, and the ways that lead from it to other places and programs, in Chromium against the
// built server.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { chooseInView, type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  await fixture.fire(
    { labels: { alertname: 'A', cluster: 'eu', severity: 'critical' } },
    { labels: { alertname: 'B', cluster: 'eu', severity: 'page' } },
    { labels: { alertname: 'C', cluster: 'us', severity: 'warning' } },
    {
      labels: { alertname: 'Echo', team: 'db', severity: 'info' },
      annotations: {
        summary: 'It is slow',
        description: 'Queries take 9 s',
        runbook_url: 'https://runbooks.example/e',
        dashboard_url: 'javascript:alert(1)',
      },
      generatorURL: 'http://prometheus.example/graph',
    },
    { labels: { alertname: 'D', cluster: '<img src=x onerror=alert(1)>' } },
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

test('severities and labels have counts, and a click filters or excludes', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  const overview = page.getByRole('search')
  await overview.getByRole('button', { name: '2 critical' }).click()
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={severity=~"critical|page"}')
  await overview.getByRole('button', { name: 'warning' }).waitFor({ state: 'detached' })
  await page.goBack()
  await overview.getByRole('button', { name: '1 other' }).click({ modifiers: ['Shift'] })
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={severity!=""}')
  await chooseInView(page, 'Label counts')
  await overview.getByRole('button', { name: 'us 1' }).click({ modifiers: ['Shift'] })
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={severity!="",cluster!="us"}')
  // The panel is still open after the next visit.
  await page.goto(`${fixture.router.url}/#/alerts`)
  await page.reload()
  await overview.getByRole('button', { name: '<img src=x' }).waitFor()
  expect(await seriousFaults(page)).toEqual([])
  expect(opened.complaints).toEqual([])
})

test('the alerts and commands for them can be copied', async () => {
  await using opened = await fixture.open('/alerts?filter={cluster="us"}', {
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  const { page } = opened
  for (const [item, expected] of [
    ['As text', 'C\n- warning: us (0 s)'],
    ['As Markdown', '**C**\n- warning: us (0 s)'],
    ['As CSV', 'startsAt,state,alertname,cluster,severity,summary\r\n'],
    ['Command for amtool', `amtool alert query --alertmanager.url=${fixture.router.url}/ --active 'cluster="us"'`],
  ] as const) {
    await chooseInView(page, 'Copy', item)
    const copied = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
    await expect
      .poll(async () => (await copied()).replace(/\(\d+ s\)/, '(0 s)').slice(0, expected.length))
      .toBe(expected)
  }
  expect(opened.complaints).toEqual([])
})

test('the details of an alert begin with its own text and its runbook', async () => {
  await using opened = await fixture.open('/alerts?filter={team="db"}')
  const { page } = opened
  await page.setViewportSize({ width: 360, height: 740 })
  await page.locator('[aria-expanded][class*=opener]').click()
  expect((await page.locator('[class*=panel]').first().innerText()).replace(/\s+/g, ' ')).toMatch(
    /^summary It is slow description Queries take 9 s .*Runbook .*team db/,
  )
  expect(await page.getByRole('link', { name: 'Dashboard', exact: true }).count()).toBe(0)
})

test('the command palette finds alerts by their labels', async () => {
  await using opened = await fixture.open('/silences')
  const { page } = opened
  await page.getByRole('button', { name: 'Help and settings' }).waitFor()
  const palette = page.getByPlaceholder('Search commands, views, alerts…')
  await expect
    .poll(async () => {
      await page.keyboard.press('Control+k')
      return palette.count()
    })
    .toBe(1)
  await palette.fill('cluster=us')
  await page.getByRole('menuitem', { name: 'Alerts: cluster="us"' }).click()
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={cluster="us"}')
})

test('a chart of the last day leads to what happened in an hour', async () => {
  await using opened = await fixture.open('/alerts?filter={cluster="eu"}')
  const { page } = opened
  await chooseInView(page, 'Chart of the last day')
  const chart = page.getByRole('navigation', { name: 'New alerts in the last 24 hours' })
  await expect
    .poll(async () => (await page.getByRole('figure').innerText()).replace(/\s+/g, ' '))
    .toMatch(/^New alerts per hour critical 2 0 (\d\d:\d\d ){6}now$/)
  await chart.getByRole('link', { name: /: 2 alerts: 2 critical$/ }).click()
  await expect.poll(() => hash(page)).toMatch(/^#\/history\?filter={cluster="eu"}&show=alerts&from=.*&to=/)
  await expect.poll(() => page.getByText('Fired', { exact: true }).count()).toBe(2)
  expect(opened.complaints).toEqual([])
})
