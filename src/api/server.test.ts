import { Readable } from 'node:stream'
import { describe, expect, test } from 'vitest'
import { apiFixture, fixtureConfig } from '../../test/support/api-fixture.ts'
import { ManualClock, settle } from '../../test/support/manual-clock.ts'
import { takeReportedBugs } from '../../test/support/reported-bugs.ts'
import { LabelSet } from '../model/labels/label-set.ts'
import { second } from '../model/time/instant.ts'
import type { HttpObserver, ObservedRequest } from './http-metrics.ts'

const json = { 'content-type': 'application/json' }

function post(url: string, payload: unknown) {
  const text = typeof payload === 'string' || Buffer.isBuffer(payload) ? payload : JSON.stringify(payload)
  return { method: 'POST', url, headers: json, payload: text } as const
}

const alerts = '/api/v2/alerts'

describe('malicious and malformed input', () => {
  test.each([
    ['[null]', 422, '{"code":602,"message":"0 in body is required"}\n'],
    ['[{"labels":{"a":"b"}},null]', 422, '{"code":602,"message":"1 in body is required"}\n'],
  ])('the alerts %s, at which Alertmanager panics', async (payload, status, expected) => {
    const { server, alerts: store } = apiFixture()
    const response = await server.inject(post(alerts, payload))
    expect([response.statusCode, response.payload]).toEqual([status, expected])
    expect([...store.all()]).toEqual([])
  })

  test('a null among the matchers of a silence, at which Alertmanager panics', async () => {
    const { server } = apiFixture()
    const body = { matchers: [null], comment: '', createdBy: '', startsAt: '', endsAt: '2036-01-01' }
    const response = await server.inject(post('/api/v2/silences', body))
    expect([response.statusCode, response.json()]).toEqual([
      422,
      { code: 602, message: 'matchers.0 in body is required' },
    ])
  })

  test('a body over the size limit', async () => {
    const { server } = apiFixture({ options: { maxBodySize: 100 } })
    const response = await server.inject(post(alerts, `[${' '.repeat(200)}]`))
    expect([response.statusCode, response.json().code]).toEqual([413, 413])
    expect(response.headers['content-type']).toBe('application/json')
  })

  test('an alert with 10,000 labels', async () => {
    const { server } = apiFixture()
    const labels = Object.fromEntries(Array.from({ length: 10_000 }, (_, index) => [`label_${index}`, 'x']))
    expect((await server.inject(post(alerts, [{ labels }]))).statusCode).toBe(200)
    expect((await server.inject(alerts)).json()[0].labels).toEqual(labels)
  })

  test('regular expressions with exponential backtracking', async () => {
    const { server } = apiFixture()
    await server.inject(post(alerts, [{ labels: { a: `${'a'.repeat(5000)}!` } }]))
    const filter = encodeURIComponent('a=~"(a+)+$"')
    expect((await server.inject(`${alerts}?filter=${filter}`)).json()).toEqual([])
    const receiver = encodeURIComponent('(d|de|def)+x(a|a)*$')
    expect((await server.inject(`${alerts}?receiver=${receiver}`)).json()).toEqual([])
  })

  test('labels with the names of JavaScript properties', async () => {
    const { server } = apiFixture()
    await server.inject(post(alerts, '[{"labels":{"__proto__":"p","constructor":"c"}}]'))
    expect((await server.inject(alerts)).payload).toContain('"labels":{"__proto__":"p","constructor":"c"}')
    expect(({} as { p?: string }).p).toBeUndefined()
  })

  test('JSON nested deeper than the call stack', async () => {
    const { server } = apiFixture()
    const deep = '['.repeat(200_000)
    expect((await server.inject(post(alerts, deep))).json().code).toBe(400)
    expect(
      (await server.inject(post(alerts, `[{"labels":{"a":"b"},"x":${deep}${']'.repeat(200_000)}}]`))).statusCode,
    ).toBeLessThan(500)
  })
})

describe('large responses', () => {
  test('have every alert, in the same order as small ones', async () => {
    const { server } = apiFixture()
    const posted = Array.from({ length: 3000 }, (_, index) => ({ labels: { alertname: `A${index}`, team: 'db' } }))
    await server.inject(post(alerts, posted))
    const listed: { labels: Record<string, string>; fingerprint: string }[] = (await server.inject(alerts)).json()
    expect(listed.map(({ labels }) => labels.alertname).sort()).toEqual(
      posted.map(({ labels }) => labels.alertname).sort(),
    )
    expect(listed.map(({ fingerprint }) => fingerprint)).toEqual(listed.map(({ fingerprint }) => fingerprint).sort())
    const groups: { alerts: unknown[]; receiver: { name: string } }[] = (await server.inject(`${alerts}/groups`)).json()
    expect(groups).toHaveLength(6000)
  })
})

