// The history: what has happened is recorded in a database of its own, and can be searched. It only listens, to events
// and to the notification log.

import { hash } from 'node:crypto'
import { hostname } from 'node:os'
import { resolve } from 'node:path'
import { filesOf } from '../../alerting/config/config-files.ts'
import { writeSnapshot } from '../../alerting/config/parts/part-snapshots.ts'
import { expectsOtherInstances, type MemberSources } from '../../cluster/membership.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { second } from '../../model/time/instant.ts'
import { utilizationMeter } from '../../platform/event-loop/clock.ts'
import { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../platform/package-files.ts'
import { gauge, readCounter } from '../../platform/telemetry/instruments.ts'
import { Throttle } from '../../platform/telemetry/throttle.ts'
import type { Contribution, Services } from '../feature.ts'
import { idBaseFor } from './entry-ids.ts'
import type { HistoryCopy, HistoryFile, HistoryStore } from './history-entry.ts'
import { HistoryRecorder } from './history-recorder.ts'
import { historyRoutes } from './history-routes.ts'
import { HistoryThread } from './history-thread.ts'
import { laterStepsOf } from './later-steps.ts'
import { recordReceivedNotifications } from './received-notifications.ts'
import { type HistoryInstance, type HistoryReader, searchableHistory } from './searchable-history.ts'
import { waitingForBackup } from './waiting-for-backup.ts'

export interface HistoryPorts {
  /** Opens the history, or creates it at the first write. By default, a worker thread has it. */
  readonly openHistory?: (file: HistoryFile) => HistoryStore
  /** Whether the process has a low memory limit. */
  readonly hasLittleMemory?: boolean
}

interface Needs
  extends Pick<Services, 'clock' | 'bus' | 'logger' | 'coordinator' | 'api' | 'alerts' | 'notificationLog'> {
  readonly options: MemberSources & { readonly history: (HistoryFile & { readonly hasPayloads: boolean }) | undefined }
  readonly ports: HistoryPorts
}

/** What other features can use. Both are undefined when the history is off. */
interface HistoryAccess {
  readonly reader: HistoryReader | undefined
  /** Like `HistoryStore.copy`, with the entries that still wait to be written. */
  readonly copy: ((signal: AbortSignal) => Promise<HistoryCopy | undefined>) | undefined
}

/** Records the history, and contributes its routes and metrics. */
export function historyFeature(needs: Needs): Contribution & HistoryAccess {
  const { clock, bus, coordinator, api, ports } = needs
  const { history: file } = needs.options
  if (file === undefined) return { reader: undefined, copy: undefined, routes: historyRoutes(undefined, api) }
  const shortages = new Throttle(clock)
  const opened = new AsyncDisposableStack()
  const store = opened.use(
    ports.openHistory?.(file) ??
      new HistoryThread({
        pool: new WorkerPool({ clock, file: workerFile, idleTime: 15 * second }),
        file,
        clock,
        // With little memory, a storm is indexed in small parts from its start, and not all at once when it takes the
        // most memory.
        utilization: ports.hasLittleMemory ? () => 0 : utilizationMeter(),
        onShortage: (limit) =>
          shortages.pass(() =>
            needs.logger.warn('Deleting old entries of the history, because the disk is nearly full', {
              file: file.path,
              limitBytes: Math.round(limit),
            }),
          ),
      }),
  )
  const configText = (): string => writeSnapshot(coordinator.config)
  const configFiles = () => filesOf(coordinator.config)
  const isClustered = expectsOtherInstances(needs.options)
  const { hasPayloads } = file
  const recorder = opened.use(
    new HistoryRecorder({
      clock,
      bus,
      store,
      configText,
      configFiles,
      hasPayloads,
      rotas: coordinator.rotas,
      laterStepsOf: (path) => laterStepsOf(path, coordinator),
    }),
  )
  const { queue } = recorder
  queue.add(clock.now(), 'server started', isClustered ? { details: { isClustered } } : {})
  opened.defer(() => void queue.add(clock.now(), 'server stopped', {}))
  let copies = 0
  const reader = {
    ...searchableHistory(store, queue, instanceOf(needs.options, file)),
    isBeingCopied: () => copies > 0,
  }
  const drops = needs.logger.throttled()
  return {
    reader,
    copy(signal) {
      copies++
      return queue
        .flush()
        .then(() => store.copy?.(signal))
        .finally(() => copies--)
    },
    routes: waitingForBackup(reader, historyRoutes(reader, api)),
    metrics: [
      readCounter({
        name: 'tocsin_history_events_total',
        help: 'Entries of the history since the start, by kind.',
        read: () => [...queue.added].map(([kind, value]) => ({ labels: { kind }, value })),
      }),
      readCounter({
        name: 'tocsin_history_dropped_total',
        help: 'Entries of the history that were dropped, because they could not be written fast enough.',
        read: () => queue.dropped,
      }),
      gauge({ name: 'tocsin_history_size_bytes', help: 'Size of the history on disk.', read: () => queue.size }),
    ],
    logLines: {
      'history entry dropped': () =>
        drops.warn('History entry dropped, because entries arrive faster than they can be written'),
    },
    start: () => {
      recorder.skipEnds(endedBeforeStart(needs))
      recordReceivedNotifications(queue, needs)
    },
    dispose: () => opened.disposeAsync(),
  }
}

/** The name of an instance is random by default, so the machine and the file identify the history. */
function instanceOf({ cluster, engine }: MemberSources, { path }: HistoryFile): HistoryInstance | undefined {
  if (cluster === undefined && engine === undefined) return undefined
  const name = hostname()
  return { name, idBase: idBaseFor(hash('sha256', `${name}\n${resolve(path)}`, 'buffer').readUInt32BE()) }
}

/** Returns the restored alerts that have ended, and whose end no group has to report any more. */
function endedBeforeStart({ alerts, coordinator, clock }: Needs): readonly Alert[] {
  const now = clock.now()
  const isInGroup = ({ labels }: Alert): boolean =>
    coordinator.current.dispatcher.groupsOf(labels).some((group) => group.has(labels.fingerprint))
  return [...alerts.all()].filter((alert) => isResolvedAt(alert, now) && !isInGroup(alert))
}
