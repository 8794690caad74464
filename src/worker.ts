// The entry point of worker threads. Worker threads run jobs that would block the event loop of the main thread for long.

import { compare } from 'bcryptjs'
import { parseMatcherTexts } from './api/v2/parse-matcher-texts.ts'
import type { PasswordInput } from './api/web/password-queue.ts'
import { SystemClock } from './event-loop/clock.ts'
import { createMatchTexts } from './event-loop/match-texts.ts'
import { serveJobs } from './event-loop/serve-jobs.ts'
import { historyJobs } from './history/history-jobs.ts'
import type { createComposeJob } from './integrations/composing/compose-job.ts'
import type { ExpansionInput } from './schedules/recurrence/expand-recurrence.ts'
import { validateLargeMatchers } from './silences/silence-rules.ts'

type ComposeJob = ReturnType<typeof createComposeJob>

const jobs = {
  ...historyJobs(new SystemClock()),
  comparePassword: ({ password, hash }: PasswordInput) => compare(password, hash),
  composeMessage: composeJob(),
  expandRecurrence: async (input: ExpansionInput) =>
    (await import('./schedules/recurrence/expand-recurrence.ts')).expandRecurrence(input),
  matchTexts: createMatchTexts(),
  parseMatcherTexts,
  validateLargeMatchers,
}

export type WorkerJobs = typeof jobs

serveJobs(jobs)

/** The integrations are loaded when the thread composes its first message, because most worker threads never compose one. */
function composeJob(): ComposeJob {
  let loaded: Promise<ComposeJob> | undefined
  return async (...parameters) => {
    loaded ??= import('./integrations/composing/compose-job.ts').then((module) => module.createComposeJob())
    return (await loaded)(...parameters)
  }
}
