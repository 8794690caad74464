// Opens the cluster that the flags describe: with peers, with an engine, or with both.

import { hostname } from 'node:os'
import type { Cluster, ClusterContext, SharedTable } from '../cluster/cluster.ts'
import { type ClusterSource, clusterMetrics } from '../cluster/cluster-metrics.ts'
import { clusterOfOne } from '../cluster/cluster-of-one.ts'
import { expectsOtherInstances, type Membership } from '../cluster/membership.ts'
import { announceToAll } from '../cluster/redis/announce-to-all.ts'
import { AlertEnds } from '../cluster/tables/alert-ends.ts'
import { SharedAlerts } from '../cluster/tables/shared-alerts.ts'
import { sharedNotificationLog } from '../cluster/tables/shared-notification-log.ts'
import { sharedRecords } from '../cluster/tables/shared-records.ts'
import { sharedSilences } from '../cluster/tables/shared-silences.ts'
import type { Services } from '../features/feature.ts'
import { joinHostPort } from '../formats/go/host-port.ts'
import { HostResolver } from '../platform/network/dns/host-resolver.ts'
import type { MetricGroup } from '../platform/telemetry/exposition.ts'
import type { ClusterOptions, Options } from './options.ts'
import type { Ports } from './ports.ts'

type JoinContext = ClusterContext & Pick<Services, 'logger' | 'storage'>

/**
 * Starts to look for the other instances, unless clustering is disabled. Instances can read all alerts and create any
 * silence without a login. A server with logins therefore opens its cluster port only if a flag asks for a cluster, and
 * warns if everyone can join.
 */
export async function joinCluster(
  options: Options,
  ports: Ports,
  { hasLogins, ...context }: JoinContext & { readonly hasLogins: boolean },
): Promise<Cluster> {
  const { bus, clock } = context
  if (hasLogins && options.cluster?.isRequested === false) {
    const address = joinHostPort(options.cluster.listenAddress)
    bus.emit({ type: 'cluster port closed', address })
    // The instance counts as an instance, so that rules about the metrics of the cluster still find one.
    return { ...clusterOfOne({ name: options.cluster.peerName, address, since: clock.now() }), state: 'disabled' }
  }
  const cluster = await openRequestedCluster(options, ports, context)
  if (hasLogins && cluster.isOpenToAll) bus.emit({ type: 'cluster port unprotected' })
  return cluster
}

async function openRequestedCluster(
  { cluster, engine, web }: Options,
  { openCluster }: Ports,
  { logger, ...context }: JoinContext,
): Promise<Cluster> {
  const joinPeers = async (flags: ClusterOptions, tables: readonly SharedTable[]): Promise<Cluster> => {
    const { tlsConfigFile } = flags
    const warn = (warning: string): void =>
      logger.warn('A part of the TLS configuration of the cluster is ignored', { warning })
    const tls =
      tlsConfigFile === '' ? undefined : (await import('./cluster-tls.ts')).openClusterTls(tlsConfigFile, warn)
    return openCluster({ ...flags, ...context, tables, tls, resolver: new HostResolver(context) })
  }
  if (engine === undefined) return cluster === undefined ? clusterOfOne() : joinPeers(cluster, context.tables)

  const { openClusterEngine } = await import('./cluster-engine.ts')
  const { openEngineCluster } = await import('../cluster/redis/engine-cluster.ts')
  const settings = openClusterEngine(engine)
  const tables = context.tables.map(announceToAll)
  // An instance with an engine joins a gossip cluster only if --cluster.peer names other instances.
  const peers = cluster !== undefined && cluster.peers.length > 0 ? await joinPeers(cluster, tables) : undefined
  const [listener] = web.listenAddresses
  const port = listener?.kind === 'tcp' ? listener.port : 0
  return openEngineCluster({ ...context, ...engine, ...settings, tables, peers, address: `${hostname()}:${port}` })
}

/** Returns the tables through which the instances share the stores. */
export function sharedTables(
  { cluster, engine }: Options,
  parts: Pick<
    Services,
    'clock' | 'bus' | 'scheduler' | 'records' | 'silences' | 'notificationLog' | 'alerts' | 'coordinator'
  >,
): readonly SharedTable[] {
  const { bus, scheduler, records, alerts, coordinator } = parts
  // The others have forgotten what has replaced an entry that has expired here, which would cause the end of its alerts
  // to be sent again.
  bus.on('running cluster joined', () => void parts.notificationLog.gc())
  const hasOthers = expectsOtherInstances({ cluster, engine })
  const groupsWithKey = (key: string) => coordinator.groupsWithKey(key)
  return [
    sharedRecords(records, scheduler),
    sharedSilences({ ...parts, onProblem: (error) => bus.emit({ type: 'gossip invalid', error }) }),
    sharedNotificationLog({ ...parts, labelsOf: (fingerprint) => alerts.find(fingerprint)?.labels }),
    new SharedAlerts({ ...parts, ends: new AlertEnds({ ...parts, hasOthers, groupsWithKey }) }),
  ]
}

/** Returns the metrics of the cluster. Only one of them exists if the flags disable clustering. */
export function membershipMetrics({ cluster, engine }: Options, membership: Membership): readonly MetricGroup[] {
  const read = (): ClusterSource => {
    const { name, state, members, gossip, engine, problem, clockOffset } = membership.cluster
    return {
      name,
      state,
      members,
      gossip,
      engine,
      problem,
      clockOffset,
      differingInstances: membership.differingInstances,
    }
  }
  return clusterMetrics(cluster || engine ? read : undefined)
}
