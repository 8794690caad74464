// The time of a group's next notification, compared with when its receiver is then notified.

import { expect, test } from 'vitest'
import type { WireGroups } from '../../../src/api/tocsin/schema.ts'
import { TimelinePlayer } from '../../support/timeline/timeline-player.ts'
import { recordingOf } from '../../support/timeline/timeline-recording.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  at,
  config,
  defaultTimings,
  post,
  receiver,
  resolved,
  restart,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const lasting = { startsAt: 'now', endsAt: '+60d' }
const A = alert('A', lasting)
const B = alert('B', lasting)
const usual = config({
  route: defaultTimings,
  inhibit_rules: [{ source_matchers: ['alertname="Cause"'], target_matchers: ['alertname="B"'] }],
})
const firstFlush = 30
const secondFlush = 330
const repeat = 4 * 3600 + 330

async function playUntil(end: number, steps: readonly ReturnType<typeof at>[]) {
  const testbed = await openVirtualTestbed({ config: usual })
  const player = new TimelinePlayer(testbed)
  for (const step of steps) await player.play(step)
  await testbed.until(end)
  return testbed
}

/** In seconds of the timeline. */
async function predicted(testbed: Awaited<ReturnType<typeof playUntil>>): Promise<number | undefined> {
  const { groups }: WireGroups = JSON.parse((await testbed.call({ method: 'GET', path: '/api/tocsin/v1/groups' })).body)
  expect(groups).toHaveLength(1)
  const next = groups[0]?.nextNotification
  return next === undefined ? undefined : (Date.parse(next) - testbed.start) / 1000
}

test.each([
  ['the first one', 10, [at(0, post(A))], firstFlush],
  ['the repeat, if nothing has changed', 60, [at(0, post(A))], repeat],
  ['the next flush, after a new alert', 60, [at(0, post(A)), at(50, post(B))], secondFlush],
  ['the next flush, after an alert has resolved', 60, [at(0, post(A, B)), at(50, post(resolved('B')))], secondFlush],
  [
    'the repeat, if the new alert is silenced',
    60,
    [at(0, post(A), silence('s', 'alertname="B"', { until: '+1d' })), at(50, post(B))],
    repeat,
  ],
  ['the flush after a silence expires', 60, [at(0, post(A, B), silence('s', 'alertname="B"'))], 3630],
  [
    'the repeat after the silence, if all alerts are silenced',
    60,
    [at(0, post(A)), at(50, silence('s', 'alertname="A"', { until: '+5h' }))],
    5 * 3600 + 30,
  ],
])('the next notification is %s', async (_, now, steps, expected) => {
  await using testbed = await playUntil(now, steps)
  expect(await predicted(testbed)).toBe(expected)
  const before = testbed.received().length
  await testbed.until(expected + 1)
  expect(recordingOf(testbed.received().slice(before), testbed.start)[0]?.at).toBe(expected)
})

test('alerts whose client keeps moving their end go on firing and inhibiting', async () => {
  await using testbed = await playUntil(60, [at(0, post(alert('Cause', { ...lasting, endsAt: '+4m' }), B))])
  expect(await predicted(testbed)).toBe(repeat)
})

test('a retry comes before the next flush', async () => {
  await using testbed = await playUntil(40, [at(0, receiver('/a', { answers: 503 }), post(A))])
  expect(await predicted(testbed)).toBeLessThan(60)
})

test('acknowledged alerts have no next notification', async () => {
  await using testbed = await playUntil(60, [at(0, post(A))])
  const { alerts }: WireGroups = JSON.parse((await testbed.call({ method: 'GET', path: '/api/tocsin/v1/groups' })).body)
  const body = { fingerprints: alerts.map(({ fingerprint }) => fingerprint), createdBy: 'ana' }
  await testbed.call({ method: 'POST', path: '/api/tocsin/v1/acknowledgements', body })
  expect(await predicted(testbed)).toBeUndefined()
})

test('a held alert is announced for the end of the window', async () => {
  const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '1h' } }]
  await using testbed = await openVirtualTestbed({ config: config({ route: defaultTimings, receivers }) })
  const player = new TimelinePlayer(testbed)
  for (const step of [at(0, post(A)), at(50, post(B))]) await player.play(step)
  await testbed.until(400)
  expect(await predicted(testbed)).toBe(3600)
})

test.each([
  ['a new group', [at(0, post(A))], 600],
  // The restart takes 0.1 s, and the delay begins again.
  ['a group whose timer is from before a restart', [at(0, post(A)), at(50, restart())], 650.1],
])('nothing is announced for the time of the start delay: %s', async (_, steps, expected) => {
  await using testbed = await openVirtualTestbed({ config: usual, flags: ['--dispatch.start-delay=10m'] })
  const player = new TimelinePlayer(testbed)
  for (const step of steps) await player.play(step)
  await testbed.until(60)
  expect(await predicted(testbed)).toBe(expected)
  await testbed.until(expected + 1)
  expect(recordingOf(testbed.received(), testbed.start)[0]?.at).toBe(expected)
})
