/// <reference lib="dom" />
// A date field shows the time that its page uses.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture
beforeAll(async () => {
  fixture = await pageFixture({ configuration: '{ route: { receiver: ops }, receivers: [{ name: ops }] }' })
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

test('the field follows the Back button', async () => {
  await using opened = await fixture.open('/history?from=2026-01-01T10:00:00.000Z', { timezoneId: 'UTC' })
  const { page } = opened
  const end = page.getByLabel('To', { exact: true })
  await end.fill('2026-02-01T10:00')
  await expect.poll(() => page.url()).toContain('to=')
  await page.goBack()
  await expect.poll(() => end.inputValue()).toBe('')
})

test('clearing removes the time, and a part of a date can be typed again', async () => {
  await using opened = await fixture.open('/history?from=2026-01-01T10:00:00.000Z', { timezoneId: 'UTC' })
  const { page } = opened
  await page.getByLabel('From', { exact: true }).press('Backspace')
  await expect.poll(() => page.url()).not.toContain('from=')
  await page.keyboard.type('1125')
  await expect.poll(() => page.url()).toContain('from=2026-11-25')
})
