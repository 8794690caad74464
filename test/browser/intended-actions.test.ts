/// <reference lib="dom" />
// An action is about what the user sees, and changes nothing else.
// @module-tag browser

import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireSilence } from '../../src/api/v2/schema.ts'
import type { WireAcknowledgement } from '../../src/features/acknowledgements/schema.ts'
import type { WireOverride, WireShift } from '../../src/features/rotas/schema.ts'
import type { WireSchedule } from '../../src/features/schedules/schema.ts'
import { day, hour, minute } from '../../src/model/time/instant.ts'
import { accessibilityFaults, chooseInView, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'

const configuration = 'route: { receiver: ops }\nreceivers: [{ name: ops }]'
const views = 'views: [{ name: Disks, matchers: [alertname="DiskFull"], columns: [instance] }]'
const phone = { viewport: { width: 375, height: 700 }, timezoneId: 'UTC' }
const hosts = Array.from({ length: 7 }, (_, n) => `db-${n}`)
const iso = (offset: number) => new Date(Date.now() + offset).toISOString()
const submit = (page: Page) => page.locator('main button[type=submit]')
let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration, views })
  await fixture.fire(
    ...hosts.map((instance, n) => ({
      labels: { alertname: 'DiskFull', instance, mountpoint: `/data${n}`, namespace: 'payments', severity: 'warning' },
      annotations: { summary: `The disk is ${90 + n} % full` },
    })),
    {
      labels: { alertname: 'Lag', namespace: 'payments', severity: 'critical' },
      annotations: { summary: 'It is late' },
    },
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

async function filter(page: Page, text: string, name = 'Filter alerts') {
  await page.getByRole('combobox', { name }).fill(text)
  await page.keyboard.press('Enter')
}

async function addSilence(): Promise<WireSilence> {
  const body = { ...backup, startsAt: iso(0), endsAt: iso(3 * day) }
  const { silenceID } = (await (await fixture.router.post('/api/v2/silences', body)).json()) as { silenceID: string }
  return fixture.router.get(`/api/v2/silence/${silenceID}`) as Promise<WireSilence>
}

test.each([
  ['The disk is 92 % full', 'db-2'],
  ['It is late', 'Lag'],
])('after a click on the text "%s", a key acts on that alert', async (text, meant) => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page
    .getByRole('button', { name: /db-5/ })
    .or(page.getByRole('button', { name: /db-1/ }))
    .first()
    .click()
  await page.getByText(text).first().click()
  await page.keyboard.press('s')
  await page.getByRole('heading', { name: 'New silence' }).waitFor()
  expect(decodeURIComponent(page.url())).toContain(`"${meant}"`)
})

test('words and matchers in one text find alerts, and a saved view keeps both', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await filter(page, 'namespace=payments "is 93"')
  await page.getByRole('link', { name: 'Silence this alert' }).waitFor()
  await chooseInView(page, 'Save or delete views')
  await page.getByLabel('Save the filter').fill('Mine')
  await page.keyboard.press('Enter')
  await chooseInView(page, 'All active alerts')
  await page.getByText('It is late').waitFor()
  await chooseInView(page, 'Mine')
  await page.getByRole('link', { name: 'Silence this alert' }).waitFor()
  await chooseInView(page, 'Show on a wall display')
  await page.getByText('Mine · {namespace="payments"} · Search: “"is 93"”').waitFor()
})

test('a shared view keeps its name on the wall', async () => {
  await using opened = await fixture.open('/alerts?view=Disks')
  await chooseInView(opened.page, 'Show on a wall display')
  await opened.page.getByText(/^Disks · /).waitFor()
  expect(opened.page.url()).toMatch(/#\/wall\?view=Disks$/)
})

test('a wrong operator is an error, whose suggestion keeps the negation', async () => {
  await using opened = await fixture.open('/silences/new?filter={namespace="payments"}', phone)
  const { page } = opened
  await filter(page, 'severity=!critical', 'Matchers')
  await page.reload()
  await page.getByText('=! is no operator').waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375)
  await page.getByRole('button', { name: 'Did you mean severity!="critical"?' }).click()
  await expect.poll(() => submit(page).innerText()).toBe('Silence 7 alerts for 1 h')
})

const mailLink = `/silences/new?filter={alertname="DiskFull",instance=~"${hosts.join('|')}",mountpoint=~"${hosts.map((_, n) => `/data${n}`).join('|')}"}`

test.each([mailLink, '/silences/new?filter={alertname="DiskFull"}'])(
  'one choice narrows a link to a host',
  async (link) => {
    await using opened = await fixture.open(link, { viewport: { width: 375, height: 1200 } })
    const { page } = opened
    await expect.poll(() => submit(page).innerText()).toBe('Silence 7 alerts for 1 h')
    expect(await accessibilityFaults(page)).toEqual([])
    await page.getByLabel('Only this host').selectOption('db-3')
    await expect.poll(() => submit(page).innerText()).toBe('Silence 1 alert for 1 h')
    expect(await page.getByText('not silenced because').count()).toBe(0)
  },
)

test('the form does not advise against a host that the user has left', async () => {
  await using opened = await fixture.open(mailLink)
  const { page } = opened
  await page.getByRole('button', { name: /^instance/ }).click()
  await page.getByRole('textbox', { name: /^Edit instance/ }).fill('instance=db-3')
  await page.keyboard.press('Enter')
  await page.reload()
  await expect.poll(() => submit(page).innerText()).toBe('Silence 1 alert for 1 h')
  expect(await page.getByText('not silenced because').count()).toBe(0)
})

