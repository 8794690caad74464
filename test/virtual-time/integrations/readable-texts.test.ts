// What a person reads with `message_style: readable`, from the alerts that clients post to the title and the text of a
// webhook.
// @module-tag bulk

import { expect, test } from 'vitest'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { ack, escalateNow, type Steps, timelineOf } from '../../support/timeline/intervention-words.ts'
import { config, defaultTimings, receiver, webhook, type YamlObject } from '../../support/timeline/timeline-words.ts'

const at = (minutes: number) => new Date(Date.UTC(2026, 0, 5, 12, minutes)).toISOString()
const labelsOf = (instance: string) => ({ alertname: 'DiskFull', cluster: 'eu-1', severity: 'critical', instance })
const posted = (...body: object[]) => ({ call: { method: 'POST', path: '/api/v2/alerts', body } }) as const
const disk = (instance: string, from: number, until = 1000) => ({
  labels: labelsOf(instance),
  annotations: { summary: `The disk is 9${instance.at(-1)} % full`, runbook_url: 'https://wiki.example/disk' },
  generatorURL: 'https://prometheus.example/graph',
  startsAt: at(from),
  endsAt: at(until),
})
const acknowledge = (instance: string, fields: object = {}) =>
  ack('', { fingerprints: [LabelSet.fromRecord(labelsOf(instance)).fingerprint], createdBy: 'day-shift', ...fields })

/** Returns the last message, with only the names of its links. */
async function lastMessage(steps: Steps, until: string, { route = {}, a = {} }: Record<string, YamlObject> = {}) {
  const yaml = config({
    global: { message_style: 'readable', time_zone: 'Asia/Tokyo' },
    route: { ...defaultTimings, group_by: ['alertname', 'cluster'], ...route },
    receivers: [{ ...webhook('a'), ...a }, webhook('b')],
  })
  const requests = await timelineOf(yaml, steps).until(until).play()
  const { title, text } = (requests.at(-1)?.payload ?? {}) as { title?: string; text?: string }
  return `${title}\n${text}`.replace(/\n([\w ]+): http\S+/g, ' [$1]')
}

test('what has changed since the last message', async () => {
  const steps = {
    '0s': posted(disk('db-1', -95), disk('db-2', -14), disk('db-3', 0)),
    '1m': acknowledge('db-1'),
    '25m': posted(disk('db-7', 25), disk('db-3', 0, 25)),
  }
  expect(await lastMessage(steps, '31m', { a: { acknowledge_links: true } })).toMatchInlineSnapshot(`
    "DiskFull in eu-1: 1 new (critical), 2 still firing, 1 resolved [Acknowledge]
    NEW critical db-7: The disk is 97 % full (since 21:25)
    Still firing: db-1 (2 h, acknowledged by day-shift), db-2 (44 min)
    Resolved: db-3, after 25 min [Silence] [Runbook] [Source]"
  `)
})

test.each([
  ['day-shift', 'day-shift is'],
  ['storage', '2 people are'],
])('alerts that day-shift and %s have all acknowledged', async (createdBy, who) => {
  const steps = {
    '0s': posted(disk('db-1', 0), disk('db-2', 0)),
    '5s': [acknowledge('db-1'), acknowledge('db-2', { createdBy })],
  }
  expect(await lastMessage(steps, '1m')).toContain(
    `[ACKNOWLEDGED] DiskFull in eu-1: 2 new (critical)\n${who} already working on this.`,
  )
})

test('a new shift learns that it takes over, from whom, and what they have noted', async () => {
  const shift = { recurrence: { rrule: 'FREQ=DAILY', start: '2026-01-05T12:30', duration: '8h' } }
  const yaml = config({
    global: { message_style: 'readable' },
    route: { ...defaultTimings, routes: [{ receiver: 'a', active_time_intervals: ['late'] }] },
    receivers: [webhook('a')],
    time_intervals: [{ name: 'late', time_intervals: [shift] }],
  })
  const steps = { '0s': posted(disk('db-1', 0)), '5m': acknowledge('db-1', { comment: '@all do not\nrestart' }) }
  const [request] = await timelineOf(yaml, steps).until('40m').play()
  expect(request?.payload).toMatchObject({
    title: expect.stringContaining('HANDOVER'),
    text: expect.stringMatching(/day-shift is already.*note: "＠all do not restart".*Your shift has begun/s),
  })
})

test('a message has a command and a link as they were written', async () => {
  const route = { ...defaultTimings, escalate: [{ after: '1h', receiver: 'b' }] }
  const yaml = config({ global: { message_style: 'readable' }, route, receivers: [webhook('a'), webhook('b')] })
  const annotations = { dashboard_url: 'https://grafana.example/d/1?disk=data one' }
  const comment = 'du -s /var/log/* > sizes'
  const steps = {
    '0s': posted({ ...disk('db-1', 0), labels: { alertname: 'A' }, annotations }),
    '5m': escalateNow('A', { comment }),
  }
  const { text } = ((await timelineOf(yaml, steps).until('6m').play()).at(-1)?.payload ?? {}) as { text?: string }
  expect(text).toContain(comment)
  expect(text?.match(/disk=\S*/g)).toEqual(['disk=data%20one'])
})

test('an alert that times out', async () => {
  expect(
    await lastMessage({ '0s': posted(disk('db-1', 0, 4)) }, '6m', { a: { time_zone: 'UTC' } }),
  ).toMatchInlineSnapshot(`
    "DiskFull on db-1 in eu-1: 1 no longer reported
    What is no longer reported may still be broken: check its source.
    No longer reported: db-1, last seen 12:00
    Labels: severity=critical [Source]"
  `)
})

