/// <reference lib="dom" />
// The silence form in Chromium, against the built server: creating, editing and recreating silences, and failures on
// the way.
// @module-tag browser

import type { Page, Route } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops }]
`

const hour = 3_600_000
let fixture: PageFixture

interface StoredSilence {
  readonly id: string
  readonly startsAt: string
  readonly endsAt: string
  readonly updatedAt: string
  readonly status: { readonly state: string }
  readonly matchers: readonly { readonly name: string; readonly value: string }[]
  readonly createdBy: string
  readonly comment: string
  readonly annotations?: Readonly<Record<string, string>>
}

const all = async (): Promise<readonly StoredSilence[]> =>
  (await fixture.router.get('/api/v2/silences?expired=false')) as readonly StoredSilence[]
const read = async (id: string): Promise<StoredSilence> =>
  (await fixture.router.get(`/api/v2/silence/${id}`)) as StoredSilence
const expire = (id: string) => fetch(`${fixture.router.url}/api/v2/silence/${id}`, { method: 'DELETE' })
const button = (page: Page) => page.locator('button[type=submit]')
const preview = (page: Page) => page.getByRole('region', { name: 'Preview' })
const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

async function post(fields: object): Promise<string> {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'alertname', value: 'Disk', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 2 * hour).toISOString(),
    createdBy: 'ann',
    comment: 'disks',
    ...fields,
  })
  return ((await response.json()) as { silenceID: string }).silenceID
}

async function fillCreatorAndComment(page: Page): Promise<void> {
  await page.getByLabel('Creator').fill('Ann Ruiz')
  await page.getByLabel('Comment').fill('new disks')
}

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  await fixture.fire(
    ...Array.from({ length: 6 }, (_, index) => ({
      labels: { alertname: 'Disk', instance: `db-${index}`, severity: index < 2 ? 'critical' : 'warning' },
    })),
    ...Array.from({ length: 12 }, (_, index) => ({ labels: { alertname: 'Lag', instance: `db-${index}` } })),
  )
})

beforeEach(async () => {
  for (const { id } of await all()) await expire(id)
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

describe('a new silence', () => {
  test('preview, button and URL follow the matchers; saving goes back and can be undone', async () => {
    await using opened = await fixture.open('/silences?order=newest')
    const { page } = opened
    await page.getByRole('link', { name: 'New silence' }).click()
    const field = page.getByRole('combobox', { name: 'Matchers' })
    await field.click()
    await field.pressSequentially('alertn')
    await page
      .getByRole('option', { name: /alertname/ })
      .first()
      .click()
    await page.getByRole('option', { name: /^=\s+is\b/ }).click()
    await page.getByRole('option', { name: /^Disk/ }).click()
    await preview(page).getByText('Silences 6 of 18 firing alerts, 2 of them critical.').waitFor()
    expect(await preview(page).locator('summary').innerText()).toMatch(/^Disk\s.*\s6 alerts$/)
    await expect.poll(() => hash(page)).toBe('#/silences/new?filter={alertname="Disk"}')
    await page.getByText('4 h', { exact: true }).click()
    await fillCreatorAndComment(page)
    expect(await button(page).innerText()).toBe('Silence 6 alerts for 4 h')
    await button(page).click()
    await page.getByText('Silenced 6 alerts for 4 h').waitFor()
    expect(hash(page)).toBe('#/silences?order=newest')
    const [made] = await all()
    expect(made).toMatchObject({ createdBy: 'Ann Ruiz', comment: 'new disks', status: { state: 'active' } })
    expect(Math.round((Date.parse(made?.endsAt ?? '') - Date.now()) / 60_000)).toBe(240)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(all).toEqual([])
    await page.goto(`${fixture.router.url}/#/silences/new`)
    expect(await page.getByLabel('Creator').inputValue()).toBe('Ann Ruiz')
    expect(opened.complaints).toEqual([])
  })

  test.each([
    ['{alertname=~".+"}', /Silences all 18 firing alerts/, /every alert/],
    ['{alertname="Lag"}', /Silences 12 of 18 firing alerts/, /67 % of all firing alerts/],
    ['{alertname="Dsik"}', /No firing alerts match/, /Check the spelling of alertname="Dsik"/],
  ])('warns about %s', async (filter, sentence, warning) => {
    await using opened = await fixture.open(`/silences/new?filter=${filter}`)
    await preview(opened.page).getByText(sentence).waitFor()
    await preview(opened.page).getByText(warning).waitFor()
  })

  test.each([
    '?filter=%7Balertname%3D%22Disk%22%2Cinstance%3D~%22db-%5B01%5D%22%7D',
    '?filter={alertname="Disk",instance=~"db-[01]"}',
  ])('understands links of Alertmanager’s templates: %s', async (search) => {
    await using opened = await fixture.open(`/silences/new${search}`)
    await preview(opened.page).getByText('Silences 2 of 18 firing alerts, all of them critical.').waitFor()
  })

  test('skips an "and" that is typed after a finished matcher', async () => {
    await using opened = await fixture.open('/silences/new')
    const { page } = opened
    const field = page.getByRole('combobox', { name: 'Matchers' })
    for (const text of ['alertname=Disk', 'and severity=critical']) {
      await field.pressSequentially(text)
      await field.press('Enter')
    }
    await preview(page).getByText('Silences 2 of 18 firing alerts, all of them critical.').waitFor()
  })

  test('reports missing fields', async () => {
    await using opened = await fixture.open('/silences/new')
    const { page } = opened
    await button(page).click()
    await page.getByText('Enter at least one matcher').waitFor()
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance=~"("')
    await page.getByLabel('Creator').fill('Ann')
    await page.getByText('Fix or remove the invalid matcher').waitFor()
    await page.getByLabel('Comment').fill('x')
    await button(page).click()
    expect(await all()).toEqual([])
    expect(await seriousFaults(page)).toEqual([])
  })

  test.each(['a click', 'Control+Enter'])('%s also adds a matcher that was typed without Enter', async (way) => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}')
    const { page } = opened
    await fillCreatorAndComment(page)
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance="db-3"')
    await (way === 'a click' ? button(page).click() : page.keyboard.press(way))
    await page.getByText('Silenced 1 alert for 1 h').waitFor()
    expect((await all())[0]?.matchers).toHaveLength(2)
    await page.waitForURL(/#\/silences\/[0-9a-f-]{36}$/)
  })

  test('a custom end, and a later start', async () => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}', { timezoneId: 'UTC' })
    const { page } = opened
    await fillCreatorAndComment(page)
    const start = new Date(Date.now() + 26 * hour).toISOString().slice(0, 16)
    const end = new Date(Date.now() + 28 * hour).toISOString().slice(0, 16)
    await page.getByText('Later', { exact: true }).click()
    await page.getByLabel('Start time').fill(start)
    await page.getByText('Custom end').click()
    await page.getByLabel(/^End/).fill('2020-01-01T00:00')
    await button(page).click()
    await page.getByText('The end is in the past.').waitFor()
    await page.getByLabel(/^End/).fill(end)
    expect(await button(page).innerText()).toBe('Plan silence: 6 alerts for 2 h')
    await page.getByText(new RegExp(`^\\w{3} \\d.* ${start.slice(11)} to .*${end.slice(11)}, for 2 h\\.$`)).waitFor()
    await button(page).click()
    await expect.poll(async () => (await all()).length).toBe(1)
    expect((await all())[0]).toMatchObject({
      status: { state: 'pending' },
      startsAt: `${start}:00.000Z`,
      endsAt: `${end}:00.000Z`,
    })
  })

  test('after a start in the past, the toast has the length that was stored', async () => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}', { timezoneId: 'UTC' })
    const { page } = opened
    await fillCreatorAndComment(page)
    await page.getByText('4 h', { exact: true }).click()
    await page.getByText('Later', { exact: true }).click()
    await page.getByLabel('Start time').fill(new Date(Date.now() - 1.5 * hour).toISOString().slice(0, 16))
    await button(page).click()
    await page.getByText(/^Silenced 6 alerts for 2 h (29|30) m: Disk$/).waitFor()
  })

  test('Repeat… keeps the annotations and options', async () => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}')
    const { page } = opened
    await page.getByText('Expiry and reminders').click()
    await page.getByLabel('Expire when no alert has matched for').selectOption('15m')
    await page.getByRole('button', { name: 'Add annotation' }).click()
    await page.getByLabel('Annotation 1: name').fill('ticket')
    await page.getByLabel('Annotation 1: value').fill('a=b&c %20')
    await page.getByRole('link', { name: 'Repeat…' }).click()
    await page.getByRole('heading', { name: 'New schedule' }).waitFor()
    expect(await page.getByLabel('Annotation 1: value').inputValue()).toBe('a=b&c %20')
    expect(await page.getByLabel('Expire when no alert has matched for').inputValue()).toBe('15m')
  })

  test('Enter in the matcher input does not submit the form', async () => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}')
    const { page } = opened
    await fillCreatorAndComment(page)
    const field = page.getByRole('combobox', { name: 'Matchers' })
    await field.click()
    await field.press('Escape')
    await field.press('Enter')
    await page.getByLabel('Creator').press('Enter')
    await page.getByText('Silenced 6 alerts').waitFor()
    expect(await all()).toHaveLength(1)
  })
})

