// Engines of several servers: sentinels that replace a lost primary, and a cluster of Redis or Valkey that moves the
// keys to another node.
// @module-tag redis
// @module-tag valkey

import { expect, test } from 'vitest'
import { type EngineMember, openEngineMember } from '../../support/cluster/engine-member.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { engineProgram, engines, startRedisServer } from '../../support/processes/redis-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'

/** Each member writes a row, and the other one receives it. Afterwards, only one of them may notify. */
async function expectExchange(members: readonly EngineMember[], text: string): Promise<void> {
  for (const { cluster } of members) await expect.poll(() => cluster.problem).toBeUndefined()
  for (const { cluster, log } of members) log.set(`${text} of ${cluster.name}`, text)
  const rows = members.map(({ cluster }) => `${text} of ${cluster.name}: ${text}`)
  for (const { log } of members) await expect.poll(() => log.texts).toEqual(expect.arrayContaining(rows))
  const turns = members.map(({ cluster }) => Promise.resolve(cluster.turns.take(text)).then(() => cluster.name))
  await Promise.race(turns)
  const others = await Promise.race([Promise.all(turns), new Promise((resolve) => setTimeout(resolve, 1000))])
  expect(others).toBeUndefined()
}

// A machine that has died refuses nothing, and neither does a process that is stopped.
test.each(engines)('%s: sentinels replace a lost primary, although the first of them is silent', async (engine) => {
  await using scratch = await scratchDirectory()
  await using primary = await startRedisServer(scratch, { engine })
  await using replica = await startRedisServer(scratch, {
    engine,
    flags: ['--replicaof', `127.0.0.1 ${primary.port}`, '--repl-diskless-sync-delay', '0'],
  })
  await expect.poll(() => replica.command('INFO', 'replication')).toContain('master_link_status:up')
  await using processes = new AsyncDisposableStack()
  const startSentinel = async () => {
    const port = await freePort()
    const file = await scratch.write(
      `sentinel-${port}.conf`,
      `port ${port}
bind 127.0.0.1
sentinel monitor main 127.0.0.1 ${primary.port} 2
sentinel down-after-milliseconds main 1000
sentinel failover-timeout main 3000
`,
    )
    return { port, process: processes.use(startProcess([engineProgram(engine), file, '--sentinel'])) }
  }
  const sentinels = [await startSentinel(), await startSentinel(), await startSentinel()] as const
  for (const { process } of sentinels) await process.printed(/^(?=.*\+slave slave)(?:.*\+sentinel ){2}/s)
  const url = `redis+sentinel://${sentinels.map(({ port }) => `127.0.0.1:${port}`).join(',')}/main`
  await using a = openEngineMember('a', url)
  await using b = openEngineMember('b', url)
  await expectExchange([a, b], 'before')
  for (const { process } of [primary, sentinels[0]]) process.signal('SIGSTOP')
  await sentinels[1].process.printed(/\+switch-master/)
  await expectExchange([a, b], 'after')
  expect(await replica.command('HLEN', '{tocsin}:rows:notification log')).toBe('4')
})

test.each(engines)('%s: a cluster moves the keys to another node', async (engine) => {
  await using scratch = await scratchDirectory()
  await using servers = new AsyncDisposableStack()
  const start = async (name: string) =>
    servers.use(
      await startRedisServer(scratch, {
        engine,
        flags: ['--cluster-enabled', 'yes', '--cluster-config-file', `${name}.conf`],
      }),
    )
  const nodes = [await start('a'), await start('b'), await start('c')] as const
  const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`)
  await nodes[0].command('--cluster', 'create', ...addresses, '--cluster-yes')
  await expect.poll(() => nodes[0].command('CLUSTER', 'INFO')).toContain('cluster_state:ok')
  const url = `redis+cluster://${addresses.join(',')}`
  await using a = openEngineMember('a', url)
  await using b = openEngineMember('b', url)
  await expectExchange([a, b], 'before')

  const slot = await nodes[0].command('CLUSTER', 'KEYSLOT', '{tocsin}')
  const sizes = await Promise.all(nodes.map((node) => node.command('CLUSTER', 'COUNTKEYSINSLOT', slot)))
  const from = nodes[sizes.findIndex((size) => size !== '0')] as (typeof nodes)[0]
  const to = nodes.find((node) => node !== from) as (typeof nodes)[0]
  const fromId = await from.command('CLUSTER', 'MYID')
  const toId = await to.command('CLUSTER', 'MYID')
  await to.command('CLUSTER', 'SETSLOT', slot, 'IMPORTING', fromId)
  await from.command('CLUSTER', 'SETSLOT', slot, 'MIGRATING', toId)
  const keys = (await from.command('CLUSTER', 'GETKEYSINSLOT', slot, '100')).split('\n')
  await from.command('MIGRATE', '127.0.0.1', `${to.port}`, '', '0', '5000', 'REPLACE', 'KEYS', ...keys)
  for (const node of [to, from]) await node.command('CLUSTER', 'SETSLOT', slot, 'NODE', toId)
  await expectExchange([a, b], 'after')
  expect(await to.command('HLEN', '{tocsin}:rows:notification log')).toBe('4')
})

test.each([
  { engine: 'redis', announced: 'ip', host: 'localhost', problem: undefined },
  { engine: 'valkey', announced: 'hostname', host: 'localhost', problem: undefined },
  { engine: 'valkey', announced: 'ip', host: '127.0.0.1', problem: expect.stringContaining('for another name') },
] as const)(
  '$engine: a cluster with a certificate for localhost, at $host, whose node announces its $announced',
  async ({ engine, announced, host, problem }) => {
    await using scratch = await scratchDirectory()
    const authority = createCertificate({ name: 'authority' })
    const { cert, key } = createCertificate({ name: 'node', for: ['localhost'], issuer: authority })
    const port = await freePort()
    const settings = {
      'cluster-enabled': 'yes',
      'cluster-port': `${await freePort()}`,
      'cluster-announce-ip': '127.0.0.1',
      'cluster-announce-hostname': 'localhost',
      'cluster-preferred-endpoint-type': announced,
      'tls-port': `${port}`,
      'tls-cluster': 'yes',
      'tls-auth-clients': 'no',
      'tls-cert-file': await scratch.write('cert.pem', cert),
      'tls-key-file': await scratch.write('key.pem', key),
      'tls-ca-cert-file': await scratch.write('ca.pem', authority.cert),
    }
    const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value])
    await using node = await startRedisServer(scratch, { engine, flags })
    await node.command('CLUSTER', 'ADDSLOTSRANGE', '0', '16383')
    await expect.poll(() => node.command('CLUSTER', 'INFO')).toContain('cluster_state:ok')
    const config = await scratch.write('engine.yml', 'tls_config: { ca_file: ca.pem }')
    await using member = openEngineMember('a', `rediss+cluster://${host}:${port}`, config)
    expect(await member.connected).toEqual(problem)
  },
)
