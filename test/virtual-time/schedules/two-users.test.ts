// What a change of a schedule does to the changes of other users. `root` is an admin, and `dba` has bounds.
// @module-tag bulk

import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import type { WireSchedule } from '../../../src/features/schedules/schema.ts'
import { day, hour, minute, second } from '../../../src/model/time/instant.ts'
import { versionHeader } from '../../../src/model/version-header.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { runCommand } from '../../support/run-command.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

let server: SecuredServer
let first: WireSchedule
/** The start of the day on which the tests run. The clock begins at 22:10, in the first occurrence. */
let midnight: number

const team = (value: string) => ({ matchers: [{ name: 'team', value, isRegex: false, isEqual: true }] })
const at = (time: number) => new Date(midnight + time).toISOString()

async function send(line: string, { user = 'root', body = undefined as object | undefined, basedOn = '' } = {}) {
  await server.clock.advance(second)
  return server.send(line, { ...bearer(tokenOf(user)), ...(basedOn && { [versionHeader]: basedOn }) }, body)
}

const read = async (): Promise<WireSchedule> => (await send(`GET /api/tocsin/v1/schedule/${first.id}`)).json()
const save = (fields: object, options = {}) =>
  send(`POST ${schedulesPath}`, { body: { ...first, ...fields }, ...options })
const remove = (options = {}) => send(`DELETE /api/tocsin/v1/schedule/${first.id}`, options)
const restore = (deleted: WireSchedule) => save(deleted, { basedOn: deleted.updatedAt })
const skip = (time: number, { isSkipped = true, user = 'root' } = {}) =>
  send(`POST ${schedulesPath}/skip`, { user, body: { scheduleID: first.id, startsAt: at(time), isSkipped } })
const states = async (count = 3) =>
  (await read()).next
    .slice(0, count)
    .map(({ state }) => state)
    .join()

async function silences(state: string): Promise<readonly WireSilence[]> {
  const all: WireSilence[] = (await send('GET /api/v2/silences')).json()
  return all.filter(({ status }) => status.state === state)
}

/** Changes the silence that is active, or ends next. */
async function edit(fields: object, state = 'active'): Promise<string> {
  const reply = await send('POST /api/v2/silences', { body: { ...(await silences(state))[0], ...fields } })
  expect(reply.status, reply.text).toBe(200)
  return reply.json().silenceID
}

beforeEach(async () => {
  const bindings = [
    { role: 'silencer', tokens: ['dba'], matchers: ['team="db"'] },
    { role: 'admin', tokens: ['root'] },
  ]
  server = await securedServer({ tocsin: { tokens: tokenEntries('dba', 'root'), role_bindings: bindings } })
  midnight = Math.ceil(server.clock.now() / day) * day
  server.clock.step(midnight + 22 * hour + 10 * minute)
  first = (await send(`POST ${schedulesPath}`, { body: { ...backup, ...team('db'), cron: '0 22 * * *' } })).json()
})

afterEach(() => server[Symbol.asyncDispose]())

describe('a write that names its version', () => {
  test('is refused after a change by someone else', async () => {
    const basedOn = first.updatedAt
    expect((await save({ duration: '2h' }, { basedOn })).status).toBe(200)
    expect((await save({ comment: 'mine' }, { basedOn })).status).toBe(412)
    expect((await remove({ basedOn })).status).toBe(412)
    expect(await read()).toMatchObject({ duration: '2h', comment: 'backup' })
    expect((await save({ comment: 'without a version' })).status).toBe(200)
  })

  test('can be repeated, even at the same time, and can be ahead of the replica', async () => {
    const repeat = () => save({ duration: '90m' }, { basedOn: first.updatedAt })
    const replies = [...(await Promise.all([repeat(), repeat()])), await repeat()]
    expect(replies.map(({ status }) => status)).toEqual([200, 200, 200])
    expect(new Set(replies.map((reply) => reply.json().updatedAt)).size).toBe(1)
    const basedOn = at(2 * day)
    expect((await save({ comment: 'ahead' }, { basedOn })).status).toBe(200)
    expect([(await remove({ basedOn })).status, (await remove({ basedOn })).status]).toEqual([200, 200])
  })

  test('wins only once against another one of the same version', async () => {
    const replies = await Promise.all(['a', 'b'].map((comment) => save({ comment }, { basedOn: first.updatedAt })))
    expect(replies.map(({ status }) => status).sort()).toEqual([200, 412])
  })

  test('does not revive a schedule whose deletion it has not seen', async () => {
    await remove()
    expect((await save({}, { basedOn: first.updatedAt })).status).toBe(412)
    expect([(await save({})).status, (await remove()).status]).toEqual([404, 404])
  })

  test('is refused if the version is not a time', async () => {
    for (const reply of [await save({}, { basedOn: 'latest' }), await remove({ basedOn: 'latest' })])
      expect(reply).toMatchObject({ status: 400, text: expect.stringContaining(`${versionHeader} must be a time`) })
  })
})

