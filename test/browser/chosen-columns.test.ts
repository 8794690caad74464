/// <reference lib="dom" />
// The columns that a user chooses on the Alerts page, with the long labels of Kubernetes.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { clusterAlerts } from '../support/kubernetes/cluster-alerts.ts'
import { chooseInView, type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture
const crashing = clusterAlerts.filter(({ labels }) => labels.alertname === 'KubePodCrashLooping').slice(0, 4)
const names = ['pod', 'namespace', 'cluster', 'uid', 'service', 'prometheus']

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: team }\nreceivers: [{ name: team }]' })
  const many = Object.fromEntries(Array.from({ length: 300 }, (_, n) => [`label_${n}`, `${'v'.repeat(3000)}${n}`]))
  await fixture.fire(...crashing, { labels: { alertname: 'Many', ...many } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test.for([
  { width: 375, count: 6, maxLines: 3, hasHeadings: false },
  { width: 1280, count: 1, maxLines: 1, hasHeadings: true },
  { width: 1280, count: 4, maxLines: 1, hasHeadings: true },
  { width: 1280, count: 6, maxLines: 3, hasHeadings: true },
  { width: 1920, count: 6, maxLines: 1, hasHeadings: true },
])('at $width px, $count columns show whole values with their names', async ({ width, count, ...expected }) => {
  const columns = names.slice(0, count)
  await using opened = await fixture.open(`/alerts?columns=${columns}&search=gateway`, {
    viewport: { width, height: 2000 },
  })
  const { page } = opened
  await page.getByTitle(/^pod=/).nth(3).waitFor()
  for (const name of columns) {
    const cells = await page.locator(`[aria-expanded] [title^='${name}=']`).evaluateAll((all) =>
      all.map((cell) => {
        const { left, height } = cell.getBoundingClientRect()
        return { text: cell.textContent, left, lines: height / 20, isCut: cell.scrollWidth > cell.clientWidth }
      }),
    )
    const prefix = expected.hasHeadings ? '' : `${name}=`
    expect(cells.map(({ text }) => text)).toEqual(crashing.map(({ labels }) => prefix + labels[name]))
    expect(cells.filter(({ isCut, lines }) => isCut || lines > expected.maxLines)).toEqual([])
    if (!expected.hasHeadings) continue
    const heading = await page.locator('[data-headings]').getByText(name, { exact: true }).boundingBox()
    for (const { left } of cells) expect(left).toBeCloseTo(heading?.x ?? 0, 0)
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
})

test('the menu finds a label among hundreds, and an endless value keeps its end', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await chooseInView(page, 'Columns', 'uid')
  await page.getByLabel('Find a label').fill('_299')
  await page.getByRole('menuitemcheckbox', { name: 'label_299' }).click()
  expect(await page.getByTitle(/^label_299="v/).textContent()).toMatch(/^v{60}…v+299$/)
  expect(decodeURIComponent(page.url())).toContain('columns=uid,label_299')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(1280)
})

test('the left arrow leaves a submenu with a search field, unless it can move the cursor', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await chooseInView(page, 'Columns', 'uid')
  const field = page.getByLabel('Find a label')
  await field.fill('ud')
  await field.press('ArrowLeft')
  await field.press('i')
  expect(await field.inputValue()).toBe('uid')
  await field.fill('')
  await field.press('ArrowLeft')
  await field.waitFor({ state: 'detached' })
  await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toMatch(/^Columns/)
})
