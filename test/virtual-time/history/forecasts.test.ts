// Examples of what Tocsin says about the future. In each, AlertA begins to fire at noon, and is sent at once.
// true-forecasts.test.ts compares such statements with what is then sent.
// @module-tag bulk

import { describe, expect, onTestFinished, test } from 'vitest'
import { groupId } from '../../../src/alerting/escalation/escalation-records.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const iso = (time: string) => `2026-01-05T${time.padEnd(8, ':00')}Z`
const short = (value: unknown) => JSON.stringify(value).replaceAll(/2026-01-05T|(:00)?(\.000)?Z/g, '')
const fingerprintOf = (alertname: string) => LabelSet.fromRecord({ alertname }).fingerprint
const escalate = [{ after: '45m', receiver: 'b' }]
const rota = (name: string, receivers: string[]) => ({
  name,
  rota: { rotations: [{ from: '2026-01-05 12:00', every: '1h', receivers }] },
})
const muting = (start_time: string, end_time: string) => ({
  time_intervals: [{ name: 'quiet', time_intervals: [{ times: [{ start_time, end_time }] }] }],
})

type Settings = { receivers?: object[]; time_intervals?: object[] }

async function start(
  route: object,
  { receivers = ['a', 'b', 'c'].map((name) => webhook(name)), ...rest }: Settings = {},
  script: Script = {},
) {
  const server = await withScriptedServices({ route: { receiver: 'a', routes: [route] }, receivers, ...rest }, script)
  onTestFinished(() => server[Symbol.asyncDispose]())
  const get = async (path: string) => JSON.parse(short(await server.call('GET', `/api/tocsin/v1/${path}`)))
  const until = (time: string) => server.until((Date.parse(iso(time)) - Date.parse(iso('12:00'))) / 1000)
  await server.fire('AlertA')
  await until('12:01')
  return {
    ...server,
    until,
    plan: (value: string, from: string, to: string, annotations = {}) =>
      server.call('POST', '/api/v2/silences', {
        matchers: [{ name: 'alertname', value, isRegex: false }],
        startsAt: iso(from),
        endsAt: iso(to),
        createdBy: 'ops',
        comment: 'work',
        annotations,
      }),
    explain: async (name = 'AlertA', at = ''): Promise<string> =>
      (await get(`explain?labels=alertname="${name}"${at && `&at=${iso(at)}`}`)).summary.replaceAll(' (webhook)', ''),
    rows: async (at: string) => (await get(`explain?labels=alertname="AlertA"&at=${iso(at)}`)).outcomes,
    countdown: async () => (await get('groups')).groups[0].nextNotification,
    badge: async (name = 'AlertA') =>
      (await get('escalations')).find((each: { fingerprint: string }) => each.fingerprint === fingerprintOf(name)),
    async link() {
      const [{ labels, groupKey, receiver }] = (await get('groups')).groups
      return get(`escalations/group?id=${LabelSet.fromRecord(labels).fingerprint}${groupId(groupKey, receiver)}`)
    },
  }
}

