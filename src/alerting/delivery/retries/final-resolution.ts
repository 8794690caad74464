// The resolution that closes an incident after its group has closed. The next alert opens a new group, which has its
// own delivery loop under the same key. So the resolution stops for that group, and its page does not overtake it.

import type { AttemptResult } from '../../../integrations/integration.ts'
import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { slowAfter } from '../../../model/longest-waits.ts'
import type { Notification } from '../../../model/notification.ts'
import { withTimeout } from '../../../platform/event-loop/clock.ts'
import { Outgoing, type OutgoingSources } from './outgoing.ts'

/** A notification with only resolved alerts, for an integration that has them as firing. */
export interface Closing {
  readonly integration: IntegrationRef
  readonly notification: Notification
  /** Whether the group has opened again. */
  readonly isReopened: () => boolean
}

export class FinalResolution extends Outgoing {
  readonly #isReopened: () => boolean
  readonly #clock: OutgoingSources['clock']
  readonly #attempts: Map<string, Promise<unknown>>
  #endAttempt: (() => void) | undefined

  /**
   * @param attempts gets a promise under this notification's `key` while an attempt is under way. It is removed when
   * the attempt counts as slow, so that a service that hangs does not hold back the next page.
   */
  constructor(closing: Closing, sources: OutgoingSources, attempts: Map<string, Promise<unknown>>) {
    super(closing.notification, closing.integration, sources)
    this.#isReopened = closing.isReopened
    this.#clock = sources.clock
    this.#attempts = attempts
  }

  override refresh(): boolean {
    return !this.#isReopened()
  }

  override attempting(alerts: readonly Alert[]): void {
    super.attempting(alerts)
    const { promise, resolve } = Promise.withResolvers<void>()
    const ended: Promise<unknown> = withTimeout(slowAfter, promise, this.#clock).then(
      () => this.#attempts.get(this.key) === ended && this.#attempts.delete(this.key),
    )
    this.#attempts.set(this.key, ended)
    this.#endAttempt = resolve
  }

  override attempted(result: AttemptResult): void {
    super.attempted(result)
    this.#endAttempt?.()
  }
}
