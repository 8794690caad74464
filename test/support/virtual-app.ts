// The whole server in this process, in virtual time, and by default without a disk, a network or threads.

import { type App, createApp } from '../../src/app/create-app.ts'
import { parseOptions } from '../../src/app/options.ts'
import type { Ports } from '../../src/app/ports.ts'
import { expandRecurrence } from '../../src/features/schedules/recurrence/expand-recurrence.ts'
import { onBugReport } from '../../src/platform/bug-reports.ts'
import { openClusterOfOne } from './cluster/cluster-of-one.ts'
import { discardedHistory } from './storage/history.ts'
import { memoryStorage } from './storage/memory-storage.ts'

export function virtualApp(flags: readonly string[], ports: Partial<Ports> & Pick<Ports, 'clock'>): Promise<App> {
  const parsed = parseOptions(flags)
  if (!parsed.ok) throw new Error(parsed.message)
  return createApp(parsed.options, {
    network: { request: async () => ({ status: 200, headers: {}, body: '' }) },
    mail: { send: async () => ({ sent: true }) },
    openCluster: openClusterOfOne,
    openStorage: async () => memoryStorage(),
    openHistory: discardedHistory,
    expandRecurrence: async (input) => expandRecurrence(input),
    // Without jitter.
    random: () => 0.5,
    logSink: {
      // The bus catches what its listeners throw.
      write: (line) => void (line.includes('Assertion failed') && Promise.reject(new Error(line))),
    },
    onBugReport,
    composerThreads: 0,
    processMetrics: false,
    pageDirectory: undefined,
    ...ports,
  })
}
