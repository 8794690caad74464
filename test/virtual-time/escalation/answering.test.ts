// Answering from a message: what its link offers later, and what messages say about acknowledgements.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { groupId } from '../../../src/alerting/escalation/escalation-records.ts'
import type { WireLinkedGroup } from '../../../src/features/escalation/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { ack, fingerprintOf, fire, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import { secondsOf } from '../../support/timeline/timeline-case.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  at,
  config,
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

/** The receivers are a, b and c. The day ends at 12:10, ten minutes into a timeline. */
function linking(route: YamlObject = {}, ofA: YamlObject = {}): string {
  return config({
    route: { ...defaultTimings, ...route },
    receivers: ['a', 'b', 'c'].map((name) => ({ ...webhook(name), acknowledge_links: true, ...(name === 'a' && ofA) })),
    time_intervals: [{ name: 'day', time_intervals: [{ times: [{ start_time: '06:00', end_time: '12:10' }] }] }],
  })
}

const day = { receiver: 'a', active_time_intervals: ['day'], continue: true }
const night = { receiver: 'b', mute_time_intervals: ['day'], escalate: [{ after: '3h', receiver: 'c' }] }
const shifts = linking({ routes: [day, night] })
const linkIn = (payload: unknown) => /#\/acknowledge\/(\w+)/.exec(JSON.stringify(payload))?.[1]

/** Opens the link of the first message that has `text`, after two hours. */
async function openLink(yaml: string, more: Steps, text = ''): Promise<WireLinkedGroup> {
  await using testbed = await openVirtualTestbed({ config: yaml })
  const steps = Object.entries({ '0s': fire('A', 'B'), ...more }).map(([when, actions]) =>
    at(secondsOf(when), ...[actions].flat()),
  )
  const requests = await playTimeline({ steps, until: secondsOf('2h') }, testbed)
  const link = linkIn(requests.find(({ payload }) => JSON.stringify(payload).includes(text)))
  return JSON.parse((await testbed.call({ method: 'GET', path: `/api/tocsin/v1/escalations/group?id=${link}` })).body)
}

describe('the link', () => {
  test('names what has resolved and when, after the alerts have left the memory', async () => {
    await using testbed = await openVirtualTestbed({ config: linking(), hasHistory: true })
    const steps = [at(0, fire('A', 'B', 'C')), at(120, post(resolved('A'))), at(1200, post(resolved('B')))]
    const link = linkIn(await playTimeline({ steps, until: secondsOf('2h') }, testbed))
    const { body } = await testbed.call({ method: 'GET', path: `/api/tocsin/v1/escalations/resolved?id=${link}` })
    expect(JSON.parse(body)).toMatchObject([
      { labels: { alertname: 'B' }, endsAt: expect.stringContaining('T12:20:00') },
      { labels: { alertname: 'A' }, endsAt: expect.stringContaining('T12:02:00') },
    ])
  })

  test('offers its alerts after a handover, with the step of the new shift', async () => {
    expect(await openLink(shifts, {})).toMatchObject({
      unacknowledged: ['A', 'B'].map(fingerprintOf),
      notified: [{ receiver: 'a' }, { receiver: 'b' }],
      next: { receiver: 'c' },
    })
  })

  test.each(['now+50m', 'now+9h'] as const)(
    'says who was notified of an alert that has no start, and ends at %s',
    async (endsAt) => {
      const send = post(alert('A', { endsAt }))
      const yaml = linking({ escalate: [{ after: '5m', receiver: 'c' }] })
      const { notified } = await openLink(yaml, { '0s': send, '40m': send, '80m': send })
      expect(notified).toMatchObject([{ receiver: 'a' }, { receiver: 'c' }])
    },
  )

  test('names everyone whom escalating would page after a handover', async () => {
    const second = (after: string) => ({ after, receiver: 'c' })
    const routes = [
      { ...day, escalate: [second('5m')] },
      { ...night, escalate: [second('3h'), { after: '4h', receiver: 'a' }] },
    ]
    expect((await openLink(linking({ routes }), {})).onRequest).toEqual(['c', 'a'])
  })

  test.each<[string, Steps, string[]]>([
    ['all routes are muted', { '2m': reload(linking({ routes: [day] })) }, ['A', 'B']],
    ['the receiver has changed', { '2m': reload(linking({ receiver: 'b' })) }, ['A', 'B']],
    ['group_by has changed', { '2m': reload(linking({ group_by: ['alertname'] })) }, ['A', 'B']],
    [
      'matchers and the receiver have changed with a restart',
      { '2m': [restart(linking({ routes: [{ matchers: ['alertname=~".+"'], receiver: 'b' }] })), fire('C')] },
      ['A', 'B'],
    ],
    [
      'one alert has another route',
      { '2m': reload(linking({ routes: [{ matchers: ['alertname="B"'], receiver: 'b' }] })) },
      ['A', 'B'],
    ],
    [
      'its group is gone, and one has resolved',
      { '2m': reload(linking({ receiver: 'b' })), '9m': post(resolved('A')) },
      ['B'],
    ],
    ['others have replaced its alerts', { '2m': [fire('C'), post(resolved('A'), resolved('B'))] }, ['C']],
    [
      'a silenced alert has joined',
      { '2m': [silence('s', 'alertname="C"', { until: 'now+9h' }), fire('C')] },
      ['A', 'B'],
    ],
    ['all have resolved', { '2m': post(resolved('A'), resolved('B')) }, []],
  ])('offers what fires if %s', async (_, steps, names) => {
    expect((await openLink(linking(), steps)).unacknowledged).toEqual(names.map(fingerprintOf))
  })

  test('marks an alert of its message that has been silenced since', async () => {
    const { alerts } = await openLink(linking(), { '1m': silence('s', 'alertname="A"', { until: 'now+9h' }) })
    expect(alerts.map(({ labels, isSuppressed }) => [labels.alertname, isSuppressed]).sort()).toEqual([
      ['A', true],
      ['B', undefined],
    ])
  })

  const fallback = 'b'

  test.each<[string, Steps]>([
    ['TocsinDigest', {}],
    ['tocsin_fallback_for', { '9m': receiver('/a', { answers: 503 }) }],
  ])('of a digest with %s offers what the digest has listed', async (text, steps) => {
    const yaml = linking({ group_by: ['alertname'] }, { rate_limit: { notifications: 1, per: '1h' }, fallback })
    const { unacknowledged } = await openLink(yaml, { '0s': fire('A'), '2m': fire('B', 'C'), ...steps }, text)
    expect(unacknowledged).toEqual(['B', 'C'].map(fingerprintOf))
  })

  test('is the one that earlier releases have sent, also at a fallback and a step', async () => {
    const yaml = linking({ escalate: [{ after: '5m', receiver: 'c' }] }, { fallback })
    const requests = await timelineOf(yaml, { '0s': [receiver('/a', { answers: 503 }), fire('A')] })
      .until('20m')
      .play()
    expect(new Set(requests.map(({ payload }) => payload?.receiver))).toEqual(new Set(['a', 'b', 'c']))
    expect(new Set(requests.map(linkIn))).toEqual(new Set([LabelSet.empty.fingerprint + groupId('{}:{}', 'a')]))
  })
})

