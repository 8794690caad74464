// The error of a session with a mail server, for example because the server has refused a command.

import type { Refusal } from '../mail.ts'

export class SessionError extends Error {
  /**
   * True if the session failed before the server accepted the sender of a mail. The mail can then be delivered in another
   * session.
   */
  readonly isBeforeMail: boolean
  readonly refused: Refusal | undefined

  constructor(message: string, options: { readonly isBeforeMail?: boolean; readonly refused?: Refusal } = {}) {
    super(message)
    this.name = 'SessionError'
    this.isBeforeMail = options.isBeforeMail ?? false
    this.refused = options.refused
  }
}
