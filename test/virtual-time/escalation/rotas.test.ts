// Timelines of rotas. `a`, `b` and `c` take turns for an hour each, and `a` is on call from noon, when the timelines
// begin.
// @module-tag bulk

import { describe, expect, onTestFinished, test } from 'vitest'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { ack, escalateNow, fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import type { Action } from '../../support/timeline/timeline-case.ts'
import {
  alert,
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  restart,
  silence,
  webhook,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const rota = (members = 'abc', every = '1h'): YamlObject => ({
  name: 'primary',
  rota: { rotations: [{ from: '2026-01-05 12:00', every, receivers: [...members] }] },
})
const escalate = [
  { after: '10m', receiver: 'secondary' },
  { after: '25m', receiver: 'lead' },
]

/** A receiver in `receivers` replaces the usual one with its name. */
function team(route: YamlObject = {}, { receivers = [], ...rest }: ConfigParts = {}): string {
  const usual = [
    rota(),
    { name: 'secondary', rota: { next_in: 'primary' } },
    ...['a', 'b', 'c', 'lead'].map((name) => webhook(name)),
  ]
  const byName = new Map([...usual, ...receivers].map((each) => [each.name, each]))
  return config({
    route: { ...defaultTimings, receiver: 'primary', ...route },
    receivers: [...byName.values()],
    ...rest,
  })
}

const clock = (time: string) => `2026-01-05T${time}:00Z`
const override = (receiver: string, by: string, until: string): Action => ({
  call: {
    method: 'POST',
    path: '/api/tocsin/v1/overrides',
    body: { receiver, by, endsAt: clock(until), createdBy: by },
  },
})
const end = (...names: string[]) => post(...names.map((name) => resolved(name)))
const sent = (yaml: string, steps: Steps, until = '1h30m') => timelineOf(yaml, steps).until(until).accepted()
const firing = (at: string, to: string, alerts = 'A') => `${at} /${to} first notification: ${alerts}`
const closed = (at: string, to: string, alerts = '-A') => `${at} /${to} all alerts resolved: ${alerts}`

describe('at a handover', () => {
  test.each<[string, Steps]>([
    ['the new members are sent what fires, and the timer runs on', {}],
    [
      'the new members are sent what fires, and the timer runs on, even after a kill',
      { '59m': crash(), '59m10s': fire('A') },
    ],
  ])('%s', async (_, more) => {
    const resent = { '59m10s': post(alert('A', { startsAt: 'now-23m10s', endsAt: '+60d' })) }
    const steps = { '36m': fire('A'), '1h10m': end('A'), ...more, ...('59m' in more && resent) }
    expect((await sent(team({ escalate }), steps)).toSorted()).toEqual(
      [
        firing('36m30s', 'a'),
        firing('46m30s', 'b'),
        firing('1h', 'b'),
        firing('1h', 'c'),
        firing('1h1m30s', 'lead'),
        ...['a', 'b', 'b', 'c', 'lead'].map((to) => closed('1h11m30s', to)),
      ].toSorted(),
    )
  })

  test('the new member is sent an acknowledged alert, but the new member of a step is not', async () => {
    expect(await sent(team({ escalate }), { '36m': fire('A'), '50m': ack('A') })).toEqual([
      firing('36m30s', 'a'),
      firing('46m30s', 'b'),
      firing('1h', 'b'),
    ])
  })

  test('a new group keeps its group_wait', async () => {
    expect(await sent(team(), { '59m50s': fire('A') })).toEqual([firing('1h20s', 'b')])
  })

  test('a silenced alert is not sent', async () => {
    expect(await sent(team(), { '50m': fire('A'), '55m': silence('s', 'alertname="A"') })).toEqual([
      firing('50m30s', 'a'),
    ])
  })

  test('the retries to the former member end', async () => {
    const outage = { '0s': receiver('/a', { answers: 503 }), '1h1m': receiver('/a', { answers: 200 }) }
    expect(await sent(team(), { ...outage, '58m': fire('A') })).toEqual([firing('1h', 'b')])
  })

  test('that was missed during a stop, the new member is sent what fires after the start', async () => {
    const lines = await sent(team({ group_interval: '30m' }), { '50m': fire('A'), '59m': restart(), '1h2m': crash() })
    expect(lines.map((line) => line.split(' ')[1])).toEqual(['/a', '/b'])
  })
})

describe('a former member', () => {
  test('gets no repeats, no new alerts, and only the last resolution', async () => {
    const steps = { '50m': fire('A', 'B'), '1h2m': fire('C'), '1h12m': end('A'), '1h22m': end('B'), '1h32m': end('C') }
    const lines = await sent(team({ repeat_interval: '15m' }), steps, '1h50m')
    expect(lines.filter((line) => line.includes('/a'))).toEqual([
      firing('50m30s', 'a', 'A B'),
      closed('1h25m30s', 'a', '-A -B'),
    ])
  })

  test('who comes back is sent what still fires', async () => {
    expect(await sent(team({}, { receivers: [rota('ab')] }), { '50m': fire('A') }, '2h10m')).toEqual([
      firing('50m30s', 'a'),
      firing('1h', 'b'),
      '2h /a shift began: A',
    ])
  })

  test('who has left the rota gets the resolution', async () => {
    const without = team({}, { receivers: [rota('cb')] })
    expect(await sent(team(), { '1m': fire('A'), '10m': reload(without), '15m': crash(), '20m': end('A') })).toEqual([
      firing('1m30s', 'a'),
      firing('10m', 'c'),
      closed('21m30s', 'a'),
      closed('21m30s', 'c'),
    ])
  })
})

describe('an override', () => {
  test('moves the pages at once, and back at its end', async () => {
    expect(await sent(team(), { '1m': fire('A'), '10m': override('a', 'c', '12:30'), '40m': end('A') })).toEqual([
      firing('1m30s', 'a'),
      firing('10m', 'c'),
      '30m /a shift began: A',
      closed('41m30s', 'a'),
      closed('41m30s', 'c'),
    ])
  })

  test.each([
    ['replaces a member as a step too', override('b', 'c', '13:00'), ['a', 'c', 'lead']],
    ['does not make one person both lines', override('a', 'b', '13:00'), ['b', 'c', 'lead']],
  ])('%s', async (_, action, expected) => {
    const lines = await sent(team({ escalate }), { '0s': action, '10s': crash(), '5m': fire('A') }, '50m')
    expect(lines.map((line) => line.split(/ \/?/)[1])).toEqual(expected)
  })

  test('reaches a member of a rota that no route names, and closes that incident', async () => {
    const receivers = [{ ...rota('az'), name: 'spare' }, webhook('z')]
    const steps = { '0s': override('a', 'z', '12:10'), '1m': fire('A'), '20m': end('A') }
    expect((await sent(team({}, { receivers }), steps)).filter((line) => line.includes('/z'))).toEqual([
      firing('1m30s', 'z'),
      closed('21m30s', 'z'),
    ])
  })

  test('says so if a new rotation has moved the shift that it was made for', async () => {
    await using scratch = await scratchDirectory()
    const clock = new ManualClock(Date.parse('2026-01-05T12:00:00Z'))
    const file = await scratch.write('am.yml', team())
    const app = await virtualApp([`--config.file=${file}`], { clock })
    onTestFinished(() => app.close())
    const url = '/api/tocsin/v1/overrides'
    const payload = {
      receiver: 'b',
      by: 'a',
      startsAt: '2026-01-05T13:00:00Z',
      endsAt: '2026-01-05T14:00:00Z',
      createdBy: 'a',
    }
    expect((await app.server.inject({ method: 'POST', url, payload })).json()).toMatchObject({ rotas: ['primary'] })
    await scratch.write('am.yml', team({}, { receivers: [rota('acb')] }))
    await app.server.inject({ method: 'POST', url: '/-/reload' })
    expect((await app.server.inject(url)).json()).toMatchObject([{ rotas: ['secondary'], formerRotas: ['primary'] }])
    await scratch.write('am.yml', team().replaceAll('primary', 'renamed'))
    await app.server.inject({ method: 'POST', url: '/-/reload' })
    expect((await app.server.inject(url)).json()[0]).not.toHaveProperty('formerRotas')
  })

  test('ends when its replacement leaves', async () => {
    const rotations = ['abc', 'ab'].map((members, index) => ({
      from: `2026-01-05 12:${index * 3}0`,
      every: '1h',
      receivers: [...members],
    }))
    const leaving = team({}, { receivers: [{ name: 'primary', rota: { rotations } }] })
    const steps = { '0s': override('a', 'c', '13:00'), '1m': reload(leaving), '2m': fire('A') }
    expect(await sent(team(), steps, '50m')).toEqual([firing('2m30s', 'c'), firing('30m', 'a')])
  })

  test('has no effect once its replacement has left', async () => {
    const steps = {
      '0s': override('a', 'c', '13:00'),
      '1m': reload(team({}, { receivers: [rota('ab')] })),
      '2m': fire('A'),
    }
    expect(await sent(team(), steps, '50m')).toEqual([firing('2m30s', 'a')])
  })
})

describe('the options of a member apply:', () => {
  test('its fallback', async () => {
    const receivers = [{ ...webhook('a'), fallback: 'lead', fallback_after: '2m' }]
    const steps = { '0s': receiver('/a', { answers: 503 }), '50m': fire('A'), '1h10m': end('A') }
    expect(await sent(team({}, { receivers }), steps)).toEqual([
      firing('52m30s', 'lead'),
      firing('1h', 'b'),
      closed('1h10m30s', 'b'),
      closed('1h10m30s', 'lead'),
    ])
  })

  test('its rate limit, while the new member is sent the held alerts', async () => {
    const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '2h' } }]
    const lines = await sent(
      team({ group_by: ['alertname'] }, { receivers }),
      { '50m': fire('A'), '51m': fire('B') },
      '2h30m',
    )
    expect(lines).toEqual([
      firing('50m30s', 'a'),
      firing('59m', 'a', 'TocsinDigest B'),
      firing('1h', 'b'),
      firing('1h', 'b', 'B'),
      firing('2h', 'c'),
      firing('2h', 'c', 'B'),
    ])
  })
})

