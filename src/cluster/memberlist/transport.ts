// The network between the members: UDP for packets and TCP for streams, at the same port.

import { createSocket, type Socket as PacketSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIPv6, connect as openSocket, createServer as openTcpServer, type Server } from 'node:net'
import type { Duplex } from 'node:stream'
import type { MemberAddress } from './message.ts'

/** How members reach each other. With TLS, packets are sent over TCP instead of UDP, as in Alertmanager. */
export interface Transport extends AsyncDisposable {
  /** Where this member listens. */
  readonly address: MemberAddress
  /** Sends a packet. It may get lost. */
  send(packet: Buffer, to: MemberAddress): void
  /** Opens a connection. Rejects when the other member does not accept it. */
  connect(to: MemberAddress, signal: AbortSignal): Promise<Duplex>
}

/** The functions that the transport calls when something arrives from another member. */
export interface TransportHandlers {
  readonly onPacket: (packet: Buffer, from: MemberAddress) => void
  /** Called with each connection that another member opens. The function must close the connection when it is done. */
  readonly onConnection: (socket: Duplex, from: MemberAddress) => void
  /** Called when a connection is refused, such as for its certificate, or when what it carries is invalid. */
  readonly onInvalid?: (from: MemberAddress, error: unknown) => void
  /** Called when a packet could not be sent. Only with TLS: UDP does not report that. */
  readonly onPacketLost?: () => void
}

/** Listens for UDP and TCP. Rejects when the address is not available. */
export async function openTransport(
  { ip, port }: MemberAddress,
  { onPacket, onConnection }: TransportHandlers,
): Promise<Transport> {
  const server = openTcpServer((socket) =>
    onConnection(socket, { ip: socket.remoteAddress ?? '', port: socket.remotePort ?? 0 }),
  )
  server.listen({ host: ip, port })
  await once(server, 'listening')
  // If the port is 0, the system chooses a free port for TCP. UDP uses the same port.
  const listening = portOf(server, port)
  const packets = createSocket({ type: isIPv6(ip) ? 'udp6' : 'udp4' })
  try {
    packets.bind(listening, ip)
    await once(packets, 'listening')
  } catch (error) {
    server.close()
    packets.close()
    throw error
  }
  packets.on('message', (packet, { address, port }) => onPacket(packet, { ip: address, port }))
  // An error of the socket affects only one packet, for example while the network is down. The failure detector notices
  // if a member stays unreachable.
  packets.on('error', () => undefined)
  return {
    address: { ip, port: listening },
    send(packet, to) {
      // A packet may claim to come from port 0, for which Node.js throws an error.
      if (to.port !== 0) packets.send(packet, to.port, to.ip, () => undefined)
    },
    connect: (to, signal) => connect(to, signal),
    [Symbol.asyncDispose]: () => close(server, packets),
  }
}

function portOf(server: Server, wanted: number): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : wanted
}

async function connect({ ip, port }: MemberAddress, signal: AbortSignal): Promise<Duplex> {
  const socket = openSocket({ host: ip, port, noDelay: true })
  const abort = (): void => void socket.destroy(signal.reason)
  signal.addEventListener('abort', abort, { once: true })
  socket.once('close', () => signal.removeEventListener('abort', abort))
  await once(socket, 'connect')
  return socket
}

async function close(server: Server, packets: PacketSocket): Promise<void> {
  const closed = once(server, 'close')
  server.close()
  packets.close()
  await closed
}
