// Nights of an on-call team, with everything that each person gets. `a` is the route's receiver, and `b` the second,
// after 15 minutes.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { ack, escalateNow, fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import {
  alert,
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
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

const escalate = [{ after: '15m', receiver: 'b' }]

function team(route: YamlObject = {}, { receivers = [], ...rest }: ConfigParts = {}): string {
  return config({
    route: { ...defaultTimings, escalate, ...route },
    receivers: [webhook('b'), webhook('c'), ...receivers],
    ...rest,
  })
}

const night = (yaml: string, steps: Steps, until = '1h') =>
  timelineOf(yaml, { '0s': fire('A'), ...steps })
    .until(until)
    .accepted()
const secondLine = async (yaml: string, steps: Steps) =>
  (await night(yaml, steps)).filter((line) => line.includes('/b'))
const end = (name: string) => post(resolved(name))
const first = '30s /a first notification: A'

describe('the second line is paged', () => {
  test.each<[string, Steps, string]>([
    [
      'for pods that replace each other',
      { '7m': [fire('B'), end('A')], '14m': [fire('C'), end('B')] },
      '15m30s /b first notification: C',
    ],
    [
      'for an alert that dips between flushes',
      { '7m': end('A'), '7m10s': fire('A'), '12m': end('A'), '12m10s': fire('A') },
      '15m50s /b first notification: A',
    ],
    [
      'although the group was closed for a moment',
      { '10m': end('A'), '11m': crash(), '12m': fire('B') },
      '17m30s /b first notification: B',
    ],
    ['later after a gap of group_interval', { '10m': end('A'), '15m': fire('B') }, '30m30s /b first notification: B'],
    ['later after an answer', { '10m': ack('A'), '11m': fire('B') }, '30m30s /b first notification: B'],
    ['although new alerts are answered', { '6m': fire('B'), '12m': ack('B') }, '15m30s /b first notification: A'],
    [
      "only for what the route's receiver has got",
      { '7m': end('A'), '8m': fire('A'), '16m': [fire('B'), end('A')] },
      '20m30s /b first notification: B',
    ],
  ])('%s', async (_, steps, expected) => {
    expect(await secondLine(team(), steps)).toEqual([expected])
  })
})

describe('the second line sleeps', () => {
  const outage = { '1m': receiver('/b', { answers: 503 }), '16m1s': receiver('/b', { answers: 200 }) }
  test.each<[string, Steps]>([
    ['if an acknowledged alert dips', { '2m': ack('A'), '7m': end('A'), '8m': fire('A') }],
    ['if the alert resolves before a retry', { ...outage, '16m': end('A') }],
    ['if it is silenced before a retry', { ...outage, '16m': silence('s', 'alertname="A"') }],
  ])('%s', async (_, steps) => {
    expect(await secondLine(team(), steps)).toEqual([])
  })
})

test.each([
  ['acknowledgement', ack('A', { endsAt: '2026-01-05T17:02:00Z' })],
  ['silence', silence('s', 'alertname="A"', { until: 'now+4h42m' })],
])("when the %s runs out, the route's receiver is paged first", async (answer, action) => {
  expect(await night(team(), { '20m': action }, '6h')).toEqual([
    first,
    '15m30s /b first notification: A',
    `5h2m /a ${answer} ended: A`,
    `5h17m /b ${answer} ended: A`,
  ])
})

describe('a page that a rate limit holds', () => {
  const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '1h' } }]
  const limited = (route: YamlObject = {}) => team({ group_by: ['alertname'], ...route }, { receivers })
  const storm = { '1m': [ack('A'), fire('B', 'C')] }

  test('is sent in time to be answered', async () => {
    expect(await night(limited(), { ...storm, '9m': ack('C') })).toEqual([
      first,
      '7m30s /a first notification: TocsinDigest B C',
      '16m30s /b first notification: B',
    ])
  })

  test('is sent before a step that a reload has brought forward', async () => {
    const yaml = limited({ escalate: [{ after: '3h', receiver: 'b' }] })
    expect(await night(yaml, { ...storm, '9m': [ack('C'), reload(limited())] }, '30m')).toEqual([
      first,
      '16m30s /a new alerts added: B',
      '16m30s /b first notification: B',
    ])
  })
})

