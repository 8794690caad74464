// A real Prometheus whose rule fires and resolves, with the built server as its alerting target.
// @module-tag prometheus

import { expect, test } from 'vitest'
import { routerUnderTest, startRouter } from '../../support/processes/alert-router.ts'
import { startPrometheus } from '../../support/processes/prometheus.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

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
