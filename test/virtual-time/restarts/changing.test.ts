// Timelines of reloads, crashes, restarts and a wall clock that is set: none of them repeats or loses a notification.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import { type Action, spanOf } from '../../support/timeline/timeline-case.ts'
import { describeRequest } from '../../support/timeline/timeline-comparison.ts'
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
  setClock,
  silence,
  webhook,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const lasting = { startsAt: 'now', endsAt: '+60d' }

describe('reloads', () => {
  test('of the same file every ten minutes repeat nothing', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .every('10m', { from: '3m', to: '4h' }, reload(usual))
      .until('4h')
      .sends('30s /a first notification: A')
  })

  test.each([
    ['has started again since', [post(resolved('A'))], ['12m30s /a new alerts added: A']],
    ['has fired all the time', [], []],
  ])('that bring a route back send an alert only if it has changed: it %s', async (_, meanwhile, later) => {
    const elsewhere = config({ route: { ...defaultTimings, receiver: 'b' } })
    const requests = await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('1m', reload(elsewhere))
      .at('2m', ...meanwhile)
      .at('10m', reload(usual))
      .at('11m', reload(usual))
      .at('12m', post(alert('A', lasting)))
      .until('1h')
      .accepted()
    expect(requests.filter((line) => line.includes('/a'))).toEqual(['30s /a first notification: A', ...later])
  })

  test.each([
    ['', [], 'new alerts added'],
    [', also after a restart', [restart()], 'first notification'],
  ])(
    'that bring group_by back send an alert that has resolved meanwhile and fires again%s',
    async (_, more, reason) => {
      const byName = config({ route: { ...defaultTimings, group_by: ['alertname'] } })
      const lines = await timeline(usual)
        .at('0s', post(alert('A', lasting)))
        .at('1m', reload(byName))
        .at('3m', post(resolved('A')))
        .at('10m', reload(usual))
        .at('11m', ...more)
        .at('12m', post(alert('A', lasting)))
        .until('1h')
        .accepted()
      expect(lines.at(-1)).toBe(`12m30s /a ${reason}: A`)
    },
  )

  test('that bring a route back let its fallback stand in, and send nothing for a silenced alert', async () => {
    const receivers = [{ ...webhook('a'), fallback: 'c', fallback_after: '2m' }, webhook('c')]
    const routed = (to: string) => config({ route: { ...defaultTimings, receiver: to }, receivers })
    const rolledBack = (...meanwhile: Action[]) =>
      timeline(routed('a'))
        .at('0s', post(alert('A', lasting)))
        .at('1m', reload(routed('b')))
        .at('2m', ...meanwhile)
        .at('10m', reload(routed('a')))
        .until('30m')
    const failing = rolledBack(post(resolved('A')), receiver('/a', { answers: 503 })).at(
      '12m',
      post(alert('A', lasting)),
    )
    expect(await failing.accepted()).toContain('14m30s /c first notification: A')
    const silenced = rolledBack(silence('s', 'alertname="B"')).at('12m', post(alert('B', lasting)))
    expect((await silenced.accepted()).filter((line) => line.includes('/a'))).toEqual(['30s /a first notification: A'])
  })

  test('every 20 seconds do not delay a notification', async () => {
    const requests = await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .every('20s', { from: '10s', to: '10m' }, reload(usual))
      .until('10m')
      .play()

    expect(requests.map(({ payload }) => payload.notification_reason)).toEqual(['first notification'])
  })

  test('more frequent than the receiver needs to respond do not prevent a notification', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { answers: 200, after: 1.3 }), post(alert('A', lasting)))
      .every('500ms', { from: '250ms', to: '1m' }, reload(usual))
      .until('1m10s')
      .play()

    const accepted = requests.filter(({ gaveUpAt, at }) => gaveUpAt === undefined && at < 50)
    expect(accepted.map(({ payload }) => payload.notification_reason)).toEqual(['first notification'])
  })

  test('with a shorter repeat_interval repeat the notification by then', async () => {
    const requests = await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('2h58m', reload(config({ route: { ...defaultTimings, repeat_interval: '1h' } })))
      .until('3h10m')
      .play()

    expect(requests.map(({ payload }) => payload.notification_reason)).toEqual([
      'first notification',
      'repeat interval elapsed',
    ])
    // With the reload, or at the next flush after it.
    expect(requests[1]?.at).toBeGreaterThanOrEqual(2 * 3600 + 58 * 60)
    expect(requests[1]?.at).toBeLessThanOrEqual(3 * 3600 + 30)
  })

  test('that rename a receiver notify it at once', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('1h', reload(config({ route: { ...defaultTimings, receiver: 'b' } })))
      .at('1h58m', post(resolved('A')))
      .until('2h10m')
      .sends('30s /a first notification: A', '1h /b first notification: A', '2h /b all alerts resolved: -A')
  })

  test('do not lose a pending resolve', async () => {
    await timeline(usual, { flags: ['--alerts.gc-interval=1m'] })
      .at('0s', post(alert('A', lasting)))
      .at('1m', post(resolved('A')))
      .at('4m', reload(usual))
      .until('10m')
      .sends('30s /a first notification: A', '5m30s /a all alerts resolved: -A')
  })

  test('of an invalid file change nothing', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('2m', { reload: 'route: {', refused: true })
      .at('3m', post(alert('B', lasting)))
      .until('6m')
      .sends('30s /a first notification: A', '5m30s /a new alerts added: A B')
  })
})

