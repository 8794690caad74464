// Causes each condition of src/model/conditions.ts in a real server. The real Prometheus, with the shipped rules and a
// job that is still called `alertmanager`, must respond, and the Status tab and the log must name the problem.
// @module-tag root

import { once } from 'node:events'
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, type ExpectStatic, test } from 'vitest'
import { type ConditionName, conditions, type outsideConditions } from '../../src/model/conditions.ts'
import { openPage } from '../support/page-fixture.ts'
import { type AlertRouter, dataDirectory, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { copyWithBug } from '../support/processes/copy-with-bug.ts'
import { freePort } from '../support/processes/free-port.ts'
import { startPrometheusWith } from '../support/processes/prometheus.ts'
import { takeReportedBugs } from '../support/reported-bugs.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { mountSmallDisk } from '../support/storage/small-disk.ts'

const monitoring = join(import.meta.dirname, '../../config/monitoring')
const long = { timeout: 150_000, interval: 500 }

let browser: Browser
beforeAll(async () => {
  browser = await openBrowser()
})
afterAll(() => browser.close())

/**
 * Prepares servers that Prometheus scrapes. An alert goes to the receiver of its name, which refuses it, is slow, or
 * accepts it.
 */
async function openSite(count = 1) {
  const stack = new AsyncDisposableStack()
  const scratch = stack.use(await scratchDirectory())
  const state = { isMended: false }
  const receivers = createServer(({ url }, response) => {
    const path = state.isMended ? '' : url
    setTimeout(() => response.writeHead(path === '/refusing' ? 400 : 200).end(), path === '/slow' ? 12_000 : 0)
  })
  await once(receivers.listen(0, '127.0.0.1'), 'listening')
  stack.defer(() => void receivers.close().closeAllConnections())
  const hook = (path: string) => `[{ url: 'http://127.0.0.1:${(receivers.address() as AddressInfo).port}/${path}' }]`
  const config = `
route:
  receiver: team
  group_by: [alertname]
  group_wait: 0s
  group_interval: 20s
  routes: [${['refusing', 'replaced', 'slow'].map((name) => `{ matchers: [alertname=${name}], receiver: ${name} }`)}]
receivers:
  - { name: team, webhook_configs: ${hook('team')} }
  - { name: slow, webhook_configs: ${hook('slow')} }
  - { name: refusing, webhook_configs: ${hook('refusing')} }
  - { name: replaced, webhook_configs: ${hook('refusing')}, fallback: team, fallback_after: 1s }
  - { name: down, webhook_configs: [{ url: 'http://127.0.0.1:1' }] }
silence_events: [{ receiver: down, events: [created] }]
`
  const members = await Promise.all(
    Array.from({ length: count }, async (_, index) => ({
      directory: join(scratch.path, `${index}`),
      configFile: await scratch.write(`${index}.yml`, config),
      port: await freePort(),
      address: `127.0.0.1:${await freePort()}`,
    })),
  )
  const [first = members[0]!] = members
  const ownPort = await freePort()
  const targets = `[{ targets: [${members.map(({ port }) => `'127.0.0.1:${port}'`)}] }]`
  // The job also has a healthy program that is no Tocsin, and a dead one.
  const strangers = `'127.0.0.1:${(receivers.address() as AddressInfo).port}', '127.0.0.1:1', `
  const start = async (flags: readonly string[] = [], member = first, program = serverCommand) =>
    stack.use(await startRouter('tocsin', { ...member, flags, program }))
  return {
    stack,
    scratch,
    state,
    config,
    members,
    start,
    configFile: first.configFile,
    data: dataDirectory('tocsin', first.directory),
    startCluster: (programOf = (_: number) => serverCommand) =>
      Promise.all(
        members.map((member, index) => {
          const peers = members.map(({ address }) => `--cluster.peer=${address}`)
          return start([`--cluster.listen-address=${member.address}`, ...peers], member, programOf(index))
        }),
      ),
    async monitor({ sendsAlerts = false } = {}) {
      const file = await scratch.write(
        'prometheus.yml',
        `
# A scrape may take at most its interval, and a busy machine must not count as down.
global: { scrape_interval: 4s, evaluation_interval: 1s }
rule_files: ['${monitoring}/tocsin-alerts.yml']
alerting: { alertmanagers: [{ static_configs: ${sendsAlerts ? targets : '[]'} }] }
scrape_configs:
  - { job_name: alertmanager, fallback_scrape_protocol: PrometheusText0.0.4, static_configs: ${targets.replace('targets: [', `$&${strangers}`)} }
  - { job_name: prometheus, static_configs: ${sendsAlerts ? `[{ targets: ['127.0.0.1:${ownPort}'] }]` : '[]'} }
`,
      )
      return stack.use(await startPrometheusWith(file, ownPort))
    },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  }
}

type Site = Awaited<ReturnType<typeof openSite>>

const fire = (router: AlertRouter, alertname: string, more = {}) =>
  router.post('/api/v2/alerts', [{ labels: { alertname }, ...more }])

function silence(router: AlertRouter, more = {}) {
  const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) }
  const matchers = [{ name: 'alertname', value: 'Silenced', isRegex: false }]
  return router.post('/api/v2/silences', { matchers, ...times, createdBy: 'drill', comment: 'drill', ...more })
}

