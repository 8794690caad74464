// Real threads send to real servers here. Only the clock of the main thread is virtual.

import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { BroadcastChannel, Worker } from 'node:worker_threads'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { HttpFixture, httpConfig } from '../../../../test/support/integrations/http-network.ts'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { second } from '../../../model/time/instant.ts'
import { WorkerPool } from '../../event-loop/workers/worker-pool.ts'
import type { HttpClientConfig } from '../../schema/http-client/http-client.ts'
import { Secret } from '../../schema/secret.ts'
import type { HttpFailure, HttpRequest, Network } from '../network.ts'
import { ThreadedNetwork } from './threaded-network.ts'

const blockableWorker = new URL('../../../../test/support/workers/blockable-worker.ts', import.meta.url)
const fromMainThread: HttpFailure = { error: 'sent from the main thread' }
const lost: HttpFailure = { error: 'the thread that sent the request has ended' }

const fixture = new HttpFixture()
afterEach(() => fixture.close())

/** Opens a network under high load. Its requests go to a server that answers all paths but /hang. */
async function openNetwork(file = blockableWorker) {
  const server = await fixture.serve((request, response) => {
    if (request.url !== '/hang') response.writeHead(202, { 'X-Id': '7' }).end('fine')
  })
  const clock = new ManualClock()
  const channelName = randomUUID()
  const workers: Worker[] = []
  const failures: string[] = []
  const load = {
    isHigh: true,
    count: () => load.isHigh,
    suspend: () => {
      load.isHigh = false
    },
  }
  const busy = Promise.withResolvers<HttpFailure>()
  const local: Network = { request: async ({ url }) => (url.endsWith('/busy') ? busy.promise : fromMainThread) }
  const startWorker = (): Worker => workers[workers.push(new Worker(file, { workerData: channelName })) - 1] as Worker
  const pool = new WorkerPool({ clock, file, startWorker })
  const onFailure = (error: string) => failures.push(error)
  const network = new ThreadedNetwork({ clock, version: '1.2.3', local, pool: pool as never, load, onFailure })
  const defaultOwner = {}
  const send = (
    path: string,
    given: { request?: Partial<HttpRequest>; http?: HttpClientConfig; signal?: AbortSignal; owner?: object } = {},
  ) => {
    const { request, http, signal = new AbortController().signal, owner = defaultOwner } = given
    const url = server.url + path
    return network.request({ method: 'POST', url, headers: {}, body: 'ü', ...request }, { owner, http, signal })
  }
  // While this request is under way, no other one is alone.
  const firstRequest = send('/busy')
  return {
    clock,
    server,
    network,
    load,
    workers,
    failures,
    send,
    threadReady: () => vi.waitFor(async () => expect((await send('/probe')).status).toBe(202), 20_000),
    arrived: (path: string) => vi.waitFor(() => expect(server.requests.map(({ url }) => url)).toContain(path), 20_000),
    async endFirstRequest() {
      busy.resolve(fromMainThread)
      await firstRequest
    },
    async blockThread() {
      const channel = new BroadcastChannel(channelName)
      channel.postMessage('hang')
      await once(channel, 'message')
      channel.close()
    },
    [Symbol.asyncDispose]: () => network[Symbol.asyncDispose](),
  }
}

describe('a request from the thread', () => {
  test('has the options of its http_config, and returns the response with the secrets that were used', async () => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const credentials = { type: 'Bearer', credentials: new Secret('hunter2'), credentialsFile: '' }
    const http = httpConfig({ authorization: credentials as HttpClientConfig['authorization'] })
    const response = await opened.send('/a', { http, owner: {}, request: { headers: { 'X-Team': 'db' } } })
    expect(response).toMatchObject({ status: 202, body: 'fine', headers: { 'x-id': '7' }, secrets: ['hunter2'] })
    expect(opened.server.requests.at(-1)).toMatchObject({
      url: '/a',
      body: 'ü',
      headers: { authorization: 'Bearer hunter2', 'x-team': 'db', 'user-agent': 'Alertmanager/0.35.1 (Tocsin 1.2.3)' },
    })
  })

  test.each([
    ['TimeoutError', 'context deadline exceeded while waiting for the response from port .*'],
    ['AbortError', 'context canceled'],
  ])('can be aborted with a %s', async (name, message) => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const abort = new AbortController()
    const response = opened.send('/hang', { signal: abort.signal })
    await opened.arrived('/hang')
    abort.abort(new DOMException('', name))
    expect(await response).toEqual({ error: expect.stringMatching(`^Post "<redacted>": ${message}$`) })
  })

  test('is finished before the connections of its owner are released', async () => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const owner = {}
    const response = opened.send('/a', { owner })
    await opened.network.release(owner)
    expect(await Promise.race([response, 'under way'])).toMatchObject({ status: 202 })
  })
})