describe('reloads that change a route', () => {
  const withRoute = (route: object): string =>
    config({ route: { ...defaultTimings, routes: [{ receiver: 'b', matchers: ['team="b"'], ...route }] } })
  const mine = alert('A', { ...lasting, labels: { team: 'b' } })

  test('do not change the schedule of other routes', async () => {
    await timeline(withRoute({}))
      .at('0s', post(mine, alert('B', lasting)))
      .at('2m', post(alert('C', lasting)))
      .at('3m', reload(withRoute({ group_interval: '1h' })))
      .until('20m')
      .sends('30s /a first notification: B', '30s /b first notification: A', '5m30s /a new alerts added: B C')
  })

  test('to a longer group_interval apply it after the next flush', async () => {
    await timeline(withRoute({}))
      .at('0s', post(mine))
      .at('2m', post(alert('B', { ...lasting, labels: { team: 'b' } })))
      .at('3m', reload(withRoute({ group_interval: '1h' })))
      .at('6m', post(resolved(mine)))
      .until('2h')
      .sends('30s /b first notification: A', '5m30s /b new alerts added: A B', '1h5m30s /b some alerts resolved: -A B')
  })

  test('to a shorter group_interval bring the next flush forward', async () => {
    await timeline(withRoute({ group_interval: '1h' }))
      .at('0s', post(mine))
      .at('2m', post(alert('B', { ...lasting, labels: { team: 'b' } })))
      .at('3m', reload(withRoute({})))
      .until('2h')
      .sends('30s /b first notification: A', '8m /b new alerts added: A B')
  })

  test('only in its position change nothing', async () => {
    const other = { receiver: 'c', matchers: ['team="c"'] }
    const moved = { receiver: 'b', matchers: ['team="b"'] }
    await timeline(withRoute({}))
      .at('0s', post(mine))
      .at('2m', post(alert('B', { ...lasting, labels: { team: 'b' } })))
      .at('3m', reload(config({ route: { ...defaultTimings, routes: [other, moved] } })))
      .until('10m')
      .sends('30s /b first notification: A', '5m30s /b new alerts added: A B')
  })

  test('remove alerts from groups that they no longer belong to', async () => {
    await timeline(usual)
      .at('0s', post(mine, alert('B', lasting)))
      .at('1h', reload(withRoute({})))
      .at('1h1m', post(resolved(mine), alert('C', lasting)))
      .until('1h10m')
      .sends(
        '30s /a first notification: B A',
        '1h /b first notification: A',
        '1h5m /b all alerts resolved: -A',
        '1h5m30s /a new alerts added: B C',
      )
  })
})

