// Opens peers of one cluster in virtual time, connected by a virtual network.

import type { Cluster, SharedTable } from '../../../src/cluster/cluster.ts'
import { type GossipOptions, openGossipCluster } from '../../../src/cluster/gossip/gossip-cluster.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { hour, minute, second } from '../../../src/model/time/instant.ts'
import { FairScheduler } from '../../../src/platform/event-loop/fair-scheduler.ts'
import type { Storage } from '../../../src/platform/storage/storage.ts'
import { ManualClock } from '../manual-clock.ts'
import { randomNumbers } from '../random.ts'
import { memoryStorage } from '../storage/memory-storage.ts'
import { VirtualNetwork } from './virtual-network.ts'

export class VirtualPeers {
  readonly clock = new ManualClock()
  readonly network = new VirtualNetwork(this.clock)
  readonly scheduler = new FairScheduler(this.clock)
  /** The IP addresses of each host name. */
  readonly hosts = new Map<string, readonly string[]>()
  readonly #random = randomNumbers(5)

  /** Opens the cluster for a peer that has a host name. All peers look for all host names. */
  open(
    name: string,
    {
      tables = [],
      bus = new EventBus(),
      storage = memoryStorage(),
    }: { readonly tables?: readonly SharedTable[]; readonly bus?: EventBus; readonly storage?: Storage },
    options: Partial<GossipOptions> = {},
  ): Promise<Cluster> {
    const { clock, network, hosts, scheduler } = this
    const [ip = ''] = hosts.get(name) ?? []
    return openGossipCluster({
      clock,
      bus,
      random: () => this.#random(1000) / 1000,
      scheduler,
      resolver: {
        resolve: async (host) => (hosts.get(host) ?? [host]).map((address) => ({ address, family: 4 as const })),
      },
      tables,
      storage,
      version: '1.2.3',
      correctClock: () => undefined,
      openTransport: (_, handlers) => network.opener(ip)(handlers),
      listenAddress: { host: ip, port: '9094' },
      advertiseAddress: undefined,
      allowPublicAddress: false,
      peerName: name,
      peers: [...hosts.keys()].map((host) => ({ host, port: '9094' })),
      label: '',
      peerTimeout: 15 * second,
      gossipInterval: 200,
      pushPullInterval: minute,
      tcpTimeout: 10 * second,
      probeTimeout: 500,
      probeInterval: second,
      settleTimeout: minute,
      reconnectInterval: 10 * second,
      reconnectTimeout: 6 * hour,
      resolveTimeout: 15 * second,
      ...options,
    })
  }
}
