// The cluster port knows no logins, so a server that has some opens it only on request, and says when everyone can
// join.
// @module-tag bulk

import { hashSync } from 'bcryptjs'
import { describe, expect, test } from 'vitest'
import { writeClusterTlsConfig } from '../../support/cluster/tls-config.ts'
import { basic, bearer, securedServer, tokenEntries, tokenOf } from '../../support/identity/secured-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const roles = { tocsin: { tokens: tokenEntries('root'), role_bindings: [{ role: 'admin', tokens: ['root'] }] } }
const passwords = { basic_auth_users: { ada: hashSync('secret', 4) } }
const policy = { tocsin: { silence_policy: [{ max_duration: '1h' }] } }
const warning = 'Whoever reaches the cluster port'

async function start(webConfig: object, clusterFlags: readonly string[]) {
  const server = await securedServer(webConfig, { clusterFlags })
  const credentials = 'basic_auth_users' in webConfig ? basic('ada', 'secret') : bearer(tokenOf('root'))
  const get = (path: string) => server.send(`GET ${path}`, credentials)
  return Object.assign(server, { get, operation: async () => (await get('/api/tocsin/v1/operation')).json() })
}

describe('without a flag for the cluster', () => {
  test.each([
    ['roles', roles],
    ['passwords', passwords],
    ['passwords and a policy', { ...passwords, ...policy }],
  ])('%s keep the port closed, and the log says how to open it', async (_, webConfig) => {
    await using server = await start(webConfig, [])
    expect(server.clusterPorts).toEqual([])
    expect(server.log.join()).toMatch(/The cluster port stays closed.*--cluster\.listen-address=0\.0\.0\.0:9094/)
    expect((await server.get('/api/v2/status')).json().cluster).toEqual({ status: 'disabled', peers: [] })
    const { text: metrics } = await server.get('/metrics')
    expect(metrics).toContain('\nalertmanager_cluster_enabled 0\n')
    expect(metrics).toContain('\nalertmanager_cluster_members 1\n')
  })

  test.each([
    ['nothing', {}],
    ['a policy that everyone may override', policy],
  ])('a web configuration with %s opens it, as Alertmanager does', async (_, webConfig) => {
    await using server = await start(webConfig, [])
    expect(server.clusterPorts).toEqual(['9094'])
    expect(server.log.join()).not.toContain('cluster port')
    expect((await server.operation()).cluster).not.toHaveProperty('bypassesLogins')
  })
})

test.each([
  ['without TLS', undefined, true],
  ['with TLS for everyone', 'VerifyClientCertIfGiven', true],
  ['with TLS for members', 'RequireAndVerifyClientCert', undefined],
])('a flag opens the port in spite of roles, %s', async (_, clientAuth, bypassesLogins) => {
  await using scratch = await scratchDirectory()
  const tls = clientAuth && [`--cluster.tls-config=${await writeClusterTlsConfig(scratch, clientAuth)}`]
  await using server = await start(roles, ['--cluster.label=ours', ...(tls ?? [])])
  expect(server.clusterPorts).toEqual(['9094'])
  expect(server.log.join().includes(warning)).toBe(bypassesLogins === true)
  expect((await server.operation()).cluster.bypassesLogins).toBe(bypassesLogins)
})

test('a flag opens the port in spite of passwords, with a warning', async () => {
  await using server = await start(passwords, ['--cluster.listen-address=0.0.0.0:9094'])
  expect(server.clusterPorts).toEqual(['9094'])
  expect(server.log.join()).toContain(warning)
  expect((await server.operation()).cluster.bypassesLogins).toBe(true)
})

test('a cluster that the flags disable causes no message', async () => {
  await using server = await start(roles, ['--cluster.listen-address='])
  expect(server.clusterPorts).toEqual([])
  expect(server.log.join()).not.toContain('cluster port')
})