describe('reloads that give a group another route with the same receiver', () => {
  const withMatcher = (matcher: string, name = 'b'): string =>
    config({ route: { ...defaultTimings, routes: [{ receiver: name, matchers: [matcher] }] } })
  const files = [withMatcher('team=~"b|c"'), withMatcher('team="b"')]
  const inB = (name: string) => alert(name, { ...lasting, labels: { team: 'b' } })

  test('change nothing, not even its key, however frequent they are', async () => {
    const [wide, narrow] = files as [string, string]
    const requests = await timeline(narrow)
      .at('0s', post(inB('A')))
      .at('2m', post(inB('B')))
      .at('7m', post(resolved(inB('A'))))
      .every('10s', { from: '10s', to: '12m' }, reload(wide))
      .every('10s', { from: '11s', to: '12m' }, reload(narrow))
      .at('14m', post(resolved(inB('B'))))
      .until('30m')
      .play()

    expect(requests.map((request) => `${spanOf(request.at)} ${describeRequest(request)}`)).toEqual([
      '30s /b first notification: A',
      '5m30s /b new alerts added: A B',
      '10m30s /b some alerts resolved: -A B',
      '15m30s /b all alerts resolved: -B',
    ])
    expect(new Set(requests.map(({ payload }) => payload.groupKey))).toEqual(new Set(['{}/{team="b"}:{}']))
  })

  test('change nothing if a crash follows', async () => {
    await timeline(files[1] as string)
      .at('0s', post(inB('A')))
      .at('1m', reload(files[0] as string))
      .at('2m', post(inB('B')))
      .at('3m', crash())
      .until('30m')
      .sends('30s /b first notification: A', '5m30s /b new alerts added: A B')
  })

  test('give another key to the next group of its old route', async () => {
    const first = { receiver: 'b', matchers: ['team="b"', 'alertname="A"'] }
    const then = { receiver: 'b', matchers: ['team="b"'] }
    const requests = await timeline(config({ route: { ...defaultTimings, routes: [then] } }))
      .at('0s', post(inB('A')))
      .at('1m', reload(config({ route: { ...defaultTimings, routes: [first, then] } })))
      .at('2m', post(inB('B')))
      .until('2h')
      .play()

    expect(requests.map((request) => `${spanOf(request.at)} ${describeRequest(request)}`)).toEqual([
      '30s /b first notification: A',
      '2m30s /b first notification: B',
    ])
    expect(requests.map(({ payload }) => payload.groupKey)).toEqual(['{}/{team="b"}:{}', '{}/{team="b"}:{} (2)'])
  })

  test('give another key to a group that a later reload opens on its old route', async () => {
    const all = { receiver: 'b', matchers: ['team="b"'] }
    const onlyA = { receiver: 'b', matchers: ['team="b"', 'alertname="A"'] }
    const onlyB = { receiver: 'c', matchers: ['alertname="B"'] }
    const file = (routes: YamlObject[]): string => config({ route: { ...defaultTimings, routes } })
    const requests = await timeline(file([onlyB, all]))
      .at('0s', post(inB('B'), inB('A')))
      .at('1m', reload(file([onlyB, onlyA, all])))
      .at('2m', reload(file([onlyA, all])))
      .until('10m')
      .play()

    expect(requests.map(({ at, to, payload }) => [at, to, payload.groupKey])).toEqual([
      [30, '/b', '{}/{team="b"}:{}'],
      [30, '/c', '{}/{alertname="B"}:{}'],
      [120, '/b', '{}/{team="b"}:{} (2)'],
    ])
  })

  test('do not bring its next flush forward, however slow the receiver is', async () => {
    await timeline(files[1] as string)
      .at('0s', receiver('/b', { answers: 200, after: 4 }), post(inB('A')))
      .at('31s', post(inB('B')))
      .at('32s', reload(files[0] as string))
      .at('33s', reload(files[0] as string))
      .until('30m')
      .sends('30s /b first notification: A', '5m30s /b new alerts added: A B')
  })
})

