// The default list of `tocsin history` and of the History page says why a receiver did not get an alert.

import { expect, test } from 'vitest'
import type { WireHistory, WireHistorySummary } from '../../../src/features/history/schema.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const rota = { rotations: [{ from: '2026-01-05 12:00', every: '1h', receivers: ['a', 'b'] }] }
const chat = { name: 'chat', webhook_configs: [{ url: 'http://chat', send_resolved: false }] }
const receivers = [
  ...['a', 'b', 'team', 'boss'].map((name) => webhook(name)),
  chat,
  { name: 'primary', rota },
  { name: 'nobody' },
]

async function started(route: object, script: Script = {}) {
  const config = {
    route,
    receivers,
    inhibit_rules: [{ source_matchers: ['alertname="AlertSource"'], target_matchers: ['alertname="AlertA"'] }],
    time_intervals: [{ name: 'lunch', time_intervals: [{ times: [{ start_time: '12:05', end_time: '12:20' }] }] }],
  }
  const server = await withScriptedServices(config, script)
  return Object.assign(server, {
    /** The lines of `tocsin history` about what was not sent, as `12:05 sentence`. */
    async causes(...args: string[]) {
      const stdout = await this.history('--output=json', ...args)
      const entries: WireHistory['entries'] = stdout.split('\n').flatMap((line) => (line ? JSON.parse(line) : []))
      return entries
        .filter(({ kind }) => kind === 'alerts suppressed' || kind === 'notification unnecessary')
        .map(({ at, text }) => `${at.slice(11, 16)} ${text.replace(/2026-01-05T(\d\d:\d\d)[\d:.]*Z/, '$1')}`)
    },
    history: async (...args: string[]) => (await server.command('history', ...args)).stdout,
  })
}

type Server = Awaited<ReturnType<typeof started>>

async function acknowledge(server: Server) {
  const [{ fingerprint }] = await server.call('GET', '/api/v2/alerts')
  await server.call('POST', '/api/tocsin/v1/acknowledgements', { fingerprints: [fingerprint], createdBy: 'ada' })
}

const escalating = { receiver: 'team', group_interval: '30m', escalate: [{ after: '10m', receiver: 'boss' }] }

test.each<[string, object, (server: Server) => Promise<unknown>]>([
  ['silenced by test (test)', {}, (server) => server.silence('AlertA', 7200)],
  ['inhibited by the alert {alertname="AlertSource"}', {}, (server) => server.fire('AlertSource')],
  ['acknowledged by ada', {}, acknowledge],
  ['muted by the time interval lunch', { mute_time_intervals: ['lunch'] }, async () => {}],
])('a step that is %s between two flushes has one entry', async (cause, options, suppress) => {
  await using server = await started({ receiver: 'a', routes: [{ ...escalating, ...options }] })
  await server.fire('AlertA')
  await server.until(300)
  await suppress(server)
  await server.until(700)
  await server.restart()
  await server.until(1100)
  expect(await server.causes('AlertA', '--receiver=boss')).toEqual([
    `12:05 The escalation to boss, due at 12:10, was stopped: ${cause}.`,
  ])
})

test('only the steps that were still to come are stopped, and a rota names who would have been paged', async () => {
  const escalate = [...escalating.escalate, { after: '70m', receiver: 'primary' }]
  await using server = await started({ ...escalating, escalate })
  await server.fire('AlertA')
  await server.until(900)
  await server.silence('AlertA', 60)
  await server.until(930)
  const line =
    '12:15 The escalation to primary, due at 13:10, was stopped: silenced by test (test). It was meant for b.'
  expect(await server.causes()).toEqual([line])
  expect(await server.causes('--receiver=b')).toEqual([line])
})

test("a member's history has what was suppressed in its own shifts", async () => {
  await using server = await started({ receiver: 'primary' })
  await server.silence('AlertA', 9000)
  await server.fire('AlertA')
  await server.until(4000)
  const line = (at: string, member: string) =>
    `${at} primary was not notified: silenced by test (test). ${member} was on call.`
  expect(await server.causes('--receiver=a')).toEqual([line('12:00', 'a')])
  expect(await server.causes('--receiver=b')).toEqual([line('13:00', 'b')])
  expect(await server.causes('--receiver=primary')).toEqual([line('12:00', 'a'), line('13:00', 'b')])
})

test('a receiver without integrations has each firing once, however its group changes', async () => {
  await using server = await started({ receiver: 'nobody', group_by: [] })
  await server.fire('AlertA AlertB')
  await server.until(400)
  await server.fire('AlertC')
  await server.resolve('AlertA')
  await server.until(700)
  await server.fire('AlertB')
  await server.until(1000)
  await server.fire('AlertA')
  await server.until(90_000)
  const line = (at: string) => `${at} nobody was not notified: it has no integrations.`
  expect(await server.causes('AlertA')).toEqual([line('12:00'), line('12:20')])
  expect(await server.causes('AlertB')).toEqual([line('12:00')])
  expect(await server.causes('--receiver=nobody')).toEqual([line('12:00'), line('12:10'), line('12:20')])
})

