// A network between members in one process, in virtual time. Tests can take members off the network.

import { Duplex } from 'node:stream'
import type { MemberAddress } from '../../../src/cluster/memberlist/message.ts'
import type { Transport, TransportHandlers } from '../../../src/cluster/memberlist/transport.ts'
import type { Clock } from '../../../src/platform/event-loop/clock.ts'

/** How long a packet is under way, in milliseconds. */
const latency = 1

type Deliver = (arrive: () => void) => void

export class VirtualNetwork {
  readonly #clock: Clock
  readonly #deliver: Deliver
  readonly #members = new Map<string, TransportHandlers>()
  /** The open connections, each with the IP address that has accepted it. */
  readonly #sockets = new Map<Duplex, string>()
  /** IP addresses that can neither send nor receive. */
  readonly unreachable = new Set<string>()
  /** Set to true to lose all packets. Connections still work. */
  losesPackets = false

  /** @param streamLatency in milliseconds. By default, what is written to a connection arrives at once. */
  constructor(clock: Clock, streamLatency = 0) {
    this.#clock = clock
    this.#deliver = (arrive) => (streamLatency === 0 ? arrive() : clock.at(clock.now() + streamLatency, arrive))
  }

  /** Returns a function that connects a member with the network. All members have the same port. */
  opener(ip: string): (handlers: TransportHandlers) => Promise<Transport> {
    const address = { ip, port: 9094 }
    return async (handlers) => {
      this.#members.set(ip, handlers)
      return {
        address,
        send: (packet, to) => {
          // As a socket of Node.js does.
          if (to.port > 65_535) throw new RangeError(`${to.port} is not a port`)
          this.#clock.at(this.#clock.now() + latency, () => {
            if (!this.losesPackets && this.#isReachable(address, to))
              this.#members.get(to.ip)?.onPacket(packet, address)
          })
        },
        connect: async (to) => {
          const other = this.#members.get(to.ip)
          if (other === undefined || !this.#isReachable(address, to)) throw new Error('connection refused')
          const [here, there] = socketPair(() => this.#isReachable(address, to), this.#deliver)
          this.#sockets.set(there, to.ip)
          there.once('close', () => this.#sockets.delete(there))
          other.onConnection(there, address)
          return here
        },
        [Symbol.asyncDispose]: async () => void this.#members.delete(ip),
      }
    }
  }

  /** Ends the connections to a member and takes it off the network, as a crash does. */
  crash(ip: string): void {
    this.unreachable.add(ip)
    for (const [socket, to] of this.#sockets) if (to === ip) socket.destroy()
  }

  #isReachable(from: MemberAddress, to: MemberAddress): boolean {
    return !this.unreachable.has(from.ip) && !this.unreachable.has(to.ip)
  }
}

/** Returns the two ends of a connection. It breaks when something is written while `isUp` is false. */
function socketPair(isUp: () => boolean, deliver: Deliver): readonly [Duplex, Duplex] {
  const endFor = (other: () => Duplex): Duplex =>
    new Duplex({
      allowHalfOpen: false,
      read: () => undefined,
      write(bytes, _, done) {
        if (!isUp()) return done(new Error('connection reset'))
        deliver(() => other().push(bytes))
        done()
      },
      final(done) {
        deliver(() => other().push(null))
        done()
      },
      destroy(error, done) {
        deliver(() => other().push(null))
        done(error)
      },
    })
  const here: Duplex = endFor(() => there)
  const there: Duplex = endFor(() => here)
  return [here, there]
}