describe('a planned silence', () => {
  test('takes the time from a later step, and announces the page at its end', async () => {
    const server = await start({ escalate })
    await server.plan('AlertA', '12:20', '12:50')
    expect(await server.explain()).toBe(
      'a: notified at 12:00. Next: notification at 12:50. b, escalation from a: waiting: a planned silence begins before this step is due. A planned silence begins at 12:20, before it escalates to b. The escalation goes on after the silence, if the alert still fires. Its own wait then starts from zero.',
    )
    expect(await server.countdown()).toBe('12:50')
    const { next, onRequest } = await server.badge()
    expect({ next, onRequest }).toEqual({ next: { receiver: 'b' }, onRequest: ['b'] })
    const link = await server.link()
    expect([link.next, link.offDutyAt, link.silencedAt, link.onRequest]).toEqual([undefined, undefined, '12:20', ['b']])
    await server.until('13:40')
    expect(server.accepted.map((line) => line.replace('RECEIVER/', ''))).toEqual([
      '0 a AlertA',
      '3000 a AlertA',
      '5700 b AlertA',
    ])
  })

  test.each([
    ['of another alert', 'AlertB', '12:20'],
    ['that begins after the step', 'AlertA', '12:46'],
  ])('%s leaves the step alone', async (_, name, from) => {
    const server = await start({ escalate, group_by: [] })
    await server.fire('AlertB')
    await server.until('12:10')
    await server.plan(name, from, '12:50')
    const next = { receiver: 'b', at: '12:45' }
    expect([(await server.badge()).next, (await server.link()).next]).toEqual([next, next])
    expect(await server.explain()).toMatch(/b, escalation from a: waiting\. Next: notification at 12:45, [^.]*\.$/)
  })

  test('that is cancelled gives the step its time back', async () => {
    const server = await start({ escalate })
    const { silenceID } = await server.plan('AlertA', '12:20', '12:50')
    await server.call('DELETE', `/api/v2/silence/${silenceID}`)
    expect([(await server.badge()).next.at, await server.countdown()]).toEqual(['12:45', '16:05'])
  })

  test('of the alert that has waited longest delays the step for the others', async () => {
    const server = await start({ escalate, group_by: [] })
    await server.until('12:08')
    await server.fire('AlertB')
    await server.until('12:11')
    expect((await server.badge('AlertB')).next.at).toBe('12:45')
    await server.plan('AlertA', '12:20', '14:00')
    expect((await server.badge('AlertB')).next.at).toBe('12:55')
    await server.until('13:00')
    expect(server.accepted.at(-1)).toBe('3300 RECEIVER/b AlertB')
  })

  test('is not named if the route goes off duty before it', async () => {
    const server = await start({ escalate, mute_time_intervals: ['quiet'] }, muting('12:15', '14:00'))
    await server.plan('AlertA', '12:20', '12:50')
    const { offDutyAt, silencedAt } = await server.link()
    expect([offDutyAt, silencedAt]).toEqual(['12:15', undefined])
    expect(await server.explain()).toContain(
      'b, escalation from a: waiting: the route goes off duty before this step is due.',
    )
  })

  test.each([
    ['with `renotify`', { tocsin_renotify: 'true' }, '12:50'],
    ['without `renotify`', {}, '16:05'],
  ])('on a route without steps, %s', async (_, annotations, expected) => {
    const server = await start({})
    await server.plan('AlertA', '12:20', '12:48', annotations)
    expect(await server.countdown()).toBe(expected)
  })

  test('on a route without steps does not use up the forecast, even with 150 others', async () => {
    const server = await start({ group_interval: '1m', repeat_interval: '6h' })
    const time = (minutes: number) => new Date(Date.parse(iso('12:05')) + minutes * 60_000).toISOString().slice(11, 16)
    for (let count = 0; count < 150; count++) await server.plan('AlertA', time(2 * count), time(2 * count + 1))
    expect(await server.countdown()).toBe('18:01')
  })
})

describe('at a later time', () => {
  test('a step goes to whoever is on call when it is due, and the route to whoever is on call then', async () => {
    const receivers = [
      rota('first', ['a', 'c']),
      rota('second', ['b', 'c']),
      ...['a', 'b', 'c'].map((name) => webhook(name)),
    ]
    const server = await start({ receiver: 'first', escalate: [{ after: '45m', receiver: 'second' }] }, { receivers })
    expect(await server.explain('AlertA', '13:30')).toMatch(
      /c for first: notified at 13:00\..* b for second, escalation from first: due at 12:45, unless this alert is acknowledged or suppressed\./,
    )
  })

  test("a step's row has its last reminder", async () => {
    const server = await start({ escalate })
    await server.until('13:00')
    expect(await server.explain('AlertA', '15:00')).toContain('b, escalation from a: notified at 12:45.')
    expect(await server.explain('AlertA', '18:00')).toContain('b, escalation from a: notified at 16:50.')
  })

  test.each([
    ['refuses every attempt', 99, false, /a: not known: it depends on when the receiver answers/],
    ['refused before a silence', 99, true, /a: not known: it depends on when the receiver answers/],
    ['has refused once, and accepted since', 1, false, /a: notified at 12:05\. Next: reminder at 16:10\.$/],
  ])('a receiver that %s', async (_, refusals, isSilenced, expected) => {
    let attempts = 0
    const server = await start({}, {}, { http: () => (attempts++ < refusals ? { status: 401 } : undefined) })
    if (isSilenced) await server.silence('AlertA', 3600)
    await server.until('12:22')
    expect(await server.explain('AlertA', '15:00')).toMatch(expected)
  })
})

