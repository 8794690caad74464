// Thousands of inhibition rules, silences and routes that have much in common.

import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { postRequest } from '../load/request.ts'
import { defineScenario, expectCount, type Figure, type Scenario } from '../scenario.ts'
import { withProbes } from '../stage/probes.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'
import { alertsListed, groupsListed } from '../work-done.ts'

const mebibyte = 1024 * 1024
const directory = 'reloading'
const count = (value: number): string => value.toLocaleString('en')
const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index))

interface Started {
  readonly stage: Stage
  readonly server: Server
}

/** Replaces the configuration file, and reloads it. */
async function reloadWith({ stage, server }: Started, configuration: string): Promise<void> {
  await stage.files(configuration, directory)
  await send({ port: server.port, requests: [postRequest('/-/reload', '')], connections: 1 })
}

function withRules(rules: number, groupWait: string): string {
  const rule = (index: number): string =>
    `- { source_matchers: [severity=critical], target_matchers: [alertname=Warning${index}], equal: [instance] }`
  return `
route: { receiver: none, group_by: [alertname], group_wait: ${groupWait} }
receivers: [{ name: none }]
inhibit_rules:
${times(rules, rule).join('\n')}`
}

const inhibitionRules = defineScenario<{ readonly rules: number; readonly sources: number }, Started>({
  name: 'many-inhibition-rules',
  title: 'Resident memory with inhibition rules that have the same sources, each of which inhibits an alert',
  sizes: { full: { rules: 200, sources: 2000 }, short: { rules: 200, sources: 200 } },
  measures: ({ rules, sources }) =>
    Object.entries({ before: '', after: ', after a reload' }).map(([key, when]) => ({
      key,
      title: `RSS, ${rules} inhibition rules with the same ${count(sources)} sources${when}`,
      unit: 'MiB',
      better: 'less',
    })),
  prepare: async (stage, { rules }) => ({
    stage,
    server: await stage.start({ configuration: withRules(rules, '1h') }, directory),
  }),
  async run(started, { rules, sources }) {
    const { server } = started
    const resident = async () => {
      await server.settled()
      return { value: server.memory().resident / mebibyte }
    }
    const source = () => ({ severity: 'critical' })
    const target = (index: number) => ({ severity: 'warning', alertname: `Warning${index % rules}` })
    const requests = [source, target].flatMap((labels) => alertBatches({ count: sources, batchSize: 64, labels }))
    await send({ port: server.port, requests })
    const before = await resident()
    await reloadWith(started, withRules(rules, '2h'))
    return { before, after: await resident() }
  },
  check: async ({ server }, { sources }) => [
    expectCount('inhibited alerts', await alertsListed(server, '?active=false'), sources),
  ],
})

function silences(hasCluster: boolean): Scenario {
  const what = hasCluster ? 'a pattern and the same cluster' : 'a pattern'
  const shared = hasCluster ? [{ name: 'cluster', value: 'prod', isRegex: false }] : []
  return defineScenario<{ readonly silences: number; readonly alerts: number }, Server>({
    name: `many-silences-${hasCluster ? 'cluster' : 'pattern'}`,
    title: `New alerts beside silences with ${what}, until they are listed and flushed`,
    sizes: { full: { silences: 2000, alerts: 10_000 }, short: { silences: 100, alerts: 500 } },
    measures: ({ silences, alerts }) => [
      {
        key: 'cpu',
        title: `${count(alerts)} alerts, ${count(silences)} silences with ${what}: CPU time for each`,
        unit: 'µs',
        better: 'less',
      },
    ],
    async prepare(stage, { silences }) {
      const server = await stage.start({
        configuration: 'route: { receiver: none, group_by: [alertname], group_wait: 1s }\nreceivers: [{ name: none }]',
      })
      const rest = {
        startsAt: new Date(),
        endsAt: new Date(Date.now() + 3_600_000),
        createdBy: 'ana',
        comment: 'moving',
      }
      const requests = times(silences, (index) => {
        const matchers = [...shared, { name: 'pod', value: `service-${index}-.+`, isRegex: true }]
        return postRequest('/api/v2/silences', JSON.stringify({ matchers, ...rest }))
      })
      await send({ port: server.port, requests })
      await server.settled()
      return server
    },
    async run(server, { alerts }) {
      const labels = (index: number) => ({ cluster: 'prod', pod: `service-${index}-7c9d8f6b5` })
      const requests = alertBatches({ count: alerts, batchSize: 64, labels })
      const before = server.cpu()
      await send({ port: server.port, requests })
      await server.get('/api/v2/alerts?active=false')
      // Longer than group_wait, so that the first flushes count.
      await server.settled(1200)
      return { cpu: { value: ((server.cpu() - before) * 1e6) / alerts } }
    },
    check: async (server, { silences }) => [
      expectCount('silenced alerts', await alertsListed(server, '?active=false'), silences),
    ],
  })
}

function withRoutes(routes: number, { groupBy = 'namespace', firstWait = '1h' } = {}): string {
  const route = (index: number): string =>
    `  - { matchers: ['namespace=~"team-${index}-.*"']${index === 0 ? `, group_wait: ${firstWait}` : ''} }`
  return `
route:
  receiver: none
  group_by: [${groupBy}]
  group_wait: 1h
  routes:
${times(routes, route).join('\n')}
receivers: [{ name: none }]`
}

/** Each reload begins with the configuration of the one before. */
const reloads = [
  { key: 'same', changes: 'nothing', options: {} },
  { key: 'one', changes: 'one route', options: { firstWait: '2h' } },
  { key: 'all', changes: 'all groups', options: { groupBy: 'namespace, job' } },
]

const routes = defineScenario<{ readonly routes: number; readonly alerts: number }, Started>({
  name: 'many-routes',
  title: 'The longest wait of another client during a reload, with routes that have a pattern each',
  sizes: { full: { routes: 2000, alerts: 10_000 }, short: { routes: 200, alerts: 1000 } },
  measures: ({ routes, alerts }) =>
    reloads.map(({ key, changes }) => ({
      key,
      title: `longest wait while a reload changes ${changes}, ${count(routes)} routes with patterns, ${count(alerts)} alerts`,
      unit: 'ms',
      better: 'less',
      cpu: {},
    })),
  async prepare(stage, { routes, alerts }) {
    const server = await stage.start({ configuration: withRoutes(routes) }, directory)
    const labels = (index: number) => ({ namespace: `team-${index % routes}-shop` })
    await send({ port: server.port, requests: alertBatches({ count: alerts, batchSize: 64, labels }) })
    return { stage, server }
  },
  async run(started, { routes }) {
    const { server } = started
    const figures: Record<string, Figure> = {}
    for (const { key, options } of reloads) {
      await server.settled()
      const before = server.cpu()
      const { worst } = await withProbes(server, async () => {
        await reloadWith(started, withRoutes(routes, options))
        await server.settled()
      })
      figures[key] = { value: Math.max(worst.health, worst.post), cpu: server.cpu() - before }
    }
    return figures
  },
  async check({ server }, { routes, alerts }) {
    // The probes post an alert too, which has a group of its own.
    const listed = await groupsListed(server)
    return [expectCount('groups', listed.groups, routes + 1), expectCount('alerts', listed.alerts, alerts + 1)]
  },
})

export const largeConfigurations: readonly Scenario[] = [inhibitionRules, silences(false), silences(true), routes]
