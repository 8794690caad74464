/// <reference lib="dom" />
// The example's rotas on a real server: the tab On call on a phone, and the commands for overrides.
// @module-tag browser

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { WireShift } from '../../src/features/rotas/schema.ts'
import { day } from '../../src/model/time/instant.ts'
import { bearer, clientOf, tokenOf } from '../support/identity/secured-server.ts'
import { teamAccess } from '../support/identity/team-server.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { runCommand } from '../support/run-command.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const configuration = readFileSync(new URL('../../config/examples/on-call.yml', import.meta.url), 'utf8')
let fixture: PageFixture
let url: string
beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  url = fixture.router.url
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

const run = (line: string) => runCommand([...line.split(' '), `--alertmanager.url=${url}`])
const shifts = (query: string) => fetch(`${url}/api/tocsin/v1/shifts?${query}`)
const onCall = async (rota: string) =>
  ((await (await shifts(`receiver=${rota}`)).json()) as WireShift[])[0]?.receiver ?? ''

test('three taps on a phone take over a shift, and one more gives it back', async () => {
  const first = await onCall('primary')
  const next = await onCall('secondary')
  await using opened = await fixture.open('/alerts', {
    viewport: { width: 360, height: 640 },
    isMobile: true,
    hasTouch: true,
  })
  const { page } = opened
  await page.getByRole('link', { name: 'On call' }).tap()
  const primary = page.getByRole('region', { name: 'primary' })
  await primary.getByRole('button', { name: 'Take over' }).tap()
  const dialog = page.getByRole('dialog')
  await dialog.getByText(next, { exact: true }).tap()
  expect(await accessibilityFaults(page)).toEqual([])
  await dialog.getByRole('button', { name: 'Take over' }).tap()

  await primary.getByText(`instead of ${first}`).first().waitFor()
  expect(await onCall('primary')).toBe(next)
  expect([first, next]).not.toContain(await onCall('secondary'))
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  expect(await accessibilityFaults(page)).toEqual([])

  await page.getByRole('region', { name: 'Overrides' }).getByRole('button', { name: 'Remove' }).tap()
  await expect.poll(() => onCall('primary')).toBe(first)
  expect(opened.complaints).toEqual([])
})

