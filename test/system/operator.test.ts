// The built server as the Prometheus Operator starts it (pkg/alertmanager/statefulset.go), with the values of
// kube-prometheus-stack that Tocsin ships: the Operator's arguments and files, a read-only root, and user 1000:2000.

import { chownSync, cpSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { compatibleWith } from '../../src/platform/version.ts'
import { hasNamespaces } from '../support/cluster/namespaces.ts'
import { basic, clientOf } from '../support/identity/secured-server.ts'
import { tokenIssuer } from '../support/identity/token-issuer.ts'
import { nodeExecutable, startRouter } from '../support/processes/alert-router.ts'
import { run, startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../..')
const shipped = (name: string) => parse(readFileSync(join(project, 'config/kubernetes', name), 'utf8'))
const { alertmanager: values } = shipped('kube-prometheus-stack.values.yaml')

test('the shipped files give the Operator the version of Alertmanager, enough memory, and a volume', () => {
  const specs = [
    values.alertmanagerSpec,
    ...['kube-prometheus.patch.yaml', 'prometheus-operator.yaml'].map((name) => shipped(name).spec),
  ]
  for (const spec of specs) {
    expect(spec).toMatchObject({ version: `v${compatibleWith}`, resources: { limits: { memory: '384Mi' } } })
    expect(spec.storage.volumeClaimTemplate.spec.resources.requests.storage).toBe('2Gi')
  }
})

// Helm replaces texts and lists as a whole, and the chart ignores `templateFiles` with `useExistingSecret`.
test("the values for the chart leave the user's files and arguments alone", () => {
  expect(Object.keys(values)).toEqual(['alertmanagerSpec'])
  expect(Object.keys(values.alertmanagerSpec)).toEqual(['image', 'version', 'resources', 'storage'])
})

test('the server starts without an overlay in the Secret, and takes one that is added later', async () => {
  await using pod = await scratchDirectory()
  for (const name of ['config', 'config_out']) mkdirSync(join(pod.path, name))
  const config = 'route: { receiver: a }\nreceivers: [{ name: a }, { name: b }]\n'
  const configFile = await pod.write('config_out/alertmanager.env.yaml', config)
  await using router = await startRouter('tocsin', { configFile, directory: pod.path })

  await pod.write('config/tocsin.yaml', '# Nothing yet.\n')
  await router.post('/-/reload')
  await router.process.printed(/tocsin\.yaml:1:1: the overlay is empty/)

  await pod.write('config/tocsin.yaml', 'receivers: [{ name: a, fallback: b }]')
  await router.post('/-/reload')
  expect(JSON.stringify(await router.get('/api/v2/status'))).toContain('fallback: b')

  await pod.write('config/tocsin.yaml', `web: { basic_auth_users: { ada: '${hashSync('secret', 4)}' } }`)
  expect((await fetch(`${router.url}/api/v2/alerts`)).status).toBe(401)
  rmSync(join(pod.path, 'config/tocsin.yaml'))
  expect((await fetch(`${router.url}/api/v2/alerts`)).status).toBe(401)
})

test.runIf(hasNamespaces())('with an overlay, a fallback, logins and the reloads of the sidecar work', async () => {
  await using pod = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using issuer = await tokenIssuer()
  for (const name of ['bin', 'dist', 'package.json'])
    cpSync(join(project, name), join(pod.path, 'app', name), { recursive: true })
  cpSync(realpathSync(nodeExecutable), join(pod.path, 'app/bin/node'))
  for (const name of ['config', 'config_out', 'web_config', 'data']) mkdirSync(join(pod.path, name))
  await run(['chmod', '-R', 'a+rX', pod.path])
  const data = join(pod.path, 'data')
  chownSync(data, 0, 2000)
  await run(['chmod', 'g+ws', data])

  const port = await freePort()
  const clusterPort = await freePort()
  const deadPort = await freePort()
  const configFile = await pod.write(
    'config_out/alertmanager.env.yaml',
    `route: { receiver: pager, group_by: [alertname], group_wait: 0s }
receivers:
  - { name: pager, webhook_configs: [{ url: 'http://127.0.0.1:${deadPort}/' }] }
  - { name: chat, webhook_configs: [{ url: '${sink.url}chat' }] }
  - { name: mail, webhook_configs: [{ url: '${sink.url}mail' }] }
`,
  )
  // The chart puts `templateFiles` into the Secret of the configuration, which the Operator mounts at
  // /etc/alertmanager/config.
  const overlayName = 'tocsin.yaml'
  const writeOverlay = (fallback: string) =>
    pod.write(
      `config/${overlayName}`,
      `
receivers: [{ name: pager, fallback: ${fallback}, fallback_after: 1s }]
web:
  basic_auth_users: { prometheus: '${hashSync('secret', 4)}' }
  basic_auth_excluded_paths: [/-/healthy, /-/ready]
  tocsin:
    local_reload: true
    oidc: ${JSON.stringify(issuer.oidc)}
    role_bindings:
      - { role: viewer, source: basic_auth_users, users: [prometheus], post_alerts: true }
      - { role: admin, source: oidc, groups: [sre] }
`,
    )
  const overlayFile = await writeOverlay('chat')
  const readOnlyRoot =
    'mount --bind "$0" "$0"; mount -o remount,bind,ro "$(stat -c %m /tmp)"; mount -o remount,bind,ro /; exec "$@"'
  const inPod = [
    'unshare',
    '--mount',
    'sh',
    '-ec',
    readOnlyRoot,
    data,
    'setpriv',
    '--reuid=1000',
    '--regid=2000',
    '--clear-groups',
    join(pod.path, 'app/bin/tocsin'),
  ]
  const url = `http://127.0.0.1:${port}`
  await using server = startProcess([
    ...inPod,
    `--config.file=${configFile}`,
    `--storage.path=${data}`,
    '--data.retention=120h',
    `--cluster.listen-address=[127.0.0.1]:${clusterPort}`,
    `--web.listen-address=127.0.0.1:${port}`,
    `--web.external-url=${url}`,
    '--web.route-prefix=/',
    '--cluster.peer-name=alertmanager-main-0',
    '--cluster.label=monitoring/main',
    `--cluster.peer=127.0.0.1:${clusterPort}`,
    '--cluster.reconnect-timeout=5m',
    `--web.config.file=${await pod.write('web_config/web-config.yaml', '')}`,
  ])
  const client = clientOf(url)
  const status = async (...request: Parameters<typeof client.send>) => (await client.send(...request)).status
  await server.printed(/Listening on/)
  await expect.poll(() => status('GET /-/ready')).toBe(200)
  const post = (alertname: string) =>
    status('POST /api/v2/alerts', basic('prometheus', 'secret'), [{ labels: { alertname } }])
  const arrival = (path: string, name: string) =>
    sink.waitFor((each) => each.path === path && each.payload.alerts[0]?.labels.alertname === name)

  expect(await status('GET /api/v2/alerts')).toBe(401)
  const session = await issuer.logIn(client, { email: 'ada@example.com', groups: ['sre'] })
  expect((await client.whoAmI(session)).json()).toMatchObject({ role: 'admin' })
  expect(await post('First')).toBe(200)
  await arrival('/chat', 'First')

  // The editor of the page gets the overlay in force.
  const checked = await fetch(`${url}/api/tocsin/v1/simulation/check`, {
    method: 'POST',
    headers: { ...session, 'content-type': 'application/yaml' },
    body: 'route: { receiver: pager }\nreceivers: [{ name: pager }]',
  })
  expect(await checked.text()).toMatch(/in the overlay, .*there is no receiver \\"chat/)

  // A mistake keeps both the logins and the alerts working.
  await writeOverlay('[')
  expect(await client.send('POST /-/reload')).toMatchObject({ status: 500, text: expect.stringContaining(overlayName) })
  expect([await post('First'), await status('GET /api/v2/alerts')]).toEqual([200, 401])

  await writeOverlay('mail')
  expect(await status('POST /-/reload', { 'x-forwarded-for': '192.0.2.1' })).toBe(401)
  expect(await status('POST /-/reload')).toBe(200)
  await post('Second')
  await arrival('/mail', 'Second')

  const files = [`--config.file=${configFile}`, `--config.overlay=${overlayFile}`, `--history.file=${data}/history.db`]
  expect(await run([...inPod, 'simulate', ...files])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('pager'),
  })
  expect(await server.stop()).toEqual({ code: 0, signal: null })
})
