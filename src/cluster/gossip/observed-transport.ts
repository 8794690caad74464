// Emits an event for everything that a transport with TLS sends and receives.

import type { EventOf } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { openTransport } from '../memberlist/transport.ts'

export function observedTransport(open: typeof openTransport, bus: EventBus): typeof openTransport {
  const emit = (purpose: EventOf<'cluster tls used'>['for'], count = 1, isError = false): void =>
    bus.emit({ type: 'cluster tls used', for: purpose, count, isError })
  return async (address, handlers) => {
    const transport = await open(address, {
      onPacket: (packet, from) => {
        emit('packet received', packet.length)
        handlers.onPacket(packet, from)
      },
      onConnection: (socket, from) => {
        emit('stream received')
        handlers.onConnection(socket, from)
      },
      onInvalid: (from, error) => {
        emit('packet received', 1, true)
        handlers.onInvalid?.(from, error)
      },
      onPacketLost: () => emit('packet sent', 1, true),
    })
    return {
      address: transport.address,
      send: (packet, to) => {
        emit('packet sent', packet.length)
        transport.send(packet, to)
      },
      connect: async (to, signal) => {
        try {
          const socket = await transport.connect(to, signal)
          emit('stream sent')
          return socket
        } catch (error) {
          emit('stream sent', 1, true)
          throw error
        }
      },
      [Symbol.asyncDispose]: () => transport[Symbol.asyncDispose](),
    }
  }
}