describe('B resolves while it is held for the second line, whose digest is overdue', () => {
  const yaml = config({
    route: { ...defaultTimings, group_interval: '1m', group_by: ['team'], escalate },
    receivers: [{ ...webhook('b'), rate_limit: { notifications: 1, per: '20m' } }],
  })
  const ofOtherTeam = post(alert('X', { labels: { team: 'web' }, startsAt: 'now', endsAt: '+60d' }))
  const held = { '0s': ofOtherTeam, '2m': fire('A', 'B'), '20m10s': end('B') }
  const refused = { '19m': receiver('/b', { answers: 400, times: 1 }) }

  test.each<[string, Steps, ...string[]]>([
    ['the second line gets only A', refused, '25m /b first notification: TocsinDigest A'],
    ['a new page omits B', { ...refused, '20m5s': fire('C') }, '20m30s /b new alerts added: A C'],
    [
      'the second line gets the resolution if the digest with B is on its way',
      { '19m': receiver('/b', { answers: 200, after: 45, times: 1 }) },
      '20m /b first notification: TocsinDigest A B',
      '20m30s /b some alerts resolved: A -B',
    ],
  ])('%s', async (_, steps, ...expected) => {
    expect(await secondLine(yaml, { ...held, ...steps })).toEqual(['15m30s /b first notification: X', ...expected])
  })
})

test.each<[string, Steps, string]>([
  ['comes before the next step', {}, '30m /b first notification: TocsinDigest B'],
  ['is not held if a person has asked for it', { '17m': escalateNow('B') }, '17m /b first notification: B'],
])('the page of a step whose rate limit is used up %s', async (_, steps, expected) => {
  const yaml = config({
    route: { ...defaultTimings, group_by: ['alertname'], escalate: [...escalate, { after: '45m', receiver: 'c' }] },
    receivers: [{ ...webhook('b'), rate_limit: { notifications: 1, per: '1h' } }, webhook('c')],
  })
  expect(await secondLine(yaml, { '2m': fire('B'), '16m': ack('A'), ...steps })).toEqual([
    '15m30s /b first notification: A',
    expected,
  ])
})

test('of two shifts of one receiver, the one on duty escalates', async () => {
  const time_intervals = [{ name: 'day', time_intervals: [{ times: [{ start_time: '08:00', end_time: '12:20' }] }] }]
  const routes = [
    { active_time_intervals: ['day'], continue: true },
    { mute_time_intervals: ['day'], escalate: [{ after: '15m', receiver: 'c' }] },
  ]
  expect(
    (
      await night(team({ routes, notify_resolved_when_muted: true }, { time_intervals }), { '40m': end('A') })
    ).toSorted(),
  ).toEqual([
    '15m30s /b first notification: A',
    first,
    '35m30s /c first notification: A',
    ...['a', 'b', 'c'].map((name) => `40m30s /${name} all alerts resolved: -A`),
  ])
})

test('in a rota of routes, each shift is sent an acknowledged alert once, and its incident is closed', async () => {
  const recurrence = { rrule: 'FREQ=HOURLY;INTERVAL=2', start: '2026-01-05T12:00', duration: '1h' }
  const time_intervals = [{ name: 'even', time_intervals: [{ location: 'UTC', recurrence }] }]
  const routes = [
    { active_time_intervals: ['even'], continue: true },
    { receiver: 'c', mute_time_intervals: ['even'] },
  ]
  expect(await night(team({ routes }, { time_intervals }), { '2m': ack('A'), '2h10m': end('A') }, '4h')).toEqual([
    first,
    '1h /c first notification: A',
    '2h10m30s /a all alerts resolved: -A',
    '2h10m30s /c all alerts resolved: -A',
  ])
})

