// Names a few alerts in one line, as in the history. The functions are pure.

import { type Labels, labelOf } from '../filter/labels.ts'
import { compareAlerts, type LineLabel } from './alert-comparison.ts'

export interface AlertSubject {
  /** The different names of the alerts. */
  readonly name: string
  /** What each alert is about. */
  readonly objects: readonly (readonly LineLabel[])[]
  /** The other labels that all of them have. */
  readonly tags: readonly LineLabel[]
}

/** Returns the parts of the line. */
export function subjectOfAlerts(
  alerts: readonly { readonly labels: Labels }[],
  annotations: Labels = {},
): AlertSubject {
  const described = alerts.map(({ labels }) => ({ labels, annotations }))
  const rows = described.map(compareAlerts(described, { isPartial: true }).rowOf)
  const name = [...new Set(alerts.map(({ labels }) => labelOf(labels, 'alertname')))].join(', ')
  const isShared = ({ name, value }: LineLabel): boolean =>
    alerts.every(({ labels }) => labelOf(labels, name) === value)
  return { name, objects: rows.map(({ object }) => object), tags: rows[0]?.tags.filter(isShared) ?? [] }
}

/** Joins labels to a text such as `db-1 · mountpoint=/var`. */
export function worded(labels: readonly LineLabel[]): string {
  return labels
    .map(({ name, operator = '=', short, note, isNameOptional }) =>
      [(isNameOptional ? '' : name + operator) + short, note].filter(Boolean).join(' '),
    )
    .join(' · ')
}
