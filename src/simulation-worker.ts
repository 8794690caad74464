// The entry point of the worker threads that check and simulate uploaded configurations.

import { constants, setPriority } from 'node:os'
import { SystemClock } from './event-loop/clock.ts'
import { serveJobs } from './event-loop/serve-jobs.ts'
import { uploadJobs } from './simulation/upload-jobs.ts'

try {
  // Real notifications come first. Only on Linux does this concern the thread and not the whole process.
  if (process.platform === 'linux') setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
} catch {
  // The priority is lower already, or a sandbox forbids changing it.
}

serveJobs(uploadJobs(new SystemClock()))
