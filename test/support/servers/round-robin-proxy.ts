// A load balancer without affinity: each request goes to the next server.

import { once } from 'node:events'
import { createServer, type RequestListener, request } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface RoundRobinProxy extends Disposable {
  readonly url: string
  /** The URLs of the servers that get requests. Tests may change it. */
  targets: readonly string[]
  /** While it is set, it handles new requests in place of the servers. */
  intercept?: RequestListener | undefined
}

/**
 * Listens on a free port of loopback.
 * @param prefix is removed from each path. Other paths get 404
 */
export async function roundRobinProxy(targets: readonly string[], prefix = ''): Promise<RoundRobinProxy> {
  let count = 0
  const server = createServer((incoming, outgoing) => {
    if (proxy.intercept !== undefined) return proxy.intercept(incoming, outgoing)
    const { method, headers, url = '/' } = incoming
    if (!url.startsWith(prefix)) return void outgoing.writeHead(404).end()
    const target = proxy.targets[count++ % proxy.targets.length]
    const forwarded = request(target + url.slice(prefix.length), { method, headers, agent: false }, (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers)
      response.on('error', () => outgoing.destroy()).pipe(outgoing)
    })
    outgoing.on('close', () => forwarded.destroy())
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const proxy: RoundRobinProxy = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    targets,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  }
  return proxy
}
