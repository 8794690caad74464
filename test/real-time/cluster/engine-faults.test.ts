// What a member of a cluster says when a real Redis or Valkey cannot be its engine, and that it notifies nevertheless.

import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import type { AddressInfo } from 'node:net'
import { createServer } from 'node:tls'
import { expect, test } from 'vitest'
import { nextIteration } from '../../../src/platform/event-loop/next-iteration.ts'
import { openEngineMember } from '../../support/cluster/engine-member.ts'
import { serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { engines, type RedisServer, startRedisServer } from '../../support/processes/redis-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'

const reference = await readFile(new URL('../../../docs/reference/cluster.md', import.meta.url), 'utf8')
const addUser = (/^ACL SETUSER .*$/m.exec(reference)?.[0] ?? '').replace('PASSWORD', 'secret').split(' ')

interface Fault {
  readonly name: string
  readonly flags?: readonly string[]
  /** Commands that are run before the member connects. */
  readonly commands?: readonly (readonly string[])[]
  readonly url?: (port: number) => string
  readonly prepare?: (server: RedisServer) => void
  /** The beginning of the problem. Undefined if there is none. */
  readonly problem?: string
}

const faults: readonly Fault[] = [
  {
    name: 'a user with exactly the documented rights',
    commands: [addUser],
    url: (port) => `redis://tocsin:secret@127.0.0.1:${port}/3`,
  },
  {
    name: 'data that is not from a Tocsin',
    commands: [
      ['HSET', '{tocsin}:members', 'a', '9'],
      ['XADD', '{tocsin}:log', '*', 'a', 'b'],
      ['HSET', '{tocsin}:versions:silences', 'a', 'b'],
    ],
  },
  {
    name: 'no server',
    url: () => 'redis://127.0.0.1:1',
    problem: 'nothing listens on the port (connect ECONNREFUSED 127.0.0.1:1)',
  },
  { name: 'a stopped server', prepare: ({ process }) => process.signal('SIGSTOP'), problem: 'it does not answer' },
  {
    name: 'a missing password',
    flags: ['--requirepass', 'secret'],
    problem: 'it rejects the username or the password (NOAUTH',
  },
  {
    name: 'a wrong password',
    flags: ['--requirepass', 'other'],
    url: (port) => `redis://:secret@127.0.0.1:${port}`,
    problem: 'it rejects the username or the password (WRONGPASS',
  },
  {
    name: 'a missing right',
    commands: [[...addUser, '-xread']],
    url: (port) => `redis://tocsin:secret@127.0.0.1:${port}`,
    problem: 'the user lacks a right',
  },
  {
    name: 'a database that does not exist',
    url: (port) => `redis://127.0.0.1:${port}/99`,
    problem: 'it has no database with the number in the URL',
  },
  {
    name: 'a server that quotes the password',
    flags: ['--rename-command', 'AUTH', ''],
    url: (port) => `redis://:secret@127.0.0.1:${port}`,
    problem: 'it accepts no login',
  },
  {
    name: 'a wrong password for a Redis Cluster',
    flags: ['--cluster-enabled', 'yes', '--requirepass', 'other'],
    url: (port) => `redis+cluster://:secret@127.0.0.1:${port}`,
    problem: 'it rejects the username or the password',
  },
  {
    name: 'a server that is not a node of a Redis Cluster',
    url: (port) => `redis+cluster://127.0.0.1:${port}`,
    problem: 'the server belongs to no Redis Cluster',
  },
  { name: 'a replica', commands: [['REPLICAOF', '127.0.0.1', '1']], problem: 'the server is a replica' },
  { name: 'a full memory', commands: [['CONFIG', 'SET', 'maxmemory', '1']], problem: 'its memory is full' },
  {
    name: 'keys of another program',
    commands: [['SET', '{tocsin}:log', 'x']],
    problem: 'its keys contain data of another program',
  },
  {
    name: 'a node of a Redis Cluster that is down',
    flags: ['--cluster-enabled', 'yes'],
    problem: 'a part of it is down',
  },
  {
    name: 'a server that is not a sentinel',
    url: (port) => `redis+sentinel://127.0.0.1:${port}/main`,
    problem: 'the hosts in the URL are not sentinels',
  },
]

for (const engine of engines)
  test.concurrent.each(faults)(
    `${engine}: $name`,
    { tags: [engine] },
    async ({ flags, commands = [], url, prepare, problem }) => {
      await using scratch = await scratchDirectory()
      await using server = await startRedisServer(scratch, { engine, flags: flags ?? [] })
      for (const command of commands) await server.command(...command)
      prepare?.(server)
      await using member = openEngineMember('a', url?.(server.port) ?? `redis://127.0.0.1:${server.port}`)
      const { cluster, connected } = member
      const found = await connected
      expect(found?.slice(0, problem?.length)).toBe(problem)
      expect(`${found}`).not.toContain('secret')
      expect(cluster.problem === undefined).toBe(problem === undefined)
      // Ends when the member may notify.
      while (!((await cluster.turns.take('key')) ?? true)) expect(cluster.state).toBe('ready')
    },
  )

test('a row that could not be written is a problem until it was written', { tags: ['redis'] }, async () => {
  await using scratch = await scratchDirectory()
  await using server = await startRedisServer(scratch)
  const rows = '{tocsin}:rows:notification log'
  await server.command('SET', rows, 'x')
  await using member = openEngineMember('a', `redis://127.0.0.1:${server.port}`)
  member.log.set('key', 'text')
  await member.connected
  await server.command('DEL', rows)
  await expect.poll(() => server.command('HLEN', rows)).toBe('1')
  await expect.poll(() => member.problems).toEqual([expect.stringContaining('data of another program'), undefined])
})

test('a row that the server has evicted is written again', { tags: ['redis'] }, async () => {
  await using scratch = await scratchDirectory()
  await using server = await startRedisServer(scratch)
  const url = `redis://127.0.0.1:${server.port}`
  const rows = '{tocsin}:rows:notification log'
  await using a = openEngineMember('a', url)
  a.log.set('key', 'text')
  await a.connected
  await server.command('DEL', rows)
  await using b = openEngineMember('b', url)
  await b.connected
  // After an interruption, the members compare all rows at once instead of within a minute.
  await server.command('CLIENT', 'KILL', 'TYPE', 'normal')
  await expect.poll(() => b.log.texts).toEqual(['key: text'])
})

test('a member that lags behind does not replace a later entry of the log', { tags: ['redis'] }, async () => {
  await using scratch = await scratchDirectory()
  await using server = await startRedisServer(scratch)
  await using member = openEngineMember('a', `redis://127.0.0.1:${server.port}`)
  await member.connected
  const versionOf = (key: string) => server.command('HGET', '{tocsin}:versions:notification log', key)
  // Another member's entry, of which the stream has not brought word yet.
  await server.command('HSET', '{tocsin}:versions:notification log', 'key', 'Infinity 2')
  member.log.set('key', 'earlier')
  member.log.set('written after it', 'text')
  await expect.poll(() => versionOf('written after it')).toBe('Infinity 1')
  expect(await versionOf('key')).toBe('Infinity 2')
})

test.each([
  { host: 'localhost', serverName: '', expected: 'localhost' },
  { host: '127.0.0.1', serverName: 'cache.example', expected: 'cache.example' },
])('with TLS, a member asks $host for the certificate of $expected', async ({ host, serverName, expected }) => {
  await using scratch = await scratchDirectory()
  const { cert, key } = createCertificate({ name: 'cache', for: [expected] })
  await using server = createServer({ cert, key }, (socket) => socket.resume().end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const config = await scratch.write(
    'engine.yml',
    JSON.stringify({ tls_config: { ca: cert, server_name: serverName } }),
  )
  await using _ = openEngineMember('a', `rediss://${host}:${(server.address() as AddressInfo).port}`, config)
  const [socket] = await once(server, 'secureConnection')
  expect(socket.servername).toBe(expected)
})

test('with TLS, a member trusts the authorities in SSL_CERT_FILE', { tags: ['redis'] }, async () => {
  await using scratch = await scratchDirectory()
  const { cert, key } = createCertificate({ name: 'cache', for: ['127.0.0.1'] })
  await using server = createServer({ cert, key }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  // A client that does not trust the certificate sends no command.
  const commands: unknown[] = []
  server.on('secureConnection', (socket) => socket.on('data', (data) => commands.push(data)).on('error', () => {}))
  await using router = await startRouter('tocsin', {
    configFile: await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]'),
    directory: scratch.path,
    flags: [`--cluster.engine=rediss://127.0.0.1:${(server.address() as AddressInfo).port}`],
    program: ['env', `SSL_CERT_FILE=${await scratch.write('ca.pem', cert)}`, ...serverCommand],
  })
  await expect.poll(() => commands.length).toBeGreaterThan(0)
  expect(router.process.output()).not.toMatch(/certificate/)
})

test('a member that was busy for three seconds goes on with the engine', { tags: ['redis'] }, async () => {
  await using scratch = await scratchDirectory()
  await using server = await startRedisServer(scratch)
  await using member = openEngineMember('a', `redis://127.0.0.1:${server.port}`)
  const { cluster, connected, problems } = member
  await connected
  await nextIteration()
  const turn = cluster.turns.take('key')
  // The next event loop iteration sends the command, and the answer arrives while this test blocks the event loop.
  await nextIteration()
  const end = performance.now() + 3000
  while (performance.now() < end);
  expect(await turn).toBe(true)
  expect(problems).toEqual([undefined])
})
