// The entry point of the thread that reads and writes the databases of the data directory. `DiskThread` starts it.

import { workerData } from 'node:worker_threads'
import type { TocsinEvent } from './model/events/event.ts'
import { EventBus } from './model/events/event-bus.ts'
import { onBugReport, reportIfBug } from './platform/bug-reports.ts'
import { SystemClock } from './platform/event-loop/clock.ts'
import { callMethod } from './platform/storage/sqlite/disk.ts'
import { DiskFiles } from './platform/storage/sqlite/disk-files.ts'
import type { DiskCall, DiskMessage, DiskThreadData } from './platform/storage/sqlite/disk-protocol.ts'
import { StorageError } from './platform/storage/storage-error.ts'

const { port, posted }: DiskThreadData = workerData
const bus = new EventBus()
const files = new DiskFiles({ clock: new SystemClock(), bus })

function post(message: DiskMessage): void {
  port.postMessage({ ...message, problem: files.problem })
  Atomics.add(posted, 0, 1)
  Atomics.notify(posted, 0)
}

const passOn = (event: TocsinEvent): void => post({ event })
bus.listen({
  'storage opening': passOn,
  'storage exposed': passOn,
  'storage locked': passOn,
  'storage failed': passOn,
  'storage recovered': passOn,
  'storage quarantined': passOn,
})
onBugReport((report) => passOn({ type: 'bug reported', ...report }))

port.on('message', async ({ id, method, parameters }: DiskCall) => {
  try {
    post({ id, result: await callMethod(files, method, parameters) })
  } catch (error) {
    post({ id, error: reportIfBug(error, 'disk thread'), code: error instanceof StorageError ? error.code : undefined })
  }
})
