// Webhooks on loopback that can be unavailable for a while, in different ways.

import { createServer, type Server, type ServerResponse } from 'node:http'
import { freePort } from '../processes/free-port.ts'
import type { WebhookPayload } from './webhook-sink.ts'

/** How an unavailable receiver behaves. */
export type Absence = 'refuses' | 'hangs' | 'fails' | 'throttles' | 'throttles for a while'

/** One webhook. */
export interface AbsentReceiver extends AsyncDisposable {
  readonly url: string
  /** The notifications that got a 200 response, in order. */
  readonly received: readonly WebhookPayload[]
  /** The number of requests without a response, or with an error. */
  readonly rejected: number
  goAway(): Promise<void>
  comeBack(): Promise<void>
}

/** Listens on a free port. The receiver is available until `goAway` is called. */
export async function openAbsentReceiver(absence: Absence): Promise<AbsentReceiver> {
  const accepted: WebhookPayload[] = []
  let turnedAway = 0
  let isAway = false
  const port = await freePort()
  let server = await listen()

  async function listen(): Promise<Server> {
    const server = createServer((request, response) => {
      let body = ''
      request.setEncoding('utf8').on('data', (text: string) => {
        body += text
      })
      request.on('end', () => {
        if (isAway) {
          turnedAway++
          turnAway(response)
          return
        }
        accepted.push(JSON.parse(body) as WebhookPayload) // only the server under test posts here, and the test judges what
        response.end()
      })
    })
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    return server
  }

  function turnAway(response: ServerResponse): void {
    if (absence === 'hangs' || absence === 'refuses') return
    if (absence === 'throttles for a while') response.setHeader('retry-after', '3')
    response.writeHead(absence === 'fails' ? 500 : 429).end()
  }

  async function close(): Promise<void> {
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  }

  return {
    url: `http://127.0.0.1:${port}/`,
    received: accepted,
    get rejected() {
      return turnedAway
    },
    async goAway() {
      isAway = true
      if (absence === 'refuses') await close()
    },
    async comeBack() {
      isAway = false
      if (absence === 'refuses') server = await listen()
    },
    [Symbol.asyncDispose]: close,
  }
}
