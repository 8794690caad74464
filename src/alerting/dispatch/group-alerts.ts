// The alerts of one group, and which of them no flush has included yet.

import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'

export class GroupAlerts implements Iterable<Alert> {
  readonly #alerts = new Map<Fingerprint, Alert>()
  /**
   * The alerts that no flush has included yet. Undefined before the first flush, when this is true of all alerts.
   * Creating the set only at the first flush saves memory in an alert storm, which opens many groups.
   */
  #unprocessed: Set<Fingerprint> | undefined
  #version = 0

  /** @param hasFlushed whether an earlier process has flushed the group */
  constructor(hasFlushed: boolean) {
    if (hasFlushed) this.#unprocessed = new Set()
  }

  get size(): number {
    return this.#alerts.size
  }

  /** Grows whenever an alert is added or removed. */
  get version(): number {
    return this.#version
  }

  /** Iterates over the alerts in no particular order. */
  [Symbol.iterator](): IterableIterator<Alert> {
    return this.#alerts.values()
  }

  get(fingerprint: Fingerprint): Alert | undefined {
    return this.#alerts.get(fingerprint)
  }

  /** Adds an alert, or replaces its previous version. */
  set(alert: Alert): void {
    const { fingerprint } = alert.labels
    const sizeBefore = this.#alerts.size
    this.#alerts.set(fingerprint, alert)
    if (this.#alerts.size === sizeBefore) return
    this.#unprocessed?.add(fingerprint)
    this.#version++
  }

  delete(fingerprint: Fingerprint): void {
    if (!this.#alerts.delete(fingerprint)) return
    this.#unprocessed?.delete(fingerprint)
    this.#version++
  }

  /** True until a flush has included the alert. */
  isUnprocessed(fingerprint: Fingerprint): boolean {
    return this.#unprocessed?.has(fingerprint) ?? true
  }

  /** Marks an alert as processed, because an earlier process has included it in a flush. */
  markProcessed(fingerprint: Fingerprint): void {
    this.#unprocessed?.delete(fingerprint)
  }

  markAllProcessed(): void {
    if (this.#unprocessed === undefined) this.#unprocessed = new Set()
    else this.#unprocessed.clear()
  }
}
