// Volumes that lack calls which SQLite does not need, such as SMB shares and FUSE mounts. strace makes the calls fail
// on the data directory and on the files of the history's log.

import { mkdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { logFile } from '../../src/features/history/log/log-format.ts'
import { dataDirectory, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

async function startWithFailing(call: string, error: string, directory: string) {
  const data = dataDirectory('tocsin', directory)
  mkdirSync(data, { recursive: true })
  const logs = Array.from({ length: 50 }, (_, number) => logFile(`${data}/history.db`, number))
  const strace = ['strace', '--daemonize', '--follow-forks', '--seccomp-bpf', '--quiet=all', '--signal=none']
  const injection = [`--trace=${call}`, `--inject=${call}:error=${error}`]
  const paths = [data, ...logs].map((path) => `--trace-path=${path}`)
  const program = [...strace, ...injection, ...paths, ...serverCommand]
  return startRouter('tocsin', { configFile: `${directory}/a.yml`, directory, program })
}

const config = 'route: { receiver: a }\nreceivers: [{ name: a }]'

test.each([
  ['utimensat', 'EPERM'],
  ['utimensat', 'EOPNOTSUPP'],
  ['fsync', 'EINVAL'],
  ['statfs', 'ENOSYS'],
])('if %s fails with %s, the history is complete, also after a restart', async (call, error) => {
  await using scratch = await scratchDirectory()
  await scratch.write('a.yml', config)
  const posted: string[] = []
  for (const names of [['First', 'Second'], ['Third']]) {
    await using server = await startWithFailing(call, error, scratch.path)
    const history = async () => JSON.stringify(await server.get('/api/tocsin/v1/history'))
    for (const alertname of names) {
      await server.post('/api/v2/alerts', [{ labels: { alertname } }])
      posted.push(alertname)
      for (const name of posted) await expect.poll(history).toContain(name)
    }
    await server.process.stop()
    expect(server.process.output()).toContain('(INJECTED)')
    expect(server.process.output()).not.toMatch(/level=(?:WARN|ERROR)/)
  }
})

test.each(['utimensat', 'fsync', 'statfs', 'fdatasync'])('an I/O error of %s is reported', async (call) => {
  await using scratch = await scratchDirectory()
  await scratch.write('a.yml', config)
  await using server = await startWithFailing(call, 'EIO', scratch.path)
  let count = 0
  const logAfterUse = async () => {
    await server.post('/api/v2/alerts', [{ labels: { alertname: `A${count++}` } }])
    await fetch(`${server.url}/api/tocsin/v1/history`)
    return server.process.output()
  }
  await expect.poll(logAfterUse).toMatch(/level=(?:WARN|ERROR).*history.*EIO/i)
})