describe('an existing silence', () => {
  test('keeps its ID when comment and annotations change, and can be restored', async () => {
    const id = await post({ annotations: { ticket: 'OPS-1' } })
    const before = await read(id)
    await using opened = await fixture.open('/silences')
    const { page } = opened
    await page.getByRole('link', { name: 'Edit alertname="Disk"' }).click()
    expect(await page.getByLabel('Annotation 1: value').inputValue()).toBe('OPS-1')
    await page.getByLabel('Annotation 1: value').fill('OPS-2')
    await page.getByRole('button', { name: 'Add annotation' }).click()
    await page.getByLabel('Annotation 2: name').fill('note')
    await page.getByLabel('Annotation 2: value').fill('<b>x</b>')
    await page.getByLabel('Comment').fill('more disks')
    await button(page).click()
    await page.getByText(/^Silence updated: 6 alerts until/).waitFor()
    expect(hash(page)).toBe('#/silences')
    expect(await read(id)).toMatchObject({
      comment: 'more disks',
      endsAt: before.endsAt,
      annotations: { ticket: 'OPS-2', note: '<b>x</b>' },
    })
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(async () => (await read(id)).comment).toBe('disks')
    expect((await read(id)).annotations).toEqual({ ticket: 'OPS-1' })
  })

  test('is replaced when its matchers change, and can be restored', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance="db-1"')
    await page.getByRole('combobox', { name: 'Matchers' }).press('Enter')
    await preview(page).getByText('Silences 1 of 18').waitFor()
    await button(page).click()
    await page.getByText(/^Silence updated: 1 alert until/).waitFor()
    expect((await read(id)).status.state).toBe('expired')
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(async () => (await all())[0]?.matchers.length).toBe(1)
    expect(await all()).toHaveLength(1)
  })

  test('recreates a silence that was expired at once, with its planned length', async () => {
    const id = await post({ endsAt: new Date(Date.now() + 3 * hour).toISOString() })
    await expire(id)
    await using opened = await fixture.open('/silences?state=expired')
    const { page } = opened
    await page
      .locator(`[data-silence="${id}"]`)
      .locator('..')
      .getByRole('link', { name: /Recreate/ })
      .click()
    await page.getByRole('heading', { name: 'Recreate silence' }).waitFor()
    await page.getByLabel('Creator').fill('ada')
    await button(page).click()
    await page.getByText('Silenced 6 alerts for 3 h').waitFor()
    expect(await all()).toMatchObject([{ comment: 'disks', status: { state: 'active' } }])
    expect((await read(id)).status.state).toBe('expired')
  })

  test('on a phone, a double click shows a colleague’s change beside the button, and saving keeps it', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`, { viewport: { width: 375, height: 667 } })
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    const endsAt = new Date(Date.now() + 5 * hour).toISOString()
    await post({ ...(await read(id)), endsAt })
    await button(page).click()
    const note = page.locator('[data-submit-bar]').getByText(/^Not saved. This silence was changed meanwhile. End: /)
    await note.waitFor()
    const box = await note.boundingBox()
    expect(box && box.y >= 0 && box.y + box.height <= 667).toBe(true)
    await button(page).dispatchEvent('click', { detail: 2 })
    expect(await note.isVisible()).toBe(true)
    expect((await read(id)).comment).toBe('disks')
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect(await all()).toMatchObject([{ id, comment: 'mine', endsAt }])
  })

  test('never overwrites a change that the person has not seen', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    await post({ ...(await read(id)), comment: 'theirs' })
    await button(page).click()
    const note = page.getByText(/Saving overwrites someone else’s change: Comment\..* Comment: “theirs”/)
    await note.waitFor()
    await page.reload()
    await note.waitFor()
    expect(await page.getByLabel('Comment').inputValue()).toBe('mine')
    expect((await read(id)).comment).toBe('theirs')
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect((await read(id)).comment).toBe('mine')
  })

  test('a double tap does not confirm what the first tap has stopped for', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`, { hasTouch: true })
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    await post({ ...(await read(id)), comment: 'theirs' })
    await button(page).click()
    await page.getByText('Not saved.').waitFor()
    await page.keyboard.press('Shift')
    // Both presses are made in one task, so that they are quick on a busy machine too.
    const isAccepted = await button(page).evaluate((element) => {
      const tap = { bubbles: true, cancelable: true, pointerType: 'touch' }
      return [1, 2].map(() => element.dispatchEvent(new PointerEvent('pointerdown', tap)))
    })
    expect(isAccepted).toEqual([true, false])
  })

  test('input during a refused save is kept', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    await post({ ...(await read(id)), comment: 'theirs' })
    const sent = Promise.withResolvers<Route>()
    await page.route('**/api/v2/silences', sent.resolve, { times: 1 })
    await button(page).click()
    const route = await sent.promise
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance="db-1"')
    await page.getByLabel('Comment').focus()
    await route.continue()
    await page.getByText('Not saved.').waitFor()
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect((await all())[0]?.matchers.map(({ value }) => value)).toContain('db-1')
  })

  test('recreating a colleague’s silence that has expired meanwhile keeps the user’s name', async () => {
    const id = await post({ createdBy: 'bob' })
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.evaluate(() => localStorage.setItem('tocsin-creator', 'ann'))
    await page.reload()
    await page.getByLabel('Comment').fill('still needed')
    await expire(id)
    await button(page).click()
    await page.getByText('This silence expired at').waitFor()
    await button(page).click()
    await page.getByText(/^Silenced 6 alerts/).waitFor()
    expect(await all()).toMatchObject([{ createdBy: 'ann' }])
    expect(await page.evaluate(() => localStorage.getItem('tocsin-creator'))).toBe('ann')
  })

  test('a reload keeps the input, and takes over a colleague’s change', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    const endsAt = new Date(Date.now() + 5 * hour).toISOString()
    await post({ ...(await read(id)), endsAt })
    await page.reload()
    expect(await page.getByLabel('Comment').inputValue()).toBe('mine')
    await page.getByText('This silence was changed meanwhile. End: ').waitFor()
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect(await all()).toMatchObject([{ id, comment: 'mine', endsAt }])
  })

  test('creates a new silence when the edited one has expired', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByLabel('Comment').fill('still needed')
    await expire(id)
    await button(page).click()
    await page.getByText('This silence expired at').waitFor()
    expect(await all()).toEqual([])
    await page.getByLabel('Creator').fill('ada')
    await button(page).click()
    await page.getByText(/^Silenced 6 alerts/).waitFor()
    expect(await all()).toMatchObject([{ comment: 'still needed' }])
  })

  test('continues with the replacement of the edited silence, and keeps its matchers', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByLabel('Comment').fill('mine')
    const matchers = [{ name: 'instance', value: 'db-1|db-2', isRegex: true, isEqual: true }]
    const other = await post({ ...(await read(id)), matchers })
    await button(page).click()
    await page.getByText(/changed meanwhile. Matchers: .*db-2/).waitFor()
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect(await all()).toMatchObject([{ id: other, comment: 'mine', matchers }])
  })

  test('a second submit after a lost response blames no one, also with more input', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}/edit`)
    const { page } = opened
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance="db-1"')
    await page.getByLabel('Comment').fill('first')
    await page.route('**/api/v2/silences', (route) => route.fetch().then(() => route.abort()), { times: 1 })
    await button(page).click()
    await page.getByText('The connection to the server failed').waitFor()
    await page.getByLabel('Comment').fill('second')
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    expect(await all()).toMatchObject([{ comment: 'second' }])
  })

  test('Recreate keeps the times of a cancelled planned silence, and leads to the new silence', async () => {
    const at = (hours: number): string => new Date((Math.ceil(Date.now() / hour) + hours) * hour).toISOString()
    const times = { startsAt: at(24), endsAt: at(26) }
    const id = await post(times)
    await expire(id)
    await using opened = await fixture.open(`/silences/${id}`)
    const { page } = opened
    await page.getByRole('link', { name: 'Recreate' }).click()
    await page.getByLabel('Creator').fill('ada')
    await button(page).click()
    await expect.poll(all).toMatchObject([times])
    await expect.poll(() => hash(page)).toBe(`#/silences/${(await all())[0]?.id}`)
  })

  test('an edit of the matchers leads from the page of the silence to that of its replacement', async () => {
    const id = await post({})
    await using opened = await fixture.open(`/silences/${id}`)
    const { page } = opened
    await page.getByRole('link', { name: 'Edit', exact: true }).click()
    await page.getByRole('combobox', { name: 'Matchers' }).fill('instance="db-1"')
    await button(page).click()
    await page.getByText(/^Silence updated/).waitFor()
    await expect.poll(() => hash(page)).toBe(`#/silences/${(await all())[0]?.id}`)
  })

  test('that does not exist', async () => {
    await using opened = await fixture.open('/silences/00000000-0000-0000-0000-000000000000/edit')
    await opened.page.getByRole('heading', { name: 'Silence not found' }).waitFor()
  })
})

