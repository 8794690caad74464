// An ordinary installation at its real pace. A faster pace would leave out what a server costs while it waits.

import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '../../support/processes/free-port.ts'
import { send } from '../load/load.ts'
import { postRequest } from '../load/request.ts'
import { alertsOf, alertsPerRule } from '../load/rule-alerts.ts'
import { defineScenario, expectCount, type Scenario } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import { alertsListed } from '../work-done.ts'

const mebibyte = 2 ** 20

/** The length of a minute in milliseconds, and of each phase in minutes. In the last one, there are only scrapes. */
interface Size {
  readonly minute: number
  readonly warmUp: number
  readonly busy: number
  readonly quiet: number
}

interface Prepared {
  readonly server: Server
  readonly sink: Sink
  readonly progress: (line: string) => void
  /** When each rule began to fire. */
  readonly startsAt: Map<number, number>
}

/** Each minute, Prometheus resends the alerts, 2 % of them are replaced, and someone lists them. */
export function day(alerts: number): Scenario {
  const firing = alerts / alertsPerRule
  return defineScenario<Size, Prepared>({
    name: 'day',
    title: `An ordinary day with ${alerts.toLocaleString('en')} alerts that are resent, resolve and are read`,
    sizes: {
      full: { minute: 60_000, warmUp: 10, busy: 20, quiet: 5 },
      short: { minute: 500, warmUp: 5, busy: 15, quiet: 10 },
    },
    maxRounds: 1,
    isConcurrent: true,
    measures: () => [
      { key: 'resident', title: 'resident memory at the end of the day', unit: 'MiB', better: 'less' },
      { key: 'anonymous', title: 'anonymous part of that memory', unit: 'MiB', better: 'less' },
      { key: 'peak', title: 'resident memory at its peak', unit: 'MiB', better: 'less' },
      { key: 'cpu', title: 'CPU time for each minute of the day', unit: 'ms', better: 'less' },
      { key: 'quiet', title: 'CPU time for each minute with only scrapes', unit: 'ms', better: 'less' },
    ],
    async prepare(stage, { minute }) {
      const sink = await stage.sink()
      // Gossip is on by default, but both servers cannot have its default port.
      const flags = [`--cluster.listen-address=127.0.0.1:${await freePort()}`]
      const server = await stage.start({ configuration: configuration(sink, minute), flags })
      await send({
        port: server.port,
        requests: Array.from({ length: 50 }, (_, index) => silence(index)),
        connections: 1,
      })
      return { server, sink, progress: stage.progress, startsAt: new Map() }
    },
    async run({ server, progress, startsAt }, { minute, warmUp, busy, quiet }) {
      let passed = 0
      const oldestRuleAt = (minutes: number): number => Math.floor(Math.max(0, minutes) * firing * 0.02)

      async function resendAndList(): Promise<void> {
        const oldest = oldestRuleAt(passed)
        const requests: Buffer[] = []
        for (let rule = oldestRuleAt(passed - 1); rule < oldest + firing; rule++) {
          startsAt.set(rule, startsAt.get(rule) ?? Date.now())
          // Firing alerts outlast the last phase, which would otherwise measure their resolution.
          requests.push(alertsOf(rule, startsAt.get(rule) as number, Date.now() + (rule < oldest ? 0 : 600_000)))
        }
        await send({ port: server.port, requests, connections: 1 })
        await server.get('/api/v2/alerts/groups')
      }

      /** Returns the CPU time of a minute, in milliseconds. */
      async function play(minutes: number, work?: () => Promise<void>): Promise<number> {
        const before = server.cpu()
        for (const end = passed + minutes; passed < end; passed++) {
          if (passed % 5 === 0) progress(`minute ${passed} of ${warmUp + busy + quiet}`)
          const begun = monotonic()
          await work?.()
          for (const share of [0.5, 1]) {
            await server.get('/metrics')
            await sleep(Math.max(0, begun + share * minute - monotonic()))
          }
        }
        return ((server.cpu() - before) * 1000) / minutes
      }

      await play(warmUp, resendAndList)
      const cpu = await play(busy, resendAndList)
      const { resident, anonymous, peak } = server.memory()
      return {
        resident: { value: resident / mebibyte },
        anonymous: { value: anonymous / mebibyte },
        peak: { value: peak / mebibyte },
        cpu: { value: cpu },
        quiet: { value: await play(quiet) },
      }
    },
    async check({ server, sink, startsAt }) {
      const notified = new Set((await sink.arrivals()).map(({ group }) => group))
      return [
        expectCount('alerts', await alertsListed(server), alerts),
        expectCount('groups notified', notified.size, startsAt.size),
      ]
    },
  })
}

function configuration(sink: Sink, minute: number): string {
  const routes = Array.from(
    { length: 80 },
    (_, index) => `    - { matchers: ['team="team-${index}"', 'severity=~"critical|warning"'] }`,
  )
  const rules = ['cluster', 'namespace', 'service', 'job'].map(
    (label) =>
      `  - { source_matchers: ['severity="critical"'], target_matchers: ['severity="info"'], equal: [${label}] }`,
  )
  return `
route:
  receiver: team
  group_by: [alertname]
  group_wait: ${minute / 2}ms
  group_interval: ${5 * minute}ms
  repeat_interval: ${240 * minute}ms
  routes:
${routes.join('\n')}
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}/team' }] }]
inhibit_rules:
${rules.join('\n')}
`
}

/** The first silences each match one alert of some rules. */
function silence(index: number): Buffer {
  const matchers = [
    { name: 'team', value: `team-${index}`, isRegex: false },
    { name: 'replica', value: `${index}`, isRegex: false },
  ]
  const times = { startsAt: new Date().toISOString(), endsAt: new Date(Date.now() + 3_600_000).toISOString() }
  return postRequest('/api/v2/silences', JSON.stringify({ matchers, ...times, createdBy: 'on-call', comment: 'known' }))
}
