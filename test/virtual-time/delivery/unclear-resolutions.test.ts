// An alert returns while no attempt to send its resolution has succeeded. It is sent again if one of the attempts may
// have reached the service.

import { describe, expect, test } from 'vitest'
import type { WireExplainedDeadLetters } from '../../../src/features/dead-letters/schema.ts'
import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import { minute } from '../../../src/model/time/instant.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { faultyStorage } from '../../support/storage/faulty-storage.ts'
import { ack, fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import type { Behaviour } from '../../support/timeline/timeline-case.ts'
import {
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  restart,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const usual = ({ route, ...parts }: ConfigParts = {}) => config({ route: { ...defaultTimings, ...route }, ...parts })
const end = (name: string) => post(resolved(name))
const works = (path = '/a') => receiver(path, { answers: 200 })

/** The resolution is tried from 5m30s on. The flush at 10m30s finds the alert firing, and the receiver working. */
const flap = (outage: Behaviour): Steps => ({
  '0s': fire('A'),
  '4m': [receiver('/a', outage), end('A')],
  '7m': fire('A'),
  '10m29s': works(),
})
const first = '30s /a first notification: A'
const again = '10m30s /a new alerts added: A'
const hangs: Behaviour = { hangs: true }

describe('the return is sent', () => {
  test.each<[string, Steps]>([
    ['a timeout', flap(hangs)],
    ['a broken connection', flap({ closes: true })],
    ['a 502', flap({ answers: 502 })],
    ['a 504', flap({ answers: 504 })],
    ['a 524', flap({ answers: 524 })],
    ['a 504 and later 503s', { ...flap({ answers: 504 }), '6m': receiver('/a', { answers: 503 }) }],
    ['a reload', { ...flap(hangs), '8m': reload(usual({ receivers: [webhook('a', { max_alerts: 9 })] })) }],
    ['a restart', { ...flap(hangs), '8m': restart() }],
    ['a kill during the request', { ...flap(hangs), '8m': crash() }],
    ['an acknowledgement', { ...flap({ answers: 504 }), '8m': ack('A') }],
  ])('once after %s', async (_, steps) => {
    await timelineOf(usual(), steps).until('1h').delivers(first, again)
  })

  test('when its silence ends', async () => {
    const steps = { ...flap({ answers: 504 }), '8m': silence('s', 'alertname="A"', { until: '+20m' }) }
    await timelineOf(usual(), steps).until('1h').delivers(first, '20m30s /a new alerts added: A')
  })

  test('to a fallback that may have closed its incident', async () => {
    const receivers = [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')]
    await timelineOf(usual({ receivers }), {
      '0s': [receiver('/a', { answers: 503 }), fire('A')],
      '4m': [receiver('/b', { answers: 504 }), end('A')],
      '7m': fire('A'),
      '10m29s': works('/b'),
    })
      .until('30m')
      .delivers('1m30s /b first notification: A', '10m40s /b new alerts added: A')
  })

  test('as explain has predicted', async () => {
    const { '10m29s': _, ...steps } = flap(hangs)
    const afterKill = await timelineOf(usual(), { ...steps, '8m': crash() }).explains('labels=alertname="A"')
    expect(afterKill.outcomes).toMatchObject([
      { state: 'waiting', next: { event: 'notification', at: '2026-01-05T12:10:30.000Z' } },
    ])
  })
})

describe('nothing more is sent', () => {
  test.each<[string, Steps]>([
    ['a 500', flap({ answers: 500 })],
    ['a 503', flap({ answers: 503 })],
    ['a 403', flap({ answers: 403 })],
    ['a 503 and a kill', { ...flap({ answers: 503 }), '10m': crash() }],
    [
      'a restart that follows a flap between flushes',
      { '0s': fire('A'), '2m': end('A'), '3m': fire('A'), '20m': crash() },
    ],
  ])('after %s', async (_, steps) => {
    await timelineOf(usual(), steps).until('1h').delivers(first)
  })

  test('after a restart that follows the return', async () => {
    await timelineOf(usual(), { ...flap(hangs), '20m': crash() })
      .until('1h')
      .delivers(first, again)
  })

  test('about an alert whose page may have arrived, and that has resolved since', async () => {
    await timelineOf(usual(), { '0s': [receiver('/a', { answers: 504 }), fire('A')], '4m': end('A'), '6m': works() })
      .until('1h')
      .delivers()
  })
})

describe('a dead letter', () => {
  const lettersOf = async (config: string, steps: Steps, until = '1h') => {
    const explanation: WireExplanation & WireExplainedDeadLetters = await timelineOf(config, steps)
      .until(until)
      .explains('labels=alertname="A"')
    return explanation.deadLetters?.map(({ receiver }) => receiver) ?? []
  }
  const unclear: Steps = { '0s': fire('A'), '4m': [receiver('/a', { answers: 504 }), end('A')] }
  const returns: Steps = { ...unclear, '7m': fire('A'), '24m': end('A') }

  test('is kept for a return that was never delivered, and that ends under a silence', async () => {
    const steps = { ...returns, '17m': silence('s', 'alertname="A"', { until: '+2h' }), '30m': works() }
    expect(await lettersOf(usual({ route: { notify_resolved_when_muted: false } }), steps)).toEqual(['a'])
  })

  test('for a return that ends during the outage stays until the resolution arrives', async () => {
    expect(await lettersOf(usual(), returns)).toEqual(['a'])
    expect(await lettersOf(usual(), { ...returns, '40m': works() })).toEqual([])
  })

  test.each<[string, object, Steps]>([
    ['only the resolution fails', {}, unclear],
    ['the return is delivered', {}, { ...returns, '12m': works() }],
    ['a fallback gets the return', { fallback: 'b', fallback_after: '1m' }, returns],
    ['a digest gets the return', { rate_limit: { notifications: 1, per: '20m' } }, { ...returns, '15m': works() }],
  ])('is not kept if %s', async (_, options, steps) => {
    const receivers = [{ ...webhook('a'), ...options }, webhook('b')]
    for (const until of ['27m', '1h']) expect(await lettersOf(usual({ receivers }), steps, until)).toEqual([])
  })

  test('is not kept for a step if the return was acknowledged before it was due there', async () => {
    const config = usual({
      route: { escalate: [{ after: '10m', receiver: 'b' }] },
      receivers: [webhook('a'), webhook('b')],
    })
    // The step's notification about C fails, and has A only because the step may still have it as firing.
    const steps = {
      '0s': fire('A', 'B'),
      '14m': [receiver('/b', hangs), end('A')],
      '17m': fire('A'),
      '18m': ack('A'),
      '19m': fire('C'),
      '24m': ack('B'),
      '27m': end('A'),
    }
    expect(await lettersOf(config, steps)).toEqual([])
  })
})

describe('an escalation step', () => {
  const withStep = (options: object = {}) =>
    usual({
      route: { escalate: [{ after: '10m', receiver: 'b' }] },
      receivers: [webhook('a'), { ...webhook('b'), ...options }, webhook('c')],
    })
  /** The step is paged at 10m30s, and its resolution is tried from 15m30s on. The wait begins anew at 20m30s. */
  const stepFlap: Steps = {
    '0s': fire('A', 'B'),
    '14m': [receiver('/b', { answers: 502 }), end('A'), end('B')],
    '20m': fire('A'),
  }
  const beforeOutage = [
    '30s /a first notification: A B',
    '10m30s /b first notification: A B',
    '15m30s /a all alerts resolved: -A -B',
    '20m30s /a first notification: A',
  ]

  test('gets the resolution of an alert that returns, and ends before it is due again', async () => {
    await timelineOf(withStep(), { ...stepFlap, '20m29s': works('/b'), '24m': end('A') })
      .until('1h')
      .delivers(...beforeOutage, '25m30s /a all alerts resolved: -A', '25m30s /b all alerts resolved: -A -B')
  })

  test('gets that resolution also if it had the alert from a digest', async () => {
    const config = usual({
      route: { group_by: ['alertname'], escalate: [{ after: '10m', receiver: 'b' }] },
      receivers: [webhook('a'), { ...webhook('b'), rate_limit: { notifications: 1, per: '20m' } }],
    })
    await timelineOf(config, {
      '0s': fire('Other'),
      '1m': fire('A'),
      '24m': [receiver('/b', { answers: 502 }), end('A')],
      '27m': fire('A'),
      '34m': end('A'),
      '38m': works('/b'),
    })
      .until('2h')
      .delivers(
        '30s /a first notification: Other',
        '1m30s /a first notification: A',
        '10m30s /b first notification: Other',
        '20m /b first notification: TocsinDigest A',
        '26m30s /a all alerts resolved: -A',
        '31m30s /a first notification: A',
        '36m30s /a all alerts resolved: -A',
        '38m8s /b all alerts resolved: -TocsinDigest',
        '38m8s /b all alerts resolved: -A',
      )
  })

  test.each([
    ['without other options', {}, '30m30s /b new alerts added: A -B'],
    [
      'with a rate limit',
      { rate_limit: { notifications: 1, per: '1h' } },
      '1h /b first notification: TocsinDigest A -B',
    ],
    ['with a fallback', { fallback: 'c', fallback_after: '30m' }, '30m30s /b new alerts added: A -B'],
  ])('is paged when the alert is due again, %s', async (_, options, page) => {
    await timelineOf(withStep(options), { ...stepFlap, '20m29s': works('/b') })
      .until('2h')
      .delivers(...beforeOutage, page)
  })

  test('reaches its fallback when the alert is due again, if it still fails', async () => {
    await timelineOf(withStep({ fallback: 'c', fallback_after: '1m' }), stepFlap)
      .until('50m')
      .delivers(...beforeOutage, '31m30s /c first notification: A')
  })
})

test('a readable message marks only the alert that has returned as new', async () => {
  const bodies: string[] = []
  const script: Script = {}
  const slack = { api_url: 'http://slack/', send_resolved: true }
  await using server = await withScriptedServices(
    {
      route: { receiver: 'a', group_by: ['team'], group_wait: '1s', group_interval: '1m' },
      receivers: [{ name: 'a', message_style: 'readable', slack_configs: [slack] }],
    },
    script,
  )
  await server.fire('AlertA AlertB')
  await server.until(30)
  script.http = () => ({ status: 504 })
  await server.resolve('AlertA')
  await server.until(90)
  await server.fire('AlertA')
  await server.until(120.9)
  script.http = (_, body) => void bodies.push(body)
  await server.until(300)
  expect(bodies).toEqual([expect.stringMatching(/1 new.*NEW.*AlertA.*Still firing.*AlertB/s)])
})

test('the return is sent after Slack has accepted the edit to "resolved", but not the reply', async () => {
  const slack = {
    app_token: 't',
    channel: '#a',
    send_resolved: true,
    update_message: true,
    post_updates_to_thread: true,
  }
  const accepted = { headers: { 'content-type': 'application/json' }, body: '{"ok":true,"ts":"1","channel":"C1"}' }
  const edits: string[] = []
  let repliesFail = false
  await using server = await withScriptedServices(
    { route: { receiver: 'a', group_interval: '1m' }, receivers: [{ name: 'a', slack_configs: [slack] }] },
    {
      http(url, body) {
        if (url.endsWith('chat.update')) edits.push(/RESOLVED|FIRING/.exec(body)?.[0] ?? '')
        return repliesFail && url.endsWith('chat.postMessage') ? { status: 503 } : accepted
      },
    },
  )
  await server.fire('AlertA')
  await server.until(30)
  repliesFail = true
  await server.resolve('AlertA')
  await server.until(90)
  await server.fire('AlertA')
  await server.until(119.9)
  repliesFail = false
  await server.until(300)
  expect(edits.slice(-2)).toEqual(['RESOLVED', 'FIRING'])
})

test('an alert that returns after the token for Jira has expired reaches the fallback', async () => {
  const jira = { api_url: 'http://jira/rest/api/2', project: 'P', issue_type: 'Bug', send_resolved: true }
  const script: Script = { http: (url) => (url.includes('jira') ? { body: '{}' } : undefined) }
  await using server = await withScriptedServices(
    {
      route: { receiver: 'a', group_interval: '1m' },
      receivers: [{ name: 'a', jira_configs: [jira], fallback: 'b', fallback_after: '1m' }, webhook('b')],
    },
    script,
  )
  await server.fire('AlertA')
  await server.until(30)
  const headers = { 'x-seraph-loginreason': 'AUTHENTICATED_FAILED' }
  script.http = (url) =>
    url.includes('jira') ? { headers, body: '{}', status: url.endsWith('search') ? 200 : 400 } : undefined
  await server.resolve('AlertA')
  await server.until(90)
  await server.fire('AlertA')
  await server.until(300)
  expect(server.accepted).toEqual([expect.stringMatching(/\/b AlertA$/)])
})

test('a stalled disk does not delay the attempt', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock(0)
  const { storage, disk } = faultyStorage()
  const sentAt: number[] = []
  const app = await virtualApp(
    [`--config.file=${await scratch.write('a.yml', usual())}`, '--cluster.listen-address='],
    {
      clock,
      openStorage: async () => storage,
      network: {
        async request() {
          sentAt.push(clock.now())
          return { status: 200, headers: {}, body: '' }
        },
      },
    },
  )
  const payload = [{ labels: { alertname: 'A' }, startsAt: new Date(1), endsAt: new Date(4 * minute) }]
  await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload })
  await clock.advance(minute)
  const stall = Promise.withResolvers<void>()
  disk.hold = stall.promise
  await clock.advance(10 * minute)
  stall.resolve()
  await app.close()
  expect(sentAt).toEqual([0.5 * minute, 5.5 * minute])
})
