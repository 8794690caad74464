// For every example, the server's preview of its firing alerts equals what the service receives.
// @module-tag bulk

import { afterAll, beforeAll, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import type { WirePreview } from '../../../src/features/simulation/preview/schema.ts'
import type { SimulatedAttempt } from '../../../src/features/simulation/simulated-integration.ts'
import { messageFields } from '../../../src/features/simulation/testing/message-fields.ts'
import { integrations } from '../../../src/integrations/registry.ts'
import { exampleText } from '../../support/integrations/integration-example.ts'
import { serviceMocks } from '../../support/integrations/service-mocks.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const names = [...integrations.map(({ name }) => name), ...Object.keys(serviceMocks)]
const acceptance = '{"ok":true,"success":true,"errcode":0,"code":0,"error_code":null,"access_token":"t","issues":[]}'
const resources = new AsyncDisposableStack()
const clock = new ManualClock()
const bodies: (string | Uint8Array)[] = []
let app: Awaited<ReturnType<typeof virtualApp>>

beforeAll(async () => {
  const withSecrets = (text: string) =>
    text.replaceAll(/url_file: .*/g, 'url: https://service.example/canary').replaceAll(/_file: .*/g, ': canary')
  const examples = names.map((name) => parse(withSecrets(exampleText(name))))
  examples[names.indexOf('sns')].receivers[0].sns_configs[0].sigv4 = {
    region: 'r',
    access_key: 'k',
    secret_key: 'canary',
  }
  const config = {
    global: Object.assign({ time_zone: 'Asia/Tokyo' }, ...examples.map(({ global }) => global)),
    route: {
      receiver: 'webhook',
      group_by: ['alertname'],
      routes: names.map((name) => ({
        receiver: name,
        matchers: [`team=${name}`],
        labels: { count: '{{ len .Alerts }}' },
      })),
    },
    receivers: examples.map(({ receivers }, index) => ({
      ...receivers[0],
      name: names[index],
      acknowledge_links: true,
    })),
  }
  const file = await resources.use(await scratchDirectory()).write('alertmanager.yml', stringify(config))
  app = await virtualApp([`--config.file=${file}`], {
    clock,
    network: {
      async request({ method, url, body }) {
        if (method !== 'GET') bodies.push(body ?? url.replace(/.*?\?/, ''))
        return { status: 200, headers: { 'content-type': 'application/json' }, body: acceptance }
      },
    },
    mail: {
      async send({ data }) {
        bodies.push(...data)
        return { sent: true }
      },
    },
  })
  resources.defer(() => app.close())
})
afterAll(() => resources.disposeAsync())

for (const name of names)
  test(name, async () => {
    bodies.length = 0
    const payload = Array.from({ length: 20 }, (_, n) => ({
      labels: { alertname: 'DiskFull', team: name, instance: `db-${n}`, severity: 'critical' },
      annotations: { summary: `磁盘 <${n}> & "${'x '.repeat(100)}"` },
      generatorURL: 'https://prometheus.example/graph',
      startsAt: new Date(clock.now()).toISOString(),
      endsAt: '2100-01-01T00:00:00Z',
    }))
    await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload })
    await clock.advance(30_000)
    const { body } = await app.server.inject(`/api/tocsin/v1/receivers/preview?receiver=${name}`)
    expect(body).toContain('db-0')
    expect(body).not.toContain('canary')
    const { fields = [] } = (JSON.parse(body) as WirePreview).cases[0]?.messages[0] ?? {}
    const received = await messageFields({ integration: { name }, bodies } as unknown as SimulatedAttempt)
    const expected = [...received]
      .filter(([path]) => !/^(?:message-id|date|content-type|mime-version)$/.test(path))
      .map(([path, value]) => [path, path === 'sign' ? '<redacted>' : value.replace('canary', '<redacted>')])
    expect(fields.map(({ path, value }) => [path, value])).toEqual(expected)
  })