/** Starts a server, and does something to it every second until the drill ends. */
const keepDoing = (action: (router: AlertRouter) => Promise<unknown>) => async (site: Site) => {
  const router = await site.start()
  site.stack.use(setInterval(() => action(router).catch(() => undefined), 1000))
  return router
}

/** Fires an alert for a receiver, and a new one of its group every second. */
const keepFiring = (receiver: string) =>
  keepDoing((router) => router.post('/api/v2/alerts', [{ labels: { alertname: receiver, at: `${Date.now()}` } }]))

/** Starts a server with little memory, and sends alerts until `share` of it is in use or they are refused. */
const fillTo = (share: number) => async (site: Site) => {
  const router = await site.start([], undefined, ['env', 'NODE_OPTIONS=--max-old-space-size=64', ...serverCommand])
  for (let batch = 0; ((await router.metric('tocsin_capacity_used_ratio')) ?? 0) < share; batch++) {
    const alerts = Array.from({ length: 50 }, (_, index) => ({
      labels: { alertname: 'PathErrors', path: `/${batch}/${index}/`.padEnd(2000, 'x') },
    }))
    if ((await router.post('/api/v2/alerts', alerts)).status === 429) break
  }
  return router
}

interface Drill {
  readonly servers?: number
  /** Of the problem on the Status tab. */
  readonly heading: string
  /** Returns the server that has the problem. */
  cause(site: Site): Promise<AlertRouter>
}

type Remedy = (site: Site, router: AlertRouter) => unknown

const mendReceivers: Remedy = ({ state }) => Object.assign(state, { isMended: true })
const restoreConfig: Remedy = ({ configFile, config }, router) => {
  writeFileSync(configFile, config)
  return router.post('/-/reload')
}

/**
 * Each ends its problem before the rule's time. The other rules only repeat what the server says of its present state.
 */
const remedies: Partial<Record<string, Remedy>> = {
  TocsinNotificationsFailing: mendReceivers,
  TocsinFallbackActive: mendReceivers,
  TocsinConfigurationRefused: restoreConfig,
  TocsinConfigurationPartRefused: restoreConfig,
  TocsinConfigurationsDiffer: restoreConfig,
  TocsinWebConfigurationRefused: ({ scratch }) => scratch.write('web.yml', ''),
  TocsinViewsRefused: ({ scratch }) => scratch.write('views.yml', 'views: []'),
  TocsinDown: ({ start }) => start(),
}

async function expectNoPage(prometheus: Awaited<ReturnType<Site['monitor']>>, rule: string, expect: ExpectStatic) {
  await expect.poll(() => prometheus.query(`ALERTS{alertname="${rule}"}`), long).toEqual([])
  expect(await prometheus.query(`last_over_time(ALERTS{alertname="${rule}", alertstate="firing"}[1h])`)).toEqual([])
}