test('a reminder', async () => {
  expect(await lastMessage({ '0s': posted(disk('db-1', 0)) }, '5h')).toMatchInlineSnapshot(`
    "DiskFull on db-1 in eu-1: 1 still firing (critical)
    This is a reminder.
    Still firing: critical db-1: The disk is 91 % full (4 h) [Silence] [Runbook] [Source]"
  `)
})

test('an escalation', async () => {
  const route = { escalate: [{ after: '15m', receiver: 'b' }] }
  expect(await lastMessage({ '0s': posted(disk('db-1', 0)) }, '16m', { route })).toMatchInlineSnapshot(`
    "[ESCALATED] DiskFull on db-1 in eu-1: 1 new (critical)
    Escalated from a: no one has answered for 15 min.
    NEW critical db-1: The disk is 91 % full (since 21:00) [Silence] [Runbook] [Source]"
  `)
})

test.each<[string, Steps, string]>([
  ['is down', {}, 'a could not be reached'],
  ['has recovered', { '5m': receiver('/a', { answers: 200 }) }, 'no one has answered'],
])('an escalation from a receiver that %s', async (_, more, cause) => {
  const route = { escalate: [{ after: '14m', receiver: 'b' }] }
  const steps = { '0s': [receiver('/a', { answers: 403 }), posted(disk('db-1', 0))], ...more }
  expect(await lastMessage(steps, '15m', { route })).toContain(`Escalated from a: ${cause} for 14 min.`)
})

test('an escalation from a receiver that has gone down after its first page', async () => {
  const route = { escalate: [{ after: '15m', receiver: 'b' }] }
  const steps = {
    '0s': posted(disk('db-1', 0)),
    '2m': [acknowledge('db-1', { endsAt: at(60) }), receiver('/a', { answers: 403 })],
  }
  expect(await lastMessage(steps, '1h15m10s', { route })).toContain('a could not be reached for 15 min.')
})

test('the first end of several acknowledgements, in the zone of the receiver', async () => {
  const steps = {
    '0s': posted(disk('db-1', 0), disk('db-2', 0), disk('db-3', 0)),
    '5s': [acknowledge('db-1', { endsAt: at(240) }), acknowledge('db-2', { endsAt: at(82) }), acknowledge('db-3')],
  }
  expect(await lastMessage(steps, '1m')).toContain('The acknowledgement runs out at 22:22.')
})

test('a fallback', async () => {
  const steps = { '0s': [receiver('/a', { answers: 403 }), posted(disk('db-1', 0))] }
  expect(await lastMessage(steps, '3m', { a: { fallback: 'b', fallback_after: '1m' } })).toMatchInlineSnapshot(`
    "[FALLBACK] DiskFull on db-1 in eu-1: 1 new (critical)
    You get this because a could not be reached.
    NEW critical db-1: The disk is 91 % full (since 21:00) [Silence] [Runbook] [Source]"
  `)
})

test('a digest, in which only some alerts are new', async () => {
  const other = {
    labels: { alertname: 'Lag', cluster: 'eu-1', job: 'queue', severity: 'warning' },
    annotations: { message: '40 s behind' },
    startsAt: at(1),
    endsAt: at(1000),
  }
  const steps = { '0s': posted(disk('db-1', 0)), '1m': posted(other, disk('db-2', 1)) }
  expect(
    await lastMessage(steps, '61m', { a: { rate_limit: { notifications: 1, per: '1h' } } }),
  ).toMatchInlineSnapshot(`
    "[DIGEST] DiskFull, Lag in eu-1: 2 new (1 critical), 1 still firing
    A rate limit has held these alerts back, so they come together.
    NEW critical DiskFull db-2: The disk is 92 % full (since 21:01) [Silence] [Runbook] [Source]
    NEW warning Lag queue: 40 s behind (since 21:01) [Silence]
    Still firing: DiskFull db-1 (critical, 1 h) [Silence all]"
  `)
})

test('a notice', async () => {
  const steps = {
    '0s': posted(disk('db-1', 0)),
    '1m': acknowledge('db-1', { endsAt: at(61), comment: 'Deleting backups' }),
  }
  expect(await lastMessage(steps, '2m', { a: { send_acknowledged: true } })).toMatchInlineSnapshot(`
    "day-shift acknowledged DiskFull until 22:01: Deleting backups
    {alertname="DiskFull", cluster="eu-1", instance="db-1", severity="critical"} [Open]"
  `)
})

test('alerts of Kubernetes, which share their summary and have the labels of their exporter', async () => {
  const exporter = {
    job: 'kube-state-metrics',
    pod: 'kube-state-metrics-5d8f',
    instance: '10.42.0.7:8080',
    endpoint: 'http',
  }
  const node = (name: string, severity: string) => ({
    labels: { alertname: 'NodeNotReady', cluster: 'eu-1', team: 'platform', node: name, severity, ...exporter },
    annotations: { summary: 'A node is not ready.', description: `${name} has been\nunready for 15 minutes.` },
  })
  expect(
    await lastMessage({ '0s': posted(node('n-1', 'warning'), node('n-2', 'critical')) }, '1m'),
  ).toMatchInlineSnapshot(`
    "NodeNotReady in eu-1: 2 new (1 critical)
    A node is not ready.
    NEW critical n-2 (since 21:00)
    n-2 has been
    unready for 15 minutes.
    NEW warning n-1 (since 21:00)
    n-1 has been
    unready for 15 minutes.
    Common labels: team=platform, pod=kube-state-metrics-5d8f, instance=10.42.0.7:8080, job=kube-state-metrics, endpoint=http [Silence]"
  `)
})

test('a receiver can keep the style of Alertmanager', async () => {
  expect(await lastMessage({ '0s': posted(disk('db-1', 0)) }, '1m', { a: { message_style: 'alertmanager' } })).toBe(
    'undefined\nundefined',
  )
})
