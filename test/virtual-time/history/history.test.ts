// Timelines of what the history records.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import type { WireHistory, WireHistoryEntry } from '../../../src/features/history/schema.ts'
import { scenarioConfig, scenarioEnd, scenarioSeeds, scenarioSteps } from '../../support/timeline/random-scenario.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  at,
  config,
  defaultTimings,
  expire,
  post,
  receiver,
  reload,
  resolved,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const lasting = { startsAt: 'now', endsAt: '+60d' }

describe('the history', () => {
  test('has the story of an alert; flushes without a change are one entry', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', lasting)))
      .every('1m', { to: '20m' }, post(alert('A', lasting)))
      .at('20m', post(resolved('A')))
      .until('30m')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s group opened',
        '30s notification sent: A to webhook[0] (first notification)',
        '5m30s to 15m30s (3 times) notification unnecessary: A to webhook[0]',
        '20m alert resolved: A',
        '20m30s notification sent: A to webhook[0] (all alerts resolved)',
        '20m30s group closed',
      )
  })

  test('has one entry an hour for annotations that change again and again', async () => {
    const withValue = (value: string) => post(alert('A', { ...lasting, annotations: { value } }))
    await timeline(config({ route: { ...defaultTimings, group_wait: '2h' } }))
      .at('0s', withValue('90'))
      .at('1m', withValue('90'))
      .at('2m', withValue('91'))
      .at('3m', withValue('92'))
      .at('62m', withValue('93'))
      .until('63m')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s group opened',
        '2m to 3m (2 times) alert changed: A',
        '1h2m alert changed: A',
      )
  })

  test('says that an alert has ended because no client resent it', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', { endsAt: '+2m' })))
      .until('1h')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s group opened',
        '30s notification sent: A to webhook[0] (first notification)',
        '2m alert expired: A',
        '5m30s notification sent: A to webhook[0] (all alerts resolved)',
        '5m30s group closed',
      )
  })

  test('says that an alert had expired before it fired again', async () => {
    await timeline(usual)
      .at('0s', post(alert('A', { endsAt: '+10s' })))
      .at('20s', post(alert('A', lasting)))
      .until('25s')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s group opened',
        '10s alert expired: A',
        '20s alert firing: A',
      )
  })

  test('exports all alerts of a notification', async () => {
    await using testbed = await openVirtualTestbed({ config: usual, hasHistory: true })
    const many = Array.from({ length: 2000 }, (_, index) => alert(`A${index}`, lasting))
    await playTimeline({ steps: [at(0, post(...many)), at(60, post(alert('B', lasting)))], until: 340 }, testbed)
    const { body } = await testbed.call({
      method: 'GET',
      path: '/api/tocsin/v1/history?format=jsonl&kind=notification+sent',
    })
    expect(
      body
        .trim()
        .split('\n')
        .map((line) => (JSON.parse(line) as WireHistoryEntry).alerts.length),
    ).toEqual([2001, 2000])
  })

  test('says which silence has suppressed an alert, and until when', async () => {
    await timeline(usual)
      .at('0s', silence('upgrade', 'alertname="A"'), post(alert('A', lasting), alert('B', lasting)))
      .at('32m', expire('upgrade'))
      .until('33m')
      .records(
        '0s server started',
        '0s config loaded',
        '0s silence created (upgrade)',
        '0s alert firing: A',
        '0s alert firing: B',
        '0s group opened',
        '30s to 30m30s (7 times) alerts suppressed: A (silenced by a silence)',
        '30s notification sent: B to webhook[0] (first notification)',
        '5m30s to 30m30s (6 times) notification unnecessary: B to webhook[0]',
        '32m silence expired (upgrade)',
      )
  })

  test('says which alert has inhibited another one, and which interval has muted a group', async () => {
    const muted = { receiver: 'b', matchers: ['alertname="B"'], mute_time_intervals: ['always'] }
    const inhibit_rules = [{ source_matchers: ['alertname="A"'], target_matchers: ['alertname="C"'] }]
    const time_intervals = [{ name: 'always', time_intervals: [{}] }]
    await timeline(config({ route: { ...defaultTimings, routes: [muted] }, inhibit_rules, time_intervals }))
      .at('0s', post(alert('A', lasting), alert('B', lasting), alert('C', lasting)))
      .until('1m')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s alert firing: B',
        '0s alert firing: C',
        '0s group opened',
        '0s group opened',
        '30s alerts suppressed: C (inhibited by d2c6efc389df0927)',
        '30s notification sent: A to webhook[0] (first notification)',
        '30s alerts suppressed: B (muted by always)',
      )
  })

  test('has the errors of a receiver', async () => {
    await timeline(usual)
      .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
      .at('2m', receiver('/a', { answers: 200 }))
      .until('4m')
      .records(
        '0s server started',
        '0s config loaded',
        '0s alert firing: A',
        '0s group opened',
        '30s to 1m55.5s (12 times) attempt failed: A to webhook[0] (unexpected status code 503)',
        '2m38.7s notification sent: A to webhook[0] (first notification)',
      )
  })

  test('has reloads and refused configurations', async () => {
    await timeline(usual)
      .at('1m', reload(config({ route: { receiver: 'b' } })))
      .at('2m', { reload: 'route: {}', refused: true })
      .until('4m')
      .records(
        '0s server started',
        '0s config loaded',
        '1m config loaded',
        '2m config refused (alertmanager.yml:1:8: the root route needs a receiver)',
      )
  })
})