describe('a problem that outlasts --data.retention', () => {
  const slow = { group_interval: '1h', repeat_interval: '4h' }
  const recurrence = { rrule: 'FREQ=WEEKLY;INTERVAL=2', start: '2025-12-29T14:00', duration: '7d' }
  const time_intervals = [{ name: 'week', time_intervals: [{ location: 'UTC', recurrence }] }]
  const routes = [
    { active_time_intervals: ['week'], continue: true },
    { receiver: 'c', mute_time_intervals: ['week'], escalate: [] },
  ]
  const endsOf = async (yaml: string, steps: Steps) =>
    (await night(yaml, { ...steps, '150h': end('A') }, '152h'))
      .filter((line) => line.endsWith('-A'))
      .map((line) => line.split(' ')[1])
      .toSorted()

  test('is closed at the shift before, and at its step', async () => {
    expect(await endsOf(team({ ...slow, routes }, { time_intervals }), {})).toEqual(['/a', '/b', '/c'])
  })

  test('is closed at a fallback that has stood in', async () => {
    const receivers = [{ ...webhook('a'), fallback: 'c', fallback_after: '5m' }]
    const outage = { '1s': receiver('/a', { answers: 503 }), '10m': receiver('/a', { answers: 200 }) }
    expect(await endsOf(team({ ...slow, escalate: [] }, { receivers }), outage)).toEqual(['/a', '/c'])
  })

  test('is closed under the key of the digest that has reported it', async () => {
    const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '1h' } }]
    const yaml = team({ ...slow, group_by: ['alertname'], repeat_interval: '2d', escalate: [] }, { receivers })
    const lines = await night(yaml, { '1m': fire('B'), '2m': [ack('B'), end('A')], '150h': end('B') }, '152h')
    expect(lines.filter((line) => line.includes('TocsinDigest')).slice(0, 2)).toEqual([
      '1h /a first notification: TocsinDigest B',
      '6d6h1m /a all alerts resolved: -TocsinDigest',
    ])
  })

  test('is not paged again after a long silence if it is acknowledged', async () => {
    const steps = { '2m': ack('A'), '3m': silence('s', 'alertname="A"', { until: 'now+140h' }) }
    expect(await night(team(slow), steps, '145h')).toEqual([first])
  })
})

test('routes whose matchers are edited with a restart keep their incidents and their waits', async () => {
  const matching = (...matchers: string[]) => team({ routes: matchers.map((matcher) => ({ matchers: [matcher] })) })
  const steps = { '10m': fire('B'), '20m': restart(matching('alertname=~"B|X"', 'alertname=~"A|Y"')), '30m': end('A') }
  expect(await night(matching('alertname=A', 'alertname=B'), steps)).toEqual([
    first,
    '10m30s /a first notification: B',
    '15m30s /b first notification: A',
    '25m30s /b first notification: B',
    '30m30s /a all alerts resolved: -A',
    '30m30s /b all alerts resolved: -A',
  ])
})

