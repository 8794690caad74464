// The report of one receiver or rota has what its services really got, although rotas share their members.
// @module-tag bulk

import { expect, test } from 'vitest'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { randomNumbers } from '../../support/random.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const rota = (name: string, receivers: string[], every = '7h') => ({
  name,
  rota: { rotations: [{ from: '2026-01-05 12:00', every, receivers }] },
})
const secondary = { name: 'secondary', rota: { next_in: 'primary' } }
const escalate = [{ after: '10m', receiver: 'secondary' }]
const limited = (name: string) => ({ ...webhook(name), rate_limit: { notifications: 1, per: '1h' } })
const reportOf = (server: Server, receiver: string, replays = 0): Promise<WireReport> =>
  server.call('GET', `/api/tocsin/v1/report?last=3d&replays=${replays}&receiver=${receiver}`)

test.each([1, 2])('two days with the seed %i', async (seed) => {
  const random = randomNumbers(seed)
  const teams = { AlertApp: 'primary', AlertDb: 'db', AlertWeb: 'web', AlertTicket: 'tickets', AlertOwn: 'a' }
  const got: { member: string; rotas: string[]; isDigest: boolean }[] = []
  const rotasOfDigest = new Map<string, string[]>()
  await using server = await withScriptedServices(
    {
      route: {
        receiver: 'primary',
        routes: Object.entries(teams).map(([name, receiver]) => ({
          receiver,
          matchers: [`alertname=~"${name}.*"`],
          ...(receiver === 'primary' && { escalate }),
        })),
      },
      receivers: [
        rota('primary', ['a', 'b']),
        secondary,
        rota('db', ['c', 'a'], '11h'),
        rota('web', ['b', 'c', 'c'], '5h'),
        rota('backup', ['b', 'a'], '9h'),
        { ...webhook('tickets'), fallback: 'backup' },
        webhook('a'),
        webhook('b', {}, { url: 'http://receiver.example/broken' }),
        limited('c'),
      ],
    },
    {
      http(url, body) {
        const member = url.slice(url.lastIndexOf('/') + 1)
        if (member === 'broken' || member === 'tickets') return { status: 403 }
        const { groupKey } = JSON.parse(body)
        const isDigest = groupKey.includes('digest=')
        const routed = Object.entries(teams).flatMap(([name, receiver]) => (body.includes(name) ? receiver : []))
        if (isDigest && !rotasOfDigest.has(groupKey)) rotasOfDigest.set(groupKey, routed)
        const own = groupKey.includes('tocsin_escalated_from') ? ['secondary'] : routed
        const rotas = rotasOfDigest.get(groupKey) ?? own.map((name) => (name === 'tickets' ? 'backup' : name))
        got.push({ member, rotas, isDigest })
        return undefined
      },
    },
  )
  const firing = new Set<string>()
  for (let second = 0; second < 2 * 86_400; second += 60 + random(900)) {
    await server.until(second)
    const name = `${Object.keys(teams)[random(5)]}${random(3)}`
    if (firing.delete(name)) await server.resolve(name)
    else if (firing.add(name)) await server.fire(name)
  }
  await server.until(2 * 86_400 + 60)

  expect(got.filter(({ isDigest }) => isDigest).length).toBeGreaterThan(5)
  for (const name of ['a', 'b', 'c', 'primary', 'secondary', 'db', 'web', 'backup']) {
    const expected = got.filter(({ member, rotas }) => member === name || rotas.includes(name)).length
    expect(expected).toBeGreaterThan(5)
    expect([name, (await reportOf(server, name)).total.notifications]).toEqual([name, expected])
  }
  expect((await reportOf(server, 'tickets')).total.notifications).toBe(0)
  const attempts = async (name: string) =>
    (await reportOf(server, name)).failures.find(({ receiver }) => receiver === 'b')?.attempts ?? 0
  const byRota = []
  for (const name of ['primary', 'secondary', 'web', 'backup']) byRota.push(await attempts(name))
  expect(await attempts('db')).toBe(0)
  expect(byRota.reduce((sum, count) => sum + count)).toBe(await attempts('b'))
})

test.each([
  ['the member who is next', '10m', undefined, [{ receiver: 'b', notifications: 2 }]],
  ['a stand-in', '10m', 'c', [{ receiver: 'c', notifications: 2 }]],
  ['no one if nothing has escalated', '1d', undefined, []],
])("a step's rota has the digest of %s", async (_, after, by, expected) => {
  await using server = await withScriptedServices(
    {
      route: { receiver: 'primary', escalate: [{ after, receiver: 'backup' }] },
      receivers: [
        rota('primary', ['a', 'b', 'c']),
        rota('backup', expected.length > 0 ? ['b', 'a'] : ['a']),
        ...['a', 'b', 'c'].map(limited),
      ],
    },
    {},
  )
  if (by)
    await server.call('POST', '/api/tocsin/v1/overrides', {
      receiver: 'b',
      by,
      endsAt: '2026-01-06T00:00:00Z',
      createdBy: by,
    })
  await server.fire('AlertA AlertB')
  await server.until(2 * 3600)
  expect(server.accepted).toHaveLength(2 + 2 * expected.length)
  expect((await reportOf(server, 'backup')).receivers).toMatchObject(expected)
})

test("a rota's advice is replayed, and saves only the rota's notifications", async () => {
  await using server = await withScriptedServices(
    {
      route: { receiver: 'a', routes: [{ receiver: 'primary', continue: true }, { receiver: 'a' }] },
      receivers: [rota('primary', ['a']), webhook('a')],
    },
    {},
  )
  for (let second = 0; second < 86_400; second += 1200) {
    await server.until(second)
    await server.fire('AlertLink')
    await server.until(second + 720)
    await server.resolve('AlertLink')
  }
  await server.until(90_000)
  const savedFor = async (name: string) => (await reportOf(server, name, 1)).alerts[0]?.findings[0]?.saved
  const saved = (await savedFor('primary')) ?? 0
  expect(saved).toBeGreaterThan(100)
  expect(await savedFor('a')).toBe(2 * saved)
})