describe('the steps until a later time', () => {
  const twoSteps = [
    { after: '10m', receiver: 'second' },
    { after: '30m', receiver: 'lead' },
  ]
  const team = (lead = {}) => ({
    receivers: [
      rota('second', ['b', 'c']),
      ...['a', 'b', 'c'].map((name) => webhook(name)),
      { ...webhook('lead'), ...lead },
    ],
  })
  const listIn = (summary: string) => /By \d.*?(?= In the rota|$)/.exec(summary)?.[0]

  test('include those after a silence across a handover', async () => {
    const server = await start({ escalate: twoSteps }, team())
    await server.until('12:35')
    await server.silence('AlertA', 1800)
    expect(listIn(await server.explain('AlertA', '13:50'))).toBe(
      'By 13:50, it escalates to c for second at 13:15, and to lead at 13:35.',
    )
    await server.until('13:50')
    expect(server.accepted.slice(-2)).toEqual(['4500 RECEIVER/c AlertA', '5700 RECEIVER/lead AlertA'])
  })

  test.each([
    ['12:05', undefined],
    ['12:10', 'By 12:10, it escalates to b for second at 12:10.'],
    [
      '14:30',
      'By 14:30, it escalates to b for second at 12:10, to lead at 12:30, to c for second at 13:00, and to b for second at 14:00.',
    ],
  ])('as of %s include whoever comes on call for a step that is due', async (at, expected) => {
    const server = await start({ escalate: twoSteps, repeat_interval: '20m' }, team())
    expect(listIn(await server.explain('AlertA', at))).toBe(expected)
  })

  test('include those after an acknowledgement and a mute time', async () => {
    const server = await start({ escalate, mute_time_intervals: ['quiet'] }, muting('14:00', '15:00'))
    const body = { fingerprints: [fingerprintOf('AlertA')], createdBy: 'ops', endsAt: iso('12:30') }
    await server.call('POST', '/api/tocsin/v1/acknowledgements', body)
    expect(listIn(await server.explain('AlertA', '16:00'))).toBe(
      'By 16:00, it escalates to b at 13:15, and to b at 15:45.',
    )
  })

  test('count from the alert of the group that has waited longest', async () => {
    const server = await start({ escalate, group_by: [] })
    for (const [name, time] of [
      ['AlertB', '12:04'],
      ['AlertC', '12:09'],
      ['AlertD', '12:14'],
    ] as const) {
      await server.until(time)
      await server.fire(name)
    }
    await server.until('12:16')
    await server.plan('AlertA', '12:20', '14:00')
    expect(listIn(await server.explain('AlertD', '13:00'))).toMatch(/^By 13:00, it escalates to b at 12:50\./)
    await server.until('13:00')
    expect(server.accepted.at(-1)).toBe('3000 RECEIVER/b AlertB AlertC AlertD')
  })

  test('say that a rate limit may delay a page', async () => {
    const server = await start({ escalate: twoSteps }, team({ rate_limit: { notifications: 1, per: '1d' } }))
    expect(listIn(await server.explain('AlertA', '12:40'))).toBe(
      'By 12:40, it escalates to b for second at 12:10, and to lead at 12:30. The rate limit of lead may delay its page.',
    )
  })

  test('are ten at most', async () => {
    const server = await start({ escalate: twoSteps }, team())
    expect(listIn(await server.explain('AlertA', '23:30'))).toMatch(
      /, and to b for second at 20:00\. More steps follow\.$/,
    )
  })

  test('say so if the simulation ends first', async () => {
    const server = await start({ escalate })
    const time = (minutes: number) => new Date(Date.parse(iso('12:05')) + minutes * 60_000).toISOString().slice(11, 16)
    for (let count = 0; count < 70; count++) await server.plan('AlertA', time(2 * count), time(2 * count + 1))
    expect(await server.explain('AlertA', '20:00')).toContain('More steps may follow from 14:04 on.')
  })

  test.each([
    ['12:10', false],
    ['12:30', true],
    ['13:00', false],
  ])('as of %s, with a silence from 12:20 to 12:50, the escalation is stopped: %s', async (at, isStopped) => {
    const server = await start({ escalate })
    await server.plan('AlertA', '12:20', '12:50')
    expect((await server.explain('AlertA', at)).includes('is stopped')).toBe(isStopped)
    await server.until('12:25')
    if (at > '12:25') expect((await server.explain('AlertA', at)).includes('is stopped')).toBe(isStopped)
  })

  test.each([
    ['a long mute time', '14:00', 'to second after 10m, and to lead after 30m'],
    ['a short one', '12:23', 'to lead after 30m'],
  ])('during %s, the stopped escalation has the steps that follow', async (_, until, expected) => {
    const server = await start(
      { escalate: twoSteps, mute_time_intervals: ['quiet'] },
      { ...team(), ...muting('12:20', until) },
    )
    const summary = await server.explain('AlertA', '12:22')
    expect(summary).toContain(`nor suppressed, it escalates ${expected} at the latest.`)
    expect(summary).not.toContain('takes over')
  })

  test('keep the state and the next event of their rows', async () => {
    const [, step] = await (await start({ escalate })).rows('19:00')
    expect(step).toMatchObject({
      state: 'waiting',
      next: { event: 'escalation', at: '12:45' },
      text: 'b (webhook), escalation from a: due at 12:45, unless this alert is acknowledged or suppressed.',
    })
  })
})