test('as a fallback, a rota pages whoever is on call', async () => {
  const receivers = [{ ...webhook('lead'), fallback: 'primary', fallback_after: '2m' }]
  const steps = { '0s': receiver('/lead', { answers: 503 }), '50m': fire('A'), '1h10m': end('A') }
  expect((await sent(team({ receiver: 'lead' }, { receivers }), steps)).toSorted()).toEqual(
    [firing('52m30s', 'a'), firing('1h10s', 'b'), closed('1h10m30s', 'a'), closed('1h10m30s', 'b')].toSorted(),
  )
})

test('the test of a rota goes to whoever is on call', async () => {
  const call = { method: 'POST', path: '/api/tocsin/v1/receivers/test', body: { receiver: 'primary' } } as const
  const lines = await sent(team(), { '1h10m': { call } })
  expect(new Set(lines.map((line) => line.split(' ')[1]))).toEqual(new Set(['/b']))
})

test('time intervals on the route of a rota are office hours', async () => {
  const time_intervals = [{ name: 'office', time_intervals: [{ times: [{ start_time: '13:20', end_time: '17:00' }] }] }]
  const routes = [{ active_time_intervals: ['office'] }]
  expect(await sent(team({ routes }, { time_intervals }), { '50m': fire('A') })).toEqual([firing('1h20m30s', 'b')])
})

