// The wall clock is wrong for a while: what the receivers are sent meanwhile and afterwards.
// @module-tag bulk

import { describe, test } from 'vitest'
import { ack } from '../../support/timeline/intervention-words.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  crashAndSetClock,
  defaultTimings,
  post,
  resolved,
  setClock,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })

describe.each([
  ['an hour back', -3600],
  ['a day ahead', 86_400],
  ['ten days ahead', 864_000],
])('a clock that is %s for a while', (_, seconds) => {
  test('changes nothing for alerts that are resent', async () => {
    await timeline(usual)
      .every('1m', { to: '5h' }, post('A'))
      .at('1h', setClock(seconds))
      .at('1h20m', setClock(-seconds))
      .until('5h')
      .sends('30s /a first notification: A', '4h5m30s /a repeat interval elapsed: A')
  })

  test('does not lose silences, which end on time when it is right again', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+3h' }))
      .at('1h', setClock(seconds))
      .at('2h', setClock(-seconds))
      .every('1m', { from: '2h1m', to: '4h' }, post('A'))
      .until('4h')
      .sends('3h1m30s /a first notification: A')
  })
})

describe('a clock that was set while the server was down', () => {
  test('an hour back delays no notification about new or resolved alerts', async () => {
    await timeline(usual)
      .every('1m', { to: '5h' }, post('A'))
      .every('1m', { to: '12m' }, post('B'))
      .at('10m10s', crashAndSetClock(-3600))
      .at('12m', post(resolved('B')))
      .at('17m', post(alert('C', { startsAt: 'now', endsAt: 'now+5h' })))
      .at('1h', setClock(3600))
      .until('5h')
      .sends(
        '30s /a first notification: A B',
        '15m10s /a some alerts resolved: A -B',
        '20m10s /a new alerts added: A C',
        '4h25m10s /a repeat interval elapsed: A C',
      )
  })

  test('a day ahead looks like a day without the server', async () => {
    await timeline(usual)
      .every('1m', { to: '30m' }, post('A'))
      .at('10m10s', crashAndSetClock(86_400))
      .until('25m')
      .sends('30s /a first notification: A', '12m10s /a repeat interval elapsed: A')
  })
})

test("an acknowledgement that runs out while the machine sleeps pages the route's receiver before the step", async () => {
  const route = { ...defaultTimings, escalate: [{ after: '15m', receiver: 'b' }] }
  await timeline(config({ route, receivers: [webhook('b')] }))
    .every('1m', { to: '30m' }, post('A'))
    .at('2m', ack('A', { endsAt: '2026-01-05T12:20:00Z' }))
    // The wall clock is an hour ahead after the sleep, which timers have not noticed.
    .at('10m10s', setClock(3600))
    .until('30m')
    .sends('30s /a first notification: A', '10m10s /a acknowledgement ended: A', '25m10s /b first notification: A')
})

test('a leap second, which repeats a second, changes nothing', async () => {
  await timeline(usual)
    .every('1m', { to: '5h' }, post('A'))
    .at('29.5s', setClock(-1))
    .until('4h30m')
    .sends('30s /a first notification: A', '4h5m30s /a repeat interval elapsed: A')
})
