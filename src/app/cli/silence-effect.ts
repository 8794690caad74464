// Says what a new silence matches, and warns as the form of the web page does. A misspelled matcher is valid, and
// silences nothing.

import type { WireAlert } from '../../api/v2/schema.ts'
import type { WirePastAlerts, WirePastLabels } from '../../features/history/schema.ts'
import { correctMatcher, type KnownLabels } from '../../model/matchers/correct-matcher.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { contradictoryLabel } from '../../model/matchers/matcher-sets.ts'
import type { ApiClient } from './client/api-client.ts'
import { singleLine } from './commands/single-line.ts'
import { filterOf } from './request-explanations.ts'

/** Returns a line about the alerts that the matchers match, and one for each mistake that they probably have. */
export async function describeEffect(api: ApiClient, matchers: readonly Matcher[]): Promise<string> {
  return [await describeMatches(api, matchers), ...(await findSlips(api, matchers))].join('\n')
}

async function describeMatches(api: ApiClient, matchers: readonly Matcher[]): Promise<string> {
  const { length } = await api.get<readonly WireAlert[]>('api/v2/alerts', 'list', filterOf(matchers))
  if (length > 0) return `The silence matches ${length} of the currently firing alerts.`
  // The history may be off, and Alertmanager has none.
  const past = await api
    .get<WirePastAlerts>('api/tocsin/v1/history/alerts', { key: 'count' }, filterOf(matchers))
    .catch(() => undefined)
  const none = 'The silence matches no firing alerts.'
  if (past === undefined || past.count === 0) return none
  const sent = past.receivers.length === 0 ? '' : `, sent to ${singleLine(past.receivers.join(', '))}`
  return `${none} It matches ${past.isPartial ? 'at least ' : ''}${past.count} of the alerts in the history${sent}.`
}

async function findSlips(api: ApiClient, matchers: readonly Matcher[]): Promise<readonly string[]> {
  const label = contradictoryLabel(matchers)
  if (label !== undefined)
    return [`No alert can satisfy all matchers for ${label}. For several values, write ${label}=~'a|b'.`]
  const known = await knownLabels(api, matchers)
  return matchers.flatMap((matcher) => {
    const meant = correctMatcher(matcher, known)
    return meant === undefined ? [] : singleLine(`Check the spelling of ${matcher}. Did you mean ${meant}?`)
  })
}

async function knownLabels(api: ApiClient, matchers: readonly Matcher[]): Promise<KnownLabels> {
  const near = matchers.flatMap(({ value, onlyValues = [value] }) => onlyValues.map((each) => ['near', each] as const))
  try {
    const { labels } = await api.get<WirePastLabels>('api/tocsin/v1/history/labels', { key: 'labels' }, near)
    return new Map(Object.entries(labels).map(([name, values]) => [name, Object.keys(values)]))
  } catch {
    const alerts = await api.get<readonly WireAlert[]>('api/v2/alerts', 'list')
    const byName = Map.groupBy(
      alerts.flatMap(({ labels }) => Object.entries(labels)),
      ([name]) => name,
    )
    return new Map([...byName].map(([name, pairs]) => [name, [...new Set(pairs.map(([, value]) => value))]]))
  }
}
