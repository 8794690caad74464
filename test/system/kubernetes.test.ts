// Tocsin with a real API server of Kubernetes, and only the permissions in config/kubernetes: AlertmanagerConfig
// resources, and logins of service accounts. TOCSIN_TEST_CRD may name the operator's own definition of the resources.
// The tests of resources build on each other.

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { WireOperation } from '../../src/api/tocsin/operation-schema.ts'
import { apiVersion, resourcesPath } from '../../src/features/kubernetes/kubernetes-api.ts'
import { openKubernetesClient } from '../../src/features/kubernetes/kubernetes-client.ts'
import type { ResourceStatus } from '../../src/features/kubernetes/status-writer.ts'
import {
  type ApiServer,
  hasApiServer,
  type Manifest,
  pathOf,
  startApiServer,
} from '../support/kubernetes/api-server.ts'
import { ManualClock } from '../support/manual-clock.ts'
import { type AlertRouter, startRouter, startRouterProcess } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const opened = new AsyncDisposableStack()
let cluster: ApiServer
let scratch: ScratchDirectory
let sink: WebhookSink
let router: AlertRouter
let mainFile: string
let posted = 0

function resource(namespace: string, { route = {}, secret = 'hook', labels = {} } = {}): Manifest {
  const receivers = [{ name: 'team', webhookConfigs: [{ urlSecret: { name: secret, key: 'url' } }] }]
  return {
    apiVersion,
    kind: 'AlertmanagerConfig',
    metadata: { namespace, name: 'alerts', labels },
    spec: { route: { receiver: 'team', ...route }, receivers },
  }
}

const setNamespace = (name: string, labels = {}) =>
  cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } })

const setSecret = (namespace: string, name: string, path: string) =>
  cluster.apply({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { namespace, name },
    data: { url: btoa(`${sink.url}${path}?token=hunter2\n`) },
  })

async function start(name: string, flags: readonly string[]): Promise<AlertRouter> {
  return opened.use(
    await startRouter('tocsin', { configFile: `${scratch.path}/main.yml`, directory: join(scratch.path, name), flags }),
  )
}

const startWatching = (name: string, ...flags: string[]) =>
  start(name, [
    '--kubernetes.alertmanager-configs',
    `--kubernetes.kubeconfig=${scratch.path}/kubeconfig`,
    `--kubernetes.name=${name}`,
    ...flags,
  ])

/** Resolves with the path at which a new alert of a namespace arrives. */
async function destination(namespace: string): Promise<string | undefined> {
  const alertname = `Alert${posted++}`
  await router.post('/api/v2/alerts', [{ labels: { alertname, namespace } }])
  return (await sink.waitFor(({ payload }) => payload.groupLabels.alertname === alertname)).path.split('?')[0]
}

async function condition(namespace: string, installation = 'tocsin') {
  const { status } = await cluster.call<{ status?: ResourceStatus }>('GET', pathOf(resource(namespace)))
  return status?.bindings?.find(({ name }) => name === installation)?.conditions?.[0]
}

const state = async (of = router) => ((await of.get('/api/tocsin/v1/operation')) as WireOperation).config
const partNames = async (of = router) => (await state(of)).parts?.map(({ name }) => name.split(' ')[1]) ?? []

