// Timelines of escalations. In each of them, A begins to fire at noon, and its first notification is due 30 s later.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { parseConfig } from '../../support/parse-config.ts'
import { ack, fire, type Steps, timelineOf, unack } from '../../support/timeline/intervention-words.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  expire,
  post,
  receiver,
  reload,
  resolved,
  restart,
  setClock,
  silence,
  webhook,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

const steps = [
  { after: '12m', receiver: 'b' },
  { after: '33m', receiver: 'c' },
]

/** The route's own receiver is left out of the expectations, so these configurations have it as `a`. */
function escalating(route: YamlObject = {}, { receivers = [], ...rest }: ConfigParts = {}): string {
  const others = ['b', 'c'].filter((name) => !receivers.some((each) => each.name === name)).map((name) => webhook(name))
  return config({
    route: { ...defaultTimings, escalate: steps, ...route },
    receivers: [...others, ...receivers],
    ...rest,
  })
}

async function escalations(yaml: string, more: Steps, until = '2h'): Promise<readonly string[]> {
  const lines = await timelineOf(yaml, { '0s': fire('A'), ...more })
    .until(until)
    .accepted()
  return lines.filter((line) => !line.includes(' /a '))
}

const toB = (at: string, alerts = 'A'): string => `${at} /b first notification: ${alerts}`
const toC = (at: string, alerts = 'A'): string => `${at} /c first notification: ${alerts}`
const end = (at: string, to: string): string => `${at} /${to} all alerts resolved: -A`
const usual = [toB('12m30s'), toC('33m30s')]
const endsAt = (time: string) => ({ endsAt: `2026-01-05T${time}:00Z` })

describe('an alert', () => {
  test.each<[string, Steps, ...string[]]>([
    ['reaches each step on time, between two flushes', {}, ...usual],
    ['reaches no step if it resolves', { '12m': post(resolved('A')) }],
    ['reaches no step if it is acknowledged', { '12m': ack('A') }],
    ['reaches no further step once it is acknowledged', { '20m': ack('A') }, toB('12m30s')],
    [
      'is reported as resolved to those who were paged',
      { '20m': ack('A'), '1h': post(resolved('A')) },
      toB('12m30s'),
      end('1h30s', 'b'),
    ],
    [
      'waits again after the end of an acknowledgement',
      { '20m': ack('A', endsAt('12:27')) },
      toB('12m30s'),
      '39m /b acknowledgement ended: A',
      toC('1h'),
    ],
    ['waits again after its acknowledgement is removed', { '5m': ack('A'), '7m': unack('A') }, toB('19m'), toC('40m')],
    [
      'waits again after a silence between two flushes',
      { '6m': silence('s', 'alertname="A"', { until: 'now+1m' }) },
      toB('19m'),
      toC('40m'),
    ],
    [
      'waits again after an expired silence',
      { '6m': silence('s', 'alertname="A"'), '22m': expire('s') },
      toB('34m'),
      toC('55m'),
    ],
    [
      'is stopped by a pending silence',
      { '1m': silence('s', 'alertname="A"', { from: 'now+11m', until: 'now+12m' }) },
      toB('25m'),
      toC('46m'),
    ],
    [
      'waits for its first notification after a silence',
      { '5s': silence('s', 'alertname="A"', { until: 'now+6m' }) },
      toB('22m30s'),
      toC('43m30s'),
    ],
    ['keeps its times through a restart and a crash', { '5m': restart(), '13m': crash() }, ...usual],
    ['keeps its times through a reload', { '5m': reload(escalating({ group_interval: '1h' })) }, ...usual],
    ['keeps its times when the clock is set', { '5m': setClock(3600), '20m': setClock(-7200) }, ...usual],
    [
      'follows a changed step',
      { '5m': reload(escalating({ escalate: [{ after: '6m', receiver: 'c' }] })) },
      toC('6m30s'),
    ],
    [
      'begins with the first step in a new episode',
      { '14m': post(resolved('A')), '20m': fire('A') },
      toB('12m30s'),
      end('15m30s', 'b'),
      toB('32m30s'),
      toC('53m30s'),
    ],
    [
      'pauses during a dip that no flush has seen',
      { '13m': post(resolved('A')), '14m': fire('A') },
      toB('12m30s'),
      toC('34m30s'),
    ],
    [
      'shares a message with those that are due together',
      { '10s': fire('B') },
      toB('12m30s', 'A B'),
      toC('33m30s', 'A B'),
    ],
    [
      'takes a later one with it, which keeps its own wait when the first is answered',
      { '1m': fire('B'), '20m': ack('A') },
      toB('12m30s', 'A B'),
      toC('38m30s', 'B'),
    ],
    [
      'is not retried after an acknowledgement',
      { '1m': receiver('/b', { answers: 503 }), '13m': ack('A'), '13m1s': receiver('/b', { answers: 200 }) },
    ],
    [
      'gets its end to a step that a reload has removed, also after a restart',
      { '20m': reload(escalating({ escalate: [] })), '25m': restart(), '1h': post(resolved('A')) },
      toB('12m30s'),
      end('1h30s', 'b'),
    ],
    [
      'gets its end to a step that was down',
      { '14m': [receiver('/b', { answers: 400 }), post(resolved('A'))], '22m': receiver('/b', { answers: 200 }) },
      toB('12m30s'),
      end('25m30s', 'b'),
    ],
  ])('%s', async (_, more, ...expected) => {
    expect(await escalations(escalating(), more)).toEqual(expected)
  })
})

