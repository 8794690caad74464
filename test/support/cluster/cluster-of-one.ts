// The cluster of tests that need no other members. It opens no sockets.

import type { Cluster } from '../../../src/cluster/cluster.ts'
import { clusterOfOne } from '../../../src/cluster/cluster-of-one.ts'
import type { GossipOptions } from '../../../src/cluster/gossip/gossip-cluster.ts'
import { joinHostPort } from '../../../src/formats/go/host-port.ts'

/** A port of `createApp`. */
export async function openClusterOfOne({ peerName, listenAddress }: GossipOptions): Promise<Cluster> {
  return clusterOfOne({ name: peerName, address: joinHostPort(listenAddress), since: 0 })
}
