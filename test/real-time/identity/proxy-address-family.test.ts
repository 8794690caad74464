// A proxy that connects to `localhost` tries ::1 first, and 127.0.0.1 only if nothing listens there.

import { expect, test } from 'vitest'
import { serverCommand } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test.each([
  ['0.0.0.0', ['127.0.0.1', '10.0.0.0/8'], 'closed'],
  ['0.0.0.0', ['::ffff:127.0.0.1'], 'closed'],
  ['0.0.0.0', ['127.0.0.1', '::1'], 200],
  ['0.0.0.0', ['127.0.0.1', 'fd00::/8'], 401],
  ['', ['127.0.0.1'], 401],
])('on "%s:PORT" with the trusted proxies %j, ::1 is: %s', { tags: ['ipv6'] }, async (host, addresses, expected) => {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]')
  await scratch.write(
    'web.yml',
    `tocsin:
  trusted_proxy: { addresses: ${JSON.stringify(addresses)}, user_header: X-User }
  role_bindings: [{ role: admin, all_users: true }]`,
  )
  const port = await freePort()
  const flags = [`--web.listen-address=${host}:${port}`, '--web.config.file=web.yml', '--cluster.listen-address=']
  await using server = startProcess([...serverCommand, ...flags], { cwd: scratch.path })
  await server.printed(/Listening on/)
  const statusAt = (address: string) =>
    fetch(`http://${address}:${port}/api/v2/alerts`, { headers: { 'X-User': 'on-call' } }).then(
      ({ status }) => status,
      () => 'closed',
    )
  expect([await statusAt('127.0.0.1'), await statusAt('[::1]')]).toEqual([200, expected])
})