test('a step is repeated like its group, until the alert is acknowledged', async () => {
  const yaml = escalating({ repeat_interval: '1h', escalate: steps.slice(0, 1) })
  expect(await escalations(yaml, { '2h': ack('A') }, '5h')).toEqual([
    toB('12m30s'),
    '1h15m30s /b repeat interval elapsed: A',
  ])
})

test.each([
  ['pause the wait', '10', [toB('16m30s'), toC('37m30s')]],
  ['restart the wait if they last for group_interval', '11', [toB('23m'), toC('44m')]],
])('an inhibition and a mute interval %s', async (_, end, expected) => {
  const inhibit_rules = [{ source_matchers: ['alertname=S'], target_matchers: ['alertname=A'] }]
  const routes = [{ matchers: ['alertname=S'], escalate: [] }]
  const source = { '6m': fire('S'), [`${end}m`]: post(resolved('S')) }
  expect(await escalations(escalating({ routes }, { inhibit_rules }), source)).toEqual(expected)
  const time_intervals = [{ name: 'm', time_intervals: [{ times: [{ start_time: '12:06', end_time: `12:${end}` }] }] }]
  const muted = escalating({ routes: [{ mute_time_intervals: ['m'] }] }, { time_intervals })
  expect(await escalations(muted, {})).toEqual(expected)
})

test('a route that discards its alerts does not escalate them', async () => {
  expect(
    await escalations(escalating({ routes: [{ receiver: 'none' }] }, { receivers: [{ name: 'none' }] }), {}),
  ).toEqual([])
})

test('those who were paged learn of the acknowledgement', async () => {
  const receivers = ['b', 'c'].map((name) => ({ ...webhook(name), send_acknowledged: true }))
  expect(await escalations(escalating({}, { receivers }), { '20m': ack('A') })).toEqual([
    toB('12m30s'),
    toB('20m', 'AlertAcknowledged'),
  ])
})

test('a step that was due but has failed learns nothing of the acknowledgement, and is paged in the next wait', async () => {
  const yaml = escalating({}, { receivers: [{ ...webhook('b'), send_acknowledged: true }] })
  const more = {
    '1m': receiver('/b', { answers: 503 }),
    '13m': ack('A', endsAt('12:20')),
    '14m': receiver('/b', { answers: 200 }),
  }
  expect(await escalations(yaml, more)).toEqual([toB('32m'), toC('53m')])
  const { summary } = await timelineOf(yaml, { '0s': fire('A'), ...more })
    .until('15m')
    .explains('labels=alertname="A"')
  expect(summary).toContain('it escalates to b after 12m, and to c after 33m at the latest.')
})

