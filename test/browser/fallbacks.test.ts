/// <reference lib="dom" />
// Fallbacks, digests and heartbeats on the pages Status, Alerts and History.
// @module-tag browser

import { expect, test } from 'vitest'
import { accessibilityFaults, pageFixture } from '../support/page-fixture.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const configuration = (url: string): string => `
route:
  receiver: operations
  group_by: [alertname]
  group_wait: 0s
  routes: [{ receiver: pager, matchers: [severity=critical] }, { receiver: chat, matchers: [severity=warning] }]
receivers:
  - { name: pager, webhook_configs: [{ url: 'http://127.0.0.1:1/' }], fallback: operations, fallback_after: 1s }
  - { name: chat, webhook_configs: [{ url: '${url}' }], fallback: operations, rate_limit: { notifications: 1, per: 1d } }
  - { name: operations, webhook_configs: [{ url: '${url}' }] }
heartbeats:
  - { name: prometheus, matchers: [alertname=Watchdog], expect_every: 5m }
  - { name: backup, matchers: [alertname=BackupDone], expect_every: 1s }
outbound_heartbeat: { url: 'http://127.0.0.1:1/hunter2', interval: 1s }
`

test('the pages show who stands in, what waits for a digest, and which heartbeat is missing', async () => {
  await using sink = await openWebhookSink()
  await using fixture = await pageFixture({ configuration: configuration(sink.url) })
  await using opened = await fixture.open('/status')
  const { page } = opened
  await page.getByText('1 notification per 1 d').waitFor()
  await fixture.fire(
    { labels: { alertname: 'DiskFull', severity: 'critical' } },
    { labels: { alertname: 'Watchdog' } },
    ...['HighLoad', 'SlowQueries', 'ReplicationLag'].map((alertname) => ({
      labels: { alertname, severity: 'warning' },
    })),
  )
  await page.getByText('operations has been standing in since').waitFor()
  await page.getByText('2 alerts are waiting for the digest').waitFor()
  await page.getByRole('row', { name: /backup.*missing/ }).waitFor()
  await page.getByRole('row', { name: /prometheus.*ago/ }).waitFor()
  await page.getByRole('row', { name: /From this server.*ECONNREFUSED/ }).waitFor()
  expect((await page.content()) + fixture.router.process.output()).not.toContain('hunter2')
  expect(await accessibilityFaults(page)).toEqual([])

  await page.getByRole('link', { name: 'History of operations' }).click()
  await page.getByText(', the fallback for pager, was notified').waitFor()
  await page.getByRole('link', { name: /^Alerts/ }).click()
  await page.getByText('operations is standing in').waitFor()
  await page.getByRole('link', { name: /^Status heartbeat missing: \w+, 1 failing receiver$/ }).waitFor()
  expect(await page.getByText('is failing').count()).toBe(1)
  expect(await accessibilityFaults(page)).toEqual([])
  expect(opened.complaints).toEqual([])
})
