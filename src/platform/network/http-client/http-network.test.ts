import type { Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { afterEach, describe, expect, test } from 'vitest'
import { HttpFixture } from '../../../../test/support/integrations/http-network.ts'
import { Secret } from '../../schema/secret.ts'

const fixture = new HttpFixture()
afterEach(() => fixture.close())

describe('a request', () => {
  test('has a body with type and length, and the User-Agent of Alertmanager', async () => {
    const server = await fixture.serve((_, response) => response.writeHead(202, { 'X-Id': '7' }).end('fine'))
    const response = await fixture.connect()(`${server.url}/a/../b%2F?q=%2F'x y#part`)
    expect(response).toMatchObject({ status: 202, body: 'fine', headers: { 'x-id': '7' } })
    expect(server.requests[0]).toMatchObject({
      method: 'POST',
      url: "/a/../b%2F?q=%2F'x%20y",
      body: '{"a":1}\n',
      headers: {
        host: `127.0.0.1:${server.port}`,
        'content-type': 'application/json',
        'content-length': '8',
        'user-agent': 'Alertmanager/0.35.1 (Tocsin 1.2.3)',
      },
    })
  })

  test('can be a GET without a body, and to a host name', async () => {
    const server = await fixture.serve()
    const request = { method: 'GET', headers: {}, body: '' } as const
    expect(await fixture.connect()(`http://localhost:${server.port}`, { request })).toMatchObject({ status: 200 })
    expect(server.requests[0]).toMatchObject({ method: 'GET', url: '/', body: '' })
  })
})

describe('connections', () => {
  test('are reused', async () => {
    const server = await fixture.serve((_, response) => response.end('x'.repeat(1000)))
    const send = fixture.connect()
    for (let i = 0; i < 20; i++) await send(server.url)
    expect(server.requests).toHaveLength(20)
    // A second connection may be opened, because undici frees a connection only shortly after the last byte of the
    // response.
    expect(server.connections).toBeLessThanOrEqual(2)
  })

  test('are not limited: a request does not wait for those that hang', async () => {
    const server = await fixture.serve((request, response) => {
      if (request.url !== '/hangs') response.end()
    })
    const send = fixture.connect()
    const stop = new AbortController()
    const hanging = Array.from({ length: 200 }, () => send(`${server.url}/hangs`, { signal: stop.signal }))
    expect(await send(`${server.url}/answers`)).toMatchObject({ status: 200 })
    stop.abort()
    await Promise.all(hanging)
  })

  test('are opened again after the peer has closed them', async () => {
    const server = await fixture.serve((_, response) => response.setHeader('Connection', 'close').end())
    const send = fixture.connect()
    for (let i = 0; i < 3; i++) expect(await send(server.url)).toMatchObject({ status: 200 })
    expect(server.connections).toBe(3)
  })
})

describe('a peer that misbehaves', () => {
  const answers: readonly [string, (socket: Socket) => void, RegExp][] = [
    ['closes at once', (socket) => socket.destroy(), /^Post "<redacted>": ./],
    ['closes after the request', (socket) => socket.once('data', () => socket.end()), /^Post "<redacted>": ./],
    [
      'responds with garbage',
      (socket) => socket.once('data', () => socket.end('what?\r\n\r\n')),
      /^Post "<redacted>": ./,
    ],
  ]
  test.each(answers)('%s: a failure', async (_, behave, error) => {
    const server = await fixture.serveRaw(behave)
    const outcome = await fixture.connect()(`http://127.0.0.1:${server.port}/secret-path`)
    expect(outcome).toEqual({ error: expect.stringMatching(error) })
    expect(JSON.stringify(outcome)).not.toContain('secret-path')
  })

  test('does not listen: a failure with the reason', async () => {
    const server = await fixture.serveRaw(() => {})
    await server.close()
    expect(await fixture.connect()(`http://127.0.0.1:${server.port}/x`)).toEqual({
      isUnsent: true,
      error: `Post "<redacted>": nothing listens on the port (connect ECONNREFUSED 127.0.0.1:${server.port}); check the host and the port in the URL, and that the server runs`,
    })
    expect(await fixture.connect()(`http://localhost:${server.port}/x`)).toEqual({
      isUnsent: true,
      error: expect.stringContaining('ECONNREFUSED'),
    })
  })

  test('hangs: the signal aborts the request, and the error contains the reason', async () => {
    const server = await fixture.serveRaw(() => {})
    const send = fixture.connect()
    const url = `http://127.0.0.1:${server.port}/`
    expect(await send(url, { signal: AbortSignal.timeout(50) })).toEqual({
      error: expect.stringMatching(/^Post "<redacted>": context deadline exceeded while waiting for /),
    })
    expect(await send(url, { signal: AbortSignal.abort() })).toEqual({
      isUnsent: true,
      error: 'Post "<redacted>": context canceled',
    })
  })

  const bodies: readonly [string, (socket: Socket) => void][] = [
    ['truncates its body', (socket) => socket.end('HTTP/1.1 500 X\r\nContent-Length: 100\r\n\r\nhalf')],
    [
      'sends a broken chunk',
      (socket) => socket.end('HTTP/1.1 500 X\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\nzz\r\n'),
    ],
    ['pauses in its body', (socket) => socket.write('HTTP/1.1 500 X\r\nContent-Length: 100\r\n\r\nhalf')],
  ]
  test.each(bodies)('%s: the response has the status and the partial body', async (_, behave) => {
    const server = await fixture.serveRaw((socket) => socket.once('data', () => behave(socket)))
    const response = await fixture.connect()(`http://127.0.0.1:${server.port}/`, { signal: AbortSignal.timeout(300) })
    expect(response).toMatchObject({ status: 500, body: 'half' })
  })

  const accepted: readonly [string, string][] = [
    [
      'sends interim responses first',
      'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 102 P\r\nA: b\r\n\r\nHTTP/1.1 103 E\r\n\r\nHEAD\r\n\r\nhi',
    ],
    ['ends lines in LF alone', 'HTTP/1.1 200 OK\nContent-Length: 2\n\nhi'],
    ['sends 100 KB of headers', `HTTP/1.1 200 OK\r\nContent-Length: 2\r\n${'A: b\r\n'.repeat(17_000)}\r\nhi`],
  ]
  test.each(accepted)('%s: the response is read', async (_, text) => {
    const response = text.replace('HEAD', 'HTTP/1.1 200 OK\r\nContent-Length: 2')
    const server = await fixture.serveRaw((socket) => socket.on('data', () => socket.write(response)))
    expect(await fixture.connect()(`http://127.0.0.1:${server.port}/`)).toMatchObject({ status: 200, body: 'hi' })
  })

  test.each([
    ['closes the connection in its headers', 'HTTP/1.1 200 OK\r\nA: b'],
    ['sends a broken header', 'HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n'],
    ['sends more than 1 MiB of headers', `HTTP/1.1 200 OK\r\n${`x: ${'y'.repeat(1000)}\r\n`.repeat(1100)}`],
  ])('%s: the response has the status', async (_, text) => {
    const server = await fixture.serveRaw((socket) => socket.once('data', () => socket.end(text)))
    const response = await fixture.connect()(`http://127.0.0.1:${server.port}/`)
    expect(response).toMatchObject({ status: 200, body: '', isIncomplete: true })
  })

  test('closes the connection after an interim response: a failure', async () => {
    const server = await fixture.serveRaw((socket) =>
      socket.once('data', () => socket.end('HTTP/1.1 102 Processing\r\n\r\n')),
    )
    expect(await fixture.connect()(`http://127.0.0.1:${server.port}/`)).toHaveProperty('error')
  })

  test.each([
    ['while it is idle', false],
    ['after the next request', true],
  ])('resets a used connection %s: the status of the earlier response does not count', async (_, awaitsRequest) => {
    const sockets: Socket[] = []
    const server = await fixture.serveRaw((socket) => {
      if (sockets.push(socket) > 1) return void socket.resetAndDestroy()
      socket.once('data', () => {
        socket.write('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n')
        socket.once('data', () => socket.resetAndDestroy())
      })
    })
    const send = fixture.connect()
    const url = `http://127.0.0.1:${server.port}/`
    expect(await send(url)).toMatchObject({ status: 200 })
    // undici frees the connection in the next event loop iteration.
    await setImmediate()
    if (!awaitsRequest) sockets[0]?.resetAndDestroy()
    expect(await send(url)).toHaveProperty('error')
  })

  test('sends an endless body: the first MiB is read', async () => {
    let closed = false
    const server = await fixture.serveRaw((socket) => {
      const more = (): void => {
        while (socket.writable && socket.write('x'.repeat(16_384)));
      }
      socket.on('drain', more).on('close', () => {
        closed = true
      })
      socket.once('data', () => {
        socket.write('HTTP/1.1 200 OK\r\n\r\n')
        more()
      })
    })
    const response = await fixture.connect()(`http://127.0.0.1:${server.port}/`)
    expect(response.status === undefined ? '' : response.body).toHaveLength(1_048_576)
    await expect.poll(() => closed).toBe(true)
  })
})

describe('an invalid URL', () => {
  const urls: readonly [string, RegExp][] = [
    ['', /unsupported protocol scheme ""/],
    ['ftp://h/', /unsupported protocol scheme "ftp"/],
    ['http://', /no Host in request URL/],
    ['http://:80/', /no Host in request URL/],
    ['http://h:99999/', /port/],
    ['http://h\n/', /control character/],
    ['http://[::1/', /./],
  ]
  test.each(urls)('%j', async (url, error) => {
    expect(await fixture.connect()(url)).toEqual({ isUnsent: true, error: expect.stringMatching(error) })
  })
})

describe('credentials', () => {
  test.each([
    ['user info', {}, 'http://us%20er:p%40ss:x@HOST/', 'Basic dXMgZXI6cEBzczp4'],
    ['user info without a password', {}, 'http://user@HOST/', 'Basic dXNlcjo='],
    [
      'basic_auth',
      { basicAuth: basicAuth({ username: 'ü', password: new Secret('pass word') }) },
      'http://HOST/',
      'Basic w7w6cGFzcyB3b3Jk',
    ],
    ['user info before basic_auth', { basicAuth: basicAuth({ username: 'b' }) }, 'http://a:c@HOST/', 'Basic YTpj'],
    [
      'authorization, verbatim',
      { authorization: authorization({ type: 'bearer', credentials: new Secret('s') }) },
      'http://HOST/',
      'bearer s',
    ],
    ['authorization without credentials', { authorization: authorization({ type: 'X' }) }, 'http://HOST/', 'X'],
  ])('%s', async (_, http, url, expected) => {
    const server = await fixture.serve()
    await fixture.connect(http)(url.replace('HOST', `127.0.0.1:${server.port}`))
    expect(server.requests[0]?.headers.authorization?.trim()).toBe(expected)
  })

  test('of the request itself have precedence', async () => {
    const server = await fixture.serve()
    const request = { headers: { Authorization: 'GenieKey k' } }
    const http = { authorization: authorization({ type: 'Bearer', credentials: new Secret('s') }) }
    await fixture.connect(http)(`http://u:p@127.0.0.1:${server.port}/`, { request })
    expect(server.requests[0]?.rawHeaders.filter((_, i, all) => all[i - 1] === 'Authorization')).toEqual(['GenieKey k'])
  })

  test('from files are read for every request, and trimmed', async () => {
    const server = await fixture.serve()
    const files = await fixture.files()
    const basic = fixture.connect({
      basicAuth: basicAuth({
        usernameFile: await files.write('user', ' u\n'),
        passwordFile: await files.write('password', 'p1\n'),
      }),
    })
    const bearer = fixture.connect({
      authorization: authorization({ type: 'Bearer', credentialsFile: await files.write('token', 't1') }),
    })
    await basic(server.url)
    await bearer(server.url)
    await files.write('password', '\tp2 \n')
    await files.write('token', 't2\n')
    await basic(server.url)
    await bearer(server.url)
    expect(server.requests.map(({ headers }) => headers.authorization)).toEqual([
      `Basic ${btoa('u:p1')}`,
      'Bearer t1',
      `Basic ${btoa('u:p2')}`,
      'Bearer t2',
    ])
  })

  test('from a missing file: a failure, and nothing is sent', async () => {
    const server = await fixture.serve()
    const outcome = await fixture.connect({ basicAuth: basicAuth({ username: 'u', passwordFile: '/nowhere/pw' }) })(
      server.url,
    )
    expect(outcome).toEqual({
      isUnsent: true,
      error:
        'Post "<redacted>": unable to read basic auth password: unable to read file /nowhere/pw: ENOENT: there is no such file',
    })
    expect(server.requests).toEqual([])
  })

  test('are returned as secrets, so that errors can omit them', async () => {
    const server = await fixture.serve((request, response) => response.end(JSON.stringify(request.headers)))
    const response = await fixture.connect({
      basicAuth: basicAuth({ username: 'u', password: new Secret('hunter22') }),
    })(server.url)
    const secrets = response.status === undefined ? [] : response.secrets
    expect(secrets).toEqual(expect.arrayContaining(['hunter22', btoa('u:hunter22')]))
  })
})

test('http_headers: values, secrets and files are separate headers, in this order', async () => {
  const server = await fixture.serve()
  const files = await fixture.files()
  const header = { values: ['b', 'a'], secrets: [new Secret('s')], files: [await files.write('header', ' f\n')] }
  await fixture.connect({ httpHeaders: new Map([['X-Many', header]]) })(server.url)
  expect(server.requests[0]?.headers['x-many']).toBe('b, a, s, f')
  expect(server.requests[0]?.rawHeaders.filter((name) => name === 'X-Many')).toHaveLength(4)
})

describe('the value of a header', () => {
  const values = (text: string) => new Map([['Title', { values: [text], secrets: [], files: [] }]])

  test.each(['Prod – alerts', 'café', '告警 🔥'])('%s is sent in UTF-8, wherever it comes from', async (text) => {
    const server = await fixture.serve()
    const files = await fixture.files()
    const header = { values: [` ${text}\t`], secrets: [new Secret(text)], files: [await files.write('header', text)] }
    await fixture.connect({
      httpHeaders: new Map([['Title', header]]),
      authorization: authorization({ type: 'Bearer', credentials: new Secret(text) }),
    })(server.url, { request: { headers: { 'X-Own': text } } })
    const bytes = Buffer.from(text).toString('latin1')
    expect(server.requests[0]?.headers).toMatchObject({
      title: [bytes, bytes, bytes].join(', '),
      authorization: `Bearer ${bytes}`,
      'x-own': bytes,
    })
  })

  test('with a line break is refused, and not quoted', async () => {
    const server = await fixture.serve()
    const { error } = (await fixture.connect({ httpHeaders: values('hush\n') })(server.url)) as { error: string }
    expect(error).toMatch(/the header Title has a line break.* \|- /)
    expect(error).not.toContain('hush')
    expect(server.requests).toEqual([])
  })

  test('Location is read as UTF-8', async () => {
    const server = await fixture.serve(({ url }, response) =>
      response.writeHead(url === '/' ? 307 : 200, { Location: Buffer.from('/é').toString('latin1') }).end(),
    )
    await fixture.connect()(server.url)
    expect(server.requests.map(({ url }) => url)).toEqual(['/', '/%C3%A9'])
  })
})

type HttpClientConfig = Parameters<HttpFixture['connect']>[0] & object

function basicAuth(given: Partial<NonNullable<HttpClientConfig['basicAuth']>>) {
  return {
    username: '',
    usernameFile: '',
    usernameRef: '',
    password: undefined,
    passwordFile: '',
    passwordRef: '',
    ...given,
  }
}

function authorization(given: Partial<NonNullable<HttpClientConfig['authorization']>>) {
  return { type: '', credentials: undefined, credentialsFile: '', credentialsRef: '', ...given }
}