describe('limits', () => {
  /** A server whose /metrics responds when `finish` is called. */
  function slowServer(options: { getConcurrency?: number; timeout?: number }, clock = new ManualClock()) {
    const waiting: (() => void)[] = []
    const fixture = apiFixture({
      clock,
      options,
      deps: {
        metrics: async () => {
          await new Promise<void>((resolve) => waiting.push(resolve))
          return { contentType: 'text/plain', body: 'up 1\n' }
        },
      },
    })
    return { ...fixture, clock, finish: () => waiting.shift()?.() }
  }

  test('reads of the API beyond the concurrency limit are refused, other requests are not', async () => {
    const { server } = apiFixture({ options: { getConcurrency: 1 } })
    const [first, second, ...others] = await Promise.all([
      server.inject('/api/v2/receivers'),
      server.inject('/api/v2/receivers'),
      server.inject('/-/healthy'),
      server.inject('/metrics'),
      server.inject(post(alerts, [])),
    ])
    expect([first.statusCode, second.statusCode, second.payload]).toEqual([
      200,
      503,
      'Limit of concurrent GET requests reached (1), try again later.\n\n',
    ])
    expect(others.map(({ statusCode }) => statusCode)).toEqual([200, 200, 200])
    await settle()
    expect((await server.inject('/api/v2/receivers')).statusCode).toBe(200)
  })

  test('a request that takes too long gets a 503', async () => {
    const { server, clock, finish } = slowServer({ timeout: 30 * second })
    const pending = server.inject('/metrics')
    await clock.advance(30 * second)
    const response = await pending
    expect([response.statusCode, response.payload]).toEqual([503, 'Exceeded configured timeout of 30s.\n'])
    finish()
    await settle()
  })
})

describe('management', () => {
  test('a failed reload', async () => {
    const { server } = apiFixture({ deps: { reload: () => Promise.reject(new Error('it is broken')) } })
    const response = await server.inject({ method: 'POST', url: '/-/reload' })
    expect([response.statusCode, response.payload]).toEqual([500, 'failed to reload config: it is broken\n'])
  })

  test.each([
    [undefined, 200],
    ['http://tocsin.example:9093', 200],
    ['http://allowed.example', 200],
    ['http://other.example', 403],
    ['null', 403],
  ])('a reload by a page with the origin %s', async (origin, status) => {
    const { server } = apiFixture({ options: { corsOrigin: 'http://allowed\\.example' } })
    const headers = { host: 'tocsin.example:9093', ...(origin === undefined ? {} : { origin }) }
    expect((await server.inject({ method: 'POST', url: '/-/reload', headers })).statusCode).toBe(status)
  })

  test('a server that is not ready yet is still healthy', async () => {
    const { server } = apiFixture({ deps: { ready: () => false } })
    expect((await server.inject('/-/ready')).statusCode).toBe(503)
    expect((await server.inject('/-/healthy')).statusCode).toBe(200)
  })

  test('versions', async () => {
    const { server } = apiFixture()
    const { versionInfo } = (await server.inject('/api/v2/status')).json()
    expect(versionInfo).toMatchObject({ version: '0.34.0', tocsin: '9.9.9', goVersion: 'node24.0.0' })
  })

  test('other origins are not allowed by default', async () => {
    const { server } = apiFixture()
    const response = await server.inject({ url: '/api/v2/receivers', headers: { origin: 'https://a.example' } })
    expect(response.headers['access-control-allow-origin']).toBeUndefined()
    expect(response.headers.vary).toBe('Origin')
  })

  test.each(['/api/v2/receivers', '/api/tocsin/v1/routes', '/api/tocsin/v1/groups'])(
    'a bug in the handler of %s does not reveal internals',
    async (path) => {
      const config = (): never => {
        throw new Error('secret')
      }
      const { server } = apiFixture({ deps: { config } })
      const response = await server.inject(path)
      expect([response.statusCode, response.json()]).toEqual([500, { code: 500, message: 'internal server error' }])
      expect(takeReportedBugs()).toEqual([
        { where: `GET ${path}`, stack: expect.stringMatching(/^Error\nat .*config/) },
      ])
    },
  )

  test('the error in place of a compressed stream does not claim to be compressed', async () => {
    const { server } = apiFixture()
    const stream = new Readable({ read: () => stream.destroy(new Error('unreadable')) })
    server.get('/stream', (_, reply) => reply.header('content-encoding', 'gzip').send(stream))
    const { statusCode, headers } = await server.inject('/stream')
    expect([statusCode, headers['content-encoding']]).toEqual([500, undefined])
    expect(takeReportedBugs()).toMatchObject([{ where: 'GET /stream' }])
  })

  test('a bug while alerts are stored is reported, and does not look like a failing disk', async () => {
    const { server } = apiFixture({ deps: { computeSlowMatches: () => JSON.parse('secret') } })
    const response = await server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { a: 'b' } }] })
    expect([response.statusCode, response.json()]).toEqual([500, 'a bug in Tocsin (SyntaxError): see its log'])
    expect(takeReportedBugs()).toMatchObject([{ where: 'POST /api/v2/alerts' }])
  })
})

