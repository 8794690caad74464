// The report tab in Chromium: from a finding to the changed configuration, and from a figure to its entries.
// @module-tag browser

import { expect, test } from 'vitest'
import { teamConfiguration, writeNoisyHistory } from '../support/noisy-week.ts'
import { pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { untilRecorded } from '../support/processes/until-recorded.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

test('one incident gets no advice, and a figure leads to the history', async () => {
  await using sink = await openWebhookSink()
  await using fixture = await pageFixture({
    configuration: `route:
  receiver: hook
  group_by: [alertname, instance]
  group_wait: 1s
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  })
  const alertname = '<b>Down</b>'
  await fixture.fire(...[...'abcdef'].map((instance) => ({ labels: { alertname, instance } })))
  await untilRecorded(fixture.router, 6)
  await using opened = await fixture.open('/history')
  const { page } = opened
  await page.getByRole('link', { name: 'Noise report' }).click()
  await page
    .getByRole('article', { name: alertname })
    .getByText('No advice: this may have been a single incident')
    .waitFor()
  const [days, hours] = await page.getByRole('figure').allInnerTexts()
  expect(days).toMatch(/by day\s+\d\s+0\s.*[A-Z][a-z]{2} \d+/s)
  expect(hours).toMatch(/of the week\s+1/)
  expect(await page.getByRole('article').innerText()).toMatch(/(?:[A-Z][a-z]{2} \d+\s+){3}/)
  expect(await page.getByText('Failed deliveries').count()).toBe(0)
  expect(await seriousFaults(page)).toEqual([])
  await page.getByRole('table', { name: 'By alert' }).getByRole('link', { name: '6', exact: true }).click()
  await expect
    .poll(() => decodeURIComponent(page.url()))
    .toContain(`/history?filter={alertname="${alertname}"}&show=notifications`)
  expect(opened.complaints).toEqual([])
})

test('a noisy week from before a restart shows its advice and the downtime, also in Chinese, and the advice can be tried', async () => {
  await using fixture = await pageFixture({
    configuration: teamConfiguration('http://receiver.invalid'),
    writeHistory: writeNoisyHistory,
  })
  const { page } = await fixture.open('/history/report', { locale: 'zh-CN' })
  await expect
    .poll(() => page.getByRole('article').first().innerText())
    .toMatch(/PodRestart.*可减少 114 条.*3 条曾被认领/s)
  expect(await page.getByRole('main').innerText()).toContain('服务器已停止')
  await using english = await fixture.open('/history/report')
  await english.page.getByRole('link', { name: 'Export CSV' }).waitFor()
  await english.page.getByRole('article', { name: 'PodRestart' }).getByText('114').first().waitFor()
  await english.page.getByRole('progressbar').waitFor({ state: 'detached' })
  expect(await english.page.getByText('Not replayed').count()).toBe(0)
  await page.getByRole('link', { name: '{alertname="LegacyCronLate"}' }).click()
  await page.getByRole('main').getByText('Known.').first().waitFor()
  await page.goBack()
  await page.getByRole('article', { name: 'TargetDown' }).locator('a[href*="simulation"]').click()
  await expect.poll(() => page.locator('.cm-content').innerText()).toContain('group_by: [alertname]')
})

test('an alert without a route comes first, and the report can be for each team, and for last month', async () => {
  await using sink = await openWebhookSink()
  await using fixture = await pageFixture({
    configuration: `route: { receiver: nobody, group_by: [team], group_wait: 1s, routes: [{ matchers: ['team=~"db|web"'], receiver: hook }] }
receivers: [{ name: nobody }, { name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  })
  await fixture.fire(...['db', 'web', '<b>serach'].map((team) => ({ labels: { alertname: 'Slow', team } })))
  await untilRecorded(fixture.router, 2)
  await using opened = await fixture.open('/history/report', { timezoneId: 'Asia/Tokyo' })
  const { page } = opened
  await expect.poll(() => page.getByRole('main').innerText()).toMatch(/1 alert reached no one.*Slow team=<b>serach/s)
  expect(await page.getByText('No findings').count()).toBe(0)
  await page.getByLabel('Rows').selectOption({ label: 'By team' })
  const rows = page.getByRole('table', { name: 'By team' }).getByRole('row')
  await expect.poll(() => rows.count()).toBe(4)
  expect(await rows.filter({ hasText: 'web' }).innerText()).toMatch(/^web\s+1\s+0\s+1\s+1\s/)
  expect(await seriousFaults(page)).toEqual([])
  await page.getByLabel('Time', { exact: true }).selectOption({ label: 'Last month' })
  await page.getByText(/^\w+ 1\s–\s(?:2[89]|3[01]), \d+\. The history has nothing before/).waitFor()
  expect(page.url()).toMatch(/by=team&from=[\d-]+T15:00:00.000Z&to=[\d-]+T15:00:00.000Z$/)
  expect(opened.complaints).toEqual([])
})
