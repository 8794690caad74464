// Receivers that are down for an hour, each in another way: what they are sent afterwards, and that others are not
// affected.
// @module-tag bulk

import { expect, test } from 'vitest'
import { timeline } from '../../support/timeline/timeline.ts'
import { type Behaviour, type Step, spanOf } from '../../support/timeline/timeline-case.ts'
import { compareRecordings, describeRequest } from '../../support/timeline/timeline-comparison.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import { alert, at, config, defaultTimings, post, receiver, resolved } from '../../support/timeline/timeline-words.ts'

const minute = 60
const outageTime = { from: 10 * minute, to: 70 * minute }
const lasting = { startsAt: 'now', endsAt: '+60d' }
const grows = (instance: string) => alert('Grows', { ...lasting, labels: { instance } })
const growsAndEnds = (instance: string) => alert('GrowsAndEnds', { ...lasting, labels: { instance } })

/** Each alertname is a group. */
const steps: readonly Step[] = [
  at(0, post(...['Steady', 'Ends', 'Flaps'].map((name) => alert(name, lasting)), grows('1'), growsAndEnds('1'))),
  at(15 * minute, post(...['New', 'NewEnds', 'NewFlaps'].map((name) => alert(name, lasting)))),
  at(20 * minute, post(grows('2'), growsAndEnds('2'), resolved('Flaps'))),
  at(25 * minute, post(resolved('Ends'))),
  at(30 * minute, post(resolved('NewFlaps'))),
  at(40 * minute, post(grows('3'), resolved(growsAndEnds('1')))),
  at(45 * minute, post(alert('Flaps', lasting), alert('NewFlaps', lasting))),
  at(50 * minute, post(resolved('NewEnds'))),
]
const groups = 8

/**
 * What each of them is sent afterwards: the difference to before the outage, without alerts that fired and resolved in
 * it.
 */
const missed = [
  'all alerts resolved: -Ends',
  'first notification: New',
  'first notification: NewFlaps',
  'new alerts added: -GrowsAndEnds@1 GrowsAndEnds@2',
  'new alerts added: Grows@1 Grows@2 Grows@3',
]

/** A receiver that gives no answer may have handled the resolution of Flaps, so it is told that this alert is back. */
const missedBy = (name: string) =>
  name === 'hangs' || name === 'closes' ? [...missed, 'new alerts added: Flaps'].sort() : missed

const outages: Readonly<Record<string, Behaviour>> = {
  closes: { closes: true },
  hangs: { hangs: true },
  fails: { answers: 500 },
  throttles: { answers: 429 },
  'throttles-for-two-minutes': { answers: 429, retryAfter: 120 },
}

const allReceivers = config({
  route: {
    ...defaultTimings,
    group_by: ['alertname'],
    routes: ['healthy', ...Object.keys(outages)].map((name) => ({ receiver: name, continue: true })),
  },
})

test('receivers that were down for an hour are sent the latest state of each group, once; the healthy one is not affected', async () => {
  await using testbed = await openVirtualTestbed({ config: allReceivers })
  const kinds = Object.entries(outages)
  const goDown = at(outageTime.from, ...kinds.map(([name, does]) => receiver(`/${name}`, does)))
  const recover = at(outageTime.to, ...kinds.map(([name]) => receiver(`/${name}`, { answers: 200 })))
  await playTimeline({ steps: [...steps, goDown].toSorted((a, b) => a.at - b.at), until: outageTime.to - 1 }, testbed)
  // One for each group with a change since the outage began.
  expect(await pending(testbed)).toBe(Object.keys(outages).flatMap(missedBy).length)
  const sent = await playTimeline({ steps: [recover], until: 3 * 3600 }, testbed)
  expect(await pending(testbed)).toBe(0)

  const sentTo = (to: string, from: number) =>
    sent.filter((each) => each.to === `/${to}` && each.answer === 200 && each.gaveUpAt === undefined && each.at >= from)
  for (const [name] of kinds) {
    const afterwards = sentTo(name, outageTime.from)
    const lines = afterwards.map((each) => describeRequest(each).slice(name.length + 2))
    expect([name, ...lines.sort()]).toEqual([name, ...missedBy(name)])
    const last = Math.max(...afterwards.map((each) => each.at))
    expect(`${name} ${last <= outageTime.to + 120}`, `at ${spanOf(last)}`).toBe(`${name} true`)
    expect(testbed.received().filter(({ to }) => to === `/${name}`).length).toBeLessThan(groups * 100)
  }

  await using undisturbed = await openVirtualTestbed({ config: allReceivers })
  const expected = await playTimeline({ steps, until: 3 * 3600 }, undisturbed)
  expect(compareRecordings(expected.filter(isHealthy), sent.filter(isHealthy), { seconds: 0 })).toEqual([])
  expect(sent.filter(isHealthy).length).toBeGreaterThan(groups)
})

test('the success of another group ends a back-off', () =>
  timeline(config({ route: { ...defaultTimings, group_by: ['alertname'] } }))
    .at('0s', receiver('/a', { answers: 503 }), post(alert('A', lasting)))
    .at('3m', post(alert('B', lasting)))
    .at('3m29s', receiver('/a', { answers: 200, after: 1 }))
    .until('5m')
    .delivers('3m30s /a first notification: B', '3m31s /a first notification: A'))

const isHealthy = ({ to }: { readonly to: string }): boolean => to === '/healthy'

async function pending(testbed: Awaited<ReturnType<typeof openVirtualTestbed>>): Promise<number> {
  const { body } = await testbed.call({ method: 'GET', path: '/metrics' })
  return Number(/^tocsin_notifications_pending (\d+)$/m.exec(body)?.[1])
}
