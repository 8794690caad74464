// Limits how many alerts may share an alertname (--alerts.per-alertname-limit).

import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Instant } from '../../model/time/instant.ts'

/**
 * Counts the alerts with each alertname. At the limit, a new alert can take the place of a resolved one. Follows
 * Alertmanager's limit/bucket.go (Upsert).
 */
export class AlertnameLimit {
  readonly #capacity: number
  /** The time at which each counted alert ends, by alertname and fingerprint. */
  readonly #ends = new Map<string, Map<Fingerprint, Instant>>()

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** Returns true if the alert is within the limit. In that case, the alert is counted from now on. */
  admit(alert: { alertname: string; fingerprint: Fingerprint; endsAt: Instant; now: Instant }): boolean {
    const ends = this.#ends.getOrInsertComputed(alert.alertname, () => new Map())
    if (!ends.has(alert.fingerprint) && ends.size >= this.#capacity) {
      const resolved = firstResolved(ends, alert.now)
      if (resolved === undefined) return false
      ends.delete(resolved)
    }
    ends.set(alert.fingerprint, alert.endsAt)
    return true
  }

  /** Removes the alertnames whose alerts have all resolved. */
  dropStale(now: Instant): void {
    for (const [alertname, ends] of this.#ends) {
      if ([...ends.values()].every((end) => end < now)) this.#ends.delete(alertname)
    }
  }
}

/** Returns the alert that resolved first, or undefined if all alerts are firing. */
function firstResolved(ends: ReadonlyMap<Fingerprint, Instant>, now: Instant): Fingerprint | undefined {
  let first: Fingerprint | undefined
  let earliest = now
  for (const [fingerprint, end] of ends) {
    if (end < earliest) {
      first = fingerprint
      earliest = end
    }
  }
  return first
}
