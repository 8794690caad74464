// Follows the guide "Your first configuration" with the real Prometheus. Only the ports and `group_wait` are replaced.
// @module-tag prometheus

import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { codeBlocks } from '../../support/markdown.ts'
import { run, startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startPrometheusWith } from '../../support/processes/prometheus.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { mailServer } from '../../support/servers/mail-server.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../../..')
const guide = readFileSync(join(project, 'docs/guides/first-configuration.md'), 'utf8')
const blocksOf = (markdown: string, wanted: string) =>
  codeBlocks(markdown).flatMap(({ language, text }) => (language === wanted ? text : []))

test('two teams get their alerts, apart from the inhibited one', async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using sink = await openWebhookSink()
  const address = `127.0.0.1:${await freePort()}`
  const local = guide
    .replace('127.0.0.1:1025', smtp.smarthost)
    .replace('http://127.0.0.1:5001/', sink.url)
    .replace('group_wait: 30s', 'group_wait: 15s')
    .replaceAll('localhost:9093', address)
    .replaceAll(/^bin\/tocsin .*/gm, `$& --alertmanager.url=http://${address}`)
  const files = blocksOf(local, 'yaml')
  const [savePassword, , check, silenceAndExplain] = blocksOf(local, 'sh')
  const shell = async (script = 'false') => {
    const { code, stdout, stderr } = await run(['sh', '-ec', script], { cwd: scratch.path })
    expect(code, stderr).toBe(0)
    return stdout
  }
  symlinkSync(join(project, 'bin'), join(scratch.path, 'bin'))
  await scratch.write('alertmanager.yml', files.slice(0, 4).join('\n'))
  await scratch.write('mail.tmpl', `${blocksOf(local, 'gotemplate')}`)
  await scratch.write('rules.yml', `${files[5]}`)
  await shell(savePassword)
  const flags = [`--web.listen-address=${address}`, '--cluster.listen-address=']
  await using tocsin = startProcess([join(project, 'bin/tocsin'), ...flags], { cwd: scratch.path })
  await tocsin.printed(/Listening on/)
  expect(await shell(check)).toMatch(/SUCCESS.* is firing/s)
  await using _ = await startPrometheusWith(await scratch.write('prometheus.yml', `${files[4]}`), await freePort())

  const mails = () => smtp.mails.map(({ subject, text }) => `${subject}: ${text.trim()}`).sort()
  await expect
    .poll(mails, { timeout: 120_000 })
    .toEqual([
      'DiskFull is firing: db-2 (firing): The disk is 97 % full',
      'HostDown is firing: db-1 (firing): The host does not respond',
    ])
  expect(smtp.mails[0]).toMatchObject({ to: 'db-team@example.org', login: 'tocsin:your password', html: '' })
  await expect.poll(() => sink.arrivals.map(({ payload }) => payload.groupLabels.alertname)).toEqual(['SlowPages'])
  expect(await shell(silenceAndExplain)).toMatch(/inhibited.*HostDown.*silenced/s)
})

test("the README's files are parts of the guide's", () => {
  const [configuration = '', prometheus = ''] = blocksOf(readFileSync(join(project, 'README.md'), 'utf8'), 'yaml')
  const ofGuide = parse(blocksOf(guide, 'yaml').join('\n'))
  for (const file of [configuration, prometheus]) expect(ofGuide).toMatchObject(parse(file))
})
