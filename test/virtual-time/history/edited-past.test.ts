// An edit of the configuration does not change the report, the hours on call or an override unnoticed.

import { expect, test } from 'vitest'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const members = ['ana', 'bo', 'cy', 'di'].map((name) => webhook(name))

async function pagesOf(server: Server) {
  const { receivers }: WireReport = await server.call('GET', '/api/tocsin/v1/report?replays=0')
  return Object.fromEntries(receivers.map(({ receiver, pages, escalatedPages }) => [receiver, [pages, escalatedPages]]))
}

test.each([
  ['are swapped', {}, ['cy', 'bo'], { ana: [1, 1], bo: [1, 1], cy: [1, 0] }],
  ['are removed, after the first one was down', { down: 'bo' }, [], { ana: [1, 1], bo: [1, 0], cy: [1, 0] }],
])('the report keeps the order of steps that %s', async (_, { down }: { down?: string }, later, expected) => {
  const config = (steps: string[]) => ({
    route: { receiver: 'ana', escalate: steps.map((receiver, index) => ({ receiver, after: `${10 * (index + 1)}m` })) },
    receivers: members,
  })
  const script: Script = { http: (url) => (url.endsWith(`/${down}`) ? { status: 503 } : undefined) }
  await using server = await withScriptedServices(config(['bo', 'cy']), script)
  await server.fire('AlertDisk')
  await server.until(1300)
  delete script.http
  await server.until(1800)
  await server.resolve('AlertDisk')
  await server.until(2400)
  await server.reload(config(later))
  expect(await pagesOf(server)).toEqual(expected)
})

test('a reminder after a short gap does not become a page when group_interval is shortened', async () => {
  const config = (interval: string) => ({
    route: { receiver: 'ana', group_interval: interval, repeat_interval: '1h' },
    receivers: members,
  })
  await using server = await withScriptedServices(config('30m'), {})
  await server.fire('AlertDisk')
  await server.until(100)
  await server.resolve('AlertDisk')
  await server.until(1000)
  await server.fire('AlertDisk')
  await server.until(6000)
  expect(server.accepted).toHaveLength(2)
  await server.reload(config('1m'))
  expect(await pagesOf(server)).toEqual({ ana: [1, 0] })
})

/** The server starts on Monday, 5 January 2026, at 12:00. It is then cy's week. */
const withRota = (receivers: string[], ...later: object[]) => ({
  route: { receiver: 'primary' },
  receivers: [
    { name: 'primary', rota: { rotations: [{ from: '2025-12-01 09:00', every: '7d', receivers }, ...later] } },
    { name: 'secondary', rota: { next_in: 'primary' } },
    ...members,
  ],
})
const three = withRota(['ana', 'bo', 'cy'])
const four = withRota(['ana', 'bo', 'cy', 'di'])
const advice = `{ from: '2026-01-12 09:00', every: 1w, receivers: ["ana", "bo", "cy", "di"] }`

const hours = async (server: Server, to = '2026-01-01', receiver = 'primary') =>
  (await server.command('rota', receiver, '--hours', '--from=2025-12-01', `--to=${to}`)).stdout
const edits = async (server: Server) => (await server.command('history', '--kind=rota edited')).stdout

test.each(['reload', 'restart'] as const)(
  'a %s with a further member is reported until it is taken back',
  async (load) => {
    await using server = await withScriptedServices(three, {})
    const before = await hours(server)
    await server.until(60)
    await server[load](four)
    expect(server.log.filter((line) => line.includes('changed past shifts'))).toEqual([
      expect.stringContaining('add this rotation" rota=primary rotation="{ from: \'2026-01-12 09:00\''),
    ])
    expect((await edits(server)).trim().split('\n')).toEqual([expect.stringContaining(`add this rotation: ${advice}`)])
    await server.restart()
    expect(await hours(server)).toMatch(
      /^primary +ana +231 +past shifts of this rota were changed by an edit at 2026-01-05 12:01/m,
    )
    expect(await hours(server, '2026-01-01', 'cy')).toMatch(/^secondary +cy .* changed by an edit/m)
    expect(await hours(server, '2025-12-20')).not.toContain('edit')

    await server[load](
      withRota(['ana', 'bo', 'cy'], { from: '2026-01-12 09:00', every: '1w', receivers: ['ana', 'bo', 'cy', 'di'] }),
    )
    expect(await hours(server)).toBe(before)
    expect(await hours(server, '2026-03-01')).not.toContain('edit')
    expect((await edits(server)).trim().split('\n')).toHaveLength(1)
  },
)

test('taking back the second of two edits leaves the first one marked', async () => {
  await using server = await withScriptedServices(three, {})
  for (const [index, config] of [four, withRota(['di', 'cy']), four].entries()) {
    await server.until(60 * (index + 1))
    await server.reload(config)
  }
  expect(await hours(server)).toContain('an edit at 2026-01-05 12:01')
})

test.each([
  ['a later rotation', withRota(['ana', 'bo', 'cy'], { from: '2026-01-05 12:30', every: '1d', receivers: ['di'] })],
  ['the same shifts in other words', withRota(['ana', 'bo', 'cy', 'ana', 'bo', 'cy'])],
  ['a member whose turn is still to come', withRota(['ana', 'bo', 'cy', 'ana', 'bo', 'cy', 'ana', 'di'])],
])('%s changes nothing in the past, and is not reported', async (_, config) => {
  await using server = await withScriptedServices(three, {})
  await server.reload(config)
  expect(await edits(server)).toBe('')
  expect(await hours(server, '2026-06-01')).not.toContain('edit')
})

test.each([
  ['moves two days of the shift before it', '2026-01-10 09:00', ['ana', 'bo', 'cy'], ['primary']],
  ['gives two days of the shift to another member', '2026-01-17 09:00', ['di', 'bo', 'cy'], ['primary']],
  ['lets the shift go on two days after it', '2026-01-14 09:00', ['ana', 'bo', 'cy'], ['primary']],
  ['begins after it', '2026-01-19 09:00', ['di', 'bo', 'cy'], undefined],
])('an override, when a new rotation %s', async (_, from, receivers, formerRotas) => {
  await using server = await withScriptedServices(three, {})
  const week = { startsAt: '2026-01-12T09:00:00Z', endsAt: '2026-01-19T09:00:00Z' }
  await server.call('POST', '/api/tocsin/v1/overrides', { receiver: 'ana', by: 'bo', createdBy: 'ana', ...week })
  await server.restart()
  await server.reload(withRota(['ana', 'bo', 'cy'], { from, every: '7d', receivers }))
  const [override] = await server.call('GET', '/api/tocsin/v1/overrides')
  expect(override.rotas).toContain('primary')
  expect(override.formerRotas).toEqual(formerRotas)
})
