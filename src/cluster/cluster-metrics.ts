// Alertmanager's metrics about the cluster (cluster/cluster.go, delegate.go and channel.go).

import type { EventOf } from '../model/events/event.ts'
import { memberPosition } from '../model/member-position.ts'
import { type Duration, second } from '../model/time/instant.ts'
import type { Metric, MetricGroup } from '../platform/telemetry/exposition.ts'
import { Counter, defaultBuckets, gauge, Histogram, zeroCounter } from '../platform/telemetry/instruments.ts'

/** The state of the cluster, which the gauges read at each scrape. */
export interface ClusterSource {
  /** The name of this instance. */
  readonly name: string
  readonly state: 'disabled' | 'settling' | 'ready'
  /** The instances, including this instance. */
  readonly members: readonly { readonly name: string }[]
  /** Undefined if the instances do not gossip. The metrics are 0 in that case. */
  readonly gossip?: { readonly failedPeers: number; readonly health: number; readonly queued: number } | undefined
  /** Undefined if the instances do not reach each other through an engine. */
  readonly engine?: { readonly problem: string | undefined } | undefined
  /** Why notifications may be sent more than once. Undefined if all is well. */
  readonly problem?: string | undefined
  /** The instances that have another configuration. */
  readonly differingInstances?: readonly string[]
  /** How far the other instances' clocks are ahead, in milliseconds. */
  readonly clockOffset: Duration
}

/** @param read undefined if clustering is disabled */
export function clusterMetrics(read: (() => ClusterSource) | undefined): readonly MetricGroup[] {
  const enabled = gauge({
    name: 'alertmanager_cluster_enabled',
    help: 'Indicates whether the clustering is enabled or not.',
    read: () => (read === undefined || read().state === 'disabled' ? 0 : 1),
  })
  if (read === undefined) return [{ metrics: [enabled] }]
  const counters = [
    memberCounters(),
    messageCounters(),
    turnCounters(),
    rowCounter(),
    tlsCounters(),
    engineMetrics(read),
  ]
  return [{ metrics: [enabled, ...clusterGauges(read)] }, ...counters, { metrics: oversizedMetrics() }]
}

function clusterGauges(read: () => ClusterSource): readonly Metric[] {
  return [
    gauge({
      name: 'alertmanager_cluster_members',
      help: 'Number indicating current number of members in cluster.',
      read: () => read().members.length,
    }),
    gauge({
      name: 'alertmanager_cluster_failed_peers',
      help: 'Number indicating the current number of failed peers in the cluster.',
      read: () => read().gossip?.failedPeers ?? 0,
    }),
    gauge({
      name: 'alertmanager_peer_position',
      help: "Position the Alertmanager instance believes it's in. The position determines a peer's behavior in the cluster.",
      read: () => {
        const { name, members } = read()
        return memberPosition(name, members)
      },
    }),
    gauge({
      name: 'alertmanager_cluster_peer_info',
      help: "A metric with a constant '1' value labeled by peer name.",
      read: () => [{ labels: { peer: read().name }, value: 1 }],
    }),
    gauge({
      name: 'alertmanager_cluster_health_score',
      help: "Health score of the cluster. Lower values are better and zero means 'totally healthy'.",
      read: () => read().gossip?.health ?? 0,
    }),
    gauge({
      name: 'alertmanager_cluster_messages_queued',
      help: 'Number of cluster messages which are queued.',
      read: () => read().gossip?.queued ?? 0,
    }),
    gauge({
      name: 'tocsin_cluster_degraded',
      help: 'Whether notifications may be sent more than once, because a replica or the engine cannot be reached, or a replica has another configuration.',
      read: () => (read().problem === undefined && !read().differingInstances?.length ? 0 : 1),
    }),
    gauge({
      name: 'tocsin_cluster_clock_offset_seconds',
      help: 'How far the clocks of the other replicas are ahead of the clock of this machine.',
      read: () => read().clockOffset / second,
    }),
  ]
}

