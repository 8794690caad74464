// An incident is closed although its alerts resolve under a silence, and something goes wrong meanwhile. The scenarios
// with several replicas are in test/whole/scenarios.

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
} from '../../support/timeline/timeline-words.ts'

const usual = ({ route, ...parts }: ConfigParts = {}) => config({ route: { ...defaultTimings, ...route }, ...parts })
const end = (...names: string[]) => post(...names.map(resolved))
const repaired: Steps = { '0s': fire('A'), '2m': silence('A', 'alertname="A"', { until: '+1d' }), '12m': end('A') }
const paged = '30s /a first notification: A'

test('300 incidents are closed, although the maintenance runs while their resolutions wait in the queue', async () => {
  const names = Array.from({ length: 300 }, (_, index) => `Host${index}`)
  const requests = await timelineOf(usual({ route: { group_by: ['alertname'], repeat_interval: '10m' } }), {
    '4m27s': fire(...names),
    '6m': silence('all', 'alertname=~"Host.*"', { until: '+1d' }),
    '58m': [receiver('/a', { answers: 200, after: 2 }), end(...names)],
  })
    .until('2h')
    .play()
  const closed = requests.filter(({ payload }) => payload.status === 'resolved')
  expect(closed.map(({ payload }) => payload.groupKey).sort()).toEqual(
    names.map((name) => `{}:{alertname="${name}"}`).sort(),
  )
})

describe('a resolution that is answered after the next page was sent', () => {
  const yaml = usual({ route: { group_wait: '0s' } })
  const slow = (answers: number): Steps => ({
    ...repaired,
    '10m': receiver('/a', { answers, after: 14, times: 1 }),
    '15m1s': fire('B'),
    '16m': end('B'),
  })
  const first = '0s /a first notification: A'
  const page = '15m10s /a new alerts added: B'
  const again = '15m14s /a new alerts added: B'
  const closed = '20m1s /a all alerts resolved: -B'

  test('has that page sent once more, and its resolution follows', async () => {
    await timelineOf(yaml, slow(200)).until('1h').delivers(first, '15m /a all alerts resolved: -A', page, again, closed)
  })

  test('does the same if a proxy answers that it has timed out', async () => {
    await timelineOf(yaml, slow(504)).until('1h').delivers(first, page, again, closed)
  })

  test('changes nothing if it is refused', async () => {
    await timelineOf(yaml, slow(503)).until('1h').delivers(first, page, closed)
  })

  test('waits for the answer to that page, and then has it sent once more', async () => {
    await timelineOf(yaml, { ...slow(200), '10m': receiver('/a', { answers: 200, after: 14, times: 2 }) })
      .until('1h')
      .delivers(first, '15m /a all alerts resolved: -A', page, '15m24s /a new alerts added: B', closed)
  })
})

describe.each([
  ['a restart', restart],
  ['a crash', crash],
])('after an edit of the matchers and %s', (_, stop) => {
  const withMatcher = (matcher: string) => usual({ route: { routes: [{ matchers: [matcher] }] } })

  test.each(['15m31s', '2h', '20h'])('at %s, while the receiver is down, the old key is closed', async (time) => {
    const requests = await timelineOf(withMatcher('alertname="A"'), {
      ...repaired,
      '5m': reload(withMatcher('alertname=~"A|B"')),
      '10m': receiver('/a', { answers: 503 }),
      [time]: [stop(), receiver('/a', { answers: 200 })],
    })
      .until('21h')
      .play()
    const accepted = requests.filter(({ answer }) => answer === 200)
    expect(accepted.map(({ payload }) => `${payload.status} ${payload.groupKey}`)).toEqual([
      'firing {}/{alertname="A"}:{}',
      'resolved {}/{alertname="A"}:{}',
    ])
  })
})

test('a resolution is given up after the retention', async () => {
  const steps = { ...repaired, '10m': receiver('/a', { answers: 400 }), '5d2h': receiver('/a', { answers: 200 }) }
  await timelineOf(usual({ route: { group_interval: '1h' } }), steps)
    .until('5d6h')
    .delivers(paged)
})