test.each([
  ['was sent', { answers: 200 }, 'notification sent', []],
  ['was refused', { answers: 400 }, 'notification failed', []],
  ['was sent, with --history.payloads=false', { answers: 200 }, 'notification sent', ['--history.payloads=false']],
])('the history has the payload that %s, without secrets', async (_name, does, kind, flags) => {
  const yaml = config({ receivers: [webhook('a', { path: '/a?key=kangaroo' })] })
  await using testbed = await openVirtualTestbed({ config: yaml, hasHistory: true, flags })
  const annotations = { summary: 'see ?key=kangaroo' }
  const steps = [at(0, receiver('/a?key=kangaroo', does), post(alert('A', { ...lasting, annotations })))]
  await playTimeline({ steps, until: 2 }, testbed)
  const get = async (path: string) => JSON.parse((await testbed.call({ method: 'GET', path })).body)
  const { entries } = (await get(`/api/tocsin/v1/history?kind=${encodeURIComponent(kind)}`)) as WireHistory
  const stored = await get(`/api/tocsin/v1/history/payload?id=${entries[0]?.id}`)
  if (flags.length > 0) {
    expect(entries[0]?.hasPayload).toBeUndefined()
    expect(stored).toBe('there is no entry with this id and a payload')
    return
  }
  expect(entries[0]?.hasPayload).toBe(true)
  const sent = testbed.received()[0]?.body ?? ''
  expect(stored).toEqual({ payload: sent.replaceAll('?key=kangaroo', '?key=<redacted>') })
  expect(sent).toContain('kangaroo')
})

for (const seed of scenarioSeeds)
  test(`the notifications in the history are those that the receivers got: scenario ${seed}`, async () => {
    await using testbed = await openVirtualTestbed({ config: scenarioConfig(), hasHistory: true })
    const requests = await playTimeline({ steps: scenarioSteps(seed), until: scenarioEnd }, testbed)
    const { body } = await testbed.call({
      method: 'GET',
      path: '/api/tocsin/v1/history?format=jsonl&kind=notification+sent',
    })
    const entries = body
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as WireHistoryEntry)
    const recorded = entries.map(({ groupKey, receiver, alerts }) => [
      groupKey,
      receiver,
      ...alerts.map(({ fingerprint }) => fingerprint).toSorted(),
    ])
    const received = requests.map(({ payload }) => [
      payload.groupKey,
      payload.receiver,
      ...payload.alerts.map(({ fingerprint }) => fingerprint).toSorted(),
    ])
    expect(recorded.length).toBeGreaterThan(50)
    expect(recorded.map(String).toSorted()).toEqual(received.map(String).toSorted())
  })
