// A pause belongs to the service: all who share its endpoint and login wait, and no one else.

import { describe, expect, test, vi } from 'vitest'
import { failed, loginRefused } from '../../../../test/support/delivery-examples.ts'
import { ManualClock, settle } from '../../../../test/support/manual-clock.ts'
import { mailReceiver, type Script, withScriptedServices } from '../../../../test/support/scripted-services.ts'
import type { FailedAttempt } from '../../../integrations/integration.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { type QueueSlot, ServiceQueue } from './service-queue.ts'

const throttled = { status: 429, headers: { 'retry-after': '30' } }
const route = { receiver: 'a', routes: [{ receiver: 'b', matchers: ['team="b"'] }] }
const slack = (name: string, url: string, more = {}) => ({
  name,
  slack_configs: [{ api_url: url, channel: name }],
  ...more,
})
const webhook = (name: string, url: string) => ({ name, webhook_configs: [{ url }] })
const names = (count: number) => Array.from({ length: count }, (_, index) => `Alert${index}`).join(' ')

/** Throttles the first request. Two more alerts fire at 5 s, one for each receiver. */
async function afterOneRefusal(receivers: object[], refusal: object = throttled) {
  let requests = 0
  const server = await withScriptedServices({ route, receivers }, { http: () => (requests++ ? undefined : refusal) })
  await server.fire('AlertA', { team: 'a' })
  await server.until(5)
  await server.fire('AlertB', { team: 'a' })
  await server.fire('AlertC', { team: 'b' })
  await server.until(10)
  return server
}

