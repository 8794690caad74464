// The first minutes after a move from Alertmanager. Its log says which incidents are open, but their alerts arrive one
// by one, with the resends.
// @module-tag bulk

import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { alertHash } from '../../src/alerting/notification-log/notification-log-snapshot.ts'
import type { App } from '../../src/app/create-app.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { hour, minute, second } from '../../src/model/time/instant.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { storageOf } from '../support/server-process.ts'
import { memoryStorage } from '../support/storage/memory-storage.ts'
import { entryMessage } from '../support/storage/snapshot-encoder.ts'
import { virtualApp } from '../support/virtual-app.ts'
import { virtualWorld } from './world.ts'

const config = `
route: { receiver: team, group_by: [alertname], group_interval: 1m }
inhibit_rules: [{ source_matchers: [alertname=Cause], target_matchers: [alertname=Symptom] }]
receivers: [{ name: team, webhook_configs: [{ url: 'http://receiver.test' }] }]
`

interface Move {
  /** The alerts that Alertmanager has notified, such as `Down@x`. */
  readonly notified: readonly string[]
  /** The alert that Prometheus sends at this second of each minute. `-Down@x` has resolved. */
  readonly resends: Readonly<Record<number, string>>
  /** The member that starts at this second, or starts again. */
  readonly starts: Readonly<Record<number, number>>
  /** The second at which the play ends. */
  readonly until?: number
  /** The name of an alert whose explanation at the end is added to the result. */
  readonly explains?: string
}

function labelsOf(alert: string) {
  const [alertname = '', instance = ''] = alert.replace('-', '').split('@')
  return { alertname, instance }
}

function logOf(notified: Move['notified'], now: number): Buffer {
  const groups = Map.groupBy(notified.map(labelsOf), ({ alertname }) => `{}:{alertname="${alertname}"}`)
  return Buffer.concat(
    Array.from(groups, ([groupKey, alerts]) =>
      entryMessage({ groupKey, now, firing: alerts.map((labels) => alertHash(LabelSet.fromRecord(labels))) }),
    ),
  )
}

/** Returns the alerts of each notification. */
async function play({ notified, resends, starts, until = 600, explains }: Move): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  const members = Array.from(new Set(Object.values(starts)), () => ({
    storage: memoryStorage(),
    app: undefined as App | undefined,
  }))
  const world = virtualWorld(members.length)
  const { clock } = world
  const begin = clock.now()
  const configFile = await scratch.write('alertmanager.yml', config)
  mkdirSync(`${scratch.path}/data`)
  writeFileSync(`${scratch.path}/data/nflog`, logOf(notified, (begin - 10 * minute) / second))
  const sent: string[] = []

  async function start(index: number): Promise<void> {
    const member = members[index]!
    if (member.app) await world.finish(member.app.close())
    const { flags, ports } = world.connect(index)
    const { openCluster } = ports
    member.app = await virtualApp([`--config.file=${configFile}`, `--storage.path=${scratch.path}/data`, ...flags], {
      ...ports,
      ...(openCluster && {
        // A replica may get the alerts of the others before it has loaded its configuration.
        openCluster: (options) => openCluster(options).finally(() => world.until(clock.now() + second)),
      }),
      clock,
      openStorage: async () => storageOf({ hasEnded: false }, member.storage),
      network: {
        async request({ body }) {
          const { alerts } = JSON.parse(`${body}`) as { alerts: { status: string; labels: Record<string, string> }[] }
          const named = alerts.map(({ status, labels }) => `${status} ${labels.alertname}@${labels.instance}`)
          sent.push(named.join(', '))
          return { status: 200, headers: {}, body: '' }
        },
      },
    })
  }

  async function resend(alert: string): Promise<void> {
    const endsAt = new Date(alert.startsWith('-') ? begin : clock.now() + 4 * minute)
    const payload = [{ labels: labelsOf(alert), startsAt: new Date(begin - hour), endsAt, generatorURL: 'http://p' }]
    for (const { app } of members)
      if (app) await world.finish(app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload }))
  }

  for (let at = 0; at < until; at += 5) {
    await world.until(begin + at * second)
    const index = starts[at]
    const alert = resends[at % 60]
    if (index !== undefined) await start(index)
    if (alert !== undefined) await resend(alert)
  }
  if (explains) {
    const url = `/api/tocsin/v1/explain?fingerprint=${LabelSet.fromRecord(labelsOf(explains)).fingerprint}`
    sent.push((await world.finish(members[0]!.app!.server.inject({ url }))).json().summary)
  }
  for (const { app } of members) if (app) await world.finish(app.close())
  return sent
}

const alone = ['one server', { 0: 0 }] as const
const withRestart = ['a server that restarts amid the first resends', { 0: 0, 30: 0 }] as const
const withReplica = ['a second replica that starts amid the first resends', { 0: 0, 15: 1 }] as const

test.each([alone, withRestart, withReplica])(
  '%s closes no incident before all its alerts were resent',
  async (_, starts) => {
    const sent = await play({
      notified: ['Other@x', 'Down@x', 'Down@y'],
      resends: { 10: 'Other@x', 25: '-Down@x', 55: 'Down@y' },
      starts,
    })
    expect(sent).toEqual(['resolved Down@x, firing Down@y'])
  },
)

test.each([alone, withRestart, withReplica])(
  '%s closes an incident whose only alert has resolved',
  async (_, starts) => {
    const sent = await play({ notified: ['Gone@x', 'Down@x'], resends: { 25: '-Down@x' }, starts })
    expect(sent).toEqual(['resolved Down@x'])
  },
)

test.each([alone, withReplica])('%s pages no symptom before its cause was resent', async (_, starts) => {
  expect(await play({ notified: ['Cause@x'], resends: { 10: 'Symptom@x', 55: 'Cause@x' }, starts })).toEqual([])
})

test('a restart makes no symptom wait again', async () => {
  const sent = await play({ notified: ['Gone@x'], resends: { 10: 'Symptom@x' }, starts: { 0: 0, 120: 0 }, until: 140 })
  expect(sent).toEqual(['firing Symptom@x'])
})

test('a server that keeps restarting closes an incident', async () => {
  const starts = Object.fromEntries(Array.from({ length: 10 }, (_, index) => [index * 60, 0]))
  expect(await play({ notified: ['Gone@x', 'Down@x'], resends: { 10: '-Down@x' }, starts })).toEqual([
    'resolved Down@x',
  ])
})

test('the explanation says why a resolution waits, and until when', async () => {
  const move = { notified: ['Down@x'], resends: { 10: '-Down@x' }, starts: { 0: 0 }, until: 30, explains: 'Down@x' }
  expect(await play(move)).toEqual([
    expect.stringMatching(/Next: .*T12:02:10.* not reported as resolved before .*T12:02:10/s),
  ])
})
