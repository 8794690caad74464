// Over real connections: an alert returns after a resolution that the service has handled, but has not confirmed.

import { createServer, type ServerResponse } from 'node:http'
import { expect, test, vi } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { smtpPeer } from '../../support/servers/smtp-peer.ts'

type Answer = (response: ServerResponse) => void

const accept: Answer = (response) => void response.end()
const hang: Answer = () => undefined
const gatewayTimeout: Answer = (response) => void response.writeHead(504).end()

async function openPager() {
  const requests: { status: string; key: unknown }[] = []
  const answers: Record<string, Answer> = { firing: accept, resolved: accept }
  const server = createServer(async (request, response) => {
    const { status } = JSON.parse(Buffer.concat(await request.toArray()).toString())
    requests.push({ status, key: request.headers['idempotency-key'] })
    answers[status]?.(response.setHeader('connection', 'close'))
  })
  const port = await freePort()
  const listen = () => new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  const close = () => new Promise<void>((resolve) => server.close(() => resolve()).closeAllConnections())
  /** The states of the incident. A pager ignores a request whose key it knows. */
  const states = () => [...new Map(requests.map(({ key, status }) => [key, status])).values()].join(' ')
  await listen()
  return { url: `http://127.0.0.1:${port}/`, requests, answers, states, listen, close, [Symbol.asyncDispose]: close }
}

async function setUp(receiver: object) {
  const opened = new AsyncDisposableStack()
  const scratch = opened.use(await scratchDirectory())
  const route = { receiver: 'a', group_wait: '0s', group_interval: '1s' }
  const configFile = await scratch.write('a.yml', JSON.stringify({ route, receivers: [{ name: 'a', ...receiver }] }))
  const start = async (name = 'only', flags: readonly string[] = []) =>
    opened.use(await startRouter('tocsin', { configFile, directory: `${scratch.path}/${name}`, flags }))
  return Object.assign(opened, { start })
}

const post = (router: AlertRouter, times: object) => router.post('/api/v2/alerts', [{ labels: { a: 'b' }, ...times }])
const fire = (router: AlertRouter) => post(router, { startsAt: new Date() })
const resolve = (router: AlertRouter) => post(router, { endsAt: new Date() })

/** Waits until a flush has seen the last change, and the group has been compared with the log three more times. */
async function flushes(router: AlertRouter): Promise<void> {
  const count = async () => (await router.metric('alertmanager_nflog_queries_total')) ?? 0
  await new Promise((done) => setTimeout(done, 1500))
  const before = await count()
  await vi.waitUntil(async () => (await count()) > before + 2, { timeout: 30_000 })
}

test.concurrent.for<[string, Answer]>([
  ['a timeout', hang],
  ['a 504', gatewayTimeout],
  ['a broken connection', (response) => void response.destroy()],
])('the return is paged after %s', async ([, answer], { expect }) => {
  await using pager = await openPager()
  await using setup = await setUp({ webhook_configs: [{ url: pager.url, timeout: '3s' }] })
  const router = await setup.start()
  pager.answers.resolved = answer
  await fire(router)
  await expect.poll(pager.states).toBe('firing')
  await resolve(router)
  await expect.poll(pager.states).toBe('firing resolved')
  await fire(router)
  await expect.poll(pager.states).toBe('firing resolved firing')
})

test('each change has a key of its own while nothing is confirmed, and keeps it after a kill', async () => {
  await using pager = await openPager()
  await using setup = await setUp({ webhook_configs: [{ url: pager.url }] })
  let router = await setup.start()
  await fire(router)
  await expect.poll(pager.states).toBe('firing')
  await flushes(router)
  Object.assign(pager.answers, { firing: gatewayTimeout, resolved: gatewayTimeout })
  let expected = 'firing'
  for (const change of [resolve, fire, resolve, fire]) {
    await change(router)
    expected += change === fire ? ' firing' : ' resolved'
    await expect.poll(pager.states).toBe(expected)
    await flushes(router)
    await router[Symbol.asyncDispose]()
    const count = pager.requests.length
    router = await setup.start()
    await expect.poll(() => pager.requests.length).toBeGreaterThan(count)
    expect(pager.states()).toBe(expected)
  }
})

test('a flap is not sent while the port is closed', async () => {
  await using pager = await openPager()
  await using setup = await setUp({ webhook_configs: [{ url: pager.url }] })
  const router = await setup.start()
  await fire(router)
  await expect.poll(pager.states).toBe('firing')
  await flushes(router)
  await pager.close()
  await resolve(router)
  await router.process.printed(/nothing listens on the port/)
  await fire(router)
  await flushes(router)
  await pager.listen()
  await flushes(router)
  expect(pager.requests).toHaveLength(1)
})

test.concurrent.for([
  ['is sent if the server hangs up after the text', { '.': ['hang up'] }, true],
  ['is not sent if the server defers the text', { '.': ['451 later'] }, false],
  ['is not sent if the server hangs up before the text', { DATA: ['hang up'] }, false],
] as const)('by email, the return %s', async ([, outage, isSent], { expect }) => {
  const replies: Record<string, readonly string[]> = {}
  await using relay = await smtpPeer({ replies })
  const email = { smarthost: `127.0.0.1:${relay.port}`, from: 'a@x', to: 'b@x', require_tls: false }
  await using setup = await setUp({ email_configs: [{ ...email, send_resolved: true }] })
  const router = await setup.start()
  const pages = () => relay.sessions.flatMap(({ mails }) => mails).filter((mail) => mail.includes('[FIRING')).length
  await fire(router)
  await relay.received()
  await flushes(router)
  Object.assign(replies, outage)
  await resolve(router)
  await router.process.printed(/level=WARN.*127\.0\.0\.1:/)
  await fire(router)
  await flushes(router)
  for (const verb of Object.keys(outage)) delete replies[verb]
  await flushes(router)
  await expect.poll(() => pages() > 1).toBe(isSent)
})

test('with two replicas, the return is paged once', async () => {
  await using pager = await openPager()
  await using setup = await setUp({ webhook_configs: [{ url: pager.url }] })
  const addresses = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`]
  const peers = addresses.map((address) => `--cluster.peer=${address}`)
  const routers = await Promise.all(
    addresses.map((address, index) => setup.start(`${index}`, [`--cluster.listen-address=${address}`, ...peers])),
  )
  const postToAll = (times: object) => Promise.all(routers.map((router) => post(router, times)))
  pager.answers.resolved = gatewayTimeout
  await postToAll({ startsAt: new Date() })
  await expect.poll(pager.states).toBe('firing')
  await postToAll({ endsAt: new Date() })
  await expect.poll(pager.states).toBe('firing resolved')
  await postToAll({ startsAt: new Date() })
  await expect.poll(pager.states).toBe('firing resolved firing')
  for (const router of routers) await flushes(router)
  expect(pager.requests.filter(({ status }) => status === 'firing')).toHaveLength(2)
})