describe('a crash', () => {
  test('within group_wait changes nothing', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('20s', crash())
      .until('10m')
      .sends('30s /a first notification: A')
  })

  test('right after an alert was received changes nothing', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)), crash())
      .until('10m')
      .sends('30s /a first notification: A')
  })

  test('between two flushes keeps the schedule, new alerts and pending resolves', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting), alert('B', lasting)))
      .at('2m', post(resolved(alert('A', lasting)), alert('C', lasting)))
      .at('4m', crash())
      .until('10m')
      .sends('30s /a first notification: A B', '5m30s /a new alerts added: -A B C')
  })

  test('does not repeat a resolve that an earlier group with the same labels has sent', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('2m', post(resolved(alert('A', lasting))))
      .at('10m', post(alert('B', lasting)))
      .at('10m10s', crash())
      .until('20m')
      .sends('30s /a first notification: A', '5m30s /a all alerts resolved: -A', '10m30s /a first notification: B')
  })

  test('does not send resolved alerts again', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting), alert('B', lasting)))
      .at('2m', post(resolved(alert('A', lasting))))
      .at('6m', crash())
      .at('7m', post(alert('C', lasting)))
      .until('12m')
      .sends('30s /a first notification: A B', '5m30s /a some alerts resolved: -A B', '10m30s /a new alerts added: B C')
  })

  test('keeps inhibition, from the first flush on', async () => {
    const rule = { source_matchers: ['alertname="S"'], target_matchers: ['alertname="T"'] }
    await timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] }, inhibit_rules: [rule] }))
      .at('0s', post(alert('S', lasting), alert('T', lasting)))
      .at('20s', crash())
      .until('10m')
      .sends('30s /a first notification: S')
  })

  test('does not keep alerts firing that are not resent', async () => {
    await timeline(usual)
      .at('0s', post('A'))
      .at('1m', crash())
      .until('20m')
      .sends('30s /a first notification: A', '5m30s /a all alerts resolved: -A')
  })

  test('sends a failed notification again at once, even about garbage-collected alerts', async () => {
    await timeline(usual, { flags: ['--alerts.gc-interval=1m'] })
      .at('0s', post(alert('A', lasting)))
      .at('2m', receiver('/a', { answers: 400 }), post(resolved(alert('A', lasting))))
      .at('8m', crash())
      .at('9m', receiver('/a', { answers: 200 }))
      .until('30m')
      .sends(
        '30s /a first notification: A',
        '5m30s /a all alerts resolved: -A (400)',
        '8m /a all alerts resolved: -A (400)',
        '10m30s /a all alerts resolved: -A',
      )
  })

  test('during an outage of the receiver: it is sent the latest alerts when it is back', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('2m', post(alert('B', lasting)))
      .at('3m', crash())
      .at('3m0.2s', receiver('/a', { answers: 200 }))
      .until('1h')
      .sends(
        '30s /a first notification: A (503, again and again)',
        '3m /a first notification: A B (503)',
        '3m0.5s /a first notification: A B',
      )
  })

  test('during an attempt repeats only this notification, which may not have arrived', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 200, after: 5, times: 1 }), post(alert('A', lasting)))
      .at('32s', crash())
      .until('1h')
      .sends('30s /a first notification: A', '32s /a first notification: A')
  })

  test('every seven minutes changes nothing', async () => {
    await timeline(usual)
      .every('1m', { to: '9h' }, post(alert('A', { startsAt: '-1h' }), alert('B')))
      .every('7m', { from: '17s', to: '9h' }, crash())
      .until('9h')
      .sends(
        '0s /a first notification: A B',
        '4h5m /a repeat interval elapsed: A B',
        '8h10m /a repeat interval elapsed: A B',
      )
  })
})