test('another time zone moves only the times that were typed', async () => {
  const { id, endsAt } = await addSilence()
  await using opened = await fixture.open(`/silences/${id}/edit`, phone)
  const { page } = opened
  await page.getByLabel('Time zone').selectOption('Asia/Tokyo')
  const inTokyo = new Date(Date.parse(endsAt) + 9 * hour).toISOString().slice(0, 16)
  expect(await page.getByLabel('End', { exact: true }).inputValue()).toBe(inTokyo)
  await page.getByLabel('End', { exact: true }).fill('2099-01-10T22:00')
  await page.getByLabel('Time zone').selectOption('UTC')
  expect(await page.getByLabel('End', { exact: true }).inputValue()).toBe('2099-01-10T22:00')
})

test('an end that follows from a typed start keeps its distance in another time zone', async () => {
  await using opened = await fixture.open('/silences/new?filter={alertname="Lag"}', phone)
  const { page } = opened
  await page.getByText('Later', { exact: true }).click()
  await page.getByLabel('Start time').fill('2099-01-12T22:00')
  await page.getByText('Custom end', { exact: true }).click()
  await page.getByLabel('Time zone').selectOption('Asia/Tokyo')
  expect(await page.getByLabel('End', { exact: true }).inputValue()).toBe('2099-01-12T23:00')
})

test('an abandoned edit comes back with Back, but not with another click on Edit', async () => {
  const { id } = await addSilence()
  await using opened = await fixture.open(`/silences/${id}`)
  const { page } = opened
  await page.getByRole('link', { name: 'Edit' }).click()
  await page.getByText('30 m', { exact: true }).click()
  await page.getByRole('link', { name: /^Alerts/ }).click()
  await page.goBack()
  await expect.poll(() => submit(page).innerText()).toContain('for 30 m')
  await page.goBack()
  await page.getByRole('link', { name: 'Edit' }).click()
  await expect.poll(() => submit(page).innerText()).toMatch(/for [23] d/)
})

test('a save that ends the running window of a schedule stops once, and a dropped skip is named', async () => {
  const start = iso(-10 * minute).slice(0, 16)
  const body = { ...backup, rrule: 'FREQ=WEEKLY', start }
  const { id, next } = (await (await fixture.router.post(schedulesPath, body)).json()) as WireSchedule
  await fixture.router.post(`${schedulesPath}/skip`, { scheduleID: id, startsAt: next[1]?.startsAt })
  await using opened = await fixture.open(`/silences/schedules/${id}`, phone)
  const { page } = opened
  const weekday = new Date(Date.now() + 2 * day).toUTCString().slice(0, 2).toUpperCase()
  await page.getByLabel('Rule (RFC 5545)').fill(`FREQ=WEEKLY;BYDAY=${weekday}`)
  await submit(page).click()
  await page.getByText(/Saving ends the running silence/).waitFor()
  expect(await fixture.router.get(`/api/v2/silence/${next[0]?.silenceID}`)).toMatchObject({
    status: { state: 'active' },
  })
  await submit(page).click()
  await page.getByText(/These skips no longer apply/).waitFor()
})

test('a note survives a storm that takes its alert out of the list', async () => {
  await using stormy = await pageFixture({ configuration })
  await stormy.fire({ labels: { alertname: 'Mine', severity: 'info' } })
  await using opened = await stormy.open('/alerts')
  const { page } = opened
  await page.getByRole('button', { name: /Details/ }).click()
  await page.getByRole('button', { name: 'Acknowledge with a note' }).click()
  await page.getByLabel('Your name').fill('ann')
  await page.getByLabel('Note').fill('restarting')
  await stormy.fire(
    ...Array.from({ length: 5100 }, (_, n) => ({ labels: { alertname: `S${n}`, severity: 'critical' } })),
  )
  await page.getByText(/Showing the first/).waitFor({ state: 'attached' })
  await page.getByLabel('Note').pressSequentially(' pg-1')
  await page.keyboard.press('Enter')
  const notes = async () =>
    ((await stormy.router.get('/api/tocsin/v1/acknowledgements')) as WireAcknowledgement[]).map(
      ({ comment }) => comment,
    )
  await expect.poll(notes).toEqual(['restarting pg-1'])
})

test.each(['swapped', 'covered twice'])(
  'giving back a shift that was %s offers to end the other override',
  async (how) => {
    await using rota = await pageFixture({
      configuration: readFileSync(new URL('../../config/examples/on-call.yml', import.meta.url), 'utf8'),
    })
    const [own, next, third] = (await rota.router.get('/api/tocsin/v1/shifts?receiver=primary')) as [
      WireShift,
      WireShift,
      WireShift,
    ]
    const cover = (receiver: string, by: string, { startsAt, endsAt }: WireShift) =>
      rota.router.post('/api/tocsin/v1/overrides', { receiver, by, startsAt, endsAt, createdBy: 'ops' })
    await cover(own.receiver, next.receiver, own)
    const other = how === 'swapped' ? own.receiver : third.receiver
    await cover(next.receiver, other, how === 'swapped' ? next : own)
    await using opened = await rota.open('/on-call', phone)
    const { page } = opened
    await page.getByRole('region', { name: 'primary' }).getByRole('button', { name: 'Take over' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByText(own.receiver, { exact: true }).click()
    await dialog.getByRole('checkbox', { name: `Also end: ${other} instead of ${next.receiver}` }).check()
    await dialog.getByRole('button', { name: 'Take over' }).click()
    await expect.poll(() => rota.router.get('/api/tocsin/v1/overrides') as Promise<WireOverride[]>).toEqual([])
  },
)
