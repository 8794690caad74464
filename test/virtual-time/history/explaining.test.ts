// Timelines after which an alert is explained.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import type { WireGroup, WireGroups } from '../../../src/api/tocsin/schema.ts'
import type { WireExplainedGroup, WireExplanation } from '../../../src/features/explain/schema.ts'
import { discardedHistory } from '../../support/storage/history.ts'
import { scenarioConfig, scenarioEnd, scenarioSeeds, scenarioSteps } from '../../support/timeline/random-scenario.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import { TimelinePlayer } from '../../support/timeline/timeline-player.ts'
import { recordingOf } from '../../support/timeline/timeline-recording.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  config,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  silence,
} from '../../support/timeline/timeline-words.ts'

const usual = config({ route: defaultTimings })
const lasting = { startsAt: 'now', endsAt: '+60d' }
const A = 'labels=alertname="A"'
const firing = timeline(usual).at('0s', post(alert('A', lasting)))

describe('the explanation says', () => {
  test('when an integration was notified, and when it will be again', async () => {
    expect((await firing.until('6m').explains(A)).summary).toBe(
      'a (webhook): notified at 2026-01-05T12:00:30.000Z. Next: reminder at 2026-01-05T16:05:30.000Z.',
    )
  })

  test('when the first notification will be', async () => {
    expect((await firing.until('10s').explains(A)).summary).toBe(
      'a (webhook): waiting. Next: notification at 2026-01-05T12:00:30.000Z.',
    )
  })

  test('which silence suppresses the alert, and until when', async () => {
    const { summary } = await firing.at('0s', silence('upgrade', 'alertname="A"')).until('6m').explains(A)
    expect(summary).toMatch(
      /^a \(webhook\): silenced: by timeline: upgrade, until 2026-01-05T13:00:00Z; silence [0-9a-f-]{36}\. Next: notification at \S+13:00:30/,
    )
  })

  test('that a receiver is down', async () => {
    const down = timeline(usual).at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
    expect((await down.until('3m').explains(A)).summary).toMatch(
      /^a \(webhook\): attempt failed at \S+: unexpected status code 503\. Next: attempt at 2026-01-05T12:03:38\.746Z\.$/,
    )
  })

  test('everything that suppresses an alert, and how it passed through the routes', async () => {
    const routes = [
      { receiver: 'b', matchers: ['team="web"'] },
      { receiver: 'c', matchers: ['alertname="A"'], mute_time_intervals: ['office'] },
      { receiver: 'd' },
    ]
    const {
      summary,
      groups,
      routes: trace,
    } = await timeline(
      config({
        route: { ...defaultTimings, routes },
        inhibit_rules: [{ source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'] }],
        time_intervals: [{ name: 'office', time_intervals: [{ times: [{ start_time: '09:00', end_time: '17:00' }] }] }],
      }),
    )
      .at('0s', post(alert('A', lasting), alert('B', lasting)))
      .until('1m')
      .explains(A)
    expect(summary.replace(/\/\S*\//, '')).toBe(
      'c (webhook): inhibited: by {alertname="B"} via the rule at alertmanager.yml:2.',
    )
    expect(groups[0]?.suppressions).toEqual([
      { reason: 'inhibited', by: ['d2c2efc389db2050'], sources: [{ alertname: 'B' }], rule: { name: '', line: 2 } },
      { reason: 'muted', by: ['office'], until: '2026-01-05T17:00:00.000Z' },
    ])
    expect(trace?.routes.map(({ receiver, result, mismatch }) => [receiver, result, mismatch])).toEqual([
      ['b', 'no match', 'team="web"'],
      ['c', 'assigned', undefined],
      ['d', 'not reached', undefined],
    ])
  })

  test('what would happen to an alert that does not exist', async () => {
    expect((await timeline(usual).until('3m').explains(A)).summary).toBe(
      'There is no such alert. If it fired: a (webhook): waiting. Next: notification with the next flush.',
    )
  })
})

for (const seed of scenarioSeeds)
  test(`explanations agree with what happens, before and after each flush: scenario ${seed}`, async () => {
    await using testbed = await openVirtualTestbed({ config: scenarioConfig(), hasHistory: true })
    const get = async <T>(path: string): Promise<T> =>
      JSON.parse((await testbed.call({ method: 'GET', path: `/api/tocsin/v1/${path}` })).body) as T
    const predicted: { readonly alert: string; readonly flush: string; readonly group: WireExplainedGroup }[] = []

    /** Explains all flushes before a second of the timeline, and compares each with what the receiver gets. */
    async function predictUntil(end: number): Promise<void> {
      const { groups } = await get<WireGroups>('groups')
      for (const { groupKey, receiver, nextFlush, alerts } of groups.toSorted(byNextFlush)) {
        const second = (Date.parse(nextFlush) - testbed.start) / 1000
        if (second >= end) return
        const explained = await get<WireExplanation>(`explain?fingerprint=${alerts[0]}&at=${nextFlush}`)
        const group = explained.groups.find((each) => each.groupKey === groupKey && each.receiver === receiver)
        const { alerts: all } = await get<WireGroups>('groups')
        const before = testbed.received().length
        await testbed.until(second)
        // The explanation assumes that all alerts keep firing.
        if (all.some(({ endsAt }) => Date.parse(endsAt) <= Date.parse(nextFlush))) continue
        const reasons = recordingOf(testbed.received().slice(before), testbed.start)
          .filter(({ payload }) => payload.groupKey === groupKey && payload.receiver === receiver)
          .map(({ payload }) => payload.notification_reason)
        expect(reasons, `${groupKey} at ${nextFlush}`).toEqual(
          group?.integrations.flatMap(({ reason }) => reason ?? []),
        )
        if (group !== undefined) predicted.push({ alert: alerts[0] ?? '', flush: nextFlush, group })
      }
    }

    /** Explains a flush that has happened. The answer comes from the history. */
    async function expectSameInPast({ alert, flush, group }: (typeof predicted)[number]): Promise<void> {
      const after = new Date(Date.parse(flush) + 1).toISOString()
      const { summary, state, outcomes } = await get<WireExplanation>(`explain?fingerprint=${alert}&at=${after}`)
      if (state === 'ended') return
      const rows = outcomes.filter(({ routeId }) => routeId === group.routeId)
      const found = rows.map(({ suppression, notifiedAt }) => suppression?.reason ?? notifiedAt === flush)
      const expected = group.integrations.map(({ reason }) => group.suppressions[0]?.reason ?? reason !== undefined)
      expect(new Set(found), `${alert} at ${flush}: ${summary}`).toEqual(new Set(expected))
    }

    const steps = scenarioSteps(seed).map(({ at, actions }, i, all) => ({
      at,
      actions,
      next: all[i + 1]?.at ?? scenarioEnd,
    }))
    const player = new TimelinePlayer(testbed)
    for (const { next, ...step } of steps) {
      await player.play(step)
      await predictUntil(next)
    }
    expect(predicted.length).toBeGreaterThan(100)
    await testbed.until(scenarioEnd)
    for (const [index, prediction] of predicted.entries()) if (index % 4 === 0) await expectSameInPast(prediction)
  })

function byNextFlush(one: WireGroup, other: WireGroup): number {
  return Date.parse(one.nextFlush) - Date.parse(other.nextFlush)
}

test.each([
  ['11:59:00', /^The alert's state at that time is unknown, because the history is incomplete\.$/],
  ['12:00:10', /^a: waiting: for its group's next notification\.$/],
  ['12:04:00', /^a: silenced since 2026-01-05T12:00:30\.000Z: by timeline: upgrade, until \S+Z; silence \S+\.$/],
  ['12:20:00', /^a \(webhook\): notified at 2026-01-05T12:15:30\.000Z\.$/],
  ['12:40:00', /^a \(webhook\): notified at 2026-01-05T12:15:30\.000Z\.$/],
  [
    '13:30:00',
    /^The alert ended at \S+13:00:00\.000Z\. a \(webhook\): notified as resolved at \S+13:00:30\.000Z: notified at \S+12:15:30/,
  ],
])('the explanation for %s, two hours later', async (time, expected) => {
  const { summary } = await firing
    .at('0s', silence('upgrade', 'alertname="A"', { until: '+12m' }))
    .at('1h', post(resolved('A')))
    .until('2h')
    .explains(`${A}&at=2026-01-05T${time}Z`)
  expect(summary).toMatch(expected)
})

test.each([
  ['now, if its file cannot be read', [], '', 200, 'If it fired: a (webhook): waiting'],
  ['the past, if its file cannot be read', [], '&at=2026-01-05T11:00:00Z', 500, 'the history cannot be read'],
  ['the past, if it is off', ['--history.retention=0'], '&at=2026-01-05T11:00:00Z', 404, 'the history is off'],
])('without the history: %s', async (_, flags, query, status, text) => {
  const search = () => Promise.reject(new Error('written by a newer version'))
  const history = { ...discardedHistory({ path: '', retention: 1, maxSize: 1 }), search }
  await using testbed = await openVirtualTestbed({ config: usual, flags, history })
  const response = await testbed.call({ method: 'GET', path: `/api/tocsin/v1/explain?${A}${query}` })
  expect(response).toMatchObject({ status, body: expect.stringContaining(text) })
})

test('the explanation for an earlier time follows the configuration of that time', async () => {
  const inhibit_rules = [{ name: 'quiet', source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'] }]
  const night = { name: 'night', time_intervals: [{ times: [{ start_time: '12:00', end_time: '13:30' }] }] }
  const muted = { receiver: 'c', matchers: ['alertname="A"'], mute_time_intervals: ['night'] }
  const changing = timeline(config({ inhibit_rules, route: defaultTimings }))
    .at('0s', post(alert('A', lasting), alert('B', lasting)))
    .at('10m', reload(config({ route: { ...defaultTimings, routes: [muted] }, time_intervals: [night] })))
    .at('2h', reload(usual))
    .until('3h')
  const summaryAt = async (time: string): Promise<string> =>
    (await changing.explains(`${A}&at=2026-01-05T${time}Z`)).summary.replace(/\/\S*\//, '')
  expect(await summaryAt('12:09:00')).toMatch(
    /^a: inhibited since \S+: by \{alertname="B"\} via the rule quiet at alertmanager.yml:2\.$/,
  )
  expect(await summaryAt('12:20:00')).toMatch(
    /^c: muted since \S+: by the time interval night until 2026-01-05T13:30:00.000Z\.$/,
  )
  expect(await summaryAt('13:33:00')).toMatch(/^c \(webhook\): notified at /)
})
