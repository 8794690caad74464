// Follows the guide Getting started: its configuration, its mailbox and its commands, on free ports.

import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { codeBlocks } from '../../support/markdown.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const project = join(import.meta.dirname, '../../..')
const blocks = codeBlocks(readFileSync(join(project, 'docs/guides/getting-started.md'), 'utf8'))

test('the guide leads to a readable mail, an acknowledgement and a silence', { timeout: 90_000 }, async () => {
  await using scratch = await scratchDirectory()
  const env = { SMTP_PORT: `${await freePort()}`, PORT: `${await freePort()}` }
  await using _ = startProcess([process.execPath, join(project, 'scripts/demo/mailbox.ts')], { env })
  const mailbox = async (path: string) => (await fetch(`http://127.0.0.1:${env.PORT}${path}`)).text()
  const configuration = blocks.find(({ language }) => language === 'yaml')?.text ?? ''
  const configFile = await scratch.write('alertmanager.yml', configuration.replace(':1025', `:${env.SMTP_PORT}`))
  await using router = await startRouter('tocsin', { configFile, directory: `${scratch.path}/data` })
  const run = async (line: string) => {
    const command = `${project}/${line} --alertmanager.url=${router.url}`
    return (await promisify(execFile)('sh', ['-c', command], { cwd: scratch.path })).stdout
  }
  const [alert = '', ...later] = blocks.flatMap(({ text }) => text.match(/^bin\/tocsin .*/gm) ?? [])

  await run(alert)
  await expect.poll(() => mailbox('/'), { timeout: 30_000 }).toContain('DiskFull')
  expect(await mailbox('/')).not.toContain('FIRING')
  expect(await mailbox('/0')).toMatch(/The disk is 97 % full.*>Acknowledge<|>Acknowledge<.*The disk is 97 % full/s)

  let output = ''
  for (const line of later) output = await run(line)
  expect(output).toContain('silenced')
  expect(output).toContain('Deleting old backups')
})
