// Groups of thousands of alerts, on the built server: worker threads compose their messages.

import { expect, test } from 'vitest'
import { routerUnderTest, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'
import { smtpPeer } from '../../support/servers/smtp-peer.ts'

const count = 3000

test(`PagerDuty and email are notified once of ${count} alerts`, async () => {
  await using mailServer = await smtpPeer()
  const pagerduty = await recordingServer((_, response) => response.writeHead(202).end())
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
global: { smtp_from: alerts@example.org, smtp_require_tls: false, smtp_smarthost: '127.0.0.1:${mailServer.port}' }
route: { receiver: all, group_wait: 3s, group_interval: 5m }
receivers:
  - name: all
    pagerduty_configs: [{ url: '${pagerduty.url}', routing_key: k }]
    email_configs: [{ to: ops@example.org }]
`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  const alerts = Array.from({ length: count }, (_, i) => ({
    labels: { alertname: 'HighLatency', pod: `pod-${i}.`, instance: `10.0.0.${i}:9090`, severity: 'critical' },
    annotations: { summary: `The latency of pod ${i} is above 500 ms`, description: 'It has been so for 10 minutes.' },
  }))
  expect((await router.post('/api/v2/alerts', alerts)).status).toBe(200)

  const mails = () => mailServer.sessions.flatMap((session) => session.mails)
  await expect.poll(() => mails().length, { timeout: 100_000 }).toBe(1)
  const html = mails()[0]?.replaceAll('=\r\n', '') ?? ''
  expect(new Set(html.match(/pod-\d+\./g)).size).toBe(count)
  await expect.poll(() => pagerduty.requests.length, { timeout: 100_000 }).toBe(1)
  expect(JSON.parse(pagerduty.requests[0]?.body ?? '').payload.summary).toContain(`FIRING:${count}`)
  await pagerduty.close()
})
