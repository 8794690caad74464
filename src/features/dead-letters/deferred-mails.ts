// Watches the mails that a server has accepted for some recipients, and has refused for others for now: because of
// greylisting, a full mailbox or too many recipients. Each is retried for those others once a minute. If they do not
// have it after an hour, it becomes a dead letter.
//
// Only this instance knows of such a mail, so it is stored in a table, and not in the records that a cluster shares.

import { prepareWithGroup, scopeOf } from '../../alerting/delivery/recheck-notification.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { MailProgress } from '../../model/notification.ts'
import { type Duration, hour, minute, second } from '../../model/time/instant.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import type { Row, Table } from '../../platform/storage/storage.ts'
import type { Services } from '../feature.ts'
import {
  type DeadLetter,
  deadLetterId,
  type LetterSources,
  letterFormat,
  maxDeadLetters,
  newLetter,
  withOwedOf,
  withoutAlerts,
} from './dead-letter.ts'

/** Greylisting usually ends within a quarter of an hour. */
const maxDeferral: Duration = hour

/** Between two attempts. Providers limit logins and errors, and greylisting lasts for minutes. */
const checkInterval: Duration = minute

/** The server wants the other recipients in a further mail (RFC 5321, 4.5.3.1.10), and has accepted some. */
const isSplit = /too many recipients|multiple destination domains/i

export interface DeferredMailsOptions extends Pick<Services, 'clock' | 'bus' | 'storage'> {
  readonly deliveries: LetterSources
  /** Called with a mail that is given up. */
  readonly keep: (letter: DeadLetter) => void
}

/** Its key is the id of the letter. It is given up at `expiresAt`. */
interface WaitingMail extends Row {
  /** What would become a dead letter. All of its alerts are owed. */
  readonly letter: DeadLetter
  readonly progress: MailProgress
}

export class DeferredMails {
  readonly #options: DeferredMailsOptions
  readonly #table: Table<WaitingMail>
  /** Each mail, with what ends its current wait or delivery. */
  /** The mails of an earlier process, until `start`. */
  readonly #stored: WaitingMail[]
  readonly #waiting = new Map<string, { readonly mail: WaitingMail; timer: Timer }>()
  #isRunning = false

  constructor(options: DeferredMailsOptions) {
    this.#options = options
    this.#table = options.storage.table('deferred_recipients', {
      survives: 'process crash',
      encode: (mail) => ({ ...mail, letter: letterFormat.encode(mail.letter) }),
      decode: decodeWaitingMail,
      reconcile: () => [...this.#stored, ...Array.from(this.#waiting.values(), ({ mail }) => mail)],
    })
    this.#stored = [...this.#table.each()]
    options.bus.listen({
      'notification sent': (event) => this.#sent(event),
      'remainder sent': (event) => this.#sent(event),
    })
  }

  /** Goes on with the mails of an earlier process. Call this when the first configuration is in force. */
  start(): void {
    this.#isRunning = true
    for (const mail of this.#stored.splice(0)) this.#wait(mail, second)
  }

  /** The stored mails wait for the next start. */
  stop(): void {
    this.#isRunning = false
    for (const { timer } of this.#waiting.values()) timer.cancel()
  }

  /** A later mail of the group replaces the waiting one, apart from the alerts that it does not name. */
  #sent({ notification, integration, alerts, deferral }: EventOf<'notification sent' | 'remainder sent'>): void {
    if (deferral === undefined && this.#waiting.size === 0) return
    const key = deadLetterId(notification.groupKey, integration)
    const known = this.#waiting.get(key)?.mail
    const rest = known && notification.path.kind === 'group' ? withoutAlerts(known.letter, alerts) : undefined
    const now = this.#options.clock.now()
    if (deferral !== undefined) {
      const { progress, error } = deferral
      const letter = withOwedOf(rest, newLetter({ ...notification, alerts }, { integration, error, owed: alerts, now }))
      const mail = { key, letter, progress, updatedAt: now, expiresAt: known?.expiresAt ?? now + maxDeferral }
      if (known !== undefined || this.#waiting.size < maxDeadLetters)
        this.#store(mail, isSplit.test(error) ? second : checkInterval)
      else this.#giveUp(mail, `too many mails wait for their recipients: ${error}`)
    } else if (known && rest) this.#store({ ...known, letter: rest })
    else if (known) this.#remove(key)
  }

  /** The storage reports a failure itself, and the mail is then still retried from memory. */
  #store(mail: WaitingMail, pause = checkInterval): void {
    this.#table.put([mail]).catch(() => undefined)
    this.#wait(mail, pause)
  }

  #remove(key: string): void {
    this.#waiting.get(key)?.timer.cancel()
    if (this.#waiting.delete(key)) this.#table.remove([key]).catch(() => undefined)
  }

  #wait(mail: WaitingMail, pause: Duration): void {
    if (!this.#isRunning) return
    const { clock } = this.#options
    this.#waiting.get(mail.key)?.timer.cancel()
    this.#waiting.set(mail.key, { mail, timer: clock.at(clock.now() + pause, () => void this.#deliver(mail)) })
  }

  async #deliver(mail: WaitingMail): Promise<void> {
    const { clock, deliveries } = this.#options
    const { key, letter, progress, expiresAt } = mail
    const { notification } = letter
    const delivery = deliveries.loops.deliverRemainder({ ...letter, progress })
    this.#waiting.set(key, { mail, timer: delivery })
    const result = await delivery.result
    await prepareWithGroup(notification, deliveries.currentState)
    if (!this.#isRunning || this.#waiting.get(key)?.mail !== mail) return
    const error = result?.sent === false ? result.error : letter.error
    const rechecked = deliveries.currentState.recheck(notification.alerts, () => scopeOf(notification))
    if (result?.sent === false && !result.retry) this.#giveUp(mail, error)
    else if (clock.now() >= expiresAt) this.#giveUp(mail, `some recipients have not got it within an hour: ${error}`)
    else if (rechecked.every(({ alert }) => isResolvedAt(alert, clock.now())))
      this.#giveUp(mail, `its alerts ended before all recipients had got it: ${error}`)
    else this.#wait(mail, checkInterval)
  }

  #giveUp({ key, letter }: WaitingMail, error: string): void {
    const { bus, clock, keep } = this.#options
    const { integration, notification } = letter
    this.#remove(key)
    keep({ ...letter, error, refusedAt: clock.now() })
    bus.emit({
      type: 'notification failed',
      integration,
      groupKey: notification.groupKey,
      alerts: notification.alerts,
      reason: 'other',
      error: `a deferred mail was given up: ${error}`,
      lastError: error,
      refused: { notification, reason: letter.reason },
      attempts: 1,
    })
  }
}

function decodeWaitingMail(value: unknown): WaitingMail | undefined {
  const row = value as WaitingMail // the storage has checked the fields of `Row`, and the others are checked here
  const letter = letterFormat.decode(row.letter)
  return letter && [row.progress?.done, row.progress?.deferred].every(Array.isArray) ? { ...row, letter } : undefined
}