// The slowest come first.
const drills: Record<ConditionName, Drill> = {
  TocsinConfigurationsDiffer: {
    servers: 2,
    heading: 'These replicas have a different configuration',
    async cause(site) {
      writeFileSync(site.configFile, site.config.replace('[alertname]', '[alertname, team]'))
      return (await site.startCluster())[0]!
    },
  },
  TocsinClusterDegraded: {
    servers: 2,
    heading: 'Notifications may be sent more than once',
    async cause(site) {
      const [first, second] = await site.startCluster()
      second?.process.signal('SIGKILL')
      return first!
    },
  },
  TocsinClockWrong: {
    servers: 3,
    heading: "This machine's clock is wrong",
    async cause(site) {
      const [library] = globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')
      const ahead = ['env', `LD_PRELOAD=${library}`, 'FAKETIME=+600', 'FAKETIME_DONT_FAKE_MONOTONIC=1']
      return (await site.startCluster((index) => [...(index === 0 ? ahead : []), ...serverCommand]))[0]!
    },
  },
  TocsinKubernetesRequestsFailing: {
    heading: 'Requests to Kubernetes are failing',
    async cause(site) {
      const kubeconfig = await site.scratch.write(
        'kubeconfig',
        `current-context: test
clusters: [{ name: test, cluster: { server: 'https://127.0.0.1:${await freePort()}' } }]
users: [{ name: test, user: { token: none } }]
contexts: [{ name: test, context: { cluster: test, user: test, namespace: monitoring } }]`,
      )
      return site.start(['--kubernetes.alertmanager-configs', `--kubernetes.kubeconfig=${kubeconfig}`])
    },
  },
  TocsinEngineDown: {
    heading: 'The cluster engine is unavailable',
    cause: async (site) => site.start([`--cluster.engine=redis://127.0.0.1:${await freePort()}`]),
  },
  TocsinAlertsRefused: {
    heading: 'Alerts are being rejected',
    cause: keepDoing((router) => router.post('/wrong-prefix/api/v2/alerts', [])),
  },
  TocsinAlertFlood: { heading: 'Memory is full, so new alerts of a flood are refused', cause: fillTo(1) },
  TocsinNearCapacity: { heading: 'The memory for alerts is nearly full', cause: fillTo(0.81) },
  TocsinAlertsArriveEnded: {
    heading: "A client's clock differs from this server's",
    cause: keepDoing((router) => {
      const times = { startsAt: '2020-01-01T00:00:00Z', endsAt: new Date(Date.now() - 600_000) }
      return fire(router, 'Late', { ...times, generatorURL: 'http://prometheus.example/graph' })
    }),
  },
  TocsinConfigurationRefused: {
    heading: 'Configuration rejected',
    async cause(site) {
      const router = await site.start()
      writeFileSync(site.configFile, 'route: a mistake')
      await router.post('/-/reload')
      return router
    },
  },
  TocsinWebConfigurationRefused: {
    heading: 'The web configuration is invalid',
    async cause({ scratch, start }) {
      const router = await start([`--web.config.file=${await scratch.write('web.yml', '')}`])
      await scratch.write('web.yml', 'tocsin: { role_bindings: [{ role: amdin, all_users: true }] }')
      return router
    },
  },
  TocsinViewsRefused: {
    heading: 'The views file is invalid',
    cause: async ({ scratch, start }) =>
      start([`--web.views-file=${await scratch.write('views.yml', 'views: a mistake')}`]),
  },
  TocsinConfigurationPartRefused: {
    heading: 'db.yml was rejected',
    async cause(site) {
      await site.scratch.write('db.yml', 'routes: a mistake')
      writeFileSync(site.configFile, `${site.config}include: db.yml`)
      return site.start()
    },
  },
  TocsinNotificationsFailing: { heading: 'refusing is failing', cause: keepFiring('refusing') },
  TocsinDeadLetters: { heading: 'dead letter', cause: keepFiring('refusing') },
  TocsinFallbackActive: { heading: 'A fallback is standing in', cause: keepFiring('replaced') },
  TocsinScheduleFailing: {
    heading: 'Schedules cannot create their silences',
    async cause(site) {
      const router = await site.start(['--silences.max-silences=1'])
      await silence(router)
      const schedule = {
        matchers: [{ name: 'alertname', value: 'Backup', isRegex: false }],
        cron: '0 * * * *',
        timeZone: 'UTC',
        duration: '30m',
        createdBy: 'drill',
        comment: 'drill',
      }
      const reply = await router.post('/api/tocsin/v1/schedules', schedule)
      if (!reply.ok) throw new Error(await reply.text())
      return router
    },
  },
  TocsinCannotWrite: {
    heading: 'Storage is not writable',
    async cause(site) {
      const disk = site.stack.use(await mountSmallDisk(site.data))
      const router = await site.start()
      disk.fill()
      await silence(router)
      return router
    },
  },
  TocsinDiskStalled: {
    heading: 'Storage is not writable',
    async cause(site) {
      const router = await site.start()
      const delayed = ['-e', 'trace=fsync,fdatasync', '-e', 'inject=fsync,fdatasync:delay_enter=300s']
      await site.stack
        .use(startProcess(['strace', '-f', ...delayed, '-p', `${router.process.pid}`]))
        .printed(/attached/)
      void silence(router).catch(() => undefined)
      return router
    },
  },
  TocsinInternalErrors: {
    heading: 'Tocsin has hit a bug',
    async cause(site) {
      const router = await site.start([], undefined, copyWithBug(site.scratch.path, 'prepareFlush'))
      site.stack.defer(() => router.process.stop().then(() => void takeReportedBugs()))
      await fire(router, 'Lost')
      return router
    },
  },
  TocsinStateQuarantined: {
    heading: 'Damaged data was quarantined',
    async cause(site) {
      mkdirSync(site.data, { recursive: true })
      writeFileSync(join(site.data, 'silences.db'), 'garbage')
      return site.start()
    },
  },
}

