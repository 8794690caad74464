// The built program, from a POST to a webhook and a mail server.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startRouter } from '../support/processes/alert-router.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { mailServer } from '../support/servers/mail-server.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

test('an alert is notified once and a silenced one never, also across a restart', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using mailbox = await mailServer()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
global: { smtp_smarthost: '${mailbox.smarthost}', smtp_from: tocsin@example.org, smtp_require_tls: false }
route: { receiver: team, group_by: [alertname], group_wait: 0s, group_interval: 1s }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }], email_configs: [{ to: team@example.org }] }]
`,
  )
  const options = { configFile, directory: scratch.path, program: [join(import.meta.dirname, '../../bin/tocsin')] }
  const startsAt = new Date()
  const alert = (alertname: string) => ({ labels: { alertname }, startsAt })
  const received = () => ({
    webhook: sink.arrivals.map(({ payload }) => `${payload.groupLabels.alertname} ${payload.status}`),
    mail: mailbox.mails.map(({ subject }) => subject.split(' ')[1]),
  })

  await using before = await startRouter('tocsin', options)
  await before.post('/api/v2/silences', {
    matchers: [{ name: 'alertname', value: 'Silenced', isRegex: false }],
    startsAt,
    endsAt: new Date(Date.now() + 3_600_000),
    createdBy: 'test',
    comment: 'maintenance',
  })
  await before.post('/api/v2/alerts', [alert('Silenced'), alert('First')])
  await expect.poll(received).toEqual({ webhook: ['First firing'], mail: ['First'] })
  expect(await before.process.stop()).toEqual({ code: 0, signal: null })

  await using after = await startRouter('tocsin', options)
  await after.post('/api/v2/alerts', [alert('Silenced'), alert('First'), alert('Second')])
  await expect.poll(() => received().webhook).toContain('Second firing')
  await after.post('/api/v2/alerts', [{ ...alert('First'), endsAt: new Date() }])
  await expect
    .poll(received)
    .toEqual({ webhook: ['First firing', 'Second firing', 'First resolved'], mail: ['First', 'Second'] })
})
