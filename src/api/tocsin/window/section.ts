// The alerts below one heading of the web page's list, and the order in which the page shows headings and alerts.

import { compareUtf8 } from '../../../formats/go/text/compare-utf8.ts'
import { type Alert, compareAlerts } from '../../../model/alert.ts'
import { severityRank } from '../../../model/severity.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Classification } from '../../read-model/alert-classifier.ts'
import type { Order } from './window-request.ts'
import type { WireGroupWindow } from './window-schema.ts'

/** A group of a route, or the alerts that have the same values of labels which the user has chosen. */
export class Section {
  readonly alerts: Alert[] = []
  readonly #name: string
  readonly #severities = { critical: 0, warning: 0, info: 0, other: 0 }
  #worst = Number.POSITIVE_INFINITY
  #newest: Instant = Number.NEGATIVE_INFINITY
  #oldest: Instant = Number.POSITIVE_INFINITY

  constructor(name: string) {
    this.#name = name
  }

  add({ alert, startsAt, severity }: Pick<Classification, 'alert' | 'startsAt' | 'severity'>): void {
    this.alerts.push(alert)
    this.#severities[severity]++
    this.#worst = Math.min(this.#worst, severityRank(alert.labels))
    this.#newest = Math.max(this.#newest, startsAt)
    this.#oldest = Math.min(this.#oldest, startsAt)
  }

  /** Describes the section to a client that receives only these of its alerts. */
  besides(sent: readonly Alert[]): WireGroupWindow {
    return { more: this.alerts.length - sent.length, severities: this.#severities }
  }

  /** Negative if the page shows this section before the other. */
  compare(other: Section, order: Order): number {
    switch (order) {
      case 'severity':
        return this.#worst - other.#worst || other.#newest - this.#newest
      case 'newest':
        return other.#newest - this.#newest
      case 'oldest':
        return this.#oldest - other.#oldest
      case 'name':
        return compareUtf8(this.#name, other.#name)
      default:
        return order satisfies never
    }
  }
}

/** The order of the alerts within a group on the page. */
export function compareAlertsBy(order: Order): (a: Alert, b: Alert) => number {
  const startOf = (alert: Alert): Instant => alert.startsAt.at
  const rankOf = ({ labels }: Alert): number => severityRank(labels)
  switch (order) {
    case 'severity':
      return (a, b) => rankOf(a) - rankOf(b) || startOf(b) - startOf(a)
    case 'newest':
      return (a, b) => startOf(b) - startOf(a)
    case 'oldest':
      return (a, b) => startOf(a) - startOf(b)
    case 'name':
      return compareAlerts
    default:
      return order satisfies never
  }
}
