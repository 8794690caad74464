// A member of a cluster in this process, in real time, with a real Redis server as its engine.

import { openClusterEngine } from '../../../src/app/cluster-engine.ts'
import type { Cluster } from '../../../src/cluster/cluster.ts'
import { openEngineCluster } from '../../../src/cluster/redis/engine-cluster.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { second } from '../../../src/model/time/instant.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { FairScheduler } from '../../../src/platform/event-loop/fair-scheduler.ts'
import { TextTable } from './text-table.ts'

export interface EngineMember extends AsyncDisposable {
  readonly cluster: Cluster
  readonly log: TextTable
  /** Resolves with the first problem of the engine, or with undefined when the engine can be used. */
  readonly connected: Promise<string | undefined>
  /** The problems of the engine so far, with undefined whenever the engine could be used again. */
  readonly problems: readonly (string | undefined)[]
}

/** @param configFile the path of a file for --cluster.engine-config */
export function openEngineMember(name: string, url: string, configFile = ''): EngineMember {
  const clock = new SystemClock()
  const bus = new EventBus((error) => {
    throw error
  })
  const problems: (string | undefined)[] = []
  bus.on('cluster engine changed', ({ problem }) => problems.push(problem))
  const connected = new Promise<string | undefined>((resolve) => {
    bus.on('cluster engine changed', ({ problem }) => resolve(problem))
  })
  const log = new TextTable('notification log')
  const cluster = openEngineCluster({
    ...openClusterEngine({ url, configFile, label: '' }),
    clock,
    bus,
    scheduler: new FairScheduler(clock),
    random: Math.random,
    tables: [log],
    version: '1.0.0',
    correctClock: () => undefined,
    name,
    address: name,
    processId: name,
    peerTimeout: 15 * second,
    peers: undefined,
  })
  return { cluster, log, connected, problems, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() }
}
