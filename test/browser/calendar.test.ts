/// <reference lib="dom" />
// What the calendar, and the list of silences on a phone, show of a silence.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { wireMatcher } from '../../src/app/cli/read-arguments.ts'
import { readTypedMatchers } from '../../src/model/matchers/typed-matchers.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'

const longComment = 'Replacing the disks of the second database cluster, one host after the other, as planned last week'
const midnight = new Date().setUTCHours(48, 0, 0, 0)
let fixture: PageFixture

/** The hours count from the day after tomorrow. */
async function plan(matchers: string, comment: string, from: number, to: number): Promise<void> {
  const at = (hours: number) => new Date(midnight + hours * 3_600_000).toISOString()
  const silence = { matchers: readTypedMatchers(matchers).map(wireMatcher), comment, createdBy: 'planner' }
  await fixture.router.post('/api/v2/silences', { ...silence, startsAt: at(from), endsAt: at(to) })
}

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await plan('DiskFull instance=db-2:9100', '', 9, 13)
  await plan(
    'Lag pod=a cluster=production-eu-central-1 team=payments-and-billing severity!=critical',
    longComment,
    23,
    51,
  )
  await fixture.router.post(schedulesPath, {
    ...backup,
    cron: '0 20 * * *',
    duration: '1h',
    timeZone: 'UTC',
    comment: 'Backup',
  })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('a day lists its entries by their start, each with its comment or its matchers, and its time', async () => {
  await using opened = await fixture.open('/silences/calendar', { timezoneId: 'UTC' })
  const { page } = opened
  const entriesOn = async (offset: number) => {
    const [weekday, date, month] = new Date(midnight + offset * 86_400_000).toUTCString().split(/,? 0?/)
    const has = page.getByRole('heading', { name: new RegExp(`^${weekday} ${date} ${month}( \\d{4})?$`) })
    const texts = await page.locator('section', { has }).getByRole('listitem').allInnerTexts()
    return texts.map((text) => text.split('\n').slice(0, 2).join(', '))
  }
  await page.getByRole('link', { name: 'DiskFull · db-2:9100 09:00 – 13:00' }).waitFor()
  const nightly = 'Backup, 20:00 – 21:00'
  expect(await entriesOn(0)).toEqual(['DiskFull · db-2:9100, 09:00 – 13:00', nightly, `${longComment}, from 23:00`])
  expect(await entriesOn(1)).toEqual([`${longComment}, all day`, nightly])
  expect(await entriesOn(2)).toEqual([`${longComment}, until 03:00`, nightly])
  expect(await page.getByTitle(longComment).count()).toBe(3)
})

test('a planned weekend fills its days', async () => {
  await plan('team=network', 'New switches', 8 * 24 + 18, 11 * 24 + 6)
  await using opened = await fixture.open('/silences/calendar?week=1', { timezoneId: 'UTC' })
  const entries = opened.page.getByRole('link', { name: /^New switches/ })
  await expect
    .poll(async () => (await entries.allInnerTexts()).map((text) => text.split('\n')[1]))
    .toEqual(['from 18:00', 'all day', 'all day', 'until 06:00'])
  expect(await opened.page.getByText('Multi-day silences').count()).toBe(0)
})

test.each([1440, 375])('at %i px, in dark and in Chinese, the calendar fits and is accessible', async (width) => {
  const options = { viewport: { width, height: 800 }, colorScheme: 'dark', locale: 'zh-CN', timezoneId: 'UTC' } as const
  await using opened = await fixture.open('/silences/calendar', options)
  await opened.page.getByText('23:00 起').waitFor()
  expect(await opened.page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  expect(await accessibilityFaults(opened.page)).toEqual([])
})

test("a phone's row has two lines of matchers, begins them with an exclusion, and counts them all", async () => {
  await using opened = await fixture.open('/silences?creator=planner', { viewport: { width: 375, height: 800 } })
  const { page } = opened
  await page.getByText('5 matchers').waitFor()
  const shown = await page
    .locator('[data-tag]')
    .evaluateAll((tags) =>
      tags
        .filter((tag) => tag.getBoundingClientRect().bottom <= (tag.parentElement?.getBoundingClientRect().bottom ?? 0))
        .map((tag) => ({ text: tag.textContent, top: tag.getBoundingClientRect().top })),
    )
  expect(shown[0]?.text).toBe('severity!=critical')
  expect(new Set(shown.map(({ top }) => top)).size).toBe(2)
})
