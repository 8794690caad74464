// A first start while the API server of Kubernetes cannot be used. test/system/kubernetes.test.ts has a real one that
// comes back in time.

import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

test.concurrent.for(['down', 'frozen'])(
  'the Kubernetes API is %s: Tocsin waits, then notifies, and says what is missing',
  async (state, { expect }) => {
    await using scratch = await scratchDirectory()
    await using sink = await openWebhookSink()
    await using frozen = createServer((socket) => socket.resume().on('error', () => {})).listen(0, '127.0.0.1')
    await once(frozen, 'listening')
    const apiPort = state === 'frozen' ? (frozen.address() as AddressInfo).port : await freePort()
    const kubeconfig = await scratch.write(
      'kubeconfig',
      `current-context: test
clusters: [{ name: test, cluster: { server: 'https://127.0.0.1:${apiPort}' } }]
users: [{ name: test, user: { token: none } }]
contexts: [{ name: test, context: { cluster: test, user: test, namespace: monitoring } }]`,
    )
    const configFile = await scratch.write(
      'a.yml',
      `route: { receiver: root, group_wait: 0s }\nreceivers: [{ name: root, webhook_configs: [{ url: '${sink.url}' }] }]`,
    )
    const port = await freePort()
    const flags = ['--kubernetes.alertmanager-configs', `--kubernetes.kubeconfig=${kubeconfig}`]
    const ready = startRouter('tocsin', { configFile, directory: scratch.path, port, flags })
    const request = (path: string, init?: RequestInit) => fetch(`http://127.0.0.1:${port}${path}`, init)

    await expect.poll(async () => (await request('/-/ready')).status).toBe(503)
    const body = JSON.stringify([{ labels: { alertname: 'OfTeam', namespace: 'db' } }])
    await request('/api/v2/alerts', { method: 'POST', headers: { 'content-type': 'application/json' }, body })
    expect(await (await request('/metrics')).text()).toContain('\ntocsin_kubernetes_up 0\n')
    const postedAt = Date.now()

    await using router = await ready
    expect((await sink.waitFor(() => true)).at - postedAt).toBeGreaterThan(10_000)
    expect(router.process.output()).toContain("Teams' routes are missing")
    expect(await router.get('/api/tocsin/v1/operation')).toMatchObject({ config: { areResourcesMissing: true } })
    expect(await router.process.stop()).toEqual({ code: 0, signal: null })
  },
)
