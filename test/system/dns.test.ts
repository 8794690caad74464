// Receivers by name, with a DNS server of the test's own. Tocsin gets its resolv.conf through a mount namespace.
// @module-tag root

import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { startDnsServer } from '../support/servers/dns-server.ts'
import { recordingServer } from '../support/servers/recording-server.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

/** Only root may listen on port 53 and mount. resolv.conf has no place for another port. */
const nameServer = { host: '127.0.0.77', port: 53 }

/** Starts Tocsin with a webhook at `NAME.tocsin.test` for each name. `page` posts a new alert for one of them. */
async function startWithHosts(names: readonly string[], port: number) {
  const opened = new AsyncDisposableStack()
  const scratch = opened.use(await scratchDirectory())
  const resolvConf = await scratch.write(
    'resolv.conf',
    `nameserver ${nameServer.host}\nsearch a.tocsin.test b.tocsin.test\n`,
  )
  const routes = names.map((name) => ({ receiver: name, matchers: [`receiver="${name}"`] }))
  const config = {
    route: { receiver: names[0], group_by: ['alertname'], group_wait: '0s', routes },
    receivers: names.map((name) => ({ name, webhook_configs: [{ url: `http://${name}.tocsin.test:${port}/` }] })),
  }
  const mount = ['unshare', '--mount', 'sh', '-c', `mount --bind "${resolvConf}" /etc/resolv.conf && exec "$@"`, 'sh']
  const router = opened.use(
    await startRouter('tocsin', {
      configFile: await scratch.write('alertmanager.yml', JSON.stringify(config)),
      directory: scratch.path,
      program: [...mount, ...serverCommand],
    }),
  )
  let pages = 0
  return {
    page: (receiver: string) => router.post('/api/v2/alerts', [{ labels: { alertname: `A${pages++}`, receiver } }]),
    failures: () => router.metric('alertmanager_notification_requests_failed_total{integration="webhook"}'),
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  }
}

test('names that no DNS server answers for delay no other receiver', async () => {
  await using _dns = await startDnsServer(
    (query) => (query === 'A alive.tocsin.test' ? ['127.0.0.1'] : 'silent'),
    nameServer,
  )
  await using sink = await openWebhookSink()
  const dead = Array.from({ length: 20 }, (_, index) => `dead-${index}`)
  await using tocsin = await startWithHosts([...dead, 'alive'], sink.port)
  for (const name of [...dead, 'alive']) await tocsin.page(name)
  await sink.waitFor(({ payload }) => payload.receiver === 'alive', 20_000)
  // Behind the other lookups, this one would have had its turn only after some of them had failed.
  expect(await tocsin.failures()).toBe(0)
})

test.each([
  ['no one', false],
  ['another container', true],
])('a page follows a receiver to its new address if %s has the old one', async (_, isReused) => {
  let address = '127.0.0.1'
  await using _dns = await startDnsServer((query) => (query === 'A hook.tocsin.test' ? [address] : []), nameServer)
  await using opened = new AsyncDisposableStack()
  const listen = async (options: object) => opened.adopt(await recordingServer(undefined, options), (it) => it.close())
  const first = await recordingServer((_, response) => response.setHeader('connection', 'close').end())
  const { port } = first
  await using tocsin = await startWithHosts(['hook'], port)
  await tocsin.page('hook')
  await expect.poll(() => [first.requests.length, first.open]).toEqual([1, 0])
  await first.close()

  address = '127.0.0.2'
  const recreated = await listen({ host: address, port })
  const other = isReused ? await listen({ port }) : undefined
  await tocsin.page('hook')
  await expect.poll(() => recreated.requests).toHaveLength(1)
  expect(other?.requests ?? []).toEqual([])
})

test('a page arrives if its name takes seconds, after other names were fast', async () => {
  await using _dns = await startDnsServer(
    (query) =>
      setTimeout(query.includes('slow') ? 3000 : 0, /^A [^.]+\.tocsin\.test$/.test(query) ? ['127.0.0.1'] : []),
    nameServer,
  )
  await using sink = await openWebhookSink()
  const names = ['fast-1', 'fast-2', 'fast-3', 'slow']
  await using tocsin = await startWithHosts(names, sink.port)
  for (const name of names) {
    await tocsin.page(name)
    await sink.waitFor(({ payload }) => payload.receiver === name, 60_000)
  }
  expect(sink.arrivals).toHaveLength(names.length)
})