describe('Retry-After', () => {
  test('holds all groups and receivers with that URL', async () => {
    await using server = await afterOneRefusal([slack('a', 'http://one/'), slack('b', 'http://one/')])
    await server.until(60)
    expect(server.attempts.toSorted()).toEqual(['0 one/ AlertA', '30 one/ AlertA', '30 one/ AlertB', '30 one/ AlertC'])
  })

  test('holds the groups for a minute at most, and the log says so', async () => {
    const maintenance = { status: 503, headers: { 'retry-after': '3600' } }
    await using server = await afterOneRefusal([slack('a', 'http://one/'), slack('b', 'http://one/')], maintenance)
    await server.until(61)
    expect(server.accepted.toSorted()).toEqual(['60 one/ AlertA', '60 one/ AlertB', '60 one/ AlertC'])
    expect(server.log).toContainEqual(expect.stringMatching(/service pause.* duration=1m0s/))
  })

  test('ends with any reload, which may have read a new url_file', async () => {
    const receivers = [slack('a', 'http://one/'), slack('b', 'http://one/')]
    await using server = await afterOneRefusal(receivers)
    await server.reload({ route, receivers })
    await server.until(11)
    expect(server.accepted.toSorted()).toEqual(['10 one/ AlertA', '10 one/ AlertB', '10 one/ AlertC'])
  })

  const hook = 'http://one/api/webhooks/1/token'
  test.each([
    ['Discord', { name: 'a', discord_configs: [{ webhook_url: hook }] }, 2],
    ["Discord's endpoint for Slack", slack('a', `${hook}/slack`), 2],
    ['a webhook to Discord', webhook('a', hook), 2],
    ['version 10 of Discord', { name: 'a', discord_configs: [{ webhook_url: hook.replace('api', 'api/v10') }] }, 60],
  ])('of 1618 from %s has the right unit', async (_, receiver, seconds) => {
    const refusal = { status: 429, headers: { 'retry-after': '1618' }, body: '{"global":false,"retry_after":1618}' }
    await using server = await afterOneRefusal([receiver, { name: 'b' }], refusal)
    await server.until(61)
    expect(server.accepted[0]).toMatch(new RegExp(`^${seconds} `))
  })

  test.each([
    ["Cloudflare's page", '<!doctype html>error code: 1015', 30],
    ["Cloudflare's ban", '{"code":0,"message":"You are being blocked from accessing our API temporarily"}', 30],
    ["a proxy's empty response", '', 30],
    ['a body with the same time in seconds', '{"global":false,"retry_after":29.5}', 30],
    ['a body with the same time in milliseconds', '{"global":false,"retry_after":29500}', 30],
    ['a body with a thousandth of it', '{"global":false,"retry_after":0.03}', 1],
  ])("of 30 at Discord's URL with %s has the right unit", async (_, body, seconds) => {
    const refusal = { status: 429, headers: { 'retry-after': '30' }, body }
    await using server = await afterOneRefusal([webhook('a', hook), { name: 'b' }], refusal)
    await server.until(61)
    expect(server.accepted[0]).toMatch(new RegExp(`^${seconds} `))
  })

  test('is followed by one hanging message at most before all go', async () => {
    let requests = 0
    const http: Script['http'] = () => (requests++ === 0 ? throttled : requests <= 4 ? 'hang' : undefined)
    await using server = await withScriptedServices(
      { route, receivers: [slack('a', 'http://one/'), { name: 'b' }] },
      { http },
    )
    await server.fire('AlertA')
    await server.until(5)
    await server.fire('AlertB AlertC AlertD AlertE')
    await server.until(41)
    expect(server.accepted).toContain('40 one/ AlertE')
  })

  const pagerduty = (name: string, routing_key: string) => ({
    name,
    pagerduty_configs: [{ url: 'http://one/', routing_key }],
  })
  const withToken = (name: string) => ({
    name,
    webhook_configs: [{ url: 'http://one/', http_config: { authorization: { credentials: name } } }],
  })
  test.each([
    ['another URL', [slack('a', 'http://one/a'), slack('b', 'http://one/b')]],
    ['another key', [pagerduty('a', 'first'), pagerduty('b', 'second')]],
    ["another channel of Slack's app", ['a', 'b'].map((name) => slack(name, 'http://one/api/chat.postMessage'))],
    ['another login', [withToken('a'), withToken('b')]],
    ['a URL that a template chooses', ['a', 'b'].map((name) => webhook(name, 'http://one/{{ .CommonLabels.team }}'))],
  ])('does not hold %s', async (_, receivers) => {
    await using server = await afterOneRefusal(receivers)
    expect(server.accepted).toContainEqual(expect.stringMatching(/^5 .* AlertC$/))
  })

  test('ends for a receiver that a reload gives another URL', async () => {
    await using server = await afterOneRefusal([slack('a', 'http://one/'), slack('b', 'http://one/')])
    await server.reload({ route, receivers: [slack('a', 'http://one/'), slack('b', 'http://two/')] })
    await server.until(20)
    expect(server.accepted).toContain('10 two/ AlertC')
  })

  test('is in the explanation of a group that has not been tried, and counts as no request', async () => {
    await using server = await afterOneRefusal([slack('a', 'http://one/'), slack('b', 'http://one/')])
    const explanation = JSON.stringify(
      await server.call('GET', '/api/tocsin/v1/explain?labels=alertname="AlertC",team="b"'),
    )
    expect(explanation).toMatch(/the service is paused after another attempt has failed: .*429/)
    expect(explanation).toContain('"nextAttempt":"2026-01-05T12:00:30')
    expect(await server.call('GET', '/metrics')).toContain(
      'alertmanager_notification_requests_total{integration="slack"} 1\n',
    )
  })

  test('leaves the times of fallbacks and escalation steps', async () => {
    const receivers = [
      slack('a', 'http://one/'),
      slack('b', 'http://one/', { fallback: 'fallback', fallback_after: '20s' }),
      webhook('fallback', 'http://fallback/'),
      webhook('step', 'http://step/'),
    ]
    const escalating = { ...route.routes[0], escalate: [{ after: '1m', receiver: 'step' }] }
    await using server = await withScriptedServices(
      { route: { ...route, routes: [escalating] }, receivers },
      { http: (url) => (url.includes('one') ? { status: 429, headers: { 'retry-after': '600' } } : undefined) },
    )
    await server.fire('AlertA')
    await server.until(5)
    await server.fire('AlertB', { team: 'b' })
    await server.until(100)
    expect(server.attempts).toEqual(['0 one/ AlertA', '25 fallback/ AlertB', '60 one/ AlertB', '65 step/ AlertB'])
  })

  test('makes a dead letter of each alert that ends meanwhile, also of those that were queuing', async () => {
    await using server = await withScriptedServices(
      { route, receivers: [slack('a', 'http://one/'), { name: 'b' }] },
      { http: () => ({ status: 429, headers: { 'retry-after': '3600' } }) },
    )
    await server.fire(names(100))
    await server.until(5)
    await server.resolve(names(100))
    await server.until(130)
    expect(server.attempts.length).toBeLessThanOrEqual(64)
    expect(await server.call('GET', '/api/tocsin/v1/dead-letters')).toHaveLength(100)
  })

  test('is followed by one attempt, so that a service that still throttles gets no burst', async () => {
    await using server = await withScriptedServices(
      { route, receivers: [slack('a', 'http://one/'), { name: 'b' }] },
      { http: () => throttled },
    )
    await server.fire('AlertA')
    await server.until(5)
    await server.fire(names(20))
    await server.until(70)
    expect(server.attempts.map((line) => Number.parseInt(line, 10))).toEqual([0, 30, 60])
  })

  test("lets another team's page go before a storm, if the service takes one message at a time", async () => {
    let requests = 0
    const everyThird = () => (requests++ % 3 ? { status: 429, headers: { 'retry-after': '1' } } : undefined)
    await using server = await withScriptedServices(
      { route, receivers: [slack('a', 'http://one/'), slack('b', 'http://one/')] },
      { http: everyThird },
    )
    await server.fire(names(60))
    await server.until(5.5)
    await server.fire('AlertB', { team: 'b' })
    await server.until(8)
    expect(server.accepted).toContain('6 one/ AlertB')
  })

  test("lets another team's page go before the storms of three teams", async () => {
    const teams = ['a', 'b', 'c', 'd']
    let requests = 0
    await using server = await withScriptedServices(
      {
        route: { receiver: 'a', routes: teams.map((team) => ({ receiver: team, matchers: [`team="${team}"`] })) },
        receivers: teams.map((team) => slack(team, 'http://one/')),
      },
      { http: () => (requests++ % 3 ? { status: 429, headers: { 'retry-after': '1' } } : undefined) },
    )
    for (const team of ['a', 'c', 'd']) await server.fire(names(60), { team })
    await server.until(5.5)
    await server.fire('AlertB', { team: 'b' })
    await server.until(10)
    expect(server.accepted.join()).toContain('AlertB')
  })

  test('for one message again and again lets the others through', async () => {
    await using server = await withScriptedServices(
      { route, receivers: [slack('a', 'http://one/'), { name: 'b' }] },
      { http: (_, body) => (body.includes('AlertA') ? throttled : undefined) },
    )
    await server.fire('AlertA')
    await server.until(5)
    await server.fire('AlertB')
    await server.until(40)
    expect(server.accepted).toEqual(['30 one/ AlertB'])
  })
})

