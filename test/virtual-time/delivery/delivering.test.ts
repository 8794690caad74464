// Timelines of delivery: receivers that fail for hours, and what they are sent when they are back.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const two = config({ route: defaultTimings, receivers: [webhook('a', { path: '/one' }, { path: '/two' })] })
const lasting = { startsAt: 'now', endsAt: '+60d' }

describe('a receiver that answers 503', () => {
  test('for two hours is sent the latest alerts when it is back', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('1h', post(alert('B', lasting)))
      .at('2h', receiver('/a', { answers: 200 }))
      .until('2h10m')
      .sends(
        '30s /a first notification: A (503, again and again)',
        '1h30s /a first notification: A B (503, again and again)',
        '2h30s /a first notification: A B',
      )
  })

  test('is tried again within 90 seconds, however long it has been down', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('4h2m', receiver('/a', { answers: 200 }))
      .until('5h')
      .play()

    const delivered = requests.find(({ answer }) => answer === 200)
    expect(delivered?.at).toBeGreaterThanOrEqual(4 * 3600 + 120)
    expect(delivered?.at).toBeLessThanOrEqual(4 * 3600 + 120 + 90)
  })

  test('until the alert resolves is not notified of it', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('58m', post(resolved('A')))
      .at('1h10m', receiver('/a', { answers: 200 }))
      .until('3h')
      .sends('30s /a first notification: A (503, again and again)')
  })

  test('when an alert resolves is sent the resolve when it is back', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('10m', receiver('/a', { answers: 503, times: 3 }), post(resolved('A')))
      .until('1h')
      .sends(
        '30s /a first notification: A',
        '10m30s /a all alerts resolved: -A (503, again and again)',
        '10m32.4s /a all alerts resolved: -A',
      )
  })
})

describe('a receiver that refuses', () => {
  test('is tried at each flush, not in between', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { answers: 400 }), post(alert('A', lasting)))
      .at('1h', receiver('/a', { answers: 200 }))
      .until('2h')
      .play()

    expect(requests.map(({ at, answer }) => [at, answer])).toEqual(
      Array.from({ length: 13 }, (_, i) => [30 + 300 * i, i < 12 ? 400 : 200]),
    )
  })

  test('does not affect the other webhook of its receiver', async () => {
    await timeline(two)
      .at('0s', receiver('/two', { answers: 404 }), post(alert('A', lasting)))
      .at('9m', post(alert('B', lasting)))
      .at('12m', receiver('/two', { answers: 200 }))
      .until('20m')
      .sends(
        '30s /one first notification: A',
        '30s /two first notification: A (404)',
        '5m30s /two first notification: A (404)',
        '10m30s /one new alerts added: A B',
        '10m30s /two first notification: A B (404)',
        '15m30s /two first notification: A B',
      )
  })

  test('a repeat does not affect the repeats of the other webhook', async () => {
    await timeline(two)
      .at('0s', post(alert('A', lasting)))
      .at('4h', receiver('/two', { answers: 400, times: 1 }))
      .until('8h16m')
      .sends(
        '30s /one first notification: A',
        '30s /two first notification: A',
        '4h5m30s /one repeat interval elapsed: A',
        '4h5m30s /two repeat interval elapsed: A (400)',
        '4h10m30s /two repeat interval elapsed: A',
        '8h10m30s /one repeat interval elapsed: A',
        '8h15m30s /two repeat interval elapsed: A',
      )
  })
})

describe('a receiver that answers 429', () => {
  test('is not tried before Retry-After has passed, and is then sent the latest alerts', async () => {
    await timeline(config({ route: { ...defaultTimings, group_interval: '20s' } }))
      .at('0s', receiver('/a', { answers: 429, retryAfter: 55, times: 1 }), post(alert('A', lasting)))
      .at('40s', post(alert('B', lasting)))
      .until('1h')
      .sends('30s /a first notification: A (429)', '1m25s /a first notification: A B')
  })

  test('for an hour without Retry-After is sent the latest alerts, once', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { answers: 429 }), post(alert('A', lasting)))
      .every('7m', { from: '7m', to: '56m' }, post(alert('B', { ...lasting, startsAt: '+0s' })))
      .at('1h', receiver('/a', { answers: 200 }))
      .until('2h')
      .play()

    const accepted = requests.filter(({ answer }) => answer === 200)
    expect(accepted.map(({ payload }) => payload.notification_reason)).toEqual(['first notification'])
    expect(accepted[0]?.at).toBeLessThanOrEqual(3600 + 90)
  })
})

describe('an outage', () => {
  test('during which all alerts are silenced sends nothing when it ends', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('10m', silence('s', 'alertname="A"', { until: '+5h' }))
      .at('1h', receiver('/a', { answers: 200 }))
      .until('4h')
      .sends('30s /a first notification: A (503, again and again)')
  })

  test('with reloads: the retries continue, and one arrives', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .every('10s', { from: '5m', to: '20m' }, reload(usual))
      .at('20m', receiver('/a', { answers: 200 }))
      .until('1h')
      .play()

    expect(requests.filter(({ answer }) => answer === 200)).toHaveLength(1)
  })
})

describe('a receiver that hangs', () => {
  test('is given up when the group flushes again, and retried at once', async () => {
    const requests = await timeline(usual)
      .at('0s', receiver('/a', { hangs: true, times: 2 }), post(alert('A', lasting)))
      .until('1h')
      .play()

    expect(requests.map(({ at, gaveUpAt, answer }) => [at, gaveUpAt, answer])).toEqual([
      [30, 330, 'hung'],
      [330, 630, 'hung'],
      [630, undefined, 200],
    ])
  })

  test('does not delay its other groups', async () => {
    const byName = config({ route: { ...defaultTimings, group_by: ['alertname'] } })
    await timeline(byName)
      .at('0s', receiver('/a', { hangs: true, times: 1 }), post(alert('A', lasting)))
      .at('5s', post(alert('B', lasting)))
      .until('6m')
      .sends('30s /a first notification: A (hung)', '35s /a first notification: B', '5m30s /a first notification: A')
  })

  test('does not delay the other webhook of its receiver', async () => {
    const requests = await timeline(two)
      .at('0s', receiver('/two', { hangs: true }), post(alert('A', lasting), alert('B', lasting)))
      .at('3m', post(resolved('A')))
      .at('12m', receiver('/two', { answers: 200 }))
      .until('30m')
      .play()

    const accepted = requests.filter(({ answer }) => answer === 200)
    expect(accepted.map(({ at, to, payload }) => [at, to, payload.notification_reason, payload.alerts.length])).toEqual(
      [
        [30, '/one', 'first notification', 2],
        [330, '/one', 'some alerts resolved', 2],
        [930, '/two', 'first notification', 2],
      ],
    )
  })
})