test.concurrent.for(Object.entries(drills))('%s', async ([rule, { servers, heading, cause }], context) => {
  const { expect, onTestFailed } = context
  await using site = await openSite(servers)
  const prometheus = await site.monitor()
  const router = await cause(site)
  onTestFailed(() => void process.stderr.write(router.process.output()))
  const instance = new URL(router.url).host
  const found = (selector: string) => expect.poll(() => prometheus.query(selector), long).not.toHaveLength(0)
  await found(`ALERTS{alertname="${rule}", job="alertmanager", instance="${instance}"}`)
  await found(`tocsin_problem{rule="${rule}", instance="${instance}"} == 1`)
  if (['TocsinNotificationsFailing', 'TocsinDeadLetters'].includes(rule))
    await found(`ALERTS{alertname="${rule}", receiver="refusing"}`)
  // One failure pages once.
  const pages = `count by (alertname) (ALERTS{severity="critical", instance="${instance}"})`
  await expect.poll(async () => (await prometheus.query(pages)).length, long).toBeLessThan(2)

  await using opened = await openPage(browser, `${router.url}/#/status`)
  await opened.page.getByRole('heading', { name: heading }).waitFor()
  // A member that starts before its peer has the problem for a moment, and rightly logs that too.
  const sinceLastEnd = () => router.process.output().split(`has ended" rule=${rule}`).at(-1)
  const logged = () => sinceLastEnd()?.match(new RegExp(`.* rule=${rule} .*advice=.*`, 'g'))
  await expect.poll(logged).toEqual([expect.stringContaining(conditions[rule as ConditionName].summary)])
  if (remedies[rule] === undefined) return
  await remedies[rule](site, router)
  await expectNoPage(prometheus, rule, expect)
})

/** Is called once Prometheus has scraped the healthy server. `until` waits for an expression to have a result. */
type OutsideDrill = (router: AlertRouter, site: Site, until: (query: string) => Promise<void>) => Promise<unknown>

