// Logs what happens to schedules, and to idle silences.

import type { EventBus } from '../../events/event-bus.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Logger } from './logger.ts'

/** Returns the functions that stop the logging. */
export function logSchedules({
  bus,
  logger,
}: {
  readonly bus: EventBus
  readonly logger: Logger
}): readonly (() => void)[] {
  return [
    bus.on('schedule changed', ({ change, schedule: { id, comment }, author, startsAt }) => {
      const fields = { schedule: id, comment, ...(author !== undefined && { user: author }) }
      if (startsAt === undefined) logger.info(`Schedule ${change}`, fields)
      else logger.info(`Occurrence ${change}`, { ...fields, startsAt: timestampOf(startsAt).text })
    }),
    bus.on('schedule failed', ({ schedule: { id, comment }, error }) =>
      logger.warn('A schedule cannot create its silences', { schedule: id, comment, err: error }),
    ),
    bus.on('silence expired', ({ silence: { id }, idleFor }) => {
      if (idleFor !== undefined) logger.info('Idle silence expired', { id, idleFor: formatDuration(idleFor) })
    }),
  ]
}
