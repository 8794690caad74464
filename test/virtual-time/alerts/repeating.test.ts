// Timelines of repeats: when an unchanged notification is sent again.

import { describe, expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import { alert, config, defaultTimings, post, resolved, restart } from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const lasting = { startsAt: 'now', endsAt: '+60d' }

describe('repeat_interval', () => {
  test('of 4 h repeats at the first flush after it: every 4 h and 5 min', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .until('1d')
      .sends(
        '30s /a first notification: A',
        '4h5m30s /a repeat interval elapsed: A',
        '8h10m30s /a repeat interval elapsed: A',
        '12h15m30s /a repeat interval elapsed: A',
        '16h20m30s /a repeat interval elapsed: A',
        '20h25m30s /a repeat interval elapsed: A',
      )
  })

  test('that is not a multiple of group_interval repeats at the next flush', async () => {
    await timeline(config({ route: { ...defaultTimings, group_interval: '7m', repeat_interval: '12h' } }))
      .at('0s', post(alert('A', lasting)))
      .until('1d1h')
      .sends(
        '30s /a first notification: A',
        '12h1m30s /a repeat interval elapsed: A',
        '1d2m30s /a repeat interval elapsed: A',
      )
  })

  test('shorter than group_interval repeats at every flush', async () => {
    await timeline(config({ route: { ...defaultTimings, repeat_interval: '1m' } }))
      .at('0s', post(alert('A', lasting)))
      .until('14m')
      .sends(
        '30s /a first notification: A',
        '5m30s /a repeat interval elapsed: A',
        '10m30s /a repeat interval elapsed: A',
      )
  })

  test('counts from the last notification, whatever its reason', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting), alert('B', lasting)))
      .at('3h', post(alert('C', lasting)))
      .at('6h', post(resolved(alert('B'))))
      .until('11h')
      .sends(
        '30s /a first notification: A B',
        '3h30s /a new alerts added: A B C',
        '6h30s /a some alerts resolved: A -B C',
        '10h5m30s /a repeat interval elapsed: A C',
      )
  })

  test('is not affected by new annotations; the repeat has them', async () => {
    const requests = await timeline(usual)
      .every('4m', { to: '2h' }, post(alert('A', { annotations: { value: 'old' } })))
      .every('4m', { from: '2h', to: '5h' }, post(alert('A', { annotations: { value: 'new' } })))
      .until('5h')
      .play()

    expect(requests.map(({ at, payload }) => [at, payload.alerts[0]?.annotations.value])).toEqual([
      [30, 'old'],
      [4 * 3600 + 330, 'new'],
    ])
  })

  test('may be longer than --data.retention', async () => {
    await timeline(config({ route: { ...defaultTimings, repeat_interval: '7d' } }))
      .at('0s', post(alert('A', lasting)))
      .until('15d')
      .sends(
        '30s /a first notification: A',
        '7d5m30s /a repeat interval elapsed: A',
        '14d10m30s /a repeat interval elapsed: A',
      )
  })

  test('of a year notifies once, also across a restart, and then notifies the end', async () => {
    await timeline(config({ route: { ...defaultTimings, repeat_interval: '1y' } }))
      .at('0s', post(alert('A', lasting)))
      .at('8d', restart())
      .at('16d', post(resolved('A')))
      .until('17d')
      .sends('30s /a first notification: A', '16d30s /a all alerts resolved: -A')
  })

  test('twice elapsed: the log entry expires, and a first notification follows', async () => {
    // Muted from 13:00 on; the log entry of 12:00:30 expires, and is removed at 20:15.
    const mutedUntil = (end: string): string =>
      config({
        route: {
          ...defaultTimings,
          routes: [{ receiver: 'b', matchers: ['alertname="A"'], mute_time_intervals: ['then'] }],
        },
        time_intervals: [{ name: 'then', time_intervals: [{ times: [{ start_time: '13:00', end_time: end }] }] }],
      })
    const play = (end: string) =>
      timeline(mutedUntil(end))
        .at('0s', post(alert('A', lasting)))
        .until('8h45m')

    await play('20:00').sends('30s /b first notification: A', '8h30s /b repeat interval elapsed: A')
    await play('20:30').sends('30s /b first notification: A', '8h30m30s /b first notification: A')
  })

  test('may differ between two routes to the same receiver', async () => {
    const text = config({
      route: {
        ...defaultTimings,
        routes: [
          { matchers: ['severity="page"'], repeat_interval: '1h' },
          { matchers: ['severity="ticket"'], repeat_interval: '3h' },
        ],
      },
    })
    await timeline(text)
      .at(
        '0s',
        post(
          alert('P', { labels: { severity: 'page' }, ...lasting }),
          alert('T', { labels: { severity: 'ticket' }, ...lasting }),
        ),
      )
      .until('3h10m')
      .sends(
        '30s /a first notification: P',
        '30s /a first notification: T',
        '1h5m30s /a repeat interval elapsed: P',
        '2h10m30s /a repeat interval elapsed: P',
        '3h5m30s /a repeat interval elapsed: T',
      )
  })
})
