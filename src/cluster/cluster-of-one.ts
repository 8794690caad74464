// The cluster of an instance that has no other instances.

import { soleTurns } from '../alerting/delivery/turns.ts'
import type { Cluster, ClusterMember } from './cluster.ts'

/** @param self undefined when the flags disable clustering */
export function clusterOfOne(self?: ClusterMember): Cluster {
  return {
    name: self?.name ?? '',
    state: self === undefined ? 'disabled' : 'ready',
    members: self === undefined ? [] : [self],
    clockOffset: 0,
    problem: undefined,
    isOpenToAll: false,
    turns: soleTurns,
    gossip: { failedPeers: 0, queued: 0, health: 0 },
    [Symbol.asyncDispose]: () => Promise.resolve(),
  }
}
