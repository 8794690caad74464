// Host names with a final dot, which skip the search domains of resolv.conf. Go's servers reject that dot in SNI.

import { createServer } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { serverCommand, startRouterProcess } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { rawServer } from '../../support/servers/raw-server.ts'

/** Some clients use the system's resolver, which may not know `localhost.`. */
const resolveFinalDot = `
const dns = require('node:dns')
for (const api of [dns, dns.promises]) {
  const { lookup } = api
  api.lookup = (host, ...rest) => lookup(host === 'localhost.' ? '127.0.0.1' : host, ...rest)
}`

const receiver = (entries: string) => `receivers: [{ name: a, ${entries} }]`
const webhook = (keys: string) => receiver(`webhook_configs: [{ ${keys} }]`)
const beside = (section: string) => `receivers: [{ name: a }]\n${section}`

test.each([
  ['a webhook', webhook("url: 'https://localhost.:PORT'")],
  ['a proxy', webhook("url: 'http://hook.test', http_config: { proxy_url: 'https://localhost.:PORT' }")],
  ['server_name', webhook("url: 'https://127.0.0.1:PORT', http_config: { tls_config: { server_name: localhost. } }")],
  [
    'email',
    receiver("email_configs: [{ to: a@x, from: b@x, smarthost: 'localhost.:PORT', force_implicit_tls: true }]"),
  ],
  ['traces over HTTP', beside("tracing: { endpoint: 'localhost.:PORT', client_type: http, sampling_fraction: 1 }")],
  ['traces over gRPC', beside("tracing: { endpoint: 'localhost.:PORT', sampling_fraction: 1 }")],
  [
    'Kafka',
    beside("event_recorder: { kafka_outputs: [{ brokers: ['localhost.:PORT'], topic: a, tls_config: {} }] }"),
    '--enable-feature=event-recorder',
  ],
  ['Redis', beside(''), '--cluster.engine=rediss://localhost.:PORT'],
  ['Kubernetes', beside(''), '--kubernetes.alertmanager-configs --kubernetes.kubeconfig=FOLDER/kubeconfig'],
])('%s: the handshake names the host without the dot', async (_, config, flags = '--log.level=info') => {
  const names = new Set<string>()
  const tls = createServer({
    SNICallback(name, done) {
      names.add(name)
      done(new Error('the test needs only the name'))
    },
  })
  const target = await rawServer((socket) => tls.emit('connection', socket))
  onTestFinished(target.close)
  await using scratch = await scratchDirectory()
  const fill = (text: string) => text.replace('PORT', `${target.port}`).replace('FOLDER', scratch.path)
  await scratch.write(
    'kubeconfig',
    fill(`current-context: a
clusters: [{ name: a, cluster: { server: 'https://localhost.:PORT' } }]
contexts: [{ name: a, context: { cluster: a } }]`),
  )
  const port = await freePort()
  await using tocsin = startRouterProcess('tocsin', {
    configFile: await scratch.write('a.yml', `route: { receiver: a, group_wait: 0s }\n${fill(config)}`),
    directory: scratch.path,
    port,
    flags: flags.split(' ').map(fill),
    program: serverCommand.toSpliced(-1, 0, '--require', await scratch.write('dns.cjs', resolveFinalDot)),
  })
  await tocsin.printed(/Listening on/)
  if (config.includes('tracing')) await tocsin.printed(/Traces are sent/)
  await fetch(`http://127.0.0.1:${port}/api/v2/alerts`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '[{"labels":{"alertname":"A"}}]',
  })
  await expect.poll(() => names.size).toBeGreaterThan(0)
  expect([...names]).toEqual(['localhost'])
})