test('the main thread sends while the thread starts, and the requests that would not gain from it', async () => {
  await using opened = await openNetwork()
  const { send } = opened
  expect(await send('/a')).toBe(fromMainThread)
  await opened.threadReady()
  expect(await send('/a', { request: { body: 'x'.repeat(70_000) } })).toBe(fromMainThread)
  expect(await send('/a', { http: httpConfig({ oauth2: {} as never }) })).toBe(fromMainThread)
  expect(await send('/a', { signal: AbortSignal.abort() })).toBe(fromMainThread)
  await opened.endFirstRequest()
  expect(await send('/alone')).toBe(fromMainThread)
})

describe('the thread', () => {
  test('ends when the load is low, but not before its last request', async () => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const exit = once(opened.workers[0] as Worker, 'exit')
    const abort = new AbortController()
    const response = opened.send('/hang', { signal: abort.signal })
    opened.load.isHigh = false
    await opened.clock.advance(5 * second)
    abort.abort()
    expect(await response).toHaveProperty('error', 'Post "<redacted>": context canceled')
    await opened.clock.advance(5 * second)
    await exit
    expect(opened.failures).toEqual([])
  })

  test('is not taken to hang while it waits for a receiver', async () => {
    await using opened = await openNetwork()
    await opened.threadReady()
    void opened.send('/hang')
    for (let ping = 0; ping < 10; ping++) {
      await opened.clock.advance(5 * second)
      await opened.threadReady()
    }
    expect([opened.failures, opened.workers.length]).toEqual([[], 1])
  })

  type Opened = Awaited<ReturnType<typeof openNetwork>>
  const kill = async ({ workers }: Opened) => void (await workers[0]?.terminate())
  async function block({ blockThread, clock }: Opened): Promise<void> {
    await blockThread()
    await clock.advance(20 * second)
  }

  test.each([
    ['is killed', kill, 'the worker thread ended'],
    ['hangs', block, 'the worker thread does not answer'],
  ])('is replaced if it %s, and its requests fail so that they are retried', async (_, harm, failure) => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const exit = once(opened.workers[0] as Worker, 'exit')
    const response = opened.send('/hang')
    await opened.arrived('/hang')
    await harm(opened)
    await exit
    expect([await response, opened.failures]).toEqual([lost, [failure]])
    expect(await opened.send('/retry')).toBe(fromMainThread)
    opened.load.isHigh = true
    await opened.threadReady()
    expect(opened.workers).toHaveLength(2)
  })

  test('delays neither an abort nor a release for more than a second if it hangs', async () => {
    await using opened = await openNetwork()
    await opened.threadReady()
    const owner = {}
    const abort = new AbortController()
    const response = opened.send('/hang', { owner, signal: abort.signal })
    await opened.blockThread()
    abort.abort()
    const released = opened.network.release(owner)
    await opened.clock.advance(second)
    expect(await Promise.all([response, released])).toEqual([{ error: 'context canceled' }, undefined])
  })

  test('costs no request if it cannot start', async () => {
    await using opened = await openNetwork(new URL('./missing.ts', import.meta.url))
    await vi.waitFor(() => expect(opened.failures).toHaveLength(1), 20_000)
    expect(await opened.send('/a')).toBe(fromMainThread)
    expect(opened.workers).toHaveLength(1)
  })
})
