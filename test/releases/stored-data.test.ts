// What a release has stored opens whole: today's server starts on each recorded data directory, in virtual time from
// the moment at which the release ended.
// @module-tag bulk

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseDocument } from 'yaml'
import { NotificationLog } from '../../src/alerting/notification-log/notification-log.ts'
import { createApp } from '../../src/app/create-app.ts'
import { parseOptions } from '../../src/app/options.ts'
import { systemPorts } from '../../src/app/ports.ts'
import { JoinedMarker } from '../../src/cluster/gossip/joined-marker.ts'
import { numberOf } from '../../src/features/history/entry-ids.ts'
import { expandRecurrence } from '../../src/features/schedules/recurrence/expand-recurrence.ts'
import { EventBus } from '../../src/model/events/event-bus.ts'
import { day, hour, minute, second } from '../../src/model/time/instant.ts'
import { openSqliteStorage } from '../../src/platform/storage/sqlite/sqlite-storage.ts'
import { ManualClock } from '../support/manual-clock.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'
import { loggedHistory } from '../support/storage/history.ts'
import { mustRun, recordedReleases, recordings } from './release.ts'
import { burstSize, mailPort, readStoredState, type StateRecording, signals } from './stored-state.ts'

async function start(folder: string, clock: ManualClock) {
  const parsed = parseOptions([
    `--config.file=${folder}/alertmanager.yml`,
    `--storage.path=${folder}/data`,
    '--web.external-url=http://tocsin.example',
    '--cluster.listen-address=',
  ])
  if (!parsed.ok) throw new Error(parsed.message)
  const log: string[] = []
  const sent: string[] = []
  const closed: Record<string, string> = {}
  const app = await createApp(parsed.options, {
    ...systemPorts({ clock, logSink: { write: (line) => void log.push(line) } }),
    processMetrics: false,
    // On a virtual clock, a real thread would seem to hang.
    openThreadedNetwork: undefined,
    composerThreads: 0,
    openHistory: (file) => loggedHistory(file, clock),
    expandRecurrence: async (input) => expandRecurrence(input),
    network: {
      async request({ url, body }) {
        const { pathname } = new URL(url)
        const message = JSON.parse(typeof body === 'string' ? body : new TextDecoder().decode(body))
        for (const { labels, status } of message.alerts) sent.push(`${pathname} ${labels.alertname} ${status}`)
        if (message.status === 'resolved') closed[pathname] = message.groupKey
        return { status: 200, headers: {}, body: '' }
      },
    },
  })
  const get = async (path: string) => (await app.server.inject(path)).json()
  const post = async (alert: object) => {
    const { statusCode } = await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [alert] })
    expect(statusCode).toBe(200)
  }
  const sentTo = (path: string) => sent.filter((line) => line.startsWith(`${path} `))
  const close = async () => {
    await app.close()
    expect(log.filter((line) => line.includes('Storage failed'))).toEqual([])
  }
  return { app, get, post, sentTo, log, sent, closed, [Symbol.asyncDispose]: close }
}

function openStorage({ path, clock }: { readonly path: string; readonly clock: ManualClock }) {
  return openSqliteStorage({ clock, bus: new EventBus(), directory: join(path, 'data'), sync: 'interval' })
}

const fingerprintOf = ({ fingerprint }: { fingerprint?: string }) => fingerprint

