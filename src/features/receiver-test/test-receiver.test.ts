import type { LookupFunction } from 'node:net'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import {
  type RecordingServer,
  type Responder,
  recordingServer,
} from '../../../test/support/servers/recording-server.ts'
import { smtpPeer } from '../../../test/support/servers/smtp-peer.ts'
import { AddressPolicy } from './address-policy.ts'
import { restrictedTransports } from './restricted-transports.ts'
import { testReceiver } from './test-receiver.ts'

const hosts: Readonly<Record<string, readonly string[]>> = {
  'allowed.test': ['127.0.0.1'],
  'internal.test': ['127.0.0.1'],
  'mixed.test': ['203.0.113.9', '127.0.0.1'],
  'public.test': ['203.0.113.9'],
}

const lookup: LookupFunction = (name, _, callback) => {
  const found = hosts[name]?.map((address) => ({ address, family: 4 }))
  setImmediate(() => callback(found ? null : Object.assign(new Error('not found'), { code: 'ENOTFOUND' }), found ?? []))
}

const clock = new ManualClock()
let server: RecordingServer
let respond: Responder

beforeEach(async () => {
  respond = (_, response) => response.end('thanks')
  server = await recordingServer((request, response) => respond(request, response))
})

afterEach(() => server.close())

/** Tests a receiver that no route refers to. PORT stands for the port of the server. */
function run(integrations: object) {
  const file = { route: { receiver: 'other' }, receivers: [{ name: 'other' }, { name: 'team', ...integrations }] }
  const config = parseConfig(JSON.stringify(file).replaceAll('PORT', `${server.port}`), {
    file: 'a.yml',
    mode: 'fallback',
  })
  const transports = restrictedTransports(['allowed.test'], { clock, lookup, version: 'test' })
  return testReceiver(
    { receiver: 'team', labels: { team: 'db' }, annotations: {} },
    { ...transports, clock, config, externalURL: '' },
  )
}

const allowed = 'http://allowed.test:PORT'
const hook = (url: string, http_config: object = {}) => ({ webhook_configs: [{ url, http_config }] })
const mail = (smarthost: string) => ({
  email_configs: [{ smarthost, from: 'a@example.org', to: 'b@example.org', require_tls: false }],
})
const refusal = [{ error: expect.stringContaining('--receiver-test.allow=') }]

describe('the test of a receiver', () => {
  it('fires and resolves one incident', async () => {
    const response = { status: 200, body: 'thanks' }
    expect(await run(hook(allowed))).toMatchObject([
      { status: 'firing', response },
      { status: 'resolved', response },
    ])
    const [firing, resolved] = server.requests.map(({ body }) => JSON.parse(body))
    expect(firing).toMatchObject({ status: 'firing', commonLabels: { alertname: 'TocsinTest', team: 'db' } })
    expect(resolved).toMatchObject({ status: 'resolved', groupKey: firing.groupKey })
  })

  it('submits a mail with the default templates', async () => {
    await using peer = await smtpPeer()
    expect((await run(mail(`allowed.test:${peer.port}`))).map(({ error }) => error)).toEqual([undefined])
    expect(peer.sessions[0]?.mails[0]).toContain('Subject: [FIRING:1] TocsinTest')
  })

  it('gives up on a service that does not respond', async () => {
    respond = () => void clock.advance(10_000)
    expect(await run(hook(allowed))).toMatchObject([{ took: 10_000, error: expect.any(String) }])
  })

  it.each([200, 400])('shows no secrets that a response with the status %i repeats', async (status) => {
    await using scratch = await scratchDirectory()
    respond = (request, response) => response.writeHead(status).end(JSON.stringify(request))
    const attempts = await run({
      ...hook(`${allowed}/canary-path`, {
        authorization: { credentials_file: await scratch.write('token', 'canary-token') },
      }),
      pagerduty_configs: [{ url: allowed, routing_key_file: await scratch.write('key', 'canary-key') }],
    })
    for (const { response } of attempts) expect(response?.body).toContain('<redacted>')
    expect(JSON.stringify(attempts)).not.toContain('canary')
  })

  it('does not show the response with an access token when the message then fails', async () => {
    respond = (_, response) => response.end('{"access_token":"canary"}')
    const attempts = await run({
      wechat_configs: [{ api_url: allowed, api_secret: 'secret', corp_id: 'c', to_user: '{{ template "none" }}' }],
    })
    expect(server.requests).toHaveLength(1)
    expect(JSON.stringify(attempts)).not.toContain('canary')
  })

  it.each([
    ...[
      '127.0.0.1',
      '127.1',
      '2130706433',
      '0x7f.0.0.1',
      '0.0.0.0',
      '[::ffff:127.0.0.1]',
      'internal.test',
      'mixed.test',
    ].map((host) => hook(`http://${host}:PORT/`)),
    hook('https://internal.test:PORT/'),
    ...['http://127.0.0.1', 'http://internal.test', 'socks5://internal.test'].map((proxy) =>
      hook('http://public.test/', { proxy_url: `${proxy}:PORT` }),
    ),
    ...['169.254.169.254', 'internal.test', 'unknown.test'].map((host) =>
      hook(`http://${host}/`, { proxy_url: allowed }),
    ),
    hook(allowed, { oauth2: { client_id: 'id', client_secret: 'secret', token_url: 'http://127.0.0.1:PORT/' } }),
    mail('127.0.0.1:PORT'),
    mail('internal.test:PORT'),
  ])('opens no connection for %j', async (integrations) => {
    expect(await run(integrations)).toMatchObject(refusal)
    expect(server.connections).toBe(0)
  })

  it.each(['127.0.0.1', 'internal.test'])('does not follow a redirect to %s', async (host) => {
    respond = (_, response) => response.writeHead(307, { location: `http://${host}:${server.port}/` }).end()
    expect(await run(hook(allowed))).toMatchObject(refusal)
    expect(server.connections).toBe(1)
  })

  it('reaches a public host through an allowed proxy', async () => {
    await run(hook('http://public.test/', { proxy_url: allowed }))
    expect(server.requests[0]?.url).toBe('http://public.test/')
  })
})

describe('AddressPolicy', () => {
  const policy = new AddressPolicy({ allowed: ['10.0.3.0/24', 'fd00::7'], ownSubnets: ['198.51.100.7/24'], lookup })

  it.each([
    '10.0.4.1',
    '172.31.0.1',
    '100.100.100.200',
    '198.51.100.9',
    '::',
    '[::1]',
    'fe80::1%eth0',
    'fd00::8',
    '64:ff9b::a9fe:a9fe',
  ])('refuses %s', (host) => expect(policy.findRefusal(host)).toBeDefined())

  it.each(['10.0.3.1', 'fd00::7', '172.32.0.1', '2001:db8::1', '64:ff9b::cb00:7109'])('allows %s', (host) =>
    expect(policy.findRefusal(host)).toBeUndefined(),
  )
})
