// Schedules with names, as a file of commands in Git would keep them.

import { expect, test } from 'vitest'
import { day, hour, minute } from '../../../src/model/time/instant.ts'
import { type TeamServer, teamServer } from '../../support/identity/team-server.ts'

const started = () =>
  teamServer(
    { route: { receiver: 'a' }, receivers: [{ name: 'a' }] },
    { db: [['team="db"']], db2: [['team="db"']], web: [['team="web"']] },
  )

const schedule = (name: string, fields: object = {}, team = 'db') => ({
  name,
  matchers: [{ name: 'team', value: team }],
  cron: '0 11 * * *',
  duration: '2h',
  createdBy: 'job-1',
  comment: 'backup',
  ...fields,
})

const file = [
  schedule('daily'),
  schedule('every-other-day', { cron: null, rrule: 'FREQ=DAILY;INTERVAL=2;BYHOUR=11' }),
  schedule('once', { until: '2026-01-05', annotations: { ticket: 'OPS-1' } }),
]

async function save(server: TeamServer, user: string, body: object) {
  const response = await server.send(user, 'POST', 'schedules', body)
  return { status: response.statusCode, body: response.json() }
}
const silences = async (server: TeamServer) => (await server.send('root', 'GET', '/api/v2/silences')).json()
const schedules = async (server: TeamServer) => (await server.send('root', 'GET', 'schedules')).json()

test.each([
  ['at once', 0, 'db'],
  ['a day later', day, 'db'],
  ['by a colleague', minute, 'db2'],
])('applying a file again %s changes no silence', async (_, pause, user) => {
  await using server = await started()
  for (const each of file) await save(server, 'db', each)
  const [running] = await silences(server)
  await server.send('db', 'POST', '/api/v2/silences', {
    ...running,
    endsAt: new Date(Date.parse(running.endsAt) + hour),
  })
  await server.clock.advance(pause)
  const before = await silences(server)
  for (const each of file) expect((await save(server, user, { ...each, createdBy: 'job-2' })).status).toBe(200)
  await server.restart()
  await server.clock.advance(1000)
  expect(await silences(server)).toEqual(before)
  expect(await schedules(server)).toMatchObject(
    file.map(({ name }) => ({ name, createdBy: user, annotations: { tocsin_author: 'job-1' } })),
  )
})

test('a name stands for the id, stays through an edit by id, and is free again after a deletion', async () => {
  await using server = await started()
  const { id } = (await save(server, 'db', schedule('daily'))).body
  expect((await save(server, 'db', schedule('daily', { duration: '3h' }))).body).toMatchObject({ id, duration: '3h' })
  expect((await save(server, 'db', schedule('', { id }))).body).toMatchObject({ id, name: 'daily', duration: '2h' })
  expect((await server.send('web', 'GET', 'schedule/daily')).json().id).toBe(id)
  const skip = await server.send('db', 'POST', 'schedules/skip', { scheduleID: 'daily', startsAt: '2026-01-06' })
  expect(skip.json()).toMatchObject({ scheduleID: id, state: 'skipped' })
  await server.send('db', 'DELETE', 'schedule/daily')
  const { body } = await save(server, 'web', schedule('daily', {}, 'web'))
  expect([body.name, body.id === id, body.skipped]).toEqual(['daily', false, undefined])
})

test("one team's name changes no schedule of another team", async () => {
  await using server = await started()
  await save(server, 'db', schedule('daily'))
  const { id } = (await save(server, 'web', schedule('own', {}, 'web'))).body
  const before = await schedules(server)
  expect(await save(server, 'web', schedule('daily', {}, 'web'))).toEqual({
    status: 403,
    body: 'a schedule outside your bounds has the name daily: choose another name',
  })
  expect((await save(server, 'web', schedule('daily', { id }, 'web'))).status).toBe(409)
  expect(await schedules(server)).toEqual(before)
})

test('a name is created once by two requests at once, and has the same id on another server', async () => {
  await using one = await started()
  await using other = await started()
  const saved = await Promise.all([one, one, other].map((server) => save(server, 'db', schedule('daily'))))
  expect(new Set(saved.map(({ body }) => body.id)).size).toBe(1)
  expect([saved.map(({ status }) => status), (await schedules(one)).length]).toEqual([[200, 200, 200], 1])
})

test.each(['two words', 'a/b', '0f2a4c1e-8d39-4c52-9a0e-6f1f3b7a52d1', 'x'.repeat(101)])(
  'the name %s is refused',
  async (name) => {
    await using server = await started()
    expect(await save(server, 'db', schedule(name))).toMatchObject({
      status: 400,
      body: expect.stringContaining('name must'),
    })
  },
)

test.each([{}, { comment: 'backups' }])('another order of the matchers keeps an extension, with %o', async (change) => {
  await using server = await started()
  const matchers = [
    { name: 'team', value: 'db' },
    { name: 'job', value: 'pg' },
  ]
  await save(server, 'db', schedule('daily', { matchers }))
  const [running] = await silences(server)
  const endsAt = new Date(Date.parse(running.endsAt) + hour).toISOString()
  await server.send('db', 'POST', '/api/v2/silences', { ...running, endsAt })
  await server.clock.advance(minute)
  const { body } = await save(server, 'db', schedule('daily', { matchers: matchers.toReversed(), ...change }))
  expect(body.next[0]).toMatchObject({ state: 'active', endsAt })
})
