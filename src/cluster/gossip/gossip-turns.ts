// Decides which member of the cluster makes the next attempt to notify. All members have the same notifications to
// deliver, and all of them follow the same rules:
//
// - The members have an order for each notification. The first one attempts at once. The others wait until the
//   notification log says that the receiver was notified.
// - A member reports each attempt when it begins and for as long as it takes, and the others keep waiting.
// - A member that learns of no attempt requests the turn. The first one grants it unless it is attempting: its group
//   may be flushed later, or it may be shutting down.
// - After a failure, it is the turn of the next member, as soon as the pause before the retry has passed. A receiver
//   that only one member can reach is therefore still notified, and all members together make only as many attempts as
//   a single instance would.
// - When an integration accepts a notification after a failure, it probably works again. Its other notifications that
//   have failed are then attempted at once.
// - If the member whose turn it is does not answer, or has not attempted within the peer timeout, the next one
//   attempts. A lost report can therefore cause a duplicate notification, but never a missing one.
//
// Alertmanagers do not report their attempts. If one of them is a member, all members use Alertmanager's order: they
// are sorted by name, and each of them waits for `--cluster.peer-timeout` times its position. The gossip of an
// Alertmanager can take seconds, so a Tocsin that has waited first gets the notification log of the Alertmanagers.

import type { Turns } from '../../alerting/delivery/turns.ts'
import { integrationIn } from '../../alerting/notification-log/log-entry.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'
import { evictUnused } from '../evict-unused.ts'
import type { AttemptReport } from './tocsin-messages.ts'
import { allReport, type TurnMember, turnOrder } from './turn-order.ts'

export interface GossipTurnsOptions {
  readonly clock: Clock
  /** The name of this member. */
  readonly self: string
  /**
   * Returns undefined if this member has the state of the others. Otherwise, it makes no attempts until the returned
   * promise resolves.
   */
  readonly settled: () => Promise<void> | undefined
  /** Returns the members that take part, including this one, without those that do not answer at the moment. */
  readonly members: () => readonly TurnMember[]
  readonly peerTimeout: Duration
  /**
   * Gets the notification log of the members that do not report their attempts. Never rejects, and never takes long.
   * Not needed if all members report them.
   */
  readonly refreshLog?: () => Promise<void>
  /** Returns the version of a log entry, which grows with each notification. 0 if there is none. */
  readonly logVersion: (key: string) => number
  /** Sends an entry of the notification log to the other members again. */
  readonly resendEntry: (key: string) => void
  /** Sends a report to the other members. */
  readonly report: (report: AttemptReport) => void
}

/** How long a member counts as busy after it has reported an attempt that is under way. */
const reportLifetime: Duration = 5 * second

/** How often a member that waits checks which members still answer. */
const checkInterval: Duration = second

/** How often the attempts that are under way are reported. */
const reportInterval: Duration = second

/**
 * How long a member waits before it requests the turn. Members that have received an alert together flush within this
 * time.
 */
const requestDelay: Duration = 100

/** What is known of the attempts for one notification. */
interface Attempts {
  failures: number
  /** When the next attempt may begin. */
  notBefore: Instant
  /** The value of `failures` when the pause before the next attempt was last cut short. */
  failuresAtRecovery?: number
  /** The member that makes an attempt, or was granted the turn. */
  holder?: string | undefined
  /** Until when `holder` has the turn without a further report. If this is past, it is when the last turn has ended. */
  heldUntil: Instant
  /** One function for each waiting call of `take`. It makes the call check again whose turn it is. */
  readonly waiting: Set<() => void>
}

export class GossipTurns implements Turns {
  readonly #options: GossipTurnsOptions
  readonly #attempts = new Map<string, Attempts>()
  /**
   * By how much the wall clock was set since the start. `#now` subtracts this, so that a changed clock does not prolong
   * a wait.
   */
  #clockSetBy: Duration = 0
  #memberNames: readonly string[] = []
  /** When a member was last found to be missing. */
  #lostMemberAt: Instant = 0
  /** The keys of the attempts of this member that are under way. */
  readonly #underWay = new Set<string>()
  /** Triggers the next report. Undefined while no attempt of this member is under way. */
  #reporting: Timer | undefined

  constructor(options: GossipTurnsOptions) {
    this.#options = options
    options.clock.onStep((by) => {
      this.#clockSetBy += by
    })
  }

  settling(): Promise<void> | undefined {
    return this.#options.settled()
  }

  take(key: string): Promise<boolean> | undefined {
    const settled = this.#options.settled()
    if (settled !== undefined) return settled.then(() => false)
    const since = this.#now()
    const delay = this.#delay(key, since)
    return delay > 0 ? this.#wait(key, since, delay) : undefined
  }

