// Without a --cluster.* flag, the web port decides where the server listens for replicas, if at all.
// @module-tag bulk

import { hashSync } from 'bcryptjs'
import { describe, expect, test } from 'vitest'
import { openGossipCluster } from '../../../src/cluster/gossip/gossip-cluster.ts'
import { JoinedMarker } from '../../../src/cluster/gossip/joined-marker.ts'
import { minute, second } from '../../../src/model/time/instant.ts'
import { VirtualPeers } from '../../support/cluster/virtual-peers.ts'
import { basic, mutualTls, tokenEntries } from '../../support/identity/secured-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { authority, certificateFor } from '../../support/servers/listening-server.ts'
import { memoryStorage } from '../../support/storage/memory-storage.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const passwords = { basic_auth_users: { ada: hashSync('secret', 4) } }
const roles = { tocsin: { tokens: tokenEntries('root'), role_bindings: [{ role: 'admin', tokens: ['root'] }] } }
const tls = (type: string, more = {}) => ({ tls_server_config: { ...mutualTls, client_auth_type: type, ...more } })
const webOn = (...hosts: readonly string[]) => hosts.map((host) => `--web.listen-address=${host}:9093`)
const flag = '--cluster.listen-address=0.0.0.0:9094'

interface Setup {
  readonly flags?: readonly string[]
  readonly web?: object
  readonly wasJoined?: boolean
  readonly hasAlertmanagerFiles?: boolean
}

/** Starts a server whose cluster port is on a virtual network, at 10.0.0.1. */
async function start({ flags = [], web = {}, wasJoined, hasAlertmanagerFiles }: Setup) {
  const scratch = await scratchDirectory()
  const { cert, key } = certificateFor('server')
  for (const [name, text] of Object.entries({ 'server.crt': cert, 'server.key': key, 'ca.crt': authority.cert }))
    await scratch.write(name, text)
  if (hasAlertmanagerFiles) await scratch.write('nflog', '')
  const configure = (config: object) => scratch.write('web.yml', JSON.stringify(config))
  const peers = new VirtualPeers()
  peers.hosts.set('server', ['10.0.0.1']).set('replica', ['10.0.0.2'])
  const { clock } = peers
  const storage = memoryStorage()
  if (wasJoined) new JoinedMarker(storage).set(clock.now())
  const log: string[] = []
  const hosts: string[] = []
  const app = await virtualApp(
    [
      `--config.file=${await scratch.write('a.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')}`,
      `--web.config.file=${await configure(web)}`,
      `--storage.path=${scratch.path}`,
      ...flags,
    ],
    {
      clock,
      logSink: { write: (line) => void log.push(line) },
      openStorage: async () => storage,
      openCluster: (options) => {
        hosts.push(options.listenAddress.host)
        return openGossipCluster({
          ...options,
          listenAddress: { host: '10.0.0.1', port: '9094' },
          openTransport: (_, handlers) => peers.network.opener('10.0.0.1')(handlers),
        })
      },
    },
  )
  return {
    clock,
    hosts,
    configure,
    log: () => log.join(),
    get: (url: string) => app.server.inject({ url, headers: basic('ada', 'secret') }),
    async operation() {
      return (await this.get('/api/tocsin/v1/operation')).json()
    },
    /** Starts a replica that has the server as its peer, and returns whether it gets in. */
    async admitsReplica(): Promise<boolean> {
      const replica = await peers.open('replica', {})
      await clock.advance(5 * second)
      return replica.members.length > 1
    },
    async [Symbol.asyncDispose]() {
      const closed = app.close()
      await clock.advance(10 * second)
      await closed
      await scratch[Symbol.asyncDispose]()
    },
  }
}

