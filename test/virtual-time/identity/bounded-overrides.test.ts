// The overrides of silencers with bounds. `db-1` is first in the rotas of both teams.

import { expect, test } from 'vitest'
import { hour, minute } from '../../../src/model/time/instant.ts'
import { afterHours, dailyRota, member, type TeamServer, teamServer } from '../../support/identity/team-server.ts'

const silencers = {
  dba: [['team="db"']],
  webdev: [['team="web"']],
  both: [['team="db"'], ['team="web"']],
  wide: [['team=~"db|web"']],
}
const team = (name: string, rest: object = {}) => ({ matchers: [`team="${name}"`], receiver: name, ...rest })

interface Changes {
  readonly routes?: readonly object[]
  readonly fallbacks?: Readonly<Record<string, string>>
  readonly rotas?: readonly object[]
}

function config({ routes = [team('db'), team('web')], fallbacks = {}, rotas = [] }: Changes = {}) {
  const names = ['chat', 'pager', 'db-1', 'db-2', 'db-3', 'web-1', 'web-2']
  return {
    route: { receiver: 'chat', group_by: ['...'], routes },
    receivers: [
      dailyRota('db', ['db-1', 'db-2', 'db-3']),
      dailyRota('web', ['db-1', 'web-1', 'web-2']),
      ...rotas,
      ...names.map((name) => member(name, { fallback: fallbacks[name] })),
    ],
  }
}

const shared = config({ routes: [team('db'), team('web'), team('search', { receiver: 'db' })] })
const start = (changes?: Changes) => teamServer(config(changes), silencers)

async function ownRotas(server: TeamServer, user: string): Promise<readonly string[]> {
  const rotas: { name: string; outOfBounds?: true }[] = (await server.send(user, 'GET', 'operation')).json().rotas
  return rotas.flatMap(({ name, outOfBounds }) => (outOfBounds ? [] : name))
}

test("a team's override pages the replacement for that team only, also after a restart", async () => {
  await using server = await start()
  expect((await server.add('dba', 'db-1 db-2 0 5')).json()).toMatchObject({
    bounds: [{ matchers: ['team="db"'] }],
    rotas: ['db'],
    excludedRotas: ['web'],
  })
  await server.restart()
  await server.send('root', 'POST', '/api/v2/alerts', [{ labels: { team: 'db' } }, { labels: { team: 'web' } }])
  await server.clock.advance(2 * minute)
  expect(server.sent.map(({ labels, to }) => `${labels.team}: ${to}`).sort()).toEqual(['db: db-2', 'web: db-1'])
})

test("a team's override does not extend an admin's into another rota", async () => {
  await using server = await start()
  await server.add('root', 'db-1 db-2 0 5')
  const preview = await server.shifts(`replace=db-2&by=db-3&to=${afterHours(1)}`, 'dba')
  expect(preview.map(({ receiver }) => receiver)).toEqual(['db-3', 'db-2'])
  await server.add('dba', 'db-2 db-3 0 5')
  expect(await server.onCall()).toEqual({ db: 'db-3', web: 'db-2' })
})

const step = { escalate: [{ after: '5m', receiver: 'db' }] }
const webRoute = 'the rota db can get alerts from the route {team="web"} (line 1)'

test.each<[string, Changes, string]>([
  ['a route', { routes: [team('db'), team('web', { receiver: 'db' })] }, webRoute],
  ['a step', { routes: [team('db'), team('web', step)] }, webRoute],
  ['a fallback', { routes: [team('db'), team('web', { receiver: 'pager' })], fallbacks: { pager: 'db' } }, 'of pager'],
  ["a fallback's fallback", { fallbacks: { chat: 'pager', pager: 'db' } }, 'the root route'],
  ["a member's fallback", { fallbacks: { 'web-2': 'db' } }, webRoute],
  ['the fallback of someone whom an admin may put on call for web', { fallbacks: { 'db-3': 'db' } }, webRoute],
  ['a wider expression', { routes: [{ matchers: ['team=~"db.*"'], receiver: 'db' }] }, '{team=~"db.*"}'],
  ['no route at all', { routes: [team('web')] }, 'no route leads to the rota db'],
])('a rota is outside the bounds through %s', async (_, changes, reason) => {
  await using server = await start(changes)
  const { statusCode, body } = await server.add('dba', 'db-2 db-3 0 5')
  expect([statusCode, JSON.parse(body)]).toEqual([403, expect.stringContaining(reason)])
  expect(await ownRotas(server, 'dba')).toEqual([])
})

