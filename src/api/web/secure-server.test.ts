import { once } from 'node:events'
import { connect as connectHttp2, type OutgoingHttpHeaders } from 'node:http2'
import { request } from 'node:https'
import { connect, type Socket } from 'node:net'
import { connect as connectTls, type TLSSocket } from 'node:tls'
import { describe, expect, test } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
import { createCertificate, type KeyAndCertificate } from '../../../test/support/servers/certificates.ts'
import { authority, certificateFor, webServer } from '../../../test/support/servers/listening-server.ts'

const files = 'cert_file: cert.pem, key_file: key.pem'
const http1Only = `tls_server_config: {${files}}\nhttp_server_config: {http2: false}\n`

/** The subject of the server's certificate and the status of a GET; 'refused' when there is no response. */
async function getTls(port: number, client?: KeyAndCertificate): Promise<string> {
  const certificate = client === undefined ? {} : { cert: client.cert, key: client.key }
  try {
    const options = { host: '127.0.0.1', port, path: '/-/healthy', ca: authority.cert, agent: false }
    const sent = request({ ...options, ...certificate })
    sent.end()
    const [response] = await once(sent, 'response')
    response.resume()
    return `${(response.socket as TLSSocket).getPeerCertificate().subject.CN} ${response.statusCode}`
  } catch {
    return 'refused'
  }
}

/** Sends a text over HTTP/1.1, and returns the response when the server closes the connection. */
async function sendRaw(socket: Socket, text: string): Promise<string> {
  let response = ''
  socket.on('data', (data) => {
    response += data
  })
  socket.on('error', () => {})
  socket.write(text)
  await new Promise((resolve) => socket.once('close', resolve))
  return response
}

/**
 * Sends a request over HTTP/2. Returns its status, or the error that ends it.
 * @param body undefined for a body that never ends
 */
async function sendHttp2(port: number, headers: OutgoingHttpHeaders, body: string | undefined): Promise<string> {
  const session = connectHttp2(`https://127.0.0.1:${port}`, { ca: authority.cert })
  try {
    return await new Promise((resolve) => {
      session.on('error', (error) => resolve(error.message))
      const stream = session.request(headers)
      stream.on('error', () => {})
      stream.on('response', (response) => resolve(String(response[':status'])))
      stream.on('close', () => resolve(`closed with ${stream.rstCode}`))
      if (body === undefined) stream.write('[')
      else stream.end(body)
    })
  } finally {
    session.destroy()
  }
}

const post = { ':method': 'POST', ':path': '/api/v2/alerts', 'content-type': 'application/json' }
const alerts = '[{"labels":{"a":"b"}}]'

test('HTTP/2 can be disabled', async () => {
  await using both = await webServer()
  expect(await sendHttp2(both.port, post, alerts)).toBe('200')
  await using server = await webServer(http1Only)
  expect(await sendHttp2(server.port, post, alerts)).not.toBe('200')
  expect(await getTls(server.port)).toBe('first 200')
})

describe.each([
  ['with HTTP/2', undefined],
  ['without HTTP/2', http1Only],
])('the limits of plain HTTP also apply to HTTP/1.1 over TLS, %s', (_, config) => {
  const open = (port: number): Socket => connectTls({ host: '127.0.0.1', port, ca: authority.cert })

  test('size of the headers, and how long an idle connection stays open', async () => {
    await using server = await webServer(config, { keepAliveTimeout: 123_000 })
    const text = `GET /-/healthy?${'x'.repeat(100_000)} HTTP/1.1\r\nhost: x\r\n`
    const socket = open(server.port)
    socket.write(`${text}\r\n`)
    expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1\.1 200 OK\r\n.*keep-alive: timeout=123\r\n/is)
    expect(await sendRaw(socket, `GET / HTTP/1.1\r\nx: ${'y'.repeat(2 ** 20 + 1)}\r\n\r\n`)).toMatch(/^HTTP\/1\.1 431 /)
  })

  test('requests, and handshakes, that arrive too slowly', bulk, async () => {
    // A handshake on a busy machine takes up to a second.
    const limits = { headersTimeout: 2000, requestTimeout: 2000, connectionsCheckingInterval: 20 }
    await using server = await webServer(config, limits)
    const [request, handshake] = await Promise.all([
      sendRaw(open(server.port), 'GET / HTTP/1.1\r\nhost: x\r\n'),
      sendRaw(connect(server.port, '127.0.0.1'), ''),
    ])
    expect(request).toMatch(/^HTTP\/1\.1 408 /)
    expect(handshake).toBe('')
  })

  test('a URL with raw UTF-8', async () => {
    await using server = await webServer(config)
    const text = 'GET /api/v2/alerts?filter=name="é" HTTP/1.1\r\nhost: x\r\n\r\n'
    expect(await sendRaw(open(server.port), text)).toMatch(/^HTTP\/1\.1 200 OK\r\n/)
  })

  test('plain HTTP gets an explanation', async () => {
    await using server = await webServer(config)
    const response = await sendRaw(connect(server.port, '127.0.0.1'), 'GET / HTTP/1.1\r\nhost: x\r\n\r\n')
    expect(response).toBe('HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n')
  })
})

