// The rows of the report for the values of one label, such as `team`: one for each value, and one for each alert name
// with that value.

import { alertNameLabel, type LabelSet } from '../../../model/labels/label-set.ts'
import { digestName } from '../../../model/notice.ts'
import type { WireLabelRows } from '../schema.ts'
import { Counts, noisiestFirst } from './counts.ts'

interface ValueRows {
  readonly total: Counts
  readonly byName: Map<string, Counts>
}

export class LabelRows {
  readonly #label: string
  readonly #byValue = new Map<string, ValueRows>()

  constructor(label: string) {
    this.#label = label
  }

  /** Returns the rows in which an alert counts. */
  rowsOf(labels: LabelSet): readonly Counts[] {
    const value = labels.get(this.#label)
    const name = labels.get(alertNameLabel)
    // The summary of a digest for several teams is no alert without a team.
    if (value === '' && name === digestName) return []
    const rows = this.#byValue.getOrInsertComputed(value, () => ({ total: new Counts(), byName: new Map() }))
    return [rows.total, rows.byName.getOrInsertComputed(name, () => new Counts())]
  }

  /** @param limit the maximum length of each list */
  toWire(hasPrevious: boolean, limit: number): WireLabelRows {
    const wire = (counts: Counts) => ({ caused: counts.caused, ...counts.toWire(hasPrevious) })
    const values = Array.from(this.#byValue, ([value, { total }]) => ({ value, ...wire(total) }))
    const alerts = [...this.#byValue].flatMap(([value, { byName }]) =>
      Array.from(byName, ([alertname, counts]) => ({ alertname, value, ...wire(counts) })),
    )
    return {
      label: this.#label,
      valueCount: values.length,
      values: values.sort(noisiestFirst).slice(0, limit),
      alertCount: alerts.length,
      alerts: alerts.sort(noisiestFirst).slice(0, limit),
    }
  }
}
