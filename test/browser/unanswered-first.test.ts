/// <reference lib="dom" />
// After a storm, the Alerts page begins with what needs a person, and typing finds the rest.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { clusterAlerts } from '../support/kubernetes/cluster-alerts.ts'
import { type ClusterPage, clusterPage } from '../support/kubernetes/cluster-page.ts'
import { groupTitles } from '../support/page-fixture.ts'

let fixture: ClusterPage

const storm = Array.from({ length: 60 }, (_, index) => ({
  labels: { alertname: 'TargetDown', severity: 'critical', team: 'shop', instance: `web-${index}:9100` },
}))
const [left, ...taken] = [
  ...clusterAlerts.filter(({ labels }) => labels.severity === 'critical').toReversed(),
  ...storm,
]

beforeAll(async () => {
  fixture = await clusterPage()
  await fixture.fire(...storm)
  const fingerprints = taken.map(({ labels }) => LabelSet.fromRecord(labels).fingerprint)
  await fixture.router.post('/api/tocsin/v1/acknowledgements', { createdBy: 'on-call-b', fingerprints })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const lines = (page: Page) => page.locator('[class*=opener]')
const chips = (page: Page) => page.locator('form [data-invalid=false] > :first-child').allTextContents()

async function type(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Filter alerts' }).fill(text)
  await page.keyboard.press('Enter')
}

test.each([
  [{ width: 1440, height: 900 }, 210, 10],
  [{ width: 390, height: 844 }, 295, 5],
])('at %j, the unanswered critical alert is first, within %s px', async (viewport, top, inSight) => {
  await using opened = await fixture.open('/alerts', { viewport, hasTouch: viewport.width < 720 })
  const { page } = opened
  await page.getByRole('button', { name: '84 critical, 1 unanswered' }).waitFor()
  const tops = await lines(page).evaluateAll((all) => all.map((line) => line.getBoundingClientRect().top))
  expect(tops[0]).toBeLessThanOrEqual(top)
  expect(tops.filter((each) => each < viewport.height - 32).length).toBeGreaterThanOrEqual(inSight)
  const first = page.locator('[data-answered]', { has: lines(page) }).first()
  expect(await first.locator('[title^=pod]').getAttribute('title')).toContain(
    LabelSet.fromRecord(left?.labels ?? {}).get('pod'),
  )
  expect(
    await page
      .locator('[data-index="0"]')
      .getByRole('button', { name: /^Acknowledge/ })
      .isVisible(),
  ).toBe(true)
})

test.each([
  ['crash', 18],
  ['ADAPTER-7d9', 18],
  ['volume % left', 6],
])('typing "%s" finds %s alerts', async (words, count) => {
  await using opened = await fixture.open('/alerts')
  await type(opened.page, words)
  await opened.page.getByRole('link', { name: `Silence these ${count}` }).click()
  await opened.page.getByRole('button', { name: `Silence ${count} alerts` }).waitFor()
  expect((await chips(opened.page)).join()).toMatch(/^alertname=Kube/)
})

test('the exact name of an alert becomes a matcher', async () => {
  await using opened = await fixture.open('/alerts')
  await lines(opened.page).first().waitFor()
  await type(opened.page, 'KubeJobFailed')
  await expect.poll(() => decodeURIComponent(opened.page.url())).toContain('?filter={alertname="KubeJobFailed"}')
  expect(await groupTitles(opened.page)).toEqual([expect.stringMatching(/^KubeJobFailed/)])
})

test('the silence of a group has its labels, its names and the filter, and so covers the next pod', async () => {
  await using opened = await fixture.open('/alerts?group=namespace&filter={team="shop",namespace!=""}')
  await opened.page
    .getByRole('link', { name: /^Silence \d+$/ })
    .first()
    .click()
  await expect
    .poll(async () => (await chips(opened.page)).sort())
    .toEqual(['alertname=KubePodCrashLooping', 'namespace!=""', 'namespace=checkout', 'team=shop'])
})

test('an opened alert fits on half a screen', async () => {
  await using opened = await fixture.open('/alerts?search=volume', { viewport: { width: 1440, height: 900 } })
  await lines(opened.page).first().click()
  await opened.page.getByRole('table').waitFor()
  expect((await opened.page.locator('[class*=panel]').first().boundingBox())?.height).toBeLessThanOrEqual(450)
})

test('the page of a link leads to the other groups that are unanswered', async () => {
  await using opened = await fixture.open(fixture.acknowledgeLink('KubePersistentVolumeFillingUp'))
  await opened.page.getByRole('link', { name: '6 other groups are unanswered' }).click()
  await lines(opened.page).first().waitFor()
})
