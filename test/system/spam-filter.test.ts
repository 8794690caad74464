// What SpamAssassin makes of the built-in mails, with its local rules. It does not see the way that a mail has taken.

import { expect, test } from 'vitest'
import { type RouterKind, startRouter } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'

async function verdictOn(kind: RouterKind, options: object = {}): Promise<{ score: number; rules: string }> {
  await using scratch = await scratchDirectory()
  await using smtp = await smtpPeer()
  const email = {
    to: 'ops@example.org',
    from: 'alerts@example.org',
    smarthost: `127.0.0.1:${smtp.port}`,
    require_tls: false,
  }
  const config = {
    route: { receiver: 'ops', group_by: ['alertname'], group_wait: '1s' },
    receivers: [{ name: 'ops', email_configs: [email], ...options }],
  }
  const configFile = await scratch.write('a.yml', JSON.stringify(config, undefined, 1))
  const flags = ['--web.external-url=https://alerts.example.org']
  await using router = await startRouter(kind, { configFile, directory: scratch.path, flags })
  await router.post(
    '/api/v2/alerts',
    ['db-1', 'db-2'].map((instance) => ({
      labels: { alertname: 'DiskFull', severity: 'critical', instance },
      annotations: { summary: `The disk of ${instance} is 92 % full`, runbook_url: 'https://wiki.example.org/disks' },
      generatorURL: 'https://prometheus.example.org/graph',
    })),
  )
  await smtp.received()
  // The names of this machine and of Alertmanager's are no part of the mail's design.
  const mail = smtp.sessions[0]?.mails[0]
    ?.replaceAll('\r\n..', '\r\n.')
    .replace(/(Message-Id: <[^@]*@)[^>]*/, '$1alerts.example.org')
  const file = await scratch.write('mail.eml', mail ?? '')
  const { stdout } = await run(['spamassassin', '--local', '--nocreate-prefs', file])
  const [, score, rules = ''] = /X-Spam-Status: \w+, score=(\S+).*?tests=(.*?)autolearn/s.exec(stdout) ?? []
  return { score: Number(score), rules: rules.replace(/\s/g, '') }
}

test("the default mail scores no more than Alertmanager's", async () => {
  const ours = await verdictOn('tocsin')
  const theirs = await verdictOn('alertmanager')
  expect(ours.score, `${ours.rules} against ${theirs.rules}`).toBeLessThanOrEqual(theirs.score)
})

test('the readable mail scores 0', async () => {
  const { score, rules } = await verdictOn('tocsin', { message_style: 'readable' })
  expect(score, rules).toBeLessThanOrEqual(0)
})
