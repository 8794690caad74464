// The built server under load in a cgroup with a memory limit, as in a container. The kernel kills a process that
// exceeds the limit.

import { expect, test } from 'vitest'
import { bodyAttacks } from '../bench/hostile/bodies.ts'
import { send } from '../bench/load/load.ts'
import { alertBatches } from '../bench/load/prometheus-alerts.ts'
import { startServer } from '../bench/stage/server.ts'
import { alertsListed, groupsListed } from '../bench/work-done.ts'
import { serverCommand } from '../support/processes/alert-router.ts'
import { createMemoryLimit } from '../support/processes/memory-limit.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'

/**
 * The first leaves 50,000 more alerts in the store. The second takes minutes, until the server has refused all clients
 * that stopped.
 */
const omitted = ['alerts', 'stopped']

const configuration = (smtpPort: number): string => `
route: { receiver: none, group_wait: 1h, routes: [{ receiver: mail, matchers: [cluster = one], group_by: [cluster], group_wait: 2s }] }
receivers:
  - name: none
  - name: mail
    email_configs: [{ to: a@example.org, from: b@example.org, smarthost: '127.0.0.1:${smtpPort}', require_tls: false }]
`

// The limit in config/kubernetes/tocsin.yaml is twice as high.
test('an email about 5,000 alerts, hostile request bodies and 100,000 alerts that are listed fit into 256 MiB', async ({
  skip,
}) => {
  using limit = createMemoryLimit(256)
  if (limit === undefined) return skip('a cgroup cannot be created here: that needs root on Linux')
  // Without this, a killed server would only show as a refused connection.
  using checks = new DisposableStack()
  checks.defer(() => expect.soft(limit.kills(), 'processes that were killed for exceeding the limit').toBe(0))
  await using mail = await smtpPeer()
  await using scratch = await scratchDirectory()
  await using server = await startServer('tocsin', {
    configFile: await scratch.write('alertmanager.yml', configuration(mail.port)),
    directory: scratch.path,
    program: [...limit.prefix, ...serverCommand],
    idleShare: 0.05,
  })
  const { port } = server
  await send({ port, requests: alertBatches({ count: 5000, batchSize: 256, labels: () => ({ cluster: 'one' }) }) })
  await mail.received()
  for (const { name, run } of bodyAttacks) if (!omitted.includes(name)) await run(server)
  const requests = alertBatches({ from: 5000, count: 95_000, batchSize: 64 })
  await send({ port, requests: [...requests, ...requests] })
  // Meanwhile, the history indexes the alerts.
  expect(await alertsListed(server, '?filter=job%3Dkube-state-metrics')).toBe(100_000)
  // Two of the attacks leave an alert of their own.
  expect((await groupsListed(server)).alerts).toBe(100_002)
  await server.settled()
  expect((await server.get('/-/ready')).status).toBe(200)
})