test('a notification that queues for a busy service is explained without the time of a later flush', async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'a' }, receivers: [webhook('a', 'http://one/')] },
    { http: () => 'hang' },
  )
  await server.fire(names(100))
  await server.fire('AlertB')
  await server.until(2)
  const { outcomes } = await server.call('GET', '/api/tocsin/v1/explain?labels=alertname="AlertB"')
  expect([outcomes[0].state, outcomes[0].next]).toEqual(['waiting', { event: 'attempt' }])
})

test.each([
  ['a missing channel', { status: 404, body: 'channel_not_found' }],
  ['a failure for one message', { status: 500 }],
])('%s holds no other message', async (_, refusal) => {
  await using server = await afterOneRefusal([slack('a', 'http://one/'), slack('b', 'http://one/')], refusal)
  expect(server.accepted).toEqual(expect.arrayContaining(['5 one/ AlertB', '5 one/ AlertC']))
})

describe('a refused login', () => {
  const configWith = (auth_password: string) => ({
    route,
    receivers: ['a', 'b'].map((name) => mailReceiver(name, { auth_username: 'tocsin', auth_password })),
  })
  async function withWrongPassword() {
    const state = { password: 'right' }
    const mail: Script['mail'] = async (_, { credentials }) =>
      (await credentials?.password()) === state.password
        ? undefined
        : { sent: false, retry: true, refused: 'login', error: 'AUTH PLAIN was refused: 535' }
    const server = await withScriptedServices(configWith('wrong'), { mail })
    await server.fire(names(10))
    await server.fire(names(10), { team: 'b' })
    await server.until(30)
    return Object.assign(server, { state })
  }

  test('is probed by one attempt at a time, and all go when one succeeds', async () => {
    await using server = await withWrongPassword()
    expect(server.attempts.length).toBeLessThanOrEqual(5 + 8)
    server.state.password = 'wrong'
    await server.until(60)
    expect(server.accepted).toHaveLength(20)
    expect(new Set(server.accepted.map((line) => line.split(' ')[0])).size).toBe(1)
  })

  test('ends with the reload that corrects the password', async () => {
    await using server = await withWrongPassword()
    await server.reload(configWith('right'))
    await server.until(30.5)
    expect(server.accepted).toHaveLength(20)
  })
})

