// The alerts below one heading of the web page's list, and the order in which the page shows headings and alerts.

import { compareUtf8 } from '../../../formats/go/text/compare-utf8.ts'
import { compareAlerts } from '../../../model/alert.ts'
import { levelOf } from '../../../model/severity.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Classification } from '../../read-model/alert-classifier.ts'
import { isoTime } from '../iso-time.ts'
import type { Order, WindowRequest } from './window-request.ts'
import type { WireGroupWindow } from './window-schema.ts'

/** A group of a route, or the alerts that have the same values of labels which the user has chosen. */
export class Section {
  readonly alerts: Classification[] = []
  readonly #name: string
  readonly #severities = { critical: 0, warning: 0, info: 0, other: 0 }
  #acknowledged = 0
  #worst = Number.POSITIVE_INFINITY
  #newest: Instant = Number.NEGATIVE_INFINITY
  #oldest: Instant = Number.POSITIVE_INFINITY

  constructor(name: string) {
    this.#name = name
  }

  add(listed: Classification, isAcknowledged: boolean): void {
    const { startsAt, rank, urgency } = listed
    this.alerts.push(listed)
    this.#severities[levelOf(rank)]++
    if (isAcknowledged) this.#acknowledged++
    this.#worst = Math.min(this.#worst, urgency)
    this.#newest = Math.max(this.#newest, startsAt)
    this.#oldest = Math.min(this.#oldest, startsAt)
  }

  /** Describes the section to a client that receives only these of its alerts. */
  besides(sent: readonly Classification[]): WireGroupWindow {
    const acknowledged = this.#acknowledged
    return {
      more: this.alerts.length - sent.length,
      severities: this.#severities,
      ...(acknowledged > 0 && { acknowledged }),
      ...(!sent.some(({ startsAt }) => startsAt === this.#newest) && { newest: isoTime(this.#newest) }),
    }
  }

  /** Negative if the page shows this section before the other. */
  compare(other: Section, { order, isCriticalFirst }: Pick<WindowRequest, 'order' | 'isCriticalFirst'>): number {
    const isCritical = this.#severities.critical > 0
    const isOtherCritical = other.#severities.critical > 0
    if (isCriticalFirst && isCritical !== isOtherCritical) return isCritical ? -1 : 1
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
export function compareAlertsBy(order: Order): (a: Classification, b: Classification) => number {
  switch (order) {
    case 'severity':
      return (a, b) => a.urgency - b.urgency || b.startsAt - a.startsAt
    case 'newest':
      return (a, b) => b.startsAt - a.startsAt
    case 'oldest':
      return (a, b) => a.startsAt - b.startsAt
    case 'name':
      return (a, b) => compareAlerts(a.alert, b.alert)
    default:
      return order satisfies never
  }
}
