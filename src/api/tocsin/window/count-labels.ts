// Counts the labels of many alerts, for the overview and the suggestions of a web page that does not have all alerts.

import type { Alert } from '../../../model/alert.ts'
import type { TimeBudget } from '../../../platform/event-loop/time-budget.ts'
import { smallest } from './smallest.ts'
import type { WireLabelCounts } from './window-schema.ts'

/** Further names are ignored, so alerts with thousands of labels cannot make the counts large. */
const maxNames = 200

const maxValues = 100

/** Returns the most frequent values of each label. */
export async function countLabels(
  alerts: Iterable<Pick<Alert, 'labels'>>,
  budget: TimeBudget,
): Promise<readonly WireLabelCounts[]> {
  const byName = new Map<string, { count: number; readonly values: Map<string, number> }>()
  for (const { labels } of alerts) {
    for (const [name, value] of labels) {
      if (byName.size < maxNames && !byName.has(name)) byName.set(name, { count: 0, values: new Map() })
      const label = byName.get(name)
      if (label === undefined) continue
      label.count++
      label.values.set(value, (label.values.get(value) ?? 0) + 1)
    }
    if (budget.countItem()) await budget.yield()
  }
  const counted: WireLabelCounts[] = []
  for (const [name, { count, values }] of byName) {
    const frequent = await smallest(values, { count: maxValues, compare: (a, b) => b[1] - a[1], budget })
    counted.push({ name, count, distinct: values.size, values: Object.fromEntries(frequent) })
  }
  return counted
}
