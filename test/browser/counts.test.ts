/// <reference lib="dom" />
// A number on the Alerts, Silences and calendar pages is that of the things that it leads to, or acts on.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { wireMatcher } from '../../src/app/cli/read-arguments.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { readTypedMatchers } from '../../src/model/matchers/typed-matchers.ts'
import { hour } from '../../src/model/time/instant.ts'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture
const labelsOf = (alertname: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({ alertname, instance: `db-${index}` }))

/** The hours count from now. */
async function silence(matchers: string, from: number, to: number): Promise<void> {
  const [startsAt, endsAt] = [from, to].map((hours) => new Date(Date.now() + hours * hour))
  const body = { matchers: readTypedMatchers(matchers).map(wireMatcher), createdBy: 'ann', comment: matchers }
  await fixture.router.post('/api/v2/silences', { ...body, startsAt, endsAt })
}

async function acknowledge(alerts: readonly Record<string, string>[]): Promise<void> {
  const fingerprints = alerts.map((labels) => LabelSet.fromRecord(labels).fingerprint)
  await fixture.router.post('/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'bob' })
}

beforeAll(async () => {
  fixture = await pageFixture({
    configuration: '{ route: { receiver: ops, group_wait: 1h }, receivers: [{ name: ops, acknowledge_links: true }] }',
  })
  await fixture.fire(...[...labelsOf('Lag', 2), ...labelsOf('Quiet', 1)].map((labels) => ({ labels })))
  await silence('alertname=Quiet', 0, 3 * 24)
  await silence('alertname=Migration', 0, 10 * 24)
  await silence('alertname=Planned', 1, 2)
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('a tab and a suggestion count what they list', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  const tabs = page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: /^(Alerts|Silences) \d/ })
  await expect.poll(() => tabs.allTextContents()).toEqual(['Alerts 2', 'Silences 3'])
  await page.getByRole('combobox', { name: 'Filter alerts' }).fill('alertname=')
  await expect
    .poll(async () => (await page.getByRole('option').allTextContents()).join())
    .toMatch(/Lag\D*2\D*,Quiet\D*0/)
})

test('a silence claims no number of alerts while they cannot be loaded', async () => {
  await using opened = await fixture.open('/status')
  const { page } = opened
  await page.route('**/api/tocsin/v1/groups*', (route) => route.fulfill({ status: 500 }))
  await page.goto(`${fixture.router.url}/#/silences`)
  await page.reload()
  const line = page.getByRole('listitem').filter({ hasText: 'Quiet' })
  expect(await line.innerText()).not.toContain('no alerts')
})

test('a week counts the multi-day silences that touch it, and lists them', async () => {
  await using opened = await fixture.open('/silences/calendar')
  const { page } = opened
  await page.getByText('Multi-day silences: 2').waitFor()
  await page.getByRole('button', { name: 'Next week' }).click()
  await page.getByText('Multi-day silences: 1').click()
  await expect.poll(() => page.locator('details').getByRole('link').allTextContents()).toEqual(['alertname=Migration'])
})

test('a header counts the alerts that are left to acknowledge, including those that are not loaded', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page.getByRole('button', { name: 'Acknowledge 2' }).waitFor()
  await acknowledge(labelsOf('Lag', 1))
  await page.getByRole('button', { name: 'Acknowledge 1' }).waitFor()

  await fixture.fire(...labelsOf('Storm', 5100).map((labels) => ({ labels })))
  await acknowledge(labelsOf('Storm', 100))
  await page.reload()
  await page.getByRole('button', { name: 'Acknowledge 5,000' }).waitFor()
  await page.getByRole('button', { name: 'Show 1,995 of 5,095 more' }).waitFor()
})
