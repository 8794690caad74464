// An alert resolves while it is suppressed, and later fires again. Unless a test says otherwise, the route has
// `notify_resolved_when_muted: false`, so the incident is still open then. The timelines begin on a Monday at noon.

import { describe, expect, test } from 'vitest'
import { fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import {
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  resolved,
  restart,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const usual = ({ route, ...parts }: ConfigParts = {}) =>
  config({ route: { ...defaultTimings, group_by: ['team'], notify_resolved_when_muted: false, ...route }, ...parts })
const withoutResolved = usual({ receivers: [webhook('a', { send_resolved: false })] })
const during = (key: string, ...times: [string, string][]) =>
  usual({
    route: { routes: [{ matchers: ['alertname="A"'], [key]: ['then'] }] },
    time_intervals: [
      { name: 'then', time_intervals: [{ times: times.map(([start_time, end_time]) => ({ start_time, end_time })) }] },
    ],
  })

const end = (name: string) => post(resolved(name))
const silenceOf = (name: string, until = '+30m') => silence(name, `alertname=~"${name}"`, { until })
const repaired: Steps = { '0s': fire('A'), '2m': silenceOf('A'), '12m': end('A') }
const first = '30s /a first notification: A'
const again = '1h30m30s /a first notification: A'

describe('a new outage is notified', () => {
  test.each<[string, string, Steps, string[]]>([
    [
      'after a silence, and its end closes the incident',
      usual(),
      { ...repaired, '90m': fire('A'), '100m': end('A') },
      [first, again, '1h40m30s /a all alerts resolved: -A'],
    ],
    [
      'by default, after its incident was closed',
      config({ route: defaultTimings }),
      { ...repaired, '90m': fire('A') },
      [first, '15m30s /a all alerts resolved: -A', again],
    ],
    [
      'by default, if the resolution has not arrived',
      config({ route: defaultTimings }),
      {
        ...repaired,
        '10m': receiver('/a', { answers: 400 }),
        '90m': fire('A'),
        '1h30m10s': receiver('/a', { answers: 200 }),
      },
      [first, again],
    ],
    ['without send_resolved', withoutResolved, { ...repaired, '90m': fire('A') }, [first, again]],
    [
      'if it begins during the silence',
      usual(),
      { ...repaired, '21m': fire('A') },
      [first, '31m30s /a first notification: A'],
    ],
    [
      'after an inhibition',
      usual({
        route: { routes: [{ matchers: ['alertname="Cause"'], receiver: 'b' }] },
        inhibit_rules: [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="A"'] }],
      }),
      { '0s': fire('A'), '2m': fire('Cause'), '12m': end('A'), '20m': end('Cause'), '90m': fire('A') },
      [first, '2m30s /b first notification: Cause', '22m30s /b all alerts resolved: -Cause', again],
    ],
    [
      'after a mute time',
      during('mute_time_intervals', ['12:02', '12:30']),
      { '0s': fire('A'), '12m': end('A'), '90m': fire('A') },
      [first, again],
    ],
    [
      'after a time outside the active ones',
      during('active_time_intervals', ['12:00', '12:02'], ['13:00', '18:00']),
      { '0s': fire('A'), '12m': end('A'), '90m': fire('A') },
      [first, again],
    ],
    ['after a restart', usual(), { ...repaired, '40m': restart(), '90m': fire('A') }, [first, again]],
    [
      'after a crash amid the new outage',
      usual(),
      { ...repaired, '21m': fire('A'), '25m': crash() },
      [first, '31m30s /a first notification: A'],
    ],
    [
      'beside an alert that has fired throughout',
      usual(),
      { ...repaired, '0s': fire('A', 'B'), '90m': fire('A') },
      ['30s /a first notification: A B', '1h30m30s /a new alerts added: A B'],
    ],
    [
      'beside an alert that has fired throughout, without send_resolved',
      withoutResolved,
      { ...repaired, '0s': fire('A', 'B'), '90m': fire('A') },
      ['30s /a first notification: A B', '1h30m30s /a new alerts added: A B'],
    ],
    [
      'without send_resolved, if only the last alert of its group was silenced',
      withoutResolved,
      { '0s': fire('A', 'B'), '2m': [end('A'), silenceOf('B')], '12m': end('B'), '90m': fire('A') },
      ['30s /a first notification: A B', again],
    ],
    [
      'while the resolution waits for another silenced alert',
      usual({ route: { notify_resolved_when_muted: true } }),
      { ...repaired, '0s': fire('A', 'B'), '3m': silenceOf('B', '+4h'), '21m': fire('A') },
      ['30s /a first notification: A B', '30m30s /a new alerts added: A'],
    ],
    [
      'to an escalation step',
      usual({ route: { escalate: [{ after: '1m', receiver: 'b' }] }, receivers: [webhook('b')] }),
      { ...repaired, '90m': fire('A') },
      [first, '1m30s /b first notification: A', again, '1h31m30s /b first notification: A'],
    ],
    [
      'to a fallback',
      usual({ receivers: [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')] }),
      { ...repaired, '0s': [receiver('/a', { answers: 503 }), fire('A')], '90m': fire('A') },
      ['1m30s /b first notification: A', '1h31m30s /b first notification: A'],
    ],
    [
      'to the member of a rota',
      usual({
        route: { receiver: 'primary' },
        receivers: [
          { name: 'primary', rota: { rotations: [{ from: '2026-01-05 12:00', every: '7d', receivers: ['a'] }] } },
          webhook('a'),
        ],
      }),
      { ...repaired, '90m': fire('A') },
      [first, again],
    ],
  ])('%s', async (_, yaml, steps, expected) => {
    await timelineOf(yaml, steps)
      .until('3h')
      .delivers(...expected)
  })

  test('under the key of the incident that is still open', async () => {
    const requests = await timelineOf(usual(), { ...repaired, '90m': fire('A'), '100m': end('A') })
      .until('3h')
      .play()
    expect(requests.map(({ payload }) => payload.groupKey)).toEqual(['{}:{}', '{}:{}', '{}:{}'])
  })
})

test.each<[string, string, Steps, string[]]>([
  ['an alert that fires throughout a silence', usual(), { '0s': fire('A'), '2m': silenceOf('A') }, [first]],
  ['a withheld resolution', usual(), repaired, [first]],
  [
    'an alert that has fired beside one that resolved',
    usual(),
    { '0s': fire('A', 'B'), '2m': silenceOf('A|B'), '12m': end('A'), '40m': restart() },
    ['30s /a first notification: A B'],
  ],
  ['an alert that returns between two flushes', usual(), { ...repaired, '13m': fire('A') }, [first]],
  [
    'an alert that was never suppressed, and returns while others fire, without send_resolved',
    withoutResolved,
    { '0s': fire('A', 'B'), '12m': end('A'), '40m': restart(), '90m': fire('A') },
    ['30s /a first notification: A B'],
  ],
  [
    'an alert that flaps without send_resolved, while an inhibited alert of its group has resolved',
    usual({
      route: { routes: [{ matchers: ['alertname="Cause"'], receiver: 'nobody' }] },
      receivers: [webhook('a', { send_resolved: false }), { name: 'nobody' }],
      inhibit_rules: [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="Effect"'] }],
    }),
    {
      '0s': fire('Cause', 'Effect', 'A', 'B'),
      '2m': [end('Effect'), end('A')],
      '7m': [end('Effect'), fire('A')],
      '12m': [end('Effect'), end('A')],
      '17m': fire('A'),
    },
    ['30s /a first notification: A B'],
  ],
])('%s is not sent', async (_, yaml, steps, expected) => {
  await timelineOf(yaml, steps)
    .until('3h')
    .sends(...expected)
})

test.each<[string, Steps, string, object]>([
  ['waits for its flush', { ...repaired, '90m': fire('A') }, '90m10s', { state: 'waiting' }],
  ['is still silenced', { ...repaired, '21m': fire('A') }, '25m', { state: 'suppressed' }],
  [
    'is not sent again',
    { '0s': fire('A'), '1m': end('A'), '2m': fire('A') },
    '9m',
    { state: 'nothing new', cause: 'returned' },
  ],
])('the explanation of an outage that %s names no earlier notification', async (_, steps, until, expected) => {
  const { outcomes } = await timelineOf(usual(), steps).until(until).explains('labels=alertname="A"')
  expect(outcomes).toMatchObject([expected])
  expect(outcomes[0]?.text).not.toContain('notified')
})
