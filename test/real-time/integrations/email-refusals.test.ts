// Mail servers that refuse some recipients, too many mails at once, or a token.

import { once } from 'node:events'
import { type AddressInfo, connect as connectTcp, createServer } from 'node:net'
import PQueue from 'p-queue'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { afterEach, describe, expect, test } from 'vitest'
import { email } from '../../../src/integrations/email/email.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { SmtpTransport } from '../../../src/integrations/smtp/smtp-transport.ts'
import { minute } from '../../../src/model/time/instant.ts'
import { attempt } from '../../support/delivery.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { decodeEmail, emailDelivery, noNetwork } from '../../support/integrations/email-fixture.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { smtpPeer } from '../../support/servers/smtp-peer.ts'

const opened: (() => unknown)[] = []
afterEach(async () => {
  for (const close of opened.splice(0).reverse()) await close()
})

function refusal(reply: string): Error {
  return Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) })
}

/** Returns the smarthost of a server, and the recipients of each mail that it has accepted. */
async function serve(options: SMTPServerOptions) {
  const mails: string[] = []
  const server = new SMTPServer({
    authOptional: true,
    allowInsecureAuth: true,
    disableReverseLookup: true,
    closeTimeout: 100,
    onData(stream, { envelope }, done) {
      stream.resume().on('end', () => {
        mails.push(envelope.rcptTo.map(({ address }) => address).join())
        done()
      })
    },
    ...options,
  })
  await new Promise<void>((resolve) => server.on('error', () => {}).listen(0, '127.0.0.1', resolve))
  opened.push(() => new Promise<void>((resolve) => server.close(resolve)))
  return { smarthost: `127.0.0.1:${(server.server.address() as AddressInfo).port}`, mails }
}

const entry = { to: 'a@x, b@x, c@x', from: 'from@x', html: '', require_tls: false }

/**
 * An integration whose `send` keeps the limit of its service, as the pipeline does. Each refused token is replaced by
 * the next one.
 */
function connect(options: object) {
  const clock = new ManualClock()
  const mail = new SmtpTransport({ clock })
  opened.push(() => mail.close())
  let tokens = 1
  const accessToken = async (_: unknown, { refused }: { refused?: string | undefined }) =>
    `token-${refused === undefined ? tokens : ++tokens}`
  const integration = bindIntegration(
    email,
    { name: 'email', index: 0, sendResolved: false, config: decodeEmail(JSON.stringify({ ...entry, ...options })) },
    { ...bareContext, externalURL: '', clock, network: { ...noNetwork, accessToken }, mail },
  )
  const queue = new PQueue({ concurrency: integration.service?.limit ?? 1 })
  const send = () =>
    queue.add(() => attempt(integration, emailDelivery({ alertname: 'A' }), AbortSignal.timeout(10_000)))
  return { clock, mail, send }
}

/** Refuses each recipient with its replies in turn, and accepts it afterwards. */
function refusing(replies: Readonly<Record<string, string[]>>): SMTPServerOptions {
  return {
    onRcptTo({ address }, _, done) {
      const reply = replies[address]?.shift()
      done(reply === undefined ? null : refusal(reply))
    },
  }
}