test('a swap gives the next shift in return, and can be undone as a whole', async () => {
  const coming = async () => ((await (await shifts('receiver=primary')).json()) as WireShift[]).slice(0, 3)
  const names = async () => (await coming()).map(({ receiver }) => receiver)
  const [first = '', second = '', third] = await names()
  await using opened = await fixture.open('/on-call', { viewport: { width: 360, height: 640 } })
  const { page } = opened
  await page.getByRole('region', { name: 'primary' }).getByRole('button', { name: 'Take over' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText(second, { exact: true }).click()
  await dialog.getByRole('checkbox', { name: `Swap: ${first} takes the next shift of ${second}` }).check()
  await dialog.getByText(`This puts ${third} on call for secondary.`).waitFor()
  await dialog.getByLabel('Note').fill('Conference')
  await dialog.getByRole('button', { name: 'Take over' }).click()
  await expect.poll(() => page.getByText('Conference').count()).toBe(2)
  expect(await names()).toEqual([second, first, third])

  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(names).toEqual([first, second, third])
  expect(opened.complaints).toEqual([])
})

test('replacing a replacement takes that member off every rota', async () => {
  const first = await onCall('primary')
  const next = await onCall('secondary')
  await run(`override add ${first} --by=${next} --duration=1h`)
  onTestFinished(
    async () => void (await run(`override remove ${(await run('override -q')).stdout.trim().replaceAll('\n', ' ')}`)),
  )
  const third = await onCall('secondary')
  await using opened = await fixture.open('/on-call')
  const { page } = opened
  await page.getByRole('region', { name: 'primary' }).getByRole('button', { name: 'Take over' }).click()
  await page.getByRole('dialog').getByText(third, { exact: true }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Take over' }).click()
  await expect.poll(() => onCall('primary')).toBe(third)
  expect([first, next, third]).not.toContain(await onCall('secondary'))
})

test('an override says which rotas it changes', async () => {
  const add = async (member: string) =>
    (await run(`override add ${member} --by=on-call-f --start=2098-01-07T12:00:00Z --duration=1h`)).stdout
  const listed = (await (await shifts('from=2098-01-07T12:00:00Z&to=2098-01-07T13:00:00Z')).json()) as WireShift[]
  const busy = listed.map(({ receiver }) => receiver)
  const free = ['on-call-a', 'on-call-c', 'on-call-d'].find((name) => !busy.includes(name)) ?? ''
  expect(await add(free)).toContain(`no effect: ${free} has no shift in this period`)
  expect(await add(busy.find((name) => name !== 'on-call-f') ?? '')).toMatch(/ (primary|secondary)/)
  await run(`override remove ${(await run('override -q')).stdout.trim().replaceAll('\n', ' ')}`)
})

test('the commands add, list and remove an override, which the history shows', async () => {
  const first = await onCall('primary')
  const next = await onCall('secondary')
  expect(await run(`override add ${first} --by=lead --duration=15h`)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('shares no rota'),
  })
  expect(await run(`override add ${first} --by=${next} --duration=15h --author=${next} -c Flu`)).toMatchObject({
    code: 0,
  })
  expect((await run(`override add ${next} --by=${first} --duration=1h`)).stderr).toContain('circle')
  expect((await run('rota primary')).stdout).toMatch(new RegExp(`primary +${next} .* now, instead of ${first}`))
  expect(await run(`override remove ${(await run('override query -q')).stdout.trim()}`)).toMatchObject({ code: 0 })
  expect(await onCall('primary')).toBe(first)
  await expect
    .poll(async () => (await run('history --search=flu')).stdout, { timeout: 10_000 })
    .toMatch(new RegExp(`${next} assigned ${next} to cover for ${first} .*: Flu`))
})

test('an override of seven days ends at the same local time, also if the clocks change', async () => {
  vi.stubEnv('TZ', 'Europe/Berlin')
  onTestFinished(() => void vi.unstubAllEnvs())
  const { stdout } = await run('override add on-call-c --by=on-call-d --start=2099-03-23T09:00 --duration=7d -o json')
  expect(JSON.parse(stdout)).toMatchObject({ startsAt: '2099-03-23T08:00:00.000Z', endsAt: '2099-03-30T07:00:00.000Z' })
})

test('a shift cannot be taken over until a deleted end is entered again', async () => {
  await using opened = await fixture.open('/on-call', { viewport: { width: 375, height: 667 } })
  const { page } = opened
  await page.getByRole('region', { name: 'primary' }).getByRole('button', { name: 'Take over' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText(await onCall('secondary'), { exact: true }).click()
  const end = dialog.getByLabel('End')
  const text = await end.inputValue()
  await end.fill('')
  const submit = dialog.getByRole('button', { name: 'Take over' })
  expect(await submit.isDisabled()).toBe(true)
  await dialog.getByText('Enter a date and a time.').waitFor()
  await end.fill(text)
  expect(await submit.isEnabled()).toBe(true)
})

test('taking over your own covered shift ends each cover that the dialog lists, and no other', async () => {
  const inDays = (days: number) => new Date(Date.now() + days * day).toISOString()
  const rotations = [{ from: inDays(-1).slice(0, 16).replace('T', ' '), every: '7d', receivers: ['ann', 'bob'] }]
  const members = ['ann', 'bob'].map((name) => ({ name, webhook_configs: [{ url: 'http://127.0.0.1:1' }] }))
  const receivers = [{ name: 'duty', rota: { rotations } }, ...members]
  await using pair = await pageFixture({ configuration: JSON.stringify({ route: { receiver: 'duty' }, receivers }) })
  const run = (line: string) => runCommand([...line.split(' '), `--alertmanager.url=${pair.router.url}`])
  const cover = (period: string) => run(`override add ann --by=bob ${period}`)
  await cover('--duration=1d')
  await cover('--duration=10d')
  await cover(`--start=${inDays(13)} --duration=1d --comment=Dentist`)
  expect((await cover('--duration=2d')).stderr).toContain('Nothing was changed')
  await using opened = await pair.open('/on-call', { viewport: { width: 360, height: 640 } })
  const { page } = opened
  await page.getByRole('button', { name: 'Take over' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('ann', { exact: true }).click()
  await dialog.getByText('It also ends for its time outside this shift.').waitFor()
  expect(await dialog.getByRole('listitem').count()).toBe(2)
  expect(await accessibilityFaults(page)).toEqual([])
  await dialog.getByRole('button', { name: 'Take over' }).dblclick()
  await page.getByText('Ended the cover for ann.').waitFor()
  expect(JSON.parse((await run('override query -o json')).stdout)).toMatchObject([{ comment: 'Dentist' }])
  const listed: WireShift[] = JSON.parse((await run(`rota --from=${inDays(-0.5)} --to=${inDays(1)} -o json`)).stdout)
  expect(listed.map(({ receiver }) => receiver)).toEqual(['ann', 'bob', 'ann'])
  expect(opened.complaints).toEqual([])
})

test('a dialog offers no swap for a shift that a third member would get, and does not undo the cover of a colleague', async () => {
  const [own, later, third] = (await (await shifts('receiver=secondary')).json()) as WireShift[]
  await using opened = await fixture.open('/on-call')
  const { page } = opened
  await page.getByRole('region', { name: 'secondary' }).getByRole('button', { name: 'Take over' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText(later?.receiver ?? '', { exact: true }).click()
  await dialog.getByText(`the next shift of ${later?.receiver} would go to ${third?.receiver}.`).waitFor()
  expect(await dialog.getByRole('checkbox').count()).toBe(0)

  const { stdout } = await run(`override add ${own?.receiver} --by=${later?.receiver} --end=${own?.endsAt} -o json`)
  onTestFinished(async () => void (await run(`override remove ${JSON.parse(stdout).id}`)))
  await dialog.getByRole('button', { name: 'Take over' }).click()
  await page.getByText('Nothing was changed').waitFor()
  expect(await page.getByRole('button', { name: 'Undo' }).count()).toBe(0)
})

test('a dialog does not say that a cover puts someone on call in hours that have passed', async () => {
  const from = new Date(Date.now() - day).toISOString().slice(0, 16).replace('T', ' ')
  const names = ['ann', 'bob', 'cat', 'dan']
  const receivers = [
    { name: 'duty', rota: { rotations: [{ from, every: '7d', receivers: names }] } },
    { name: 'backup', rota: { next_in: 'duty' } },
    ...names.map((name) => ({ name, webhook_configs: [{ url: 'http://127.0.0.1:1' }] })),
  ]
  await using team = await pageFixture({ configuration: JSON.stringify({ route: { receiver: 'duty' }, receivers }) })
  const run = (line: string) => runCommand([...line.split(' '), `--alertmanager.url=${team.router.url}`])
  // While this was in force, dan would have been the backup.
  const { stdout } = await run('override add cat --by=dan --duration=1d -o json')
  await run(`override remove ${JSON.parse(stdout).id}`)
  const { page } = await team.open('/on-call')
  await page.getByRole('region', { name: 'duty' }).getByRole('button', { name: 'Take over' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('bob', { exact: true }).click()
  await expect.poll(() => dialog.getByText('This puts').allInnerTexts()).toEqual(['This puts cat on call for backup.'])
})

test("a team covers and takes back its own shifts, and leaves another team's alone", async () => {
  const from = new Date(Date.now() - day).toISOString().slice(0, 16).replace('T', ' ')
  const teams = { db: ['ann', 'bob'], web: ['ann', 'cat'] }
  const routes = Object.keys(teams).map((name) => ({ matchers: [`team="${name}"`], receiver: name }))
  const receivers = [
    ...Object.entries(teams).map(([name, receivers]) => ({
      name,
      rota: { rotations: [{ from, every: '7d', receivers }] },
    })),
    ...['ann', 'bob', 'cat'].map((name) => ({ name, webhook_configs: [{ url: 'http://127.0.0.1:1' }] })),
  ]
  await using scratch = await scratchDirectory()
  const roles = teamAccess({ db: [['team="db"']], web: [['team="web"']] })
  const access = await scratch.write('web.yml', JSON.stringify({ ...roles, basic_auth_excluded_paths: ['/-/ready'] }))
  await using server = await pageFixture({
    configuration: JSON.stringify({ route: { receiver: 'ann', routes }, receivers }),
    flags: [`--web.config.file=${access}`],
  })
  const { page } = await server.open('/on-call', { extraHTTPHeaders: bearer(tokenOf('db')) })
  const dialog = page.getByRole('dialog')
  const choose = async (member: string) => {
    // This fails if the other rota has such a button too.
    await page.getByRole('button', { name: 'Take over' }).click()
    await dialog.getByText(member, { exact: true }).click()
  }
  await choose('bob')
  await dialog.getByText('ann stays on call for web').waitFor()
  expect(await dialog.getByText('cat', { exact: true }).count()).toBe(0)
  await dialog.getByRole('button', { name: 'Take over' }).click()
  await page.getByText('It does not apply in web').waitFor()

  const cover = { receiver: 'ann', by: 'cat', endsAt: new Date(Date.now() + day) }
  await clientOf(server.router.url).send('POST /api/tocsin/v1/overrides', bearer(tokenOf('web')), cover)
  await page.getByText('entered by web').waitFor()
  await choose('ann')
  await dialog.getByRole('button', { name: 'Take over' }).click()
  const overrides = page.getByRole('region', { name: 'Overrides' })
  await expect.poll(() => overrides.getByRole('listitem').allInnerTexts()).toEqual([expect.stringContaining('by web')])
  expect(await overrides.getByRole('button').count()).toBe(0)
})
