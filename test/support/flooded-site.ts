// Servers in virtual time that have room for only a few hundred alerts, with a client that floods them.

import { onTestFinished } from 'vitest'
import type { App } from '../../src/app/create-app.ts'
import { type Duration, hour } from '../../src/model/time/instant.ts'
import { openSqliteStorage } from '../../src/platform/storage/sqlite/sqlite-storage.ts'
import { virtualWorld } from '../whole/world.ts'
import { scratchDirectory } from './scratch-directory.ts'
import { memoryHistory } from './storage/history.ts'
import { virtualApp } from './virtual-app.ts'

type Labels = Record<string, string>

/** About 750 alerts in one group, or 130 in groups of their own. */
export const smallCapacity = 1_500_000

/** Returns the labels of the alerts of a rule that has one for each path. */
export function paths(count: number, { from = 0, ...more }: { from?: number; alertname?: string; team?: string } = {}) {
  return Array.from({ length: count }, (_, index) => ({ alertname: 'PathErrors', path: `/${from + index}`, ...more }))
}

/** The receiver `web` gets all alerts, except those of the team `db`. */
export function floodConfig({ route = {}, ...more }: Record<string, object> = {}) {
  const receiver = (name: string) => ({ name, webhook_configs: [{ url: `http://example.org/${name}` }] })
  return {
    route: {
      receiver: 'web',
      group_by: ['alertname'],
      group_wait: '10s',
      group_interval: '1m',
      routes: [{ receiver: 'db', matchers: ['team=db'] }],
      ...route,
    },
    receivers: [receiver('web'), receiver('db'), receiver('lead')],
    ...more,
  }
}

export interface Sent {
  readonly receiver: string
  readonly status: string
  readonly alerts: readonly { readonly status: string; readonly labels: Labels; readonly annotations: Labels }[]
}

/** Everything is closed when the test has ended. */
export async function floodedSite(config: object = floodConfig(), members = 1) {
  const world = virtualWorld(members)
  const { clock } = world
  // Replicas wait for each other in virtual time. A single server uses a real disk instead, so time must stand still.
  const finish = <T>(work: Promise<T>) => (members > 1 ? world.finish(work) : work)
  const scratch = await scratchDirectory()
  const configure = (next: object) => scratch.write('alertmanager.yml', JSON.stringify(next))
  const configFile = await configure(config)
  const sent: Sent[] = []
  const running = new Set<App>()
  const histories = Array.from({ length: members }, () => memoryHistory(clock))
  const receivers = { status: 200 }
  onTestFinished(async () => {
    await finish(Promise.all(running.values().map((app) => app.close())))
    await scratch[Symbol.asyncDispose]()
  })

  async function start({ member = 0, capacity = smallCapacity, flags = [] as string[] } = {}) {
    const connection = world.connect(member)
    const directory = `${scratch.path}/${member}`
    const log: string[] = []
    const app = await finish(
      virtualApp([`--config.file=${configFile}`, `--storage.path=${directory}`, ...connection.flags, ...flags], {
        ...connection.ports,
        clock,
        capacity,
        ...(members === 1 && { openStorage: (options) => openSqliteStorage({ ...options, sync: 'interval' }) }),
        openHistory: () => histories[member]!,
        logSink: { write: (line) => void log.push(line) },
        network: {
          async request({ body = '' }) {
            if (receivers.status === 200) sent.push(JSON.parse(Buffer.from(body).toString()))
            return { status: receivers.status, headers: {}, body: '' }
          },
        },
      }),
    )
    running.add(app)
    const request = (url: string, payload?: object) =>
      finish(app.server.inject(payload ? { method: 'POST', url, payload } : { url }))
    const get = async (url: string) => (await request(url)).json()
    /** Like Prometheus, which resends an alert with the same start. */
    const send = (alerts: readonly Labels[], duration: Duration, more: object) =>
      request(
        '/api/v2/alerts',
        alerts.map((labels) => {
          const startsAt = starts.getOrInsert(JSON.stringify(labels), new Date(clock.now()))
          return { labels, startsAt, endsAt: new Date(clock.now() + duration), generatorURL: 'http://p/', ...more }
        }),
      )
    return {
      directory,
      log,
      request,
      get,
      fire: (alerts: readonly Labels[], more: object = {}) => send(alerts, 4 * hour, more),
      resolve: (alerts: readonly Labels[]) => send(alerts, 0, {}),
      reload: () => finish(app.reload()),
      /** Returns the labels of the firing alerts with a name. */
      held: async (name = 'PathErrors'): Promise<Labels[]> =>
        (await get(`/api/v2/alerts?filter=alertname=${name}`)).map(({ labels }: { labels: Labels }) => labels),
      problems: async (): Promise<Labels[]> => (await get('/api/tocsin/v1/operation')).problems,
      metrics: async () => (await request('/metrics')).body,
      silence: (value: string, more: object = {}) =>
        request('/api/v2/silences', {
          matchers: [{ name: 'alertname', value, isRegex: false }],
          startsAt: new Date(clock.now()),
          endsAt: new Date(clock.now() + 4 * hour),
          createdBy: 'bot',
          comment: 'maintenance',
          ...more,
        }),
      stop: () => finish(Promise.all([running.delete(app), app.close()])),
    }
  }

  const starts = new Map<string, Date>()
  return {
    clock,
    start,
    configure,
    receivers,
    isolate: world.isolate,
    /** Lets time pass, and returns what was sent since the last call. */
    async wait(duration: Duration): Promise<Sent[]> {
      await world.until(clock.now() + duration)
      return sent.splice(0)
    },
  }
}

/** Returns a line such as `web firing PathErrors 700+3` for each message: the numbers of firing and resolved alerts. */
export function summaries(sent: readonly Sent[]): string[] {
  return sent
    .map(({ receiver, status, alerts }) => {
      const firing = alerts.filter((alert) => alert.status === 'firing').length
      return `${receiver} ${status} ${alerts[0]?.labels.alertname} ${firing}+${alerts.length - firing}`
    })
    .sort()
}
