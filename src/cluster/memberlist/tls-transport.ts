// The network between members that use TLS, as in Alertmanager's cluster/tls_transport.go: there is no UDP, and packets
// go over TCP, too. The first frame of a connection says whether the connection carries packets, each in a frame of its
// own, or one stream.
//
// Alertmanager expects each frame in a TLS record of its own, and loses all further frames in the same record. Node.js
// combines writes into one record if an earlier write has not finished. Each write therefore waits for the previous
// one.

import { once } from 'node:events'
import type { AddressInfo, Socket } from 'node:net'
import { type ConnectionOptions, connect, createServer, type SecureContextOptions, type TLSSocket } from 'node:tls'
import { ProtobufMessage } from '../../formats/delimited-protobuf.ts'
import { joinHostPort } from '../../formats/go/host-port.ts'
import { bytesField, numberField } from '../../formats/protobuf-writer.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { setServerContext } from '../../platform/network/set-server-context.ts'
import { type MemberAddress, ProtocolError } from './message.ts'
import type { Transport, TransportHandlers } from './transport.ts'

/**
 * The certificates of this member, and the rules for those of other members. The options are read again for each
 * connection, so that a renewed certificate is used at once.
 */
export interface TransportTls {
  /** The options for connections that other members open. Throws an Error when the certificate cannot be used. */
  readonly serverOptions: () => SecureContextOptions
  readonly requestsCertificate: boolean
  /** Whether `acceptsClient` refuses everyone without a certificate of the configured authority. */
  readonly verifiesMembers: boolean
  readonly acceptsClient: (socket: TLSSocket) => boolean
  /** The options for connections to other members. Rejects when the certificate cannot be used. */
  readonly clientOptions: () => Promise<ConnectionOptions>
}

/** The version of the frames: clusterpb.MemberlistMessage in Alertmanager's cluster/clusterpb/cluster.proto. */
const frameVersion = 'v0.1.0'

type FrameKind = 'stream' | 'packet'

/** The index of each kind is its number in the frames. */
const frameKinds: readonly FrameKind[] = ['stream', 'packet']

/** The maximum size of a frame, in bytes. A UDP packet cannot be larger either. */
const maxFrameSize = 65_536

/** The maximum number of packets that wait for a slow member. Further packets are dropped, as they would be by UDP. */
const maxWaitingPackets = 100

/** The maximum number of simultaneous connections from other members. */
const maxConnections = 256

const connectTimeout: Duration = 10 * second

/** Listens for TLS. Rejects when the address is not available, or the certificate cannot be used. */
export async function openTlsTransport(
  { ip, port }: MemberAddress,
  handlers: TransportHandlers,
  tls: TransportTls,
): Promise<Transport> {
  const sockets = new Set<Socket>()
  const track = (socket: Socket): void => {
    sockets.add(socket)
    socket.on('error', () => undefined)
    socket.once('close', () => sockets.delete(socket))
  }
  const server = createServer({
    requestCert: tls.requestsCertificate,
    // Node.js lets every client connect, whatever its certificate. `acceptsClient` then decides which connections are
    // used.
    rejectUnauthorized: false,
    // Clients without a certificate must not occupy the connections for long.
    handshakeTimeout: connectTimeout,
  })
  setServerContext(server, tls.serverOptions())
  server.maxConnections = maxConnections
  // This listener must run before the server's own, which starts the handshake.
  server.prependListener('connection', (socket: Socket) => {
    // The server cannot close while a client has not finished its handshake.
    track(socket)
    try {
      setServerContext(server, tls.serverOptions())
    } catch {
      // The certificate files may be unusable while they are being renewed. The previous certificate is used until
      // then.
    }
  })
  server.on('tlsClientError', (error, socket) => {
    if (server.listening) handlers.onInvalid?.(addressOf(socket), handshakeError(error))
    socket.destroy()
  })
  server.on('secureConnection', (socket) => {
    track(socket)
    const from = addressOf(socket)
    if (tls.acceptsClient(socket)) {
      void receive(socket, from, handlers)
      return
    }
    socket.destroy()
    handlers.onInvalid?.(from, new Error('the certificate is missing or not accepted'))
  })
  server.listen({ host: ip, port })
  await once(server, 'listening')
  const address = { ip, port: (server.address() as AddressInfo).port }

  const open = async (to: MemberAddress): Promise<TLSSocket> => {
    const socket = connect({ ...(await tls.clientOptions()), host: to.ip, port: to.port })
    track(socket)
    socket.setTimeout(connectTimeout, () => socket.destroy(new Error('the other member does not accept')))
    await once(socket, 'secureConnect')
    socket.setTimeout(0).setNoDelay()
    return socket
  }
  const packets = new PacketSender({
    open,
    from: joinHostPort({ host: ip, port: `${address.port}` }),
    onLost: () => handlers.onPacketLost?.(),
  })
  return {
    address,
    send: (packet, to) => packets.send(packet, to),
    async connect(to, signal) {
      const socket = await open(to)
      signal.throwIfAborted()
      await write(socket, frameOf('stream'))
      return socket
    },
    async [Symbol.asyncDispose]() {
      const closed = once(server, 'close')
      server.close()
      for (const socket of sockets) socket.destroy()
      await closed
    },
  }
}