test('a dip is noticed even if its client sends no start', async () => {
  const firing = post(alert('A', { endsAt: '+60d' }))
  const more = { '0s': firing, '6m': post(resolved('A')), '7m': firing }
  expect(await escalations(escalating(), more)).toEqual([toB('13m30s'), toC('34m30s')])
})

test("the fallback of a step's receiver stands in, and learns of the end", async () => {
  const yaml = escalating({ escalate: steps.slice(0, 1) }, { receivers: [{ ...webhook('b'), fallback: 'c' }] })
  const more = { '1m': receiver('/b', { answers: 503 }), '20m': post(resolved('A')) }
  const lines = await escalations(yaml, more)
  expect(lines).toEqual([toC('14m30s'), expect.stringMatching(/^2\dm.* \/c all alerts resolved: -A$/)])
})

test('a rate limit holds a step back, and its digest leaves out what is acknowledged', async () => {
  const receivers = [{ ...webhook('b'), rate_limit: { notifications: 1, per: '1h' } }]
  const yaml = escalating({ escalate: steps.slice(0, 1), group_by: ['alertname'] }, { receivers })
  const more = { '1m': fire('B'), '2m': fire('C'), '30m': ack('B') }
  expect(await escalations(yaml, more)).toEqual([toB('12m30s'), toB('1h', 'TocsinDigest C')])
})

