/// <reference lib="dom" />
// Changes of schedules on a phone, with double clicks, and while a colleague changes them too.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { WireSilence } from '../../src/api/v2/schema.ts'
import type { WireSchedule } from '../../src/features/schedules/schema.ts'
import { day, hour, minute } from '../../src/model/time/instant.ts'
import { clientOf } from '../support/identity/secured-server.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'

const phone = { viewport: { width: 375, height: 700 }, timezoneId: 'UTC' }
const first = Math.floor(Date.now() / minute) * minute - 10 * minute
const at = (offset: number): string => new Date(first + offset).toISOString()
let fixture: PageFixture

const schedules = () => fixture.router.get(schedulesPath) as Promise<WireSchedule[]>
const remove = (id: string) => clientOf(fixture.router.url).send(`DELETE /api/tocsin/v1/schedule/${id}`)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()
const refusal = (page: Page, text: RegExp) => page.locator('[data-submit-bar]').getByText(text).waitFor()

/** Saves a daily schedule whose first occurrence is running. */
async function save(fields: object = {}): Promise<WireSchedule> {
  const daily = { ...backup, rrule: 'FREQ=DAILY', start: at(0).slice(0, 16) }
  return (await (await fixture.router.post(schedulesPath, { ...daily, ...fields })).json()) as WireSchedule
}

async function editRunning({ next }: WireSchedule, fields: Partial<WireSilence>): Promise<void> {
  const silence = (await fixture.router.get(`/api/v2/silence/${next[0]?.silenceID}`)) as WireSilence
  await fixture.router.post('/api/v2/silences', { ...silence, ...fields })
}

/** The second click comes after the page has shown the result of the first. */
async function slowDoubleClick(page: Page, name: string, result: string | RegExp): Promise<void> {
  await button(page, name).click()
  await page.getByText(result).first().waitFor()
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
}

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
})

