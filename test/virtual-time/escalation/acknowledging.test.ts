// Timelines of acknowledgements. In each of them, A begins to fire at noon.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { ack, fire, type Steps, timelineOf, unack } from '../../support/timeline/intervention-words.ts'
import {
  alert,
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

const route = { ...defaultTimings, repeat_interval: '1h' }
const usual = config({ route })
const first = '30s /a first notification: A'
const repeat = (at: string, alerts = 'A'): string => `${at} /a repeat interval elapsed: ${alerts}`
const until = (time: string) => ({ endsAt: `2026-01-05T${time}:00Z` })
const acknowledged = (steps: Steps, yaml = usual) => timelineOf(yaml, { '0s': fire('A'), '2m': ack('A'), ...steps })

describe('an acknowledged alert', () => {
  test.each<[string, Steps, ...string[]]>([
    ['is not repeated', {}],
    ['still has its first notification', { '5s': ack('A') }],
    ['is reported as resolved', { '1h30m': post(resolved('A')) }, '1h30m30s /a all alerts resolved: -A'],
    ['is repeated after the end', { '2m': ack('A', until('13:30')) }, repeat('1h30m30s')],
    ['keeps its schedule after an early end', { '2m': ack('A', until('12:30')) }, repeat('1h5m30s')],
    ['can get a later end', { '2m': ack('A', until('13:10')), '1h': ack('A', until('13:40')) }, repeat('1h40m30s')],
    ['can get an earlier end', { '1h': ack('A', until('13:20')) }, repeat('1h20m30s')],
    ['is repeated after a removal', { '1h30m': unack('A') }, repeat('1h30m30s')],
    ['can be acknowledged again', { '10m': [unack('A'), ack('A')] }],
    ['stays so after a restart', { '10m': restart() }],
    ['stays so after a crash', { '2m': [ack('A'), crash()] }],
    ['does not come back after a removal and a crash', { '10m': [unack('A'), crash()] }, repeat('1h5m30s')],
    ['stays so after a reload', { '10m': reload(config({ route: { ...route, repeat_interval: '10m' } })) }],
    [
      'stays so when its annotations change',
      { '10m': post(alert('A', { annotations: { a: 'b' }, startsAt: 'now', endsAt: '+60d' })) },
    ],
    ['stays so after a silence', { '10m': silence('s', 'alertname="A"') }],
    ['does not hide a new alert', { '10m': fire('B') }, '10m30s /a new alerts added: A B', repeat('1h15m30s', 'A B')],
    [
      'is quiet once the new alert is acknowledged',
      { '10m': fire('B'), '20m': ack('B') },
      '10m30s /a new alerts added: A B',
    ],
    [
      'is quiet once the new alert has resolved',
      { '10m': fire('B'), '20m': post(resolved('B')) },
      '10m30s /a new alerts added: A B',
      '20m30s /a some alerts resolved: A -B',
    ],
    ['is quiet beside a silenced alert', { '10m': [silence('s', 'alertname="B"', { until: 'now+5h' }), fire('B')] }],
    [
      'is repeated in its next episode',
      { '10m': post(resolved('A')), '20m': fire('A') },
      '10m30s /a all alerts resolved: -A',
      '20m30s /a first notification: A',
      repeat('1h25m30s'),
    ],
    ['stays so if it resolves and fires between two flushes', { '11m': post(resolved('A')), '12m': fire('A') }],
    [
      'stays so through a dip with a crash in it',
      { '11m': post(resolved('A')), '12m': crash(), '13m': fire('A'), '14m': restart() },
    ],
    ['stays so if it expires and fires between two flushes', { '0s': post('A'), '5m10s': fire('A') }],
    [
      'reaches a new receiver',
      { '10m': reload(config({ route: { ...route, receiver: 'b' } })) },
      '10m /b first notification: A',
    ],
    [
      'ends the retries of a repeat',
      { '2m': receiver('/a', { answers: 503, retryAfter: 60 }), '1h6m': ack('A') },
      `${repeat('1h5m30s')} (503)`,
    ],
  ])('%s', (_, steps, ...later) =>
    acknowledged(steps)
      .until('2h')
      .sends(first, ...later),
  )

  test.each([{}, { endsAt: 'now+4m' }, { startsAt: 'now' }])('stays so while it is resent with %j', (times) =>
    acknowledged({ '0s': [] })
      .every('3m', { to: '2h' }, post(alert('A', times)))
      .until('2h')
      .sends(first),
  )

  test('is quiet for longer than the notification log retains entries, and is then reported as resolved', () =>
    acknowledged({ '3d': restart(), '7d': post(resolved('A')) }, config({ route: { ...route, group_interval: '1h' } }))
      .until('7d1h')
      .sends(first, '7d30s /a all alerts resolved: -A'))

  test('is not repeated to a fallback', async () => {
    const receivers = [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')]
    const steps = { '1s': receiver('/a', { answers: 400 }) }
    const requests = await acknowledged(steps, config({ route, receivers })).until('3h').play()
    expect(requests.filter(({ to }) => to === '/b')).toHaveLength(1)
  })

  test('is explained', async () => {
    const { summary, history, groups } = await acknowledged({ '2m': ack('A', { comment: 'on it' }) })
      .until('2h')
      .explains('labels=alertname="A"')
    expect(summary).toContain('no reminders while its group is acknowledged. ada acknowledged the alert: on it')
    expect(groups[0]?.integrations[0]).not.toHaveProperty('nextRepeat')
    expect(history.slice(0, 2).map(({ text }) => text)).toEqual([
      'a (webhook) was not notified again, because all firing alerts were acknowledged.',
      'ada acknowledged the alert: on it',
    ])
  })

  test('loses its acknowledgement when it expires', async () => {
    const { history } = await acknowledged({ '0s': post('A') })
      .until('6m')
      .explains('labels=alertname="A"')
    expect(history.map(({ text }) => text)).toContain('The acknowledgement by ada ended.')
  })
})

describe('send_acknowledged', () => {
  const receivers = [{ ...webhook('a'), send_acknowledged: true }]
  const notice = (at: string): string => `${at} /a first notification: AlertAcknowledged`

  test.each<[string, Steps, ...string[]]>([
    ['sends one notice', { '10m': crash() }, first, notice('2m')],
    ['sends one notice for several alerts', { '0s': fire('A', 'B'), '2m': ack('A B') }, `${first} B`, notice('2m')],
    ['reports a new note', { '3m': ack('A', { comment: 'more' }) }, first, notice('2m'), notice('3m')],
    [
      'ignores a changed end and a removed note',
      { '2m': ack('A', { comment: 'on it' }), '3m': ack('A', { comment: 'on it', ...until('18:00') }), '4m': ack('A') },
      first,
      notice('2m'),
    ],
    [
      'reports that someone else takes over',
      { '3m': ack('A', { createdBy: 'bo' }) },
      first,
      notice('2m'),
      notice('3m'),
    ],
  ])('%s', (_, steps, ...sent) =>
    acknowledged(steps, config({ route, receivers }))
      .until('2h')
      .sends(...sent),
  )

  test('sends nothing through a muted route', () => {
    const time_intervals = [{ name: 'mondays', time_intervals: [{ weekdays: ['monday'] }] }]
    const routes = [{ receiver: 'a', mute_time_intervals: ['mondays'] }]
    return acknowledged({}, config({ route: { ...route, routes }, receivers, time_intervals }))
      .until('1h')
      .sends()
  })
})
