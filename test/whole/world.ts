// Where the members of a scenario run: their time, and how they reach each other.

import type { Duplex } from 'node:stream'
import type { Ports } from '../../src/app/ports.ts'
import { openGossipCluster } from '../../src/cluster/gossip/gossip-cluster.ts'
import { type Clock, pause } from '../../src/platform/event-loop/clock.ts'
import { afterMicrotasks, nextIteration } from '../../src/platform/event-loop/next-iteration.ts'
import { VirtualNetwork } from '../support/cluster/virtual-network.ts'
import { ManualClock } from '../support/manual-clock.ts'

export interface World extends AsyncDisposable {
  readonly clock: Clock
  /** Lets time pass. */
  until(instant: number): Promise<void>
  /** Lets as much time pass as the work needs. */
  finish<T>(work: Promise<T>): Promise<T>
  /** Connects a new process of a member with the others. `cut` ends its connections, as a kill does. */
  connect(member: number): { readonly flags: readonly string[]; readonly ports: Partial<Ports>; cut(): void }
  /** Cuts a member off from the others, or no member. */
  isolate(member: number | undefined): void
}

/** Long enough for a member to be asked whether it is ready before it has reached its peers. */
const connectTime = 200

/** Peers in virtual time, or an instance without a cluster. */
export function virtualWorld(members: number, { streamLatency = 0 } = {}): World {
  const clock = new ManualClock(undefined, settle)
  const network = new VirtualNetwork(clock, streamLatency)
  const ips = Array.from({ length: members }, (_, member) => `10.0.0.${member + 1}`)
  return {
    clock,
    until: (instant) => clock.advanceTo(instant),
    async finish(work) {
      let isDone = false
      const done = () => {
        isDone = true
      }
      work.then(done, done)
      for (let waited = 0; ; waited += 50) {
        await nextIteration()
        await settle()
        if (isDone) return work
        if (waited > 120_000) throw new Error('a request, a start or a shutdown has not ended in two minutes')
        await clock.advanceTo(clock.now() + 50, () => isDone)
      }
    },
    connect: (member) =>
      members === 1
        ? { flags: ['--cluster.listen-address='], ports: {}, cut: () => {} }
        : connectPeer(network, ips[member] as string, ips),
    isolate(member) {
      network.unreachable.clear()
      if (member !== undefined) network.unreachable.add(ips[member] as string)
    },
    [Symbol.asyncDispose]: async () => {},
  }
}

/**
 * Most timers start no work for a later iteration of the event loop, and waiting for one would take most of the time.
 */
async function settle(): Promise<void> {
  await afterMicrotasks()
  while (process.getActiveResourcesInfo().includes('Immediate')) await nextIteration()
}

function connectPeer(network: VirtualNetwork, ip: string, ips: readonly string[]): ReturnType<World['connect']> {
  const open = new DisposableStack()
  const track = (socket: Duplex): Duplex =>
    open.disposed ? socket.destroy() : open.adopt(socket, () => socket.destroy())
  const openCluster: Ports['openCluster'] = (options) =>
    openGossipCluster({
      ...options,
      resolver: { resolve: async (address) => [{ address, family: 4 }] },
      async openTransport(_, handlers) {
        const transport = await network.opener(ip)({
          ...handlers,
          onConnection: (socket, from) => handlers.onConnection(track(socket), from),
        })
        open.defer(() => void transport[Symbol.asyncDispose]())
        return {
          ...transport,
          send: (packet, to) => (open.disposed ? undefined : transport.send(packet, to)),
          async connect(...target) {
            await pause(options.clock, connectTime)
            return track(await transport.connect(...target))
          },
        }
      },
    })
  const flags = [
    `--cluster.listen-address=${ip}:9094`,
    ...ips.map((peer) => `--cluster.peer=${peer}:9094`),
    // Idle peers would take most of the time with the defaults.
    '--cluster.gossip-interval=5s',
    '--cluster.probe-interval=10s',
  ]
  return { flags, ports: { openCluster }, cut: () => open.dispose() }
}
