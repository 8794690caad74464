// Bounds, the silence policy and authors, through the API. src/api/identity/silences/implies.test.ts has the table of
// bounds.

import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { hour } from '../../../src/model/time/instant.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'

let server: SecuredServer

const as = (user: string) => bearer(tokenOf(user))
const hoursAhead = (hours: number): string => new Date(server.clock.now() + hours * hour).toISOString()

function post(user: string, team: string, fields: object = {}) {
  return server.send('POST /api/v2/silences', as(user), {
    matchers: [{ name: 'team', value: team, isRegex: true }],
    startsAt: hoursAhead(0),
    endsAt: hoursAhead(4),
    createdBy: 'someone else',
    comment: 'see\nOPS-1',
    ...fields,
  })
}

const stored = async (id: string) => (await server.send(`GET /api/v2/silence/${id}`, as('root'))).json()

beforeAll(async () => {
  const tocsin = {
    tokens: tokenEntries('dba', 'oncall', 'root'),
    role_bindings: [
      { role: 'viewer', tokens: ['dba'] },
      { role: 'silencer', tokens: ['dba', 'oncall'], matchers: ['team="db"'] },
      { role: 'silencer', tokens: ['dba'], matchers: ['team="cache"'] },
      { role: 'silencer', tokens: ['oncall'] },
      { role: 'admin', tokens: ['root'] },
    ],
    silence_policy: [
      { max_duration: '4h', message: 'Half a shift at most.' },
      { comment_pattern: 'OPS-\\d+', required_matchers: ['team'] },
      { max_alert_share: 0.5 },
    ],
  }
  server = await securedServer({ tocsin }, { flags: [] })
  const alerts = ['db', 'web', 'web', 'shop'].map((team, i) => ({ labels: { team, alertname: `A${i}` } }))
  await server.send('POST /api/v2/alerts', as('root'), alerts)
})

afterAll(() => server[Symbol.asyncDispose]())

test('a silencer stays within one of its bindings, under its own name', async () => {
  expect((await stored((await post('dba', 'db')).json().silenceID)).createdBy).toBe('dba')
  expect((await post('dba', 'cache')).status).toBe(200)
  const refused = await post('dba', 'db|web')
  expect([refused.status, refused.json()]).toEqual([
    403,
    'you may only silence alerts within {team="db"} or {team="cache"}: add these matchers',
  ])
})

test('a silencer can neither expire nor replace a silence outside its bounds, nor move one there', async () => {
  const id = (await post('oncall', 'web')).json().silenceID
  expect((await server.send(`DELETE /api/v2/silence/${id}`, as('dba'))).status).toBe(403)
  for (const key of ['id', 'ID']) expect((await post('dba', 'db', { [key]: id })).status).toBe(403)
  expect((await stored(id)).status.state).toBe('active')
  expect((await post('dba', 'web', { id: (await post('dba', 'db')).json().silenceID })).status).toBe(403)
  expect((await post('dba', 'db', { MATCHERS: [{ name: 'team', value: 'web', isRegex: false }] })).status).toBe(403)
})

test.each([
  ['db', () => ({ endsAt: hoursAhead(4.01) }), 'Half a shift at most. (the silence lasts longer than 4h)'],
  ['db', () => ({ comment: 'later' }), 'the comment does not match OPS-\\d+'],
  ['db', () => ({ comment: 'OPS-1'.repeat(1000) }), 'the comment has more than 4096 characters'],
  ['d.+', () => ({}), 'the silence needs a matcher like team="a" or team=~"a|b"'],
  ['db|web', () => ({}), 'the silence matches 3 of 4 firing alerts, more than 50%'],
])('the policy refuses a silence, even with a reason: $2', async (team, fields, message) => {
  const refused = await post('oncall', team, { ...fields(), annotations: { policy_override: 'please' } })
  expect([refused.status, refused.json()]).toEqual([400, `refused by the silence policy: ${message}`])
})

test('the policy applies to changes, and a silencer cannot leave a reason for an admin', async () => {
  const id = (await post('dba', 'db', { annotations: { policy_override: 'planted', a: 'b' } })).json().silenceID
  expect((await stored(id)).annotations).toEqual({ a: 'b', tocsin_author: 'someone else' })
  expect((await post('dba', 'db', { id, endsAt: hoursAhead(5) })).status).toBe(400)
})

test('an admin overrides the policy with a reason, and every write has its author', async () => {
  const override = (reason: string) => post('root', '.+', { comment: 'all', annotations: { policy_override: reason } })
  expect((await override(' ')).json()).toContain('give a reason in the annotation policy_override')
  const id = (await override('power cut')).json().silenceID
  await server.send(`DELETE /api/v2/silence/${id}`, as('oncall'))
  await server.send('POST /-/reload', as('root'))
  const { text } = await server.send('GET /api/tocsin/v1/history', as('dba'))
  expect(text).toContain('root created a silence, overriding the silence policy (power cut): all')
  expect(text).toContain('oncall expired a silence created by root: all')
  expect(server.log.join()).toContain(`user=root id=${id} reason="power cut"`)
  expect(server.log.join()).toContain('user=root source=tokens address=127.0.0.1 method=POST path=/-/reload status=200')
})

test('with a policy and no logins, the event names who has expired a silence', async () => {
  await using open = await securedServer({ tocsin: { silence_policy: [{ max_duration: '4h' }] } }, { flags: [] })
  using emit = vi.spyOn(EventBus.prototype, 'emit')
  const matchers = [{ name: 'team', value: 'db', isRegex: false }]
  const times = { startsAt: new Date(open.clock.now()), endsAt: new Date(open.clock.now() + hour) }
  const saved = await open.send('POST /api/v2/silences', {}, { matchers, ...times, createdBy: 'bob', comment: 'disks' })
  await open.send(`DELETE /api/v2/silence/${saved.json().silenceID}`, { 'x-tocsin-author': 'ada' })
  expect(emit).toHaveBeenCalledWith(expect.objectContaining({ author: 'ada' }))
})