test('matchers, receivers and steps are inherited, and a second line is judged by its own routes', async () => {
  const children = [{ matchers: ['severity="critical"'] }, { matchers: ['severity="info"'], receiver: 'pager' }]
  await using server = await start({
    routes: [
      team('db', { escalate: [{ after: '5m', receiver: 'db-next' }], routes: children }),
      team('web', { escalate: [{ after: '5m', receiver: 'db-third' }] }),
    ],
    rotas: [
      { name: 'db-next', rota: { next_in: 'db' } },
      { name: 'db-third', rota: { next_in: 'db-next' } },
    ],
    fallbacks: { pager: 'db' },
  })
  expect(await ownRotas(server, 'dba')).toEqual(['db', 'db-next'])
  expect(await ownRotas(server, 'root')).toEqual(['db', 'web', 'db-next', 'db-third'])
})

test('each rota must be within a single binding', async () => {
  await using server = await start()
  expect(await ownRotas(server, 'both')).toEqual(['db', 'web'])
  await server.reload(config({ routes: [team('db'), team('web', step)] }))
  expect([await ownRotas(server, 'both'), await ownRotas(server, 'wide')]).toEqual([['web'], ['db', 'web']])
  expect((await server.add('both', 'db-2 db-3 0 5')).body).toContain('no single role binding')
})

test.each([
  ['web-1 web-2', 403, 'the route {team="web"}'],
  ['db-1 web-1', 403, 'shares no rota with db-1'],
  ['db-1 db-22', 400, 'did you mean db-2?'],
  ['db-11 db-2', 400, 'did you mean db-1?'],
])('a team may not enter %s', async (cover, status, reason) => {
  await using server = await start()
  const response = await server.add('dba', `${cover} 0 5`)
  expect([response.statusCode, response.json()]).toEqual([status, expect.stringContaining(reason)])
})

test.each<[string, readonly string[], boolean]>([
  ['its own', ['dba db-1 db-2 0 5'], true],
  ["an admin's in its own rota", ['root db-2 db-3 0 30'], true],
  ['one with wider bounds in its own rota', ['both db-2 db-3 0 30'], true],
  ["an admin's for a member of both teams", ['root db-1 db-2 0 5'], false],
  ['one that continues such an override', ['root db-1 db-2 0 5', 'root db-2 db-3 0 5'], false],
  ["another team's", ['webdev db-1 web-1 0 5'], false],
  ["another team's for a member without a shift", ['webdev web-2 web-1 0 5'], false],
])('whether a team may remove %s', async (_, covers, isAllowed) => {
  await using server = await start()
  let id = ''
  for (const [user = '', ...cover] of covers.map((each) => each.split(' ')))
    id = (await server.add(user, cover.join(' '))).json().id
  expect((await server.list('dba')).find((each) => each.id === id)?.outOfBounds).toBe(isAllowed ? undefined : true)
  expect((await server.remove('dba', id)).statusCode).toBe(isAllowed ? 200 : 403)
  expect(await server.list()).toHaveLength(covers.length - Number(isAllowed))
})

test('the same cover is kept only with the same bounds', async () => {
  await using server = await start()
  const kept = async (user: string) => (await server.add(user, 'db-1 db-2 0 5')).json().kept
  expect([await kept('dba'), await kept('dba'), await kept('root')]).toEqual([undefined, true, undefined])
  expect(await server.onCall()).toEqual({ db: 'db-2', web: 'db-2' })
})

