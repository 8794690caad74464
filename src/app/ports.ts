// The connections of the server to the outside world. Tests replace these connections, and no other part of the server.

import { availableParallelism, totalmem } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { Cluster } from '../cluster/cluster.ts'
import type { GossipClusterOptions } from '../cluster/gossip/gossip-cluster.ts'
import type { Services } from '../features/feature.ts'
import type { FeaturePorts } from '../features/feature-list.ts'
import type { MailTransport } from '../integrations/mail.ts'
import { SmtpTransport } from '../integrations/smtp/smtp-transport.ts'
import { onBugReport } from '../platform/bug-reports.ts'
import { type Clock, utilizationMeter } from '../platform/event-loop/clock.ts'
import { LoadDetector } from '../platform/event-loop/workers/load-detector.ts'
import { WorkerPool } from '../platform/event-loop/workers/worker-pool.ts'
import { freeMemory } from '../platform/free-memory.ts'
import { HostResolver } from '../platform/network/dns/host-resolver.ts'
import { HttpNetwork } from '../platform/network/http-client/http-network.ts'
import { RefreshTokens } from '../platform/network/http-client/oauth2/refresh-tokens.ts'
import { SystemAuthorities } from '../platform/network/http-client/system-authorities.ts'
import type { Network } from '../platform/network/network.ts'
import { ThreadedNetwork } from '../platform/network/sending/threaded-network.ts'
import { packageFile, workerFile } from '../platform/package-files.ts'
import type { DiskThread } from '../platform/storage/sqlite/disk-thread.ts'
import { openSqliteStorage, type SqliteStorageOptions } from '../platform/storage/sqlite/sqlite-storage.ts'
import type { Storage } from '../platform/storage/storage.ts'
import type { LogSink } from '../platform/telemetry/logger.ts'
import { readBuildInfo } from '../platform/version.ts'
import { capacityFor, isLowMemoryLimit } from './memory-limit.ts'
import { garbageCollector } from './v8-settings.ts'

export interface Ports extends FeaturePorts {
  readonly clock: Clock
  readonly network: Network
  /**
   * Returns a network for notifications, which sends from a worker thread under high load. Undefined if the process has
   * no core or no memory to spare; `network` then sends them.
   */
  readonly openThreadedNetwork?: ((onFailure: (error: string) => void) => Network & AsyncDisposable) | undefined
  readonly mail: MailTransport
  readonly connections?: Services['connections']
  readonly openStorage: (options: SqliteStorageOptions) => Promise<Storage>
  readonly openCluster: (options: GossipClusterOptions) => Promise<Cluster>
  /** Returns a random number from 0 up to but not including 1, like Math.random. */
  readonly random: () => number
  readonly logSink: LogSink
  readonly onBugReport: typeof onBugReport
  /**
   * The maximum number of threads that compose large messages. 0 means that the main thread composes all messages,
   * which keeps tests in virtual time deterministic.
   */
  readonly composerThreads: number
  /** How much memory the process may use, in bytes, as the limit of its container says. Undefined without a limit. */
  readonly memoryLimit?: number | undefined
  /** How many bytes the stores may take on. Unlimited by default. */
  readonly capacity?: number
  /** See the function `freeMemory`. Unlimited by default. */
  readonly freeMemory?: () => number
  /** Gives unused memory back to the system. It blocks. */
  readonly compactHeap?: () => void
  /** Whether to expose the process_* and nodejs_* metrics. They describe the whole process, not a single server. */
  readonly processMetrics: boolean
  /** The directory with the built web page. Undefined if there is no page. */
  readonly pageDirectory: string | undefined
}

/** Returns the connections that a real process uses. Without `disk`, the files are used in this thread. */
export function systemPorts({ clock, logSink, disk }: { clock: Clock; logSink: LogSink; disk?: DiskThread }): Ports {
  const { lookup } = new HostResolver({ clock })
  const authorities = new SystemAuthorities(process.env)
  const { version } = readBuildInfo()
  const connections = { lookup, authorities, refreshTokens: new RefreshTokens(clock) }
  const network = new HttpNetwork({ ...connections, clock, version })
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
    connections,
    openStorage: (options) =>
      openSqliteStorage({ ...options, connectDisk: disk && ((context) => disk.connect(context)) }),
    openCluster: async (options) => (await import('../cluster/gossip/gossip-cluster.ts')).openGossipCluster(options),
    random: Math.random,
    logSink,
    onBugReport,
    composerThreads: 2,
    memoryLimit,
    capacity: capacityFor({
      memory: Math.min(memoryLimit ?? Number.POSITIVE_INFINITY, totalmem()),
      heap: process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit,
    }),
    freeMemory,
    compactHeap: () => garbageCollector()({ flavor: 'last-resort' }),
    hasLittleMemory: isLowMemoryLimit(memoryLimit),
    processMetrics: true,
    pageDirectory: fileURLToPath(packageFile('dist/ui')),
  }
}
