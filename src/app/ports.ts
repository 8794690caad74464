// The connections of the server to the outside world. Tests replace these connections, and no other part of the server.

import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { Cluster } from '../cluster/cluster.ts'
import type { GossipClusterOptions } from '../cluster/gossip/gossip-cluster.ts'
import { HostResolver } from '../dns/host-resolver.ts'
import { type Clock, utilizationMeter } from '../event-loop/clock.ts'
import { LoadDetector } from '../event-loop/workers/load-detector.ts'
import { WorkerPool } from '../event-loop/workers/worker-pool.ts'
import type { HistoryFile, HistoryStore } from '../history/history-entry.ts'
import { HistoryThread } from '../history/history-thread.ts'
import { HttpNetwork } from '../integrations/http-client/http-network.ts'
import { SystemAuthorities, usesSystemAuthorities } from '../integrations/http-client/system-authorities.ts'
import type { MailTransport } from '../integrations/mail.ts'
import type { Network } from '../integrations/network.ts'
import { restrictedTransports, type Transports } from '../integrations/receiver-test/restricted-transports.ts'
import { ThreadedNetwork } from '../integrations/sending/threaded-network.ts'
import { SmtpTransport } from '../integrations/smtp/smtp-transport.ts'
import { packageFile, workerFile } from '../package-files.ts'
import type { Expand } from '../schedules/recurrence/recurrence.ts'
import { openSqliteStorage, type SqliteStorageOptions } from '../storage/sqlite/sqlite-storage.ts'
import type { Storage } from '../storage/storage.ts'
import type { LogSink } from '../telemetry/log/logger.ts'
import type { TraceExporter } from '../tracing/span.ts'
import type { TracingConfig } from '../tracing/tracing-schema.ts'
import { readBuildInfo } from '../version.ts'
import { isLowMemoryLimit } from './memory-limit.ts'

export interface Ports {
  readonly clock: Clock
  readonly network: Network
  /**
   * Returns a network for notifications, which sends from a worker thread under high load. Undefined if the process has no core or no memory to
   * spare; `network` then sends them.
   */
  readonly openThreadedNetwork?: ((onFailure: (error: string) => void) => Network & AsyncDisposable) | undefined
  readonly mail: MailTransport
  /** Returns the clients for one test of a receiver. Absent if `network` and `mail` make no real connections. */
  readonly openRestrictedTransports?: (allowed: readonly string[]) => Transports
  readonly openStorage: (options: SqliteStorageOptions) => Promise<Storage>
  /** Opens the history, or creates it at the first write. */
  readonly openHistory: (file: HistoryFile) => HistoryStore
  readonly openCluster: (options: GossipClusterOptions) => Promise<Cluster>
  /** Opens the connection to the collector of traces. Without this function, nothing is traced. */
  readonly openTraceExporter?: (config: TracingConfig, onFailure: (error: string) => void) => Promise<TraceExporter>
  /** Returns a random number from 0 up to but not including 1, like Math.random. */
  readonly random: () => number
  readonly logSink: LogSink
  /**
   * The maximum number of threads that compose large messages. 0 means that the main thread composes all messages, which
   * keeps tests in virtual time deterministic.
   */
  readonly composerThreads: number
  /** Computes the occurrences of schedules in tests in virtual time. By default, worker threads do. */
  readonly expandRecurrence?: Expand
  /** How much memory the process may use, in bytes, as the limit of its container says. Undefined if there is no limit. */
  readonly memoryLimit?: number | undefined
  /** Whether to expose the process_* and nodejs_* metrics. They describe the whole process, not a single server. */
  readonly processMetrics: boolean
  /** The directory with the built web page. Undefined if there is no page. */
  readonly pageDirectory: string | undefined
}

/** Returns the connections that a real process uses. */
export function systemPorts({ clock, logSink }: { clock: Clock; logSink: LogSink }): Ports {
  const { lookup } = new HostResolver({ clock })
  const authorities = new SystemAuthorities(process.env)
  const { version, compatibleWith } = readBuildInfo()
  const network = new HttpNetwork({ clock, lookup, authorities, version })
  const memoryLimit = process.constrainedMemory() || undefined
  const openThreadedNetwork: Ports['openThreadedNetwork'] = (onFailure) =>
    new ThreadedNetwork({
      clock,
      version,
      local: network,
      pool: new WorkerPool({ clock, file: workerFile }),
      load: new LoadDetector({ clock, utilization: utilizationMeter() }),
      onFailure,
    })
  return {
    clock,
    network,
    openThreadedNetwork: availableParallelism() > 1 && !isLowMemoryLimit(memoryLimit) ? openThreadedNetwork : undefined,
    mail: new SmtpTransport({ clock, lookup, authorities }),
    openRestrictedTransports: (allowed) => restrictedTransports(allowed, { clock, lookup, authorities, version }),
    openStorage: openSqliteStorage,
    openHistory: (file) =>
      new HistoryThread({
        pool: new WorkerPool({ clock, file: workerFile }),
        file,
        clock,
        utilization: utilizationMeter(),
      }),
    openCluster: async (options) => (await import('../cluster/gossip/gossip-cluster.ts')).openGossipCluster(options),
    async openTraceExporter(config, onFailure) {
      if (usesSystemAuthorities(config.tlsConfig)) await authorities.install()
      const { openOtlpExporter } = await import('../tracing/otlp-exporter.ts')
      return openOtlpExporter(config, { clock, version: compatibleWith, onFailure })
    },
    random: Math.random,
    logSink,
    composerThreads: 2,
    memoryLimit,
    processMetrics: true,
    pageDirectory: fileURLToPath(packageFile('dist/ui')),
  }
}