test('the message says from whom and after how long, and only a receiver that asks for it has a link', async () => {
  const yaml = escalating({}, { receivers: [{ ...webhook('b'), acknowledge_links: true }] })
  const requests = await timelineOf(yaml, { '0s': fire('A'), '20m': post(resolved('A')) })
    .until('21m')
    .play()
  const [own, escalation, ...ends] = requests.map(({ payload }) => payload)
  expect(escalation).toMatchObject({
    commonAnnotations: { tocsin_escalated_from: 'a', tocsin_escalated_after: '12m' },
    acknowledgeURL: expect.stringMatching(/\/#\/acknowledge\/[0-9a-f]{32}\?receiver=b$/),
  })
  expect([own, ...ends].map((payload) => Object.hasOwn(payload ?? {}, 'acknowledgeURL'))).toEqual([false, false, false])
})

test('the digest of a step says from whom its alerts have come', async () => {
  const limited = { ...webhook('b'), rate_limit: { notifications: 1, per: '15m' } }
  const yaml = escalating({ group_by: ['alertname'] }, { receivers: [limited] })
  const requests = await timelineOf(yaml, { '0s': fire('A', 'B') })
    .until('16m')
    .play()
  expect(requests.at(-1)?.payload).toMatchObject({
    groupLabels: { alertname: 'TocsinDigest' },
    commonAnnotations: { tocsin_escalated_from: 'a', tocsin_escalated_after: '12m' },
  })
})

describe('the explanation', () => {
  const rows = async (more: Steps, until: string, query = '') => {
    const { summary } = await timelineOf(escalating(), { '0s': fire('A'), ...more })
      .until(until)
      .explains(`labels=alertname="A"${query}`)
    return summary
      .replaceAll(/2026-01-05T|(:00)?(\.000)?Z/g, '')
      .replace(/^.*?a \(webhook\): .*?\.( Next: .*?\.)? /, '')
  }
  const paged = 'b (webhook), escalation from a: notified at 12:12:30.'

  test.each<[string, Steps, string, string, string]>([
    [
      'before the first notification',
      {},
      '10s',
      '',
      'Unless acknowledged, it escalates to b after 12m, and to c after 33m, counting from when a is first due to be notified.',
    ],
    [
      'between two steps',
      {},
      '20m',
      '',
      `${paged} Next: reminder at 16:15:30. c (webhook), escalation from a: waiting. Next: notification at 12:33:30, unless this alert is acknowledged or suppressed.`,
    ],
    [
      'of a later time',
      {},
      '20m',
      '&at=2026-01-05T13:00:00Z',
      `${paged} c (webhook), escalation from a: due at 12:33:30, unless this alert is acknowledged or suppressed. By 13:00, it escalates to c at 12:33:30.`,
    ],
    ['of the past', {}, '1h', '&at=2026-01-05T12:20:00Z', paged],
    [
      'after the end',
      { '20m': post(resolved('A')) },
      '25m',
      '',
      'b (webhook), escalation from a: notified as resolved at 12:20:30: notified at 12:12:30.',
    ],
  ])('%s', async (_, more, until, query, expected) => {
    expect(await rows(more, until, query)).toBe(expected)
  })

  test('announces nothing for the time of the start delay', async () => {
    const { summary } = await timeline(escalating(), { flags: ['--dispatch.start-delay=20m'] })
      .at('0s', fire('A'))
      .at('21m', restart())
      .until('35m')
      .explains('labels=alertname="A"')
    expect(summary).toContain('escalation from a: waiting. Next: notification at 2026-01-05T12:41:00')
    expect(summary).toContain('Next: reminder at 2026-01-05T16:25:00')
  })

  test('leaves out the steps of a shift that is off duty', async () => {
    const time_intervals = [{ name: 'day', time_intervals: [{ times: [{ start_time: '08:00', end_time: '18:00' }] }] }]
    const routes = [
      { active_time_intervals: ['day'], continue: true },
      { mute_time_intervals: ['day'], receiver: 'night' },
    ]
    const yaml = escalating({ routes }, { time_intervals, receivers: [webhook('night')] })
    const { summary } = await timelineOf(yaml, { '0s': fire('A') })
      .until('10s')
      .explains('labels=alertname="A"')
    expect(summary.match(/counting from when \w+/g)).toEqual(['counting from when a'])
  })

  test('announces no step for the time after the end of a shift', async () => {
    const time_intervals = [{ name: 'day', time_intervals: [{ times: [{ start_time: '08:00', end_time: '12:20' }] }] }]
    const yaml = escalating({ routes: [{ active_time_intervals: ['day'] }] }, { time_intervals })
    const { summary, outcomes } = await timelineOf(yaml, { '0s': fire('A') })
      .until('5m')
      .explains('labels=alertname="A"')
    expect(outcomes.map(({ receiver, next, cause }) => [receiver, next?.event, cause])).toEqual([
      ['a', 'notification', undefined],
      ['b', 'escalation', undefined],
      ['c', undefined, 'off duty'],
    ])
    expect(summary).toMatch(/goes off duty at 2026-01-05T12:20:00\S*, before it escalates to c\./)
  })

  test.each([
    ['A', false],
    ['B', true],
  ])('says of %s whether an answer to another alert may delay its steps: %s', async (name, expected) => {
    const { summary } = await timelineOf(escalating(), { '0s': fire('A'), '2m': fire('B') })
      .until('7m')
      .explains(`labels=alertname="${name}"`)
    expect(summary.includes('may delay the steps')).toBe(expected)
  })

  test('says that the steps are stopped', async () => {
    expect(await rows({ '20m': ack('A') }, '21m')).toContain('Its escalation from a is stopped.')
  })
})

test.each([
  ['[{after: 0, receiver: b}]', '2:22: a step needs an `after` of at least 1s'],
  ['[{receiver: b}]', '2:14: a step needs an `after` of at least 1s'],
  ['[{after: 2m, receiver: b}, {after: 1m, receiver: a}]', '2:48: this step is earlier than one before it'],
  ['[{after: 2m, receiver: b}, {after: 2m, receiver: b}]', '2:48: this step is there twice'],
  ['[{after: 2m, receiver: x}]', '2:36: there is no receiver "x"'],
  ['[{after: 2m, receiver: none}]', '2:36: the receiver "none" has no integrations'],
  ['[null]', '2:14: this step is empty'],
])('escalate: %s is refused', (steps, problem) => {
  const receivers = JSON.stringify([webhook('a'), webhook('b'), { name: 'none' }])
  const text = `route:\n  escalate: ${steps}\n  receiver: a\nreceivers: ${receivers}`
  expect(() => parseConfig(text, { file: 'a.yml', mode: 'fallback' })).toThrow(`a.yml:${problem}`)
})