for (const release of recordedReleases())
  describe(`the data directory of ${release}`, () => {
    describe.each(signals)('after %s', (signal) => {
      const recording: StateRecording = JSON.parse(readFileSync(join(recordings, release, `${signal}.json`), 'utf8'))
      const hasAdditions = recording.history !== undefined

      async function unpack() {
        const scratch = await scratchDirectory()
        await mustRun(['tar', '-xzf', join(recordings, release, `${signal}.tar.gz`), '--no-same-owner'], scratch.path)
        return Object.assign(scratch, { clock: new ManualClock(Date.parse(recording.at)) })
      }

      test('opens whole and without a complaint, and again after that', async () => {
        await using folder = await unpack()
        for (const _ of ['migrating', 'migrated']) {
          await using server = await start(folder.path, folder.clock)
          const named = async (name: string) =>
            (await server.get(`/api/v2/alerts?filter=alertname=${name}`)).map(fingerprintOf)
          const burst = new Set(await named('Burst'))
          // This alert is unconfirmed, so each start gives it a later end.
          const added = burst.union(new Set(await named('Interrupted')))
          expect(added.size - burst.size).toBe(recording.endedUnreported ? 1 : 0)
          const withoutAdded = (body: unknown) =>
            Array.isArray(body) ? body.filter((item) => !added.has(fingerprintOf(item))) : body
          const state = await readStoredState(async (path) => withoutAdded(await server.get(path)))
          // After a start, group_wait counts from the arrival of the alert, which may be a millisecond before its group
          // was opened.
          const timers = Object.entries(recording.state.timers).map(([group, at]) => [group, expect.closeTo(at, -1)])
          expect(state).toMatchObject({
            ...Object.fromEntries(Object.entries(recording.state).map(([kind, body]) => [kind, withoutAdded(body)])),
            timers: Object.fromEntries(timers),
          })
          // The recorded configurations have an unused receiver, a heartbeat on a route with steps, or a part with a
          // mistake.
          expect(
            server.log.filter(
              (line) => !/level=INFO|no route uses|escalates the heartbeat|conf\.d\/db\.yml/.test(line),
            ),
          ).toEqual([])
          expect(burst.size).toBe(hasAdditions ? burstSize : 0)
          if (!hasAdditions) continue
          const history = async (query: string) =>
            (await server.get(`/api/tocsin/v1/history?limit=1000&${query}`)).entries
          // An entry may have been extended after it was recorded, and its text is not stored. Nor are the digits of
          // its id that name the instance.
          const entries = (recording.history ?? []).map(({ text: _, times: __, until: ___, id, ...stored }) => ({
            ...stored,
            id: numberOf(Number(id)),
          }))
          expect((await history('')).slice(-entries.length)).toMatchObject(entries)
          expect(await history('filter=alertname=Burst&kind=alert firing')).toHaveLength(burstSize)
        }
      })

      test('sends what was due once, and nothing that was sent before', async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        await folder.clock.advance(19 * minute)
        expect(server.sent).not.toContain('/patient Waiting firing')
        const payload = [{ labels: { alertname: 'New', team: 'db' }, endsAt: '2999-01-01T00:00:00Z' }]
        await server.app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload })
        await folder.clock.advance(25 * hour)
        expect(server.sent.toSorted()).toEqual(
          [
            '/chat Recovered resolved',
            '/patient Waiting firing',
            '/refusing Refused firing',
            '/down Undelivered firing',
            ...(hasAdditions
              ? ['/limited TocsinDigest firing', '/limited Held firing', '/db New firing']
              : ['/chat New firing']),
            ...(JSON.stringify(recording.state.alerts).includes('"OnCall"') ? ['/on-call-b OnCall firing'] : []),
            ...(recording.endedUnreported ? ['/interrupted Interrupted resolved', '/brisk Hushed resolved'] : []),
            ...(recording.maybeResolved ? ['/proxied Unclear resolved'] : []),
          ].sort(),
        )
      })

      if (recording.incidents === undefined) return

      test("closes a rota's incidents under their keys, and pages no member again", async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        await folder.clock.advance(2 * hour)
        const [{ labels, startsAt }] = await server.get('/api/v2/alerts?filter=alertname=HandedOver')
        const payload = [{ labels, startsAt, endsAt: new Date(folder.clock.now()).toISOString() }]
        await server.app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload })
        await folder.clock.advance(2 * hour)
        expect(server.sent.filter((line) => line.startsWith('/member-')).sort()).toEqual([
          '/member-a HandedOver resolved',
          '/member-b HandedOver resolved',
        ])
        expect(server.closed).toMatchObject({ ...recording.incidents })
      })

      test('delivers the deferred mail to the recipient that lacks it', async () => {
        await using folder = await unpack()
        await using relay = await smtpPeer({}, { port: mailPort })
        await using _ = await start(folder.path, folder.clock)
        await folder.clock.advance(second)
        await relay.received()
        const [{ lines, mails } = { lines: [], mails: [] }] = relay.sessions
        expect(lines.filter((line) => line.startsWith('RCPT'))).toEqual(['RCPT TO:<late@example.org>'])
        expect(mails).toEqual([expect.stringContaining('Mailed')])
      })

      const { incidents, endedUnreported } = recording
      if (endedUnreported === undefined) return

      test("has a key of its own for each member's incident", () => {
        expect(incidents).toEqual({
          '/member-a': expect.stringContaining('{tocsin_member="member-a"}'),
          '/member-b': expect.stringContaining('{tocsin_member="member-b"}'),
        })
      })

      test('notifies the alert that has resolved under a silence when it fires again', async () => {
        await using folder = await unpack()
        // By default, the start closes the incident, and the alert is new anyway.
        const config = parseDocument(readFileSync(join(folder.path, 'alertmanager.yml'), 'utf8'))
        config.setIn(['route', 'notify_resolved_when_muted'], false)
        await folder.write('alertmanager.yml', String(config))
        await using server = await start(folder.path, folder.clock)
        const [{ id }] = await server.get('/api/v2/silences?filter=alertname=~"Hushed"')
        await server.app.server.inject({ method: 'DELETE', url: `/api/v2/silence/${id}` })
        await folder.clock.advance(2 * hour)
        await server.post({ labels: { alertname: 'Hushed', team: 'brisk', severity: 'critical' } })
        await folder.clock.advance(minute)
        expect(server.sentTo('/brisk')).toEqual(['/brisk Hushed firing'])
      })

      test('has an entry that lists the alert as firing that has resolved under a silence', async () => {
        await using folder = await unpack()
        await using storage = await openStorage(folder)
        await using log = new NotificationLog({
          clock: folder.clock,
          bus: new EventBus(),
          storage,
          retention: 120 * hour,
        })
        expect([...log.entries()].filter(({ receiver }) => receiver === 'brisk')).toMatchObject([
          { groupKey: endedUnreported['/brisk'], firing: [expect.any(String)], resolved: [] },
        ])
      })

      test('closes the incident of that alert once, and its group goes on under its key', async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        await folder.clock.advance(minute)
        const [{ id }] = await server.get('/api/v2/silences?filter=alertname=~"Hushed"')
        expect((await server.app.server.inject({ method: 'DELETE', url: `/api/v2/silence/${id}` })).statusCode).toBe(
          200,
        )
        // By then the deferred mail is given up. A shutdown would wait for its attempt, on a clock that no one
        // advances.
        await folder.clock.advance(2 * hour)
        expect(server.sentTo('/brisk')).toEqual(['/brisk Hushed resolved'])
        expect(server.closed['/brisk']).toBe(endedUnreported['/brisk'])

        const labels = { alertname: 'Hushed', team: 'brisk', instance: 'another' }
        await server.post({ labels, endsAt: new Date(folder.clock.now() + minute).toISOString() })
        await folder.clock.advance(2 * minute)
        expect(server.sentTo('/brisk').slice(1)).toEqual(['/brisk Hushed firing', '/brisk Hushed resolved'])
        expect(server.closed['/brisk']).toBe(endedUnreported['/brisk'])
      })

      test('still waits for the resend of an alert from before a downtime, and keeps its incident', async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        await folder.clock.advance(second)
        expect(server.sentTo('/interrupted')).toEqual([])
        await server.post({
          labels: { alertname: 'Interrupted', team: 'interrupted' },
          generatorURL: 'http://prometheus.example/graph',
          endsAt: new Date(folder.clock.now() + 90 * minute).toISOString(),
        })
        await folder.clock.advance(80 * minute)
        expect(server.sentTo('/interrupted')).toEqual([])
        await folder.clock.advance(hour)
        expect(server.sentTo('/interrupted')).toEqual(['/interrupted Interrupted resolved'])
        expect(server.closed['/interrupted']).toBe(endedUnreported['/interrupted'])
      })

      if (recording.maybeResolved === undefined) return

      test('notifies an alert that returns after a resolution with an unclear outcome', async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        const endsAt = new Date(folder.clock.now() + day).toISOString()
        await server.post({ labels: { alertname: 'Unclear', team: 'proxied' }, endsAt })
        await folder.clock.advance(2 * hour)
        expect(server.sentTo('/proxied')).toEqual(['/proxied Unclear firing'])
      })

      test('remembers that a replica had joined', async () => {
        await using folder = await unpack()
        await using storage = await openStorage(folder)
        expect(new JoinedMarker(storage).wasSet).toBe(true)
      })

      const { deletedSchedule } = recording
      if (deletedSchedule === undefined) return

      test('closes an incident whose log entry has expired under a silence', async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        const [{ labels, startsAt }] = await server.get('/api/v2/alerts?filter=alertname=Forgotten')
        await server.post({ labels, startsAt, endsAt: new Date(folder.clock.now()).toISOString() })
        await folder.clock.advance(3 * hour)
        expect(server.sentTo('/forgotten')).toEqual(['/forgotten Forgotten resolved'])
      })

      test("keeps the silence that a schedule's deletion has spared, and restores its edits", async () => {
        await using folder = await unpack()
        await using server = await start(folder.path, folder.clock)
        const pending = async (team: string) =>
          (await server.get(`/api/v2/silences?filter=team=${team}`)).filter(
            ({ status }: { status: { state: string } }) => status.state === 'pending',
          )
        await folder.clock.advance(hour)
        expect(await pending('spared')).toHaveLength(1)
        const headers = { 'x-tocsin-based-on': deletedSchedule.updatedAt }
        await server.app.server.inject({
          method: 'POST',
          url: '/api/tocsin/v1/schedules',
          headers,
          payload: deletedSchedule,
        })
        expect(await pending('backups')).toContainEqual(expect.objectContaining({ comment: 'edited' }))
      })
    })
  })
