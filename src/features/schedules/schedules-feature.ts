// Recurring silences: a schedule creates a silence for each of its occurrences. docs/architecture/features.md explains
// the parts.

import { timestampOf } from '../../model/time/timestamp.ts'
import { Counter, gauge } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { savedScheduleAdmission } from './api/schedule-admission.ts'
import { scheduleRoutes } from './api/schedule-routes.ts'
import { ComingSilences } from './coming-silences.ts'
import type { Expand } from './recurrence/recurrence.ts'
import { recurrenceWorker } from './recurrence/recurrence-worker.ts'
import { ScheduleRunner } from './schedule-runner.ts'
import { ScheduleStore } from './schedule-store.ts'

export interface SchedulePorts {
  /** Computes the occurrences of schedules in tests in virtual time. By default, worker threads do. */
  readonly expandRecurrence?: Expand
}

interface Needs
  extends Pick<
    Services,
    | 'clock'
    | 'bus'
    | 'logger'
    | 'scheduler'
    | 'records'
    | 'silences'
    | 'api'
    | 'webConfig'
    | 'membership'
    | 'coordinator'
  > {
  readonly ports: SchedulePorts
}

export function schedulesFeature({
  logger,
  api,
  webConfig,
  ports,
  membership,
  coordinator,
  ...needs
}: Needs): Contribution {
  const opened = new AsyncDisposableStack()
  const expander = (): Expand => ports.expandRecurrence ?? opened.use(recurrenceWorker(needs.clock)).expand
  const store = new ScheduleStore(needs)
  const admit = savedScheduleAdmission(api, webConfig)
  const runner = opened.use(
    new ScheduleRunner({ ...needs, store, admit, expand: expander(), settling: membership.turns.settling }),
  )
  const expand = expander()
  const coming = opened.use(new ComingSilences({ ...needs, store, runner, expand, slowMatches: api.slowMatches }))
  coordinator.expectedSilences.seriesFor = (labels) => coming.seriesFor(labels)
  const countFailing = (): number => store.list().filter((schedule) => runner.problemOf(schedule) !== undefined).length
  const states = gauge({
    name: 'tocsin_schedules',
    help: 'The number of schedules, by whether they are able to create their silences.',
    read: () => {
      const all = store.list()
      const failing = countFailing()
      const counts = all.length === 0 ? {} : { ok: all.length - failing, failing }
      return Object.entries(counts).map(([state, value]) => ({ labels: { state }, value }))
    },
  })
  const changes = new Counter({
    name: 'tocsin_schedule_changes_total',
    help: 'The total number of changes of schedules, including skipped and restored occurrences.',
    labels: ['change'],
  })
  return {
    routes: scheduleRoutes({ ...api, silences: needs.silences, schedules: { store, runner, expand } }),
    explanation: {
      prepare: (labels, at) => coming.prepare(labels, at),
      explain: (labels, at) => ({ sentences: coming.explain(labels, at) }),
    },
    metrics: [states, changes],
    counts: { 'schedule changed': ({ change }) => changes.add(1, change) },
    logLines: {
      'schedule changed': ({ change, schedule: { id, comment }, author, startsAt }) => {
        const fields = { schedule: id, comment, user: author }
        if (startsAt === undefined) logger.info(`Schedule ${change}`, fields)
        else logger.info(`Occurrence ${change}`, { ...fields, startsAt: timestampOf(startsAt).text })
      },
      'schedule failed': ({ schedule: { id, comment }, error }) =>
        logger.warn('A schedule cannot create its silences', { schedule: id, comment, err: error }),
    },
    problems: () => (countFailing() === 0 ? {} : { TocsinScheduleFailing: `${countFailing()} failing` }),
    start: () => void runner.run(),
    catchingUp: () => runner.catchingUp(),
    dispose: () => opened.disposeAsync(),
  }
}
