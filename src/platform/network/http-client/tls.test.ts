import type { TLSSocket } from 'node:tls'
import { afterEach, describe, expect, test } from 'vitest'
import { HttpFixture, httpConfig } from '../../../../test/support/integrations/http-network.ts'
import { createCertificate } from '../../../../test/support/servers/certificates.ts'
import type { TlsConfig } from '../../schema/http-client/tls.ts'
import { Secret } from '../../schema/secret.ts'
import { checkTls } from './tls.ts'

const authority = createCertificate({ name: 'authority' })
const other = createCertificate({ name: 'other authority' })
const server = createCertificate({ name: 'server', for: ['127.0.0.1', 'localhost'], issuer: authority })
const named = createCertificate({ name: 'named', for: ['hook.test'], issuer: authority })
const intermediate = createCertificate({ name: 'intermediate', issuer: authority, isAuthority: true })
const chained = createCertificate({ name: 'chained', for: ['127.0.0.1'], issuer: intermediate })
const short = {
  ...createCertificate({ name: 'short', for: ['127.0.0.1'], issuer: authority, rsaBits: 1024 }),
  ciphers: 'DEFAULT@SECLEVEL=0',
}
const broken = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n'
const client = createCertificate({ name: 'client', issuer: authority })

const fixture = new HttpFixture()
afterEach(() => fixture.close())

function connect(tls: Partial<TlsConfig>, http: { enableHttp2?: boolean } = {}) {
  return fixture.connect({ ...http, tlsConfig: tlsConfig(tls) })
}

function tlsConfig(given: Partial<TlsConfig>): TlsConfig {
  return { ...httpConfig().tlsConfig, ...given }
}

describe('the certificate of a server', () => {
  test.each([
    ['is refused when its authority is unknown', server, {}, /self-signed certificate|unable to (get|verify)/],
    [
      'is refused when it is from another authority',
      server,
      { ca: other.cert },
      /self-signed certificate|unable to (get|verify)/,
    ],
    [
      'is refused when it is for another name',
      named,
      { ca: authority.cert },
      /another name \(it is for DNS:hook\.test\)/,
    ],
    ['is accepted when its authority is known', server, { ca: authority.cert }, undefined],
    ['is accepted when it is for server_name', named, { ca: authority.cert, serverName: 'hook.test' }, undefined],
    [
      'is accepted when it is for a server_name that is an address',
      createCertificate({ name: 'other', for: ['192.0.2.7'], issuer: authority }),
      { ca: authority.cert, serverName: '192.0.2.7' },
      undefined,
    ],
    ['is accepted when verification is skipped', named, { insecureSkipVerify: true }, undefined],
    [
      'is accepted when one of several authorities is its issuer',
      server,
      { ca: other.cert + authority.cert },
      undefined,
    ],
    ['is accepted when its issuer is known, but not the root', chained, { ca: intermediate.cert }, undefined],
    ['is accepted when one of the authorities is broken', server, { ca: broken + authority.cert }, undefined],
    ['is accepted with an RSA key of 1024 bits', short, { ca: authority.cert }, undefined],
  ] as const)('%s', async (_, pair, tls, error) => {
    const target = await fixture.serve(undefined, { tls: pair })
    const outcome = await connect(tls)(target.url)
    if (error === undefined) expect(outcome).toMatchObject({ status: 200 })
    else expect(outcome).toEqual({ isUnsent: true, error: expect.stringMatching(error) })
  })

  test('is verified with the present content of ca_file', async () => {
    const target = await fixture.serve((_, response) => response.setHeader('Connection', 'close').end(), {
      tls: server,
    })
    const files = await fixture.files()
    const caFile = await files.write('ca.pem', other.cert)
    const send = connect({ caFile })
    expect(await send(target.url)).toHaveProperty('error')
    await files.write('ca.pem', authority.cert)
    expect(await send(target.url)).toMatchObject({ status: 200 })
    await files.write('ca.pem', 'garbage')
    expect(await send(target.url)).toEqual({
      isUnsent: true,
      error: `Post "<redacted>": unable to use specified CA cert file ${caFile}: tls_config.ca_file contains no valid certificate; it needs one in PEM format, with a line -----BEGIN CERTIFICATE-----`,
    })
  })
})

