// A digest that would be due after its receiver's duty comes a minute before that duty ends. The timelines begin at
// noon, when the alert A uses up the rate limit.

import { describe, expect, test } from 'vitest'
import { fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import {
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  resolved,
  silence,
  webhook,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

interface Setup {
  readonly per?: string
  /** The times at which the route is muted, such as `12:50-20:00`. */
  readonly muted?: readonly string[]
  /** Makes the receiver a rota. Its members take turns from noon. */
  readonly members?: string
  readonly every?: string
  readonly route?: YamlObject
  readonly sendResolved?: boolean
  readonly receivers?: readonly YamlObject[]
}

const limited = (name: string, per = '1h', send_resolved = true): YamlObject => ({
  ...webhook(name, { send_resolved }),
  rate_limit: { notifications: 1, per },
})

function configOf({ per, muted, members, every = '1h', route, sendResolved, receivers = [] }: Setup): string {
  const times = muted?.map((range) => ({ start_time: range.slice(0, 5), end_time: range.slice(6) }))
  const rota = { rotations: [{ from: '2026-01-05 12:00', every, receivers: [...(members ?? 'a')] }] }
  const all = [{ name: 'primary', rota }, ...[...'abc'].map((name) => limited(name, per, sendResolved)), ...receivers]
  const own = { receiver: members ? 'primary' : 'a', ...(times && { mute_time_intervals: ['quiet'] }), ...route }
  return config({
    route: { ...defaultTimings, repeat_interval: '2d', group_by: ['alertname'], routes: [own] },
    receivers: [...new Map(all.map((each) => [each.name, each])).values()],
    ...(times && { time_intervals: [{ name: 'quiet', time_intervals: [{ times }] }] }),
  })
}

/** Returns the accepted messages that name an alert whose name begins with B, such as `49m /a digest B -B2`. */
async function messagesAboutB(setup: Setup, steps: Steps = { '10m': fire('B') }, until = '3h30m') {
  const lines = await timelineOf(configOf(setup), { '0s': fire('A'), ...steps })
    .until(until)
    .accepted()
  return lines
    .filter((line) => /\bB\d?\b/.test(line))
    .map((line) => line.replace(/ [a-z ]+:/, line.includes('TocsinDigest') ? ' digest' : '').replace(/ -?Toc\w+/, ''))
}

const evening = ['12:50-20:00']

describe('a route with a mute time', () => {
  test.each<[string, Setup, string[]]>([
    ['that has begun when the window ends', { muted: evening }, ['49m /a digest B']],
    ['that begins with the end of the window', { muted: ['13:00-20:00'] }, ['59m /a digest B']],
    ['that is over when the window ends', { muted: ['12:30-12:45'] }, ['1h /a digest B']],
    ['that begins later', { muted: ['13:01-20:00'] }, ['1h /a digest B']],
    ['and two earlier ones', { muted: ['12:20-12:25', '12:30-12:35', ...evening] }, ['49m /a digest B']],
  ])('%s', async (_, setup, expected) => {
    expect(await messagesAboutB(setup)).toEqual(expected)
  })

  test('gets one digest for the alerts that are held between three mute times', async () => {
    const muted = ['12:20-12:25', '12:30-12:35', ...evening]
    const steps = { '10m': fire('B1'), '26m': fire('B2'), '40m': fire('B3') }
    expect(await messagesAboutB({ muted }, steps)).toEqual(['49m /a digest B1 B2 B3'])
  })

  test('gets an alert that resolves during the mute time', async () => {
    const steps = { '10m': fire('B'), '2h': post(resolved('B')) }
    expect(await messagesAboutB({ muted: evening }, steps, '9h')).toEqual(['49m /a digest B'])
  })

  test('gets an alert that resolves before the digest once', async () => {
    const steps = { '10m': fire('B'), '20m': post(resolved('B')) }
    expect(await messagesAboutB({ muted: ['12:50-12:55', '13:00-13:10'] }, steps)).toEqual(['59m /a digest -B'])
  })

  test('gets an alert that returns while its resolution is held', async () => {
    const steps = { '0s': fire('B1', 'B2'), '10m': post(resolved('B2')), '20m': fire('B2') }
    const lines = await messagesAboutB({ muted: evening, route: { group_by: [] } }, steps)
    expect(lines).toEqual(['30s /a B1 B2', '49m /a digest B1 B2'])
  })

  test('gets the digest after a crash', async () => {
    const steps = { '10m': fire('B'), '20m': crash(), '21m': fire('A', 'B') }
    expect(await messagesAboutB({ muted: evening }, steps)).toEqual(['49m /a digest B'])
  })

  test.each([
    ['just before the last minute', '48m29s', ['49m /a digest B']],
    ['in the last minute', '48m40s', ['1h24m10s /a B']],
  ])('gets an alert that is held %s', async (_, at, expected) => {
    expect(await messagesAboutB({ muted: ['12:50-13:20'] }, { [at]: fire('B') })).toEqual(expected)
  })

  test('is sent no digest that has failed until the mute time', async () => {
    const steps = {
      '10m': fire('B'),
      '45m': receiver('/a', { answers: 503 }),
      '50m': receiver('/a', { answers: 200 }),
    }
    expect(await messagesAboutB({ muted: ['12:50-13:20'] }, steps)).toEqual(['1h20m30s /a B'])
  })

  test.each<[string, Steps, YamlObject]>([
    ['a reminder', {}, { repeat_interval: '20m' }],
    ['a resolution', { '10m': post(resolved('B2')) }, {}],
  ])('gets no early digest for %s', async (_, steps, route) => {
    const setup = { muted: evening, route: { ...route, group_by: [] } }
    expect(await messagesAboutB(setup, { '0s': fire('B1', 'B2'), ...steps })).toEqual(['30s /a B1 B2'])
  })
})

test('a planned silence brings no digest forward', async () => {
  const planned = silence('s', 'alertname="B"', { from: 'now+30m', until: 'now+70m' })
  expect(await messagesAboutB({}, { '5m': planned, '10m': fire('B') })).toEqual(['1h15m30s /a B'])
})

describe('a rota', () => {
  test.each<[string, Setup, string[]]>([
    ['with a handover in every window', { members: 'abc' }, ['59m /a digest B', '1h59m /b digest B']],
    ['without a handover', { members: 'aab' }, ['1h /a digest B']],
    ['whose member is on call again by then', { members: 'aba', every: '30m' }, ['59m /b digest B', '1h /a digest B']],
    ['whose route is muted first', { members: 'ab', muted: evening }, ['49m /a digest B']],
    [
      'that hands over before the mute time',
      { members: 'abc', every: '30m', muted: evening },
      ['29m /a digest B', '49m /b digest B'],
    ],
    [
      'whose member returns during the mute time',
      { members: 'ab', every: '30m', muted: evening },
      ['29m /a digest B', '49m /b digest B'],
    ],
    [
      'that hands over in a short mute time',
      { members: 'abc', per: '2h', muted: ['12:45-13:10'] },
      ['44m /a digest B', '1h59m /b digest B'],
    ],
  ])('%s', async (_, setup, expected) => {
    const lines = await messagesAboutB(setup, undefined, '1h59m')
    expect(lines).toEqual(expected)
  })

  test('sends a member no early digest of an alert that it got in an earlier shift', async () => {
    expect(await messagesAboutB({ members: 'ab' }, undefined, '6h')).toEqual(['59m /a digest B', '1h59m /b digest B'])
  })

  test.each<[string, Setup, Steps]>([
    ['with send_resolved', {}, {}],
    ['without send_resolved', { sendResolved: false }, {}],
    ['that has resolved during a mute time', { muted: ['13:05-13:30'] }, {}],
    ['that has resolved under a silence', {}, { '1h5m': silence('s', 'alertname="B"', { until: 'now+30m' }) }],
  ])('sends one for a later outage of an alert %s', async (_, setup, more) => {
    const steps = { '10m': fire('B'), '1h10m': post(resolved('B')), '2h10m': fire('B'), ...more }
    expect(await messagesAboutB({ members: 'ab', ...setup }, steps)).toContain('2h59m /a digest B')
  })

  test('sends the digest before a mute time that ends in the last minute of the shift', async () => {
    // The override makes the shift end at 13:00:30.
    const body = {
      receiver: 'a',
      by: 'b',
      startsAt: '2026-01-05T13:00:30Z',
      endsAt: '2026-01-06T00:00:00Z',
      createdBy: 'b',
    }
    const steps = {
      '5m': { call: { method: 'POST', path: '/api/tocsin/v1/overrides', body } },
      '10m': fire('B'),
    } as const
    const setup = { members: 'ab', every: '1d', per: '2h', muted: ['12:50-13:00'] }
    expect(await messagesAboutB(setup, steps, '1h')).toEqual(['49m /a digest B'])
  })

  test('passes an alert that is held in the last minute on to the next member', async () => {
    expect(await messagesAboutB({ members: 'ab' }, { '58m40s': fire('B') }, '2h')).toEqual(['1h59m /b digest B'])
  })

  test("sends the digest of a member's fallback before the handover", async () => {
    const receivers = [{ ...webhook('a'), fallback: 'c', fallback_after: '1m' }]
    const steps = { '0s': [receiver('/a', { answers: 503 }), fire('A')], '10m': fire('B') }
    expect(await messagesAboutB({ members: 'ab', receivers }, steps, '59m')).toEqual(['59m /c digest B'])
  })
})

describe('on a route that escalates', () => {
  test('a page still passes the limit if the step is due before the usual digest', async () => {
    // The digest would be due at 12:30, and the step at 12:27:30. One at 12:25 would come before the step.
    const route = { group_by: [], escalate: [{ after: '20m', receiver: 'b' }] }
    const steps = { '0s': [], '7m': fire('A'), '22m': fire('B') }
    expect(await messagesAboutB({ muted: ['12:26-20:00'], route }, steps)).toEqual(['22m30s /a A B'])
  })

  test('a step gets its digest before the mute time', async () => {
    const route = { escalate: [{ after: '5m', receiver: 'b' }] }
    const lines = await messagesAboutB({ muted: evening, route, receivers: [webhook('a')] })
    expect(lines).toEqual(['10m30s /a B', '49m /b digest B'])
  })
})
