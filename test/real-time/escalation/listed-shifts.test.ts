// The shifts of the example's rotas in 2027, from `rota` and in the calendar. No test here may add an override: it
// would change these shifts whenever the test runs in that year.

import { join } from 'node:path'
import ICAL from 'ical.js'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireShift } from '../../../src/features/rotas/schema.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const configFile = join(import.meta.dirname, '../../../config/examples/on-call.yml')
const opened = new AsyncDisposableStack()
let url: string

beforeAll(async () => {
  const scratch = opened.use(await scratchDirectory())
  url = opened.use(await startRouter('tocsin', { configFile, directory: scratch.path })).url
})
afterAll(() => opened.disposeAsync())

const run = (line: string) => runCommand([...line.split(' '), `--alertmanager.url=${url}`])
const shifts = (query: string) => fetch(`${url}/api/tocsin/v1/shifts?${query}`)

test('`rota` prints the shifts of one member in a period', async () => {
  const { stdout } = await run('rota on-call-f --from=2027-01-01 --to=2027-05-28 -o json')
  expect(JSON.parse(stdout).map(({ rota, startsAt }: WireShift) => `${rota} ${startsAt}`)).toEqual([
    'primary 2027-05-24T07:00:00.000Z',
    'secondary 2027-05-17T07:00:00.000Z',
  ])
  expect(await run('rota lead')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('neither a rota nor a member'),
  })
})

test('`rota --hours` counts the parts of shifts within the period, by real hours', async () => {
  const { stdout } = await run('rota primary --hours --from=2027-03-21T08:00:00Z --to=2027-03-30T07:00:00Z -o json')
  expect(JSON.parse(stdout).map(({ receiver, hours }: Record<string, unknown>) => `${receiver} ${hours}`)).toEqual([
    'on-call-a 24',
    'on-call-b 167',
    'on-call-c 24',
  ])
})

test('`rota --hours` counts nothing before the first rotation, and says so', async () => {
  const { stdout, stderr } = await run('rota primary --hours --from=2026-11-01 --to=2027-01-05T08:00:00Z -o json')
  expect(JSON.parse(stdout)).toEqual([{ rota: 'primary', receiver: 'on-call-a', hours: 24 }])
  expect(stderr).toMatch(/^No hours are counted for primary before its first rotation begins, at 2027-01-0.*\n$/)
  expect((await run('rota primary --hours --from=2027-01-04T08:00:00Z')).stderr).toBe('')
  expect((await run('rota primary --from=2026-12-30')).stdout.match(/before the first rotation/g)).toHaveLength(1)
})

test('an independent parser reads the same year of shifts from the calendar', async () => {
  const query = 'receiver=primary&from=2027-01-04T08:00:00Z&to=2028-01-04T08:00:00Z'
  const listed = (await (await shifts(query)).json()) as WireShift[]
  const calendar = new ICAL.Component(ICAL.parse(await (await shifts(`${query}&format=ics`)).text()))
  const events = calendar.getAllSubcomponents('vevent').map((each) => new ICAL.Event(each))
  expect(
    events.map(({ summary, startDate, endDate }) => [
      summary,
      startDate.toJSDate().toISOString(),
      endDate.toJSDate().toISOString(),
    ]),
  ).toEqual(
    listed.map(({ receiver, insteadOf, startsAt, endsAt }) => [
      `primary: ${receiver}${insteadOf ? ` instead of ${insteadOf}` : ''}`,
      startsAt,
      endsAt,
    ]),
  )
  expect(listed.length).toBeGreaterThanOrEqual(53)
  expect(listed).toContainEqual(
    expect.objectContaining({ receiver: 'on-call-c', startsAt: '2027-03-29T07:00:00.000Z' }),
  )
})
