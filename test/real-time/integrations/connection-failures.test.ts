// Wrong set-ups of mails and webhooks, against real sockets: the error alone names the cause, and the key that mends
// it.

import type { LookupFunction, Socket } from 'node:net'
import { createServer as createTlsServer, type TlsOptions } from 'node:tls'
import { afterEach, describe, expect, test } from 'vitest'
import { email } from '../../../src/integrations/email/email.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { SmtpTransport } from '../../../src/integrations/smtp/smtp-transport.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import { decodeText } from '../../../src/platform/schema/decode-text.ts'
import { httpClient } from '../../../src/platform/schema/http-client/http-client.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { decodeEmail, emailDelivery } from '../../support/integrations/email-fixture.ts'
import { HttpFixture } from '../../support/integrations/http-network.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { type SmtpScript, smtpPeer } from '../../support/servers/smtp-peer.ts'

const authority = createCertificate({ name: 'authority' })
const valid = createCertificate({ name: 'valid', for: ['127.0.0.1'], issuer: authority })
const expired = createCertificate({ name: 'expired', for: ['127.0.0.1'], issuer: authority, lastYear: 2021 })
const misnamed = createCertificate({ name: 'misnamed', for: ['other.test'], issuer: authority })
const selfSigned = createCertificate({ name: 'self', for: ['127.0.0.1'] })
const trusted = { tls_config: { ca: authority.cert } }
const mutual = { ...valid, ca: authority.cert, requestCert: true }

const clock = new SystemClock()
const fixture = new HttpFixture()
const opened: (() => unknown)[] = []
afterEach(async () => {
  for (const close of opened.splice(0)) await close()
  await fixture.close()
})

/** Knows no name, and never answers for `slow.test`. */
const lookup: LookupFunction = (host, _, callback) => {
  const error = Object.assign(new Error(`lookup ${host}: no such host`), { code: 'ENOTFOUND' })
  if (host !== 'slow.test') setImmediate(() => callback(error, []))
}

/** Starts a server, and returns its port. */
type Serve = () => Promise<number>

const raw = (behave: (socket: Socket) => void) => async () => (await fixture.serveRaw(behave)).port
const silent = raw(() => {})
const says = (text: string) => raw((socket) => socket.resume().write(text))
const firewall = raw((socket) => socket.once('data', () => socket.resetAndDestroy()))
const closed: Serve = async () => {
  const server = await fixture.serveRaw(() => {})
  await server.close()
  return server.port
}
const http: Serve = async () => (await fixture.serve()).port
const https = (tls: TlsOptions & typeof valid) => async () => (await fixture.serve(undefined, { tls })).port
const smtps = (options: TlsOptions) => {
  const server = createTlsServer(options, (socket) => socket.on('error', () => {}).write('220 ready\r\n'))
  return raw((socket) => server.emit('connection', socket))
}
const smtp = (script: SmtpScript) => async () => {
  const peer = await smtpPeer(script)
  opened.push(() => peer[Symbol.asyncDispose]())
  return peer.port
}
const startTls = (certificate: typeof valid) => smtp({ certificate, extensions: ['STARTTLS'] })

/** Only rows that expect a timeout have a short limit, so a slow machine fails no other. */
function signalFor(expected: RegExp): AbortSignal {
  return AbortSignal.timeout(expected.source.includes('waiting') ? 1500 : 20_000)
}

function expectExplained(error: string | undefined, expected: RegExp): void {
  expect(error).toMatch(expected)
  expect(error).not.toMatch(/SSL routines|deps\/|Node\.js|use-system-ca|ERR_|\n/)
}