test.each([
  ['a silence', { escalate }, true, 'suppression'],
  ['a silence on a route without steps', {}, true, undefined],
  ['a mute time', { escalate, mute_time_intervals: ['quiet'] }, false, 'mute time'],
  ['the last step', { escalate }, false, undefined],
])('after %s, the link says what stops the steps', async (_, route, isSilenced, expected) => {
  const receivers = ['a', 'b'].map((name) => ({ ...webhook(name), acknowledge_links: true }))
  const server = await start(route, { receivers, ...muting('12:20', '14:00') })
  if (isSilenced) await server.silence('AlertA', 7200)
  await server.until('13:00')
  const { firing, next, stoppedBy } = await server.link()
  expect([firing, next, stoppedBy]).toEqual([1, undefined, expected])
})

describe('a held alert', () => {
  const limited = (per: string) =>
    ['a', 'b'].map((name) => ({ ...webhook(name), rate_limit: { notifications: 1, per } }))
  const leftOut = 'the digest will leave it out, because it is suppressed or answered by then'

  test.each([
    ['gets its digest', {}, { receivers: limited('1h') }, '. Next: digest at 13:00.'],
    [
      'whose route is muted at that minute gets it before',
      { mute_time_intervals: ['quiet'] },
      { receivers: limited('1h'), ...muting('12:50', '13:20') },
      '. Next: digest at 12:49.',
    ],
    [
      'whose route is muted a minute later is sent afterwards',
      { mute_time_intervals: ['quiet'] },
      { receivers: limited('1h'), ...muting('12:02', '13:20') },
      `: ${leftOut}. Next: notification at 13:21.`,
    ],
    [
      'whose member hands over gets it before',
      { receiver: 'first' },
      { receivers: [rota('first', ['a', 'b', 'b']), ...limited('2h')] },
      '. Next: digest at 12:59. In the rota first, a is on call until 13:00, and then b.',
    ],
    [
      'whose member hands over and returns is promised nothing',
      { receiver: 'first' },
      { receivers: [rota('first', ['a', 'b']), ...limited('2h')] },
      ': the shift ends before the digest, so the next member gets the alert instead. In the rota first, a is on call until 13:00, and then b.',
    ],
  ])('%s', async (_, route, rest, expected) => {
    const server = await start(route, rest)
    await server.fire('AlertB')
    await server.until('12:01:30')
    expect((await server.explain('AlertB')).split('held for a digest at 12:01')[1]).toBe(expected)
  })

  test.each([
    ['is overdue gets it as soon as possible', 'hang' as const, /Next: digest as soon as possible\.$/],
    ['has failed gets it at the retry', { status: 503 }, /Next: digest at 13:00:\d\d/],
  ])('whose digest %s', async (_, response, expected) => {
    const http = (_: string, body: string) => (body.includes('digest=') ? response : undefined)
    const server = await start({}, { receivers: limited('1h') }, { http })
    await server.fire('AlertB')
    await server.until('13:00:05')
    expect(await server.explain('AlertB')).toMatch(expected)
  })
})

test.each([
  ['12:50', 'digest at 12:49'],
  ['12:02', 'notification at 20:00:30'],
])('an alert that is going to be held until a mute time from %s is announced as a %s', async (from, next) => {
  const receivers = [{ ...webhook('a'), rate_limit: { notifications: 1, per: '1h' } }]
  const route = { group_wait: '30s', group_interval: '1m', mute_time_intervals: ['quiet'] }
  const server = await start(route, { receivers, ...muting(from, '20:00') })
  await server.fire('AlertB')
  expect(await server.explain('AlertB')).toContain(`Next: ${next}.`)
})

test("a refused alert is not promised an attempt during its route's mute time", async () => {
  const server = await start({ mute_time_intervals: ['quiet'] }, muting('12:03', '13:00'), {
    http: () => ({ status: 401 }),
  })
  expect(await server.explain()).toMatch(/Next: attempt at 13:00\. /)
})

