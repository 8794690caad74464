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
