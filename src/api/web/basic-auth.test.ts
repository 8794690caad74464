import { compare, hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
import { BasicAuth } from './basic-auth.ts'

const hashes = new Map([['alice', hashSync('secret:with:colons', 4)]])
const { signal } = new AbortController()

function basic(text: string): string {
  return `Basic ${Buffer.from(text).toString('base64')}`
}

/** Returns a function that verifies a login, and the list of the hashes that passwords were compared with. */
function setUp() {
  const compared: string[] = []
  const auth = new BasicAuth(({ password, hash }) => {
    compared.push(hash)
    return compare(password, hash)
  })
  const verify = (authorization: string | undefined, users: ReadonlyMap<string, string> = hashes) =>
    auth.verify(users, { authorization, client: '127.0.0.1', signal })
  return { verify, compared }
}

test.each([
  [basic('alice:secret:with:colons'), true],
  [basic('alice:secret:with:colons').replace('Basic', 'bASIC'), true],
  [basic('alice:secret'), false],
  [basic('alice:'), false],
  [basic('alice'), false],
  [basic('bob:secret:with:colons'), false],
  [basic(':'), false],
  ['Basic', false],
  ['Basic !', false],
  ['Bearer x', false],
  ['', false],
  [undefined, false],
])('%s', async (authorization, expected) => {
  const { verify } = setUp()
  expect(await verify(authorization)).toBe(expected)
  expect(await verify(authorization)).toBe(expected)
})

test('a cached result is not used after the password has changed', async () => {
  const { verify } = setUp()
  const given = basic('alice:secret:with:colons')
  expect(await verify(given)).toBe(true)
  expect(await verify(given, new Map([['alice', hashSync('other', 4)]]))).toBe(false)
  expect(await verify(given, new Map([['bob', hashSync('other', 4)]]))).toBe(false)
})

test('failures do not evict successes from the cache', bulk, async () => {
  const { verify, compared } = setUp()
  await verify(basic('alice:secret:with:colons'))
  for (let guess = 0; guess < 1100; guess++) await verify(basic(`alice:${guess}`))
  const before = compared.length
  expect(await verify(basic('alice:secret:with:colons'))).toBe(true)
  expect(compared.length).toBe(before)
})

test('an unknown user costs a comparison with the hash of a known one, always the same', async () => {
  const { verify, compared } = setUp()
  const users = new Map([
    ['alice', hashSync('a', 4)],
    ['bob', hashSync('b', 5)],
  ])
  const guesses = ['carol:1', 'carol:2', 'carol:a', 'carol:b']
  for (const guess of guesses) expect(await verify(basic(guess), users)).toBe(false)
  expect(compared).toHaveLength(guesses.length)
  expect(new Set(compared).size).toBe(1)
  expect([...users.values()]).toContain(compared[0])
})