  begin(key: string): void {
    if (this.#underWay.has(key)) return
    this.#underWay.add(key)
    this.#report('attempting', key)
    this.#reporting ??= this.#reportSoon()
  }

  fail(key: string, retryAfter: Duration): void {
    this.#underWay.delete(key)
    if (this.#options.members().length < 2) return
    const attempts = this.#attemptsOf(key)
    this.#release(attempts)
    attempts.failures++
    attempts.notBefore = this.#now() + retryAfter
    this.#report('failed', key)
  }

  endPauses(): void {
    for (const attempts of this.#attempts.values()) {
      attempts.notBefore = Math.min(attempts.notBefore, this.#now())
      for (const wake of attempts.waiting) wake()
    }
  }

  failures(key: string): number {
    return this.#attempts.get(key)?.failures ?? 0
  }

  end(key: string): void {
    const holder = this.#holderOf(key)
    // The attempt of another member goes on, even if this one has nothing to send.
    if (holder !== undefined && holder !== this.#options.self) return
    // The failures decide the order. If only one member forgot them, two could take themselves for the first.
    if (holder !== undefined || this.failures(key) > 0) this.#report('ended', key)
    this.#underWay.delete(key)
    this.#forget(key)
  }

  notified(key: string): void {
    const failures = this.failures(key)
    this.#forget(key)
    if (failures > 0) this.#recovered(integrationIn(key))
  }

  /**
   * Call this method when this member has added an entry to the notification log. The entry ends the turn for all
   * members.
   */
  recorded(key: string): void {
    this.#underWay.delete(key)
    this.notified(key)
  }

  awaited(key: string): string | undefined {
    if (!this.#attempts.get(key)?.waiting.size) return undefined
    const next = this.#holderOf(key) ?? this.#firstFor(key)
    return next === this.#options.self ? undefined : next
  }

  wasHandedOver(key: string): boolean {
    const attempts = this.#attempts.get(key)
    return attempts?.holder === this.#options.self && attempts.failures === 0
  }

  /** Call this method for each report of another member. */
  reported(report: AttemptReport): void {
    const { type, key, member, logVersion, failures, retryAfter } = report
    if (type === 'requested') {
      void this.#answerRequest(report)
      return
    }
    if (logVersion < this.#options.logVersion(key) || (type === 'granted' && member !== this.#options.self)) return
    if (type === 'ended') {
      const holder = this.#holderOf(key)
      const { waiting, notBefore = 0 } = this.#attempts.get(key) ?? {}
      const isIdle = holder === undefined && !waiting?.size && notBefore <= this.#now()
      if (holder === member || isIdle) this.#forget(key)
      return
    }
    const attempts = this.#attemptsOf(key)
    if (type === 'failed') {
      // The reports of different members can arrive out of order.
      if (failures <= attempts.failures && attempts.holder !== member) return
      this.#release(attempts)
      attempts.notBefore = this.#now() + retryAfter
    } else {
      this.#hold(attempts, member)
    }
    attempts.failures = Math.max(attempts.failures, failures)
    if (type === 'granted' && attempts.waiting.size === 0 && !this.#underWay.has(key)) this.end(key)
    if (type !== 'attempting') for (const wake of attempts.waiting) wake()
  }

  /** Reports all failures and attempts again, for a member that has missed them. */
  reportAll(): void {
    for (const [key, { failures }] of this.#attempts) if (failures > 0) this.#report('failed', key)
    for (const key of this.#underWay) this.#report('attempting', key)
  }

  /** Call this method when a member has joined or left. */
  membersChanged(): void {
    for (const { waiting } of this.#attempts.values()) for (const wake of waiting) wake()
  }

  /** Ends the pauses before the next attempts through an integration. */
  #recovered(integration: string): void {
    for (const [key, attempts] of this.#attempts) {
      const { failures, notBefore, failuresAtRecovery = -1, waiting } = attempts
      if (notBefore <= this.#now() || integrationIn(key) !== integration) continue
      // If only this notification is refused, or if the integration fails now and then, at least every other pause has
      // its full length.
      if (failures <= failuresAtRecovery + 1) continue
      attempts.failuresAtRecovery = failures
      attempts.notBefore = this.#now()
      for (const wake of waiting) wake()
    }
  }

  /** Grants the turn if it is this member's, and is not in use. */
  async #answerRequest({ key, member, logVersion, failures }: AttemptReport): Promise<void> {
    const { self, settled, resendEntry } = this.#options
    const settling = settled()
    if (settling !== undefined) await settling
    // The failures decide the order. If only one member had forgotten them, each would wait for the other, and then
    // both would attempt.
    if (failures > this.failures(key) && logVersion === this.#options.logVersion(key))
      this.#attemptsOf(key).failures = failures
    if (this.#holderOf(key) !== undefined || this.#firstFor(key) !== self) return
    if (logVersion < this.#options.logVersion(key)) return resendEntry(key)
    const attempts = this.#attemptsOf(key)
    if (attempts.notBefore > this.#now() || attempts.waiting.size > 0) return
    this.#hold(attempts, member)
    this.#report('granted', key, member)
  }

  #report(type: AttemptReport['type'], key: string, member = this.#options.self): void {
    const { report, logVersion } = this.#options
    const { failures = 0, notBefore = 0 } = this.#attempts.get(key) ?? {}
    const retryAfter = Math.max(0, Math.floor(notBefore - this.#now()))
    report({ type, key, member, logVersion: logVersion(key), failures, retryAfter })
  }

  #reportSoon(): Timer {
    const { clock } = this.#options
    return clock.at(clock.now() + reportInterval, () => {
      for (const key of this.#underWay) this.#report('attempting', key)
      this.#reporting = this.#underWay.size > 0 ? this.#reportSoon() : undefined
    })
  }

  async #wait(key: string, since: Instant, firstDelay: Duration): Promise<boolean> {
    const { members, settled, refreshLog } = this.#options
    const attempts = this.#attemptsOf(key)
    let delay = Math.min(firstDelay, requestDelay)
    while (delay > 0) {
      await this.#sleep(attempts, Math.min(delay, checkInterval))
      if (this.#attempts.get(key) !== attempts) return false
      delay = this.#delay(key, since)
      if (delay > 0) {
        const isOverdue = this.#now() >= attempts.notBefore + requestDelay && attempts.holder === undefined
        if (isOverdue && allReport(members())) this.#report('requested', key)
        continue
      }
      await settled()
      // If this process was too busy to run, its timers are due before it reads the messages that have arrived in the
      // meantime.
      await nextIteration()
      if (!allReport(members())) await refreshLog?.()
      if (this.#attempts.get(key) !== attempts) return false
      delay = this.#delay(key, since)
    }
    return true
  }

  /** Resolves after `time`, or when something has changed that may end the wait. */
  #sleep({ waiting }: Attempts, time: Duration): Promise<void> {
    const { clock } = this.#options
    return new Promise((resolve) => {
      const wake = (): void => {
        timer.cancel()
        waiting.delete(wake)
        resolve()
      }
      const timer = clock.at(clock.now() + time, wake)
      waiting.add(wake)
    })
  }

  /**
   * Returns how much longer this member has to wait. 0 or less if it may attempt now.
   * @param since when it began to wait
   */
  #delay(key: string, since: Instant): Duration {
    const { self, peerTimeout } = this.#options
    const now = this.#now()
    const all = this.#findMembers()
    const holder = this.#holderOf(key)
    if (all.length < 2 || holder === self) return 0
    const { failures = 0, notBefore = 0, heldUntil = 0 } = this.#attempts.get(key) ?? {}
    if (holder !== undefined) return heldUntil - now
    const position = turnOrder(all, { key, failures }).indexOf(self)
    if (!allReport(all)) return (failures === 0 ? since + position * peerTimeout : notBefore) - now
    if (position === 0) return notBefore - now
    const freeSince = Math.max(since, notBefore, heldUntil)
    // When the first member is lost, it is the turn of the next one only. The others begin to wait for that one.
    const turnSince = Math.max(freeSince, this.#lostMemberAt)
    return Math.min(turnSince + position * peerTimeout, freeSince + all.length * peerTimeout) - now
  }

  #firstFor(key: string): string | undefined {
    return turnOrder(this.#options.members(), { key, failures: this.failures(key) })[0]
  }

  /** Returns the member that holds the turn. Ends the turn of one that is gone, or has stopped reporting. */
  #holderOf(key: string): string | undefined {
    const { self, members } = this.#options
    if (this.#underWay.has(key)) return self
    const attempts = this.#attempts.get(key)
    if (attempts?.holder === undefined) return undefined
    const { holder, heldUntil } = attempts
    if (heldUntil <= this.#now() || !members().some(({ name }) => name === holder)) this.#release(attempts)
    return attempts.holder
  }

  #hold(attempts: Attempts, member: string): void {
    attempts.holder = member
    attempts.heldUntil = this.#now() + reportLifetime
  }

  #release(attempts: Attempts): void {
    attempts.holder = undefined
    attempts.heldUntil = Math.min(attempts.heldUntil, this.#now())
  }

  #findMembers(): readonly TurnMember[] {
    const members = this.#options.members()
    const names = members.map(({ name }) => name)
    if (this.#memberNames.some((name) => !names.includes(name))) this.#lostMemberAt = this.#now()
    this.#memberNames = names
    return members
  }

  #attemptsOf(key: string): Attempts {
    const known = this.#attempts.get(key)
    if (known !== undefined) return known
    evictUnused(this.#attempts, ({ waiting, heldUntil }) => waiting.size > 0 || heldUntil > this.#now())
    const attempts: Attempts = { failures: 0, notBefore: 0, heldUntil: 0, waiting: new Set() }
    this.#attempts.set(key, attempts)
    return attempts
  }

  #forget(key: string): void {
    const attempts = this.#attempts.get(key)
    this.#attempts.delete(key)
    for (const wake of attempts?.waiting ?? []) wake()
  }

  #now(): Instant {
    return this.#options.clock.now() - this.#clockSetBy
  }
}
