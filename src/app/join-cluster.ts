// Opens the cluster that the flags describe: with peers, with an engine, or with both.

import { hostname } from 'node:os'
import type { Cluster, ClusterContext, SharedTable } from '../cluster/cluster.ts'
import { type ClusterSource, clusterMetrics } from '../cluster/cluster-metrics.ts'
import { clusterOfOne } from '../cluster/cluster-of-one.ts'
import { JoinedMarker } from '../cluster/gossip/joined-marker.ts'
import { expectsOtherInstances, type Membership } from '../cluster/membership.ts'
import { announceToAll } from '../cluster/redis/announce-to-all.ts'
import { AlertEnds } from '../cluster/tables/alert-ends.ts'
import { SharedAlerts } from '../cluster/tables/shared-alerts.ts'
import { sharedNotificationLog } from '../cluster/tables/shared-notification-log.ts'
import { sharedRecords } from '../cluster/tables/shared-records.ts'
import { sharedSilences } from '../cluster/tables/shared-silences.ts'
import type { Services } from '../features/feature.ts'
import { joinHostPort } from '../formats/go/host-port.ts'
import { type Duration, second } from '../model/time/instant.ts'
import { every } from '../platform/event-loop/clock.ts'
import { HostResolver } from '../platform/network/dns/host-resolver.ts'
import type { MetricGroup } from '../platform/telemetry/exposition.ts'
import type { ClusterOptions, Options } from './options.ts'
import type { Ports } from './ports.ts'
import type { WebAccess } from './web-access.ts'
import { webHost } from './web-host.ts'

type JoinContext = ClusterContext & Pick<Services, 'logger' | 'storage'>

interface JoinOptions extends JoinContext {
  readonly membership: Membership
  readonly web: WebAccess
  /** Whether this start has imported the files of an Alertmanager, whose replicas may still be running. */
  readonly hasImported: boolean
}

/** How often a server whose cluster port is open by default checks whether logins were added. */
const loginCheckInterval: Duration = second

/**
 * Starts to look for the other instances, unless clustering is disabled. Instances can read all alerts and create any
 * silence without a login. So unless a flag asks for a cluster, the cluster port uses the address of the web port, and
 * is closed if that port needs a login. The timer that watches for new logins is added to `opened`.
 */
export async function joinCluster(
  options: Options,
  ports: Ports,
  { membership, web, hasImported, ...context }: JoinOptions,
  opened: AsyncDisposableStack,
): Promise<void> {
  const { bus, clock, storage } = context
  const flags = options.cluster
  if (flags === undefined || flags.isRequested) {
    membership.join(await openRequestedCluster(options, ports, context))
    if (web.hasLogins() && membership.cluster.isOpenToAll) bus.emit({ type: 'cluster port unprotected' })
    return
  }

  const address = joinHostPort(flags.listenAddress)
  const warnIfReplicasExpected = (): void => {
    if (hasImported || new JoinedMarker(storage).wasSet)
      bus.emit({ type: 'cluster flag missing', flag: `--cluster.listen-address=${address}` })
  }
  const workAlone = (): void => {
    // The instance counts as an instance, so that rules about the metrics of the cluster still find one.
    membership.join({ ...clusterOfOne({ name: flags.peerName, address, since: clock.now() }), state: 'disabled' })
    bus.emit({ type: 'cluster port closed', address })
    warnIfReplicasExpected()
  }
  if (web.hasLogins()) return workAlone()

  const host = await webHost(options.web.listenAddresses)
  if (host !== undefined) warnIfReplicasExpected()
  const listenAddress = { ...flags.listenAddress, host: host ?? flags.listenAddress.host }
  const cluster = await openRequestedCluster({ ...options, cluster: { ...flags, listenAddress } }, ports, context)
  membership.join(cluster)
  if (web.file === undefined || !cluster.isOpenToAll) return

  const loginCheck = every(clock, loginCheckInterval, () => {
    // Flushes wait for a cluster that is settling, and would wait for ever if it were closed.
    if (!web.hasLogins() || cluster.turns.settling?.() !== undefined) return
    loginCheck.cancel()
    if (cluster.members.length > 1) {
      // Splitting a running cluster would duplicate every notification, so the port stays open until the next start.
      bus.emit({ type: 'cluster port unprotected' })
      return warnIfReplicasExpected()
    }
    workAlone()
    void cluster[Symbol.asyncDispose]()
  })
  opened.defer(() => loginCheck.cancel())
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
    'clock' | 'bus' | 'scheduler' | 'records' | 'silences' | 'notificationLog' | 'alerts' | 'coordinator' | 'capacity'
  >,
): readonly SharedTable[] {
  const { bus, scheduler, records, alerts, coordinator } = parts
  bus.on('running cluster joined', () => void parts.notificationLog.forgetExpired())
  const hasOthers = expectsOtherInstances({ cluster, engine })
  const groupsWithKey = (key: string) => coordinator.groupsWithKey(key)
  const hasRoom = (fingerprint: string) => parts.capacity.hasRoomForEnd(alerts.find(fingerprint))
  return [
    sharedRecords(records, scheduler),
    sharedSilences({ ...parts, onProblem: (error) => bus.emit({ type: 'gossip invalid', error }) }),
    sharedNotificationLog({ ...parts, labelsOf: (fingerprint) => alerts.find(fingerprint)?.labels }),
    new SharedAlerts({ ...parts, ends: new AlertEnds({ ...parts, hasOthers, hasRoom, groupsWithKey }) }),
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
