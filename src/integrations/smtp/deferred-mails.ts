// Retries a mail for the recipients that the server has refused for now, while it has accepted others: because of greylisting, a full
// mailbox or too many recipients. Like the queue of a mail server, it outlasts a restart.
// A recipient gets the mails of one conversation in their order, so "firing" never follows "resolved". Other conversations do not wait.
//
// The pipeline cannot retry such a mail. While it does, the notification counts as not delivered. So the other recipients would get it
// again from the next member of a cluster, and would never hear that the alerts have resolved.

import { randomUUID } from 'node:crypto'
import { type Duration, hour, type Instant, minute, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { Row, Storage, Table } from '../../platform/storage/storage.ts'
import type { DeferredOutcome, MailResult, OutgoingMail } from '../mail.ts'

const firstPause: Duration = second
const maxPause: Duration = 2 * minute
/** Greylisting usually ends within a quarter of an hour. */
const maxDeferral: Duration = hour

export const maxDeferredMails = 500
const maxBytes = 16 * 1024 * 1024

/** Makes one attempt. Never rejects. */
type Submit = (mail: OutgoingMail) => Promise<MailResult>

interface DeferredMail {
  readonly key: string
  /** Its `to` has only the recipients that are left. */
  mail: OutgoingMail
  readonly submit: Submit
  /** Names the mail server, without its secrets. */
  readonly server: string
  readonly until: Instant
}

/** `data` is in Base64. */
interface StoredMail extends Row, Omit<OutgoingMail, 'data'> {
  readonly data: string
  readonly server: string
}

/** The waiting mails of one conversation, oldest first. */
interface Queue {
  mails: DeferredMail[]
  /** Undefined while the mails are being retried. */
  timer: Timer | undefined
}

export class DeferredMails {
  readonly #clock: Clock
  readonly #report: (outcome: DeferredOutcome) => void
  readonly #queues = new Map<string, Queue>()
  #table: Table<StoredMail> | undefined

  /** @param report receives what has become of each recipient */
  constructor(clock: Clock, report: (outcome: DeferredOutcome) => void) {
    this.#clock = clock
    this.#report = report
  }

  /** Goes on with the mails of an earlier process, and stores all further ones. */
  keepIn(storage: Storage, submitTo: (server: string) => Submit): void {
    this.#table = storage.table('deferred_mails', { survives: 'process crash', decode: (row) => row as StoredMail })
    for (const { key, conversation, from, to, data, server, expiresAt } of this.#table.all()) {
      const mail = { conversation, from, to, data: [Buffer.from(data, 'base64')] }
      // The time may have run out while no process was trying.
      const until = Math.max(expiresAt, this.#clock.now() + maxPause)
      this.#enqueue({ key, mail, submit: submitTo(server), server, until })
    }
  }

  /** Returns the recipients of a mail for whom an earlier mail of its conversation waits. They must not get this one first. */
  waitingAmong({ conversation, to }: OutgoingMail): readonly string[] {
    const earlier = this.#queues.get(conversation)?.mails ?? []
    return to.filter((recipient) => earlier.some(({ mail }) => mail.to.includes(recipient)))
  }

  /** Begins to retry a mail for all of `mail.to`, after the earlier ones of its conversation. Returns false if there is no room for it. */
  add(mail: OutgoingMail, submit: Submit, server = ''): boolean {
    const all = [mail, ...this.#waiting()]
    if (all.length > maxDeferredMails || all.reduce((bytes, each) => bytes + sizeOf(each), 0) > maxBytes) return false
    const deferred = { key: randomUUID(), mail, submit, server, until: this.#clock.now() + maxDeferral }
    this.#store(deferred)
    this.#enqueue(deferred)
    return true
  }

  /** Ends all retries. The stored mails wait for the next start. */
  stop(): void {
    for (const { timer } of this.#queues.values()) timer?.cancel()
    this.#queues.clear()
  }

  /** The storage reports a failure itself, and the mail is then still retried from memory. */
  #store({ key, mail, server, until }: DeferredMail): void {
    const row = { ...mail, key, server, updatedAt: this.#clock.now(), expiresAt: until }
    const written =
      mail.to.length === 0
        ? this.#table?.remove([key])
        : this.#table?.put([{ ...row, data: Buffer.concat(mail.data).toString('base64') }])
    written?.catch(() => undefined)
  }

  #enqueue(deferred: DeferredMail): void {
    const { mail } = deferred
    const queue = this.#queues.get(mail.conversation)
    if (queue === undefined) this.#schedule(mail.conversation, { mails: [deferred], timer: undefined }, firstPause)
    else {
      queue.mails.push(deferred)
      // The news should not wait for the end of a long pause.
      if (queue.timer !== undefined) this.#schedule(mail.conversation, queue, firstPause)
    }
  }

  #waiting(): readonly OutgoingMail[] {
    const all = [...this.#queues.values()].flatMap(({ mails }) => mails.map(({ mail }) => mail))
    return all.filter(({ to }) => to.length > 0)
  }

  #schedule(conversation: string, queue: Queue, pause: Duration): void {
    this.#queues.set(conversation, queue)
    queue.timer?.cancel()
    queue.timer = this.#clock.at(this.#clock.now() + pause, () => void this.#retry(conversation, queue, pause))
  }

  /** Tries the mails in their order. A recipient that is refused again gets none of the later ones. */
  async #retry(conversation: string, queue: Queue, pause: Duration): Promise<void> {
    queue.timer = undefined
    const refusedAgain = new Set<string>()
    for (const deferred of queue.mails) {
      const { mail, submit, until } = deferred
      const to = mail.to.filter((recipient) => !refusedAgain.has(recipient))
      if (to.length === 0) continue
      const result = await submit({ ...mail, to })
      if (this.#queues.get(conversation) !== queue) return
      const refusals = result.sent
        ? (result.refusals ?? [])
        : to.map((recipient) => ({ recipient, isPermanent: !result.retry, error: result.error }))
      const accepted = to.filter((address) => !refusals.some(({ recipient }) => recipient === address))
      if (accepted.length > 0) this.#report({ recipients: accepted, error: undefined })
      for (const { recipient, isPermanent, error } of refusals) {
        if (isPermanent || this.#clock.now() >= until) this.#report({ recipients: [recipient], error })
        else refusedAgain.add(recipient)
      }
      deferred.mail = { ...mail, to: mail.to.filter((recipient) => refusedAgain.has(recipient)) }
      if (deferred.mail.to.length < mail.to.length) this.#store(deferred)
    }
    queue.mails = queue.mails.filter(({ mail }) => mail.to.length > 0)
    if (queue.mails.length === 0) this.#queues.delete(conversation)
    else this.#schedule(conversation, queue, Math.min(2 * pause, maxPause))
  }
}

function sizeOf({ data }: OutgoingMail): number {
  let size = 0
  for (const part of data) size += part.length
  return size
}
