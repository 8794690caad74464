// Invalid requests, bounds and the silence policy, for acknowledgements and tests of receivers.

import { afterAll, beforeAll, expect, test } from 'vitest'
import { AcknowledgementStore } from '../../../src/alerting/acknowledgements/acknowledgement-store.ts'
import { groupId } from '../../../src/alerting/escalation/escalation-records.ts'
import { createServer } from '../../../src/api/server.ts'
import { acknowledgementRoutes } from '../../../src/features/acknowledgements/acknowledgement-routes.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { hour } from '../../../src/model/time/instant.ts'
import { RecordStore } from '../../../src/platform/records/record-store.ts'
import { apiFixture } from '../../support/api-fixture.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { faultyStorage } from '../../support/storage/faulty-storage.ts'
import { fingerprintOf } from '../../support/timeline/intervention-words.ts'

const path = '/api/tocsin/v1/acknowledgements'
const [own, foreign] = ['Own', 'Foreign'].map(fingerprintOf)
const alerts = ['Own', 'Foreign'].map((alertname) => ({ labels: { alertname } }))
const valid = { fingerprints: [own], createdBy: 'someone else', comment: 'OPS-1' }
const as = (user: string) => bearer(tokenOf(user))
let server: SecuredServer

beforeAll(async () => {
  const tocsin = {
    tokens: tokenEntries('dba', 'root'),
    role_bindings: [
      { role: 'silencer', tokens: ['dba'], matchers: ['alertname="Own"'] },
      { role: 'admin', tokens: ['root'] },
    ],
    silence_policy: [{ max_duration: '4h', comment_pattern: 'OPS-\\d+', required_matchers: ['team'] }],
  }
  server = await securedServer({ tocsin })
  await server.send('POST /api/v2/alerts', as('root'), alerts)
})

afterAll(() => server[Symbol.asyncDispose]())

test('a link offers a silencer only the alerts within its bounds', async () => {
  const link = LabelSet.empty.fingerprint + groupId('{}:{}', 'a')
  const open = async (user: string) =>
    (await server.send(`GET /api/tocsin/v1/escalations/group?id=${link}`, as(user))).json()
  expect(await open('dba')).toMatchObject({ firing: 2, unacknowledged: [own], outOfBounds: 1 })
  expect(await open('root')).toMatchObject({ unacknowledged: [foreign, own], outOfBounds: 0 })
})

test('an acknowledgement has the name of the caller, and the longest duration of the policy', async () => {
  const [{ createdBy, createdAt, endsAt }] = (await server.send(`POST ${path}`, as('dba'), valid)).json()
  expect(createdBy).toBe('dba')
  expect((Date.parse(endsAt) - Date.parse(createdAt)) / hour).toBeCloseTo(4)
})

test.each([
  [{ fingerprints: [own, foreign] }, 403, 'you may only acknowledge alerts within'],
  [{ fingerprints: [fingerprintOf('Unknown')] }, 400, 'only firing alerts'],
  [{ fingerprints: own }, 400, '1 to 500 fingerprints'],
  [{ fingerprints: Array(501).fill(own) }, 400, '1 to 500 fingerprints'],
  [{ comment: 'no ticket' }, 400, 'the comment does not match'],
  [{ comment: 'x'.repeat(1025) }, 400, 'at most 1024'],
  [{ comment: 'x'.repeat(70_000) }, 413, '64 KiB'],
  [{ endsAt: '2999-01-01T00:00:00Z' }, 400, 'longer than 4h'],
  [{ endsAt: '2001-01-01T00:00:00Z' }, 400, 'in the future'],
  [{ endsAt: 5 }, 400, 'in the future'],
  [{ group: true }, 400, 'needs endsAt'],
])('an invalid acknowledgement is refused with $1: $2', async (fields, status, message) => {
  expect(await server.send(`POST ${path}`, as('dba'), { ...valid, ...fields })).toMatchObject({
    status,
    text: expect.stringContaining(message),
  })
})

test.each([
  ['a colleague who has not seen it', 'root', '2000-01-01T00:00:00Z', { createdBy: 'dba', kept: true }],
  ['a colleague who has seen it', 'root', '2999-01-01T00:00:00Z', { createdBy: 'root' }],
  ['a client that names no version', 'root', undefined, { createdBy: 'root' }],
  ['its author, who repeats the request', 'dba', '2000-01-01T00:00:00Z', { createdBy: 'dba' }],
])('an acknowledgement is posted again by %s', async (_name, user, version, expected) => {
  await server.send(`POST ${path}`, as('dba'), valid)
  const headers = { ...as(user), ...(version && { 'x-tocsin-based-on': version }) }
  const [{ createdBy, kept }] = (await server.send(`POST ${path}`, headers, valid)).json()
  expect({ createdBy, kept }).toEqual(expected)
})

test('a removal keeps an acknowledgement that is newer than its version', async () => {
  const [{ createdAt }] = (await server.send(`POST ${path}`, as('dba'), valid)).json()
  const remove = (version: string) =>
    server.send(`DELETE ${path}?fingerprint=${own}`, { ...as('root'), 'x-tocsin-based-on': version })
  expect((await remove('soon')).status).toBe(400)
  expect((await remove('2000-01-01T00:00:00Z')).json()).toMatchObject([{ createdBy: 'dba', kept: true }])
  expect(await remove(createdAt)).toMatchObject({ status: 200, text: '' })
  expect((await server.send(`GET ${path}`, as('root'))).json()).toEqual([])
})

test('a silencer cannot remove an acknowledgement outside its bounds', async () => {
  expect((await server.send(`DELETE ${path}?fingerprint=${foreign}`, as('dba'))).status).toBe(403)
})

test('a silencer cannot escalate outside its bounds', async () => {
  expect(
    (await server.send('POST /api/tocsin/v1/escalations', as('dba'), { fingerprints: [own, foreign] })).status,
  ).toBe(403)
})

test('a form on another site cannot acknowledge', async () => {
  expect((await server.send(`POST ${path}`, { ...as('dba'), 'content-type': 'text/plain' }, valid)).status).toBe(415)
})

test('an acknowledgement is not confirmed while the disk is full', async () => {
  const { storage, disk } = faultyStorage()
  const { deps, clock, alerts: store } = apiFixture({ storage })
  const records = new RecordStore({ clock, storage })
  const acknowledgements = new AcknowledgementStore({
    ...deps,
    alerts: store,
    records,
    settling: () => undefined,
    groupsOf: () => [],
    routesOf: () => ({ all: [], escalating: [] }),
    isMuted: () => false,
  })
  const api = createServer(deps, {
    routes: acknowledgementRoutes(acknowledgements, {
      ...deps,
      alerts: store,
      defaultDuration: () => undefined,
      announce: async () => {},
    }),
  })
  await api.inject({ method: 'POST', url: '/api/v2/alerts', payload: alerts })
  disk.isFull = true
  expect((await api.inject({ method: 'POST', url: path, payload: valid })).statusCode).toBe(500)
})

test.each([
  [[], 'must be a JSON object'],
  [{ receiver: { webhook_configs: [] } }, 'the name of a receiver'],
  [{ receiver: 'unknown' }, 'has no receiver'],
  [{ receiver: 'a', labels: { a: 1 } }, 'labels and annotations must be'],
])('the test %j is refused', async (body, message) => {
  expect(await server.send('POST /api/tocsin/v1/receivers/test', as('root'), body)).toMatchObject({
    status: 400,
    text: expect.stringContaining(message),
  })
})
