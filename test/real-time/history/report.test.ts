// The report against real servers and the real Prometheus: it counts what a webhook has received, and its advice saves
// what it announces.
// @module-tag prometheus

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout } from 'node:timers/promises'
import { test } from 'vitest'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { startPrometheus } from '../../support/processes/prometheus.ts'
import { startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

async function reportOf({ url }: AlertRouter): Promise<WireReport> {
  return JSON.parse((await runCommand(['report', `--alertmanager.url=${url}`, '--output=json'])).stdout)
}

/** The second server runs at the same time as the first, with the advice that the first is expected to give. */
const expectedAdvice = {
  Blip: 'for: +5s',
  Link: 'keep_firing_for: 5s',
  Swap: 'remove the rule',
}

/** @param start in seconds */
function rules(start: number, isAdvised: boolean): string {
  const during = (length: number) => `(vector(time() - ${start}) > 0 < ${length})`
  const instance = (expr: string, name: number) => `label_replace(${expr}, "instance", "${name}", "", "")`
  const pulses = `${during(30)} % 5 < 2.5`
  return ` ${JSON.stringify([
    {
      alert: 'Blip',
      expr: `${instance(pulses, 1)} or ${instance(pulses, 2)} or ${instance(during(30), 3)}`,
      ...(isAdvised && { for: '5s' }),
    },
    { alert: 'Link', expr: pulses, ...(isAdvised && { keep_firing_for: '5s' }) },
    ...(isAdvised ? [] : [{ alert: 'Swap', expr: `${pulses} or ${instance(during(1000), 2)}` }]),
  ])}`
}

test.concurrent('a second server that follows the advice sends what the report has announced', async ({ expect }) => {
  await using opened = new AsyncDisposableStack()
  async function startServer(isAdvised: boolean) {
    const scratch = opened.use(await scratchDirectory())
    const sink = opened.use(await openWebhookSink())
    const configFile = await scratch.write(
      'alertmanager.yml',
      `
route:
  receiver: hook
  group_by: [alertname, instance]
  group_wait: 0s
  group_interval: 500ms
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
    )
    const router = opened.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
    const matchers = [{ name: 'alertname', value: 'Swap', isRegex: false }]
    await router.post('/api/v2/silences', {
      matchers,
      startsAt: new Date(),
      endsAt: new Date(Date.now() + 3_600_000),
      createdBy: 'test',
      comment: 'known',
    })
    const received = (name: string) =>
      sink.arrivals.filter(({ payload }) => payload.groupLabels.alertname === name).length
    return { scratch, router, received, isAdvised }
  }
  const [first, second] = await Promise.all([startServer(false), startServer(true)])
  // Prometheus needs some of this time to start, and to discover its target.
  const start = Date.now() / 1000 + 20
  await Promise.all(
    [first, second].map(async ({ scratch, router, isAdvised }) =>
      opened.use(
        await startPrometheus(scratch, {
          target: new URL(router.url).host,
          rule: rules(start, isAdvised),
          interval: '250ms',
        }),
      ),
    ),
  )
  await setTimeout((start + 36) * 1000 - Date.now())
  const { alerts } = await reportOf(first.router)
  for (const [name, advice] of Object.entries(expectedAdvice)) {
    expect
      .soft(
        alerts.find(({ alertname }) => alertname === name),
        name,
      )
      .toMatchObject({
        notifications: first.received(name),
        receivers: name === 'Swap' ? [] : ['hook'],
        findings: expect.arrayContaining([
          expect.objectContaining({ advice, saved: first.received(name) - second.received(name) }),
        ]),
      })
  }
})

test.concurrent('each of three members counts each notification once', async ({ expect }) => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 4s }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using cluster = await startTocsinCluster(scratch, configFile)
  const post = (times: object) =>
    Promise.all(
      cluster.routers.map((router) =>
        router.post(
          '/api/v2/alerts',
          ['A', 'B', 'C'].map((alertname) => ({ labels: { alertname }, ...times })),
        ),
      ),
    )
  await post({})
  await expect.poll(() => sink.arrivals.length).toBe(3)
  await post({ endsAt: new Date() })
  await expect.poll(() => sink.arrivals.length).toBe(6)
  for (const router of cluster.routers)
    await expect
      .poll(async () => (await reportOf(router)).alerts.map(({ notifications }) => notifications))
      .toEqual([2, 2, 2])
})

test.concurrent('the command takes dates and a label, and says what its CSV lacks', async ({ expect }) => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: none }\nreceivers: [{ name: none }]')
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'Slow', team: 'db' } }])
  const report = (...flags: string[]) => runCommand(['report', `--alertmanager.url=${router.url}`, ...flags])
  expect(await report('--from=-1h', '--by=team', '--csv')).toMatchObject({
    stdout: expect.stringContaining('\nvalue,db,'),
    stderr: expect.stringContaining('The history has nothing before'),
  })
  const { from, to } = JSON.parse((await report('--from=2025-12-01', '--to=2026-01-01', '--output=json')).stdout)
  expect([new Date(from), new Date(to)]).toEqual([new Date(2025, 11, 1), new Date(2026, 0, 1)])
})

test.concurrent('the command exports nothing from a server that ignores its period', async ({ expect }) => {
  await using older = createServer((_, response) => response.end('{"alerts":[],"total":{"notifications":0}}'))
  await once(older.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(older.address() as AddressInfo).port}`
  expect(await runCommand(['report', `--alertmanager.url=${url}`, '--from=2025-12-01', '--csv'])).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('the server is older than this command'),
  })
})
