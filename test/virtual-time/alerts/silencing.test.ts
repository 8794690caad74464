// Timelines of silences, from a minute to a month long.

import { describe, expect, test } from 'vitest'
import { bulk } from '../../support/bulk.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  defaultTimings,
  expire,
  post,
  receiver,
  resolved,
  restart,
  silence,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const lasting = { startsAt: 'now', endsAt: '+60d' }

describe('a silence', () => {
  test('of 30 days holds for 30 days', bulk, async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+30d' }), post(alert('A', lasting)))
      .until('30d10m')
      .sends('30d30s /a first notification: A')
  })

  test('of 30 days holds across restarts', bulk, async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+30d' }), post(alert('A', lasting)))
      .at('10d', restart())
      .at('10d1m', post(alert('A', lasting)))
      .at('20d', restart())
      .at('20d2m', post(alert('A', lasting)))
      .until('30d10m')
      .sends('30d30s /a first notification: A')
  })

  test('that is extended many times lasts until its last end', async () => {
    await timeline(usual)
      .every('5m', { to: '3h' }, silence('s', 'alertname="A"', { from: '+0s', until: 'now+10m' }))
      .at('1s', post(alert('A', lasting)))
      .until('4h')
      // Last extended at 2 h 55 min.
      .sends('3h5m31s /a first notification: A')
  })

  test('for maintenance at night does not hold before it; after it, alerts that still fire are sent', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'cluster="x"', { from: '+10h', until: '+14h' }))
      .at('8h', post(alert('Early', { labels: { cluster: 'x' }, ...lasting })))
      .at('11h', post(alert('During', { labels: { cluster: 'x' }, ...lasting })))
      .at('12h', post(resolved(alert('Early', { labels: { cluster: 'x' } }))))
      .until('15h')
      .sends('8h30s /a first notification: Early', '14h30s /a new alerts added: During')
  })

  test('that ends between two flushes holds for the first one only', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+7m' }), post(alert('A', lasting)))
      .until('20m')
      .sends('10m30s /a first notification: A')
  })

  test('that ends within group_wait has no effect', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'alertname="A"', { until: '+20s' }), post(alert('A', lasting)))
      .until('20m')
      .sends('30s /a first notification: A')
  })

  test('does not suppress the resolve of the last alert, nor the next outage', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .at('10m', silence('s', 'alertname="A"', { until: '+2h' }))
      .at('1h', post(resolved('A')))
      .at('3h', post(alert('A', { ...lasting, startsAt: '+3h' })))
      .until('5h')
      .sends('30s /a first notification: A', '1h30s /a all alerts resolved: -A', '3h30s /a first notification: A')
  })

  test('may suppress a resolve; when the alert fires again after the log entry has expired, a first notification is sent', async () => {
    await timeline(config({ route: { ...defaultTimings, notify_resolved_when_muted: false } }))
      .at('0s', post(alert('A', lasting)))
      .at('10m', silence('s', 'alertname="A"', { until: '+2h' }))
      .at('1h', post(resolved('A')))
      .at('1d', post(alert('A', { ...lasting, startsAt: '+1d' })))
      .until('1d1h')
      .sends('30s /a first notification: A', '1d30s /a first notification: A')
  })

  test('of some alerts of a group does not suppress the others', async () => {
    await timeline(usual)
      .at('0s', silence('s', 'instance=~"db.*"'), post(...['web1', 'db1', 'db2'].map(down)))
      .at('10m', post(down('web2')))
      .at('20m', expire('s'))
      .until('25m')
      .sends(
        '30s /a first notification: Down@web1',
        '10m30s /a new alerts added: Down@web1 Down@web2',
        '20m30s /a new alerts added: Down@db1 Down@db2 Down@web1 Down@web2',
      )
  })

  test('of all alerts of a group but one makes the group look resolved when that one resolves', async () => {
    await timeline(usual)
      .at('0s', post(...['web1', 'web2'].map(down)))
      .at('10m', silence('s', 'instance="web2"'))
      .at('20m', post(resolved(down('web1'))))
      .at('30m', expire('s'))
      .until('35m')
      .sends(
        '30s /a first notification: Down@web1 Down@web2',
        '20m30s /a all alerts resolved: -Down@web1',
        '30m30s /a first notification: Down@web2',
      )
  })

  test('with new matchers no longer holds for alerts that matched the old ones', async () => {
    await timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] } }))
      .at('0s', silence('s', 'alertname="A"'), post(alert('A', lasting), alert('B', lasting)))
      .at('10m', silence('s', 'alertname="B"'))
      .until('5h')
      .sends(
        '30s /a first notification: B',
        '10m30s /a first notification: A',
        '4h5m30s /a repeat interval elapsed: B',
        '4h15m30s /a repeat interval elapsed: A',
      )
  })
})

function down(instance: string) {
  return alert('Down', { labels: { instance }, startsAt: 'now', endsAt: '+1d' })
}

test('a silence stops the notifications that queue for a slow service', async () => {
  const busy = Array.from({ length: 64 }, (_, index) => alert(`Busy${index}`, lasting))
  const hosts = (name: string) => ['db', 'web'].map((host) => alert(name, { ...lasting, labels: { host } }))
  const requests = await timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] } }))
    .at('0s', receiver('/a', { answers: 200, after: 9, times: 64 }), post(...busy))
    .at('1s', post(alert('Whole', { ...lasting, labels: { host: 'db' } }), ...hosts('Half')))
    .at('35s', silence('s', 'host="db"'))
    .until('20m')
    .accepted()
  expect(requests.filter((line) => !line.includes('Busy'))).toEqual(['39s /a first notification: Half'])
})