/** The message of OpenSSL has codes and the path of its source file. Its `reason` has only the cause. */
function handshakeError({ reason, message }: Error & { readonly reason?: string }): Error {
  return new Error(`the TLS handshake failed (${reason ?? message}); check --cluster.tls-config of all replicas`)
}

interface PacketConnection {
  waiting: number
  /** Resolves when all packets that were sent until now have been written. */
  written: Promise<TLSSocket>
}

interface PacketSenderOptions {
  readonly open: (to: MemberAddress) => Promise<TLSSocket>
  /** The address of this member. */
  readonly from: string
  readonly onLost: () => void
}

/** Sends packets over one connection to each member. */
class PacketSender {
  readonly #options: PacketSenderOptions
  readonly #connections = new Map<string, PacketConnection>()

  constructor(options: PacketSenderOptions) {
    this.#options = options
  }

  send(packet: Buffer, to: MemberAddress): void {
    const key = `${to.ip} ${to.port}`
    const connection = this.#connections.get(key) ?? this.#connect(key, to)
    if (connection.waiting >= maxWaitingPackets) return
    connection.waiting++
    connection.written = connection.written.then(async (socket) => {
      await write(socket, frameOf('packet', { from: this.#options.from, packet }))
      connection.waiting--
      return socket
    })
    // After an error, the next packet opens a new connection.
    connection.written.catch(() => {
      this.#forget(key, connection)
      this.#options.onLost()
    })
  }

  #connect(key: string, to: MemberAddress): PacketConnection {
    const connection: PacketConnection = { waiting: 0, written: this.#options.open(to) }
    this.#connections.set(key, connection)
    connection.written.then(
      (socket) => socket.once('close', () => this.#forget(key, connection)).resume(),
      () => undefined,
    )
    return connection
  }

  #forget(key: string, connection: PacketConnection): void {
    if (this.#connections.get(key) === connection) this.#connections.delete(key)
  }
}

/** Reads packets, until the other side closes the connection or begins a stream. */
async function receive(
  socket: TLSSocket,
  from: MemberAddress,
  { onPacket, onConnection, onInvalid }: TransportHandlers,
): Promise<void> {
  try {
    for (;;) {
      const frame = await readFrame(socket)
      if (frame === undefined) return
      if (frame.text(1) !== frameVersion) throw new ProtocolError('a frame of an unknown version')
      const kind = frameKinds[frame.number(2)]
      if (kind === undefined) throw new ProtocolError('a frame of an unknown kind')
      if (kind === 'stream') {
        onConnection(socket, from)
        return
      }
      onPacket(Buffer.from(frame.bytes(4)), from)
    }
  } catch (error) {
    socket.destroy()
    onInvalid?.(from, error)
  }
}

/** Resolves with undefined when the connection is closed. */
async function readFrame(socket: TLSSocket): Promise<ProtobufMessage | undefined> {
  const length = (await read(socket, 4))?.readUInt32LE()
  if (length === undefined) return undefined
  if (length > maxFrameSize) throw new ProtocolError(`a frame of ${length} bytes is too large`)
  const frame = length === 0 ? Buffer.alloc(0) : await read(socket, length)
  return frame && new ProtobufMessage(frame)
}

/** Takes exactly `length` bytes, so that what follows is left for the reader of a stream. */
async function read(socket: TLSSocket, length: number): Promise<Buffer | undefined> {
  while (!socket.destroyed && !socket.readableEnded) {
    const bytes: Buffer | null = socket.read(length)
    if (bytes !== null) return bytes.length === length ? bytes : undefined
    await new Promise<void>((resolve) => {
      const events = ['readable', 'end', 'close'] as const
      const wake = (): void => {
        for (const event of events) socket.off(event, wake)
        resolve()
      }
      for (const event of events) socket.on(event, wake)
    })
  }
  return undefined
}

function frameOf(kind: FrameKind, content?: { readonly from: string; readonly packet: Buffer }): Buffer {
  const message = Buffer.concat([
    bytesField(1, frameVersion),
    numberField(2, frameKinds.indexOf(kind)),
    ...(content === undefined ? [] : [bytesField(3, content.from), bytesField(4, content.packet)]),
  ])
  const length = Buffer.alloc(4)
  length.writeUInt32LE(message.length)
  return Buffer.concat([length, message])
}

function write(socket: TLSSocket, bytes: Buffer): Promise<void> {
  return new Promise((resolve, reject) => socket.write(bytes, (error) => (error ? reject(error) : resolve())))
}

function addressOf({
  remoteAddress = '',
  remotePort = 0,
}: Pick<TLSSocket, 'remoteAddress' | 'remotePort'>): MemberAddress {
  return { ip: remoteAddress, port: remotePort }
}