describe('an alert that does not fire yet', () => {
  const own = 'it escalates to b after 45m, counting from when a is first due to be notified.'
  const along = `Unless acknowledged, it escalates along with that group, possibly at once. At the latest, ${own}`

  test.each([
    ['a group of its own', ['alertname'], '12:50', false, `Unless acknowledged, ${own}`],
    ['a group that waits', [], '12:10', false, `Its group already waits for a to answer. ${along}`],
    ['a group that has escalated', [], '12:50', false, `Its group has already escalated to b. ${along}`],
    ['a group that is answered', [], '12:50', true, `Unless acknowledged, ${own}`],
  ])('would be in %s', async (_, group_by, time, isAnswered, expected) => {
    const server = await start({ escalate, group_by })
    if (isAnswered) await server.silence('AlertA', 7200)
    await server.until(time)
    expect((await server.explain('AlertB')).split('with the next flush. ')[1]).toBe(expected)
  })
})

describe('the link of an alert whose rota hands over every hour', () => {
  const members = ['a', 'b', 'c'].map((name) => webhook(name))
  const settings = (...names: string[]) => ({ receivers: [rota('duty', names), ...members, webhook('lead')] })
  const toLead = [{ after: '45m', receiver: 'lead' }]
  const acknowledge = (server: Awaited<ReturnType<typeof start>>, end?: string) =>
    server.call('POST', '/api/tocsin/v1/acknowledgements', {
      fingerprints: [fingerprintOf('AlertA')],
      createdBy: 'ann',
      ...(end && { endsAt: iso(end) }),
    })
  const sentAt = (receiver: string, time: string) =>
    `${(Date.parse(iso(time)) - Date.parse(iso('12:00'))) / 1000} RECEIVER/${receiver} AlertA`

  test.each([
    ['after a handover', { escalate: toLead }, 'abc', '13:30', 'b', '13:30'],
    ['after two handovers', { escalate: toLead }, 'abc', '14:30', 'c', '14:30'],
    ['when its first member is back', { escalate: toLead }, 'ab', '14:30', 'a', '14:30'],
    ['after a handover, without steps', { repeat_interval: '10m' }, 'abc', '13:32', 'b', '13:35'],
    ['long before a reminder is due', {}, 'abc', '13:30', 'c', '14:00'],
  ])('names who is paged if its acknowledgement ends %s', async (_, route, names, end, receiver, at) => {
    const server = await start({ receiver: 'duty', ...route }, settings(...names))
    await acknowledge(server, end)
    expect(await server.link()).toMatchObject({
      handover: { receiver: 'b', at: '13:00' },
      afterAcknowledgement: { receiver, at },
    })
    expect(await server.explain()).toContain(`After the acknowledgement ends, ${receiver} is notified at ${at}.`)
    await server.until(at)
    expect([server.accepted[1], server.accepted.at(-1)]).toEqual([sentAt('b', '13:00'), sentAt(receiver, at)])
  })

  test('names the present member if its acknowledgement ends before the handover', async () => {
    const server = await start({ receiver: 'duty', escalate: toLead }, settings('a', 'b'))
    await acknowledge(server, '12:30')
    const { handover, afterAcknowledgement } = await server.link()
    expect([handover, afterAcknowledgement]).toEqual([undefined, { receiver: 'a', at: '12:30' }])
    expect(await server.explain()).not.toContain('After the acknowledgement ends')
  })

  test('names no one if a reminder depends on what a member gets in an earlier shift', async () => {
    const server = await start({ receiver: 'duty', repeat_interval: '1h' }, settings('a', 'b'))
    await acknowledge(server, '15:30')
    const { handover, afterAcknowledgement } = await server.link()
    expect([handover, afterAcknowledgement]).toEqual([{ receiver: 'b', at: '13:00' }, undefined])
  })

  test('names the next member of a reached step, unless it is acknowledged', async () => {
    const server = await start({ receiver: 'lead', escalate: [{ after: '5m', receiver: 'duty' }] }, settings('a', 'b'))
    await server.until('12:10')
    expect((await server.link()).handover).toEqual({ receiver: 'b', at: '13:00' })
    await server.until('13:01')
    expect(server.accepted.at(-1)).toBe(sentAt('b', '13:00'))
    await acknowledge(server)
    expect((await server.link()).handover).toBeUndefined()
  })
})
