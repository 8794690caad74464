/// <reference lib="dom" />
// The Silences page in Chromium, against the built server. Each test is one thing that a person does.
// @module-tag browser

import type { Locator, Page, Route } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { chooseInView, type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops }]
`

const hour = 3_600_000
let fixture: PageFixture

interface SilenceOptions {
  readonly matchers: Readonly<Record<string, string>>
  readonly from?: number
  readonly hours?: number
  readonly creator?: string
  readonly comment?: string
  readonly annotations?: Readonly<Record<string, string>>
}

interface StoredSilence {
  readonly id: string
  readonly endsAt: string
  readonly status: { readonly state: string }
  readonly createdBy: string
  readonly comment: string
}

async function silence({
  matchers,
  from = 0,
  hours = 1,
  creator = 'ann',
  comment = 'maintenance',
  annotations = {},
}: SilenceOptions): Promise<string> {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: Object.entries(matchers).map(([name, value]) => ({ name, value, isRegex: false, isEqual: true })),
    startsAt: new Date(Date.now() + from * hour).toISOString(),
    endsAt: new Date(Date.now() + (from + hours) * hour).toISOString(),
    createdBy: creator,
    comment,
    annotations,
  })
  return ((await response.json()) as { silenceID: string }).silenceID
}

const read = async (id: string): Promise<StoredSilence> =>
  (await fixture.router.get(`/api/v2/silence/${id}`)) as StoredSilence
const expire = (id: string) => fetch(`${fixture.router.url}/api/v2/silence/${id}`, { method: 'DELETE' })
const lines = (page: Page): Locator => page.locator('button[data-silence]')
const lineOf = (page: Page, text: string): Locator => page.getByRole('listitem').filter({ hasText: text })
const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)
const hoursLeft = async (id: string): Promise<number> =>
  Math.round((Date.parse((await read(id)).endsAt) - Date.now()) / hour)

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  await fixture.fire(
    { labels: { alertname: 'Disk', instance: 'db-1', severity: 'critical' } },
    { labels: { alertname: 'Disk', instance: 'db-2', severity: 'warning' } },
    { labels: { alertname: 'Lag', instance: 'db-1' } },
  )
  await silence({
    matchers: { alertname: 'Disk' },
    hours: 3,
    comment: 'new disks, see https://wiki.example/disks',
    annotations: { ticket: 'https://tickets.example/1', note: 'javascript:alert(1)' },
  })
  await silence({ matchers: { cluster: 'eu 1', team: 'db' }, hours: 30, creator: 'bob', comment: 'idle' })
  await silence({ matchers: { alertname: 'Lag' }, from: 2, creator: 'bob', comment: 'later' })
  await expire(await silence({ matchers: { alertname: 'Gone' }, hours: 2, comment: 'done' }))
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

describe('the list', () => {
  test('shows matchers, creator, comment, remaining time and number of alerts', async () => {
    await using opened = await fixture.open('/silences')
    const { page } = opened
    await lines(page).first().waitFor()
    const textOf = async (index: number): Promise<string | undefined> =>
      (await page.getByRole('listitem').allInnerTexts())[index]?.replace(/\s+/g, ' ')
    await expect.poll(() => textOf(0)).toMatch(/^Disk new disks, see .*ann 2 h 59 m left Extend.* anywhere 2 alerts$/)
    await expect.poll(() => textOf(1)).toMatch(/^cluster=eu 1 idle ?bob 1 d 5 h left Extend.* team=db no alerts$/)
    for (const state of ['Current 3', 'Expired 1']) await page.getByText(state, { exact: true }).waitFor()
    expect(await textOf(2)).toMatch(/^Planned Lag later.*\d, for 1 h .* 1 alert$/)
    await page.getByText('Expired 1', { exact: true }).click()
    await lineOf(page, 'Gone').getByRole('link', { name: 'Recreate' }).waitFor()
    expect(opened.complaints).toEqual([])
  })

  test('search, creator and order are stored in the URL', async () => {
    await using opened = await fixture.open('/silences')
    const { page } = opened
    await lines(page).first().waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type('cluster="eu 1"', { delay: 15 })
    await expect.poll(() => lines(page).count()).toBe(1)
    expect(hash(page)).toBe('#/silences?search=cluster="eu 1"')
    expect(await page.getByRole('searchbox').inputValue()).toBe('cluster="eu 1"')
    await page.reload()
    await expect.poll(() => lines(page).count()).toBe(1)
    await page.getByRole('searchbox').fill('no such thing')
    await page.getByText('No current silence matches “no such thing”').waitFor()
    await page.getByRole('button', { name: 'Clear the search' }).click()
    await expect.poll(() => lines(page).count()).toBe(3)
    expect(await page.getByRole('searchbox').inputValue()).toBe('')
    await chooseInView(page, 'Creator', 'bob')
    await expect.poll(() => lines(page).count()).toBe(2)
    await chooseInView(page, 'Creator', 'All')
    await chooseInView(page, 'Sort by', 'Last updated')
    await expect.poll(async () => (await lines(page).first().innerText()).includes('eu 1')).toBe(true)
    expect(hash(page)).toBe('#/silences?order=newest')
  })

  test('a line shows its details in place, and each silence has its own URL', async () => {
    await using opened = await fixture.open('/silences')
    const { page } = opened
    await lines(page).first().click()
    await page.getByRole('link', { name: 'https://wiki.example/disks' }).last().waitFor()
    await page.getByRole('link', { name: 'https://tickets.example/1' }).waitFor()
    expect(await page.getByText('javascript:alert(1)').evaluate((element) => element.closest('a'))).toBeNull()
    const [id = ''] = (await page.locator('a.mono').allInnerTexts()) as readonly string[]
    await page.locator('a.mono').click()
    await page.getByText('Active', { exact: true }).waitFor()
    expect(hash(page)).toBe(`#/silences/${id}`)
    await page.getByRole('region', { name: 'Silenced now' }).getByText('2 alerts').waitFor()
    await page.getByRole('link', { name: 'Show in Alerts' }).click()
    await page.waitForURL(/#\/alerts\?filter=/)
    expect(opened.complaints).toEqual([])
    await page.goto(`${fixture.router.url}/#/silences/00000000-0000-0000-0000-000000000000`)
    await page.getByRole('heading', { name: 'Silence not found' }).waitFor()
    // The page has asked whether another silence continues this one.
    await expect.poll(() => opened.complaints).toEqual([expect.stringContaining('status of 404')])
  })

  test('silences of others appear, and disappear when they expire', async () => {
    await using opened = await fixture.open('/silences')
    const { page } = opened
    await lines(page).first().waitFor()
    const id = await silence({ matchers: { alertname: 'Elsewhere' } })
    await lineOf(page, 'Elsewhere').waitFor()
    await expire(id)
    await lineOf(page, 'Elsewhere').waitFor({ state: 'detached' })
  })

  test('a silence leaves the active ones when it ends', async () => {
    await using opened = await fixture.open('/silences')
    await silence({ matchers: { alertname: 'Short' }, hours: 4 / 3600 })
    await lineOf(opened.page, 'Short').waitFor()
    await lineOf(opened.page, 'Short').waitFor({ state: 'detached', timeout: 10_000 })
  })
})

