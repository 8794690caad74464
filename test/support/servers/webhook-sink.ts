// A webhook receiver on loopback. It records notifications with their time of arrival, and tests can wait for one.

import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'

/** The payload of a webhook (version 4), as far as tests use it. */
export interface WebhookPayload {
  readonly status: 'firing' | 'resolved'
  readonly receiver: string
  readonly groupLabels: Readonly<Record<string, string>>
  readonly alerts: readonly {
    readonly status: 'firing' | 'resolved'
    readonly labels: Readonly<Record<string, string>>
    readonly annotations: Readonly<Record<string, string>>
    readonly startsAt: string
    readonly endsAt: string
  }[]
  readonly [key: string]: unknown
}

export interface Arrival {
  /** When the whole body had arrived, in milliseconds since the epoch. */
  readonly at: number
  readonly path: string
  readonly headers: IncomingHttpHeaders
  readonly payload: WebhookPayload
  /** When the response was sent; set afterwards. */
  respondedAt?: number
}

export interface WebhookSink extends AsyncDisposable {
  readonly port: number
  readonly url: string
  readonly arrivals: readonly Arrival[]
  /** The first matching arrival, which may be past. Rejects after `timeout` milliseconds without one. */
  waitFor(matches: (arrival: Arrival) => boolean, timeout?: number): Promise<Arrival>
  /** Delays all further responses. */
  delayResponses(milliseconds: number): void
}

export interface WebhookSinkOptions {
  /** Called before the response is sent. */
  readonly onArrival?: (arrival: Arrival) => void
  /** Whether to record arrivals; true unless set. */
  readonly record?: boolean
}

/** Listens on a free port on loopback, and responds to everything with 200. */
export async function openWebhookSink({
  onArrival,
  record: keep = true,
}: WebhookSinkOptions = {}): Promise<WebhookSink> {
  const arrivals: Arrival[] = []
  const waiters = new Set<() => void>()
  let delay = 0
  const server = createServer((request, response) => {
    let body = ''
    request.setEncoding('utf8').on('data', (text: string) => {
      body += text
    })
    request.on('end', () => {
      const payload = JSON.parse(body) as WebhookPayload // the tests validate what they use
      const arrival: Arrival = { at: Date.now(), path: request.url ?? '', headers: request.headers, payload }
      if (keep) arrivals.push(arrival)
      onArrival?.(arrival)
      response.once('finish', () => {
        arrival.respondedAt = Date.now()
      })
      for (const check of waiters) check()
      setTimeout(() => response.end(), delay)
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo // a string only for Unix sockets

  return {
    port,
    url: `http://127.0.0.1:${port}/`,
    arrivals,
    waitFor: (matches, timeout = 20_000) =>
      new Promise((resolve, reject) => {
        const timer = setTimeout(() => {
          waiters.delete(check)
          const seen = arrivals.map(({ path, payload }) => `${path} ${JSON.stringify(payload)}`).join('\n')
          reject(new Error(`no such notification within ${timeout} ms; received:\n${seen}`))
        }, timeout)
        function check(): void {
          const found = arrivals.find(matches)
          if (found === undefined) return
          clearTimeout(timer)
          waiters.delete(check)
          resolve(found)
        }
        waiters.add(check)
        check()
      }),
    delayResponses(milliseconds) {
      delay = milliseconds
    },
    async [Symbol.asyncDispose]() {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
