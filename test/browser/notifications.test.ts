/// <reference lib="dom" />
// Desktop notifications of the web page, in Chromium against the built server. The browser's notifications are replaced
// by a list.
// @module-tag browser

import { expect, test } from 'vitest'
import { createSilences } from '../support/night.ts'
import { pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`

test('notifies once of new alerts that match the filter and are severe enough', async () => {
  await using fixture = await pageFixture({ configuration })
  await fixture.fire(
    { labels: { alertname: 'Old', team: 'db', severity: 'critical' } },
    { labels: { alertname: 'OldToo', team: 'web', severity: 'critical' } },
  )
  await using opened = await fixture.open('/alerts?filter={team="db"}')
  const { page } = opened
  await page.getByRole('heading', { name: /^Old\b/ }).waitFor()
  await page.getByText('live', { exact: true }).waitFor()
  await page.evaluate(() => {
    const shown: string[] = []
    const tags = new Set<string>()
    class FakeNotification {
      static readonly permission = 'granted'
      static async requestPermission(): Promise<string> {
        return 'granted'
      }
      constructor(title: string, { tag }: { tag: string }) {
        // Browsers do not announce a notification whose tag is in use.
        if (!tags.has(tag)) shown.push(title)
        tags.add(tag)
      }
    }
    Object.assign(window, { shown, Notification: FakeNotification })
  })
  const shown = (): Promise<readonly string[]> => page.evaluate(() => (window as unknown as { shown: string[] }).shown)
  await page.getByRole('button', { name: 'Help and settings' }).click()
  await page.getByRole('checkbox', { name: /^Desktop notifications/ }).check()
  await page.getByLabel('Severity').selectOption('Critical and warning')
  expect(await seriousFaults(page)).toEqual([])
  await page.getByRole('button', { name: 'Close' }).click()
  await createSilences(fixture)
  await fixture.fire(
    { labels: { alertname: 'BackupFailed', team: 'db', severity: 'critical' } }, // silenced
    { labels: { alertname: 'Quiet', team: 'db', severity: 'info' } },
    { labels: { alertname: 'Elsewhere', team: 'web', severity: 'critical' } },
    { labels: { alertname: 'Lag', team: 'db', severity: 'warning' } },
  )
  await expect.poll(shown).toEqual(['Lag is firing'])
  // Another filter makes no alert new.
  await page.getByRole('button', { name: 'Remove team="db"' }).click()
  await fixture.fire(
    { labels: { alertname: 'Down', severity: 'critical' } },
    { labels: { alertname: 'Lag2', severity: 'warning' } },
  )
  await expect.poll(shown).toEqual(['Lag is firing', 'Down and 1 more are firing'])
  expect(opened.complaints).toEqual([])
})

test('each view has its own settings', async () => {
  const views = 'views: [{ name: Db, matchers: [team="db"] }, { name: Web, matchers: [team="web"] }]'
  await using fixture = await pageFixture({ configuration, views })
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  const checkboxOf = async (view: string) => {
    await page.goto(`${fixture.router.url}/#/alerts?view=${view}`)
    await page.reload()
    await page.getByRole('button', { name: 'Help and settings' }).click()
    return page.getByRole('checkbox', { name: `in the view ${view}` })
  }
  await (await checkboxOf('Db')).check()
  expect(await (await checkboxOf('Web')).isChecked()).toBe(false)
  expect(await (await checkboxOf('Db')).isChecked()).toBe(true)
})