test('an override displaces another only within its bounds', async () => {
  await using server = await start()
  await server.add('root', 'db-1 db-2 0 5')
  await server.add('dba', 'db-1 db-3 0 5')
  const effects = async () => (await server.list()).map(({ rotas, problem }) => problem ?? rotas?.join())
  expect(await effects()).toEqual(['web', 'db'])
  await server.add('webdev', 'db-1 web-1 0 5')
  expect(await effects()).toEqual(['a later override of db-1 covers this period', 'db', 'web'])
  expect(await server.onCall()).toEqual({ db: 'db-3', web: 'web-1' })
})

test("overrides in different teams' rotas form no circle", async () => {
  await using server = await start({
    routes: [team('db'), team('web', { receiver: 'night' })],
    rotas: [dailyRota('night', ['db-2', 'db-1'])],
  })
  await server.add('dba', 'db-1 db-2 0 5')
  expect((await server.add('dba', 'db-2 db-1 0 5')).body).toContain('circle')
  await server.add('webdev', 'db-2 db-1 0 5')
  expect(await server.onCall()).toMatchObject({ db: 'db-2', night: 'db-1' })
})

test('a reload that sends other alerts to the rota suspends the override, and the status says why', async () => {
  await using server = await start()
  const { id } = (await server.add('dba', 'db-1 db-2 0 5')).json()
  await server.reload(shared)
  expect((await server.send('dba', 'GET', 'operation')).json()).toMatchObject({
    rotas: [{ onCall: 'db-1' }, {}],
    ignoredOverrides: [{ id, problem: expect.stringContaining('the route {team="search"}') }],
  })
  expect((await server.remove('webdev', id)).statusCode).toBe(403)
  expect((await server.remove('dba', id)).statusCode).toBe(200)
})

test('no reload or restart changes the hours that have passed', async () => {
  await using server = await start()
  const day = async () =>
    (await server.shifts(`receiver=db&from=${afterHours(0)}&to=${afterHours(24)}`)).map(
      ({ receiver, startsAt }) => `${startsAt.slice(11, 13)} ${receiver}`,
    )
  for (const cover of ['db-1 db-3 0 1', 'db-1 db-2 1 8', 'db-1 db-3 3 4']) await server.add('dba', cover)
  await server.clock.advance(2 * hour)
  await server.reload(shared)
  expect(await day()).toEqual(['12 db-3', '13 db-2', '14 db-1'])
  await server.clock.advance(3 * hour)
  await server.restart(config())
  const expected = ['12 db-3', '13 db-2', '14 db-1', '17 db-2', '20 db-1']
  expect(await day()).toEqual(expected)
  await server.clock.advance(30 * hour)
  await server.restart(shared)
  expect(await day()).toEqual(expected)
})

test('a renamed rota keeps its past covers', async () => {
  await using server = await start()
  await server.add('dba', 'db-1 db-2 0 1')
  await server.clock.advance(2 * hour)
  const { route, receivers } = config({ routes: [team('db', { receiver: 'data' }), team('web')] })
  await server.reload({ route, receivers: [dailyRota('data', ['db-1', 'db-2', 'db-3']), ...receivers.slice(1)] })
  const shifts = await server.shifts(`from=${afterHours(0)}&to=${afterHours(1)}`)
  expect(shifts.map(({ rota, receiver }) => `${rota} ${receiver}`)).toEqual(['data db-2', 'web db-1'])
})

test('a cancelled cover repeats no notice of another team', async () => {
  const night = dailyRota('night', ['web-1', 'db-2'])
  await using server = await start({
    routes: [team('db'), team('web', { receiver: 'night' })],
    rotas: [{ ...night, rota: { ...night.rota, notices: [{ before: '20h' }] } }],
  })
  await server.clock.advance(5 * hour)
  await server.remove('dba', (await server.add('dba', 'db-2 db-3 24 48')).json().id)
  await server.clock.advance(hour)
  expect(server.sent.filter(({ to }) => to === 'db-2')).toHaveLength(1)
})

test('an override with bounds is not stored where release 0.16 would apply it in every rota', async () => {
  await using server = await start()
  const { id } = (await server.add('dba', 'db-1 db-2 0 5')).json()
  await server.remove('root', id)
  const keys = server.rows.map((row) => row.split(' ')[1]).filter((key) => key?.includes(id))
  expect(new Set(keys)).toEqual(new Set([`bounded-overrides/${id}`]))
})