describe('restarts', () => {
  test('repeat nothing before repeat_interval has elapsed', async () => {
    await timeline(usual)
      .every('1m', { to: '4h30m' }, post(alert('A', { startsAt: '-1h' })))
      .at('1h30s', restart())
      .at('2h30s', restart())
      .until('4h30m')
      .sends('0s /a first notification: A', '4h5m /a repeat interval elapsed: A')
  })

  test('do not lose a resolve that is posted afterwards', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('1h', restart())
      .at('1h10m', post(alert('A', { startsAt: '-1h', endsAt: 'now' })))
      .until('2h')
      .sends('30s /a first notification: A', '1h10m30s /a all alerts resolved: -A')
  })

  test('after a crash do not lose a resolve that was posted in the millisecond of a flush', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('5m30s', post(alert('A', { startsAt: '-1h', endsAt: 'now' })))
      .at('6m', crash())
      .until('20m')
      .sends('30s /a first notification: A', '10m30s /a all alerts resolved: -A')
  })

  test('after a crash do not repeat a resolve that was sent in its own millisecond', async () => {
    await timeline(config({ route: { ...defaultTimings, group_wait: '0s' } }))
      .at('0s', post(alert('A', { startsAt: 'now', endsAt: 'now+5m' }), alert('B', lasting)))
      .at('6m', crash())
      .until('20m')
      .sends('0s /a first notification: A B', '5m /a some alerts resolved: -A B')
  })

  test('keep silences and their ends', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+2h' }))
      .at('1h', restart())
      .at('1h1m', post(alert('A', lasting)))
      .until('2h10m')
      .sends('2h1m30s /a first notification: A')
  })

  test('with --dispatch.start-delay announce no notification before its end', async () => {
    const { summary } = await timeline(usual, { flags: ['--dispatch.start-delay=20m'] })
      .at('0s', post(alert('A', lasting)))
      .at('15m', restart())
      .until('25m')
      .explains('labels=alertname="A"')
    expect(summary).toContain('Next: notification at 2026-01-05T12:35:00')
  })

  test('with --dispatch.start-delay send alerts of that time together', async () => {
    await timeline(usual, { flags: ['--dispatch.start-delay=2m'] })
      .at('0s', post(alert('A', { ...lasting, startsAt: '-1h' })))
      .at('1m', post(alert('B', { ...lasting, startsAt: '-1h' })))
      .until('6m')
      .sends('2m /a first notification: A B')
  })
})

describe.each([
  ['an hour forward', 3600],
  ['an hour backward', -3600],
  ['ten days forward', 864_000],
  ['ten days backward', -864_000],
  ['a minute backward', -60],
])('a clock that is set %s', (_, seconds) => {
  test('changes nothing for alerts that are resent', async () => {
    await timeline(usual)
      .every('1m', { to: '5h' }, post('A', alert('B', { startsAt: 'now', endsAt: 'now+4m' })))
      .at('1h40s', setClock(seconds))
      .at('4h30m40s', post(resolved('A')))
      .until('4h20m')
      .sends('30s /a first notification: A B', '4h5m30s /a repeat interval elapsed: A B')
  })

  test('does not change group_wait', async () => {
    await timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] } }))
      .at('2m', setClock(seconds))
      .at('3m', post(alert('A', { startsAt: 'now', endsAt: 'now+2h' })))
      .until('30m')
      .sends('3m30s /a first notification: A')
  })

  test('does not delay notifications about new or resolved alerts', async () => {
    await timeline(usual)
      .at(
        '0s',
        post(alert('A', { startsAt: 'now', endsAt: 'now+20m' }), alert('B', { startsAt: 'now', endsAt: 'now+2h' })),
      )
      .at('2m', setClock(seconds))
      .at('3m', post(alert('C', { startsAt: 'now', endsAt: 'now+2h' })))
      .at('11m', post(alert('B', { startsAt: 'now-9m', endsAt: 'now' })))
      .until('30m')
      .sends(
        '30s /a first notification: A B',
        '5m30s /a new alerts added: A B C',
        '15m30s /a some alerts resolved: A -B C',
        // Setting the clock never makes an end earlier.
        ...(seconds > 0 ? ['20m30s /a some alerts resolved: -A C'] : []),
        ...(seconds === -60 ? ['25m30s /a some alerts resolved: -A C'] : []),
      )
  })
})
