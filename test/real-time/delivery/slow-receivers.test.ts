// Receivers that take longer than ten seconds, but answer before the next flush of the group: each is notified once.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { routerUnderTest, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { smtpPeer } from '../../support/servers/smtp-peer.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

test('a slow webhook and slow mail servers are notified once', async () => {
  await using slowGreeting = await smtpPeer({ delays: { greeting: 12_000 } })
  await using slowReply = await smtpPeer({ delays: { '.': 15_000 } })
  await using slowCommands = await smtpPeer({ delays: { MAIL: 4000, RCPT: 4000, DATA: 4000 } })
  await using sink = await openWebhookSink()
  sink.delayResponses(12_000)
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
global: { smtp_from: alerts@example.org, smtp_require_tls: false }
route: { receiver: slow, group_wait: 0s, group_interval: 18s }
receivers:
  - name: slow
    webhook_configs: [{ url: '${sink.url}' }]
    email_configs:
      - { to: ops@example.org, smarthost: '127.0.0.1:${slowGreeting.port}' }
      - { to: ops@example.org, smarthost: '127.0.0.1:${slowReply.port}' }
      - { to: ops@example.org, smarthost: '127.0.0.1:${slowCommands.port}' }
`,
  )
  await using router = await startRouter(routerUnderTest, { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  // The second flush, after 18 s, would repeat what has failed.
  await sleep(21_000)
  const mails = [slowGreeting, slowReply, slowCommands].map(
    ({ sessions }) => sessions.flatMap((session) => session.mails).length,
  )
  expect({ webhook: sink.arrivals.length, mails }).toEqual({ webhook: 1, mails: [1, 1, 1] })
})