test('a renegotiation that the server asks for is refused, as in Go', async () => {
  const target = await fixture.serve(
    (_, response) => (response.socket as TLSSocket).renegotiate({}, () => response.end()),
    { tls: { ...server, maxVersion: 'TLSv1.2' } },
  )
  expect(await connect({ ca: authority.cert })(target.url)).toEqual({
    error: expect.stringMatching(/handshake failure/),
  })
  expect(target.requests).toHaveLength(1)
})

describe('the certificate of a client', () => {
  const mutual = { ...server, ca: authority.cert, requestCert: true, rejectUnauthorized: true }

  test('is sent, from texts or from files', async () => {
    const target = await fixture.serve(undefined, { tls: mutual })
    const files = await fixture.files()
    const certFile = await files.write('cert.pem', client.cert)
    const keyFile = await files.write('key.pem', client.key)
    const ca = authority.cert
    expect(await connect({ ca, cert: client.cert, key: new Secret(client.key) })(target.url)).toMatchObject({
      status: 200,
    })
    expect(await connect({ ca, certFile, keyFile })(target.url)).toMatchObject({ status: 200 })
    expect(await connect({ ca })(target.url)).toHaveProperty('error')
  })

  test('from a missing file: a failure with its path', async () => {
    const target = await fixture.serve(undefined, { tls: mutual })
    expect(await connect({ certFile: '/nowhere/cert', keyFile: '/nowhere/key' })(target.url)).toEqual({
      isUnsent: true,
      error:
        'Post "<redacted>": unable to read client cert: unable to read file /nowhere/cert: ENOENT: there is no such file; check tls_config.cert_file',
    })
  })
})

describe('versions', () => {
  test.each([
    ['TLSv1.2', { maxVersion: 'TLS12' }, true],
    ['TLSv1.2', { minVersion: 'TLS13' }, false],
    ['TLSv1.3', { minVersion: 'TLS13' }, true],
    ['TLSv1.3', { maxVersion: 'TLS12' }, false],
    ['TLSv1.1', { minVersion: 'TLS11' }, true],
    ['TLSv1.1', {}, false],
  ] as const)('a server with %s, a client with %j: connected %s', async (version, limits, isConnected) => {
    const legacyOptions = version === 'TLSv1.1' ? { ciphers: 'DEFAULT@SECLEVEL=0' } : {}
    const target = await fixture.serve(undefined, {
      tls: { ...server, minVersion: version, maxVersion: version, ...legacyOptions },
    })
    const outcome = await connect({ ca: authority.cert, ...limits })(target.url)
    expect(outcome.status === 200).toBe(isConnected)
  })
})

describe('HTTP/2', () => {
  test.each([
    [true, true, '2.0'],
    [true, false, '1.1'],
    [false, true, '1.1'],
  ])('enabled %s, offered %s: HTTP/%s', async (enableHttp2, http2, spoken) => {
    const target = await fixture.serve((_, response) => response.end('x'), { tls: server, http2 })
    const send = connect({ ca: authority.cert }, { enableHttp2 })
    const responses = await Promise.all(Array.from({ length: 20 }, () => send(`${target.url}/p?q`)))
    expect(responses.map((response) => response.status)).toEqual(Array.from({ length: 20 }, () => 200))
    expect(new Set(target.requests.map(({ httpVersion }) => httpVersion))).toEqual(new Set([spoken]))
    expect(target.requests[0]).toMatchObject({
      url: '/p?q',
      body: '{"a":1}\n',
      headers: { 'content-type': 'application/json' },
    })
    if (spoken === '2.0') expect(target.connections).toBe(1)
  })
})

describe('at start', () => {
  test.each([
    ['a missing CA file', { caFile: '/nowhere/ca' }, 'unable to read CA cert: unable to read file /nowhere/ca: ENOENT'],
    ['an invalid CA', { ca: 'garbage' }, 'unable to use specified CA cert inline'],
    ['a broken CA', { ca: broken }, 'unable to use specified CA cert inline'],
    [
      'a key of another certificate',
      { cert: client.cert, key: new Secret(server.key) },
      /^unable to use specified client cert & key: /,
    ],
    [
      'an invalid key',
      { cert: client.cert, key: new Secret('-----BEGIN') },
      /^unable to use specified client cert & key: /,
    ],
  ])('%s is an error', (_, tls, error) => {
    expect(() => checkTls(tlsConfig(tls))).toThrow(error)
  })

  test('valid certificates, or none, are accepted', () => {
    checkTls(undefined)
    checkTls(tlsConfig({}))
    checkTls(tlsConfig({ ca: authority.cert, cert: client.cert, key: new Secret(client.key) }))
  })
})