test('the new shift is shown who has acknowledged which alert', async () => {
  const requests = await timelineOf(shifts, { '0s': fire('A', 'B'), '2m': ack('A', { createdBy: 'day-shift' }) })
    .until('20m')
    .play()
  expect(requests.at(-1)?.payload).toMatchObject({
    receiver: 'b',
    alerts: [
      { annotations: { tocsin_acknowledged_by: 'day-shift' } },
      { annotations: expect.not.objectContaining({ tocsin_acknowledged_by: 'day-shift' }) },
    ],
  })
})

describe('escalate now', () => {
  const yaml = linking({
    escalate: [
      { after: '15m', receiver: 'b' },
      { after: '45m', receiver: 'c' },
    ],
  })
  const link = LabelSet.empty.fingerprint + groupId('{}:{}', 'a')
  const escalate = (body: object) =>
    ({
      call: { method: 'POST', path: '/api/tocsin/v1/escalations', body: { createdBy: 'day-shift', ...body } },
    }) as const
  const played = (steps: Steps) => timelineOf(yaml, { '0s': fire('A', 'B'), ...steps }).until('1h')

  test.each<[string, Steps, string]>([
    ['a fingerprint', { '5m': escalate({ fingerprints: [fingerprintOf('A')] }) }, 'A B'],
    ['a link', { '5m': escalate({ link }) }, 'A B'],
    ['a link with one acknowledged alert', { '2m': ack('A'), '5m': escalate({ link }) }, 'B'],
    ['a link with only acknowledged alerts', { '2m': ack('A B'), '5m': escalate({ link }) }, 'A B'],
  ])('pages the next step for %s', async (_, steps, alerts) => {
    expect((await played(steps).accepted()).filter((line) => !line.includes(' /a '))).toEqual([
      `5m /b first notification: ${alerts}`,
      `35m /c first notification: ${alerts}`,
    ])
  })

  test('pages one step for simultaneous requests that expect the same receiver', async () => {
    await using testbed = await openVirtualTestbed({ config: yaml })
    await playTimeline({ steps: [at(0, fire('A'))], until: 60 }, testbed)
    const ask = async (name: string) => (await testbed.call(escalate({ link, onRequest: [name] }).call)).status
    expect(await Promise.all(['b', 'b', 'b'].map(ask))).toEqual([200, 409, 409])
    expect(await ask('c')).toBe(200)
  })

  test('names a later step that is due too, because the group has reached it while the alert was acknowledged', async () => {
    await using testbed = await openVirtualTestbed({ config: yaml })
    await playTimeline({ steps: [at(0, fire('A', 'B')), at(60, ack('A'))], until: 3000 }, testbed)
    const { body } = await testbed.call(escalate({ fingerprints: [fingerprintOf('A')], onRequest: ['b', 'c'] }).call)
    expect(JSON.parse(body)).toEqual([{ from: 'a', receiver: 'b', alsoDue: ['c'] }])
  })

  test('is in the history of the alert', async () => {
    const explanation = await played({ '5m': escalate({ link }) }).explains('labels=alertname="A"')
    expect(JSON.stringify(explanation.history)).toContain('day-shift escalated to b.')
  })

  test.each([
    [{ link }, 'no further step after c'],
    [{ fingerprints: [fingerprintOf('Z')] }, 'none of the alerts fires'],
    [{ link, createdBy: '' }, 'createdBy must be'],
    [{}, 'either fingerprints or link'],
    [{ link: 'abc' }, 'cut off'],
  ])('is refused for %j after the last step', async (body, message) => {
    await expect(played({ '50m': escalate(body) }).play()).rejects.toThrow(new RegExp(`400.*${message}`))
  })
})
