// Silences and routes that list hosts as people paste them: in one regular expression, with unescaped dots.

import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { postRequest } from '../load/request.ts'
import { defineScenario, expectCount, type Scenario } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'

interface Lists {
  readonly kind: 'silences' | 'routes'
  readonly lists: number
  readonly hosts: number
  /** True if each host is written as `.*HOST.*`. */
  readonly hasWildcards?: boolean
}

const groupSize = 20
const hostOf = (index: number): string => `app-${index}.prod.example.org`

/** Every second host is listed, so each group has alerts to notify. */
function patternsOf({ lists, hosts, hasWildcards }: Lists): readonly string[] {
  return Array.from({ length: lists }, (_, list) => {
    const names = Array.from({ length: hosts }, (_, host) => hostOf(2 * (list * hosts + host)))
    if (hasWildcards) return names.map((name) => `.*${name}.*`).join('|')
    return hosts > 5 ? `(${names.join('|')}):9100` : names.map((name) => `${name}:9100`).join('|')
  })
}

function silenceOf(value: string): Buffer {
  const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) }
  const matchers = [{ name: 'instance', value, isRegex: true }]
  return postRequest(
    '/api/v2/silences',
    JSON.stringify({ matchers, ...times, createdBy: 'on-call', comment: 'moving' }),
  )
}

function withLists(options: Lists): Scenario {
  const { kind, lists, hosts, hasWildcards } = options
  const what = `${lists} ${kind} of ${hosts} hosts each${hasWildcards ? ', between wildcards' : ''}`
  return defineScenario<{ readonly count: number }, { readonly server: Server; readonly sink: Sink }>({
    name: `ordinary-hosts-${hasWildcards ? 'wildcards' : `${lists}-${kind}`}`,
    title: `New alerts beside ${what}, until each group is notified`,
    sizes: { full: { count: 5000 }, short: { count: 1000 } },
    measures: ({ count }) => [
      {
        key: 'cpu',
        title: `${count.toLocaleString('en')} alerts with ${what}: CPU time for each`,
        unit: 'µs',
        better: 'less',
      },
    ],
    async prepare(stage) {
      const sink = await stage.sink()
      const patterns = patternsOf(options)
      const routes = patterns.map((pattern) => `{ matchers: ['instance=~"${pattern}"'], receiver: listed }`)
      const server = await stage.start({
        configuration: `
route: { receiver: team, group_by: [service], group_wait: 1s, routes: [${kind === 'routes' ? routes : ''}] }
receivers: [{ name: listed }, { name: team, webhook_configs: [{ url: '${sink.url}/team' }] }]`,
      })
      if (kind === 'silences') await send({ port: server.port, requests: patterns.map(silenceOf) })
      await server.settled()
      return { server, sink }
    },
    async run({ server, sink }, { count }) {
      const labels = (index: number) => ({
        service: `service-${Math.floor(index / groupSize)}`,
        instance: `${hostOf(index)}:9100`,
      })
      // Alertmanager flushes the group of an alert that started earlier at once.
      const requests = alertBatches({ count, batchSize: 64, startsAt: Date.now() + 600_000, labels })
      const before = server.cpu()
      const notified = sink.reached({ path: '/team', groups: count / groupSize }, 120)
      await send({ port: server.port, requests })
      await notified
      return { cpu: { value: ((server.cpu() - before) * 1e6) / count } }
    },
    async check({ server }, { count }) {
      const query = kind === 'routes' ? 'receiver=listed' : 'active=false'
      const listed = await (await fetch(`http://127.0.0.1:${server.port}/api/v2/alerts?${query}`)).json()
      return [expectCount('alerts of listed hosts', (listed as unknown[]).length, Math.min(lists * hosts, count / 2))]
    },
  })
}

export const hostLists: readonly Scenario[] = [
  withLists({ kind: 'silences', lists: 30, hosts: 50 }),
  withLists({ kind: 'routes', lists: 30, hosts: 50 }),
  withLists({ kind: 'routes', lists: 30, hosts: 50, hasWildcards: true }),
  withLists({ kind: 'silences', lists: 500, hosts: 5 }),
]