/** Without an engine, these metrics have no values. */
function engineMetrics(read: () => ClusterSource): MetricGroup {
  const answers = new Histogram({
    name: 'tocsin_engine_command_duration_seconds',
    help: 'How long the engine of the cluster took to answer commands.',
    labels: ['result'],
    buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 2],
  })
  const up = gauge({
    name: 'tocsin_engine_up',
    help: 'Whether the engine of the cluster can be used.',
    read: () => {
      const { engine } = read()
      return engine === undefined ? [] : [{ value: engine.problem === undefined ? 1 : 0 }]
    },
  })
  return {
    metrics: [up, answers],
    counts: {
      'cluster engine answered': ({ took, isError }) => answers.observe(took / 1000, isError ? 'error' : 'ok'),
    },
  }
}

function memberCounters(): MetricGroup {
  const count = (name: string, help: string): Counter => new Counter({ name: `alertmanager_cluster_${name}`, help })
  const joined = count('peers_joined_total', 'A counter of the number of peers that have joined.')
  const left = count('peers_left_total', 'A counter of the number of peers that have left.')
  const updated = count('peers_update_total', 'A counter of the number of peers that have updated metadata.')
  const conflicts = count(
    'peer_name_conflicts_total',
    'Total number of times memberlist has noticed conflicting peer names',
  )
  const reconnected = count('reconnections_total', 'A counter of the number of cluster peer reconnections.')
  const notReconnected = count(
    'reconnections_failed_total',
    'A counter of the number of failed cluster peer reconnection attempts.',
  )
  const refreshed = count('refresh_join_total', 'A counter of the number of cluster peer joined via refresh.')
  const notRefreshed = count(
    'refresh_join_failed_total',
    'A counter of the number of failed cluster peer joined attempts via refresh.',
  )
  const alive = new Counter({
    name: 'alertmanager_cluster_alive_messages_total',
    help: 'Total number of received alive messages.',
    labels: ['peer'],
  })
  const pings = new Histogram({
    name: 'alertmanager_cluster_pings_seconds',
    help: 'Histogram of latencies for ping messages.',
    labels: ['peer'],
    buckets: [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5],
  })
  const byChange = { joined, left, updated, conflict: conflicts }
  const byAttempt = { reconnect: [notReconnected, reconnected], refresh: [notRefreshed, refreshed] } as const
  return {
    metrics: [joined, left, updated, conflicts, reconnected, notReconnected, refreshed, notRefreshed, alive, pings],
    counts: {
      'cluster changed': ({ change }) => byChange[change].add(1),
      'cluster join attempted': ({ because, isJoined }) => byAttempt[because][isJoined ? 1 : 0].add(1),
      'cluster peer alive': ({ peer }) => alive.add(1, peer),
      'cluster peer answered': ({ peer, took }) => pings.observe(took / 1000, peer),
    },
  }
}

function messageCounters(): MetricGroup {
  const labels = ['msg_type']
  const initial = [['full_state'], ['update']]
  const count = (name: string, help: string): Counter =>
    new Counter({ name: `alertmanager_cluster_messages_${name}`, help, labels, initial })
  const received = count('received_total', 'Total number of cluster messages received.')
  const receivedSize = count('received_size_total', 'Total size of cluster messages received.')
  const sent = count('sent_total', 'Total number of cluster messages sent.')
  const sentSize = count('sent_size_total', 'Total size of cluster messages sent.')
  const invalid = new Counter({
    name: 'tocsin_cluster_invalid_messages_total',
    help: 'Messages of other replicas that are invalid, or that belong to another cluster.',
  })
  const exchanged = ({ direction, kind, size }: EventOf<'gossip exchanged'>): void => {
    const [number, bytes] = direction === 'sent' ? [sent, sentSize] : [received, receivedSize]
    number.add(1, kind)
    bytes.add(size, kind)
  }
  return {
    metrics: [
      received,
      receivedSize,
      sent,
      sentSize,
      invalid,
      zeroCounter({
        name: 'alertmanager_cluster_messages_pruned_total',
        help: 'Total number of cluster messages pruned.',
      }),
    ],
    counts: { 'gossip exchanged': exchanged, 'gossip invalid': () => invalid.add(1) },
  }
}

