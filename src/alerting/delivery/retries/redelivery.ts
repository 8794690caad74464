// A single attempt to send a dead letter again. The attempt is neither held nor retried, because a person waits for the
// result. Here, "resend" does not mean that a client posts an alert again.

import type { AttemptResult } from '../../../integrations/integration.ts'
import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Notification } from '../../../model/notification.ts'
import { Outgoing, type OutgoingSources } from './outgoing.ts'

/** An earlier notification, and where to send it. */
export interface Redelivery {
  readonly integration: IntegrationRef
  readonly notification: Notification
  /** Returns the fingerprints of the alerts that the message must name. Another instance may send some meanwhile. */
  readonly unsent: () => readonly string[]
  /** Called just before the attempt. Not called if no attempt is made. */
  readonly onAttempt: () => void
}

export class DeadLetterAttempt extends Outgoing {
  override readonly mayRetry = false
  /** Undefined until the attempt has been made. */
  result: AttemptResult | undefined
  readonly #redelivery: Redelivery
  readonly #onSent: () => void

  /** @param onSent called as soon as the integration has accepted the resend */
  constructor(redelivery: Redelivery, sources: OutgoingSources, onSent: () => void) {
    super(redelivery.notification, redelivery.integration, sources)
    this.#redelivery = redelivery
    this.#onSent = onSent
    this.followAlerts()
  }

  /** A resend that has nothing to send changes nothing, and is not reported. */
  override finishUnsent(): boolean {
    return true
  }

  override hold(): undefined {
    return undefined
  }

  override attempting(alerts: readonly Alert[]): void {
    super.attempting(alerts)
    this.#redelivery.onAttempt()
  }

  override attempted(result: AttemptResult): void {
    super.attempted(result)
    this.result = result
    if (result.sent) this.#onSent()
  }

  protected override unsent(): readonly string[] {
    return this.#redelivery.unsent()
  }
}
