// The cluster of an instance that has no other members.

import type { Cluster, ClusterMember, Turns } from './cluster.ts'

/** The only member may always make the next attempt. `failures` returns 0, because the delivery loops also count their own failures. */
const turns: Turns = {
  take: () => undefined,
  begin: () => undefined,
  fail: () => undefined,
  end: () => undefined,
  failures: () => 0,
}

/** @param self undefined when the flags disable clustering */
export function clusterOfOne(self?: ClusterMember): Cluster {
  return {
    name: self?.name ?? '',
    state: self === undefined ? 'disabled' : 'ready',
    members: self === undefined ? [] : [self],
    clockOffset: 0,
    problem: undefined,
    isOpenToAll: false,
    turns,
    gossip: { failedPeers: 0, queued: 0, health: 0 },
    [Symbol.asyncDispose]: () => Promise.resolve(),
  }
}