describe('failures', () => {
  test.each([
    [{ status: 401, body: '' }, /Your session has expired.*Open a new tab to sign in.*Your input has been kept/],
    [{ status: 500, body: '"disk full"' }, /The server could not store the change: disk full/],
    [
      { status: 400, body: '"invalid silence: too large"' },
      /The server rejected the change: invalid silence: too large/,
    ],
    [{ status: 200, body: '<html>Sign in</html>', contentType: 'text/html' }, /Your session has expired/],
    ['abort', /The connection to the server failed. Try again: nothing will be saved twice/],
  ] as const)('%j: explains the failure and keeps the input', async (answer, words) => {
    await using opened = await fixture.open('/silences/new?filter={alertname="Disk"}')
    const { page } = opened
    await fillCreatorAndComment(page)
    await page.route('**/api/v2/silences', (route) => {
      if (route.request().method() !== 'POST') return route.continue()
      return answer === 'abort' ? route.abort() : route.fulfill(answer)
    })
    await button(page).click()
    await page.getByText(words).waitFor()
    expect(await page.getByLabel('Comment').inputValue()).toBe('new disks')
    expect(await all()).toEqual([])
    await page.unroute('**/api/v2/silences')
    await button(page).click()
    await page.getByText('Silenced 6 alerts for 1 h').waitFor()
    expect(await all()).toHaveLength(1)
  })
})

test.each([
  ['light', { width: 1280, height: 800 }],
  ['dark', { width: 1280, height: 800 }],
  ['light', { width: 360, height: 740 }],
] as const)('axe reports nothing serious: %s, %j', async (colorScheme, viewport) => {
  await using opened = await fixture.open('/silences/new?filter={alertname="Lag"}', { colorScheme, viewport })
  const { page } = opened
  await preview(page).getByText('Silences 12 of 18').waitFor()
  await page.getByRole('button', { name: 'Add annotation' }).click()
  await page.getByText('Custom end').click()
  // axe finds a field too small that happens to be scrolled halfway behind the bar with the submit button.
  await page.setViewportSize({ ...viewport, height: 1600 })
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
})