test('a mail server that counts refused connections is left alone until it accepts again', async () => {
  const connections: number[] = []
  let second = 0
  // Like Debian's Sendmail, it allows ten connections in ten minutes.
  const mail: Script['mail'] = () => {
    connections.push(second)
    return connections.filter((at) => at > second - 600).length <= 10
      ? undefined
      : { sent: false, retry: true, refused: 'connection rate', error: '421 4.3.2 Connection rate limit exceeded.' }
  }
  await using server = await withScriptedServices(
    { route: { ...route, group_interval: '10s' }, receivers: ['a', 'b'].map((name) => mailReceiver(name)) },
    { mail },
  )
  await server.fire(names(13))
  while (second < 900) await server.until(++second)
  expect(server.accepted).toHaveLength(13)
  expect(connections.filter((at) => at > 1 && at < 600)).toEqual([120, 240, 360, 480])
})

test('a service that hangs has one warning after ten seconds, and another when it hangs again', async () => {
  const script: Script = { http: () => 'hang' }
  const receivers = [webhook('a', 'http://one/'), webhook('b', 'http://one/')]
  await using server = await withScriptedServices({ route, receivers }, script)
  const warnings = () => server.log.filter((line) => /level=WARN.*has not answered.*receiver=/.test(line)).length
  await server.fire(names(10))
  await server.fire(names(10), { team: 'b' })
  await server.until(9)
  expect(warnings()).toBe(0)
  await server.until(11)
  expect(warnings()).toBe(1)
  await server.until(400)
  expect(warnings()).toBe(1)
  script.http = () => undefined
  await server.until(1000)
  script.http = () => 'hang'
  await server.fire('AlertLate')
  await server.until(1011)
  expect(warnings()).toBe(2)
})

