/// <reference lib="dom" />
// The calendar, the form of a schedule, and the options of a silence, in Chromium against the built server.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireSchedule } from '../../src/features/schedules/schema.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'

const week = 7 * 86_400_000
let fixture: PageFixture

async function scheduleBy(creator: string) {
  const schedules = (await fixture.router.get(schedulesPath)) as WireSchedule[]
  return schedules.find(({ createdBy }) => createdBy === creator)
}

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire({ labels: { alertname: 'Lag', team: 'db' } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('creates a schedule after its preview, skips an occurrence, edits, deletes and restores it', async () => {
  await using opened = await fixture.open('/silences', { timezoneId: 'Asia/Tokyo' })
  const { page } = opened
  const click = (role: 'button' | 'link', name: string) => page.getByRole(role, { name, exact: true }).first().click()
  await click('link', 'Calendar')
  await click('link', 'New schedule')
  await page.getByRole('combobox', { name: 'Matchers' }).fill('team="db"')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  const preview = page.getByRole('region', { name: 'Next occurrences' })
  await page.getByLabel('Duration').fill('7d')
  await preview.getByText('would silence all the time').waitFor()
  await page.getByLabel('Duration').fill('90m')
  await page.getByLabel('Wed').check()
  await expect.poll(() => preview.getByText(/^Wed .* 22:00 – 23:30$/).count()).toBe(5)
  await page.getByLabel('Creator').fill('ada')
  await page.getByLabel('Comment').fill('Vacuum')
  expect(await accessibilityFaults(page)).toEqual([])
  await click('button', 'Save schedule')

  await click('button', 'Next week')
  await expect.poll(() => page.getByText('22:00 – 23:30', { exact: true }).count()).toBe(2)
  await click('button', 'Skip this one')
  await page.getByRole('button', { name: 'Restore' }).waitFor()
  expect(await accessibilityFaults(page)).toEqual([])

  await click('link', 'Edit')
  await page.getByLabel('Duration').fill('1h')
  await click('button', 'Save schedule')
  await click('button', 'Delete')
  await page.getByText('There are no schedules').waitFor()
  await click('button', 'Undo')
  await expect
    .poll(() => fixture.router.get(schedulesPath))
    .toMatchObject([
      { cron: '0 22 * * WED,SAT', timeZone: 'Asia/Tokyo', duration: '1h', skipped: [{ state: 'skipped' }] },
    ])
})

test('shows what others create at once, and fits a phone', async () => {
  await using opened = await fixture.open('/silences/calendar', { viewport: { width: 360, height: 700 } })
  const { page } = opened
  await page.getByRole('heading', { name: 'Schedules' }).waitFor()
  await fixture.router.post(schedulesPath, { ...backup, cron: '@daily', comment: 'long'.repeat(50) })
  await page.getByText('@daily').waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  expect(opened.complaints).toEqual([])
})

test('the options of a silence become annotations', async () => {
  await using opened = await fixture.open('/silences/new?filter={alertname="Lag"}&comment=known&createdBy=ada')
  const { page } = opened
  await page.getByText('Expiry and reminders').click()
  await page.getByLabel('Expire when no alert').selectOption('15m')
  await page.getByLabel('Notify again').selectOption('Yes')
  expect(await accessibilityFaults(page)).toEqual([])
  await page.locator('button[type=submit]').click()
  await expect
    .poll(() => fixture.router.get('/api/v2/silences?filter=alertname="Lag"'))
    .toMatchObject([{ annotations: { tocsin_expire_when_idle: '15m', tocsin_renotify: 'true' } }])
})

test('the line, the form and Expire say that a silence repeats', async () => {
  await fixture.router.post(schedulesPath, { ...backup, cron: '0 22 * * SAT', timeZone: 'UTC', createdBy: 'weekly' })
  await using opened = await fixture.open('/silences?creator=weekly')
  const { page } = opened
  await page.getByText('Repeats Sat at 22:00 (UTC)').first().waitFor()
  await page
    .getByRole('link', { name: /^Edit / })
    .first()
    .click()
  await page.getByText(/only this occurrence.*Sat at 22:00/).waitFor()
  await page.goBack()
  await page
    .getByRole('button', { name: /^Expire / })
    .first()
    .click()
  await page.getByText('The next one is still planned').waitFor()
  await page.getByRole('link', { name: 'Edit schedule' }).click()
  await page.getByRole('button', { name: 'Save schedule' }).waitFor()
})

test('the draft of a silence outlasts Repeat and Back, but not the saved schedule', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await page.getByRole('combobox', { name: 'Matchers' }).fill('team=web')
  await page.getByLabel('Comment').fill('Release')
  const repeat = async () => {
    await page.getByRole('link', { name: 'Repeat…' }).click()
    await page.getByRole('heading', { name: 'New schedule' }).waitFor()
  }
  await repeat()
  await page.goBack()
  await repeat()
  expect(await page.getByLabel('Comment').inputValue()).toBe('Release')
  await page.getByLabel('Creator').fill('web-team')
  await page.getByRole('button', { name: 'Save schedule' }).click()
  await page.getByRole('heading', { name: 'Schedules' }).waitFor()
  await page.goto(`${fixture.router.url}/#/silences/new`)
  await page.getByText('Enter a matcher to see').waitFor()
  expect(await page.getByLabel('Comment').inputValue()).toBe('')
})

test('Repeat keeps the times, the zone and the creator, also after an earlier Repeat', async () => {
  await using opened = await fixture.open('/silences/new?filter={team="cache"}', { timezoneId: 'Asia/Tokyo' })
  const { page } = opened
  await page.getByLabel('Creator').fill('cache-team')
  await page.getByText('Until 9:00').click()
  await page.getByRole('link', { name: 'Repeat…' }).click()
  await page.getByRole('heading', { name: 'New schedule' }).waitFor()
  expect(await page.getByLabel('Duration').inputValue()).toBe('2h')
  expect(await page.getByLabel('Time zone').inputValue()).toBe('Asia/Tokyo')
  expect(await page.getByLabel('First day', { exact: true }).isVisible()).toBe(false)
  await page.getByLabel('Duration').fill('3h')

  await page.goBack()
  await page.getByText('Later', { exact: true }).click()
  await page.getByLabel('Time zone').selectOption('Europe/Berlin')
  // 1970 began on a Thursday.
  const tuesday = new Date((Math.ceil(Date.now() / week) + 2) * week + (5 * week) / 7).toISOString().slice(0, 10)
  await page.getByLabel('Start time').fill(`${tuesday}T01:00`)
  await page.getByText('4 h', { exact: true }).click()
  await page.getByRole('link', { name: 'Repeat…' }).click()
  await page.getByLabel('First day', { exact: true }).waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  await page.getByRole('button', { name: 'Save schedule' }).click()
  await expect
    .poll(() => scheduleBy('cache-team'))
    .toMatchObject({ cron: '0 1 * * TUE', duration: '4h', timeZone: 'Europe/Berlin', start: tuesday })
})

test('saving a schedule keeps what a colleague has changed in other fields', async () => {
  await fixture.router.post(schedulesPath, { ...backup, cron: '0 22 * * SAT', timeZone: 'UTC', createdBy: 'shared' })
  const schedule = await scheduleBy('shared')
  await using opened = await fixture.open(`/silences/schedules/${schedule?.id}`)
  const { page } = opened
  await page.getByLabel('Comment').fill('Longer now')
  await page.getByLabel('Duration').fill('5h')
  await page.getByLabel('Start time').fill('23:00')
  const exclusion = { name: 'severity', value: 'critical', isRegex: false, isEqual: false }
  const theirs = { matchers: [...(schedule?.matchers ?? []), exclusion], exceptions: ['2099-01-10'] }
  await fixture.router.post(schedulesPath, { ...schedule, ...theirs, cron: '0 22 * * SAT,SUN' })
  await page.getByRole('button', { name: 'severity!="critical"', exact: true }).waitFor()
  await page.getByRole('button', { name: 'Save schedule' }).click()
  await expect
    .poll(() => scheduleBy('shared'))
    .toMatchObject({ ...theirs, comment: 'Longer now', duration: '5h', cron: '0 23 * * SAT,SUN' })
})
