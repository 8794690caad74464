// The error of a session with a mail server, for example because the server has refused a command.

import { ExplainedError } from '../../platform/network/connection-failure.ts'
import type { Refusal } from '../mail.ts'

interface SessionErrorOptions {
  readonly isBeforeMail?: boolean
  readonly mayHaveArrived?: boolean
  readonly isBusy?: boolean
  readonly isOfRecipients?: boolean
  readonly refused?: Refusal | undefined
}

export class SessionError extends ExplainedError {
  /**
   * True if the session failed before the text of the mail was sent. The mail can then be delivered in another
   * session.
   */
  readonly isBeforeMail: boolean
  /** True if the text of the mail was sent, and the server has not replied to it. */
  readonly mayHaveArrived: boolean
  /** True if the server takes no further mail at the same time. */
  readonly isBusy: boolean
  /** True if only the recipients were refused, and the session is ready for another mail. */
  readonly isOfRecipients: boolean
  readonly refused: Refusal | undefined

  constructor(message: string, options: SessionErrorOptions = {}) {
    super(message)
    this.name = 'SessionError'
    this.isBeforeMail = options.isBeforeMail ?? false
    this.mayHaveArrived = options.mayHaveArrived ?? false
    this.isBusy = options.isBusy ?? false
    this.isOfRecipients = options.isOfRecipients ?? false
    this.refused = options.refused
  }
}