describe('the actions', () => {
  test.each([
    ['by 1 h', 2],
    ['by 4 h', 5],
  ])('extend %s, and undo', async (choice, hours) => {
    const id = await silence({ matchers: { alertname: 'Extend' } })
    await using opened = await fixture.open('/silences?search=Extend')
    const { page } = opened
    await page.getByRole('button', { name: 'Extend alertname="Extend"' }).click()
    await page.getByRole('menuitem', { name: choice }).click()
    await page.getByText(/^Extended until .*\d:\d/).waitFor()
    expect(await hoursLeft(id)).toBe(hours)
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Undone: Extend', { exact: true }).waitFor()
    expect(await hoursLeft(id)).toBe(1)
    await expire(id)
  })

  test('extend until 9:00, but never shorten', async () => {
    const id = await silence({ matchers: { alertname: 'Night' }, hours: 0.1 })
    // A zone in which it is 3 a.m.
    const threeOClock = Math.floor(Date.now() / hour) * hour
    const behind = ((new Date(threeOClock).getUTCHours() + 9) % 24) - 12
    const timezoneId = `Etc/GMT${behind < 0 ? '' : '+'}${behind}`
    await using opened = await fixture.open('/silences?search=Night', { timezoneId })
    const { page } = opened
    await page.getByRole('button', { name: /^Extend / }).click()
    await page.getByRole('menuitem', { name: 'Extend until 9:00' }).click()
    await page.getByText(/^Extended until/).waitFor()
    expect(Date.parse((await read(id)).endsAt)).toBe(threeOClock + 6 * hour)
    await page.getByRole('button', { name: 'Dismiss' }).click()
    await page.getByText(/^[56] h.* left/).waitFor()
    await page.getByRole('button', { name: /^Extend / }).click()
    await expect.poll(() => page.getByRole('menuitem').last().innerText()).toBe('Extend by 1 week')
    await expire(id)
  })

  test('expire, and undo', async () => {
    const id = await silence({ matchers: { alertname: 'Expire' }, comment: 'to be undone' })
    await using opened = await fixture.open('/silences?search=Expire')
    const { page } = opened
    await page.getByRole('button', { name: 'Expire alertname="Expire"' }).click()
    await page.getByText('Silence expired: Expire').waitFor()
    expect((await read(id)).status.state).toBe('expired')
    await page.getByText('No current silence').waitFor()
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Undone: Expire', { exact: true }).waitFor()
    const again = (await lines(page).first().getAttribute('data-silence')) ?? ''
    expect(await read(again)).toMatchObject({ status: { state: 'active' }, comment: 'to be undone' })
    await expire(again)
  })

  test('Undo stays while it has the pointer or the focus', async () => {
    const id = await silence({ matchers: { alertname: 'Slow' } })
    await using opened = await fixture.open('/silences?search=Slow')
    const { page } = opened
    const expireButton = page.getByRole('button', { name: 'Expire alertname="Slow"' })
    await expireButton.waitFor()
    await page.clock.install()
    await expireButton.click()
    const undo = page.getByRole('button', { name: 'Undo' })
    await undo.hover()
    await page.clock.fastForward(60_000)
    expect(await undo.isVisible()).toBe(true)
    await undo.focus()
    await page.mouse.move(0, 0)
    await page.clock.fastForward(60_000)
    expect(await undo.isVisible()).toBe(true)
    await undo.blur()
    await page.clock.fastForward(60_000)
    await undo.waitFor({ state: 'detached' })
    expect((await read(id)).status.state).toBe('expired')
  })

  test('several silences at once', async () => {
    const ids = await Promise.all([1, 2, 3].map((index) => silence({ matchers: { alertname: `Bulk${index}` } })))
    await using opened = await fixture.open('/silences?search=Bulk')
    const { page } = opened
    await page.getByRole('checkbox', { name: 'Select alertname="Bulk2"' }).check()
    await page.getByText('1 selected').waitFor()
    await page.getByRole('button', { name: 'Select all 3' }).click()
    await page.getByText('3 selected').waitFor()
    await page.getByRole('button', { name: 'Extend', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Extend by 4 h' }).click()
    await page.getByText('Extended 3 silences by 4 h').waitFor()
    expect(await Promise.all(ids.map(hoursLeft))).toEqual([5, 5, 5])
    for (const box of await page.getByRole('checkbox').all()) await box.check()
    await page.getByRole('button', { name: 'Expire 3' }).click()
    await page.getByText(/^Expired 3 silences: Bulk\d and 2 more$/).waitFor()
    await expect.poll(() => lines(page).count()).toBe(0)
    await page.getByRole('alertdialog').filter({ hasText: 'Expired 3' }).getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => lines(page).count()).toBe(3)
    // An expired silence leaves the list, so all ids are read first.
    const restored = await Promise.all((await lines(page).all()).map((line) => line.getAttribute('data-silence')))
    for (const id of restored) await expire(id ?? '')
  })

  test('keyboard shortcuts', async () => {
    const ids = await Promise.all(
      ['KeyA', 'KeyB'].map((alertname, index) => silence({ matchers: { alertname }, hours: index + 1 })),
    )
    await using opened = await fixture.open('/silences?search=Key')
    const { page } = opened
    await lines(page).first().waitFor()
    await page.keyboard.press('j')
    await page.keyboard.press('j')
    await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toContain('KeyB')
    await page.keyboard.press('x')
    await page.getByText('1 selected').waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Copy link' }).waitFor()
    await page.keyboard.press('x')
    await page.keyboard.press('k')
    await page.keyboard.press('e')
    await page.getByText(/^Extended until/).waitFor()
    expect(await hoursLeft(ids[0] ?? '')).toBe(2)
    await page.keyboard.press('?')
    await page.getByText('Extend the selection or the silence by 1 h').waitFor()
    await page.keyboard.press('Escape')
    for (const id of ids) await expire(id)
  })

  test('each quick press of e adds an hour', async () => {
    const id = await silence({ matchers: { alertname: 'Quick' } })
    await using opened = await fixture.open('/silences?search=Quick')
    const { page } = opened
    const pressed = Promise.withResolvers<void>()
    await lines(page).first().focus()
    await page.route(/api\/v2\/silence/, (route) => pressed.promise.then(() => route.continue()))
    for (const key of 'eee') await page.keyboard.press(key)
    pressed.resolve()
    await expect.poll(() => page.getByText(/^Extended until .*: Quick$/).count()).toBe(3)
    expect(await hoursLeft(id)).toBe(4)
    await expire(id)
  })

  test('a held key extends once, and Undo of an earlier extension does not take back a later one', async () => {
    const id = await silence({ matchers: { alertname: 'Twice' } })
    await using opened = await fixture.open('/silences?search=Twice')
    const { page } = opened
    await lines(page).first().focus()
    for (const key of 'eee') await page.keyboard.down(key)
    await page.keyboard.up('e')
    const undo = page.getByRole('button', { name: 'Undo' })
    const first = await undo.elementHandle()
    await page.keyboard.press('e')
    await expect.poll(() => undo.count()).toBe(2)
    await first?.click()
    await page.getByText('Nothing changed: changed again since (Twice)').waitFor()
    expect(await hoursLeft(id)).toBe(3)
    await expire(id)
  })

  test('if the server fails, the selection stays, and Undo can be repeated', async () => {
    const id = await silence({ matchers: { alertname: 'Stays' } })
    await using opened = await fixture.open('/silences?search=Stays')
    const { page } = opened
    await page.route('**/api/v2/silence/*', (route) => route.fulfill({ status: 500, json: 'disk full' }), { times: 1 })
    await page.getByRole('checkbox').check()
    await page.getByRole('button', { name: 'Expire 1' }).click()
    await page.getByText(/disk full.*\(Stays\)/).waitFor()
    await page.getByRole('button', { name: 'Expire 1' }).click()
    await expect.poll(async () => (await read(id)).status.state).toBe('expired')
    const isPost = (route: Route) => route.request().method() === 'POST'
    await page.route('**/api/v2/silences', (route) => (isPost(route) ? route.abort() : route.continue()))
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Undo failed.').waitFor()
    await page.unroute('**/api/v2/silences')
    await page.getByRole('button', { name: 'Try again' }).press('Enter')
    await page.getByText('Undone: Stays').waitFor()
    await expire((await lines(page).first().getAttribute('data-silence')) ?? '')
  })

  test('Undo leaves a silence alone that a colleague has changed since', async () => {
    const id = await silence({ matchers: { alertname: 'Shared' } })
    await using opened = await fixture.open('/silences?search=Shared')
    const { page } = opened
    await lines(page).first().press('e')
    await page.getByRole('button', { name: 'Undo' }).hover()
    await fixture.router.post('/api/v2/silences', { ...(await read(id)), comment: 'theirs' })
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByText('Nothing changed: changed by someone else (Shared)').waitFor()
    expect([(await read(id)).comment, await hoursLeft(id)]).toEqual(['theirs', 2])
    await expire(id)
  })

  test('never revives a silence that someone else has expired', async () => {
    const id = await silence({ matchers: { alertname: 'Race' } })
    await using opened = await fixture.open('/silences?search=Race')
    const { page } = opened
    await lines(page).first().waitFor()
    let isSent = false
    page.on('request', (request) => (isSent ||= request.method() === 'POST'))
    await page.route('**/api/tocsin/v1/live', (route) => route.abort())
    await page.route('**/api/v2/silences', (route) =>
      route.request().method() === 'GET' && !isSent ? route.abort() : route.continue(),
    )
    await expire(id)
    await page.getByRole('button', { name: 'Extend alertname="Race"' }).click()
    await page.getByRole('menuitem', { name: 'by 1 h' }).click()
    await page.getByText('Nothing changed: already expired').waitFor()
    expect((await read(id)).status.state).toBe('expired')
  })

  test('explains a failure while the server is unreachable', async () => {
    const id = await silence({ matchers: { alertname: 'Away' } })
    await using opened = await fixture.open('/silences?search=Away')
    const { page } = opened
    await lines(page).first().waitFor()
    // The messages are loaded later, together with the help.
    await page.keyboard.press('?')
    await page.getByRole('dialog').press('Escape')
    await page.context().setOffline(true)
    await page.getByRole('button', { name: 'Expire alertname="Away"' }).click()
    await page.getByRole('alert').getByText('The connection to the server failed').waitFor()
    await page.getByText('Server unreachable since').waitFor()
    expect(await lines(page).count()).toBe(1)
    await page.context().setOffline(false)
    // The page may have reconnected on its own, and the button is then gone.
    await page.getByRole('button', { name: 'Retry now' }).evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click())
    await page.getByText('Server unreachable since').waitFor({ state: 'detached' })
    await expire(id)
  })
})

