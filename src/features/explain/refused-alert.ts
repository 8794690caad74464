// Says whether an alert that Tocsin does not have may have been refused. Refused alerts leave no entries of their own,
// so the answer comes from the periods in which alerts of its kind were refused.

import { matchRoutes } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { alertNameLabel, LabelSet } from '../../model/labels/label-set.ts'
import { anyName, type RefusalPeriod, refusalGap, shortName } from '../../model/refusal-period.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { ExplainDeps, Subject } from './explain-deps.ts'
import { unlessUnavailable } from './explain-live.ts'

/** More periods than this are never open at once. */
const maxPeriods = 110

/** Returns a sentence if alerts like this one were being refused at the explained time. */
export async function refusalSentences(deps: ExplainDeps, { labels, at }: Subject): Promise<readonly string[]> {
  const now = deps.clock.now()
  const periods = at < now ? await recordedPeriods(deps, at) : (deps.capacity?.refusals.periods(now) ?? [])
  const routesOf = (some: LabelSet): string => `${matchRoutes(deps.config().route, some).map(({ index }) => index)}`
  const period = periods.find(
    ({ cause, name, example }) =>
      name === anyName ||
      (shortName(name) === shortName(labels.get(alertNameLabel)) &&
        (cause !== 'memory' || routesOf(example) === routesOf(labels))),
  )
  if (period === undefined) return []
  const alerts = period.name === anyName ? 'new alerts of many names' : `new alerts named ${shortName(period.name)}`
  const cause = period.cause === 'memory' ? 'its memory was full' : '--alerts.per-alertname-limit was reached'
  return [
    `Tocsin refused ${alerts} from ${isoTime(period.since)} until ${isoTime(period.until)}, because ${cause}. No one is notified of a refused alert.`,
  ]
}

async function recordedPeriods({ history, clock }: ExplainDeps, at: Instant): Promise<readonly RefusalPeriod[]> {
  const query = { kinds: ['alerts refused'], from: at - refusalGap, to: at, limit: maxPeriods } as const
  const page = await unlessUnavailable(history?.search(query), clock)
  return (page?.entries ?? []).map(({ at: since, until, alerts, details }) => ({
    cause: details?.reason === 'memory' ? 'memory' : 'per-alertname-limit',
    name: details?.alertname ?? anyName,
    example: LabelSet.fromRecord(alerts[0]?.labels ?? {}),
    since,
    until,
  }))
}
