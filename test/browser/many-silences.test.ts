/// <reference lib="dom" />
// The Silences page with 10,000 silences: it renders only the visible ones, and finds one among all. `npm run bench --
// page` measures how fast.
// @module-tag browser

import { expect, test } from 'vitest'
import { pageFixture } from '../support/page-fixture.ts'

const many = 10_000

test('10,000 silences', { timeout: 240_000 }, async () => {
  await using fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]\n' })
  const startsAt = new Date().toISOString()
  const post = (index: number) =>
    fixture.router.post('/api/v2/silences', {
      matchers: [
        { name: 'alertname', value: `Alert${index}`, isRegex: false, isEqual: true },
        { name: 'instance', value: `node-${index % 500}:.*`, isRegex: true, isEqual: true },
      ],
      startsAt,
      endsAt: new Date(Date.now() + 3_600_000 + index * 1000).toISOString(),
      createdBy: `creator-${index % 40}`,
      comment: `reason ${index}`,
    })
  for (let from = 0; from < many; from += 200) {
    await Promise.all(Array.from({ length: 200 }, (_, index) => post(from + index)))
  }

  await using opened = await fixture.open('/silences')
  const { page } = opened
  const lines = page.locator('button[data-silence]')
  await lines.first().waitFor()
  expect(await lines.count()).toBeLessThan(80)
  await page.getByText(`Current ${many.toLocaleString('en')}`, { exact: true }).waitFor()

  await page.getByRole('searchbox').fill('Alert9999')
  await expect.poll(() => lines.count()).toBe(1)

  await page.getByRole('searchbox').fill('')
  await expect.poll(() => lines.count()).toBeGreaterThan(5)
  await page.keyboard.press('Escape')
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight))
  await page
    .getByText(`reason ${many - 1}`, { exact: false })
    .first()
    .waitFor()
  expect(opened.complaints).toEqual([])
})
