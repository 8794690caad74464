// Two hours of an ordinary installation, with a minute shortened to half a second.

import { setTimeout as sleep } from 'node:timers/promises'
import { send } from '../load/load.ts'
import { postRequest } from '../load/request.ts'
import { alertsOf, alertsPerRule } from '../load/rule-alerts.ts'
import { defineScenario, expectCount, type Scenario } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import { alertsListed } from '../work-done.ts'

const minute = 500
const mebibyte = 2 ** 20

interface Prepared {
  readonly server: Server
  readonly sink: Sink
  /** The number of rules that have fired so far. */
  rules: number
}

export function day(alerts: number): Scenario {
  const firing = alerts / alertsPerRule
  return defineScenario<{ readonly minutes: number }, Prepared>({
    name: 'day',
    title: `Two hours with ${alerts.toLocaleString('en')} alerts that are resent, resolve and are read`,
    sizes: { full: { minutes: 120 }, short: { minutes: 20 } },
    measures: () => [
      { key: 'resident', title: 'resident memory at the end of the day', unit: 'MiB', better: 'less' },
      { key: 'peak', title: 'resident memory at its peak', unit: 'MiB', better: 'less' },
      { key: 'cpu', title: 'CPU time for each minute of the day', unit: 'ms', better: 'less' },
    ],
    async prepare(stage) {
      const sink = await stage.sink()
      const server = await stage.start({ configuration: configuration(sink) })
      await send({
        port: server.port,
        requests: Array.from({ length: 50 }, (_, index) => silence(index)),
        connections: 1,
      })
      return { server, sink, rules: firing }
    },
    async run(prepared, { minutes }) {
      const { server } = prepared
      const begun = monotonic()
      const before = server.cpu()
      const startsAt = new Map<number, number>()
      let oldest = 0
      for (let passed = 1; passed <= minutes; passed++) {
        // The last rules have the time to be notified.
        const first = Math.floor(Math.min(passed - 1, minutes - 8) * firing * 0.02)
        prepared.rules = first + firing
        const requests: Buffer[] = []
        for (let rule = oldest; rule < prepared.rules; rule++) {
          startsAt.set(rule, startsAt.get(rule) ?? Date.now())
          requests.push(alertsOf(rule, startsAt.get(rule) as number, Date.now() + (rule < first ? 0 : 240_000)))
        }
        oldest = first
        await send({ port: server.port, requests, connections: 1 })
        for (const path of ['/api/v2/alerts/groups', '/metrics', '/metrics']) await server.get(path)
        await sleep(Math.max(0, begun + passed * minute - monotonic()))
      }
      // A real minute is mostly a pause, in which both servers give memory back.
      await sleep(5000)
      const { resident, peak } = server.memory()
      return {
        resident: { value: resident / mebibyte },
        peak: { value: peak / mebibyte },
        cpu: { value: ((server.cpu() - before) * 1000) / minutes },
      }
    },
    async check({ server, sink, rules }) {
      const notified = new Set((await sink.arrivals()).map(({ group }) => group))
      return [
        expectCount('alerts', await alertsListed(server), alerts),
        expectCount('groups notified', notified.size, rules),
      ]
    },
  })
}

function configuration(sink: Sink): string {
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