const outsideDrills: Record<keyof typeof outsideConditions, OutsideDrill> = {
  TocsinDown: ({ process }) => process.stop(),
  PrometheusCannotReachTocsin: ({ process }) => process.stop(),
  TocsinInvalidAlerts: (router) => router.post('/api/v2/alerts', [{ labels: {} }]),
  TocsinNotificationsSlow: (router) => fire(router, 'slow'),
  async TocsinNoticesDropped(router, { start }) {
    await silence(router)
    await router.process.stop()
    await sleep(1000)
    await start(['--data.retention=1s'])
  },
  async TocsinRestartsOften(first, site, until) {
    for (let count = 0, router = first; count < 4; count++) {
      await router.process.stop()
      router = await site.start()
      await until(`changes(process_start_time_seconds{job="alertmanager"}[1h]) > ${count}`)
    }
  },
}

test.concurrent.for(Object.entries(outsideDrills))('%s', async ([rule, cause], { expect }) => {
  await using site = await openSite()
  const router = await site.start()
  const prometheus = await site.monitor({ sendsAlerts: true })
  const active = () => prometheus.query(`ALERTS{alertname="${rule}"}`)
  const until = (query: string) => expect.poll(() => prometheus.query(query), long).toHaveLength(1)
  await until('count_over_time(tocsin_build_info[1m]) > 1')
  await expect.poll(active, long).toEqual([])
  await cause(router, site, until)
  await expect.poll(active, long).not.toEqual([])
  if (remedies[rule] === undefined) return
  await remedies[rule](site, router)
  await expectNoPage(prometheus, rule, expect)
})

test.concurrent('two independent servers in one job raise nothing', async ({ expect }) => {
  await using site = await openSite(2)
  for (const member of site.members) await site.start([`--cluster.listen-address=${member.address}`], member)
  const prometheus = await site.monitor()
  await expect.poll(() => prometheus.query('count_over_time(tocsin_build_info[1m]) > 2'), long).toHaveLength(2)
  expect((await prometheus.query('ALERTS')).map(({ labels }) => labels.alertname)).toEqual(['Watchdog'])
})

test.concurrent.for([1, 3])('%s healthy servers raise nothing during a rolling reload', async (count, { expect }) => {
  await using site = await openSite(count)
  const routers = count === 1 ? [await site.start()] : await site.startCluster()
  const prometheus = await site.monitor({ sendsAlerts: true })
  const raised = async () => (await prometheus.query('ALERTS')).map(({ labels }) => labels.alertname)
  await expect.poll(() => prometheus.query('count_over_time(tocsin_build_info[1m]) > 1'), long).toHaveLength(count)
  await expect.poll(raised, long).toEqual(['Watchdog'])
  const since = Date.now()
  for (const [index, { configFile }] of site.members.entries()) {
    writeFileSync(configFile, site.config.replace('20s', '30s'))
    expect((await routers[index]?.post('/-/reload'))?.status).toBe(200)
    await sleep(5000)
  }
  const range = `[${Date.now() - since}ms]`
  expect(await prometheus.query(`last_over_time(ALERTS{alertname!="Watchdog"}${range})`)).toEqual([])
  expect(await prometheus.query(`max_over_time(tocsin_problem${range}) > 0`)).toEqual([])

  // Watchdog is the only alert, however many replicas have it.
  const { panels } = JSON.parse(readFileSync(join(monitoring, 'grafana-dashboard.json'), 'utf8'))
  const shown = async (title: string) => {
    const { expr } = panels.find((panel: { title: string }) => panel.title === title).targets[0]
    const filled = expr.replace(/\$(?:job|instance)/g, '.+').replace(/\$__\w+/g, '1m')
    return (await prometheus.query(filled)).reduce(
      (sum, { value }) => (sum ?? 0) + value,
      undefined as number | undefined,
    )
  }
  await expect.poll(() => shown('Active alerts')).toBe(1)
  expect(await shown('Failed writes, last hour')).toBe(0)
})