test('an explanation names the former and the present member', async () => {
  const { outcomes, summary } = await timelineOf(team({ escalate }), { '55m': fire('A') })
    .until('1h1m')
    .explains('labels=alertname="A"')
  expect(outcomes.map(({ receiver, rota, state }) => [receiver, rota, state])).toEqual([
    ['b', 'primary', 'notified'],
    ['c', 'secondary', 'waiting'],
    ['lead', undefined, 'waiting'],
    ['a', 'primary', 'notified'],
  ])
  expect(summary).toContain('In the rota primary, b is on call until 2026-01-05T14:00:00.000Z, and then c.')
})

describe('the notices of a rota', () => {
  const noticed = (notices: readonly YamlObject[], steps: Steps = {}, until = '1h30m', every = '1h') => {
    const primary = { name: 'primary', rota: { ...(rota('abc', every).rota as YamlObject), notices } }
    const yaml = team({}, { receivers: [primary] })
    return sent(yaml, { '40m': reload(yaml), '1h5m': crash(), ...steps }, until)
  }

  test('go to the member and to the team, once, also after a reload and a kill', async () => {
    expect((await noticed([{}, { receiver: 'lead' }])).toSorted()).toEqual(
      [
        ...['a', 'lead'].map((to) => firing('0s', to, 'ShiftBegan')),
        ...['b', 'lead'].map((to) => firing('1h', to, 'ShiftBegan')),
      ].toSorted(),
    )
  })

  test('remind a member in advance, and whoever takes that shift over', async () => {
    expect(await noticed([{ before: '30m' }], { '45m': override('a', 'c', '13:00') })).toEqual([
      firing('0s', 'a', 'ShiftBeginning'),
      firing('30m', 'b', 'ShiftBeginning'),
      firing('45m', 'c', 'ShiftBeginning'),
      firing('1h30m', 'c', 'ShiftBeginning'),
    ])
  })

  test('come once if an override makes several due', async () => {
    const lines = await noticed([{ before: '20m' }, { before: '10m' }], { '20m': override('a', 'c', '13:00') }, '1h10m')
    expect(lines.map((line) => line.split(' ', 2).join(' '))).toEqual(['0s /a', '20m /c', '40m /b', '50m /b'])
  })

  test('announce once whom a reload puts on call', async () => {
    const yaml = (members: string) =>
      team(
        {},
        { receivers: [{ name: 'primary', rota: { ...(rota(members, '7d').rota as YamlObject), notices: [{}] } }] },
      )
    expect(await sent(yaml('abc'), { '2h': reload(yaml('bc')), '2h10m': restart() }, '3h')).toEqual([
      firing('0s', 'a', 'ShiftBegan'),
      firing('2h', 'b', 'ShiftBegan'),
    ])
  })

  test("have the times of the rota's zone", async () => {
    const primary = {
      name: 'primary',
      rota: { ...(rota().rota as YamlObject), location: 'Europe/Berlin', notices: [{}] },
    }
    const [request] = await timelineOf(team({}, { receivers: [primary] }), {})
      .until('1m')
      .play()
    expect(JSON.stringify(request)).toContain('b is on call for primary until 2026-01-05T14:00:00+01:00')
  })

  test('do not repeat a reminder that is days old', async () => {
    const lines = await noticed([{ before: '4d' }, {}], { '6d23h': restart() }, '7d1h', '7d')
    expect(lines).toEqual([
      firing('0s', 'a', 'ShiftBegan'),
      firing('3d', 'b', 'ShiftBeginning'),
      firing('7d', 'b', 'ShiftBegan'),
    ])
  })

  test('are not sent about a shift that has ended during an outage', async () => {
    const outage = { '30m': receiver('/lead', { answers: 503 }), '2h10m': receiver('/lead', { answers: 200 }) }
    expect(await noticed([{ receiver: 'lead' }], outage, '2h30m')).toHaveLength(2)
  })
})