describe('accessibility', () => {
  test.each([
    ['light', { width: 1280, height: 800 }],
    ['dark', { width: 1280, height: 800 }],
    ['light', { width: 360, height: 740 }],
    ['dark', { width: 360, height: 740 }],
  ] as const)('axe reports nothing serious: %s, %j', async (colorScheme, viewport) => {
    await using opened = await fixture.open('/silences', { colorScheme, viewport })
    const { page } = opened
    await lines(page).first().click()
    await page.getByRole('button', { name: 'Copy link' }).waitFor()
    await page.getByRole('checkbox').first().check()
    expect(await seriousFaults(page)).toEqual([])
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
  })

  test('a phone has the actions in a menu', async () => {
    const id = await silence({ matchers: { alertname: 'Phone' } })
    await using opened = await fixture.open('/silences?search=Phone', {
      viewport: { width: 360, height: 740 },
      hasTouch: true,
    })
    const { page } = opened
    await page.getByRole('button', { name: 'Actions for alertname="Phone"' }).tap()
    await page.getByRole('menuitem', { name: 'Extend by 1 h' }).tap()
    await page.getByText(/^Extended until/).waitFor()
    expect(await hoursLeft(id)).toBe(2)
    await expire(id)
  })
})

test('hostile text stays text in every field', async () => {
  const hostile = [
    '<img src=x onerror=alert(1)>',
    '"><script>alert(2)</script>',
    '<svg/onload=alert(3)>',
    "';alert(4)//",
    'javascript:alert(5)',
    '{{constructor.constructor("alert(6)")()}}',
    '\u202e</style><iframe srcdoc="<script>alert(7)</script>">',
    '<a href="javascript:alert(8)">x</a> https://good.example/"onmouseover=alert(9)',
    '__proto__',
  ]
  const ids = await Promise.all(
    hostile.map((text) =>
      silence({ matchers: { [text]: text, xss: 'yes' }, creator: text, comment: text, annotations: { [text]: text } }),
    ),
  )
  await using opened = await fixture.open('/silences?search=xss')
  const { page } = opened
  await expect.poll(() => lines(page).count()).toBe(hostile.length)
  for (const line of await lines(page).all()) await line.click()
  for (const id of ids) {
    await page.goto(`${fixture.router.url}/#/silences/${id}`)
    await page.getByText('Active', { exact: true }).waitFor()
    await page.goto(`${fixture.router.url}/#/silences/${id}/edit`)
    await page.getByRole('button', { name: /^Update silence/ }).waitFor()
  }
  expect(await page.locator('main script, main iframe, main img, main [onerror], a[href^="javascript:"]').count()).toBe(
    0,
  )
  expect(opened.complaints).toEqual([])
  for (const id of ids) await expire(id)
})
