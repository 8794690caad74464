import { expect, onTestFinished, test, vi } from 'vitest'
import { runCommand } from '../../../../test/support/run-command.ts'
import { listeningServer } from '../../../../test/support/servers/listening-server.ts'

test('a silence that has expired in this millisecond is listed only as expired', async () => {
  await using server = await listeningServer()
  const run = async (line: string) =>
    (await runCommand([...line.split(' '), `--alertmanager.url=http://127.0.0.1:${server.port}`])).stdout
  const id = (await run('silence add DiskFull -c disks')).trim()
  vi.setSystemTime(Date.now())
  onTestFinished(() => void vi.useRealTimers())
  await run(`silence expire ${id}`)
  expect(await run('silence query -q')).toBe('')
  expect(await run('silence query --expired -q')).toBe(`${id}\n`)
})