describe('an answer covers the problem:', () => {
  const steady = (route: YamlObject = {}) => team({ escalate, ...route }, { receivers: [rota('abc', '7d')] })
  const toSteps = async (steps: Steps, yaml = steady()) =>
    (await sent(yaml, steps, '59m')).filter((line) => !line.includes('/a'))
  const forGroup = { endsAt: clock('13:00'), group: true }
  const severe = (name: string, severity: string) => post(alert(name, { labels: { severity }, endsAt: '+60d' }))

  test('a forgotten acknowledgement ends after the default duration, and the alert escalates again', async () => {
    const yaml = team({ escalate }, { receivers: [rota('abc', '7d')], acknowledgement_defaults: { duration: '20m' } })
    expect(await sent(yaml, { '0s': fire('A'), '2m': ack('A') }, '40m')).toEqual([
      firing('30s', 'a'),
      '22m /a acknowledgement ended: A',
      firing('32m', 'b'),
    ])
    expect(await toSteps({ '0s': fire('A'), '2m': ack('A', { endsAt: clock('13:00') }) }, yaml)).toEqual([])
  })

  test('an alert that comes and goes stays acknowledged', async () => {
    const flaps = Array.from({ length: 19 }, (_, index) => [
      [`${3 * index}m`, fire('A')],
      [`${3 * index + 2}m`, end('A')],
    ]).flat()
    expect(await toSteps({ ...Object.fromEntries(flaps), '1m': ack('A', { endsAt: clock('13:00') }) })).toEqual([])
  })

  test('an alert that returns after a gap of group_interval is a new problem', async () => {
    expect(
      await toSteps({ '0s': fire('A'), '1m': ack('A'), '2m': end('A'), '8m': fire('A'), '20m': ack('A') }),
    ).toEqual([firing('18m30s', 'b')])
  })

  test("the acknowledgement of a group covers alerts that join, which the route's receiver is still sent", async () => {
    const steps = { '0s': fire('A'), '2m': ack('A', forGroup), '7m': fire('B'), '8m': crash(), '12m': fire('C') }
    expect(await sent(steady(), steps, '59m')).toEqual([
      firing('30s', 'a'),
      '10m30s /a new alerts added: A B',
      '15m30s /a new alerts added: A B C',
    ])
  })

  test.each<[string, Action, YamlObject]>([
    ['a more severe alert', severe('B', 'critical'), {}],
    ['another group', fire('B'), { group_by: ['alertname'] }],
  ])('the acknowledgement of a group does not cover %s', async (_, action, route) => {
    const lines = await toSteps({ '0s': fire('A'), '2m': ack('A', forGroup), '7m': action }, steady(route))
    expect(lines.map((line) => line.split(' ')[1])).toEqual(['/b', '/lead'])
  })

  test('while all is acknowledged, a step gets only the last resolution', async () => {
    const steps = { '0s': fire('A', 'B', 'C'), '12m': ack('A B C'), '20m': end('A'), '30m': end('B'), '40m': end('C') }
    expect(await toSteps(steps)).toEqual([firing('10m30s', 'b', 'A B C'), closed('40m30s', 'b', '-A -B -C')])
  })

  test('when the acknowledgement ends, the postponed resolution does not wake a step early', async () => {
    const steps = { '0s': fire('A', 'B'), '12m': ack('A B', { endsAt: clock('12:32') }), '20m': end('A') }
    expect((await toSteps(steps)).slice(1, 2)).toEqual(['42m /b acknowledgement ended: -A B'])
  })

  test('the acknowledgement of a group with the severity error does not cover a critical alert', async () => {
    const labels = LabelSet.fromRecord({ alertname: 'A', severity: 'error' })
    const answer = ack('A', { ...forGroup, fingerprints: [labels.fingerprint] })
    const lines = await toSteps({ '0s': severe('A', 'error'), '2m': answer, '3m': severe('B', 'critical') })
    expect(lines.map((line) => line.split(' ')[1])).toEqual(['/b', '/lead'])
  })

  test("Escalate now goes beyond a step that pages the route's receiver again", async () => {
    const yaml = steady({ escalate: [{ after: '5m', receiver: 'primary' }, ...escalate] })
    expect(await toSteps({ '0s': fire('A'), '2m': escalateNow('A') }, yaml)).toContain(firing('2m', 'b'))
  })

  test.each([
    ['its own note', { comment: 'The replica is corrupt' }, 'The replica is corrupt'],
    ['the note of the acknowledgement', {}, 'Do not restart'],
  ])('Escalate now gives the step %s', async (_, fields, expected) => {
    const steps = { '0s': fire('A'), '1m': ack('A', { comment: 'Do not restart' }), '2m': escalateNow('A', fields) }
    const requests = await timelineOf(steady(), steps).until('3m').play()
    expect(JSON.stringify(requests.at(-1)).replaceAll('\\', '')).toContain(`"tocsin_escalation_note":"${expected}"`)
  })

  test('whoever acknowledges and then escalates is not paged again', async () => {
    expect(await sent(steady(), { '0s': fire('A'), '2m': ack('A'), '4m': escalateNow('A') }, '15m')).toEqual([
      firing('30s', 'a'),
      firing('4m', 'b'),
    ])
  })
})

describe('a rota of routes', () => {
  const recurrence = { rrule: 'FREQ=HOURLY;INTERVAL=2', start: '2026-01-05T12:00', duration: '1h' }
  const time_intervals = [{ name: 'even', time_intervals: [{ location: 'UTC', recurrence }] }]
  const routes = [
    { receiver: 'a', active_time_intervals: ['even'], continue: true },
    { receiver: 'b', mute_time_intervals: ['even'] },
  ]

  test('notifies each shift when it begins', async () => {
    const yaml = team({ routes, group_interval: '30m' }, { time_intervals })
    expect(await sent(yaml, { '55m': fire('A') }, '2h10m')).toEqual([
      firing('55m30s', 'a'),
      firing('1h', 'b'),
      '2h /a shift began: A',
    ])
  })
})
