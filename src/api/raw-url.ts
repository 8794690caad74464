// Accepts URLs with raw UTF-8 bytes, as Go's server does: `curl 'localhost:9093/api/v2/alerts?filter=name="é"'`.
// Node.js' parser rejects them, so the request is parsed again with the bytes escaped.

import type { Server } from 'node:http'
import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import type { TLSSocket } from 'node:tls'

/**
 * Handles a request that the parser has rejected because of its URL. Returns false if the URL has no raw bytes to
 * escape, or if the request is longer than one packet. The connection is closed after the response.
 * @param server handles the request. It neither listens nor uses TLS, because `socket` is already connected and
 * decrypted.
 * @param packet the packet in which the parser has found the error
 */
export function retryWithEscapedUrl(
  server: Server,
  socket: Socket & Partial<Pick<TLSSocket, 'authorized' | 'getPeerCertificate'>>,
  packet: Buffer,
): boolean {
  // Latin-1 has one character for each byte.
  const [head, method, url, rest] =
    /^([A-Z]+ )(\/\S*)( HTTP\/1\.1\r\n.*\r\n\r\n)$/s.exec(packet.toString('latin1')) ?? []
  if (head === undefined || url === undefined || rest === undefined || !/[\x80-\xff]/.test(url)) return false
  const escaped = url.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`)
  const headers = rest.replace(/\r\nconnection:[^\r]*/gi, '').replace('\r\n', '\r\nConnection: close\r\n')
  const connection = new Duplex({
    read() {},
    write: (data, encoding, done) => void socket.write(data, encoding, done),
    final: (done) => void socket.end(done),
    destroy(_error, done) {
      socket.destroySoon()
      done(null)
    },
  })
  // The access check asks the connection for the client's address and certificate.
  const client = {
    remoteAddress: socket.remoteAddress,
    authorized: socket.authorized,
    getPeerCertificate: socket.getPeerCertificate?.bind(socket),
  }
  // Node.js documents that any duplex stream can be passed to a server as a connection.
  server.emit('connection', Object.assign(connection, client))
  connection.push(Buffer.from(method + escaped + headers, 'latin1'))
  return true
}
