import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { openKubernetesClient } from './kubernetes-client.ts'

test('a watch whose connection has silently died fails', async () => {
  await using server = createServer((_, response) => response.write('{"type":"BOOKMARK"}\n{"ty')).listen(0, '127.0.0.1')
  await once(server, 'listening')
  await using scratch = await scratchDirectory()
  const kubeconfig = `current-context: a
clusters: [{ name: a, cluster: { server: 'http://127.0.0.1:${(server.address() as AddressInfo).port}', insecure-skip-tls-verify: true } }]
contexts: [{ name: a, context: { cluster: a } }]`
  const clock = new ManualClock()
  using api = await openKubernetesClient(await scratch.write('kubeconfig', kubeconfig), clock)
  const events = api.watch('/things')[Symbol.asyncIterator]()
  expect((await events.next()).value).toEqual({ type: 'BOOKMARK' })
  await Promise.all([expect(events.next()).rejects.toThrow(), clock.advance(135_000)])
})

test('the error about an invalid kubeconfig does not quote it', async () => {
  await using scratch = await scratchDirectory()
  const opening = openKubernetesClient(await scratch.write('kubeconfig', 'token: hunter2: ['), new ManualClock())
  await expect(opening).rejects.toThrow(/^cannot read --kubernetes.kubeconfig(?!.*hunter2)/s)
})

test.each([
  ['auth-provider: { name: gcp }', /auth-provider gcp is no longer supported.*gke-gcloud-auth-plugin/],
  ['auth-provider: { name: azure }', /auth-provider azure is no longer supported.*kubelogin/],
  ['auth-provider: { name: gcp }, token: t', /^403 forbidden$/],
])('a refusal of a user with %s names its cause', async (user, expected) => {
  await using server = createServer((_, response) => response.writeHead(403).end('{"message":"forbidden"}')).listen(
    0,
    '127.0.0.1',
  )
  await once(server, 'listening')
  await using scratch = await scratchDirectory()
  const kubeconfig = `current-context: a
clusters: [{ name: a, cluster: { server: 'http://127.0.0.1:${(server.address() as AddressInfo).port}', insecure-skip-tls-verify: true } }]
users: [{ name: a, user: { ${user} } }]
contexts: [{ name: a, context: { cluster: a, user: a } }]`
  using api = await openKubernetesClient(await scratch.write('kubeconfig', kubeconfig), new ManualClock())
  await expect(api.get('/things')).rejects.toThrow(expected)
})
