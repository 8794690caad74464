// Writes of silences that name their version, and which replacements of a schedule's silence stay linked to it.
// @module-tag bulk

import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { scheduleOf } from '../../../src/model/silence-annotations.ts'
import { day, hour, second } from '../../../src/model/time/instant.ts'
import { versionHeader } from '../../../src/model/version-header.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

let server: SecuredServer

const tocsin = {
  tokens: tokenEntries('dba', 'root'),
  role_bindings: [
    { role: 'silencer', tokens: ['dba'], matchers: ['team="db"'] },
    { role: 'admin', tokens: ['root'] },
  ],
}

const headers = (basedOn?: string) => ({
  ...bearer(tokenOf('root')),
  ...(basedOn !== undefined && { [versionHeader]: basedOn }),
})
const team = (value: string) => ({ matchers: [{ name: 'team', value, isRegex: false, isEqual: true }] })
const post = (body: object, basedOn?: string) => server.send('POST /api/v2/silences', headers(basedOn), body)
const expire = (id: string, basedOn?: string) => server.send(`DELETE /api/v2/silence/${id}`, headers(basedOn))
const live = async (): Promise<readonly WireSilence[]> =>
  (await server.send('GET /api/v2/silences?expired=false', headers())).json()
const inFuture = (by: number): string => new Date(server.clock.now() + by).toISOString()

beforeEach(async () => {
  server = await securedServer({ tocsin })
})

afterEach(() => server[Symbol.asyncDispose]())

describe('a write that names its version', () => {
  let seen: WireSilence

  beforeEach(async () => {
    const body = { ...team('db'), startsAt: inFuture(0), endsAt: inFuture(hour), createdBy: 'root', comment: 'disks' }
    seen = (await post(body, inFuture(0))).json().silence
  })

  test.each([
    ['edited', () => post({ ...seen, comment: 'theirs' })],
    ['replaced', () => post({ ...seen, ...team('web') })],
    ['expired', () => expire(seen.id)],
  ])('is refused if the silence was %s, even in the same millisecond', async (_, change) => {
    await change()
    const before = await live()
    for (const mine of [{ comment: 'mine' }, team('other')])
      expect((await post({ ...seen, ...mine }, seen.updatedAt)).status).toBe(412)
    expect(await live()).toEqual(before)
  })

  test('expires only the version that it names, and may be repeated', async () => {
    const { silence } = (await post({ ...seen, comment: 'theirs' }, seen.updatedAt)).json()
    expect((await expire(seen.id, seen.updatedAt)).status).toBe(412)
    expect((await expire(seen.id, silence.updatedAt)).json()).toMatchObject({ isChanged: true })
    expect((await expire(seen.id, silence.updatedAt)).json()).toMatchObject({ isChanged: false })
  })

  test('is the only one of several at once that succeeds', async () => {
    const replies = await Promise.all(['a', 'b', 'c'].map((value) => post({ ...seen, ...team(value) }, seen.updatedAt)))
    expect(replies.map(({ status }) => status).sort()).toEqual([200, 412, 412])
    expect(await live()).toHaveLength(1)
  })

  test.each([{ comment: 'mine' }, team('web')])('may be repeated with %j', async (mine) => {
    await server.clock.advance(5 * second)
    const first = (await post({ ...seen, ...mine }, seen.updatedAt)).json()
    await server.clock.advance(5 * second)
    expect((await post({ ...seen, ...mine }, seen.updatedAt)).json()).toEqual({ ...first, isChanged: false })
    expect(await live()).toEqual([first.silence])
  })

  test('is accepted by a replica that lags', async () => {
    expect((await post({ ...seen, comment: 'mine' }, inFuture(second))).json().silence.comment).toBe('mine')
  })

  test.each(['', 'yesterday'])('is invalid with the header %j', async (header) => {
    for (const { status, text } of [await post(seen, header), await expire(seen.id, header)])
      expect([status, text]).toEqual([400, expect.stringContaining('must be the updatedAt')])
  })

  test('differs from one that only posts updatedAt back', async () => {
    await post({ ...seen, comment: 'theirs' })
    expect((await post({ ...seen, comment: 'mine' })).json()).toEqual({ silenceID: seen.id })
  })
})

describe('the silence of a schedule', () => {
  let window: WireSilence
  let scheduleId: string
  const linked = async (): Promise<readonly string[]> =>
    (await live())
      .filter(({ id, annotations = {} }) => scheduleOf({ id, annotations: LabelSet.fromRecord(annotations) }))
      .filter(({ annotations }) => annotations?.tocsin_occurrence === window.annotations?.tocsin_occurrence)
      .map(({ id }) => id)

  beforeEach(async () => {
    const body = { ...backup, ...team('web'), cron: '0 3 * * *' }
    scheduleId = (await server.send(`POST ${schedulesPath}`, headers(), body)).json().id
    window = (await live())[0] as WireSilence
    await server.clock.advance(second)
  })

  test('stays linked through edits of its matchers, and ends with the schedule', async () => {
    const first = (await post({ ...window, ...team('a'), annotations: {} })).json().silenceID
    const second = (await post({ ...window, ...team('b'), id: first })).json().silenceID
    expect(await linked()).toEqual([second])
    await server.send(`DELETE /api/tocsin/v1/schedule/${scheduleId}`, headers())
    expect(await live()).toEqual([])
  })

  test('is linked again after it was expired, but only once', async () => {
    const { updatedAt } = (await expire(window.id, window.updatedAt)).json().silence
    const { silenceID } = (await post(window, updatedAt)).json()
    expect((await post(window, updatedAt)).json()).toMatchObject({ silenceID, isChanged: false })
    expect((await post({ ...window, comment: 'other' }, updatedAt)).status).toBe(412)
    expect((await post(window)).status).toBe(200)
    expect(await linked()).toEqual([silenceID])
  })

  test('is not continued by a copy, or by a caller who may not change it', async () => {
    await expire(window.id)
    expect((await post({ ...window, id: '' })).status).toBe(200)
    const reply = await server.send('POST /api/v2/silences', bearer(tokenOf('dba')), { ...window, ...team('db') })
    expect(reply.status).toBe(403)
    expect(await linked()).toEqual([])
  })

  test('is not continued after it has run to its end', async () => {
    server.clock.step(server.clock.now() + day)
    expect((await post({ ...window, endsAt: inFuture(hour) })).status).toBe(200)
    expect(await linked()).toEqual([])
  })
})
