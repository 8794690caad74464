// Finds matchers that match chosen alerts, and no others. The functions are pure.

import { byImportance } from '../../../../model/labels/distinguishing-labels.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { matcherForValues } from '../../../../model/matchers/matcher-sets.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'
import { divideAlerts, isListed, listValues, type ValueLists } from './divide-alerts.ts'

/** More silences than this would be hard to check in the form, and to extend or expire later. */
const maxSilences = 20

/** A longer list of values is left out, unless it keeps a firing alert out. The server limits the size of a silence. */
const maxValues = 1000

/**
 * Returns the matchers of silences that match all of `chosen`, and none of the `others` that fire. Within the two
 * limits above, they also match no later alert that differs from each chosen one in a label's value.
 */
export function exactMatchers(chosen: readonly Labels[], others: readonly Labels[]): readonly (readonly Matcher[])[] {
  const bySameNames = Map.groupBy(chosen, (labels) => JSON.stringify(Object.keys(labels).sort()))
  const parts = [...bySameNames.values()].flatMap(mergeAlerts)
  const names = byImportance(new Set([...chosen, ...others].flatMap(Object.keys)))
  const silences =
    parts.length > maxSilences ? divideAlerts(chosen, others) : parts.map((part) => listValues(part, names))
  return silences.map((lists) =>
    [...neededLists(lists, others)].map(([name, values]) => matcherForValues('=', name, values)),
  )
}

/**
 * Returns the alerts of each silence. A silence matches every combination of its values, so two are merged only if they
 * differ in one label. One for `/var` on db-1 and `/home` on db-2 would also match `/home` on db-1.
 * @param alerts must have the same label names
 */
function mergeAlerts(alerts: readonly Labels[]): readonly (readonly Labels[])[] {
  const varying = [...listValues(alerts, Object.keys(alerts[0] ?? {}))]
    .filter(([, values]) => values.size > 1)
    .sort(([, one], [, other]) => other.size - one.size)
    .map(([name]) => name)
  let parts = alerts.map((labels) => [labels])
  for (const merged of varying) {
    const rest = varying.filter((name) => name !== merged)
    const keyOf = (part: readonly Labels[]): string =>
      JSON.stringify(Array.from(listValues(part, rest).values(), (values) => [...values].sort()))
    parts = Array.from(Map.groupBy(parts, keyOf).values(), (same) => same.flat())
  }
  return parts
}

/** Leaves out labels that none of the alerts has, and very long lists, unless they keep another alert out. */
function neededLists(lists: ValueLists, others: readonly Labels[]): ValueLists {
  const [required] = [...lists].find(([, values]) => !values.has('')) ?? []
  const isUseful = (values: ReadonlySet<string>): boolean =>
    values.size <= maxValues && !(values.size === 1 && values.has(''))
  const needed = new Map([...lists].filter(([name, values]) => name === required || isUseful(values)))
  let extra = others.filter((labels) => isListed(labels, needed))
  for (const [name, values] of [...lists].sort(([, a], [, b]) => a.size - b.size)) {
    const left = extra.filter((labels) => values.has(labelOf(labels, name)))
    if (left.length < extra.length) needed.set(name, values)
    extra = left
  }
  return needed
}