describe('metrics and events of requests', () => {
  test('handlers have the same labels as in Alertmanager', async () => {
    const seen: ObservedRequest[] = []
    let inFlight = 0
    const observer: HttpObserver = {
      observeRequest: (request) => seen.push(request),
      getStarted: () => inFlight++,
      getFinished: () => inFlight--,
      concurrencyLimitExceeded: () => {},
    }
    const { server } = apiFixture({ deps: { observer }, options: { routePrefix: '/am' } })
    for (const url of [
      '/am/',
      '/am/-/healthy',
      '/am/api/v2/silence/x',
      '/am/api/v2/status',
      '/am/api/v1/alerts',
      '/am/api/v2/none',
    ]) {
      await server.inject(url)
    }
    await settle()
    expect(seen.map(({ handler, method, code, responseBytes }) => [handler, method, code, responseBytes])).toEqual([
      ['/', 'GET', 200, expect.any(Number)],
      ['/-/healthy', 'GET', 200, 2],
      ['/api/v2/silence/{silenceID}', 'GET', 422, undefined],
      ['/api/v2/status', 'GET', 200, undefined],
      ['/alerts', 'GET', 410, expect.any(Number)],
    ])
    expect(inFlight).toBe(0)
  })

  test('invalid alerts are counted as received, too', async () => {
    const { server, events } = apiFixture()
    await server.inject(
      post(alerts, [{ labels: { a: 'b' } }, { labels: {} }, { labels: { a: 'c' }, endsAt: '2000-01-01T00:00:00Z' }]),
    )
    expect(events).toMatchObject([{ type: 'alerts received', firing: 2, resolved: 1 }, { type: 'alert invalid' }])
  })
})

describe('additions of Alertmanager 0.34, which the recorded 0.33 does not have', () => {
  async function withSilences() {
    const clock = new ManualClock(Date.UTC(2026, 0, 5))
    const { server } = apiFixture({ clock })
    const base = { matchers: [{ name: 'a', value: 'b', isRegex: false }], createdBy: '', comment: '' }
    const spans = [
      ['2026-01-04', '2026-01-06'],
      ['2026-01-07', '2026-01-08'],
      ['2026-01-04', '2026-01-05T00:00:10Z'],
    ]
    for (const [startsAt, endsAt] of spans) {
      expect((await server.inject(post('/api/v2/silences', { ...base, startsAt, endsAt }))).statusCode).toBe(200)
    }
    await clock.advance(61 * second)
    return server
  }

  test.each([
    ['', ['active', 'pending', 'expired']],
    ['active=false', ['pending', 'expired']],
    ['pending=false', ['active', 'expired']],
    ['expired=no', ['active', 'pending']],
    ['active=false&pending=false', ['expired']],
    ['active=false&pending=false&expired=false', []],
    ['expired=false&expired=true', ['active', 'pending', 'expired']],
  ])('GET /silences?%s', async (query, expected) => {
    const server = await withSilences()
    const listed: { status: { state: string } }[] = (await server.inject(`/api/v2/silences?${query}`)).json()
    expect(listed.map(({ status }) => status.state)).toEqual(expected)
  })

  test('groups have the labels of their route, and the time intervals that mute them', async () => {
    const { server, alerts: store } = apiFixture({
      deps: {
        groups: async () => [
          {
            identity: {},
            receiver: 'db',
            labels: LabelSet.fromRecord({ alertname: 'A' }),
            routeLabels: LabelSet.fromRecord({ tier: '1' }),
            mutedBy: ['nights'],
            groupKey: '{}:{alertname="A"}',
            routeId: '{}',
            nextFlush: 0,
            nextNotification: () => undefined,
            unsent: () => [],
            furtherReceivers: () => undefined,
            version: 0,
            alerts: () => [...store.all()],
          },
        ],
      },
    })
    await server.inject(post(alerts, [{ labels: { alertname: 'A' } }]))
    const [group] = (await server.inject(`${alerts}/groups`)).json()
    expect(group).toMatchObject({ routeLabels: { tier: '1' }, labels: { alertname: 'A' }, receiver: { name: 'db' } })
    expect(group.alerts[0].status).toEqual({
      state: 'suppressed',
      mutedBy: ['nights'],
      inhibitedBy: [],
      silencedBy: [],
    })
    expect((await server.inject(`${alerts}/groups?muted=false`)).json()).toEqual([])
    // Time intervals mute groups and not single alerts, so GET /alerts lists the alert as active.
    expect((await server.inject(alerts)).json()[0].status.state).toBe('active')
  })

  test('a receiver without labels', async () => {
    const config = { ...fixtureConfig(), receivers: [{ name: 'x', labels: LabelSet.empty, integrations: [] }] }
    const { server } = apiFixture({ config })
    expect((await server.inject('/api/v2/receivers')).json()).toEqual([{ name: 'x' }])
  })
})
