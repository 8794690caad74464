// Decides which member makes the next attempt to notify: the first one that claims it in the database.
//
// - A claim holds for one attempt. Its holder prolongs the claim for as long as the attempt takes, and releases it
//   afterwards. If the holder crashes, the claim ends after a few seconds.
// - The notification log is written before a claim is released. The member that gets the claim next receives the new
//   log entry together with the claim, so it does not send the same notification again.
// - After a failure, no member gets the claim until the pause has elapsed. Then those that have not attempted yet come
//   first, because a receiver may be reachable from only one member. If the integration has accepted another
//   notification by then, the pause ends early.
// - If the members are also peers, they take turns as peers do, and the member whose turn it is claims the attempt. So
//   members without the database, and Alertmanagers, which never have it, do not notify as well.
// - While the database is unavailable, the peers decide alone. Without peers, the members that were last seen take
//   turns.

import type { Turns } from '../../alerting/delivery/turns.ts'
import { type Duration, type Instant, millisecond, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import { runInNextIteration } from '../../platform/event-loop/next-iteration.ts'
import type { SharedTable } from '../cluster.ts'
import { evictUnused } from '../evict-unused.ts'
import type { ClaimAnswer, ClaimHolder, RedisDatabase } from './redis-database.ts'

export interface ClaimedTurnsOptions {
  readonly clock: Clock
  readonly holder: ClaimHolder
  /** Returns a promise while this member reads the state of the others. It makes no attempts until then. */
  readonly settling: () => Promise<void> | undefined
  readonly log: SharedTable
  /** Returns undefined while the database is unavailable. */
  readonly database: () => RedisDatabase | undefined
  /**
   * After the database has lost its data, returns a promise that resolves when the members have written their claims
   * and rows again. At all other times, returns undefined.
   */
  readonly restored: () => Promise<void> | undefined
  /** Called when the database does not know this member any more. */
  readonly onForgotten: () => void
  /** Resolves when this member's changes of the notification log are in the database. */
  readonly logWritten: () => Promise<void>
  /** Returns how many members there are. */
  readonly memberCount: () => number
  /** The turns of the members that are also peers. Undefined if there are no peers. */
  readonly peers: Turns | undefined
  /**
   * Decides which member makes the next attempt while the database is unavailable. If there are peers, this is `peers`.
   */
  readonly substitute: Turns
  /** Called when the database has failed. */
  readonly onFailure: (error: unknown) => void
}

/** How often a member that waits tries to claim the attempt. It also tries after a failure's pause. */
const claimInterval: Duration = second

/**
 * How often claims are prolonged. A claim lasts much longer than this, so that it does not end because of one slow
 * response.
 */
const prolongInterval: Duration = 1.5 * second

/**
 * After a failure, a member waits this long for each member that should come before it, and then tries to claim the
 * next attempt.
 */
const precedence: Duration = 200 * millisecond

/** How long after the end of its attempt a member has usually released its claim. */
const releaseTime: Duration = 100 * millisecond

/** The maximum number of claims in one command. */
const maxClaims = 500

/** What this member knows of the attempts for one notification. */
interface Attempts {
  failures: number
  /** What `failures` was after the last attempt of this member. Undefined if it has not attempted yet. */
  failuresAtOwn: number | undefined
  /** The member that had the claim when it was last refused to this one. */
  holder?: string | undefined
  /** Whether this member has the claim. */
  isClaimed: boolean
  /**
   * One function for each waiting call of `take`, which ends the wait. With true, the call tries to claim the attempt.
   * With false, it gives up, because the notification was sent or is not necessary any more.
   */
  readonly waiting: Set<(goesOn: boolean) => void>
}

interface Request {
  readonly key: string
  readonly resolve: (answer: ClaimAnswer | undefined) => void
}

export class ClaimedTurns implements Turns {
  readonly #options: ClaimedTurnsOptions
  readonly #attempts = new Map<string, Attempts>()
  /** Claims that are requested in the next event loop iteration. */
  #requests: Request[] = []
  /** The keys of this member's attempts that are under way. */
  readonly #underWay = new Set<string>()
  #prolonging: Timer | undefined
  #claimingAgain: Timer | undefined
  /** The claims to release, each with the pause until the next attempt, or with undefined after a success. */
  readonly #released = new Map<string, Duration | undefined>()
  #isReleasing = false
  #pausesEndedAt: Instant = 0

  constructor(options: ClaimedTurnsOptions) {
    this.#options = options
  }

  settling(): Promise<void> | undefined {
    return this.#options.settling() ?? this.#options.peers?.settling?.()
  }

  take(key: string): Promise<boolean> | undefined {
    const { settling, database, restored, peers, substitute } = this.#options
    const reading = settling() ?? restored()
    if (reading !== undefined) return reading.then(() => false)
    const isAvailable = database() !== undefined
    const turn = (isAvailable ? peers : substitute)?.take(key)
    if (turn !== undefined) return this.#claimAfter(key, turn)
    return isAvailable ? this.#claim(key) : undefined
  }

  begin(key: string): void {
    this.#options.substitute.begin(key)
    this.#attemptsOf(key).holder = undefined
    this.#underWay.add(key)
    this.#prolonging ??= this.#prolongSoon()
  }

  fail(key: string, retryAfter: Duration): void {
    this.#options.substitute.fail(key, retryAfter)
    const attempts = this.#attemptsOf(key)
    attempts.failuresAtOwn = ++attempts.failures
    this.#release(key, attempts, retryAfter)
  }

  end(key: string): void {
    this.#options.substitute.end(key)
    this.#underWay.delete(key)
    const attempts = this.#forget(key)
    if (attempts !== undefined) this.#release(key, attempts, undefined)
  }

  endPauses(): void {
    this.#options.substitute.endPauses?.()
    this.#pausesEndedAt = this.#options.clock.now()
    this.claimAgain()
  }

  failures(key: string): number {
    return Math.max(this.#attempts.get(key)?.failures ?? 0, this.#options.substitute.failures(key))
  }

  awaited(key: string): string | undefined {
    return this.#options.substitute.awaited?.(key) ?? this.#attempts.get(key)?.holder
  }

  wasHandedOver(key: string): boolean {
    return this.#options.peers?.wasHandedOver?.(key) ?? false
  }

  notified(key: string): void {
    this.#options.substitute.notified?.(key)
    // A claim of this member remains until `end` releases it.
    if (this.#attempts.get(key)?.isClaimed !== true) this.#forget(key)
  }

  /**
   * Prolongs the claims for this member's attempts that are under way. Claims those again that the database does not
   * have.
   */
  async prolong(): Promise<void> {
    const keys = [...this.#underWay]
    for (let start = 0; start < keys.length; start += maxClaims)
      await this.#sendClaims(keys.slice(start, start + maxClaims))
  }

  /** Has all waiting calls of `take` try again. Call this method when the database has become unavailable. */
  claimAgain(): void {
    for (const { waiting } of this.#attempts.values()) for (const wake of waiting) wake(true)
  }

  /** Waits until this member may attempt. Resolves with false when another member may have notified in the meantime. */
  async #claim(key: string): Promise<boolean> {
    const { peers } = this.#options
    // The peers must go on waiting while the database takes long to answer.
    peers?.begin(key)
    const isAllowed = await this.#awaitClaim(key)
    if (!isAllowed) peers?.end(key)
    return isAllowed
  }

  async #awaitClaim(key: string): Promise<boolean> {
    const attempts = this.#attemptsOf(key)
    for (let wait = 0; ;) {
      if (wait > 0 && !(await this.#wait(attempts, wait))) return false
      const othersFirst = this.#precedenceOf(attempts)
      if (othersFirst > 0 && !(await this.#wait(attempts, othersFirst))) return false
      const answer = this.#options.restored() === undefined ? await this.#request(key) : undefined
      if (answer === undefined) {
        const restoring = this.#options.restored()
        if (restoring !== undefined) return restoring.then(() => false)
        const turn = this.#options.substitute.take(key)
        return turn === undefined || this.#claimAfter(key, turn)
      }
      attempts.failures = answer.failures
      if (answer.refusedFor === 0) {
        if (answer.row !== undefined) await this.#options.log.merge(answer.row).catch(() => undefined)
        return true
      }
      // The entry of the notification log has arrived while the claim was on its way.
      if (this.#attempts.get(key) !== attempts) return false
      // An attempt may fail soon after it has begun, and peers pass the turn on a moment before its claim is released.
      const interval = answer.holder === attempts.holder ? 2 * Math.max(wait, releaseTime) : 2 * releaseTime
      attempts.holder = answer.holder
      wait = Math.min(answer.refusedFor, answer.holder === undefined ? claimInterval : interval, claimInterval)
    }
  }

  /**
   * Waits for `turn`, which was decided without the database. If the database is available by then, claims the attempt
   * there, too.
   */
  async #claimAfter(key: string, turn: Promise<boolean>): Promise<boolean> {
    const isAllowed = await turn
    return isAllowed && this.#options.database() !== undefined ? this.#claim(key) : isAllowed
  }

  /** Resolves with true after `time`. If the function in `waiting` is called earlier, resolves with its parameter. */
  #wait({ waiting }: Attempts, time: Duration): Promise<boolean> {
    const { clock } = this.#options
    return new Promise((resolve) => {
      const wake = (goesOn: boolean): void => {
        timer.cancel()
        waiting.delete(wake)
        resolve(goesOn)
      }
      const timer = clock.at(clock.now() + time, () => wake(true))
      waiting.add(wake)
    })
  }

  /**
   * Returns how long this member lets others go first. The more attempts have failed since its own last one, the
   * shorter.
   */
  #precedenceOf({ failures, failuresAtOwn }: Attempts): Duration {
    if (failuresAtOwn === undefined || this.#options.peers !== undefined) return 0
    return Math.max(0, this.#options.memberCount() - 1 - (failures - failuresAtOwn)) * precedence
  }

  /** Claims an attempt. Resolves with undefined if the database is unavailable. */
  #request(key: string): Promise<ClaimAnswer | undefined> {
    return new Promise((resolve) => {
      // If this member's previous claim still waits to be released, it is kept, because it is needed again.
      this.#released.delete(key)
      this.#requests.push({ key, resolve })
      if (this.#requests.length === 1) runInNextIteration(() => this.#sendRequests())
    })
  }

  #sendRequests(): void {
    const requests = this.#requests
    this.#requests = []
    for (let start = 0; start < requests.length; start += maxClaims) {
      const part = requests.slice(start, start + maxClaims)
      void this.#sendClaims(part.map(({ key }) => key)).then((answers) => {
        for (const { key, resolve } of part) resolve(answers?.get(key))
      })
    }
  }

  async #sendClaims(keys: readonly string[]): Promise<ReadonlyMap<string, ClaimAnswer> | undefined> {
    const { clock, holder, log, database, onFailure, onForgotten } = this.#options
    const known = new Map(keys.map((key) => [key, log.find(key)]))
    const current = database()
    if (current === undefined) return undefined
    try {
      const answers = await current.claim(holder, known, Math.abs(clock.now() - this.#pausesEndedAt))
      if (answers === undefined) {
        onForgotten()
        return undefined
      }
      for (const [key, { refusedFor }] of answers) if (refusedFor === 0) this.#attemptsOf(key).isClaimed = true
      return answers
    } catch (error) {
      onFailure(error)
      return undefined
    }
  }

  #prolongSoon(): Timer {
    const { clock } = this.#options
    return clock.at(clock.now() + prolongInterval, () => {
      this.#prolonging = undefined
      if (this.#underWay.size === 0) return
      this.#prolonging = this.#prolongSoon()
      void this.prolong()
    })
  }

  #release(key: string, attempts: Attempts, pause: Duration | undefined): void {
    this.#underWay.delete(key)
    if (!attempts.isClaimed) return
    attempts.isClaimed = false
    this.#released.set(key, pause)
    if (this.#isReleasing) return
    this.#isReleasing = true
    void this.#sendReleases().finally(() => {
      this.#isReleasing = false
    })
  }

  async #sendReleases(): Promise<void> {
    const { holder, database, logWritten, onFailure } = this.#options
    while (this.#released.size > 0) {
      // The member that gets the claim next must find this member's notification in the log.
      await logWritten()
      const released = new Map([...this.#released].slice(0, maxClaims))
      for (const key of released.keys()) this.#released.delete(key)
      // Without a connection, the claims end on their own.
      if (released.size > 0) await database()?.release(holder, released).catch(onFailure)
    }
  }

  #forget(key: string): Attempts | undefined {
    const attempts = this.#attempts.get(key)
    this.#attempts.delete(key)
    for (const wake of attempts?.waiting ?? []) wake(false)
    if (attempts !== undefined && attempts.failures > 0) this.#claimAgainSoon()
    return attempts
  }

  /** An integration works again, so the database may end the pauses of its other notifications early. */
  #claimAgainSoon(): void {
    const { clock } = this.#options
    this.#claimingAgain ??= clock.at(clock.now() + releaseTime, () => {
      this.#claimingAgain = undefined
      this.claimAgain()
    })
  }

  #attemptsOf(key: string): Attempts {
    const known = this.#attempts.get(key)
    if (known !== undefined) return known
    evictUnused(this.#attempts, ({ waiting, isClaimed }) => waiting.size > 0 || isClaimed)
    const attempts: Attempts = { failures: 0, failuresAtOwn: undefined, isClaimed: false, waiting: new Set() }
    this.#attempts.set(key, attempts)
    return attempts
  }
}
