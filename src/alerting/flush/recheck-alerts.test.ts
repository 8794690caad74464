import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { alertsOf, namesOf } from '../../../test/support/named-alerts.ts'
import { type ConfigParts, webhook } from '../../../test/support/timeline/timeline-words.ts'
import { at, noon } from '../../../test/support/times-of-day.ts'
import { directPath } from '../../model/delivery-path.ts'
import { withMarks } from '../../model/marks.ts'
import type { Notification } from '../../model/notification.ts'
import { zeroTimestamp } from '../../model/time/instant.ts'
import type { RecheckScope } from '../delivery/current-state.ts'
import { alertsInGroupOf, recheckAlerts } from './recheck-alerts.ts'

/** What has happened since a message began to wait with a copy of the firing alert A. */
interface Since {
  readonly parts?: ConfigParts
  readonly post?: string
  readonly isSilenced?: true
  readonly until?: string
}

const lead = { route: { escalate: [{ after: '10m', receiver: 'lead' }] }, receivers: [webhook('lead')] }
const toLead = { receiver: 'lead', from: 'a' }
const sendsWhenMuted = { route: { notify_resolved_when_muted: true } }
/** Two routes to the receiver `a`, of which the first is muted. */
const twoRoutes = {
  route: { routes: [{ matchers: ['alertname="A"'], mute_time_intervals: ['always'], continue: true }, {}] },
  time_intervals: [{ name: 'always', time_intervals: [{}] }],
}

test.each<[string, Since, Partial<RecheckScope>, string]>([
  ['an alert that still fires passes', {}, {}, 'A passes'],
  ['an alert that has resolved passes as resolved', { post: '-A' }, {}, '-A passes'],
  ['a silenced alert is suppressed', { isSilenced: true }, {}, 'A suppressed'],
  ['an alert without a route to the receiver is rerouted', {}, { receiver: 'former' }, 'A rerouted, lacks a route'],
  ['a resolution passes even without a route to the receiver', { post: '-A' }, { receiver: 'former' }, '-A passes'],
  [
    'a silenced resolution without a route to the receiver is suppressed',
    { post: '-A', isSilenced: true },
    { receiver: 'former' },
    '-A suppressed',
  ],
  ['an alert passes if any of its routes lets it', { parts: twoRoutes }, {}, 'A passes'],
  [
    "only the route of an alert's group counts while that group exists",
    { parts: twoRoutes },
    { groupKey: '{}/{alertname="A"}:{}' },
    'A suppressed',
  ],
  ['all routes of an alert count once its group is gone', { parts: twoRoutes }, { groupKey: '{}:{}' }, 'A passes'],
  ['an alert that has not reached a step is rerouted at that step', { parts: lead, until: '5m' }, toLead, 'A rerouted'],
  ['an alert that has reached a step passes at that step', { parts: lead, until: '11m' }, toLead, 'A passes'],
  ['a resolution passes at a step', { parts: lead, post: '-A' }, toLead, '-A passes'],
])('%s', async (_, { parts, post = '', isSilenced, until = '0s' }, scope, expected) => {
  const bench = await FlushBench.start(parts)
  await bench.post('A')
  await bench.until(until)
  await bench.post(post)
  if (isSilenced) await bench.silence('A')
  expect(recheck(bench, 'A', scope)).toEqual([expected])
})

function recheck({ context }: FlushBench, copies: string, scope: Partial<RecheckScope> = {}): readonly string[] {
  return recheckAlerts(alertsOf(copies), () => ({ receiver: 'a', ...scope }), context).map(
    ({ alert, verdict, lacksRoute }) => `${namesOf([alert])} ${verdict}${lacksRoute ? ', lacks a route' : ''}`,
  )
}

test("without a group's key, a route counts whether or not its group is still open", async () => {
  const routes = [{ mute_time_intervals: ['always'], continue: true }, { group_wait: '10m' }]
  const bench = await FlushBench.start({ ...twoRoutes, route: { routes } })
  await bench.post('A')
  await bench.post('-A')
  await bench.until('1m')
  expect(bench.coordinator.current.dispatcher.groupsOf(bench.stored('A').labels)).toHaveLength(1)
  expect(recheck(bench, 'A')).toEqual(['-A passes'])
})

test('a silenced resolution waits for the other silenced alerts, except in a digest', async () => {
  const bench = await FlushBench.start(sendsWhenMuted)
  await bench.post('-A B')
  await bench.silence('A|B')
  expect(recheck(bench, 'A B')).toEqual(['-A suppressed', 'B suppressed'])
  expect(recheck(bench, 'A B', { isInDigest: true })).toEqual(['-A passes', 'B suppressed'])
})

test('an alert that the store has forgotten has resolved, and keeps its end if it had one', async () => {
  const bench = await FlushBench.start()
  await bench.until('10m')
  const rechecked = recheckAlerts(alertsOf('A -B'), () => ({ receiver: 'a' }), bench.context)
  expect(rechecked.map(({ alert }) => alert.endsAt.at)).toEqual([at('12:09:59'), noon])
})

test('the current version of a firing alert has no end, and has the marks of the copy', async () => {
  const bench = await FlushBench.start()
  await bench.post('A', { generatorURL: 'http://prometheus.test' })
  const copies = alertsOf('A').map((alert) => withMarks(alert, { fallbackFor: 'a' }))
  expect(recheckAlerts(copies, () => ({ receiver: 'a' }), bench.context)).toMatchObject([
    { alert: { generatorURL: 'http://prometheus.test', endsAt: zeroTimestamp, marks: { fallbackFor: 'a' } } },
  ])
})

const path = directPath('{}:{}')

test.each<[string, Partial<Notification>, string]>([
  ['a waiting message finds the alerts that its group has now', {}, 'A B'],
  [
    'a waiting message for a step finds the alerts that its group has now',
    { receiver: 'lead', path: { ...path, step: { from: 'a', id: 'lead' } } },
    'A B',
  ],
  [
    'a waiting message for a fallback finds the alerts that its group has now',
    { receiver: 'b', path: { ...path, fallbacks: [{ failed: 'a' }] } },
    'A B',
  ],
  ['a waiting message finds no alerts in a group with another receiver', { receiver: 'former' }, ''],
  ['a waiting message finds no alerts in a group with another key', { path: directPath('{}:{team="db"}') }, ''],
  ['a digest has no group', { path: { ...path, kind: 'digest' } }, ''],
  ['a message without alerts has no group', { alerts: [] }, ''],
])('%s', async (_, fields, names) => {
  const bench = await FlushBench.start()
  await bench.post('A')
  const waiting = { ...bench.snapshot(), ...fields }
  await bench.post('B')
  expect(namesOf(alertsInGroupOf(waiting, bench.context.generation.dispatcher))).toBe(names)
})
