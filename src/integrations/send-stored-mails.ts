// Sends the mails that version 0.4.0 has stored for recipients that were refused for now. They are finished texts
// without their alerts, so they cannot become notifications again. Nothing adds to their table.

import { type Duration, minute, second } from '../model/time/instant.ts'
import { type Clock, type Timer, withDeadline } from '../platform/event-loop/clock.ts'
import type { Row, Storage } from '../platform/storage/storage.ts'
import type { Logger } from '../platform/telemetry/logger.ts'
import type { MailTransport, RefusedRecipient } from './mail.ts'

const maxPause: Duration = 2 * minute

interface StoredMail extends Row {
  /** Each recipient gets the mails of one conversation in their order. */
  readonly conversation: string
  readonly from: string
  readonly to: readonly string[]
  /** In Base64. The dots at the start of lines are doubled. */
  readonly data: string
  /** See `MailTransport.serverNamed`. */
  readonly server: string
}

interface Sources {
  readonly clock: Clock
  readonly logger: Logger
  readonly storage: Storage
  readonly mail: MailTransport
}

/**
 * Retries the stored mails until their time has run out. Cancel the result at shutdown, before the storage is closed.
 */
export function sendStoredMails(sources: Sources): Timer {
  const { clock, logger, storage } = sources
  const table = storage.table('deferred_mails', { survives: 'process crash', decode: (row) => row as StoredMail })
  // The time may have run out while no process was trying.
  const earliestEnd = clock.now() + maxPause
  let timer: Timer | undefined
  let isCancelled = false

  function schedule(mails: readonly StoredMail[], pause: Duration): void {
    if (mails.length > 0) timer = clock.at(clock.now() + pause, () => void retry(mails, pause))
  }

  async function retry(mails: readonly StoredMail[], pause: Duration): Promise<void> {
    const left: StoredMail[] = []
    for (const mail of mails) {
      const behind = left.flatMap(({ conversation, to }) => (conversation === mail.conversation ? to : []))
      const tried = mail.to.filter((recipient) => !behind.includes(recipient))
      const refusals = tried.length === 0 ? [] : await submit({ ...mail, to: tried }, sources)
      if (isCancelled) return
      const isLate = clock.now() >= Math.max(mail.expiresAt, earliestEnd)
      const to = mail.to.filter((address) => {
        const refusal = refusals.find(({ recipient }) => recipient === address)
        if (behind.includes(address) || (refusal && !refusal.isPermanent && !isLate)) return true
        if (refusal === undefined) logger.info('A deferred mail was delivered', { to: address })
        else logger.error('A deferred mail was given up', { to: address, err: refusal.error })
        return false
      })
      if (to.length > 0) left.push({ ...mail, to })
      // The storage reports a failure itself.
      await (to.length > 0 ? table.put([{ ...mail, to }]) : table.remove([mail.key])).catch(() => undefined)
    }
    if (!isCancelled) schedule(left, Math.min(2 * pause, maxPause))
  }

  schedule(table.all(), second)
  return {
    cancel() {
      isCancelled = true
      timer?.cancel()
    },
  }
}

/** Makes one attempt, and returns the recipients that do not have the mail. */
async function submit(stored: StoredMail, { clock, mail }: Sources): Promise<readonly RefusedRecipient[]> {
  const { from, to } = stored
  const refuseAll = (error: string, isPermanent = false) => to.map((recipient) => ({ recipient, isPermanent, error }))
  const server = mail.serverNamed?.(stored.server)
  if (server === undefined) return refuseAll(`the configuration no longer has the mail server ${stored.server}`)
  const data = [Buffer.from(atob(stored.data).replace(/^\.\./gm, '.'), 'latin1')]
  const result = await withDeadline(clock, minute, 'timed out', (signal) =>
    mail.send({ from, to, data }, server, signal),
  )
  return result.sent ? (result.refusedRecipients ?? []) : refuseAll(result.error, !result.retry)
}
