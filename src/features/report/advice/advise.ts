// Chooses the change that answers a finding, unless it could do harm. Whether it helps is left to the replay.

import type { Route } from '../../../alerting/routing/route.ts'
import { quoteMeta } from '../../../formats/go/text/quote-meta.ts'
import { byImportance, isIdentifying } from '../../../model/labels/distinguishing-labels.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { nameAlerts } from '../../../model/message/subject.ts'
import { parseDuration } from '../../../model/time/duration.ts'
import { type Duration, day } from '../../../model/time/instant.ts'
import type { Diagnosis } from '../counts/symptoms.ts'
import type { Objection, WireFinding } from '../schema.ts'
import { thresholds } from '../thresholds.ts'
import { formatSetting, type RouteChange, type RouteSetting, routeEdits } from './change-routes.ts'
import { longerFor, longerKeepFiring, type RuleChange, removedRule } from './change-rule.ts'

export interface Advice {
  readonly finding: WireFinding
  /** Absent if the finding has an objection. */
  readonly change?: RouteChange | { readonly alertname: string; readonly rule: RuleChange }
}

interface Subject {
  readonly alertname: string
  /** Those that its alerts have reached. */
  readonly routes: readonly Route[]
  /** The text of the configuration's main file. */
  readonly text: string
}

const roundDurations = ['5s', '10s', '15s', '30s', '1m', '2m', '3m', '5m', '10m', '15m', '20m', '30m']

const repeatIntervals = [day, 4 * day]

/** A matcher with more values would be out of date tomorrow. */
const maxValues = 5

/** Returns undefined if the routes of the alert leave nothing to change. */
export function advise(diagnosis: Diagnosis, { alertname, routes, text }: Subject): Advice | undefined {
  const { kind } = diagnosis
  const found = { kind, ...named(diagnosis) }
  const without = (objection: Objection): Advice => ({ finding: { ...found, advice: '', objection, routes: [] } })
  const forRule = (rule: RuleChange, texts: Pick<WireFinding, 'advice' | 'rule'>): Advice => ({
    change: { alertname, rule },
    finding: { ...found, ...texts, routes: [] },
  })
  function forRoutes(
    more: readonly Matcher[],
    settingOf: (route: Route) => RouteSetting | undefined,
  ): Advice | undefined {
    const change = {
      matchers: [new Matcher('=', 'alertname', alertname), ...more],
      settings: new Map<Route, RouteSetting>(),
    }
    for (const route of routes) {
      const setting = settingOf(route)
      if (setting !== undefined) change.settings.set(route, setting)
    }
    const advice = [...new Set(change.settings.values().map(formatSetting))].join('; ')
    return advice === '' ? undefined : { change, finding: { ...found, advice, routes: routeEdits(change, text) } }
  }
  if (diagnosis.objection !== undefined) return without(diagnosis.objection)
  switch (kind) {
    case 'short-lived': {
      const by = roundAbove(diagnosis.usual)
      if (diagnosis.longest <= parseDuration(by)) return without('would never fire')
      if (diagnosis.shortestAcknowledged <= parseDuration(by)) return without('acknowledged')
      return forRule(longerFor(parseDuration(by)), { advice: `for: +${by}`, rule: `for: ${by}` })
    }
    case 'flapping': {
      const by = roundAbove(diagnosis.usual)
      return forRule(longerKeepFiring(parseDuration(by)), {
        advice: `keep_firing_for: ${by}`,
        rule: `keep_firing_for: ${by}`,
      })
    }
    case 'silenced':
      return forRule(removedRule, { advice: 'remove the rule' })
    case 'standing':
      if (routes.some(({ repeatInterval }) => repeatInterval < thresholds.intendedRepeat)) return without('intended')
      return forRoutes(matchersFor(diagnosis.alerts), (route) => {
        const repeatInterval = repeatIntervals.find((each) => each > route.repeatInterval)
        return repeatInterval === undefined ? undefined : { repeatInterval }
      })
    case 'scattered':
      return forRoutes([], ({ groupBy, groupByAll }) => {
        const common = groupBy.filter((name) => !diagnosis.varying.has(name))
        if (!groupByAll && common.length === groupBy.length) return undefined
        return { groupBy: [...new Set(['alertname', ...common])], groupByAll: false }
      })
    default:
      return kind satisfies never
  }
}

/** Names the worst alerts of a finding. An alert that has nothing but the name of its rule needs no mention. */
function named({ culprits = [] }: Diagnosis): Pick<WireFinding, 'culprits'> {
  const worst = culprits.slice(0, 3)
  const { nameOf } = nameAlerts(worst.map(withoutText), LabelSet.empty)
  const alerts = worst
    .map(({ labels, notifications }) => ({ name: nameOf(labels), labels: labels.toJSON(), notifications }))
    .filter(({ name, labels }) => name !== labels.alertname)
  return alerts.length === 0 ? {} : { culprits: { count: culprits.length, alerts } }
}

/** The report does not read annotations. */
function withoutText({ labels }: { readonly labels: LabelSet }): Record<'labels' | 'annotations', LabelSet> {
  return { labels, annotations: LabelSet.empty }
}

/** Narrows a route to these alerts of a rule, by what they are on and by their severity. */
function matchersFor(alerts: readonly LabelSet[]): readonly Matcher[] {
  const valuesOf = (name: string): readonly string[] => [...new Set(alerts.map((labels) => labels.get(name)))].sort()
  const names = byImportance(alerts[0]?.names ?? []).filter((name) => valuesOf(name).length <= maxValues)
  const host = names.find((name) => name !== 'alertname' && isIdentifying(name))
  return names
    .filter((name) => name === host || name === 'severity')
    .map((name) => {
      const [only = '', other] = valuesOf(name)
      return other === undefined
        ? new Matcher('=', name, only)
        : new Matcher('=~', name, valuesOf(name).map(quoteMeta).join('|'))
    })
}

/** Leaves a margin, because at the limit the moment of an evaluation decides. */
function roundAbove(duration: Duration): string {
  return roundDurations.find((text) => parseDuration(text) > 1.1 * duration) ?? '45m'
}
