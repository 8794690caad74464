// Starts the real nginx with one server, in a folder of its own.

import { vi } from 'vitest'
import { scratchDirectory } from '../scratch-directory.ts'
import { startProcess } from './child-process.ts'

/**
 * Resolves when nginx answers on a port of 127.0.0.1.
 * @param outside directives for the `http` block
 */
export async function startNginx(port: number, inServer = '', outside = ''): Promise<AsyncDisposable> {
  await using stack = new AsyncDisposableStack()
  const scratch = stack.use(await scratchDirectory())
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`)
  const file = await scratch.write(
    'nginx.conf',
    `daemon off; master_process off; pid nginx.pid; events {}
http { access_log off; ${folders.join(' ')} ${outside}
  server { listen 127.0.0.1:${port}; location = /started { return 204; } ${inServer} } }`,
  )
  stack.use(startProcess(['/usr/sbin/nginx', '-e', 'stderr', '-p', scratch.path, '-c', file]))
  await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/started`), { timeout: 30_000 })
  return stack.move()
}