test.each<[string, Setup, string | undefined]>([
  ['the default address', {}, '0.0.0.0'],
  ['all IPv6 addresses', { flags: webOn('[::]') }, '0.0.0.0'],
  ['loopback', { flags: webOn('127.0.0.1') }, '127.0.0.1'],
  ['IPv6 loopback', { flags: webOn('[::1]') }, '::1'],
  ['a host name', { flags: webOn('localhost') }, '127.0.0.1'],
  ['several addresses', { flags: webOn('localhost', '127.0.1.1', '[0:0:0:0:0:0:0:1]', '[fd00::7]') }, 'fd00::7'],
  ['only loopback addresses', { flags: webOn('[::1]', '127.0.0.1') }, '::1'],
  ['one address and all', { flags: webOn('10.0.0.7', '0.0.0.0') }, '0.0.0.0'],
  ['loopback and the default as a flag', { flags: [...webOn('127.0.0.1'), flag] }, '0.0.0.0'],
  ['loopback and another cluster flag', { flags: [...webOn('127.0.0.1'), '--cluster.label=a'] }, '0.0.0.0'],
  ['passwords', { web: passwords }, undefined],
  ['verified certificates', { web: tls('RequireAndVerifyClientCert') }, undefined],
  ['any certificate', { web: tls('RequireAnyClientCert') }, undefined],
  [
    'certificates with certain names',
    { web: tls('VerifyClientCertIfGiven', { client_allowed_sans: ['a'] }) },
    undefined,
  ],
  ['optional certificates', { web: tls('VerifyClientCertIfGiven') }, '0.0.0.0'],
])('a web port with %s', async (_, setup, host) => {
  await using server = await start(setup)
  expect(server.hosts).toEqual(host === undefined ? [] : [host])
  expect(server.log()).not.toContain('Replicas may')
})

describe('the log and the Status tab name the missing flag', () => {
  test.each<[string, Setup, boolean]>([
    ['closed, after replicas had joined', { web: passwords, wasJoined: true }, true],
    ['on loopback, after replicas had joined', { flags: webOn('127.0.0.1'), wasJoined: true }, true],
    ['closed, after an import', { web: passwords, hasAlertmanagerFiles: true }, true],
    ['on one address, after an import', { flags: webOn('10.0.0.1'), hasAlertmanagerFiles: true }, true],
    ['on all addresses', { wasJoined: true, hasAlertmanagerFiles: true }, false],
    ['opened by a flag', { web: passwords, flags: [flag], wasJoined: true }, false],
    ['disabled', { web: passwords, flags: ['--cluster.listen-address='], wasJoined: true }, false],
  ])('or not, with a port that is %s', async (_, setup, isNamed) => {
    await using server = await start(setup)
    expect(/level=WARN[^\n]*Replicas may be unable to join[^\n]*=0\.0\.0\.0:9094/.test(server.log())).toBe(isNamed)
    expect((await server.operation()).missingClusterFlag).toBe(isNamed ? flag : undefined)
  })

  test('only until a replica has joined', async () => {
    await using server = await start({ flags: webOn('10.0.0.1'), wasJoined: true })
    expect(await server.admitsReplica()).toBe(true)
    expect(await server.operation()).not.toHaveProperty('missingClusterFlag')
  })
})

describe('logins that are added while the server runs', () => {
  test.each([
    ['passwords', passwords],
    ['roles', roles],
  ])('close the port: %s', async (_, web) => {
    await using server = await start({})
    await server.clock.advance(minute)
    await server.configure(web)
    await server.clock.advance(second)
    expect(await server.admitsReplica()).toBe(false)
    expect(server.log()).toContain('The cluster port stays closed')
  })

  test('close it only after the wait for former replicas, so that the server becomes ready', async () => {
    await using server = await start({ wasJoined: true })
    await server.configure(passwords)
    await server.clock.advance(minute)
    expect((await server.get('/-/ready')).statusCode).toBe(200)
    expect(await server.admitsReplica()).toBe(false)
  })

  test('do not split a running cluster, but cause warnings', async () => {
    await using server = await start({})
    expect(await server.admitsReplica()).toBe(true)
    await server.configure(passwords)
    await server.clock.advance(minute)
    expect(await server.operation()).toMatchObject({
      missingClusterFlag: flag,
      cluster: { bypassesLogins: true, members: [{}, {}] },
    })
    expect(server.log()).toContain('Whoever reaches the cluster port')
  })

  test('leave a port open that a flag has asked for', async () => {
    await using server = await start({ flags: [flag] })
    await server.configure(passwords)
    await server.clock.advance(minute)
    expect(await server.admitsReplica()).toBe(true)
  })
})
