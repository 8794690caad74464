// `tocsin history` with the real pipes and files of a shell.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const opened = new AsyncDisposableStack()
let router: AlertRouter

beforeAll(async () => {
  const scratch = opened.use(await scratchDirectory())
  const configFile = await scratch.write('a.yml', '{ route: { receiver: none }, receivers: [{ name: none }] }')
  router = opened.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
  const alerts = Array.from({ length: 3000 }, (_, node) => ({ labels: { alertname: 'NodeDown', node: `${node}` } }))
  await router.post('/api/v2/alerts', alerts)
})
afterAll(() => opened.disposeAsync())

/** Resolves with the output. The last line of `stderr` is the exit code of Tocsin. */
function history(flags: string, redirection: string): Promise<{ readonly stdout: string; readonly stderr: string }> {
  const command = `"$0" history --alertmanager.url=${router.url} --from=-1h --kind='alert firing' -o json ${flags}`
  const program = join(import.meta.dirname, '../../../bin/tocsin')
  return promisify(execFile)('sh', ['-c', `(${command}; echo $? >&2) ${redirection}`, program])
}

test('a pipe gets every entry', async () => {
  expect(await history('', "| grep -c 'NodeDown'")).toEqual({ stdout: '3000\n', stderr: '0\n' })
})

test('a closed pipe ends the command quietly', async () => {
  expect(await history('--follow', '| head -c 5')).toEqual({ stdout: '{"id"', stderr: '0\n' })
})

test('a full disk is an error', { tags: ['linux'] }, async () => {
  const { stderr } = await history('', '> /dev/full')
  expect(stderr).toMatch(/incomplete.*cannot write to standard output: ENOSPC.*\n1\n$/s)
})
