// Says which later alerts a silence covers, because the preview lists only those that fire now. The functions are pure.

import { t } from '@lingui/core/macro'
import { byImportance } from '../../../model/labels/distinguishing-labels.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { type Labels, labelOf, matchesAll } from '../../filter/labels.ts'
import { formatList } from '../../i18n/formats.ts'

const maxNamedLabels = 4

/**
 * Says in which labels a later alert may differ from the listed ones. Returns undefined if it may differ in none.
 * @param sets the matchers of each silence
 * @param listed the alerts that they match, now or in the history
 */
export function laterAlertsText(sets: readonly (readonly Matcher[])[], listed: readonly Labels[]): string | undefined {
  const open = sets.map((matchers) =>
    openLabels(
      matchers,
      listed.filter((labels) => matchesAll(matchers, labels)),
    ),
  )
  const unmatched = open.flatMap((each) => each.unmatched)
  const patterns = open.flatMap((each) => each.patterns)
  const combined = open.flatMap((each) => each.combined)
  if (unmatched.length > 0) {
    const names = listNames(unmatched, 'disjunction')
    return t`Also silences future alerts with a different ${names}.`
  }
  if (patterns.length > 0) {
    const names = listNames(patterns, 'disjunction')
    return t`Also silences future alerts with a different ${names}, as long as they satisfy all other matchers.`
  }
  if (combined.length === 0) return undefined
  return t`Also silences future alerts with other combinations of the listed values of ${listNames(combined, 'conjunction')}.`
}

interface OpenLabels {
  /** The labels of the alerts that have no matcher. */
  readonly unmatched: readonly string[]
  /** Those whose matchers do not list their values. */
  readonly patterns: readonly string[]
  /** Those with several values, if the alerts do not have all combinations of them. */
  readonly combined: readonly string[]
}

function openLabels(matchers: readonly Matcher[], alerts: readonly Labels[]): OpenLabels {
  const byName = Map.groupBy(matchers, ({ name }) => name)
  const names = alerts.length === 0 ? [alertNameLabel] : [...new Set(alerts.flatMap(Object.keys))]
  const lists = matchers.filter(({ onlyValues = [] }) => onlyValues.length > 1)
  const possible = lists.reduce((product, { onlyValues = [] }) => product * onlyValues.length, 1)
  const existing = new Set(alerts.map((labels) => JSON.stringify(lists.map(({ name }) => labelOf(labels, name)))))
  return {
    unmatched: names.filter((name) => !byName.has(name)),
    patterns: [...byName].filter(([, own]) => !own.some(({ onlyValues }) => onlyValues)).map(([name]) => name),
    combined: lists.length > 1 && possible > existing.size ? lists.map(({ name }) => name) : [],
  }
}

/** The severity is always named, because a silence of warnings that also hides a critical alert comes as a surprise. */
function listNames(names: readonly string[], type: 'conjunction' | 'disjunction'): string {
  const all = byImportance(new Set(names))
  const shown = all.filter((name, index) => index < maxNamedLabels || name === 'severity')
  return shown.length < all.length ? `${shown.join(', ')} ${t`and so on`}` : formatList(shown, type)
}
