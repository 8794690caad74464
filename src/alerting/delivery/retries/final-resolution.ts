// A resolution from `IncidentCloser`. It has a delivery loop of its own, so a page can meet it under the same key: the
// next alert opens a new group, or a rota's member comes on call again.

import type { AttemptResult } from '../../../integrations/integration.ts'
import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { slowAfter } from '../../../model/longest-waits.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { withTimeout } from '../../../platform/event-loop/clock.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import { maxCorrections } from '../../notification-log/received-entries.ts'
import { Outgoing, type OutgoingSources } from './outgoing.ts'

/** A notification with only resolved alerts, for an integration that has them as firing. */
export interface Closing {
  readonly integration: IntegrationRef
  readonly notification: Notification
  /** Present if its group has closed. The resolution stops when the group opens again. */
  readonly isReopened?: () => boolean
  /** Returns the open groups with its key. */
  readonly groups: () => readonly { readonly alerts: Iterable<Alert>; flushSoon(): void }[]
}

export class FinalResolution extends Outgoing {
  /** The latest attempt that has begun under the same key during this one. */
  overtakenBy: Promise<unknown> | undefined
  readonly #closing: Closing
  #startedAt: Instant = 0
  /** A log entry from after this time is newer than the attempt. */
  #newerAfter: Instant = Number.POSITIVE_INFINITY

  constructor(closing: Closing, sources: OutgoingSources) {
    super(closing.notification, closing.integration, sources)
    this.#closing = closing
  }

  /** Returns what the first page of a new group waits for: the attempt under way, until that counts as slow. */
  holdBack(): Promise<unknown> | undefined {
    const left = this.#closing.isReopened ? this.#startedAt + slowAfter - this.sources.clock.now() : 0
    return left > 0 && this.attempt ? withTimeout(left, this.attempt, this.sources.clock) : undefined
  }

  override refresh(): boolean {
    if (this.#closing.isReopened?.()) return false
    // The log deletes an expired entry again while its resolution waits in a queue.
    this.sources.notificationLog.expired?.restore(this.key)
    return this.#closing.isReopened !== undefined || super.refresh()
  }

  override attempting(alerts: readonly Alert[]): void {
    super.attempting(alerts)
    this.#startedAt = this.sources.clock.now()
    this.#newerAfter = Math.max(this.#startedAt, (this.sources.notificationLog.get(this.key)?.at ?? 0) + maxCorrections)
  }

  override attempted(result: AttemptResult): void {
    super.attempted(result)
    if (result.sent || (result.mayHaveArrived && result.reason === 'serverError')) void this.#repeatNewerPage()
  }

  /** Never replaces a newer entry. In a cluster, it also ends the turn, which a page under way still needs. */
  override async record(...result: Parameters<Outgoing['record']>): Promise<void> {
    if (this.overtakenBy) await this.overtakenBy
    if (this.#newer === undefined) await super.record(...result)
  }

  /** The service has answered after a newer page was sent, and so may have closed that page's incident. */
  async #repeatNewerPage(): Promise<void> {
    await this.overtakenBy
    const page = this.#newer
    for (const group of page?.has('firing') ? this.#closing.groups() : []) {
      const paged = [...group.alerts].flatMap(({ labels }) =>
        page?.statusOf(labels) === 'firing' ? labels.fingerprint : [],
      )
      this.sources.notificationLog.setMaybeResolved(this.key, new Set(paged), true)
      if (paged.length > 0) group.flushSoon()
    }
  }

  get #newer(): LastNotification | undefined {
    const last = this.sources.notificationLog.last(this.notification.groupKey, this.integration)
    return last && last.at > this.#newerAfter ? last : undefined
  }
}
