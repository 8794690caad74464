// A group's alerts resolve while they are silenced or inhibited, on a route without `notify_resolved_when_muted`.
// src/alerting/flush/open-incidents.test.ts has the mute times. The timelines begin on a Monday at noon.

import { describe, expect, test } from 'vitest'
import { fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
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

const usual = ({ route, ...parts }: ConfigParts = {}) => config({ route: { ...defaultTimings, ...route }, ...parts })
const end = (...names: string[]) => post(...names.map(resolved))
const silenceOf = (names: string, until = '+4h') => silence(names, `alertname=~"${names}"`, { until })
const repaired: Steps = { '0s': fire('A'), '2m': silenceOf('A'), '12m': end('A') }
const paged = '30s /a first notification: A'
const closed = '15m30s /a all alerts resolved: -A'
const escalating = usual({ route: { escalate: [{ after: '1m', receiver: 'b' }] }, receivers: [webhook('b')] })
const pods: Steps = { '0s': fire('A'), '2m': silenceOf('A|B'), '7m': [end('A'), fire('B')] }

type Case = [name: string, yaml: string, steps: Steps, expected: string[]]

async function delivers(...[, yaml, steps, expected]: Case): Promise<void> {
  await timelineOf(yaml, steps)
    .until('3h')
    .delivers(...expected)
}

describe('the incident is closed', () => {
  test.each<Case>([
    ['under a silence', usual(), repaired, [paged, closed]],
    [
      'once, although Prometheus resends the resolution beyond the silence',
      usual(),
      { ...repaired, '2m': silenceOf('A', '+15m'), '16m': end('A'), '18m': end('A'), '25m': end('A') },
      [paged, closed],
    ],
    [
      'under an inhibition',
      usual({
        route: { group_by: ['alertname'] },
        inhibit_rules: [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="A"'] }],
      }),
      { '0s': fire('A'), '2m': fire('Cause'), '12m': end('A') },
      [paged, '2m30s /a first notification: Cause', closed],
    ],
    [
      'when the last alert resolves, with those that have resolved before',
      usual(),
      { '0s': fire('A', 'B'), '2m': silenceOf('A|B'), '12m': end('A'), '2h': end('B') },
      ['30s /a first notification: A B', '2h30s /a all alerts resolved: -A -B'],
    ],
    [
      'in one message, if the last alert is not suppressed',
      usual(),
      { '0s': fire('A', 'B', 'C'), '2m': silenceOf('A|B'), '12m': end('A'), '1h': end('B', 'C') },
      ['30s /a first notification: A B C', '1h30s /a all alerts resolved: -A -B -C'],
    ],
    [
      'only when the pod that has replaced the first has resolved too',
      usual(),
      { ...pods, '2h': end('B') },
      [paged, '2h30s /a all alerts resolved: -A'],
    ],
    [
      'after a restart and a crash between the two pods',
      usual(),
      { ...pods, '1h': restart(), '90m': crash(), '2h': end('B') },
      [paged, '2h30s /a all alerts resolved: -A'],
    ],
    [
      'after a reload that edits the matchers of its route',
      usual({ route: { routes: [{ matchers: ['alertname=~"A|B"'] }] } }),
      { ...pods, '1h': reload(usual({ route: { routes: [{ matchers: ['alertname=~"A|B|C"'] }] } })), '2h': end('B') },
      [paged, '2h30s /a all alerts resolved: -A'],
    ],
    [
      'at an escalation step',
      escalating,
      repaired,
      [paged, '1m30s /b first notification: A', closed, '15m30s /b all alerts resolved: -A'],
    ],
    [
      'at a fallback, and not at its receiver, which never got the alert',
      usual({ receivers: [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')] }),
      { ...repaired, '0s': [receiver('/a', { answers: 503 }), fire('A')], '6m': receiver('/a', { answers: 200 }) },
      ['1m30s /b first notification: A', '15m30s /b all alerts resolved: -A'],
    ],
    [
      'at the member of a rota who has gone off call, and not at the next',
      usual({
        route: { receiver: 'primary' },
        receivers: [
          { name: 'primary', rota: { rotations: [{ from: '2026-01-05 11:10', every: '1h', receivers: ['a', 'b'] }] } },
          webhook('a'),
          webhook('b'),
        ],
      }),
      repaired,
      [paged, closed],
    ],
    [
      'once, if two routes have the same matchers and receiver',
      usual({ route: { routes: [{ continue: true }, { group_interval: '10m' }] } }),
      repaired,
      [paged, '20m30s /a all alerts resolved: -A'],
    ],
    [
      'at the next group_interval, if the receiver has refused the resolution',
      usual(),
      { ...repaired, '10m': receiver('/a', { answers: 400, times: 2 }) },
      [paged, '25m30s /a all alerts resolved: -A'],
    ],
    [
      'after a crash while the receiver is down',
      usual(),
      { ...repaired, '10m': receiver('/a', { answers: 503 }), '2h': [receiver('/a', { answers: 200 }), crash()] },
      [paged, '2h /a all alerts resolved: -A'],
    ],
  ])('%s', delivers)

  test('after a silence of a week, with a restart', async () => {
    await timelineOf(usual({ route: { group_interval: '1h' } }), {
      ...pods,
      '2m': silenceOf('A|B', '+8d'),
      '1d': restart(),
      '7d': end('B'),
    })
      .until('7d2h')
      .sends(paged, '7d30s /a all alerts resolved: -A')
  })

  test('if the alert resolves between the end of a long silence and the next flush', async () => {
    await timelineOf(usual(), { '0s': fire('A'), '2m': silenceOf('A', '+12h'), '12h10s': end('A') })
      .until('13h')
      .sends(paged, '12h30s /a all alerts resolved: -A')
  })

  test('and the explanation announces that', async () => {
    const { outcomes } = await timelineOf(usual(), repaired).until('13m').explains('labels=alertname="A"')
    expect(outcomes).toMatchObject([{ next: { at: '2026-01-05T12:15:30.000Z' } }])
  })
})

describe('no resolution is sent', () => {
  test.each<Case>([
    [
      'with notify_resolved_when_muted: false',
      usual({ route: { notify_resolved_when_muted: false } }),
      repaired,
      [paged],
    ],
    ['without send_resolved', usual({ receivers: [webhook('a', { send_resolved: false })] }), repaired, [paged]],
    ['for an alert that was silenced from its start', usual(), { ...repaired, '0s': [silenceOf('A'), fire('A')] }, []],
    [
      'to a step that was not reached',
      usual({ route: { escalate: [{ after: '10m', receiver: 'b' }] }, receivers: [webhook('b')] }),
      repaired,
      [paged, closed],
    ],
    [
      'for an alert that a rate limit has held until it resolved',
      usual({
        route: { group_by: ['alertname'] },
        receivers: [{ ...webhook('a'), rate_limit: { notifications: 1, per: '1h' } }],
      }),
      { '0s': fire('B'), '1m': fire('A'), '2m': silenceOf('A'), '12m': end('A') },
      ['30s /a first notification: B'],
    ],
  ])('%s', delivers)
})

describe('a suppressed resolution causes no message in which an alert fires', () => {
  const both = '30s /a first notification: A B'
  const ended = '2h30s /a all alerts resolved: -A -B'
  test.each<Case>([
    [
      'while its sibling is not silenced',
      usual(),
      { ...repaired, '0s': fire('A', 'B'), '2h': end('B') },
      [both, ended],
    ],
    [
      'when the silence of its sibling ends',
      usual(),
      { ...repaired, '0s': fire('A', 'B'), '2m': silenceOf('A|B', '+30m'), '2h': end('B') },
      [both, ended],
    ],
  ])('%s', delivers)
})

describe('no page comes later', () => {
  test.each<Case>([
    [
      'while the receiver refuses the resolution',
      usual(),
      { ...repaired, '10m': receiver('/a', { answers: 400, times: 1 }), '16m': fire('B') },
      [paged, '16m30s /a new alerts added: B'],
    ],
    [
      'while the resolution hangs',
      usual(),
      { ...repaired, '10m': receiver('/a', { hangs: true, times: 1 }), '16m': fire('B') },
      [paged, '16m30s /a new alerts added: B'],
    ],
    [
      'because the resolution does not count towards a rate limit',
      usual({ receivers: [{ ...webhook('a'), rate_limit: { notifications: 2, per: '1h' } }] }),
      { ...repaired, '16m': fire('B') },
      [paged, closed, '16m30s /a first notification: B'],
    ],
  ])('%s', delivers)

  test('a page does not overtake a resolution that is under way', async () => {
    const steps = { ...repaired, '10m': receiver('/a', { answers: 200, after: 5, times: 1 }), '15m1s': fire('B') }
    await timelineOf(usual({ route: { group_wait: '0s' } }), steps)
      .until('1h')
      .delivers('0s /a first notification: A', '15m /a all alerts resolved: -A', '15m5s /a first notification: B')
  })
})

test.each([
  ['the same alert', {}, 'A'],
  ['a new alert', { '10h': [end('A'), fire('B')] }, 'B'],
])('after a silent night, %s is a first notification', async (_, steps, name) => {
  await timelineOf(usual(), { '0s': fire('A'), '2m': silenceOf('A|B', '+12h'), ...steps })
    .until('13h')
    .sends(paged, `12h30s /a first notification: ${name}`)
})
