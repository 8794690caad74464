// Stores the mails for recipients that a mail server has refused for now, and logs what becomes of them. Their notification has long been reported as sent in part.

import type { Storage } from '../platform/storage/storage.ts'
import type { Logger } from '../platform/telemetry/logger.ts'
import type { MailTransport } from './mail.ts'

/** Returns the function to call at shutdown, before the storage is closed. */
export function keepDeferredMails(mail: MailTransport, storage: Storage, logger: Logger): () => void {
  const stop = mail.keepDeferred?.(storage, ({ recipients, error }) => {
    const to = recipients.join(', ')
    if (error === undefined) logger.info('A deferred mail was delivered', { to })
    else logger.error('A deferred mail was given up', { to, err: error })
  })
  return () => stop?.()
}
