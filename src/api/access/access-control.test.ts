import { writeFileSync } from 'node:fs'
import { hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { accessOptions } from '../../../test/support/servers/listening-server.ts'
import { second } from '../../model/time/instant.ts'
import { WebConfigFile } from '../web/web-config-file.ts'
import { AccessControl } from './access-control.ts'

const users = `basic_auth_users: {alice: ${hashSync('secret', 4)}}\n`
const alice = `Basic ${Buffer.from('alice:secret').toString('base64')}`

async function setUp(text: string) {
  const directory = await scratchDirectory()
  const path = await directory.write('web.yml', text)
  const clock = new ManualClock()
  const file = new WebConfigFile(path, { clock })
  const accessControl = new AccessControl(accessOptions({ file, clock }))
  const { signal } = new AbortController()
  const check = (authorization: string | undefined, path = '/') =>
    accessControl.check({
      method: 'GET',
      path,
      route: path,
      requirement: 'read',
      host: 'localhost',
      headers: { authorization },
      rawHeaders: [],
      peer: '127.0.0.1',
      certificateSubject: () => undefined,
      satisfiesTls: () => true,
      signal,
    })
  return { check, clock, path, file, [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose]() }
}

test('the file is loaded again when it changes', async () => {
  await using fixture = await setUp(users)
  const { check, path } = fixture
  expect((await check(undefined)).refusal?.status).toBe(401)
  expect((await check(alice)).refusal).toBeUndefined()
  writeFileSync(
    path,
    `basic_auth_users: {alice: ${hashSync('other', 4)}}\nhttp_server_config: {headers: {X-Frame-Options: deny}}\n`,
  )
  const answer = await check(alice)
  expect([answer.refusal?.status, answer.headers]).toEqual([401, { 'x-frame-options': 'deny' }])
  writeFileSync(path, '# an editor is saving the file\n')
  expect(await check(undefined)).toEqual(answer)
})

test('while the file is invalid, the last valid one stays in force', async () => {
  await using fixture = await setUp(users)
  const { check, path, file } = fixture
  writeFileSync(path, 'basic_auth_users: {alice: }\n')
  expect([(await check(alice)).refusal, (await check(undefined)).refusal?.status]).toEqual([undefined, 401])
  expect(file.problem).toContain('web.yml:1:')
  writeFileSync(path, users)
  expect(file.problem).toBeUndefined()
})

test('requests beyond the rate limit are refused', async () => {
  await using fixture = await setUp('rate_limit: {interval: 2s, burst: 3}\n')
  const { check, clock } = fixture
  const statuses = async (count: number) => {
    const found = []
    for (let i = 0; i < count; i++) found.push((await check(undefined)).refusal?.status)
    return found
  }
  expect(await statuses(5)).toEqual([undefined, undefined, undefined, 429, 429])
  await clock.advance(4 * second)
  expect(await statuses(3)).toEqual([undefined, undefined, 429])
})

test('probes need no password, even while someone edits the file', async () => {
  const excluded = 'rate_limit: {interval: 1h, burst: 2}\nbasic_auth_excluded_paths: [/-/healthy]\n'
  await using fixture = await setUp(users + excluded)
  const { check, path } = fixture
  const statuses = async () => {
    const found = []
    for (const requested of ['/-/healthy', '/-/healthy/', '/-/ready'])
      found.push((await check(undefined, requested)).refusal?.status)
    return found
  }
  expect(await statuses()).toEqual([undefined, 401, 401])
  expect(await statuses()).toEqual([undefined, 429, 429])
  writeFileSync(path, `${users}basic_auth_excl`)
  expect(await statuses()).toEqual([undefined, 429, 429])
})

test.each([
  ['a line break', `|\n    ${hashSync('secret', 4)}\n`],
  ['blanks', `"${hashSync('secret', 4)} \\t\\r\\n"`],
])('a password hash may end with %s', async (_, hash) => {
  await using fixture = await setUp(`basic_auth_users:\n  alice: ${hash}`)
  const wrong = `Basic ${btoa('alice:other')}`
  expect([(await fixture.check(alice)).refusal, (await fixture.check(wrong)).refusal?.status]).toEqual([undefined, 401])
})

test('a file that does not exist', () => {
  expect(() => new WebConfigFile('/nowhere/web.yml', { clock: new ManualClock(0) })).toThrow(
    '/nowhere/web.yml:1:1: cannot read this file',
  )
})
