// With client_allowed_sans, a client needs an allowed certificate, a login, or an excluded path.
// @module-tag bulk

import { Socket } from 'node:net'
import { hashSync } from 'bcryptjs'
import { describe, expect, test } from 'vitest'
import { acceptsClient } from '../../../src/api/web/tls.ts'
import { parseWebConfig } from '../../../src/api/web/web-config.ts'
import {
  basic,
  bearer,
  mutualTls,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import type { KeyAndCertificate } from '../../support/servers/certificates.ts'
import { certificateFor } from '../../support/servers/listening-server.ts'
import { protocols } from '../../support/servers/status-clients.ts'

const allowed = certificateFor('ada', ['good.example'])
const otherName = certificateFor('ada', ['other.example'])
const names = ['good.example']
const passwords = { basic_auth_users: { ada: hashSync('secret', 4) } }

function tls(client_allowed_sans: readonly string[] | null, client_auth_type = 'VerifyClientCertIfGiven'): object {
  return {
    tls_server_config: { ...mutualTls, client_auth_type, client_allowed_sans },
    basic_auth_excluded_paths: ['/-/ready'],
  }
}

describe.each(['HTTP/1.1 over TLS', 'HTTP/2'] as const)('%s', (protocol) => {
  /** Returns the statuses for a client without a certificate, one with the allowed name, and one with another name. */
  function statuses(server: SecuredServer, { path = '/api/v2/silences', headers = {} } = {}): Promise<unknown[]> {
    return Array.fromAsync([undefined, allowed, otherName], async (certificate: KeyAndCertificate | undefined) => {
      using send = protocols[protocol].open(server.port, certificate)
      return await send({ method: 'GET', path, headers }).catch(() => 'closed')
    })
  }

  test.each([
    ['VerifyClientCertIfGiven', names, [401, 200, 'closed'], [200, 200, 'closed']],
    ['VerifyClientCertIfGiven', [], [401, 401, 401], [200, 200, 200]],
    ['VerifyClientCertIfGiven', null, [200, 200, 200], [200, 200, 200]],
    ['RequestClientCert', names, [401, 200, 'closed'], [200, 200, 'closed']],
    ['RequestClientCert', [], [401, 401, 401], [200, 200, 200]],
    ['RequireAnyClientCert', [], ['closed', 'closed', 'closed'], ['closed', 'closed', 'closed']],
    ['RequireAndVerifyClientCert', [], ['closed', 'closed', 'closed'], ['closed', 'closed', 'closed']],
    ['RequireAndVerifyClientCert', null, ['closed', 200, 200], ['closed', 200, 200]],
  ])('%s with %j gives %j, and %j with a login or an excluded path', async (type, sans, alone, otherwise) => {
    await using server = await securedServer(tls(sans, type))
    expect(await statuses(server)).toEqual(alone)
    expect(await statuses(server, { headers: basic('ada', 'secret') })).toEqual(alone)
    expect(await statuses(server, { path: '/-/ready' })).toEqual(otherwise)
    await server.configure({ ...tls(sans, type), ...passwords })
    expect(await statuses(server, { headers: basic('ada', 'secret') })).toEqual(otherwise)
    expect(await statuses(server)).not.toContain(200)
  })

  test('a token is a login, and a silence policy is none', async () => {
    await using server = await securedServer({ ...tls(names), tocsin: { silence_policy: [{ max_duration: '1h' }] } })
    expect(await statuses(server)).toEqual([401, 200, 'closed'])
    await server.configure({
      ...tls(names),
      tocsin: { tokens: tokenEntries('ci'), role_bindings: [{ role: 'viewer', tokens: ['ci'] }] },
    })
    expect(await statuses(server, { headers: bearer(tokenOf('ci')) })).toEqual([200, 200, 'closed'])
  })

  test('a certificate stops being a login when the last name is deleted', async () => {
    const tocsin = {
      client_certificates: [{ subject: 'CN=ada', name: 'ada' }],
      role_bindings: [{ role: 'admin', users: ['ada'] }],
    }
    await using server = await securedServer({ ...tls(names), tocsin })
    expect(await statuses(server)).toEqual([401, 200, 'closed'])
    await server.configure({ ...tls([]), tocsin })
    expect(await statuses(server)).toEqual([401, 401, 401])
  })

  test('the names apply until the restart that turns TLS off', async () => {
    await using server = await securedServer(tls(names))
    await server.configure({})
    expect(await statuses(server)).toEqual([401, 200, 'closed'])
  })
})

test('the names do not apply before the restart that turns TLS on', async () => {
  await using server = await securedServer({})
  await server.configure(tls(names))
  expect((await server.send('GET /api/v2/silences')).status).toBe(200)
})

test.each([
  [names, false],
  [[], false],
  [null, true],
])('with %j, whether a port without logins accepts a client without a certificate is %s', (sans, isAccepted) => {
  const { tlsServerConfig } = parseWebConfig(JSON.stringify(tls(sans)), 'web.yml')
  const socket = Object.assign(new Socket(), { getPeerCertificate: () => ({}) as never })
  expect(acceptsClient(tlsServerConfig, socket)).toBe(isAccepted)
})