describe('with a second line and a lead', () => {
  const steps = [...escalate, { after: '30m', receiver: 'c' }]
  const time_intervals = [{ name: 'm', time_intervals: [{ times: [{ start_time: '12:20', end_time: '12:42' }] }] }]
  const inhibit_rules = [{ source_matchers: ['alertname=S'], target_matchers: ['alertname=A'] }]
  const second = '15m30s /b first notification: A'

  const source = { matchers: ['alertname=S'], receiver: 'none' }
  const inhibition = { '20m': fire('S'), '42m': end('S') }
  const withRoute = (route: YamlObject, root: YamlObject = {}) =>
    team(
      { escalate: steps, routes: [route], ...root },
      { time_intervals, inhibit_rules, receivers: [{ name: 'none' }] },
    )

  test('no one is woken for a symptom that ends shortly after its cause', async () => {
    expect(await night(withRoute(source), { ...inhibition, '44m': end('A') })).toEqual([
      first,
      second,
      '45m30s /a all alerts resolved: -A',
      '45m30s /b all alerts resolved: -A',
    ])
  })

  test("after an inhibition, the route's receiver has half of its time although flushes are rare", async () => {
    const yaml = withRoute(source, { group_interval: '20m' })
    expect((await night(yaml, inhibition)).slice(2)).toEqual([
      '49m30s /a suppression ended: A',
      '57m /b suppression ended: A',
    ])
  })

  test.each<[string, YamlObject, Steps, string]>([
    ['a maintenance window', { mute_time_intervals: ['m'] }, {}, '42m'],
    ['an inhibition', source, inhibition, '45m30s'],
  ])('no one is skipped after %s', async (_, route, actions, pagedAt) => {
    expect(await night(withRoute(route), actions, '2h')).toEqual([
      first,
      second,
      `${pagedAt} /a suppression ended: A`,
      '57m /b suppression ended: A',
      '1h12m /c first notification: A',
    ])
  })

  test('a second line that calls the lead is not paged for that', async () => {
    expect(await night(team({ escalate: steps }), { '17m': ack('A'), '25m': escalateNow('A') })).toEqual([
      first,
      second,
      '25m /c first notification: A',
    ])
  })

  const routes = [
    { mute_time_intervals: ['m'], continue: true },
    { receiver: 'd', active_time_intervals: ['m'] },
  ]
  const inShifts = (ladder: readonly YamlObject[]) =>
    team({ escalate: ladder, routes }, { time_intervals, receivers: [webhook('d')] })

  test('a second line can call the lead after a handover', async () => {
    expect(await night(inShifts(steps), { '17m': ack('A'), '25m': escalateNow('A') }, '26m')).toContain(
      '25m /c first notification: A',
    )
  })

  test('a step that is due with the requested one is paged although an acknowledgement has run out before', async () => {
    const ladder = [
      { after: '5m', receiver: 'b' },
      { after: '1h', receiver: 'c' },
    ]
    const actions = { '27m': ack('A', { endsAt: '2026-01-05T12:30:00Z' }), '32m': escalateNow('A') }
    expect((await night(inShifts(ladder), actions, '40m')).filter((line) => line.startsWith('32m'))).toEqual([
      '32m /b acknowledgement ended: A',
      '32m /c first notification: A',
    ])
  })

  test('a second step with the same receiver is not passed over', async () => {
    const yaml = inShifts([{ after: '5m', receiver: 'b' }, ...steps])
    const lines = await night(yaml, { '7m': ack('A'), '8m': escalateNow('A') }, '10m')
    expect(lines.filter((line) => line.startsWith('8m'))).toEqual(['8m /b first notification: A'])
  })

  test('an answer to another alert does not undo a request', async () => {
    const actions = { '1s': fire('B'), '2m': escalateNow('A'), '5m': ack('B') }
    expect(await night(team({ escalate: steps }), actions)).toContain('17m /c first notification: A')
  })

  test('an alert without a start is sent again after it has resolved under a silence', async () => {
    const begin = post(alert('B', { endsAt: '+1d' }))
    const actions = { '1s': [end('A'), begin], '20m': silence('s', 'alertname="B"'), '25m': end('B'), '2h': begin }
    const lines = await night(team({ escalate: steps, notify_resolved_when_muted: false }), actions, '3h')
    expect(lines.slice(2).map((line) => line.split(' ', 2).join(' '))).toEqual([
      '2h30s /a',
      '2h15m30s /b',
      '2h30m30s /c',
    ])
  })
})

test('the night of the guide', async () => {
  const yaml = team({ group_wait: '0s', escalate: [...escalate, { after: '45m', receiver: 'c' }] })
  const dips = {
    '7m': end('B'),
    '9m': fire('B'),
    '22m': ack('B', { endsAt: '2026-01-05T13:22:00Z' }),
    '41m': end('B'),
    '42m': fire('B'),
  }
  expect(await night(yaml, { '4m': [fire('B'), end('A')], ...dips, '2h18m': end('B') }, '3h')).toEqual([
    '0s /a first notification: A',
    '5m /a new alerts added: -A B',
    '17m /b first notification: B',
    '1h22m /a acknowledgement ended: B',
    '1h37m /b acknowledgement ended: B',
    '2h7m /c first notification: B',
    ...['a', 'b', 'c'].map((name) => `2h20m /${name} all alerts resolved: -B`),
  ])
})