function turnCounters(): MetricGroup {
  const turns = new Counter({
    name: 'tocsin_cluster_turns_total',
    help: 'Attempts to notify that this replica began (self), and notifications that another replica sent while this one waited (other).',
    labels: ['by'],
    initial: [['self'], ['other']],
  })
  const takeovers = new Counter({
    name: 'tocsin_cluster_takeovers_total',
    help: 'Attempts to notify that this replica began because another replica failed or did not answer.',
  })
  const count = ({ by, isTakeover }: EventOf<'turn taken'>): void => {
    turns.add(1, by)
    if (isTakeover) takeovers.add(1)
  }
  return { metrics: [turns, takeovers], counts: { 'turn taken': count } }
}

/** Alertmanager's metrics about TLS between the instances. They stay at 0 without `--cluster.tls-config`. */
function tlsCounters(): MetricGroup {
  const count = (name: string, help: string, labels: readonly string[] = []): Counter =>
    new Counter({ name: `alertmanager_tls_transport_${name}`, help, labels })
  const counters = {
    'packet sent': count(
      'packet_bytes_sent_total',
      'The number of packet bytes sent to outgoing connections (excluding internal metadata).',
    ),
    'packet received': count(
      'packet_bytes_received_total',
      'The number of packet bytes received from incoming connections (excluding internal metadata).',
    ),
    'stream sent': count('stream_connections_sent_total', 'The number of stream connections sent.'),
    'stream received': count('stream_connections_received_total', 'The number of stream connections received.'),
  }
  const readErrors = count(
    'read_errors_total',
    'The number of errors encountered while reading from incoming connections.',
  )
  const writeErrors = count(
    'write_errors_total',
    'The number of errors encountered while writing to outgoing connections.',
    ['connection_type'],
  )
  const used = ({ for: purpose, count, isError }: EventOf<'cluster tls used'>): void => {
    const [type = '', direction] = purpose.split(' ')
    if (!isError) counters[purpose].add(count)
    else if (direction === 'received') readErrors.add(count)
    else writeErrors.add(count, type)
  }
  return {
    metrics: [...Object.values(counters), readErrors, writeErrors],
    counts: { 'cluster tls used': used },
  }
}

function rowCounter(): MetricGroup {
  const kinds = ['silences', 'notification_log', 'alerts']
  const rows = new Counter({
    name: 'tocsin_cluster_rows_total',
    help: 'Changed silences, log entries and alerts that this replica sent to other replicas, or took over from them.',
    labels: ['kind', 'direction'],
    initial: kinds.flatMap((kind) => [
      [kind, 'sent'],
      [kind, 'received'],
    ]),
  })
  const count = ({ kind, direction, count }: EventOf<'rows shared'>): void =>
    rows.add(count, kind.replace(' ', '_'), direction)
  return { metrics: [rows], counts: { 'rows shared': count } }
}

/** Alertmanager's short names for the state that its peers gossip: the notification log and the silences. */
const gossipedStates = ['nfl', 'sil']

/**
 * Alertmanager has separate metrics for messages that are too large for a packet. Tocsin counts them with all other
 * messages, so these metrics stay at 0.
 */
function oversizedMetrics(): readonly Metric[] {
  const count = (name: string, help: string): Metric =>
    zeroCounter({ name: `alertmanager_oversized_gossip_message_${name}`, help, label: 'key', values: gossipedStates })
  return [
    count('failure_total', 'Number of oversized gossip message sends that failed.'),
    count('sent_total', 'Number of oversized gossip message sent.'),
    count('dropped_total', 'Number of oversized gossip messages that were dropped due to a full message queue.'),
    new Histogram({
      name: 'alertmanager_oversize_gossip_message_duration_seconds',
      help: 'Duration of oversized gossip message requests.',
      labels: ['key'],
      initial: gossipedStates.map((state) => [state]),
      buckets: defaultBuckets,
    }),
  ]
}
