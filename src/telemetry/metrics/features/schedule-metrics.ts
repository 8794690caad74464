// The metrics about schedules and idle silences. They have no series until these features are used.

import type { EventBus } from '../../../events/event-bus.ts'
import type { MetricGroup } from '../exposition.ts'
import { Counter, gauge } from '../instruments.ts'

/** Returns the problem of each schedule, which is undefined if it has none. */
export type ScheduleSource = () => readonly (string | undefined)[]

/** Counts schedules, their changes, and the silences that Tocsin has expired by itself. */
export function scheduleMetrics(bus: EventBus, problems: ScheduleSource = () => []): MetricGroup {
  const schedules = gauge({
    name: 'tocsin_schedules',
    help: 'The number of schedules, by whether they are able to create their silences.',
    read: () => {
      const all = problems()
      const failing = all.filter((problem) => problem !== undefined).length
      const counts = all.length === 0 ? {} : { ok: all.length - failing, failing }
      return Object.entries(counts).map(([state, value]) => ({ labels: { state }, value }))
    },
  })
  const changes = new Counter({
    name: 'tocsin_schedule_changes_total',
    help: 'The total number of changes of schedules, including skipped and restored occurrences.',
    labels: ['change'],
  })
  const expired = new Counter({
    name: 'tocsin_silences_auto_expired_total',
    help: 'The total number of silences that this instance has expired before their end.',
    labels: ['reason'],
  })
  return {
    metrics: [schedules, changes, expired],
    unsubscribe: [
      bus.on('schedule changed', ({ change }) => changes.add(1, change)),
      bus.on('silence expired', ({ idleFor }) => {
        if (idleFor !== undefined) expired.add(1, 'idle')
      }),
    ],
  }
}
