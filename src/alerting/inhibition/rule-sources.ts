// The firing source alerts of one inhibition rule that have the same values in the rule's `equal` labels.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { inhibitsAllUntil } from '../../model/extension.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { InhibitRule } from './rule-schema.ts'

export class RuleSources {
  readonly rule: InhibitRule
  /** The rule's position in the configuration. */
  readonly order: number
  /** The sources that are no targets of the rule. */
  readonly #onlySources = new FiringAlerts()
  /** The sources that are also targets of the rule. Two such alerts do not inhibit each other. */
  readonly #alsoTargets = new FiringAlerts()

  constructor(rule: InhibitRule, order: number) {
    this.rule = rule
    this.order = order
  }

  get size(): number {
    return this.#onlySources.size + this.#alsoTargets.size
  }

  /** Adds a source alert, or replaces its previous version. Returns true if this changes a result of `sourceFor`. */
  set(source: Alert, now: Instant): boolean {
    return this.#alertsLike(source.labels).set(source, now)
  }

  /** Removes a source alert. Returns true if this changes a result of `sourceFor`. */
  delete(labels: LabelSet, now: Instant): boolean {
    return this.#alertsLike(labels).delete(labels.fingerprint, now)
  }

  dropResolved(now: Instant): void {
    this.#onlySources.dropResolved(now)
    this.#alsoTargets.dropResolved(now)
  }

  /**
   * Returns the time at which the next source alert resolves if its client does not resend it. Returns Infinity if no
   * source alert is firing.
   */
  nextEnd(now: Instant): Instant {
    return Math.min(this.#onlySources.nextEnd(now), this.#alsoTargets.nextEnd(now))
  }

  /**
   * Returns the firing source alert that inhibits an alert with these labels. If there are several, returns the one
   * that has been firing longest, but prefers sources that are not targets.
   * @param waitsUntil returns until when an alert is inhibited by a source that has long been unconfirmed
   */
  sourceFor(labels: LabelSet, at: Instant, waitsUntil: (target: LabelSet) => Instant): Fingerprint | undefined {
    const { sourceMatchers, targetMatchers } = this.rule
    if (!matchAll(targetMatchers, labels)) return undefined
    const firstOf = (alerts: FiringAlerts): Alert | undefined => {
      const first = alerts.first(at)
      return first?.extension === undefined || at < waitsUntil(labels) ? first : alerts.firstInhibitingAll(at)
    }
    const source =
      firstOf(this.#onlySources) ?? (matchAll(sourceMatchers, labels) ? undefined : firstOf(this.#alsoTargets))
    return source?.labels.fingerprint
  }

  #alertsLike(labels: LabelSet): FiringAlerts {
    return matchAll(this.rule.targetMatchers, labels) ? this.#alsoTargets : this.#onlySources
  }
}

/**
 * Alerts in the order in which they began to fire. There may be many, because every alert is a source of a rule that
 * has no source matchers. RuleSources only uses the first firing alert, which is found quickly and seldom changes.
 */
class FiringAlerts {
  readonly #alerts = new Map<Fingerprint, Alert>()
  /**
   * The latest result of `first`, until the alerts change. Without it, each search would pass all sources that have
   * expired.
   */
  #lastSearch: { readonly at: Instant; readonly found: Alert | undefined } | undefined

  #lastStrictSearch: { readonly at: Instant; readonly found: Alert | undefined } | undefined

  get size(): number {
    return this.#alerts.size
  }

  /** Returns the first alert that is firing at a time. It removes none, because the time may be in the future. */
  first(at: Instant): Alert | undefined {
    const last = this.#lastSearch
    if (last !== undefined && last.at <= at && !(last.found && isResolvedAt(last.found, at))) return last.found
    const found = this.#alerts.values().find((alert) => !isResolvedAt(alert, at))
    this.#lastSearch = { at, found }
    return found
  }

  /** Like `first`, without the alerts that have long been unconfirmed. */
  firstInhibitingAll(at: Instant): Alert | undefined {
    const inhibitsAll = (alert: Alert): boolean => !isResolvedAt(alert, at) && at < inhibitsAllUntil(alert)
    if (this.#lastStrictSearch?.at !== at)
      this.#lastStrictSearch = { at, found: this.#alerts.values().find(inhibitsAll) }
    return this.#lastStrictSearch.found
  }

  /** Adds an alert, or replaces its previous version. Returns true if this may change which alert inhibits. */
  set(alert: Alert, now: Instant): boolean {
    const { fingerprint } = alert.labels
    const known = this.#alerts.get(fingerprint)
    const isResent = known !== undefined && !isResolvedAt(known, now)
    if (!isResent) this.#alerts.delete(fingerprint)
    this.#alerts.set(fingerprint, alert)
    const first = this.#dropUntilFiring(now)
    return (first === alert && !isResent) || (first?.extension ?? known?.extension) !== undefined
  }

  /** Removes an alert. Returns true if this changes which alert is the first. */
  delete(fingerprint: Fingerprint, now: Instant): boolean {
    const first = this.#dropUntilFiring(now)
    this.#alerts.delete(fingerprint)
    return first?.labels.fingerprint === fingerprint || first?.extension !== undefined
  }

  dropResolved(now: Instant): void {
    this.#lastSearch = undefined
    for (const [fingerprint, alert] of this.#alerts) if (isResolvedAt(alert, now)) this.#alerts.delete(fingerprint)
  }

  nextEnd(now: Instant): Instant {
    let next = Number.POSITIVE_INFINITY
    for (const alert of this.#alerts.values()) {
      const end = inhibitsAllUntil(alert) > now ? Math.min(inhibitsAllUntil(alert), alert.endsAt.at) : alert.endsAt.at
      if (end > now && end < next) next = end
    }
    return next
  }

  /**
   * Removes the resolved alerts before the first one that is firing, and returns that one. Each change of the alerts
   * calls this.
   */
  #dropUntilFiring(now: Instant): Alert | undefined {
    this.#lastSearch = undefined
    this.#lastStrictSearch = undefined
    for (const alert of this.#alerts.values()) {
      if (!isResolvedAt(alert, now)) return alert
      this.#alerts.delete(alert.labels.fingerprint)
    }
    return undefined
  }
}