describe('refused recipients', () => {
  test('the others get the mail once, and the log, the metrics, the history and the status name the address', async () => {
    const { smarthost, mails } = await serve(refusing({ 'b@x': ['550 has left'], 'c@x': ['450 greylisted'] }))
    await using scratch = await scratchDirectory()
    const config = {
      route: { receiver: 'r', group_wait: '0s', group_interval: '200ms' },
      receivers: [{ name: 'r', email_configs: [{ ...entry, smarthost }] }],
    }
    const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1))
    await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
    const get = async (path: string) => (await fetch(`${router.url}${path}`)).text()
    await router.post('/api/v2/alerts', [{ labels: { a: 'b' } }])
    const problem = 'RCPT for b@x was refused: 550 has left'
    await expect.poll(() => router.process.output(), { timeout: 10_000 }).toContain(problem)
    expect(mails).toEqual(['a@x'])
    await expect.poll(() => get('/api/tocsin/v1/history')).toContain(problem)
    expect(await get('/api/tocsin/v1/receivers')).toContain(problem)
    expect(await get('/metrics')).toMatch(/integration="email",reason="clientError"} 1\n/)
  })

  test.each(['SIGTERM', 'SIGKILL'] as const)(
    'one that is greylisted gets the mail after %s and a start',
    async (signal) => {
      const replies = { 'b@x': Array.from({ length: 100 }, () => '450 greylisted') }
      const { smarthost, mails } = await serve(refusing(replies))
      await using scratch = await scratchDirectory()
      const config = {
        route: { receiver: 'r', group_wait: '0s' },
        receivers: [{ name: 'r', email_configs: [{ ...entry, smarthost }] }],
      }
      const options = {
        configFile: await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1)),
        directory: scratch.path,
      }
      await using first = await startRouter('tocsin', options)
      await first.post('/api/v2/alerts', [{ labels: { a: 'b' } }])
      // The remainder is stored before the history has the mail.
      await expect
        .poll(async () => JSON.stringify(await first.get('/api/tocsin/v1/history')), { timeout: 10_000 })
        .toContain('greylisted')
      first.process.signal(signal)
      await first.process.exited
      replies['b@x'].length = 0
      await using second = await startRouter('tocsin', options)
      await expect.poll(() => second.process.output(), { timeout: 10_000 }).toMatch(/A deferred mail was delivered/)
      expect(mails).toEqual(['a@x,c@x', 'b@x'])
    },
  )

  test.each(['450 greylisted', '452 4.5.3 too many recipients', '552 5.5.3 too many recipients'])(
    'one with %s is deferred',
    async (reply) => {
      const { smarthost } = await serve(refusing({ 'b@x': [reply] }))
      const error = `${smarthost}: RCPT for b@x was refused: ${reply}`
      const deferral = { progress: { done: ['a@x', 'c@x'], deferred: ['b@x'] }, error }
      expect(await connect({ smarthost }).send()).toEqual({
        sent: true,
        problems: [{ reason: 'other', error }],
        deferral,
      })
    },
  )

  test.each([
    ['all, one of them for now', { 'a@x': ['550 no'], 'b@x': ['450 later'], 'c@x': ['550 no'] }],
    ['one, by closing the session', { 'b@x': ['421 going down'] }],
  ])('%s: no one gets the mail, and the notification is retried', async (_, replies) => {
    const { smarthost, mails } = await serve(refusing(replies))
    expect(await connect({ smarthost }).send()).toMatchObject({ sent: false, retry: true })
    expect(mails).toEqual([])
  })
})

test.each(['MAIL', 'RCPT', 'DATA', '.'])('a rate limit with status 550 in the reply to %s is retried', async (verb) => {
  await using peer = await smtpPeer({ replies: { [verb]: ['550 Connection frequency limited'] } })
  expect(await connect({ smarthost: `127.0.0.1:${peer.port}` }).send()).toMatchObject({
    sent: false,
    retry: true,
    error: expect.stringContaining('give the receiver a rate_limit'),
  })
})

