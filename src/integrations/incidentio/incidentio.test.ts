import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { attemptWith, readEntry } from '../../../test/support/integrations/vendor-entry.ts'
import { createFakeVendor } from '../../../test/support/integrations/vendor-fixture.ts'
import { writeYaml } from '../../platform/schema/yaml/yaml-writer.ts'
import { incidentio, incidentioRequest } from './incidentio.ts'

const url = 'url: "http://x.example"'

test.each([
  ['{alert_source_token: t}', ['1: this incidentio integration has no url']],
  [`{${url}, url_file: f}`, ['37: only one of url and url_file can be set']],
  [
    `{${url}, alert_source_token: t, alert_source_token_file: f}`,
    ['75: only one of alert_source_token and alert_source_token_file can be set'],
  ],
  [`{${url}, http_config: {}}`, ['40: this incidentio integration has no token']],
  [
    `{${url}, alert_source_token: t, http_config: {bearer_token: x}}`,
    ['63: a token and an authorization in http_config exclude each other'],
  ],
  [`{${url}}`, []],
])('problems of %s', (yaml, problems) => {
  expect(readEntry(incidentio, yaml).problems).toEqual(problems)
})

test('the token becomes the authorization, which is not printed', () => {
  const { config } = readEntry(incidentio, `{${url}, alert_source_token: t, http_config: {}}`)
  expect(config.httpConfig?.authorization).toMatchObject({ type: 'Bearer' })
  expect(config.httpConfig?.authorization?.credentials?.reveal()).toBe('t')
  expect(writeYaml(incidentio.config.encode(config))).not.toContain('authorization')
})

async function sent(sizes: readonly number[], yaml = `{${url}}`) {
  const alerts = sizes.map((size, i) =>
    deliveredAlert({ alertname: 'A', n: String(i) }, { annotations: { [`x${i}`]: 'x'.repeat(size) } }),
  )
  const { config } = readEntry(incidentio, yaml)
  const { body } = await incidentioRequest(attemptWith(config, { delivery: deliveryOf(alerts) }))
  const { alerts: included, ...rest } = JSON.parse(String(body))
  return { count: included.length, version: rest.version, truncated: rest.truncatedAlerts }
}

test.each([
  ['a small body', [10, 10, 10]],
  ['a body above the limit', [300_000, 300_000, 10]],
  ['a single alert above the limit', [600_000, 10]],
])('%s has all alerts, with annotations of %j', async (_, sizes) => {
  expect(await sent(sizes)).toEqual({ count: sizes.length, version: '1', truncated: 0 })
})

test('alerts above the limit are counted in truncatedAlerts', async () => {
  const { count, truncated } = await sent(Array(1000).fill(500))
  expect([count > 700, count < 800, count + truncated]).toEqual([true, true, 1000])
})

test('max_alerts is counted in truncatedAlerts', async () => {
  expect(await sent([1, 1, 1], `{${url}, max_alerts: 2}`)).toEqual({ count: 2, version: '1', truncated: 1 })
})

// Alertmanager's pull request 5022.
test('metadata is rendered, stays text, and comes last', async () => {
  const entry =
    '{url: "http://i.example", alert_source_token: t, metadata: {status: "{{ .Status }}", count: "{{ len .Alerts }}"}}'
  const service = createFakeVendor({ vendor: 'incidentio', entry })
  await service.send()
  expect(service.requests[0]?.body).toMatch(/"truncatedAlerts":0,"metadata":\{"count":"1","status":"firing"\}\}\n$/)
})
