// A real Prometheus whose rule fires and resolves, with the built server as its alerting target.
// @module-tag prometheus

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test, vi } from 'vitest'
import { codeBlocks } from '../../support/markdown.ts'
import { routerUnderTest, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startPrometheus, startPrometheusWith } from '../../support/processes/prometheus.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

/** Starts a Prometheus that scrapes the exporter, and sends the alerts of `rules.yml` to `target`. */
async function startScraping(scratch: ScratchDirectory, exporter: Server, target: string) {
  const file = await scratch.write(
    'prometheus.yml',
    `
global: { evaluation_interval: 1s, scrape_interval: 1s }
rule_files: [rules.yml]
scrape_configs: [{ job_name: service, static_configs: [{ targets: ['127.0.0.1:${(exporter.address() as AddressInfo).port}'] }] }]
alerting: { alertmanagers: [{ static_configs: [{ targets: ['${target}'] }] }] }
`,
  )
  return startPrometheusWith(file, await freePort())
}

test('the webhook is notified when the rule fires and when it resolves, and Prometheus counts no errors', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1s, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  // Prometheus needs some of this time to start.
  const firesUntil = Date.now() / 1000 + 25
  await using prometheus = await startPrometheus(scratch, {
    target: new URL(router.url).host,
    rule: `
      - alert: QueueStuck
        expr: vector(42) and on() vector(time()) < ${firesUntil}
        labels: { severity: page }
        annotations: { summary: 'stuck at {{ $value }}' }`,
  })

  const first = await sink.waitFor(({ payload }) => payload.status === 'firing', 60_000)
  expect(first.payload).toMatchObject({
    groupLabels: { alertname: 'QueueStuck' },
    commonLabels: { alertname: 'QueueStuck', severity: 'page', monitor: 'e2e' },
    commonAnnotations: { summary: 'stuck at 42' },
  })
  const last = await sink.waitFor(({ payload }) => payload.status === 'resolved', 60_000)
  expect(last.payload.alerts).toHaveLength(1)
  expect(last.payload.alerts[0]).toMatchObject({ status: 'resolved', startsAt: first.payload.alerts[0]?.startsAt })
  expect(sink.arrivals).toHaveLength(2)

  const samples = await prometheus.samples()
  const url = `${router.url}/api/v2/alerts`
  expect(samples.get(`prometheus_notifications_errors_total{alertmanager="${url}"}`)).toBe(0)
  expect(samples.get('prometheus_notifications_dropped_total')).toBe(0)
  expect(samples.get(`prometheus_notifications_sent_total{alertmanager="${url}"}`)).toBeGreaterThan(1)
})

test('two ends in a group are notified once each, although Prometheus resends them', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  let failing = ['db-1', 'db-2', 'db-3']
  await using exporter = createServer((_, response) =>
    response
      .writeHead(200, { 'content-type': 'text/plain', connection: 'close' })
      .end(failing.map((host) => `broken{host="${host}"} 1\n`).join('')),
  )
  await once(exporter.listen(0, '127.0.0.1'), 'listening')
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1s, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  await scratch.write('rules.yml', 'groups: [{ name: e2e, rules: [{ alert: Broken, expr: broken }] }]')
  await using _prometheus = await startScraping(scratch, exporter, new URL(router.url).host)
  const patience = { timeout: 60_000, interval: 100 }
  const ends = async () =>
    (await router.metric('alertmanager_alerts_received_total{status="resolved",version="v2"}')) ?? 0

  await sink.waitFor(() => true, patience.timeout)
  for (const count of [2, 3]) {
    failing = failing.slice(1)
    await vi.waitFor(() => expect(sink.arrivals.length).toBeGreaterThanOrEqual(count), patience)
  }
  const before = await ends()
  await vi.waitFor(async () => expect(await ends()).toBeGreaterThanOrEqual(before + 6), patience)

  expect(
    sink.arrivals.map(({ payload }) => payload.alerts.map((each) => `${each.labels.host} ${each.status}`)),
  ).toEqual([
    ['db-1 firing', 'db-2 firing', 'db-3 firing'],
    ['db-1 resolved', 'db-2 firing', 'db-3 firing'],
    ['db-2 resolved', 'db-3 firing'],
  ])
})