describe('a mail', () => {
  const plain = { require_tls: false }
  const implicit = { ...trusted, force_implicit_tls: true }
  const login = { auth_username: 'user', auth_password: 'hunter22' }
  const denied = { MAIL: ['530 5.7.0 Authentication required'] }
  const rows: readonly (readonly [string, Serve, object, RegExp])[] = [
    ['an unknown host', closed, { smarthost: 'mial.test:25' }, /host name is unknown \(lookup mial\.test.*smarthost/],
    ['no answer of DNS', closed, { smarthost: 'slow.test:25' }, /waiting for the address of the host.*resolv\.conf/],
    ['a closed port', closed, {}, /nothing listens on the port \(connect ECONNREFUSED.*smarthost/],
    [
      'STARTTLS to a port with TLS',
      smtps(valid),
      {},
      /waiting for the greeting on port \d+.*force_implicit_tls to true/,
    ],
    [
      'implicit TLS to a port with STARTTLS',
      startTls(valid),
      implicit,
      /does not speak TLS; set force_implicit_tls to false/,
    ],
    [
      'implicit TLS to a silent port',
      silent,
      implicit,
      /waiting for the TLS handshake on port \d+.*force_implicit_tls/,
    ],
    [
      'a port that hangs up',
      raw((socket) => socket.destroy()),
      {},
      /closed the connection.*force_implicit_tls to true/,
    ],
    [
      'a server_name that is another address',
      startTls(valid),
      { tls_config: { ...trusted.tls_config, server_name: '192.0.2.7' } },
      /certificate is for another name/,
    ],
    ['a firewall that resets TLS 1.3', firewall, implicit, /tls_config\.max_version: TLS12/],
    ['a port of IMAP', says('* OK IMAP ready\r\n'), {}, /does not speak SMTP \(it says: \* OK IMAP ready\).*smarthost/],
    [
      'a refusal as greeting',
      smtp({ greeting: '554 blocked' }),
      {},
      /: the server refused the connection: 554 blocked$/,
    ],
    [
      'a refused name',
      smtp({ replies: { EHLO: ['504 need FQDN'], HELO: ['504 need FQDN'] } }),
      {},
      /504 need FQDN; set hello/,
    ],
    ['no STARTTLS', smtp({}), {}, /does not offer STARTTLS.*set require_tls to false/],
    [
      'refused STARTTLS',
      smtp({ extensions: ['STARTTLS'], replies: { STARTTLS: ['454 no key'] } }),
      {},
      /STARTTLS was refused: 454 no key;.*require_tls/,
    ],
    ['a self-signed server', startTls(selfSigned), {}, /self-signed certificate;.* tls_config\.ca_file/],
    [
      'a self-signed server with implicit TLS',
      smtps(selfSigned),
      implicit,
      /self-signed certificate;.* tls_config\.ca_file/,
    ],
    ['an unknown authority', startTls(valid), {}, /unknown authority.* tls_config\.ca_file/],
    ['an expired certificate', startTls(expired), trusted, /has expired; renew it/],
    ['another name', startTls(misnamed), trusted, /another name.*other\.test.* tls_config\.server_name/],
    ['no client certificate', smtps(mutual), implicit, /demands a client certificate.* tls_config\.cert_file/],
    [
      'a missing file',
      startTls(valid),
      { tls_config: { ca_file: 'no.pem' } },
      /no\.pem: ENOENT: there is no such file \(the path starts at .*tls_config\.ca_file/,
    ],
    [
      'a missing login',
      smtp({ extensions: ['AUTH PLAIN'], replies: denied }),
      plain,
      /Authentication required;.*set auth_username/,
    ],
    [
      'AUTH only after STARTTLS',
      smtp({ extensions: ['STARTTLS'], replies: denied }),
      { ...plain, ...login },
      /required; set require_tls to true/,
    ],
    [
      'no AUTH',
      smtp({ replies: { RCPT: ['554 5.7.1 Relay access denied'] } }),
      { ...plain, ...login },
      /denied; auth_username was not used.*smarthost/,
    ],
    [
      'a wrong password',
      smtp({ extensions: ['AUTH PLAIN'], replies: { AUTH: ['535 bad'] } }),
      { ...plain, ...login },
      /535 bad; check auth_username and auth_password/,
    ],
    ['a refused sender', smtp({ replies: { MAIL: ['553 not yours'] } }), plain, /553 not yours;.* in from/],
    [
      'a server that hangs up',
      smtp({ replies: { DATA: ['hang up'] } }),
      plain,
      /closed the connection instead of the reply to DATA/,
    ],
    [
      'a silent token endpoint',
      silent,
      { auth_username: 'u', auth_xoauth2: { client_id: 'c', token_url: 'http://127.0.0.1:PORT' } },
      /waiting for an access token.*auth_xoauth2\.token_url/,
    ],
  ]
  test.each(rows)('%s', async (_, serve, options, expected) => {
    const entry = JSON.stringify({ to: 'a@x', from: 'b@x', smarthost: '127.0.0.1:PORT', html: '', ...options })
    const config = decodeEmail(entry.replaceAll(':PORT', `:${await serve()}`))
    const mail = new SmtpTransport({ clock, lookup })
    const network = new HttpNetwork({ clock, lookup, version: '1', environment: {} })
    const context = { externalURL: '', clock, network, mail }
    const integration = bindIntegration(
      email,
      { name: 'email', index: 0, sendResolved: false, config },
      { ...bareContext, ...context },
    )
    opened.push(() => void Promise.all([mail.close(), integration.close()]))
    const result = await integration.send(emailDelivery({ alertname: 'A' }), signalFor(expected))
    expectExplained(result.sent ? undefined : result.error, expected)
  })
})

describe('a request', () => {
  const plain = 'http://127.0.0.1:PORT'
  const secure = 'https://127.0.0.1:PORT'
  const behind = 'https://hook.test'
  const withPair = (cert: string, key: string) => ({ tls_config: { ca: authority.cert, cert, key } })
  const locked = '-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n'
  const rows: readonly (readonly [string, Serve, string, object, RegExp])[] = [
    ['an unknown host', closed, behind, {}, /host name is unknown \(lookup hook\.test.*the URL/],
    ['no answer of DNS', closed, 'http://slow.test', {}, /waiting for the address of the host.*resolv\.conf/],
    ['a closed port', closed, plain, {}, /nothing listens on the port \(connect ECONNREFUSED.*the URL/],
    ['a firewall that resets TLS 1.3', firewall, secure, {}, /tls_config\.max_version: TLS12/],
    ['https to a plain port', http, secure, {}, /does not speak TLS; begin the URL with http:\/\//],
    ['http to a port with TLS', https(valid), plain, {}, /expects TLS.* begin the URL with https:\/\//],
    [
      'http to a port that sends an alert',
      says('\x15\x03\x01\x00\x02\x02\x46'),
      plain,
      {},
      /port \d+ expects TLS; begin the URL with https/,
    ],
    ['a port of SSH', says('SSH-2.0-x\r\n'), plain, {}, /port \d+ does not speak HTTP \(it says: SSH-2\.0-x\)/],
    [
      'a reset',
      raw((socket) => socket.once('data', () => socket.resetAndDestroy())),
      plain,
      {},
      /closed the connection without an answer \(read ECONNRESET/,
    ],
    ['no handshake', silent, secure, {}, /waiting for the TLS handshake on port \d+.*http:\/\//],
    ['no response', silent, plain, {}, /waiting for the response from port \d+/],
    [
      'a self-signed server',
      https(selfSigned),
      secure,
      {},
      /self-signed certificate;.* http_config\.tls_config\.ca_file/,
    ],
    ['an unknown authority', https(valid), secure, {}, /unknown authority.* http_config\.tls_config\.ca_file/],
    ['an expired certificate', https(expired), secure, trusted, /has expired; renew it/],
    ['another name', https(misnamed), secure, trusted, /another name.*other\.test.*tls_config\.server_name/],
    ['no client certificate', https(mutual), secure, trusted, /demands a client certificate.*tls_config\.cert_file/],
    [
      'no client certificate for TLS 1.2',
      https({ ...mutual, maxVersion: 'TLSv1.2' }),
      secure,
      trusted,
      /client certificate.*tls_config\.cert_file/,
    ],
    [
      'a foreign client certificate',
      https(mutual),
      secure,
      withPair(selfSigned.cert, selfSigned.key),
      /client certificate.*tls_config\.cert_file/,
    ],
    [
      'no common version',
      https({ ...valid, maxVersion: 'TLSv1.2' }),
      secure,
      { tls_config: { min_version: 'TLS13' } },
      /TLS versions \(its alert: protocol version\).*min_version/,
    ],
    [
      'the key of another certificate',
      closed,
      secure,
      withPair(valid.cert, expired.key),
      /tls_config\.key is not the key of tls_config\.cert/,
    ],
    ['a key with a passphrase', closed, secure, withPair(valid.cert, locked), /tls_config\.key has a passphrase/],
    [
      'a certificate as key',
      closed,
      secure,
      withPair(valid.cert, valid.cert),
      /tls_config\.key contains no valid private key/,
    ],
    [
      'a key as certificate',
      closed,
      secure,
      withPair(valid.key, valid.key),
      /tls_config\.cert contains no valid certificate/,
    ],
    ['a closed proxy', closed, behind, { proxy_url: plain }, /proxyconnect: nothing listens.*http_config\.proxy_url/],
    [
      'https to a plain proxy',
      http,
      behind,
      { proxy_url: secure },
      /does not speak TLS; begin http_config\.proxy_url with http:/,
    ],
    ['a silent proxy', silent, behind, { proxy_url: plain }, /waiting for the proxy to open a tunnel.*proxy_url/],
    [
      'a proxy with a login',
      raw((socket) => socket.once('data', () => socket.write('HTTP/1.1 407 Who\r\n\r\n'))),
      behind,
      { proxy_url: plain },
      /407 Who;.*login in http_config\.proxy_url/,
    ],
    [
      'SOCKS to an HTTP proxy',
      http,
      behind,
      { proxy_url: 'socks5://127.0.0.1:PORT' },
      /does not speak SOCKS5; check the scheme/,
    ],
    [
      'a self-signed token endpoint',
      https(selfSigned),
      plain,
      { oauth2: { client_id: 'c', client_secret: 'hunter22', token_url: secure } },
      /self-signed.* http_config\.oauth2\.tls_config\.ca_file/,
    ],
  ]
  test.each(rows)('%s', async (_, serve, url, options, expected) => {
    const port = `:${await serve()}`
    const config = decodeText(httpClient, { text: JSON.stringify(options).replaceAll(':PORT', port), file: '' })
    const network = new HttpNetwork({ clock, lookup, version: '1', environment: {} })
    opened.push(() => network.release(network))
    const outcome = await network.request(
      { method: 'POST', url: url.replace(':PORT', port), headers: {}, body: '{}' },
      { owner: network, http: config, signal: signalFor(expected) },
    )
    expectExplained(outcome.status === undefined ? outcome.error : undefined, expected)
  })
})
