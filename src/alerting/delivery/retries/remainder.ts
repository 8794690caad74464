// What is left of a mail after its server has accepted it for ops@, and has deferred dba@ with a 450. The notification
// log lists the mail as sent, or ops@ would get it again. So the retry for dba@ neither reads nor writes the log.

import type { AttemptResult } from '../../../integrations/integration.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { MailProgress, Notification } from '../../../model/notification.ts'
import { findUpdate } from '../deduplication/notification-update.ts'
import { type Comparison, Outgoing, type OutgoingSources } from './outgoing.ts'
import type { Sender } from './sender.ts'

/** A notification that only some recipients of an integration still need. */
export interface DeferredMail {
  readonly integration: IntegrationRef
  /** Has the alerts that they need. */
  readonly notification: Notification
  readonly progress: MailProgress
}

export class Remainder extends Outgoing {
  override readonly progress: MailProgress
  /** `DeferredMails` retries after minutes. A loop's back-off of seconds is too short for greylisting. */
  override readonly mayRetry = false
  /** The result of the last attempt. */
  result: AttemptResult | undefined
  readonly #unsent: ReadonlySet<string>

  constructor({ integration, notification, progress }: DeferredMail, sources: OutgoingSources) {
    super(notification, integration, sources)
    this.progress = progress
    this.#unsent = new Set(notification.alerts.map(({ labels }) => labels.fingerprint))
    this.followAlerts()
  }

  /** Leaves out the alerts that have joined the group since. Its next flush sends them to all recipients. */
  override compare({ sendResolved }: Pick<Sender, 'sendResolved'>): Comparison {
    const { notification } = this
    const alerts = notification.alerts.filter(
      ({ labels }) => notification.path.kind !== 'group' || this.#unsent.has(labels.fingerprint),
    )
    const unsent = [...this.#unsent]
    const update = findUpdate({ ...notification, alerts }, { last: undefined, sendResolved, unsent })
    return { update, last: undefined, isAcknowledged: false, isOutdated: false, isPostponed: false }
  }

  override finishUnsent(): boolean {
    return true
  }

  override hold(): undefined {
    return undefined
  }

  override attempting(): void {}

  override attempted(result: AttemptResult): void {
    this.result = result
  }

  override async record(): Promise<void> {}
}