test('an alert that has resolved under a silence is notified when it fires again, also after a restart', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  let isUp = 0
  await using exporter = createServer((_, response) =>
    response.writeHead(200, { 'content-type': 'text/plain', connection: 'close' }).end(`service_up ${isUp}\n`),
  )
  await once(exporter.listen(0, '127.0.0.1'), 'listening')
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1s, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}', send_resolved: false }] }]
`,
  )
  const options = { configFile, directory: scratch.path, port: await freePort() }
  await scratch.write('rules.yml', 'groups: [{ name: e2e, rules: [{ alert: ServiceDown, expr: service_up == 0 }] }]')
  await using _prometheus = await startScraping(scratch, exporter, `127.0.0.1:${options.port}`)
  const patience = { timeout: 60_000, interval: 100 }
  {
    await using router = await startRouter(routerUnderTest, options)
    await sink.waitFor(() => true, patience.timeout)
    const silence = await router.post('/api/v2/silences', {
      matchers: [{ name: 'alertname', value: 'ServiceDown', isRegex: false }],
      startsAt: new Date(),
      endsAt: new Date(Date.now() + 3_600_000),
      createdBy: 'on-call',
      comment: 'repairing',
    })
    expect(silence.status).toBe(200)
    isUp = 1
    // Prometheus sends a resolved alert again and again, so the group is closed only now and then.
    await vi.waitFor(
      async () => expect(await router.metric('alertmanager_dispatcher_aggregation_groups')).toBe(0),
      patience,
    )
  }
  await using router = await startRouter(routerUnderTest, options)
  isUp = 0
  await vi.waitFor(async () => expect(await router.get('/api/v2/alerts')).toHaveLength(1), patience)
  const [{ id }] = (await router.get('/api/v2/silences')) as [{ id: string }]
  await fetch(`${router.url}/api/v2/silence/${id}`, { method: 'DELETE' })

  await vi.waitFor(() => expect(sink.arrivals).toHaveLength(2), patience)
  const [earlier, later] = sink.arrivals.map(({ payload }) => payload)
  expect(later).toMatchObject({ status: 'firing', groupKey: earlier?.groupKey })
  expect(later?.alerts[0]?.startsAt).not.toBe(earlier?.alerts[0]?.startsAt)
})

test("the guide's relabelling lets a host inhibit alerts that have it in another label", async () => {
  const blocks = codeBlocks(readFileSync('docs/guides/noisy-alerts.md', 'utf8'))
  const [relabelling, inhibition] = ['alerting:', 'inhibit_rules:'].map(
    (key) => blocks.find(({ text }) => text.startsWith(key))?.text,
  )
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `${inhibition}route: { receiver: hook, group_wait: 3s }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  const rules = [
    ['HostDown', { instance: 'db-1:9100', severity: 'critical' }],
    ['HostDown', { severity: 'critical' }],
    ['OtherExporter', { instance: 'db-1:9187' }],
    ['PodOnHost', { instance: '10.0.0.1:8080', node: 'db-1' }],
    ['PodElsewhere', { instance: 'db-1:8080', node: 'db-2' }],
    ['OtherHost', { instance: 'db-10:9100' }],
    ['NoHost', {}],
  ].map(([alert, labels]) => ({ alert, expr: 'vector(1)', labels: { severity: 'warning', ...(labels as object) } }))
  await scratch.write('rules.yml', JSON.stringify({ groups: [{ name: 'e2e', rules }] }))
  const file = await scratch.write(
    'prometheus.yml',
    `global: { evaluation_interval: 1s }
rule_files: [rules.yml]
${relabelling}  alertmanagers: [{ static_configs: [{ targets: ['${new URL(router.url).host}'] }] }]`,
  )
  await using _prometheus = await startPrometheusWith(file, await freePort())
  const listed = async (query: string) =>
    (await (await fetch(`${router.url}/api/v2/alerts?${query}`)).json()) as { labels: { alertname: string } }[]
  await vi.waitFor(async () => expect(await listed('')).toHaveLength(rules.length), { timeout: 60_000, interval: 200 })
  expect((await listed('active=false')).map(({ labels }) => labels.alertname).sort()).toEqual([
    'OtherExporter',
    'PodOnHost',
  ])
})
