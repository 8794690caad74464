// Remembers on disk when this instance's downtime began, until it has listened long enough for all clients to resend their alerts. The alerts
// cannot say that: the first resend after a start would hide the downtime from the next start.

import * as v from 'valibot'
import type { Alert } from '../../model/alert.ts'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import { storedInstant } from '../../platform/records/stored-fields.ts'
import type { Row, Storage, Table } from '../../platform/storage/storage.ts'
import { type Downtime, maxResendWait } from './resend-wait.ts'

/** How long all starts together may wait. Without a limit, a process that keeps crashing would never notify. */
const maxTotalWait: Duration = 5 * minute

/** A wait is recorded in steps of this length, each in advance, because the process may be killed at any time. */
const step: Duration = second

interface DowntimeRow extends Row {
  readonly from: Instant
  /** How long the starts since `from` have waited. */
  readonly waited: Duration
  /** True once a process has listened for `maxResendWait`, which it had done at `from`. */
  readonly isOver: boolean
  /** See `noteFirstRound`. Every other write leaves it out, so resolutions do not wait forever in a process that keeps crashing. */
  readonly firstRoundUntil?: Instant | undefined
}

const storedDowntime = v.object({
  from: storedInstant,
  waited: v.optional(v.number(), 0),
  isOver: v.optional(v.boolean(), false),
  firstRoundUntil: v.optional(storedInstant),
})

interface DowntimeRecordOptions {
  readonly clock: Clock
  readonly storage: Storage
  /** The alerts on this instance's own disk. */
  readonly stored: Iterable<Alert>
}

export class DowntimeRecord implements Disposable {
  /** The downtime that this start ends. */
  readonly downtime: Downtime
  /** Whether the last process may have ended amid its first round of resends: it has received no alert after that round. */
  readonly isAmidFirstRound: boolean
  readonly #clock: Clock
  readonly #table: Table<DowntimeRow>
  readonly #overTimer: Timer
  #stepTimer: Timer | undefined
  #waited: Duration

  /** Must be called before the first alert is accepted. */
  constructor({ clock, storage, stored }: DowntimeRecordOptions) {
    this.#clock = clock
    this.#table = storage.table('downtime', {
      survives: 'process crash',
      decode: (row) => ({ ...(row as Row), ...v.parse(storedDowntime, row) }),
    })
    const [last] = this.#table.all()
    const lastReceived = Iterator.from(stored).reduce((latest, { updatedAt }) => Math.max(latest, updatedAt.at), 0)
    const from = last?.isOver === false ? last.from : Math.max(last?.from ?? 0, lastReceived)
    this.downtime = { from, to: clock.now() }
    this.isAmidFirstRound = lastReceived > 0 && lastReceived < (last?.firstRoundUntil ?? 0)
    this.#waited = last?.waited ?? 0
    if (lastReceived > 0) this.#write({ from, waited: this.#waited, isOver: false })
    this.#overTimer = clock.at(clock.now() + maxResendWait, () => {
      this.#stepTimer?.cancel()
      if (lastReceived > 0 || last !== undefined) this.#write({ from: clock.now(), waited: 0, isOver: true })
    })
  }

  /** Begins a wait that should last until a time. Returns when it ends, which is earlier if other starts have waited for long. */
  waitUntil(wanted: Instant): Instant {
    const now = this.#clock.now()
    const until = Math.min(wanted, now + maxTotalWait - this.#waited)
    this.#recordWait(until - now)
    return until
  }

  /** Records for the next start when the first round of resends ends (first-round.ts). */
  noteFirstRound(until: Instant): void {
    // A process that has started without alerts has no downtime to remember.
    const [{ from, waited, isOver } = { from: 0, waited: 0, isOver: true }] = this.#table.all()
    this.#write({ from, waited, isOver, firstRoundUntil: until })
  }

  [Symbol.dispose](): void {
    this.#overTimer.cancel()
    this.#stepTimer?.cancel()
  }

  #recordWait(rest: Duration): void {
    if (rest <= 0) return
    this.#waited += step
    this.#write({ from: this.downtime.from, waited: this.#waited, isOver: false })
    this.#stepTimer = this.#clock.at(this.#clock.now() + step, () => this.#recordWait(rest - step))
  }

  #write(state: Omit<DowntimeRow, keyof Row>): void {
    const row = { key: 'last', updatedAt: this.#clock.now(), expiresAt: Number.MAX_SAFE_INTEGER, ...state }
    // The storage reports a failure itself.
    this.#table.put([row]).catch(() => undefined)
  }
}
