// Finds matchers that match chosen alerts, and none of the others that fire. The functions are pure.

import { isMinor } from '../../../../model/labels/distinguishing-labels.ts'
import { isExporterLabel } from '../../../../model/labels/naming-labels.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { matcherForValues } from '../../../../model/matchers/matcher-sets.ts'
import { type Labels, labelOf, namedValues } from '../../../filter/labels.ts'
import { divideAlerts, isListed, type ValueLists } from './divide-alerts.ts'

/** A longer list of values is left out if the silence is exact without it. The server limits the size of a silence. */
const maxValues = 200

/** Returns the matchers of as few silences as match all of `chosen` and none of `others`. */
export function exactMatchers(chosen: readonly Labels[], others: readonly Labels[]): readonly (readonly Matcher[])[] {
  return divideAlerts(chosen, others).map((lists) =>
    [...neededLists(lists, chosen, others)].map(([name, values]) => matcherForValues('=', name, values)),
  )
}

/**
 * Leaves out labels that none of the alerts has, very long lists, and labels such as `uid` or the exporter's `pod`,
 * unless they keep another alert out. A hidden `uid` would defeat someone who widens `pod` to a pattern.
 */
function neededLists(lists: ValueLists, chosen: readonly Labels[], others: readonly Labels[]): ValueLists {
  const [required] = [...lists].find(([, values]) => !values.has('')) ?? []
  const isIncidental = (name: string): boolean =>
    (isMinor(name) && name !== 'severity') || chosen.every((labels) => isExporterLabel(name, namedValues(labels)))
  const isUseful = (name: string, values: ReadonlySet<string>): boolean =>
    values.size <= maxValues && !(values.size === 1 && values.has('')) && !isIncidental(name)
  const needed = new Map([...lists].filter(([name, values]) => name === required || isUseful(name, values)))
  let extra = others.filter((labels) => isListed(labels, needed))
  for (const [name, values] of [...lists].sort(([, a], [, b]) => a.size - b.size)) {
    const left = extra.filter((labels) => values.has(labelOf(labels, name)))
    if (left.length < extra.length) needed.set(name, values)
    extra = left
  }
  return needed
}
