/// <reference lib="dom" />
// The Matrix page in Chromium, against the built server, with 500 rows and 50 columns.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  const alerts = Array.from({ length: 500 }, (_, index) => ({
    labels: { alertname: `Alert${index % 50}`, instance: `host-${index}`, severity: 'info' },
  }))
  await fixture.fire(...alerts, {
    labels: { alertname: 'Alert7', instance: 'host-0', severity: 'critical', device: '<img src=x onerror=alert(1)>' },
  })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

test('counts the alerts for two labels, and a click on a cell shows them', async () => {
  await using opened = await fixture.open('/matrix')
  const { page } = opened
  const cell = page.getByRole('link', { name: '1', exact: true }).first()
  await cell.waitFor()
  expect(await page.getByRole('columnheader').count()).toBe(50)
  expect(await page.getByRole('columnheader').first().innerText()).toBe('Alert7')
  expect(await page.getByRole('rowheader').first().innerText()).toBe('host-0')
  // Only the visible rows are rendered.
  expect(await page.getByRole('rowheader').count()).toBeLessThan(60)
  expect(await seriousFaults(page)).toEqual([])
  await cell.click()
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={instance="host-0",alertname="Alert7"}')
  await page.goBack()
  await page.getByLabel('Rows').selectOption('device')
  await page.getByRole('link', { name: '<img src=x' }).waitFor()
  expect(hash(page)).toBe('#/matrix?rows=device&columns=alertname')
  expect(opened.complaints).toEqual([])
})
