// A client for each protocol of the server. They send paths exactly as given, and return only the status.

import { once } from 'node:events'
import http from 'node:http'
import { connect as connectHttp2 } from 'node:http2'
import https from 'node:https'
import type { KeyAndCertificate } from './certificates.ts'
import { authority } from './listening-server.ts'

export const methods = ['GET', 'HEAD', 'POST', 'DELETE', 'PUT', 'PATCH', 'OPTIONS'] as const

interface Sent {
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
}

/** Opens a client for a port. The client sends requests, and returns the status of each response. */
type OpenClient = (port: number, certificate?: KeyAndCertificate) => ((sent: Sent) => Promise<number>) & Disposable

export const protocols: Readonly<
  Record<'HTTP/1.1' | 'HTTP/1.1 over TLS' | 'HTTP/2', { readonly isTls: boolean; readonly open: OpenClient }>
> = {
  'HTTP/1.1': { isTls: false, open: (port) => http1Client(http, port) },
  'HTTP/1.1 over TLS': { isTls: true, open: (port, certificate) => http1Client(https, port, certificate) },
  'HTTP/2': { isTls: true, open: http2Client },
}

function http1Client(
  { request, Agent }: typeof http | typeof https,
  port: number,
  certificate?: KeyAndCertificate,
): ReturnType<OpenClient> {
  const agent = new Agent({ keepAlive: true })
  const send = async (sent: Sent): Promise<number> => {
    const outgoing = request({ host: '127.0.0.1', port, ca: authority.cert, ...certificate, agent, ...sent })
    outgoing.end()
    const [response] = await once(outgoing, 'response')
    // The live stream never ends.
    if (response.headers['content-type'] === 'text/event-stream') response.destroy()
    else await once(response.resume(), 'end')
    return response.statusCode
  }
  return Object.assign(send, { [Symbol.dispose]: () => agent.destroy() })
}

function http2Client(port: number, certificate?: KeyAndCertificate): ReturnType<OpenClient> {
  const session = connectHttp2(`https://127.0.0.1:${port}`, { ca: authority.cert, ...certificate })
  const send = async ({ method, path, headers }: Sent): Promise<number> => {
    const stream = session.request({ ...headers, ':method': method, ':path': path }, { endStream: true })
    // A stream that the server closes without a response emits no error.
    const [response] = await Promise.race([once(stream, 'response'), once(stream, 'close')])
    if (response === undefined) throw new Error('the stream was closed without a response')
    // Only the live stream is reset, because the server ends a session that resets more than 1,000 streams in a burst
    // (CVE-2023-44487).
    if (response['content-type'] === 'text/event-stream') stream.close()
    else await once(stream.resume(), 'close')
    return response[':status']
  }
  return Object.assign(send, { [Symbol.dispose]: () => session.destroy() })
}
