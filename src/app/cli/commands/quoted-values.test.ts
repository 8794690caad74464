import { expect, test } from 'vitest'
import { runCommand } from '../../../../test/support/run-command.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'

test.each([
  ['group_by: alertname', true],
  ['group_wiat: 30s', true],
  ['contniue: true', true],
  ['group_by: password:hunter2', false],
  ['routes: hunter2', false],
  ['pasword: hunter2', false],
])('whether an error quotes %s', async (line, isQuoted) => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write('am.yml', `route:\n  receiver: a\n  ${line}\nreceivers: [{ name: a }]\n`)
  const { stdout, stderr } = await runCommand(['check-config', file])
  expect(stdout + stderr).toContain(isQuoted ? line : `${line.split(' ')[0]} ***`)
})