describe('sessions', () => {
  test('a refused recipient costs no login', async () => {
    let logins = 0
    const { smarthost, mails } = await serve({
      ...refusing({ 'b@x': Array(5).fill('452 4.2.2 mailbox full') }),
      onAuth: (_, __, done) => done(null, { user: ++logins }),
    })
    const { send } = connect({ smarthost, to: 'b@x', auth_username: 'u', auth_password: 'p' })
    for (let count = 0; count < 6; count++) await send()
    expect([mails, logins]).toEqual([['b@x'], 1])
  })

  test('at most five are open, also while the server is slow to end them', async () => {
    await using peer = await smtpPeer({ replies: { '.': ['451 later'] } })
    const open = { now: 0, most: 0 }
    const proxy = createServer((client) => {
      open.most = Math.max(open.most, ++open.now)
      const server = connectTcp(peer.port, '127.0.0.1')
      client.on('data', (data) => {
        if (!String(data).startsWith('QUIT')) return void server.write(data)
        setTimeout(() => open.now-- && server.write(data), 50)
      })
      for (const socket of [server, client]) socket.on('error', () => {})
      server.pipe(client)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    opened.push(() => proxy.close())
    const { send } = connect({ smarthost: `127.0.0.1:${(proxy.address() as AddressInfo).port}` })
    await Promise.all(Array.from({ length: 15 }, send))
    expect(open.most).toBeLessThanOrEqual(5)
  })

  const stages = ['greeting', 'EHLO', 'MAIL', 'RCPT', 'DATA']
  test.each(stages.flatMap((stage) => [[stage, 'PIPELINING'] as const, [stage, '8BITMIME'] as const]))(
    'a server that refuses at %s and hangs up is quoted, and not retried (%s)',
    async (stage, extension) => {
      const server = createServer((socket) => {
        const answer = (verb: string, text: string) =>
          socket.writableEnded || (verb === stage ? socket.end('550 5.7.1 on a block list\r\n') : socket.write(text))
        answer('greeting', '220 ready\r\n')
        socket.on('error', () => {})
        socket.on('data', (data) => {
          for (const [verb] of String(data).matchAll(/^\w{4}/gm))
            answer(verb, verb === 'EHLO' ? `250-hello\r\n250 ${extension}\r\n` : '250 go on\r\n')
        })
      })
      await once(server.listen(0, '127.0.0.1'), 'listening')
      opened.push(() => server.close())
      const result = await connect({ smarthost: `127.0.0.1:${(server.address() as AddressInfo).port}` }).send()
      expect(result).toMatchObject({ retry: false, error: expect.stringContaining('550 5.7.1 on a block list') })
    },
  )

  const tooOften = '421 4.3.2 Connection rate limit exceeded.'
  test.each([
    ['as its greeting', { greeting: tooOften }],
    ['at RCPT', { replies: { RCPT: [tooOften] } }],
  ])("Sendmail's limit on connections %s pauses the service, and is named", async (_, script) => {
    await using peer = await smtpPeer(script)
    expect(await connect({ smarthost: `127.0.0.1:${peer.port}`, to: 'a@x' }).send()).toMatchObject({
      retry: true,
      isClientRefused: true,
      after: 2 * minute,
      error: expect.stringMatching(/limits how often a client may connect.*Connection rate limit exceeded.*ClientRate/),
    })
  })

  test('a mail that is too large gets advice', async () => {
    const { smarthost } = await serve({
      onData: (stream, _, done) => stream.resume().on('end', () => done(refusal('552 5.3.4 Message too big'))),
    })
    const result = await connect({ smarthost }).send()
    expect(result).toMatchObject({ retry: false, error: expect.stringContaining('message_style: readable') })
  })

  test('421 to EHLO is about smtp_hello', async () => {
    await using peer = await smtpPeer({ replies: { EHLO: ['421 4.7.0 Try again later, closing connection. (EHLO)'] } })
    const result = await connect({ smarthost: `127.0.0.1:${peer.port}` }).send()
    expect(result).toMatchObject({ retry: true, error: expect.stringContaining('smtp_hello') })
  })

  test.each([true, false])(
    'a login without STARTTLS gets advice that works, with require_tls: %s',
    { tags: ['linux'] },
    async (require_tls) => {
      await using peer = await smtpPeer({ extensions: ['AUTH PLAIN'] }, { host: '127.0.0.2' })
      const login = { auth_username: 'u', auth_password: 'p', require_tls }
      const result = await connect({ smarthost: `127.0.0.2:${peer.port}`, ...login }).send()
      expect(result).toMatchObject({ error: expect.stringMatching(/use a port with TLS.*remove auth_username/) })
    },
  )
})

describe('a server that limits the mails at once', () => {
  /**
   * Counts a mail from MAIL to its end, or a connection while it is open, and refuses those above `state.limit` at
   * `step`.
   */
  async function limited(step: 'greeting' | 'MAIL' | 'the end', limit: number) {
    const state = { limit, refusals: 0, peak: 0, mails: 0 }
    const counted = new Set<string>()
    const admit = (id: string) => {
      if (counted.size < state.limit) state.peak = Math.max(state.peak, counted.add(id).size)
      else state.refusals++
    }
    const verdict = (id: string, reply = '432 4.3.2 Concurrent connections limit exceeded') =>
      counted.has(id) ? null : refusal(reply)
    const { smarthost } = await serve({
      onConnect({ id }, done) {
        if (step !== 'greeting') return done()
        admit(id)
        done(verdict(id, '421 4.7.0 Error: too many connections from you'))
      },
      onMailFrom(_, { id }, done) {
        if (step !== 'greeting') admit(id)
        done(step === 'MAIL' ? verdict(id) : null)
      },
      onData(stream, { id }, done) {
        const end = () => {
          const error = verdict(id)
          if (error === null) state.mails++
          if (step !== 'greeting') counted.delete(id)
          done(error)
        }
        stream.resume().on('end', () => setTimeout(end, 30))
      },
    })
    return { state, ...connect({ smarthost }) }
  }

  const burst = (send: () => Promise<unknown>, length = 30) => Promise.all(Array.from({ length }, send))

  test.each([
    ['MAIL', 3, 2],
    ['the end', 3, 2],
    ['greeting', 3, 2],
    ['MAIL', 1, 4],
  ] as const)('at %s, to %d: a burst has at most %d refusals, and no attempt fails', async (step, limit, refusals) => {
    const { state, send } = await limited(step, limit)
    expect(await burst(send)).toEqual(Array(30).fill({ sent: true }))
    expect(state.mails).toBe(30)
    expect(state.refusals).toBeGreaterThan(0)
    expect(state.refusals).toBeLessThanOrEqual(refusals)
  })

  test('the limit is forgotten after ten minutes', async () => {
    const { state, clock, send } = await limited('MAIL', 1)
    await burst(send, 5)
    state.limit = 9
    await clock.advance(10 * minute)
    await burst(send, 15)
    expect(state.peak).toBeGreaterThan(3)
  })

  test('a mail that is refused alone fails, and is retried', async () => {
    const { state, send } = await limited('MAIL', 0)
    expect(await send()).toMatchObject({
      sent: false,
      retry: true,
      error: expect.stringContaining('432 4.3.2 Concurrent'),
    })
    expect(state.refusals).toBe(1)
  })
})

test.each([
  ['hang', () => {}],
  [
    'are refused with 432',
    (done: (error: Error) => void) => done(refusal('432 4.3.2 Concurrent connections limit exceeded')),
  ],
])("while one sender's mails %s, another sender's mails pass the same relay", async (_, trouble) => {
  let troubled = 0
  /** The mails of the other sender, which are accepted only once all three are under way. */
  const held: (() => void)[] = []
  const { smarthost, mails } = await serve({
    onMailFrom({ address }, _, done) {
      if (address === 'noisy@x') return void (++troubled && trouble(done))
      if (held.push(done) === 3) for (const accept of held) accept()
    },
  })
  await using scratch = await scratchDirectory()
  const config = {
    route: {
      receiver: 'noisy',
      group_by: ['n'],
      group_wait: '0s',
      routes: [{ receiver: 'quiet', matchers: ['quiet="yes"'] }],
    },
    receivers: ['noisy', 'quiet'].map((name) => ({
      name,
      email_configs: [{ ...entry, from: `${name}@x`, smarthost }],
    })),
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const post = (length: number, quiet: string) =>
    router.post(
      '/api/v2/alerts',
      Array.from({ length }, (_, n) => ({ labels: { n: `${n}`, quiet } })),
    )
  await post(20, 'no')
  await expect.poll(() => troubled).toBeGreaterThanOrEqual(5)
  await post(3, 'yes')
  await expect.poll(() => mails.length, { timeout: 9000 }).toBe(3)
})

test.each([
  ['501 5.5.127 the token ends soon', ['token-1', 'token-2']],
  ['534 5.7.14 log in again', ['token-1', 'token-2']],
  ['454 4.7.0 later', ['token-1']],
])('XOAUTH2 that is refused with %s is tried with %j', async (reply, expected) => {
  const offered: unknown[] = []
  const { smarthost } = await serve({
    authMethods: ['XOAUTH2'],
    onAuth({ accessToken }, _, done) {
      offered.push(accessToken)
      if (accessToken === 'token-1') done(refusal(reply))
      else done(null, { user: 'u' })
    },
  })
  const { send } = connect({ smarthost, auth_username: 'u', auth_xoauth2: { client_id: 'c', token_url: 'http://t' } })
  expect((await send()).sent).toBe(expected.length === 2)
  expect(offered).toEqual(expected)
})
