// Sums up alerts by their names, as in "HighErrorRate on 34 services", for the timeline and for handovers.

import { plural, t } from '#translate'
import { byImportance, isIdentifying } from './distinguishing-labels.ts'
import { isExporterLabel } from './label-ranks.ts'
import { alertNameLabel, type LabelSet } from './label-set.ts'

/** With more values than this, only their number is said. */
const maxValues = 3

/** The alerts with one name. */
export interface NameSummary {
  readonly alertname: string
  readonly count: number
  /** The label that says best where the alerts are. Absent if they have none that people know, such as `instance`. */
  readonly label?: string
  /** The number of different values of `label`. */
  readonly valueCount?: number
  /** These values, if there are at most three. */
  readonly values?: readonly string[]
}

/** Collects the alerts with one name, one by one. */
export class NameSummarizer {
  readonly #alertname: string
  /** The values of each label that may become `label`, the most specific label first. */
  readonly #values: ReadonlyMap<string, Set<string>>
  #count = 0

  /** @param example any of the alerts. It is not counted */
  constructor(example: LabelSet) {
    this.#alertname = example.get(alertNameLabel)
    const names = example.names.filter(
      (name) => name !== alertNameLabel && isIdentifying(name) && !isExporterLabel(name, example),
    )
    this.#values = new Map(byImportance(names).map((name) => [name, new Set()]))
  }

  add(labels: LabelSet): void {
    this.#count++
    for (const [name, values] of this.#values) if (labels.has(name)) values.add(labels.get(name))
  }

  get summary(): NameSummary {
    const all = [...this.#values]
    const differing = all.filter(([, values]) => values.size > 1)
    // That 34 services are affected says more than that 68 instances are, and `checkout` more than `10.0.0.7:80`.
    const [label, values] =
      differing.find(([name]) => name === 'service') ??
      differing[0] ??
      all.find(([, [value = '']]) => !/^[\d.:]*$/.test(value)) ??
      all[0] ??
      []
    const place = label !== undefined &&
      values !== undefined && {
        label,
        valueCount: values.size,
        ...(values.size <= maxValues && { values: [...values] }),
      }
    return { alertname: this.#alertname, count: this.#count, ...place }
  }
}

/** Returns a summary for each name, in the order in which the names first occur. */
export function summarizeNames(alerts: Iterable<LabelSet>): readonly NameSummary[] {
  const byName = new Map<string, NameSummarizer>()
  for (const labels of alerts) {
    const summarizer = byName.get(labels.get(alertNameLabel)) ?? new NameSummarizer(labels)
    byName.set(labels.get(alertNameLabel), summarizer)
    summarizer.add(labels)
  }
  return Array.from(byName.values(), ({ summary }) => summary)
}

/** Returns what follows the name: ` on pg-1`, ` on 34 services (68 alerts)`, ` (2 alerts)` or nothing. */
export function placeText({ count, label, valueCount = 1, values }: NameSummary): string {
  const alerts = count === valueCount ? '' : ` (${plural(count, { one: '# alert', other: '# alerts' })})`
  if (label === undefined) return alerts
  const place = values?.join(', ') ?? t`${valueCount} ${label}s`
  return t` on ${place}${alerts}`
}

/** Returns `HighErrorRate on 34 services`. */
export function nameText(summary: NameSummary): string {
  return (summary.alertname || t`An alert without a name`) + placeText(summary)
}
