// For every alert of many timelines, the explanation has to state the true cause: why its receiver was or was not
// notified.
// @module-tag bulk

import { expect, test } from 'vitest'
import type { SharedTable } from '../../../src/cluster/cluster.ts'
import { openClusterOfOne } from '../../support/cluster/cluster-of-one.ts'
import { type Action, type Step, secondsOf } from '../../support/timeline/timeline-case.ts'
import { type Causes, causesOf } from '../../support/timeline/timeline-causes.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  at,
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  expire,
  post,
  receiver,
  reload,
  resolved,
  restart,
  silence,
  webhook,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

/** Firing alerts. `A db` has the name A and the label team="db". */
function fire(...names: readonly string[]): Action {
  return post(...names.map(firing))
}

function firing(name: string) {
  const [alertname = '', team] = name.split(' ')
  return alert(alertname, { labels: team === undefined ? {} : { team }, startsAt: 'now', endsAt: '+60d' })
}

const resolve = (name: string): Action => post(resolved(firing(name)))

/** The root route, with routes below it. Groups wait for 30 s, and are flushed every 5 minutes. */
const to = (...routes: readonly YamlObject[]): ConfigParts => ({ route: { ...defaultTimings, routes } })
const team = (name: string, more: YamlObject = {}): YamlObject => ({
  receiver: name,
  matchers: [`team="${name}"`],
  ...more,
})

/** Inhibition rules, such as `B>A` for one by which B inhibits A. */
const inhibit = (...rules: readonly (string | YamlObject)[]): ConfigParts => ({
  ...to(),
  inhibit_rules: rules.map((rule) => {
    if (typeof rule !== 'string') return rule
    const [source, target] = rule.split('>')
    return { source_matchers: [`alertname="${source}"`], target_matchers: [`alertname="${target}"`] }
  }),
})

/** Time intervals for a route of the team db. Timelines start on a Monday at noon, in UTC. */
const timed = (route: YamlObject): ConfigParts => ({
  ...to(team('db', route)),
  time_intervals: [
    { name: 'noon', time_intervals: [{ times: [{ start_time: '12:00', end_time: '12:20' }] }] },
    { name: 'monday', time_intervals: [{ weekdays: ['monday'] }] },
    { name: 'weekend', time_intervals: [{ weekdays: ['saturday', 'sunday'] }] },
    { name: 'always', time_intervals: [{}] },
    {
      name: 'berlin',
      time_intervals: [{ times: [{ start_time: '13:00', end_time: '13:30' }], location: 'Europe/Berlin' }],
    },
  ],
})

/** Steps by their time: `{ '0s': fire('A'), '1m': [resolve('A'), fire('B')] }`. */
type Steps = Readonly<Record<string, Action | readonly Action[]>>

function stepsOf(steps: Steps): readonly Step[] {
  return Object.entries(steps).map(([time, actions]) => at(secondsOf(time), ...[actions].flat()))
}

type Row = readonly [name: string, parts: ConfigParts, steps: Steps, until: string, causes: Causes]

const sent = 'notified at 30s. Next: reminder at 4h5m30s'
const first = 'waiting. Next: notification at 30s'
const ended = (time: string, outcome: string): string => `The alert ended at ${time}. a: ${outcome}`
const endComes = 'notified at 30s. Next: resolved notification at 5m30s'
const tooSoon = "not notified: the alert ended before its group's next notification"

