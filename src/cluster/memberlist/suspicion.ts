// How long a suspect member has to show that it is alive. The more members suspect it independently, the less time it
// gets. See "Local Health Aware Suspicion" in Lifeguard (Dadgar, Phillips and Currey, 2018).

import type { Duration, Instant } from '../../model/time/instant.ts'

/** The evidence against a suspect member. */
export interface Suspicion {
  readonly since: Instant
  /** The names of the members that suspect it. */
  readonly accusers: readonly string[]
  /** How many members took part when the suspicion began, including the suspect. */
  readonly clusterSize: number
}

/** This many accusers are conclusive. Like the factors below, it has the same value as in Alertmanager. */
const quorum = 3

/** The paper's α: the shortest grace period among up to ten members, in probe intervals. */
const alpha = 4

/** The paper's β: the grace period is this many times as long while there is only one accuser. */
const beta = 6

/** Whether more accusers would make no difference. In a cluster that is too small for a quorum, one is enough. */
export function isConclusive({ accusers, clusterSize }: Suspicion): boolean {
  return accusers.length >= quorum || clusterSize <= quorum
}

/**
 * When the suspect is declared dead. Among five members that probe once a second, its grace period is 24 s with one
 * accuser, 11.4 s with two, and 4 s with three.
 */
export function deadlineOf({ since, accusers, clusterSize }: Suspicion, probeInterval: Duration): Instant {
  const shortest = alpha * Math.max(1, Math.log10(clusterSize)) * probeInterval
  if (clusterSize <= quorum) return since + shortest
  const longest = beta * shortest
  const certainty = Math.log(accusers.length) / Math.log(quorum)
  return since + longest - (longest - shortest) * certainty
}
