// Opens the cluster that the flags describe: with peers, with an engine, or with both.

import { hostname } from 'node:os'
import type { Cluster, ClusterContext, SharedTable } from '../cluster/cluster.ts'
import { clusterOfOne } from '../cluster/cluster-of-one.ts'
import { announceToAll } from '../cluster/redis/announce-to-all.ts'
import { HostResolver } from '../dns/host-resolver.ts'
import { joinHostPort } from '../go/host-port.ts'
import type { ClusterOptions, Options } from './options.ts'
import type { Ports } from './ports.ts'

/**
 * Starts to look for the other members, unless clustering is disabled. Members can read all alerts and create any silence without a login. A
 * server with logins therefore opens its cluster port only if a flag asks for a cluster, and warns if everyone can join.
 */
export async function joinCluster(
  options: Options,
  ports: Ports,
  { hasLogins, ...context }: ClusterContext & { readonly hasLogins: boolean },
): Promise<Cluster> {
  const { bus, clock } = context
  if (hasLogins && options.cluster?.isRequested === false) {
    const address = joinHostPort(options.cluster.listenAddress)
    bus.emit({ type: 'cluster port closed', address })
    // The instance counts as a member, so that rules about the metrics of the cluster still find one.
    return { ...clusterOfOne({ name: options.cluster.peerName, address, since: clock.now() }), state: 'disabled' }
  }
  const cluster = await openRequestedCluster(options, ports, context)
  if (hasLogins && cluster.isOpenToAll) bus.emit({ type: 'cluster port unprotected' })
  return cluster
}

async function openRequestedCluster(
  { cluster, engine, web }: Options,
  { openCluster }: Ports,
  context: ClusterContext,
): Promise<Cluster> {
  const joinPeers = async (flags: ClusterOptions, tables: readonly SharedTable[]): Promise<Cluster> => {
    const { tlsConfigFile } = flags
    const tls = tlsConfigFile === '' ? undefined : (await import('./cluster-tls.ts')).openClusterTls(tlsConfigFile)
    return openCluster({ ...flags, ...context, tables, tls, resolver: new HostResolver(context) })
  }
  if (engine === undefined) return cluster === undefined ? clusterOfOne() : joinPeers(cluster, context.tables)

  const { openClusterEngine } = await import('./cluster-engine.ts')
  const { openEngineCluster } = await import('../cluster/redis/engine-cluster.ts')
  const settings = openClusterEngine(engine)
  const tables = context.tables.map(announceToAll)
  // An instance with an engine joins a gossip cluster only if --cluster.peer names other members.
  const peers = cluster !== undefined && cluster.peers.length > 0 ? await joinPeers(cluster, tables) : undefined
  const [listener] = web.listenAddresses
  const port = listener?.kind === 'tcp' ? listener.port : 0
  return openEngineCluster({ ...context, ...engine, ...settings, tables, peers, address: `${hostname()}:${port}` })
}
