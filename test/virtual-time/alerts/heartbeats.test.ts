// The heartbeats that Tocsin expects, and the one that it sends.

import { describe, expect, test } from 'vitest'
import { type Timeline, timeline } from '../../support/timeline/timeline.ts'
import { receiverOrigin } from '../../support/timeline/timeline-case.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  config,
  crash,
  crashAndSetClock,
  post,
  reload,
  resolved,
  setClock,
  silence,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

describe('an expected heartbeat', () => {
  const routes = [
    { matchers: ['team="db"'], receiver: 'db' },
    { matchers: ['alertname="TocsinHeartbeatMissing"'], receiver: 'a' },
  ]
  const routing = {
    route: { receiver: 'none', group_wait: '10s', group_interval: '1m', repeat_interval: '4h', routes },
    receivers: [{ name: 'none' }],
  }
  const configOf = (heartbeat: YamlObject = {}) =>
    config({
      ...routing,
      heartbeats: [{ name: 'prometheus', matchers: ['alertname="Watchdog"'], expect_every: '5m', ...heartbeat }],
    })
  const quiet = (text = configOf()) => timeline(text).until('12m')
  const beat = post('Watchdog')
  const fires = (at: string, to = '/a') => `${at} ${to} first notification: TocsinHeartbeatMissing`
  const resolves = (at: string) => `${at} /a all alerts resolved: -TocsinHeartbeatMissing`

  test.each<[string, Timeline, ...string[]]>([
    ['that arrives causes nothing', quiet().every('4m', { to: '1h' }, beat).until('1h')],
    ['that never arrives is missed', quiet(), fires('5m10s')],
    ['that stops is missed', quiet().at('1m', beat).at('2m7s', beat), fires('7m17s')],
    [
      'is missed although its alert still fires',
      quiet().at('1m', post(alert('Watchdog', { startsAt: 'now', endsAt: '+1d' }))),
      fires('6m10s'),
    ],
    [
      'that returns resolves the alert, and can be missed again',
      quiet().at('6m', beat),
      fires('5m10s'),
      resolves('6m10s'),
      fires('11m10s'),
    ],
    [
      'is not replaced by other or resolved alerts',
      quiet().at('1m', post('Other', resolved('Watchdog'))),
      fires('5m10s'),
    ],
    ['is not replaced by its own alert', quiet(configOf({ matchers: ['alertname=~".+"'] })), fires('5m10s')],
    ['counts while it is silenced', quiet().at('1m', silence('s', 'alertname="Watchdog"'), beat), fires('6m10s')],
    ['has an alert that can be silenced', quiet().at('1m', silence('s', 'heartbeat="prometheus"'))],
    ['has an alert that is routed by its labels', quiet(configOf({ labels: { team: 'db' } })), fires('5m10s', '/db')],
    ['keeps its time in a crash', quiet().at('1m', beat).at('3m', crash()), fires('6m10s')],
    ['is saved as soon as it arrives', quiet().at('1m1s', beat).at('1m2s', crash()), fires('6m11s')],
    ['keeps its time in a reload', quiet().at('1m1s', beat, reload(configOf())), fires('6m11s')],
    ['keeps its time when the clock is set forward', quiet().at('1m', beat).at('2m', setClock(3600)), fires('6m10s')],
    ['keeps its time when the clock is set back', quiet().at('1m', beat).at('2m', setClock(-3600)), fires('6m10s')],
    ['has two minutes after a long downtime', quiet().at('1m', crashAndSetClock(3600)), fires('3m10s')],
    ['stays missing through a downtime', quiet().at('7m', crashAndSetClock(3600)), fires('5m10s')],
    ['is awaited from the reload that adds it', quiet(config(routing)).at('4m', reload(configOf())), fires('9m10s')],
    [
      'that is removed resolves the alert',
      quiet().at('7m', reload(config(routing))),
      fires('5m10s'),
      resolves('7m10s'),
    ],
    [
      'with other labels replaces the alert',
      quiet().at('7m', reload(configOf({ labels: { team: 'db' } }))),
      fires('5m10s'),
      resolves('7m10s'),
      fires('7m10s', '/db'),
    ],
    [
      'is not affected by a leap day',
      timeline(configOf({ expect_every: '25h' }), { start: '2028-02-28T23:30:00Z' }).until('26h'),
      fires('1d1h10s'),
    ],
  ])('%s', (_, played, ...lines) => played.sends(...lines))

  test('is explained', async () => {
    const { summary } = await quiet()
      .at('1m', beat)
      .explains('labels=alertname="TocsinHeartbeatMissing",heartbeat="prometheus"')
    expect(summary).toContain(
      'the heartbeat prometheus, which is expected every 5m and last arrived at 2026-01-05T12:01:00',
    )
  })
})

describe('the outbound heartbeat', () => {
  const withHeartbeat = config({ outbound_heartbeat: { url: `${receiverOrigin}/ping` } })

  test.each([
    { name: 'is sent every minute', at: [60, 120, 180] },
    { name: 'is withheld while no group may be flushed', flags: ['--dispatch.start-delay=150s'], at: [180] },
    {
      name: 'says why it is withheld',
      flags: ['--dispatch.start-delay=1h'],
      at: [],
      problem: 'the start delay has not elapsed',
    },
    {
      name: 'goes on after failures',
      does: { answers: 503 },
      at: [60, 120, 180],
      problem: 'unexpected status code 503',
    },
    {
      name: 'does not wait for a service that hangs',
      does: { hangs: true as const },
      at: [60, 120, 180],
      problem: expect.stringContaining('aborted'),
    },
    { name: 'ends when it is removed', reloaded: config(), at: [60] },
    {
      name: 'reports an unreadable file',
      reloaded: config({ outbound_heartbeat: { url_file: 'https://secret' } }),
      at: [60],
      problem: expect.stringContaining('url_file'),
    },
  ])('$name', async ({ flags = [], does = { answers: 200 }, reloaded = withHeartbeat, at, problem }) => {
    await using testbed = await openVirtualTestbed({ config: withHeartbeat, flags })
    testbed.behave('/ping', does)
    await testbed.until(90)
    await testbed.writeConfig(reloaded)
    await testbed.call({ method: 'POST', path: '/-/reload' })
    await testbed.until(200)
    expect(testbed.received().map((request) => (request.at - testbed.start) / 1000)).toEqual(at)
    const { body } = await testbed.call({ method: 'GET', path: '/api/tocsin/v1/operation' })
    expect(JSON.parse(body).outboundHeartbeat?.problem).toEqual(problem)
  })

  test('is sent at once after a freeze, while the flushes are held', async () => {
    await using testbed = await openVirtualTestbed({ config: withHeartbeat })
    const post = (alert: object) =>
      testbed.call({ method: 'POST', path: '/api/v2/alerts', body: [{ labels: { alertname: 'A' }, ...alert }] })
    await post({})
    await testbed.until(40)
    await post({ endsAt: new Date(testbed.start + 40_000).toISOString() })
    testbed.suspend(400)
    await testbed.until(455)
    const times = testbed.received().map((request) => (request.at - testbed.start) / 1000)
    expect(times.filter((time) => time > 40)).toEqual([440, 450])
  })
})