describe('the queue itself', () => {
  const retryAfter = (seconds: number): FailedAttempt => ({ ...failed, after: seconds * second })
  const admittedOf = (slots: readonly QueueSlot[]) => slots.filter(({ isAdmitted }) => isAdmitted)

  function setUp(limit = 4) {
    const clock = new ManualClock(0)
    return { clock, queue: new ServiceQueue({ clock, random: () => 0.5, limit }) }
  }

  test.each<[string, FailedAttempt, number | undefined]>([
    ['Retry-After pauses it', retryAfter(30), 30 * second],
    ['a long Retry-After pauses it for a minute', retryAfter(3600), minute],
    ['a refused login pauses it for a back-off', loginRefused, 500],
    ["Retry-After from one group's own endpoint does not pause it", { ...retryAfter(30), isOwnPause: true }, undefined],
    ['another failure does not pause it', failed, undefined],
  ])('%s', (_, failure, length) => {
    const { queue } = setUp()
    expect([queue.report('a', failure), queue.enter('a').isAdmitted]).toEqual([length, length === undefined])
  })

  test.each([
    ['extends a pause', 40, 50],
    ['does not shorten a pause', 5, 30],
  ])('the Retry-After of an attempt that was under way %s, and is no new pause', async (_, seconds, until) => {
    const { clock, queue } = setUp()
    await clock.advance(5 * minute)
    queue.report('a', retryAfter(30))
    await clock.advance(10 * second)
    expect(queue.report('a', retryAfter(seconds))).toBeUndefined()
    expect(queue.pause?.until).toBe(5 * minute + until * second)
  })

  test('attempts that were under way do not make a pause longer than a minute', async () => {
    const { clock, queue } = setUp()
    queue.report('a', retryAfter(30))
    await clock.advance(10 * second)
    queue.report('a', retryAfter(55))
    expect(queue.pause?.until).toBeLessThanOrEqual(minute)
  })

  test.each([
    ['for Retry-After is over at its end', retryAfter(30), false],
    ['for a refused login lasts until an attempt has got another answer', loginRefused, true],
  ])('a pause %s', async (_, failure, lasts) => {
    const { clock, queue } = setUp()
    queue.report('a', failure)
    await clock.advance(minute)
    expect(queue.pause !== undefined).toBe(lasts)
    queue.report('a', failed)
    expect(queue.pause).toBeUndefined()
  })

  test('after a pause, one attempt probes, and each answer doubles their number up to the limit', async () => {
    const { clock, queue } = setUp()
    queue.report('a', retryAfter(30))
    const slots = Array.from({ length: 10 }, () => queue.enter('a'))
    await clock.advance(30 * second)
    const counts = [1, 2, 3, 4].map(() => {
      const { length } = admittedOf(slots)
      queue.report('a', undefined)
      return length
    })
    expect(counts).toEqual([1, 2, 4, 4])
  })

  test.each([
    ['during a pause does not end it', 10, 1],
    ['after a pause lets the others go', 30, 4],
  ])('an attempt that hangs %s', async (_, seconds, expected) => {
    const { clock, queue } = setUp()
    queue.report('a', retryAfter(30))
    const slots = Array.from({ length: 10 }, () => queue.enter('a'))
    await clock.advance(seconds * second)
    queue.reportSlow()
    await clock.advanceTo(30 * second)
    expect(admittedOf(slots)).toHaveLength(expected)
  })

  test('the probe goes to the receiver whose last success is oldest', () => {
    const { queue } = setUp()
    for (const receiver of ['a', 'b', 'a']) queue.report(receiver, undefined)
    queue.report('a', retryAfter(30))
    const slots = ['a', 'b'].map((receiver) => queue.enter(receiver))
    queue.resume()
    expect(slots.map(({ isAdmitted }) => isAdmitted)).toEqual([false, true])
  })

  test('a waiting slot is told that a pause has begun', async () => {
    const { clock, queue } = setUp(1)
    const onChange = vi.fn()
    queue.enter('a')
    void queue.enter('a').changed().then(onChange)
    queue.report('a', retryAfter(30))
    await clock.advance(0)
    expect(onChange).toHaveBeenCalled()
  })

  test('a slot that was left while it waited is skipped', async () => {
    const { queue } = setUp(1)
    const running = queue.enter('a')
    const left = queue.enter('a')
    const next = queue.enter('a')
    left.leave()
    running.leave()
    await settle()
    expect([left.isAdmitted, next.isAdmitted]).toEqual([false, true])
  })

  test('closing ends a pause, and allows no further one', () => {
    const { queue } = setUp()
    queue.report('a', retryAfter(30))
    queue.close()
    expect([queue.report('a', retryAfter(30)), queue.enter('a').isAdmitted]).toEqual([undefined, true])
  })
})
