import { once } from 'node:events'
import { type AddressInfo, connect, type Socket } from 'node:net'
import fastify from 'fastify'
import { expect, test } from 'vitest'
import { pipelinedRequests } from './pipelined-requests.ts'

/** A server whose responses the test sends, and a client that is connected to it. */
async function setUp() {
  const server = fastify()
  server.register(pipelinedRequests)
  const begun: { readonly path: string; readonly respond: () => void }[] = []
  let onBegun = (): void => {}
  server.all('/*', async (request) => {
    const { promise, resolve } = Promise.withResolvers<string>()
    begun.push({ path: request.url, respond: () => resolve(request.url) })
    onBegun()
    return promise
  })
  const connected = once(server.server, 'connection')
  await server.listen({ host: '127.0.0.1', port: 0 })
  const socket = connect((server.server.address() as AddressInfo).port, '127.0.0.1')
  const [accepted] = (await connected) as [Socket]
  return {
    socket,
    /** The server's end of the connection. */
    accepted,
    begun,
    /** Resolves when this number of requests has begun. */
    async hasBegun(count: number): Promise<void> {
      while (begun.length < count) await new Promise<void>((resolve) => (onBegun = resolve))
    },
    async [Symbol.asyncDispose]() {
      socket.destroy()
      await server.close()
    },
  }
}

const get = (path: string): string => `GET ${path} HTTP/1.1\r\nhost: x\r\n\r\n`

test('pipelined requests are handled one after another, and the server reads no more of them than it has to', async () => {
  await using peer = await setUp()
  const paths = Array.from({ length: 50 }, (_, index) => `/${index}`)
  peer.socket.write(paths.map(get).join(''))
  for (const index of paths.keys()) {
    await peer.hasBegun(index + 1)
    expect(peer.begun).toHaveLength(index + 1)
    if (index === 10) expect(peer.accepted.isPaused()).toBe(true)
    peer.begun[index]?.respond()
  }
  peer.socket.write(get('/last'))
  await peer.hasBegun(paths.length + 1)
  expect(peer.begun.map(({ path }) => path)).toEqual([...paths, '/last'])
})

test('the pipelined requests of a client that has gone are dropped', async () => {
  await using peer = await setUp()
  peer.socket.write(get('/1') + get('/2'))
  await peer.hasBegun(1)
  peer.socket.destroy()
  await once(peer.accepted, 'close')
  peer.begun[0]?.respond()
  await new Promise((resolve) => setImmediate(resolve))
  expect(peer.begun).toHaveLength(1)
})