afterEach(async () => {
  for (const { id } of await schedules()) await remove(id)
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('a save is refused after a change to the same field, even after a reload, and then keeps both changes', async () => {
  const { id } = await save()
  await using opened = await fixture.open(`/silences/schedules/${id}`, phone)
  const { page } = opened
  await page.getByLabel('Duration').fill('2h')
  await save({ id, duration: '3h', comment: 'theirs' })
  await page.reload()
  await button(page, 'Save schedule').dblclick({ delay: 200 })
  await refusal(page, /Duration: 1h → 3h; Comment: backup → theirs/)
  expect(await accessibilityFaults(page)).toEqual([])
  expect(await schedules()).toMatchObject([{ duration: '3h' }])
  await button(page, 'Save schedule').click()
  await page.getByText('Schedule saved: theirs').waitFor()
  expect(await schedules()).toMatchObject([{ duration: '2h', comment: 'theirs' }])
})

test('the input outlasts a failing server and a deletion, and can be saved anew with the skips', async () => {
  const { id, next } = await save()
  await fixture.router.post(`${schedulesPath}/skip`, next[1])
  await using opened = await fixture.open(`/silences/schedules/${id}`, phone)
  const { page } = opened
  await page.getByText(/^Skipped: /).waitFor()
  await page.getByLabel('Comment').fill('mine')
  await page.route('**/v1/schedule/*', (route) => route.fulfill({ status: 500, json: 'disk full' }), { times: 1 })
  await button(page, 'Save schedule').click()
  await refusal(page, /disk full/)
  await remove(id)
  await page.reload()
  await button(page, 'Save schedule').click()
  await refusal(page, /someone has deleted this schedule/)
  await button(page, 'Save schedule').click()
  await expect.poll(schedules).toMatchObject([{ comment: 'mine', exceptions: [at(day)] }])
})

test('the form warns before it discards an extension that was made after it opened', async () => {
  const schedule = await save()
  await using opened = await fixture.open(`/silences/schedules/${schedule.id}`, phone)
  const { page } = opened
  await page.getByLabel('Duration').fill('2h')
  await editRunning(schedule, { endsAt: at(5 * hour) })
  await button(page, 'Save schedule').click()
  await refusal(page, /someone has extended or edited/)
  expect(await schedules()).toMatchObject([{ duration: '1h' }])
  await page.getByLabel('Duration').fill('1h')
  await page.getByLabel('Comment').fill('mine')
  await button(page, 'Save schedule').click()
  await expect.poll(schedules).toMatchObject([{ comment: 'mine', edited: [{ startsAt: at(0) }] }])
})

test('the calendar shows a window with other matchers once', async () => {
  const schedule = await save({ rrule: 'FREQ=DAILY;COUNT=1' })
  await editRunning(schedule, { matchers: [{ name: 'a', value: 'b', isRegex: false }] })
  await using opened = await fixture.open('/silences/calendar', phone)
  const today = opened.page.locator('[aria-current=date]').getByRole('listitem')
  await today.first().waitFor()
  expect(await today.allInnerTexts()).toEqual([expect.stringContaining('Skip this one')])
})

test('a double click skips one occurrence, and deletes one schedule, whose Undo restores all skips', async () => {
  const { id } = await save({ comment: 'one' })
  await fixture.router.post(`${schedulesPath}/skip`, { scheduleID: id, startsAt: at(30 * day) })
  await using opened = await fixture.open('/silences/calendar', phone)
  const { page } = opened
  const writes: string[] = []
  page.on('request', (request) => request.method() !== 'GET' && writes.push(request.method()))
  await slowDoubleClick(page, 'Skip this one', /^Restore$/)
  await page.getByText(/^Skipped .*: one$/).waitFor()
  await save({ comment: 'two' })
  await page.getByRole('article').getByText('two').waitFor()
  await slowDoubleClick(page, 'Delete', 'Schedule deleted, and its silences expired: one')
  await button(page, 'Undo').click()
  await page.getByText('Schedule restored: one').waitFor()
  expect(writes).toEqual(['POST', 'DELETE', 'POST'])
  expect((await schedules()).find((each) => each.id === id)?.skipped).toMatchObject([
    { startsAt: at(0) },
    { startsAt: at(30 * day) },
  ])
})

test('Delete is refused for a version that the page has not shown', async () => {
  const { id } = await save()
  await using opened = await fixture.open('/silences/calendar', phone)
  const { page } = opened
  await page.route('**/v1/schedule/*', async (route) => {
    await save({ id, comment: 'theirs' })
    await route.continue()
  })
  await button(page, 'Delete').click()
  await page.getByText('Schedule not deleted: backup. Someone has changed it').waitFor()
  expect(await schedules()).toMatchObject([{ comment: 'theirs' }])
})

test('a failed Undo of a deletion can be repeated, and the page does not jump when the toasts go', async () => {
  await save()
  await using opened = await fixture.open('/silences/calendar', phone)
  const { page } = opened
  await button(page, 'Delete').click()
  await page.route(`**${schedulesPath}`, (route) =>
    route.request().method() === 'POST' ? route.fulfill({ status: 500, json: 'disk full' }) : route.continue(),
  )
  await button(page, 'Undo').click()
  await page.getByText('Schedule not restored').waitFor()
  await page.unrouteAll()
  await button(page, 'Try again').press('Enter')
  await page.getByText('Schedule restored: backup').waitFor()
  const padding = () => page.getByRole('main').evaluate((main) => getComputedStyle(main).paddingBottom)
  const before = await padding()
  await button(page, 'Dismiss').press('Enter')
  await page.getByText('Schedule restored: backup').waitFor({ state: 'detached' })
  expect(await padding()).toBe(before)
})

test('skipping an extended occurrence says that the extension is gone', async () => {
  await editRunning(await save(), { endsAt: at(5 * hour) })
  await using opened = await fixture.open('/silences/calendar', phone)
  const { page } = opened
  await button(page, 'Delete').waitFor()
  await button(page, 'Skip this one').click()
  await page.getByText('Restore will not bring back its extension').waitFor()
})

test('Repeat keeps the options', async () => {
  await using opened = await fixture.open('/silences/new?filter={team="db"}&comment=known&createdBy=ada', phone)
  const { page } = opened
  await page.getByText('Expiry and reminders').click()
  await page.getByLabel('Expire when no alert').selectOption('15m')
  await page.getByRole('link', { name: 'Repeat…' }).click()
  await button(page, 'Save schedule').click()
  await expect.poll(schedules).toMatchObject([{ annotations: { tocsin_expire_when_idle: '15m' } }])
})
