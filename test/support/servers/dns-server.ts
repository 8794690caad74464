// A DNS server on a port of this machine, with the answers that a test gives it (RFC 1035).

import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIP } from 'node:net'

const recordTypes = new Map([
  [1, 'A'],
  [28, 'AAAA'],
])

/** In seconds, as in the answers of Docker. */
const ttl = 600

/**
 * The addresses of a name; none if it exists without such a record; 'unknown' if it does not exist (NXDOMAIN); 'silent'
 * for no answer at all.
 */
export type DnsAnswer = readonly string[] | 'unknown' | 'silent'

export interface DnsServer extends AsyncDisposable {
  readonly port: number
  /** What was asked, as in `A db.example.org`. */
  readonly queries: readonly string[]
}

/**
 * @param answer is given a query such as `A db.example.org`
 * @param options.host an address of loopback
 * @param options.port 0 for any
 */
export async function startDnsServer(
  answer: (query: string) => DnsAnswer | Promise<DnsAnswer>,
  { host = '127.0.0.1', port = 0 } = {},
): Promise<DnsServer> {
  const socket = createSocket('udp4')
  const queries: string[] = []
  let isClosed = false
  socket.on('message', async (message, client) => {
    const { query, end } = questionIn(message)
    queries.push(query)
    const found = await answer(query)
    if (found === 'silent' || isClosed) return
    const records = found === 'unknown' ? [] : found
    const header = Buffer.alloc(12)
    message.copy(header, 0, 0, 2)
    header.writeUInt16BE(0x8180 | (found === 'unknown' ? 3 : 0), 2)
    header.writeUInt16BE(1, 4)
    header.writeUInt16BE(records.length, 6)
    socket.send(Buffer.concat([header, message.subarray(12, end), ...records.map(record)]), client.port, client.address)
  })
  socket.bind(port, host)
  await once(socket, 'listening')
  return {
    port: socket.address().port,
    queries,
    async [Symbol.asyncDispose]() {
      isClosed = true
      socket.close()
      await once(socket, 'close')
    },
  }
}

function questionIn(message: Buffer): { readonly query: string; readonly end: number } {
  const labels: string[] = []
  let at = 12
  for (let length = message.readUInt8(at); length > 0; length = message.readUInt8(at)) {
    labels.push(message.toString('latin1', at + 1, at + 1 + length))
    at += length + 1
  }
  const type = message.readUInt16BE(at + 1)
  return { query: `${recordTypes.get(type) ?? type} ${labels.join('.').toLowerCase()}`, end: at + 5 }
}

function record(address: string): Buffer {
  const data = isIP(address) === 4 ? Buffer.from(address.split('.').map(Number)) : ipv6Bytes(address)
  const head = Buffer.alloc(12)
  // The name is a pointer to the one of the question.
  head.writeUInt16BE(0xc00c, 0)
  head.writeUInt16BE(data.length === 4 ? 1 : 28, 2)
  head.writeUInt16BE(1, 4)
  head.writeUInt32BE(ttl, 6)
  head.writeUInt16BE(data.length, 10)
  return Buffer.concat([head, data])
}

function ipv6Bytes(address: string): Buffer {
  const [head = '', tail = ''] = address.split('::')
  const groups = (text: string): readonly string[] => (text === '' ? [] : text.split(':'))
  const missing = 8 - groups(head).length - groups(tail).length
  const all = [...groups(head), ...Array(missing).fill('0'), ...groups(tail)]
  return Buffer.from(all.map((group) => group.padStart(4, '0')).join(''), 'hex')
}
