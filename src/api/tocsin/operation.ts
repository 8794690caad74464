// GET /api/tocsin/v1/operation: the state of the configuration, the cluster and the storage. /api/v2/status does not
// include this state.

import { maxResendWait } from '../../model/longest-waits.ts'
import { type Duration, minute, second } from '../../model/time/instant.ts'
import type { ApiDeps, ClusterView } from '../api-deps.ts'
import type { Caller } from '../identity/caller.ts'
import type * as w from '../wire.ts'
import { isoTime } from './iso-time.ts'
import type { WireOperation } from './operation-schema.ts'

/** Fields that a feature adds to the response. */
export interface OperationSection {
  readonly fields: w.Fields
  read(caller: Caller | undefined): object
}

export function operationOf(deps: Pick<ApiDeps, 'clock' | 'cluster' | 'operation' | 'startedAt'>): WireOperation {
  const { directory, problem, loaded, refused, quarantined, quarantinedFiles, clockDifference } = deps.operation()
  const {
    parts = [],
    kubernetesProblem,
    areResourcesMissing,
    defaultExternalURL,
    missingClusterFlag,
    hasStartedEmpty,
  } = deps.operation()
  const now = deps.clock.now()
  const cluster = deps.cluster()
  const resentBy = deps.startedAt + maxResendWait
  const hasWrongClock = clockDifference !== undefined && clockDifference.at > now - 10 * minute
  return {
    now: isoTime(now),
    startedAt: isoTime(deps.startedAt),
    ...(hasStartedEmpty && now < resentBy && { awaitsAlertsUntil: isoTime(resentBy) }),
    ...(hasWrongClock && { clockDifference: Math.round(clockDifference.behind / second) }),
    ...(defaultExternalURL !== undefined && { defaultExternalURL }),
    ...(missingClusterFlag !== undefined && { missingClusterFlag }),
    config: {
      ...(loaded === undefined ? {} : { loaded: { ...loaded, at: isoTime(loaded.at) } }),
      ...(refused === undefined ? {} : { refused: { ...refused, at: isoTime(refused.at) } }),
      ...(parts.length > 0 && { parts }),
      ...(kubernetesProblem !== undefined && { kubernetesProblem }),
      ...(areResourcesMissing && { areResourcesMissing }),
    },
    ...(cluster && { cluster: wireCluster(cluster) }),
    storage: {
      directory,
      ...(problem === undefined ? {} : { problem }),
      quarantined: quarantined.map((data) => ({ ...data, at: isoTime(data.at) })),
      quarantinedFiles: quarantinedFiles.map((file) => ({ ...file, at: isoTime(file.at) })),
    },
  }
}

/** A smaller difference between clocks is not reported. */
const minClockOffset: Duration = 2 * second

function wireCluster({
  name,
  problem,
  stopped = [],
  engine,
  bypassesLogins,
  clockOffset,
  members,
}: ClusterView): NonNullable<WireOperation['cluster']> {
  return {
    ...(problem !== undefined && { problem }),
    ...(stopped.length > 0 && { stopped }),
    ...(engine && { engine: { ...(engine.problem !== undefined && { problem: engine.problem }) } }),
    ...(bypassesLogins === true && { bypassesLogins }),
    ...(Math.abs(clockOffset) >= minClockOffset && { clockOffset: Math.round(clockOffset / second) }),
    members: members.map((member) => ({
      name: member.name,
      address: member.address,
      ...(member.name === name && { isSelf: true as const }),
      since: isoTime(member.since),
      ...(member.version !== undefined && { version: member.version }),
      ...(member.clockOffset !== undefined && { clockOffset: Math.round(member.clockOffset / 100) / 10 }),
    })),
  }
}
