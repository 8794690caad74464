// Finds the alerts that someone has probably meant, when the matchers select none.

import { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { nearestName } from '../../model/nearest-name.ts'
import { singleLine } from './commands/single-line.ts'

type Labels = Readonly<Record<string, string>>

const maxAlerts = 3

/** Returns lines to add to a message, each after a line break. Empty if no alert is similar. */
export function nearestAlerts(alerts: readonly { readonly labels: Labels }[], matchers: readonly Matcher[]): string {
  const byScore = Map.groupBy(alerts, ({ labels }) => matchers.reduce((sum, each) => sum + score(labels, each), 0))
  const best = byScore.get(Math.max(1, ...byScore.keys())) ?? []
  const names = [...new Set(best.map(({ labels }) => singleLine(String(LabelSet.fromRecord(labels)))))].sort()
  if (names.length === 0) return ''
  const more = names.length > maxAlerts ? [`and ${names.length - maxAlerts} more`] : []
  return ['\nThe nearest alerts are:', ...names.slice(0, maxAlerts), ...more].join('\n  ')
}

/** 2 for a match. 1 for a value that is misspelled, incomplete, or in another label. */
function score(labels: Labels, matcher: Matcher): number {
  const value = Object.hasOwn(labels, matcher.name) ? (labels[matcher.name] ?? '') : ''
  if (matcher.matches(value)) return 2
  if (matcher.type.startsWith('!') || matcher.value === '') return 0
  const typed = matcher.value.toLowerCase().replace(/\.?\*$/, '')
  const actual = value.toLowerCase()
  const isSimilar = actual.includes(typed) || nearestName(typed, [actual]) !== undefined
  return isSimilar || Object.values(labels).includes(matcher.value) ? 1 : 0
}
