// What an operator reads after a common mistake, and in the log of an ordinary day.

import { appendFileSync, chmodSync, chownSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { dataDirectory, serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const withRoute = (route: string, receiver = '') =>
  `route: { receiver: DBA-Oncall, ${route} }\nreceivers: [{ name: DBA-Oncall, ${receiver} }]`
const mail = (html: string) =>
  `email_configs: [{ to: a@corp.test, from: b@corp.test, smarthost: 'mail:25', html: '${html}' }]`

async function check(text: string) {
  await using scratch = await scratchDirectory()
  const { code, stdout, stderr } = await runCommand(['check-config', '--strict', await scratch.write('a.yml', text)])
  return { code, printed: stdout + stderr }
}

test.each([
  [withRoute('group_interval: 1m, repeat_interval: 1m'), 0, /only every 2m.*such as 50s/s],
  [withRoute('group_interval: 1m, repeat_interval: 50s'), 0, /^(?!.*repeat_interval)/s],
  [
    withRoute('', mail('{{ define "x" }}{{ range .Alerts }}a{{ end }}{{ end }}{{ template "x" }}')),
    0,
    /without the dot/,
  ],
  [withRoute('routes: [{ receiver: DBA-Oncal }]'), 1, /Did you mean "DBA-Oncall"/],
])('check-config --strict of %s', async (text, code, printed) => {
  expect(await check(text)).toEqual({ code, printed: expect.stringMatching(printed) })
})

test('a long flag with one dash is named', async () => {
  expect((await runCommand(['-config.file=a.yml'])).stderr).toContain("did you mean '--config.file'?")
})

test('explain says that both alerts lack the label in equal', async () => {
  await using scratch = await scratchDirectory()
  const rule = 'inhibit_rules: [{ source_matchers: [alertname=A], target_matchers: [alertname=B], equal: [node] }]'
  const configFile = await scratch.write('a.yml', `${withRoute('')}\n${rule}`)
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }, { labels: { alertname: 'B' } }])
  const { stdout } = await runCommand(['explain', 'alertname=B', '-o', 'json', `--alertmanager.url=${router.url}`])
  expect(stdout).toMatch(/"absentLabels":\s*\[\s*"node"/)
})

test('the log has one error for a refused message, one line for a deprecated key, and no member that leaves', async () => {
  await using scratch = await scratchDirectory()
  const port = await freePort()
  const routes = [1, 2, 3].map((n) => `{ match: { n: '${n}' } }`)
  const text = `route:
  { receiver: a, group_wait: 0s, group_interval: 1s, routes: [${routes}, { matchers: [n=1] }, { matchers: [n=down], receiver: b }] }
receivers:
  - { name: a, webhook_configs: [{ url: 'http://127.0.0.1:${port}/absent' }] }
  - { name: b, webhook_configs: [{ url: 'http://127.0.0.1:1' }] }`
  const flags = [`--cluster.listen-address=127.0.0.1:${await freePort()}`]
  const configFile = await scratch.write('a.yml', text)
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, port, flags })
  const lines = (pattern: RegExp) =>
    router.process
      .output()
      .split('\n')
      .filter((line) => pattern.test(line))
  expect(lines(/Configuration warning/)).toEqual([
    expect.stringContaining('no alert can reach'),
    expect.stringContaining('match is deprecated, in 3 places'),
  ])
  await router.post('/api/v2/alerts', [{ labels: { n: 'refused' } }])
  await expect.poll(() => lines(/rule=TocsinDeadLetters/)).toHaveLength(1)
  expect(lines(/level=ERROR/)).toEqual(lines(/msg="Notification failed"/))
  await router.post('/api/v2/alerts', [{ labels: { n: 'down' } }])
  await expect.poll(() => lines(/retry canceled after.*retries go on/), { timeout: 30_000 }).not.toEqual([])
  await router.process.stop()
  expect(lines(/Cluster member/)).toEqual([])
}, 60_000)

test("a volume of another user keeps Alertmanager's silences in force", {
  tags: ['root', 'alertmanager'],
}, async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('a.yml', withRoute(''))
  const data = dataDirectory('alertmanager', scratch.path)
  mkdirSync(data)
  await using before = await startRouter('alertmanager', { configFile, directory: scratch.path })
  await runCommand(['silence', 'add', 'alertname=A', '-c', 'move', `--alertmanager.url=${before.url}`])
  await before.process.stop()
  chmodSync(scratch.path, 0o755)
  // The program may be in a folder that only root can read.
  const asOther = ['setpriv', '--reuid=1000', '--regid=1000', '--clear-groups']
  const program = [...asOther, '--inh-caps=+dac_read_search', '--ambient-caps=+dac_read_search', ...serverCommand]
  const flags = [`--storage.path=${data}`]
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, program, flags })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  expect(await router.get('/api/v2/alerts')).toMatchObject([{ status: { state: 'suppressed' } }])
  expect(router.process.output()).toContain('it belongs to user 0, and this is user 1000: run chown -R 1000')
})

test.for(['silences.db', 'silences.db-wal', 'history.db'])(
  'if root owns %s, the error names its permissions',
  { tags: ['root'] },
  async (name) => {
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write('a.yml', withRoute(''))
    const data = dataDirectory('tocsin', scratch.path)
    chmodSync(scratch.path, 0o755)
    mkdirSync(data)
    chownSync(data, 1000, 1000)
    const asOther = ['setpriv', '--reuid=1000', '--regid=1000', '--clear-groups']
    const program = [...asOther, '--inh-caps=+dac_read_search', '--ambient-caps=+dac_read_search', ...serverCommand]
    const start = () => startRouter('tocsin', { configFile, directory: scratch.path, program })
    await (await start()).process.stop()
    const file = join(data, name)
    appendFileSync(file, '')
    chownSync(file, 0, 0)
    chmodSync(file, 0o644)

    await using router = await start()
    let count = 0
    async function outputAfterUse(): Promise<string> {
      // The history opens its database for a search, and reports a failure at its next write.
      await router.post('/api/v2/alerts', [{ labels: { alertname: `A${count++}` } }])
      await fetch(`${router.url}/api/tocsin/v1/history`)
      return router.process.output()
    }
    await expect.poll(outputAfterUse).toContain(`EACCES: permission denied, access '${file}'`)
    expect(router.process.output()).toContain('it belongs to user 0, and this is user 1000')
    expect(router.process.output()).not.toContain('disk I/O error')
  },
)