describe('a save', () => {
  test('keeps an extension, through further saves and a restart', async () => {
    await edit({ endsAt: at(26 * hour) })
    expect((await read()).edited).toMatchObject([{ startsAt: at(22 * hour), state: 'active' }])
    await save({ comment: 'second' })
    await server.restart()
    await server.clock.advance(2 * hour)
    await save({ comment: 'third', until: '2999-01-01' })
    expect(await silences('active')).toMatchObject([{ endsAt: at(26 * hour), comment: 'third' }])
  })

  test('keeps the edited fields of a silence, and changes the others', async () => {
    await edit({ comment: 'mine', annotations: { ticket: '7' }, startsAt: at(45 * hour) }, 'pending')
    await save({ comment: 'new', annotations: { tocsin_renotify: 'true' } })
    expect(await silences('pending')).toMatchObject([
      { comment: 'mine', startsAt: at(45 * hour), annotations: { ticket: '7', tocsin_renotify: 'true' } },
      { comment: 'new' },
      { comment: 'new' },
    ])
  })

  test.each([{ duration: '2h' }, { cron: '5 22 * * *' }, team('web')])(
    'of %j replaces an extension',
    async (fields) => {
      await edit({ endsAt: at(26 * hour) })
      expect((await save(fields)).json().edited).toBeUndefined()
      expect((await silences('active')).map(({ endsAt }) => endsAt < at(26 * hour))).toEqual([true])
    },
  )

  test.each([
    [{ cron: '30 22 * * *' }, 'pending,skipped,pending'],
    [{ timeZone: 'America/Noronha' }, 'pending,skipped,pending'],
    [{ cron: '30 22,23 * * *', duration: '10m' }, 'pending,pending,pending'],
  ])('of %j leaves a skipped day as %s', async (fields, expected) => {
    await skip(46 * hour)
    await save(fields)
    expect(await states()).toBe(expected)
  })

  test('moves the skip of an occurrence that was expired, or has ended today', async () => {
    await skip(22 * hour)
    await send(`DELETE /api/v2/silence/${first.next[1]?.silenceID}`)
    await server.clock.advance(hour)
    await save({ cron: '30 23 * * *' })
    expect(await states()).toBe('skipped,skipped,pending')
  })

  test('silences at the new start if the running occurrence was expired, because the work is postponed', async () => {
    await send(`DELETE /api/v2/silence/${first.next[0]?.silenceID}`)
    await server.clock.advance(hour)
    await save({ cron: '30 23 * * *' })
    expect(await states()).toMatch(/^(active|pending),pending,pending$/)
  })

  test('does not bring back a skip that was restored at another start', async () => {
    await skip(46 * hour)
    await save({ cron: '30 22 * * *' })
    await skip(46.5 * hour, { isSkipped: false })
    await save({})
    expect(await states()).toBe('active,pending,pending')
  })
})

