import { once } from 'node:events'
import { connect as openTcp } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type ScratchDirectory, scratchDirectory } from '../../test/support/scratch-directory.ts'
import { createCertificate } from '../../test/support/servers/certificates.ts'
import type { MemberAddress } from '../cluster/memberlist/message.ts'
import { openTlsTransport } from '../cluster/memberlist/tls-transport.ts'
import type { Transport } from '../cluster/memberlist/transport.ts'
import { openClusterTls } from './cluster-tls.ts'

let scratch: ScratchDirectory

beforeAll(async () => {
  scratch = await scratchDirectory()
  const issuer = createCertificate({ name: 'authority' })
  const member = createCertificate({ name: 'member', for: ['127.0.0.1'], issuer })
  const outsider = createCertificate({ name: 'outsider', for: ['127.0.0.1'] })
  await scratch.write('ca.pem', issuer.cert)
  for (const { name, cert, key } of [member, outsider]) {
    await scratch.write(`${name}.pem`, cert)
    await scratch.write(`${name}.key`, key)
    await scratch.write(
      `${name}.yml`,
      `
tls_server_config:
  cert_file: ${name}.pem
  key_file: ${name}.key
  client_ca_file: ca.pem
  client_auth_type: RequireAndVerifyClientCert
tls_client_config: { cert_file: ${name}.pem, key_file: ${name}.key, ca_file: ca.pem }
`,
    )
  }
})
afterAll(() => scratch[Symbol.asyncDispose]())

/** An instance that records what arrives. */
async function open(certificate: 'member' | 'outsider') {
  const packets: string[] = []
  const streams: string[] = []
  const problems: string[] = []
  const arrived = new EventTarget()
  const record = (list: string[], text: string): void => {
    list.push(text)
    arrived.dispatchEvent(new Event('arrived'))
  }
  const transport = await openTlsTransport(
    { ip: '127.0.0.1', port: 0 },
    {
      onPacket: (packet) => record(packets, packet.toString()),
      onConnection: (socket) => {
        socket.on('data', (data: Buffer) => record(streams, data.toString()))
      },
      onInvalid: (_, error) => record(problems, (error as Error).message),
    },
    openClusterTls(`${scratch.path}/${certificate}.yml`),
  )
  return { transport, packets, streams, problems, next: () => once(arrived, 'arrived') }
}

const connect = (from: Transport, to: MemberAddress) => from.connect(to, new AbortController().signal)

test('packets and streams arrive', async () => {
  const a = await open('member')
  const b = await open('member')
  await using _ = a.transport
  await using __ = b.transport
  for (const text of ['1', '2', '3']) a.transport.send(Buffer.from(text), b.transport.address)
  while (b.packets.length < 3) await b.next()
  expect(b.packets).toEqual(['1', '2', '3'])
  const socket = await connect(b.transport, a.transport.address)
  const arrived = a.next()
  socket.write('stream')
  await arrived
  expect(a.streams).toEqual(['stream'])
})

test('an instance whose certificate another authority has signed gets nothing in', async () => {
  const a = await open('member')
  const outsider = await open('outsider')
  await using _ = a.transport
  await using __ = outsider.transport
  await expect(connect(a.transport, outsider.transport.address)).rejects.toThrow('self-signed certificate')
  const refused = a.next()
  const { serverOptions } = openClusterTls(`${scratch.path}/outsider.yml`)
  const { connect: openTls } = await import('node:tls')
  const socket = openTls({
    ...serverOptions(),
    host: '127.0.0.1',
    port: a.transport.address.port,
    rejectUnauthorized: false,
  })
  socket.on('error', () => undefined).write('packet')
  await refused
  expect(a.problems).toEqual(['the certificate is missing or not accepted'])
  expect(a.packets).toEqual([])
})

test('a connection without TLS is reported', async () => {
  const a = await open('member')
  await using _ = a.transport
  const refused = a.next()
  openTcp(a.transport.address.port, '127.0.0.1')
    .on('error', () => undefined)
    .write('not TLS at all, but long enough')
  await refused
  expect(a.problems).toEqual([
    'the TLS handshake failed (wrong version number); check --cluster.tls-config of all replicas',
  ])
})

test('a client that never begins its handshake does not delay the shutdown', async () => {
  const a = await open('member')
  const b = await open('member')
  await using _ = b.transport
  const connectSilently = ({ address }: Transport) => openTcp(address.port, '127.0.0.1').resume()
  const earlier = connectSilently(b.transport)
  // Connections are accepted in their order.
  await connect(a.transport, b.transport.address)
  const closed = once(connectSilently(a.transport), 'close')
  await connect(b.transport, a.transport.address)
  await a.transport[Symbol.asyncDispose]()
  await closed
  // The time limit of a handshake would have ended the earlier connection first.
  expect([earlier.closed, b.problems]).toEqual([false, []])
})

test.each([
  ['tls_client_config: {}', "missing 'tls_server_config'"],
  ['tls_server_config: { cert_file: member.pem }', 'missing one of key or key_file'],
  ['tls_server_config: { cert_file: missing.pem, key_file: member.key }', 'failed to read cert_file'],
  ['tls: {}', 'tls'],
])('%s is refused', async (text, error) => {
  const file = await scratch.write('invalid.yml', text)
  expect(() => openClusterTls(file)).toThrow(error)
})
