// Opens the data directory, and the stores that keep their rows in it.

import { AlertStore } from '../alerting/alerts/alert-store.ts'
import { Capacity } from '../alerting/capacity/capacity.ts'
import { unload } from '../alerting/capacity/load-what-fits.ts'
import { GroupTimers } from '../alerting/dispatch/group-timers.ts'
import { NotificationLog } from '../alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../alerting/silences/silence-store.ts'
import type { Services } from '../features/feature.ts'
import type { Duration } from '../model/time/instant.ts'
import { withTimeout } from '../platform/event-loop/clock.ts'
import { SlowMatches } from '../platform/event-loop/slow-matches.ts'
import { WorkerPool } from '../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../platform/package-files.ts'
import { RecordStore } from '../platform/records/record-store.ts'
import type { WorkerJobs } from '../worker.ts'
import type { Options } from './options.ts'
import type { Ports } from './ports.ts'

/** The longest time that the start waits for earlier log lines to be written. */
const maxLogDelay: Duration = 100

/** The stores and their threads are added to `opened`. Throws an Error if the data directory cannot be used. */
export async function openStores(
  options: Options,
  ports: Ports,
  { clock, bus, scheduler }: Pick<Services, 'clock' | 'bus' | 'scheduler'>,
  opened: AsyncDisposableStack,
) {
  // Opening a large data directory blocks the event loop. A log line announces this, but only appears in time if no
  // earlier lines are waiting.
  if (ports.logSink.drained !== undefined) await withTimeout(maxLogDelay, ports.logSink.drained(), clock)
  const storage = opened.use(
    await ports.openStorage({ directory: options.storagePath, sync: options.storageSync, bus, clock }),
  )
  const shared = { clock, bus, storage, retention: options.retention }
  // Clients can send regular expressions that take long to match. Separate worker threads match them, so that they do
  // not delay notifications.
  const alertMatching = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile }))
  const requestMatching = opened.use(new WorkerPool<WorkerJobs>({ clock, file: workerFile }))
  const slowMatches = new SlowMatches((input) => alertMatching.run('matchTexts', input))
  const capacity = new Capacity({ clock, bus, bytes: ports.capacity ?? Number.POSITIVE_INFINITY })
  const records = opened.use(new RecordStore({ ...shared, meter: capacity.records }))
  const silences = new SilenceStore({
    ...shared,
    records,
    limits: options.silences,
    meter: capacity.silences,
    mode: options.features.matcherMode,
    scheduler,
    slowMatches,
    validateLargeMatchers: (input) => requestMatching.run('validateLargeMatchers', input),
  })
  const notificationLog = opened.use(
    new NotificationLog({ ...shared, meter: capacity.log, member: options.engine?.name ?? options.cluster?.peerName }),
  )
  const alerts = opened.use(new AlertStore({ ...shared, ...options.alerts, meter: capacity.alerts }))
  const groupTimers = opened.use(new GroupTimers({ ...shared, meter: capacity.timers }))
  const stores = { capacity, storage, records, silences, notificationLog, alerts, groupTimers }
  // The rest of the start needs room too.
  if (capacity.hasStopped) unload({ ...stores, compactHeap: ports.compactHeap })
  return { ...stores, slowMatches, requestMatching }
}