describe.skipIf(!hasApiServer)('with a real API server (skipped unless `npm run test:all` has installed it)', () => {
  beforeAll(async () => {
    cluster = opened.use(await startApiServer())
    scratch = opened.use(await scratchDirectory())
    sink = opened.use(await openWebhookSink())
    for (const name of ['monitoring', 'db', 'web']) {
      await setNamespace(name)
      await setSecret(name, 'hook', name)
    }
    await setSecret('web', 'only-in-web', 'stolen')
    await cluster.applyFile(join(import.meta.dirname, '../../config/kubernetes/alertmanager-configs-rbac.yaml'))
    await cluster.applyFile(
      process.env.TOCSIN_TEST_CRD ?? join(import.meta.dirname, '../support/kubernetes/definition.yaml'),
    )
    await vi.waitFor(() => cluster.call('GET', resourcesPath()), 30_000)
    await cluster.apply(resource('web'))
    await scratch.write(
      'kubeconfig',
      `current-context: test
clusters: [{ name: test, cluster: { server: '${cluster.url}', certificate-authority: ${cluster.caFile} } }]
users: [{ name: test, user: { token: ${await cluster.token('tocsin')} } }]
contexts: [{ name: test, context: { cluster: test, user: test, namespace: monitoring } }]`,
    )
    mainFile = `route: { receiver: main, group_by: [alertname], group_wait: 0s, group_interval: 1s }
receivers: [{ name: main, webhook_configs: [{ url: '${sink.url}main' }] }]`
    await scratch.write('main.yml', mainFile)
    router = await startWatching('tocsin', '--kubernetes.resync-interval=2s')
  })

  afterAll(() => opened.disposeAsync())

  test('a resource is in force from the start, for its namespace only', async () => {
    expect(await destination('web')).toBe('/web')
    expect(await destination('db')).toBe('/main')
    expect(sink.arrivals[0]?.payload).toMatchObject({
      receiver: 'web/alerts/team',
      groupKey: '{}/{namespace="web"}:{alertname="Alert0"}',
    })
  })

  test('create', async () => {
    await cluster.apply(resource('db'))
    await expect.poll(() => condition('db')).toMatchObject({ type: 'Accepted', status: 'True', observedGeneration: 1 })
    expect(await destination('db')).toBe('/db')
  })

  test('change, while the main file is invalid', async () => {
    await scratch.write('main.yml', 'route: [')
    await router.post('/-/reload')
    await setSecret('db', 'second', 'changed')
    await cluster.apply(resource('db', { secret: 'second' }))
    await expect.poll(() => condition('db')).toMatchObject({ status: 'True', observedGeneration: 2 })
    await scratch.write('main.yml', mainFile)
    expect(await destination('db')).toBe('/changed')
    expect(await router.metric('alertmanager_config_last_reload_successful')).toBe(0)
  })

  test('rotate a secret', async () => {
    const hash = await router.metric('alertmanager_config_hash')
    await setSecret('db', 'second', 'rotated')
    await expect.poll(() => router.metric('alertmanager_config_hash')).not.toBe(hash)
    expect(await destination('db')).toBe('/rotated')
  })

  test.each([
    ['spec.route.receiver: there is no receiver "db/alerts/main"', { route: { receiver: 'main' } }],
    ['there is no Secret "only-in-web"', { secret: 'only-in-web' }],
    ['this is not the name of a Secret', { secret: '../../web/secrets/only-in-web' }],
    ['there are more than 20 problems', { route: { routes: Array(1000).fill({ groupWait: 'soon' }) } }],
  ])('break: %s', async (message, change) => {
    await cluster.apply(resource('db', change))
    await expect
      .poll(() => condition('db'))
      .toMatchObject({ status: 'False', reason: 'InvalidConfiguration', message: expect.stringContaining(message) })
    expect([await destination('db'), await destination('web')]).toEqual(['/rotated', '/web'])
    expect(await router.metric('tocsin_config_part_refused{part="AlertmanagerConfig db/alerts"}')).toBe(1)
  })

  test('the last good versions survive kill -9 while the API server is down', async () => {
    await cluster.interrupt(async () => {
      await expect.poll(() => router.metric('tocsin_kubernetes_up')).toBe(0)
      await router[Symbol.asyncDispose]()
      router = await startWatching('tocsin')
      await expect.poll(async () => (await state()).kubernetesProblem).toContain('cannot watch')
      expect([await destination('db'), await destination('web')]).toEqual(['/rotated', '/web'])
    })
    await expect.poll(() => router.metric('tocsin_kubernetes_up'), { timeout: 90_000 }).toBe(1)
    expect((await state()).parts).toMatchObject([{ inForce: 'last good' }, { inForce: 'current' }])
  })

  test('without last good versions, a notification waits until the API server is back', async () => {
    const options = {
      configFile: `${scratch.path}/main.yml`,
      directory: join(scratch.path, 'empty'),
      port: await freePort(),
    }
    const post = () =>
      fetch(`http://127.0.0.1:${options.port}/api/v2/alerts`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify([{ labels: { alertname: 'Early', namespace: 'early' } }]),
      })
    await setNamespace('early')
    await setSecret('early', 'hook', 'early')
    await cluster.apply(resource('early'))
    const flags = [
      '--kubernetes.alertmanager-configs',
      `--kubernetes.kubeconfig=${scratch.path}/kubeconfig`,
      '--kubernetes.name=empty',
      '--kubernetes.namespace=early',
    ]
    await using started = new AsyncDisposableStack()
    await cluster.interrupt(async () => {
      await started.use(startRouterProcess('tocsin', { ...options, flags })).printed(/Listening on/)
      await post()
      expect((await fetch(`http://127.0.0.1:${options.port}/-/ready`)).status).toBe(503)
    })
    const { path } = await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'Early')
    expect(path).toMatch(/^\/early/)
    await cluster.call('DELETE', pathOf(resource('early')))
    await expect.poll(() => router.metric('tocsin_kubernetes_up'), { timeout: 90_000 }).toBe(1)
  })

  test('a restricted namespace admits the pods of the examples', async () => {
    await cluster.apply({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'restricted', labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
    })
    await cluster.apply({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { namespace: 'restricted', name: 'default' },
    })
    const read = async (name: string) =>
      parseAllDocuments(await readFile(join(import.meta.dirname, '../../config/kubernetes', name), 'utf8'))
        .at(-1)
        ?.toJS().spec
    const own = (await read('tocsin.yaml')).template.spec
    // The Operator gives its containers the same restrictions.
    const containers = [{ name: 'tocsin', image: 'tocsin', securityContext: own.containers[0].securityContext }]
    for (const [name, { securityContext }] of Object.entries({
      own,
      operated: await read('prometheus-operator.yaml'),
    })) {
      const pod = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { namespace: 'restricted', name },
        spec: { securityContext, containers },
      }
      expect(await cluster.apply(pod)).toContain('"kind":"Pod"')
    }
  })

  test('mend', async () => {
    await cluster.apply(resource('db'))
    await expect.poll(() => condition('db')).toMatchObject({ status: 'True' })
    expect(await condition('db')).not.toHaveProperty('message')
    expect(await destination('db')).toBe('/db')
  })

  test('a second installation follows the labels of resources and namespaces, and has a status of its own', async () => {
    await setNamespace('web', { paged: 'yes' })
    await cluster.apply(resource('db', { labels: { for: 'other' } }))
    await using other = await startWatching(
      'other',
      '--kubernetes.selector=for=other',
      '--kubernetes.namespace-selector=paged',
    )
    expect(await partNames(other)).toEqual([])
    await setNamespace('db', { paged: 'yes' })
    await expect.poll(() => condition('db', 'other')).toMatchObject({ status: 'True' })
    expect(await partNames(other)).toEqual(['db/alerts'])
    await cluster.apply(resource('db'))
    await expect.poll(() => condition('db', 'other')).toBeUndefined()
    expect(await partNames(other)).toEqual([])
    expect(await condition('db')).toMatchObject({ status: 'True' })
  })

  test('delete', async () => {
    await cluster.call('DELETE', pathOf(resource('db')))
    await expect.poll(() => partNames()).toEqual(['web/alerts'])
    expect([await destination('db'), await destination('web')]).toEqual(['/main', '/web'])
  })

  test('through all of this, each alert of the other namespace was sent once, to its own receiver', () => {
    const arrivals = sink.arrivals.filter(({ payload }) => payload.alerts[0]?.labels.namespace === 'web')
    expect(arrivals.map(({ payload }) => payload.receiver)).toEqual(Array(7).fill('web/alerts/team'))
  })

  test.each([
    ['OnNamespaceExceptForAlertmanagerNamespace', ['namespace="web"']],
    ['None', []],
  ])('listed namespaces with the strategy %s', async (strategy, matchers) => {
    for (const namespace of ['db', 'monitoring']) await cluster.apply(resource(namespace))
    await using other = await startWatching(
      strategy,
      '--kubernetes.namespace=web',
      '--kubernetes.namespace=monitoring',
      `--kubernetes.matcher-strategy=${strategy}`,
    )
    expect((await state(other)).parts).toMatchObject([{ matchers: [] }, { matchers }])
  })

  test('an API server with an untrusted certificate is not used', async () => {
    const kubeconfig = await readFile(`${scratch.path}/kubeconfig`, 'utf8')
    const file = await scratch.write('untrusted', kubeconfig.replace(/certificate-authority: \S+/, ''))
    using api = await openKubernetesClient(file, new ManualClock())
    await expect(api.get(resourcesPath())).rejects.toThrow(/certificate/)
  })

  test('shows no secret, and ends on SIGTERM', async () => {
    expect(JSON.stringify([await router.get('/api/v2/status'), await state(), router.process.output()])).not.toContain(
      'hunter2',
    )
    expect(await router.process.stop()).toMatchObject({ code: 0 })
  })

  test.each(['api_server', 'issuer'])('service accounts log in with %s', async (key) => {
    await cluster.apply({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { namespace: 'monitoring', name: 'prometheus' },
    })
    await cluster.apply({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'token-reviews' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'system:auth-delegator' },
      subjects: [{ kind: 'ServiceAccount', namespace: 'monitoring', name: 'tocsin' }],
    })
    const webConfig = `basic_auth_excluded_paths: [/-/ready]
tocsin:
  kubernetes:
    audiences: [tocsin]
    ${key}: ${cluster.url}
    http_config: { authorization: { credentials: ${await cluster.token('tocsin')} }, tls_config: { ca_file: ${cluster.caFile} } }
  role_bindings: [{ role: viewer, users: ['system:serviceaccount:monitoring:prometheus'] }]`
    await using secured = await start(key, [`--web.config.file=${await scratch.write('web.yml', webConfig)}`])
    const statusWith = async (token: string) =>
      (await fetch(`${secured.url}/api/v2/alerts`, { headers: { authorization: `Bearer ${token}` } })).status
    const token = await cluster.token('prometheus', ['tocsin'])
    expect(await statusWith(token), secured.process.output()).toBe(200)
    expect(await statusWith(`${token.slice(0, -8)}AAAAAAAA`)).toBe(401)
    expect(await statusWith(await cluster.token('prometheus', ['other']))).toBe(401)
    expect(await statusWith(await cluster.token('tocsin', ['tocsin']))).toBe(403)
  })
})
