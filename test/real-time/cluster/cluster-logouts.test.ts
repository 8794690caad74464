// A session is valid at all members of a cluster, and a logout at one of them ends it at all.
// @module-tag redis

import { expect, test } from 'vitest'
import { clientOf } from '../../support/identity/secured-server.ts'
import { tokenIssuer } from '../../support/identity/token-issuer.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test.each(['peers', 'an engine'])('with %s, also for a member that joins later', async (kind) => {
  await using scratch = await scratchDirectory()
  await using issuer = await tokenIssuer()
  await using redis = kind === 'peers' ? undefined : await startRedisServer(scratch)
  await using members = new AsyncDisposableStack()
  const configFile = await scratch.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const tocsin = { oidc: issuer.oidc, role_bindings: [{ role: 'viewer', all_users: true }] }
  const webFile = await scratch.write('web.yml', JSON.stringify({ tocsin, basic_auth_excluded_paths: ['/-/ready'] }))
  const seed = await freePort()
  const start = async (port: number) => {
    const cluster = redis
      ? [`--cluster.engine=redis://127.0.0.1:${redis.port}`]
      : [`--cluster.listen-address=127.0.0.1:${port}`, `--cluster.peer=127.0.0.1:${seed}`]
    const flags = [`--web.config.file=${webFile}`, ...cluster]
    const router = await startRouter('tocsin', { configFile, directory: `${scratch.path}/${port}`, flags })
    return clientOf(members.use(router).url)
  }
  const first = await start(seed)
  const early = await issuer.logIn(first, { email: 'ada' })
  const late = await issuer.logIn(first, { email: 'ada' })
  await first.send('POST /-/logout', early)

  const second = await start(await freePort())
  await expect.poll(async () => (await second.whoAmI(early)).status).toBe(401)
  expect((await second.send('POST /-/logout', late)).status).toBe(200)
  await expect.poll(async () => (await first.whoAmI(late)).status).toBe(401)
})
