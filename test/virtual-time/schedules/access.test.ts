// A schedule allows nothing that bounds or the silence policy refuse.
// @module-tag bulk

import { afterEach, beforeEach, expect, test } from 'vitest'
import { day, minute } from '../../../src/model/time/instant.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

let server: SecuredServer

const dba = { role: 'silencer', tokens: ['dba'], matchers: ['team="db"'] }
const admin = { role: 'admin', tokens: ['root'] }
const tocsin = {
  tokens: tokenEntries('dba', 'root'),
  role_bindings: [dba, admin],
  silence_policy: [{ max_duration: '4h', comment_pattern: 'backup', max_alert_share: 0.5 }],
}

const send = (user: string, line: string, body?: object) => server.send(line, bearer(tokenOf(user)), body)
const team = (value: string) => ({ matchers: [{ name: 'team', value }] })
const save = (user: string, fields: object = {}) =>
  send(user, `POST ${schedulesPath}`, { ...backup, ...team('db'), cron: '0 3 * * *', ...fields })

beforeEach(async () => {
  server = await securedServer({ tocsin })
})

afterEach(() => server[Symbol.asyncDispose]())

test('bounds apply to saving, replacing, skipping and deleting', async () => {
  const own = (await save('dba')).json()
  expect(own.createdBy).toBe('dba')
  const { id, next } = (await save('root', team('web'))).json()
  const replies = [
    await save('dba', team('web')),
    await save('dba', { id: own.id, ...team('web') }),
    await save('dba', { id }),
    await send('dba', `POST ${schedulesPath}/skip`, next[0]),
    await send('dba', `DELETE /api/tocsin/v1/schedule/${id}`),
  ]
  expect(replies.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403])
})

test('the policy applies, and only admins can override it', async () => {
  expect((await save('dba', { duration: '4h' })).status).toBe(200)
  expect((await save('dba', { comment: 'other' })).text).toContain('the comment does not match')
  expect((await save('dba', { cron: '0 1-5 * * *' })).text).toContain('longer than 4h; occurrences with less than 30m')
  expect((await save('dba', { cron: '0 */4 * * *', duration: '3h50m' })).text).toContain('longer than 4h')
  const tooLong = { duration: '4h1s', annotations: { policy_override: 'migration' } }
  expect((await save('dba', tooLong)).text).toContain('longer than 4h')
  expect((await save('root', tooLong)).json().next[1].state).toBe('pending')
  await send(
    'root',
    'POST /api/v2/alerts',
    ['A', 'B'].map((alertname) => ({ labels: { alertname, team: 'db' } })),
  )
  expect((await save('dba')).text).toContain('matches 2 of 2 firing alerts')
})

test.each([
  [{ role_bindings: [{ role: 'viewer', tokens: ['dba'] }, admin] }, 'dba no longer has the role silencer'],
  [{ tokens: tokenEntries('root') }, 'dba no longer exists'],
  [{ role_bindings: [{ ...dba, matchers: ['team="web"'] }, admin] }, 'only silence alerts within'],
  [{ silence_policy: [{ max_duration: '30m' }] }, 'longer than 30m'],
])('a saved schedule pauses while the configuration has %j', async (change, problem) => {
  const { id } = (await save('dba')).json()
  const read = async () => (await send('root', `GET /api/tocsin/v1/schedule/${id}`)).json()
  await server.configure({ tocsin: { ...tocsin, ...change } })
  server.clock.step(server.clock.now() + 4 * day)
  await server.restart()
  expect((await read()).problem).toContain(problem)
  expect((await read()).next[1].state).toBe('planned')
  await server.configure({ tocsin })
  await server.clock.advance(2 * minute)
  // The silences are written to a real disk.
  await expect.poll(async () => (await read()).next[1].state).toBe('pending')
})

test('a start within a window creates no silence if the policy now refuses a later series', async () => {
  await server.configure({ tocsin: { ...tocsin, silence_policy: [] } })
  server.clock.step(Date.UTC(2030, 0, 1))
  await server.restart()
  const { id } = (await save('dba', { cron: '0 0 1,2,20 * *', duration: '20h' })).json()
  await server.configure({ tocsin: { ...tocsin, silence_policy: [{ max_duration: '24h' }] } })
  server.clock.step(Date.UTC(2030, 0, 20, 1))
  await server.restart()
  const { problem, next } = (await send('root', `GET /api/tocsin/v1/schedule/${id}`)).json()
  expect([problem, next[0].state]).toEqual([expect.stringContaining('longer than 1d'), 'planned'])
})
