// Finds the columns of the list, and the width that each needs to show its values on one line. The functions are pure.

import { maxCellLength } from '../../../alerts/alert-comparison.ts'
import { labelOf } from '../../../filter/labels.ts'
import type { StableGroup } from '../view-model/stable-order.ts'

export interface Column {
  /** The name of a label. */
  readonly name: string
  /** In pixels. */
  readonly width: number
}

/** Returns the width of a text in the column of a label, in pixels. */
export type MeasureText = (text: string, name: string) => number

/** Measuring is slow, so only this many of a column's longest values are measured. */
const maxMeasured = 50

/** Returns the columns for the chosen labels. The alerts' names come first, unless every header has the name. */
export function columnWidths(
  groups: readonly StableGroup[],
  chosen: readonly string[],
  measure: MeasureText,
): readonly Column[] {
  if (chosen.length === 0) return []
  const names = [...(groups.some(lacksName) ? ['alertname'] : []), ...chosen.filter((name) => name !== 'alertname')]
  return [...new Set(names)].map((name) => {
    const widths = [name, ...longestValues(groups, name)].map((text) => measure(text.slice(0, maxCellLength), name))
    return { name, width: Math.ceil(Math.max(...widths)) }
  })
}

function longestValues(groups: readonly StableGroup[], name: string): readonly string[] {
  // Avoids sorting thousands of values at each change of the filter.
  const byLength: Set<string>[] = []
  for (const { entries } of groups) {
    for (const { entry } of entries) {
      const value = labelOf(entry.alert.labels, name)
      const length = Math.min(value.length, maxCellLength)
      byLength[length] ??= new Set()
      if (byLength[length].size < maxMeasured) byLength[length].add(value)
    }
  }
  return byLength.flatMap((values) => [...values]).slice(-maxMeasured)
}

/** Whether the header of a group leaves it to the lines to name the alerts. */
function lacksName({ group, entries }: StableGroup): boolean {
  if (Object.hasOwn(group.title, 'alertname')) return false
  const [first, ...others] = entries.map(({ entry }) => labelOf(entry.alert.labels, 'alertname'))
  return group.more > 0 || others.length === 0 || others.some((name) => name !== first)
}