test('restoring a deleted schedule restores all skips, and what was expired or extended', async () => {
  await edit({ endsAt: at(26 * hour) })
  await send(`DELETE /api/v2/silence/${first.next[1]?.silenceID}`)
  await skip(22 * hour + 30 * day)
  const deleted = (await remove()).json()
  expect([...(await silences('active')), ...(await silences('pending'))]).toEqual([])
  await server.restart()
  expect([(await restore(deleted)).status, (await restore(deleted)).status]).toEqual([200, 200])
  expect((await read()).skipped).toMatchObject([{ startsAt: at(46 * hour) }, { startsAt: at(22 * hour + 30 * day) }])
  expect(await silences('active')).toMatchObject([{ endsAt: at(26 * hour) }])
})

describe.each([
  [
    'has other matchers',
    () => edit({ matchers: [...team('db').matchers, { name: 'env', value: 'a', isRegex: false }] }),
  ],
  [
    'was expired and recreated',
    async () => {
      const [before] = await silences('active')
      await send(`DELETE /api/v2/silence/${before?.id}`)
      return (await send('POST /api/v2/silences', { body: before })).json().silenceID
    },
  ],
])('a silence that %s', (_, replace) => {
  test('is the silence of its occurrence, also after a save', async () => {
    const silenceID = await replace()
    expect((await read()).next[0]).toMatchObject({ state: 'active', silenceID })
    const [before] = await silences('active')
    const { next } = (await save({ comment: 'new' })).json()
    expect(await silences('active')).toMatchObject([
      { id: next[0].silenceID, matchers: before?.matchers, comment: 'new' },
    ])
  })

  test.each([
    ['a skip', () => skip(22 * hour)],
    ['a deletion', remove],
  ])('ends with %s', async (_, change) => {
    await replace()
    expect((await change()).status).toBe(200)
    expect(await silences('active')).toEqual([])
  })
})

test('a silence outside the bounds outlasts a skip, saves, a deletion and its Undo, which all say so', async () => {
  const silenceID = await edit(team('web'))
  const before = await silences('active')
  const user = 'dba'
  const leftAlone = [{ silenceID, startsAt: at(22 * hour) }]
  expect(await skip(22 * hour, { user })).toMatchObject({ status: 403, text: expect.stringContaining('bounds') })
  for (const fields of [{ comment: 'new' }, { duration: '2h' }])
    expect((await save(fields, { user })).json()).toMatchObject({ leftAlone })
  const deleted = (await remove({ user })).json()
  expect(deleted).toMatchObject({ leftAlone })
  await server.restart()
  await server.clock.advance(2 * minute)
  expect((await save(deleted, { user, basedOn: deleted.updatedAt })).json()).toMatchObject({ leftAlone })
  expect((await read()).next[0]).toMatchObject({ silenceID })
  expect(await silences('active')).toEqual(before)
  await skip(22 * hour)
  expect(await silences('active')).toEqual([])
  await skip(22 * hour, { isSkipped: false })
  expect(await silences('active')).toMatchObject([team('db')])
})

test('a silence that is recreated after the deletion of its schedule stays', async () => {
  const [before] = await silences('active')
  await remove()
  await send('POST /api/v2/silences', { body: before })
  await server.restart()
  await server.clock.advance(2 * minute)
  await send(`POST ${schedulesPath}`, { body: { ...backup, cron: '0 3 * * *' } })
  expect(await silences('active')).toHaveLength(1)
})

test('the commands say which windows they have left alone, or have reset', async () => {
  const run = async (user: string, ...words: readonly string[]): Promise<string> => {
    const file = await server.directory.write('http.yml', `authorization: {credentials: "${tokenOf(user)}"}`)
    return (await runCommand(['schedule', ...words, `--alertmanager.url=${server.url}`, `--http.config.file=${file}`]))
      .stderr
  }
  await edit({ endsAt: at(26 * hour) })
  expect(await run('dba', 'update', first.id, '--comment=new')).toBe('')
  expect(await run('dba', 'update', first.id, '--duration=2h')).toContain('has lost its edits')
  const id = await edit(team('web'))
  expect(await run('dba', 'update', first.id, '--duration=3h')).toMatch(
    new RegExp(`^The silence ${id} is unchanged.*\n$`),
  )
  expect(await run('dba', 'delete', first.id)).toContain(`${id} is unchanged`)
})
