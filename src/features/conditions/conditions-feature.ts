// Announces each way in which this server is broken (src/model/conditions.ts): on the Status tab, by a metric, and once
// in the log.

import { type ConditionName, conditions, type Problems } from '../../model/conditions.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import { gauge, readCounter } from '../../platform/telemetry/instruments.ts'
import type { Contribution, Services } from '../feature.ts'
import { failingReceivers } from './failing-receivers.ts'
import { findProblems, type ProblemSources } from './find-problems.ts'
import { RecentBugs } from './recent-bugs.ts'
import { WireProblems } from './schema.ts'
import { Shortage } from './shortage.ts'

/** After one of these events, a condition may have begun or ended. */
const causes = [
  'problems changed',
  'alerts refused',
  'config loaded',
  'config refused',
  'kubernetes state changed',
  'alert received ended',
  'notification delayed',
  'notification failed',
  'receiver tested',
  'dead letters changed',
  'fallback started',
  'fallback ended',
  'schedule changed',
  'schedule failed',
  'storage failed',
  'storage recovered',
  'storage stalled',
  'cluster changed',
  'cluster peer missing',
  'cluster engine changed',
  'cluster clocks compared',
] as const satisfies readonly TocsinEvent['type'][]

/** One review covers all events of this time. */
const reviewDelay: Duration = second

/** The log already has a warning or an error for each cause of these. */
const loggedElsewhere: readonly ConditionName[] = [
  'TocsinNotificationsFailing',
  'TocsinDeadLetters',
  'TocsinConfigurationRefused',
  'TocsinInternalErrors',
]

const names = Object.keys(conditions) as ConditionName[]

export function conditionsFeature(
  needs: ProblemSources & Pick<Services, 'bus' | 'logger' | 'alerts' | 'capacity'>,
): Contribution {
  const { clock, bus, logger, capacity } = needs
  const bugs = new RecentBugs(needs)
  const shortage = new Shortage(needs)
  const findAll = (): Problems => ({
    ...findProblems(needs),
    ...shortage.problems(),
    TocsinInternalErrors: bugs.latest,
  })
  const alertOf = (rule: ConditionName): { readonly alert?: string } => {
    const alert = rule === 'TocsinAlertFlood' || rule === 'TocsinNearCapacity' ? shortage.alert : undefined
    return alert ? { alert } : {}
  }
  let logged = new Set<ConditionName>()
  let timer: Timer | undefined
  let isRunning = false

  function current(): WireProblems['problems'] {
    const found = findAll()
    return names.flatMap((rule) => {
      const { severity, summary, advice } = conditions[rule]
      const detail = found[rule]
      return detail === undefined ? [] : { rule, severity, summary, advice, detail, ...alertOf(rule) }
    })
  }

  function review(): void {
    timer = undefined
    const problems = current()
    for (const { rule, severity, summary, advice, detail } of problems)
      if (!logged.has(rule)) {
        const level = loggedElsewhere.includes(rule) ? 'info' : severity === 'critical' ? 'error' : 'warn'
        logger.log(level, summary, { rule, detail, advice })
      }
    const now = new Set(problems.map(({ rule }) => rule))
    for (const rule of logged.difference(now))
      if (rule !== 'TocsinNearCapacity' || !now.has('TocsinAlertFlood')) logger.info('A problem has ended', { rule })
    logged = now
  }

  function reviewSoon(): void {
    if (isRunning) timer ??= clock.at(clock.now() + reviewDelay, review)
  }

  for (const type of causes) bus.on(type, reviewSoon)
  bus.on('notification sent', () => logged.has('TocsinNotificationsFailing') && reviewSoon())
  return {
    metrics: [
      gauge({
        name: 'tocsin_problem',
        help: 'Whether this replica has the problem for which the shipped rule of this name exists. If memory is short, the label alert has the name that takes the most.',
        read() {
          const found = findAll()
          return names.map((rule) =>
            found[rule] === undefined
              ? { labels: { rule }, value: 0 }
              : { labels: { ...alertOf(rule), rule }, value: 1 },
          )
        },
      }),
      failingReceivers(needs),
      gauge({
        name: 'tocsin_capacity_used_ratio',
        help: 'The share of the memory for alerts and silences that is taken. A flood is refused from about 0.87.',
        read: () => capacity.share,
      }),
      readCounter({
        name: 'tocsin_alerts_refused_total',
        help: 'Received alerts for which there was no memory, including resends and copies from other replicas.',
        read: () => capacity.refusals.count,
      }),
    ],
    operation: { fields: WireProblems.entries, read: () => ({ problems: current() }) },
    start() {
      isRunning = true
      if (current().length > 0) reviewSoon()
    },
    dispose() {
      isRunning = false
      timer?.cancel()
      bugs[Symbol.dispose]()
    },
  }
}
