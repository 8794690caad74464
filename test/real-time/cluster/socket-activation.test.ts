// The address of a socket from systemd is known only to the kernel, and reading it must leave the socket usable.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { serverCommand } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test('the cluster port listens on the host of a socket from systemd', { tags: ['linux'] }, async () => {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]')
  const host = '127.0.0.94'
  const socket = createServer().listen(0, host)
  await once(socket, 'listening')
  const { port } = socket.address() as AddressInfo
  // Node.js has no public way to get the descriptor of a server.
  const { fd } = (socket as unknown as { _handle: { fd: number } })._handle
  const script = 'LISTEN_PID=$$ LISTEN_FDS=1 exec "$@" --web.systemd-socket'
  const server = spawn('sh', ['-c', script, 'sh', ...serverCommand], {
    cwd: scratch.path,
    stdio: ['ignore', 'ignore', 'ignore', fd],
  })
  onTestFinished(() => void server.kill('SIGKILL'))
  socket.close()

  const { cluster } = await (await fetch(`http://${host}:${port}/api/v2/status`)).json()
  expect(cluster.peers).toMatchObject([{ address: `${host}:9094` }])
  server.kill()
  expect(await once(server, 'exit')).toEqual([0, null])
})