test('an HTTP/2 request that arrives too slowly is cancelled', async () => {
  await using server = await webServer(undefined, { requestTimeout: 100, headersTimeout: 0 })
  expect(await sendHttp2(server.port, post, undefined)).toBe('closed with 8')
})

test('an idle HTTP/2 connection is closed', async () => {
  await using server = await webServer(undefined, { keepAliveTimeout: 100 })
  const session = connectHttp2(`https://127.0.0.1:${server.port}`, { ca: authority.cert })
  await once(session, 'goaway')
  session.destroy()
})

test('the content type of an HTTP/2 request without a content length is checked', async () => {
  await using server = await webServer()
  expect(await sendHttp2(server.port, { ...post, 'content-type': 'text/plain' }, alerts)).toBe('415')
})

describe('the certificate', () => {
  test('is loaded again when it changes', async () => {
    await using server = await webServer()
    expect(server.listeners.addresses[0]?.tls).toBe(true)
    expect(await getTls(server.port)).toBe('first 200')
    server.store(certificateFor('second'))
    expect(await getTls(server.port)).toBe('second 200')
    server.store({ cert: 'broken', key: 'broken' })
    expect(await getTls(server.port)).toBe('second 200')
    expect(server.errors).toHaveLength(1)
  })

  test('stays in use until its successor has a matching key', async () => {
    await using server = await webServer()
    const { cert, key } = certificateFor('second')
    server.write('cert.pem', cert)
    expect(await getTls(server.port)).toBe('first 200')
    expect(String(server.errors)).toMatch(/tls_server_config cannot be used: .*key values mismatch/)
    server.write('key.pem', key)
    expect(await getTls(server.port)).toBe('second 200')
    expect(server.errors).toHaveLength(1)
  })
})

describe('client certificates', () => {
  const allowed = certificateFor('client', ['good.example'])
  const otherName = certificateFor('client', ['other.example'])
  const otherAuthority = createCertificate({ name: 'other', for: ['good.example'] })

  test.each([
    ['NoClientCert', 'ok', 'ok', 'ok', 'ok'],
    ['RequestClientCert', '401', 'ok', 'refused', 'ok'],
    ['RequireAnyClientCert', 'refused', 'ok', 'refused', 'ok'],
    ['VerifyClientCertIfGiven', '401', 'ok', 'refused', 'refused'],
    ['RequireAndVerifyClientCert', 'refused', 'ok', 'refused', 'refused'],
  ])(
    '%s: without certificate %s, with one %s, with another name %s, of another authority %s',
    async (type, ...expected) => {
      const clients = type === 'NoClientCert' ? '' : 'client_ca_file: ca.pem, client_allowed_sans: [good.example], '
      await using server = await webServer(`tls_server_config: {${clients}${files}, client_auth_type: ${type}}\n`)
      const outcomes: string[] = []
      for (const client of [undefined, allowed, otherName, otherAuthority])
        outcomes.push((await getTls(server.port, client)).replace('first ', '').replace('200', 'ok'))
      expect(outcomes).toEqual(expected)
    },
  )

  test('also count for a URL with raw UTF-8', async () => {
    const clients =
      'client_ca_file: ca.pem, client_auth_type: VerifyClientCertIfGiven, client_allowed_sans: [good.example]'
    await using server = await webServer(`tls_server_config: {${files}, ${clients}}\n`)
    const get = (client?: KeyAndCertificate): Promise<string> =>
      sendRaw(
        connectTls({ host: '127.0.0.1', port: server.port, ca: authority.cert, ...client }),
        'GET /api/v2/alerts?filter=name="é" HTTP/1.1\r\nhost: x\r\n\r\n',
      )
    expect(await get(allowed)).toMatch(/^HTTP\/1\.1 200 /)
    expect(await get()).toMatch(/^HTTP\/1\.1 401 .*client_allowed_sans/s)
  })

  // This works because of an undocumented property of Node.js' TLS server: see docs/HAZARDS.md.
  test('can become required while the server runs', async () => {
    await using server = await webServer()
    expect(await getTls(server.port)).toBe('first 200')
    const clients = 'client_ca_file: ca.pem, client_auth_type: RequireAndVerifyClientCert'
    server.write('web.yml', `tls_server_config: {${files}, ${clients}}\n`)
    expect(await getTls(server.port, allowed)).toBe('first 200')
    expect(await getTls(server.port)).toBe('refused')
  })
})