test('an alert that resolves within group_wait is listed once, although its resolution is resent', async () => {
  await using server = await started({ receiver: 'team', group_wait: '30s' })
  const startsAt = new Date(server.now())
  await server.fire('AlertA')
  await server.until(10)
  const resolved = [{ labels: { alertname: 'AlertA' }, startsAt, endsAt: new Date(server.now()) }]
  // The store forgets the alert in between.
  for (let minute = 1; minute <= 45; minute++) {
    await server.call('POST', '/api/v2/alerts', resolved)
    await server.until(10 + 60 * minute)
  }
  expect(await server.causes()).toEqual([
    '12:00 team (webhook) was not notified, because the alerts resolved before group_wait elapsed.',
  ])
})

test('so is a short-lived alert that a message without resolutions leaves out', async () => {
  await using server = await started({ receiver: 'chat', group_by: [], group_wait: '30s' })
  await server.fire('AlertA AlertB')
  await server.until(10)
  await server.resolve('AlertB')
  await server.until(100)
  await server.fire('AlertC')
  await server.until(110)
  await server.resolve('AlertC')
  await server.until(1000)
  expect(server.accepted).toEqual(['30 chat AlertA'])
  expect(await server.causes('AlertA')).toEqual([])
  expect(await server.causes()).toEqual([
    '12:00 chat (webhook) was not notified, because the alerts resolved before group_wait elapsed.',
    '12:05 chat (webhook) was not notified, because the alerts resolved before any of them was sent.',
  ])
})

test('the failed resend of a dead letter counts as one attempt', async () => {
  const script: Script = { http: () => ({ status: 400 }) }
  await using server = await started({ receiver: 'team' }, script)
  await server.fire('AlertA')
  await server.until(10)
  script.http = () => ({ status: 503 })
  const [{ id }] = await server.call('GET', '/api/tocsin/v1/dead-letters')
  await server.call('POST', '/api/tocsin/v1/dead-letters/resend', { id })
  await server.until(20)
  const { integrations }: WireHistorySummary = await server.call('GET', '/api/tocsin/v1/history/summary')
  expect(server.attempts).toHaveLength(2)
  expect(integrations[0]?.failedAttempts).toBe(2)
})

test.each([
  ['alone', 'AlertA', false],
  ['beside a firing alert', 'AlertA AlertB', false],
  ['under a silence', 'AlertA AlertB', true],
])('a delivered resolution that is resent %s is not listed as unsent', async (_, names, isSilenced) => {
  await using server = await started({ receiver: 'team', group_by: [], group_interval: '1m' })
  const startsAt = new Date(server.now())
  await server.fire(names)
  await server.until(10)
  const resolved = [{ labels: { alertname: 'AlertA' }, startsAt, endsAt: new Date(server.now()) }]
  for (let minute = 1; minute <= 15; minute++) {
    await server.call('POST', '/api/v2/alerts', resolved)
    await server.until(10 + 60 * minute)
    if (isSilenced && minute === 1) await server.silence('AlertA', 3600)
  }
  const query = 'filter=alertname=AlertA&kind=notification+unnecessary&kind=alerts+suppressed'
  expect((await server.call('GET', `/api/tocsin/v1/history?${query}`)).entries).toEqual([])
})

test('an alert that ends under a silence, which ends before the next flush, was not too short', async () => {
  await using server = await started({ receiver: 'team' })
  await server.silence('AlertA', 1100)
  await server.fire('AlertA')
  await server.until(1000)
  await server.resolve('AlertA')
  await server.until(1500)
  expect((await server.causes('AlertA')).at(-1)).toBe(
    '12:20 team (webhook) was not notified of these alerts, which had been suppressed and have resolved.',
  )
})

test('a removed acknowledgement has not run out, even if no one has given a name', async () => {
  await using server = await started({ receiver: 'team' })
  await server.fire('AlertA')
  await acknowledge(server)
  const [{ fingerprint }] = await server.call('GET', '/api/v2/alerts')
  await server.call('DELETE', `/api/tocsin/v1/acknowledgements?fingerprint=${fingerprint}`)
  await server.until(10)
  expect(await server.history()).toContain('Someone removed the acknowledgement by ada.')
})

test('an alert that ends while its receiver fails was not too short', async () => {
  await using server = await started({ receiver: 'team' }, { http: () => ({ status: 503 }) })
  await server.fire('AlertA')
  await server.until(1000)
  await server.resolve('AlertA')
  await server.until(1500)
  expect(await server.causes('AlertA')).toEqual([
    '12:20 team (webhook) had accepted no attempt to send these alerts before they resolved.',
  ])
})

test.each([
  [['cluster=eu1'], true],
  [['cluster=eu2', 'job=db'], true],
  [['cluster=~eu.*'], true],
  [['cluster=eu1', 'team!=web'], true],
  [['cluster=eu3'], false],
  [['cluster=eu1', 'job=web'], false],
  [['team!=web'], false],
])('%j finds a silence by its matchers: %s', async (filter, isFound) => {
  await using server = await started({ receiver: 'team' })
  await server.call('POST', '/api/v2/silences', {
    matchers: [
      { name: 'cluster', value: 'eu1|eu2', isRegex: true },
      { name: 'job', value: 'db', isRegex: false },
    ],
    startsAt: new Date(server.now()),
    endsAt: '2026-01-05T14:00:00Z',
    createdBy: 'ada',
    comment: 'storm',
  })
  const shown = /ada created a silence: storm +\{cluster=~"eu1\|eu2", job="db"\} until 2026-01-0[56]/
  expect(shown.test(await server.history(...filter))).toBe(isFound)
})
