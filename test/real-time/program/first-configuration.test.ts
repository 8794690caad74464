// Follows the guide "Your first configuration", and the examples that it links to, with its test mailbox and the real
// Prometheus. Only the ports and `group_wait` are replaced.

import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { blocksOf, configurationAfter, readGuide } from '../../support/guides.ts'
import { run, startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startPrometheusWith } from '../../support/processes/prometheus.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { mailServer } from '../../support/servers/mail-server.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../../..')
const guide = readGuide('first-configuration')

/** Starts Tocsin as in step 1, in a scratch folder. */
async function firstStep(stack: AsyncDisposableStack, text = guide) {
  const scratch = stack.use(await scratchDirectory())
  const address = `127.0.0.1:${await freePort()}`
  const local = text.replaceAll('localhost:9093', address)
  const files = blocksOf(local, 'yaml')
  const [savePassword, , alert, answer, reload, explain] = blocksOf(local, 'sh')
  const shell = async (script = 'false') => {
    const env = { HOME: scratch.path, PATH: `${project}/bin:${process.env.PATH}` }
    const { code, stdout, stderr } = await run(['sh', '-ec', script], { cwd: scratch.path, env })
    expect(code, stdout + stderr).toBe(0)
    return stdout
  }
  symlinkSync(join(project, 'bin'), join(scratch.path, 'bin'))
  await shell(`mkdir -p .config/amtool; echo 'alertmanager.url: http://${address}' >.config/amtool/config.yml`)
  await scratch.write('alertmanager.yml', `${files[0]}`)
  await shell(savePassword)
  const flags = [`--web.listen-address=${address}`, '--cluster.listen-address=']
  await stack.use(startProcess([join(project, 'bin/tocsin'), ...flags], { cwd: scratch.path })).printed(/Listening on/)
  return { scratch, files, shell, commands: { alert, answer, reload, explain } }
}

test('the first steps lead to a readable email, an acknowledgement and a silence', async () => {
  await using stack = new AsyncDisposableStack()
  const env = { SMTP_PORT: `${await freePort()}`, PORT: `${await freePort()}` }
  stack.use(startProcess([process.execPath, join(project, 'scripts/demo/mailbox.ts')], { env }))
  const mailbox = async (path: string) => (await fetch(`http://127.0.0.1:${env.PORT}${path}`)).text()
  const { shell, commands } = await firstStep(stack, guide.replace(':1025', `:${env.SMTP_PORT}`))

  await shell(commands.alert)
  await expect.poll(() => mailbox('/')).toContain('BackupFailed')
  expect(await mailbox('/')).not.toContain('FIRING')
  for (const text of ['two days old', '>Acknowledge<']) expect(await mailbox('/0')).toContain(text)

  const explanation = await shell(`${commands.answer}\ntocsin explain BackupFailed`)
  for (const text of ['silenced', 'Checking the backup server']) expect(explanation).toContain(text)
})

test('two teams get their alerts, apart from the inhibited one', { tags: ['prometheus'] }, async () => {
  await using stack = new AsyncDisposableStack()
  const smtp = stack.use(await mailServer())
  const sink = stack.use(await openWebhookSink())
  const local = guide
    .replace('127.0.0.1:1025', smtp.smarthost)
    .replace('http://127.0.0.1:5001/', sink.url)
    .replace('group_wait: 30s', 'group_wait: 15s')
  const { scratch, files, shell, commands } = await firstStep(stack, local)
  await scratch.write('alertmanager.yml', configurationAfter(files.slice(0, 3)))
  expect(await shell(commands.reload)).toContain('SUCCESS')
  await scratch.write('rules.yml', `${files[4]}`)
  stack.use(await startPrometheusWith(await scratch.write('prometheus.yml', `${files[3]}`), await freePort()))

  await expect
    .poll(() => smtp.mails.map(({ subject }) => /\w+ on db-\d/.exec(subject)?.[0]).sort(), { timeout: 120_000 })
    .toEqual(['DiskFull on db-2', 'HostDown on db-1'])
  expect(smtp.mails[0]).toMatchObject({ to: 'db-team@example.org', login: 'tocsin:your password' })
  await expect.poll(() => sink.arrivals.map(({ payload }) => payload.groupLabels.alertname)).toEqual(['SlowPages'])
  expect(await shell(commands.explain)).toMatch(/inhibited.*HostDown/s)
})

test('at night, a critical alert is sent, and a warning waits for the morning', async () => {
  await using stack = new AsyncDisposableStack()
  const { scratch, files, shell, commands } = await firstStep(stack)
  await scratch.write('alertmanager.yml', configurationAfter(files))
  expect(await shell(`exec 2>&1\n${commands.reload}`)).not.toContain('hint')
  await scratch.write(
    'night.yml',
    `config_file: alertmanager.yml
start: 2027-03-01 23:00 Europe/Berlin
tests:
  - name: night
    alerts:
      - { labels: { alertname: DiskFull, team: db, severity: warning } }
      - { labels: { alertname: Slow, team: db, severity: warning }, until: 2h }
      - { labels: { alertname: Corrupt, team: db, severity: critical }, until: 10m }
    until: 9h
    expect:
      - { at: 30s, receiver: db-team, alerts: [Corrupt] }
      - { at: 10m30s, receiver: db-team, status: resolved }
      - { at: 8h30s, receiver: db-team, alerts: [DiskFull] }
    expect_nothing_else: true`,
  )
  expect(await shell('tocsin test night.yml')).toContain('passed')
})

test("the template of the guide to notifications replaces the email's subject and body", async () => {
  await using stack = new AsyncDisposableStack()
  const smtp = stack.use(await mailServer())
  const { scratch, files, shell, commands } = await firstStep(stack, guide.replace('127.0.0.1:1025', smtp.smarthost))
  const messages = readGuide('writing-messages')
  await scratch.write('mail.tmpl', `${blocksOf(messages, 'gotemplate')}`)
  await scratch.write('alertmanager.yml', `${files[0]}${blocksOf(messages, 'yaml')[1]}templates: [mail.tmpl]`)
  await shell(`${commands.reload}\n${commands.alert}`)
  const text = expect.stringContaining('db-3 (firing): The last backup is two days old')
  await expect.poll(() => smtp.mails).toMatchObject([{ subject: 'BackupFailed is firing', text, html: '' }])
})

test('a deployment is silenced, and its failure ends the silence', async () => {
  await using stack = new AsyncDisposableStack()
  const { scratch, shell } = await firstStep(stack)
  await scratch.write('silenced.sh', `${blocksOf(readGuide('silences'), 'sh').find((text) => text.includes('trap'))}`)
  await scratch.write('deploy.sh', 'tocsin alert add Down instance=db-1:9100; tocsin alert query --silenced; exit 3')
  expect(await shell('chmod +x *.sh; ./silenced.sh || echo "exit $?"')).toMatch(/Down.*exit 3/s)
  expect(await shell('tocsin silence query --quiet')).toBe('')
})

test("the README's files are parts of the guide's", () => {
  const [configuration = '', prometheus = ''] = blocksOf(readFileSync(join(project, 'README.md'), 'utf8'), 'yaml')
  const files = blocksOf(guide, 'yaml')
  expect(parse(configurationAfter(files))).toMatchObject(parse(configuration))
  expect(parse(`${files[3]}`)).toMatchObject(parse(prometheus))
})