const routing: readonly Row[] = [
  ['the root route', to(), { '0s': fire('A') }, '10s', { A: `a: ${first}` }],
  ['a child route', to(team('db')), { '0s': fire('A db', 'B') }, '1m', { 'A db': `db: ${sent}`, B: `a: ${sent}` }],
  ['the first of two', to(team('db'), { receiver: 'all' }), { '0s': fire('A db') }, '1m', { 'A db': `db: ${sent}` }],
  ['the second of two', to(team('db'), { receiver: 'all' }), { '0s': fire('A') }, '1m', { A: `all: ${sent}` }],
  [
    'continue',
    to(team('db', { continue: true }), { receiver: 'all' }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': `db: ${sent}. all: ${sent}` },
  ],
  [
    'a grandchild',
    to({ receiver: 'x', matchers: ['team=~"d.*"'], routes: [team('db')] }),
    { '0s': fire('A db', 'A dns') },
    '1m',
    { 'A db': `db: ${sent}`, 'A dns': `x: ${sent}` },
  ],
  [
    'a negative matcher',
    to({ receiver: 'x', matchers: ['team!="db"'] }),
    { '0s': fire('A db', 'A') },
    '1m',
    { 'A db': `a: ${sent}`, A: `x: ${sent}` },
  ],
  [
    'no integrations',
    { ...to(team('db')), receivers: [{ name: 'db' }] },
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: has no integrations' },
  ],
  [
    'a group of its own',
    to(team('db', { group_by: ['alertname'] })),
    { '0s': fire('A db'), '10s': fire('B db') },
    '35s',
    { 'A db': `db: ${sent}`, 'B db': 'db: waiting. Next: notification at 40s' },
  ],
  [
    'a reload changes the route',
    to(),
    { '0s': fire('A db'), '1m': reload(config(to(team('db')))) },
    '2m',
    { 'A db': 'db: notified at 1m. Next: reminder at 4h6m. a: notified at 30s: no route leads there any more' },
  ],
]

const inhibition: readonly Row[] = [
  [
    'equal labels that both lack',
    inhibit({ source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'], equal: ['region'] }),
    { '0s': fire('A', 'B') },
    '1m',
    { A: 'a: inhibited: by B, because both alerts lack region, which counts as equal', B: `a: ${sent}` },
  ],
  ['a rule', inhibit('B>A'), { '0s': fire('A', 'B') }, '1m', { A: 'a: inhibited: by B', B: `a: ${sent}` }],
  [
    'the name of the rule',
    inhibit({ name: 'quiet', source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'] }),
    { '0s': fire('A', 'B') },
    '1m',
    { A: 'a: inhibited: by B (rule quiet)', B: `a: ${sent}` },
  ],
  [
    'equal labels',
    inhibit({ source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'], equal: ['team'] }),
    { '0s': fire('A db', 'A web', 'B db') },
    '1m',
    {
      'A db': 'a: inhibited: by B',
      'A web': `a: ${sent}. B is firing, but does not inhibit this alert because of its rule's equal: team is "web" here, and "db" there`,
      'B db': `a: ${sent}`,
    },
  ],
  ['no source', inhibit('B>A'), { '0s': fire('A', 'C') }, '1m', { A: `a: ${sent}`, C: `a: ${sent}` }],
  [
    'the source has resolved',
    inhibit('B>A'),
    { '0s': fire('A', 'B'), '1m': resolve('B') },
    '2m',
    {
      A: 'a: waiting. Next: notification at 5m30s',
      B: ended('1m', endComes),
    },
  ],
  [
    'the source comes later',
    inhibit('B>A'),
    { '0s': fire('A'), '1m': fire('B') },
    '6m',
    { A: 'a: inhibited: by B; notified at 30s', B: 'a: notified at 5m30s. Next: reminder at 4h10m30s' },
  ],
  [
    'an inhibited source',
    inhibit('B>A', 'C>B'),
    { '0s': fire('A', 'B', 'C') },
    '1m',
    { A: 'a: inhibited: by B', B: 'a: inhibited: by C', C: `a: ${sent}` },
  ],
  [
    'a silenced source',
    inhibit('B>A'),
    { '0s': [silence('s', 'alertname="B"'), fire('A', 'B')] },
    '1m',
    { A: 'a: inhibited: by B', B: 'a: silenced: by s, until 1h. Next: notification at 1h30s' },
  ],
  [
    'two alerts that would inhibit each other',
    inhibit({ source_matchers: ['alertname=~"A|B"'], target_matchers: ['alertname=~"A|B"'] }),
    { '0s': fire('A', 'B') },
    '1m',
    { A: `a: ${sent}`, B: `a: ${sent}` },
  ],
  [
    'the first of two rules',
    inhibit('C>A', 'B>A'),
    { '0s': fire('A', 'B', 'C') },
    '1m',
    { A: 'a: inhibited: by C', B: `a: ${sent}`, C: `a: ${sent}` },
  ],
]

const silencing: readonly Row[] = [
  [
    'a silence',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A', 'B')] },
    '1m',
    {
      A: 'a: silenced: by s, until 1h. Next: notification at 1h30s',
      B: 'a: notified at 30s. Next: notification at 1h30s',
    },
  ],
  [
    'a regular expression',
    to(),
    { '0s': [silence('s', 'alertname=~"A|B"'), fire('A', 'B')] },
    '1m',
    {
      A: 'a: silenced: by s, until 1h. Next: notification at 1h30s',
      B: 'a: silenced: by s, until 1h. Next: notification at 1h30s',
    },
  ],
  [
    'a silence that has not begun',
    to(),
    { '0s': [silence('s', 'alertname="A"', { from: '+1h', until: '+2h' }), fire('A')] },
    '1m',
    { A: `a: ${sent}` },
  ],
  [
    'a silence that has expired',
    to(),
    { '0s': [silence('s', 'alertname="A"', { until: '+2m' }), fire('A')] },
    '3m',
    { A: 'a: waiting. Next: notification at 5m30s' },
  ],
  [
    'a silence that was expired by hand',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A')], '1m': expire('s') },
    '6m',
    { A: 'a: notified at 5m30s. Next: reminder at 4h10m30s' },
  ],
  [
    'a silence that was extended',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A')], '1m': silence('s', 'alertname="A"', { until: '+5h' }) },
    '6m',
    { A: 'a: silenced: by s, until 5h. Next: notification at 5h30s' },
  ],
  [
    'a silence after the notification',
    to(),
    { '0s': fire('A'), '1m': silence('s', 'alertname="A"') },
    '6m',
    { A: `a: silenced: by s, until 1h1m; ${sent}` },
  ],
  [
    'a silence for another alert',
    to(),
    { '0s': [silence('s', 'alertname="A", team="db"'), fire('A db', 'A web')] },
    '1m',
    {
      'A db': 'a: silenced: by s, until 1h. Next: notification at 1h30s',
      'A web': 'a: notified at 30s. Next: notification at 1h30s',
    },
  ],
  [
    'an inhibited alert that is also silenced',
    inhibit('B>A'),
    { '0s': [silence('s', 'alertname="A"'), fire('A', 'B')] },
    '1m',
    { A: 'a: inhibited: by B', B: `a: ${sent}` },
  ],
  [
    'a silence that survives a restart',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A')], '1m': restart() },
    '6m',
    { A: 'a: silenced: by s, until 1h. Next: notification at 1h30s' },
  ],
]

const muting: readonly Row[] = [
  [
    'a time range',
    timed({ mute_time_intervals: ['noon'] }),
    { '0s': fire('A db', 'B') },
    '1m',
    { 'A db': 'db: muted: by the time interval noon until 20m. Next: notification at 20m30s', B: `a: ${sent}` },
  ],
  [
    'a time range that has passed',
    timed({ mute_time_intervals: ['noon'] }),
    { '0s': fire('A db') },
    '21m',
    { 'A db': 'db: notified at 20m30s. Next: reminder at 4h25m30s' },
  ],
  [
    'a weekday',
    timed({ mute_time_intervals: ['monday'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: muted: by the time interval monday until 12h. Next: notification at 12h30s' },
  ],
  [
    'another weekday',
    timed({ mute_time_intervals: ['weekend'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': `db: ${sent}` },
  ],
  [
    'without an end',
    timed({ mute_time_intervals: ['always'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: muted: by the time interval always' },
  ],
  [
    'two intervals',
    timed({ mute_time_intervals: ['noon', 'monday'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: muted: by the time interval noon, monday until 12h. Next: notification at 12h30s' },
  ],
  [
    'in another time zone',
    timed({ mute_time_intervals: ['berlin'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: muted: by the time interval berlin until 30m. Next: notification at 30m30s' },
  ],
  [
    'outside of the active intervals',
    timed({ active_time_intervals: ['weekend'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: muted: outside the active time intervals weekend until 4d12h. Next: notification at 4d12h30s' },
  ],
  [
    'inside an active interval',
    timed({ active_time_intervals: ['noon'] }),
    { '0s': fire('A db') },
    '1m',
    { 'A db': 'db: notified at 30s. Next: reminder at 1d30s' },
  ],
  [
    'a muted route, and an alert that is also silenced',
    timed({ mute_time_intervals: ['noon'] }),
    { '0s': [silence('s', 'alertname="A"'), fire('A db')] },
    '1m',
    { 'A db': 'db: muted: by the time interval noon until 20m. Next: notification at 1h30s' },
  ],
]

const repeating: readonly Row[] = [
  [
    'an alert that fires again',
    to(),
    { '0s': fire('A'), '1m': resolve('A'), '10m': fire('A') },
    '10m10s',
    { A: 'a: waiting. Next: notification at 10m30s' },
  ],
  ['nothing new', to(), { '0s': fire('A') }, '1h', { A: `a: ${sent}` }],
  ['the repetition', to(), { '0s': fire('A') }, '4h6m', { A: 'a: notified at 4h5m30s. Next: reminder at 8h10m30s' }],
  ['the repetition is due', to(), { '0s': fire('A') }, '4h1m', { A: `a: ${sent}` }],
  [
    'a new alert in the group',
    to(),
    { '0s': fire('A'), '1m': fire('B') },
    '2m',
    { A: 'a: notified at 30s. Next: notification at 5m30s', B: 'a: waiting. Next: notification at 5m30s' },
  ],
  [
    'the others have resolved',
    to(),
    { '0s': fire('A', 'B'), '1m': resolve('B') },
    '2m',
    {
      A: 'a: notified at 30s. Next: notification at 5m30s',
      B: 'The alert ended at 1m. a: notified at 30s. Next: resolved notification at 5m30s',
    },
  ],
  ['all have resolved', to(), { '0s': fire('A'), '1m': resolve('A') }, '2m', { A: ended('1m', endComes) }],
  [
    'resolved before the first flush',
    to(),
    { '0s': fire('A'), '10s': resolve('A') },
    '20s',
    { A: ended('10s', tooSoon) },
  ],
  [
    'without send_resolved',
    { ...to(), receivers: [webhook('a', { send_resolved: false })] },
    { '0s': fire('A'), '1m': resolve('A') },
    '2m',
    { A: ended('1m', 'notified at 30s: no resolved notification is sent, because send_resolved is false') },
  ],
  [
    'an alert that came and went between two flushes',
    { ...to(), receivers: [webhook('a', { send_resolved: false })] },
    { '0s': fire('A'), '1m': fire('B'), '2m': resolve('B') },
    '6m',
    { A: `a: ${sent}`, B: ended('2m', tooSoon) },
  ],
  [
    'an alert that was silenced, and has long left the store',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A')], '2m': resolve('A') },
    '2h',
    { A: 'The alert ended at 2m. a: silenced since 30s: by s, until 1h' },
  ],
  [
    'an alert that has expired',
    to(),
    { '0s': post(alert('A', { startsAt: 'now', endsAt: '+2m' })) },
    '3m',
    { A: ended('2m', endComes) },
  ],
  ['after a restart', to(), { '0s': fire('A'), '1m': restart() }, '2m', { A: `a: ${sent}` }],
  [
    'a route with its own intervals',
    to(team('db', { group_wait: '1m', group_interval: '10m', repeat_interval: '30m' })),
    { '0s': fire('A db') },
    '2m',
    { 'A db': 'db: notified at 1m. Next: reminder at 41m' },
  ],
]

const down = (does: Parameters<typeof receiver>[1], path = '/a'): Action => receiver(path, does)

const failing: readonly Row[] = [
  [
    'too many requests',
    to(),
    { '0s': [down({ answers: 429 }), fire('A')] },
    '31s',
    { A: 'a: attempt failed at 30.5s: unexpected status code 429. Next: attempt at 31.3s' },
  ],
  [
    'one of two integrations',
    { ...to(), receivers: [webhook('a', {}, { path: '/other' })] },
    { '0s': [down({ answers: 400 }, '/other'), fire('A')] },
    '1m',
    {
      A: `a: ${sent}. a (webhook 2): attempt failed at 30s: unexpected status code 400. Next: attempt at 5m30s. The notification that a (webhook 2) did not accept is kept as dead letter`,
    },
  ],
  [
    'a refusal, and a reload that repairs the receiver',
    { ...to(), receivers: [webhook('a', { path: '/wrong' })] },
    { '0s': [down({ answers: 400 }, '/wrong'), fire('A')], '1m': reload(config(to())) },
    '2m',
    { A: 'a: notified at 1m. Next: reminder at 4h5m30s' },
  ],
  [
    'a server error, which is retried',
    to(),
    { '0s': [down({ answers: 503 }), fire('A')] },
    '31s',
    { A: 'a: attempt failed at 30.5s: unexpected status code 503. Next: attempt at 31.3s' },
  ],
  [
    'a refusal, which is not retried before the next flush',
    to(),
    { '0s': [down({ answers: 400 }), fire('A')] },
    '1m',
    {
      A: 'a: attempt failed at 30s: unexpected status code 400. Next: attempt at 5m30s. The notification that a did not accept is kept as dead letter',
    },
  ],
  [
    'a closed connection',
    to(),
    { '0s': [down({ closes: true }), fire('A')] },
    '31s',
    { A: 'a: attempt failed at 30.5s: Post "<redacted>": EOF. Next: attempt at 31.3s' },
  ],
  [
    'a receiver that asks to wait',
    { ...to(), receivers: [webhook('a')] },
    { '0s': [down({ answers: 503, retryAfter: 120 }), fire('A')] },
    '1m',
    { A: 'a: attempt failed at 30s: unexpected status code 503. Next: attempt at 1m30s' },
  ],
  [
    'a receiver that has recovered',
    to(),
    { '0s': [down({ answers: 503, times: 2 }), fire('A')] },
    '1m',
    { A: 'a: notified at 31.3s. Next: reminder at 4h5m30s' },
  ],
  [
    'one of two receivers',
    to(team('db', { continue: true }), { receiver: 'all' }),
    { '0s': [down({ answers: 400 }, '/db'), fire('A db')] },
    '1m',
    {
      'A db': `db: attempt failed at 30s: unexpected status code 400. Next: attempt at 5m30s. all: ${sent}. The notification that db did not accept is kept as dead letter`,
    },
  ],
  [
    'a receiver that is down, and a silence',
    to(),
    { '0s': [down({ answers: 503 }), fire('A')], '1m': silence('s', 'alertname="A"') },
    '6m',
    { A: 'a: silenced: by s, until 1h1m. Next: notification at 1h5m30s' },
  ],
  ['a receiver that hangs', to(), { '0s': [down({ hangs: true }), fire('A')] }, '1m', { A: 'a: no answer since 30s' }],
]

test.each([
  ...routing.map((row) => ['route', ...row] as const),
  ...inhibition.map((row) => ['inhibition', ...row] as const),
  ...silencing.map((row) => ['silence', ...row] as const),
  ...muting.map((row) => ['interval', ...row] as const),
  ...repeating.map((row) => ['repetition', ...row] as const),
  ...failing.map((row) => ['failure', ...row] as const),
])('%s: %s', async (_topic, _name, parts, stepsByTime, until, causes) => {
  const steps = stepsOf(stepsByTime)
  await using testbed = await openVirtualTestbed({ config: config(parts), hasHistory: true })
  await playTimeline({ steps, until: secondsOf(until) }, testbed)
  expect(await causesOf(testbed, steps)).toEqual(causes)
  await testbed.until(secondsOf(until) + 60)
  const earlier = await causesOf(testbed, steps, secondsOf(until))
  for (const [name, cause] of Object.entries(causes)) {
    // The history has what the last flush has found, which may be older than the present.
    for (const [, receiver, time] of cause.matchAll(/(\w+): notified at ([\w.]*\w)/g))
      expect(earlier[name]).toContain(`${receiver}: notified at ${time}`)
    const [, reason, by] = /: (silenced|inhibited|muted): (.*?)(?:; |\. |$)/.exec(cause) ?? []
    if (reason !== undefined)
      expect(earlier[name]).toMatch(new RegExp(`${reason} since \\w+: ${by?.replace(/[()]/g, '.')}`))
    for (const [part] of cause.matchAll(/unexpected status code \d+|EOF|has no integrations|no answer since \w+/g))
      expect(earlier[name]).toContain(part)
  }
})

const withFallback = { ...to(), receivers: [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')] }

test.each<readonly [name: string, parts: ConfigParts, steps: Steps, now: string, at: string, cause: string]>([
  [
    'an alert that Prometheus has to send again, in ten minutes',
    to(),
    { '0s': post(alert('A', { startsAt: 'now', endsAt: '+4m' })) },
    '1m',
    '11m',
    'If it keeps firing, and nothing else changes: a: notified at 30s. Next: reminder at 4h5m30s',
  ],
  [
    'after two repetitions',
    to(),
    { '0s': fire('A') },
    '1m',
    '9h',
    'If it keeps firing, and nothing else changes: a: notified at 8h10m30s. Next: reminder at 12h15m30s',
  ],
  [
    'in an attempt that is still open',
    to(),
    { '0s': [down({ hangs: true }), fire('A')] },
    '35s',
    '32s',
    'a: no answer since 30s',
  ],
  [
    'in an attempt, after a reload',
    to(),
    { '0s': [down({ hangs: true }), fire('A')], '1m': reload(config(to())) },
    '1h',
    '2m',
    'a: no answer since 30s',
  ],
  [
    'ended long before a crash',
    to(),
    { '0s': fire('A'), '10s': resolve('A'), '10m': crash() },
    '1h',
    '20m',
    ended('10s', tooSoon),
  ],
  [
    'after the end of a silence',
    to(),
    { '0s': [silence('s', 'alertname="A"', { until: '+30m' }), fire('A')] },
    '29s',
    '1h',
    'If it keeps firing, and nothing else changes: a: notified at 30m30s. Next: reminder at 4h35m30s',
  ],
  [
    'in an hour, while the source of an inhibition has to be sent again',
    inhibit('B>A'),
    { '0s': [fire('A'), post(alert('B', { startsAt: 'now', endsAt: '+4m' }))] },
    '1m',
    '1h',
    'If it keeps firing, and nothing else changes: a: inhibited: by B',
  ],
  [
    'in an hour, while the receiver is down',
    to(),
    { '0s': [down({ answers: 503 }), fire('A')] },
    '1m',
    '1h',
    'If it keeps firing, and nothing else changes: a: not known: it depends on when the receiver answers; the last attempt failed: unexpected status code 503',
  ],
  [
    'while the receiver hung',
    to(),
    { '0s': [down({ hangs: true }), fire('A')] },
    '1h',
    '35s',
    'a: no answer since 30s',
  ],
  [
    'paged, and then routed to a receiver without integrations',
    to(),
    { '0s': fire('A db'), '1m': reload(config({ ...to(team('db')), receivers: [{ name: 'db' }] })) },
    '10m',
    '10m',
    'db: has no integrations. a: notified at 30s: no route leads there any more',
  ],
  [
    'while the server was down',
    to(),
    { '0s': fire('A'), '10s': restart() },
    '20m',
    '10s50ms',
    'The server was not running from 10s to 10.1s',
  ],
  [
    'between the last sign of life and the start after a crash',
    to(),
    { '0s': fire('A'), '10m': crash() },
    '20m',
    '9m',
    "The alert's state at that time is unknown, because the history is incomplete. The server stopped without a clean shutdown, and started again at 10m. Its history is complete only until 5m30s. a: notified at 30s",
  ],
  [
    'an alert that had joined a group that was flushed',
    to(),
    { '0s': fire('B'), '1m': fire('A') },
    '1h',
    '2m',
    "a: waiting: for its group's next notification",
  ],
  ['resolved before group_wait', to(), { '0s': fire('A'), '10s': resolve('A') }, '1h', '10m', ended('10s', tooSoon)],
  [
    'ended during an outage',
    to(),
    { '0s': [down({ answers: 503 }), fire('A')], '1m': resolve('A') },
    '1h',
    '10m',
    ended('1m', 'not notified: the alert ended before an attempt succeeded; unexpected status code 503'),
  ],
  [
    'arrived after its end',
    to(),
    { '0s': post(alert('A', { startsAt: '-10m', endsAt: '-5m' })) },
    '1m',
    '1m',
    ended('0s', 'not notified: the alert had ended when it arrived'),
  ],
  [
    'left out of a message',
    { ...to(), receivers: [webhook('a', { max_alerts: 1 })] },
    { '0s': fire('A', '0') },
    '10m',
    '5m',
    'a: not notified: the message had no room for it, because of max_alerts or a size limit',
  ],
  [
    'inhibited before a reload and a kill',
    { ...to(), inhibit_rules: [{ source_matchers: ['alertname="B"'], target_matchers: ['alertname="A"'] }] },
    { '0s': fire('A', 'B'), '5m28s': reload(config(to())), '5m33s': crash() },
    '10m',
    '5m27s',
    'a: inhibited since 30s: by B',
  ],
  [
    'an end without send_resolved',
    { ...to(), receivers: [webhook('a', { send_resolved: false })] },
    { '0s': fire('A', 'B'), '1m': resolve('A') },
    '1h',
    '10m',
    ended('1m', 'notified at 30s: no resolved notification is sent, because send_resolved is false'),
  ],
  [
    'a silence that was extended later',
    to(),
    { '0s': [silence('s', 'alertname="A"'), fire('A')], '20m': silence('s', 'alertname="A"', { until: '+5h' }) },
    '30m',
    '10m',
    'a: silenced since 30s: by s, until 1h',
  ],
])('at another time: %s', async (_, parts, stepsByTime, now, time, cause) => {
  const steps = stepsOf(stepsByTime)
  await using testbed = await openVirtualTestbed({ config: config(parts), hasHistory: true })
  await playTimeline({ steps, until: secondsOf(now) }, testbed)
  const causes = await causesOf(testbed, steps, secondsOf(time))
  expect(causes.A ?? causes['A db']).toBe(cause)
})

test('a fallback that was notified before a restart is not still to come', async () => {
  const steps = stepsOf({ '0s': [down({ answers: 503 }), fire('A')], '3m': restart() })
  await using testbed = await openVirtualTestbed({ config: config(withFallback), hasHistory: true })
  await playTimeline({ steps, until: secondsOf('3m5s') }, testbed)
  expect((await causesOf(testbed, steps)).A).toMatch(/a: attempt failed at .*\. b, fallback for a: notified at 1m30s$/)
})

test('each failed attempt counts once', async () => {
  await using testbed = await openVirtualTestbed({ config: config(to()), hasHistory: true })
  await playTimeline({ steps: [at(0, down({ answers: 503 }), fire('A'))], until: secondsOf('20m') }, testbed)
  const { body } = await testbed.call({ method: 'GET', path: '/api/tocsin/v1/history/summary' })
  expect(JSON.parse(body).integrations).toMatchObject([{ failedAttempts: testbed.received().length }])
})

test('the many failures of one integration do not hide that another one was notified', async () => {
  const parts = { ...to(), receivers: [webhook('a', {}, { path: '/other' })] }
  await using testbed = await openVirtualTestbed({ config: config(parts), hasHistory: true })
  const steps = [at(0, down({ answers: 400 }, '/other'), fire('A'))]
  await playTimeline({ steps, until: secondsOf('11h') }, testbed)
  const { A } = await causesOf(testbed, steps, secondsOf('10h'))
  expect(A).toContain('a: notified at 8h10m30s')
  expect(A).toContain('a (webhook 2): attempt failed at 9h55m30s: unexpected status code 400')
})

test('replica: another instance of the cluster has notified', async () => {
  const open = async (tables: SharedTable[], name: string) =>
    openVirtualTestbed({
      config: config(to()),
      hasHistory: true,
      flags: [`--cluster.peer-name=${name}`],
      openCluster: async (options) => {
        tables.push(...options.tables)
        return openClusterOfOne(options)
      },
    })
  const theirs: SharedTable[] = []
  const ours: SharedTable[] = []
  await using other = await open(theirs, 'first')
  await using testbed = await open(ours, 'second')
  const steps = [at(0, fire('A'))]
  await playTimeline({ steps, until: 31 }, other)
  await playTimeline({ steps, until: 29 }, testbed)
  const [sentLog, log] = [theirs, ours].map((tables) => tables.find(({ kind }) => kind === 'notification log'))
  for (const key of sentLog?.keys() ?? []) await log?.merge(sentLog?.find(key)?.bytes ?? new Uint8Array())
  await testbed.until(60)
  expect(testbed.received()).toEqual([])
  expect(await causesOf(testbed, steps)).toEqual({
    A: 'a: notified at 30s: sent by replica first. Next: reminder at 4h30s',
  })
  await testbed.until(120)
  expect(await causesOf(testbed, steps, 60)).toEqual({
    A: 'a: notified at 30s: sent by replica first',
  })
})

test('replica: it is the turn of another instance of the cluster, which does not notify', async () => {
  await using testbed = await openVirtualTestbed({
    config: config(to()),
    hasHistory: true,
    openCluster: async (options) => {
      const { clock } = options
      const cluster = await openClusterOfOne(options)
      const take = () => new Promise<boolean>((resolve) => clock.at(clock.now() + 15_000, () => resolve(true)))
      return { ...cluster, turns: { ...cluster.turns, take, awaited: () => 'first' } }
    },
  })
  const steps = [at(0, fire('A'))]
  await playTimeline({ steps, until: 40 }, testbed)
  expect(await causesOf(testbed, steps)).toEqual({
    A: 'a: waiting. Next: replica first will send the notification; if it does not, this replica will',
  })
  await testbed.until(120)
  expect(testbed.received()).toHaveLength(1)
  expect(await causesOf(testbed, steps, 60)).toEqual({
    A: 'a: notified at 45s',
  })
})
