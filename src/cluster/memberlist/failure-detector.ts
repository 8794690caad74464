// Finds out which members no longer answer. In each interval, this member pings another one. If no answer arrives, it
// asks further members to ping that member, and tries a TCP connection itself. Only if all of this fails does it
// suspect the member.

import type { Duration } from '../../model/time/instant.ts'
import { type Clock, every, type Timer } from '../../platform/event-loop/clock.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'
import type { Member, MemberTable } from './member-table.ts'
import {
  encodeIndirectPing,
  encodeMessage,
  encodePing,
  type IndirectPing,
  type MemberAddress,
  messageType,
  type Ping,
} from './message.ts'
import { pickRandom } from './pick-random.ts'

export interface FailureDetectorOptions {
  readonly clock: Clock
  readonly random: () => number
  readonly table: MemberTable
  readonly probeInterval: Duration
  /** How long to wait for the answer to a ping before other members are asked to ping the same member. */
  readonly probeTimeout: Duration
  readonly send: (message: Buffer, to: MemberAddress) => void
  /**
   * Pings a member by TCP, and calls `onConnected` when it has accepted the connection. Resolves with whether it
   * answered. Never rejects.
   */
  readonly pingByStream: (ping: Ping, to: Member, onConnected: () => void) => Promise<boolean>
  /** Called with the time that an answer took. */
  readonly onAnswer: (member: Member, took: Duration) => void
  /** Called when a member begins to answer by TCP only. A firewall may block UDP. */
  readonly onPacketsLost: (member: Member) => void
}

/** How many members are asked to ping a member that does not answer. */
const helperCount = 3

/** The number of possible health scores, which are 0 to 7. As in memberlist. */
const healthLevels = 8

/** The first version of the protocol in which a member reports that another one did not answer. */
const nackVersion = 4

export class FailureDetector {
  readonly #options: FailureDetectorOptions
  /** The members that are still to be probed in this round, in random order. */
  #round: string[] = []
  #lastSequence = 0
  /** Handlers of expected answers, by sequence number. */
  readonly #expected = new Map<number, (answer: 'ack' | 'nack') => void>()
  /** The names of the members that have not answered the last ping by UDP, but are alive. */
  readonly #losingPackets = new Set<string>()
  /** The names of the members that did not even accept a connection at the last probe. */
  readonly #unreachable = new Set<string>()
  #timer: Timer | undefined
  /**
   * The health score. It grows when probes fail and this member itself is probably the cause. The higher it is, the
   * longer this member waits for answers.
   */
  #health = 0
  #isProbing = false

  constructor(options: FailureDetectorOptions) {
    this.#options = options
  }

  /** The health score of this member, from 0 (good) to 7. */
  get health(): number {
    return this.#health
  }

  /** Whether packets to this member probably get lost. */
  losesPackets(name: string): boolean {
    return this.#losingPackets.has(name)
  }

  /**
   * Whether a member probably does not run, or cannot be reached. The operating system of a member that is only busy
   * still accepts connections for it.
   */
  isUnreachable(name: string): boolean {
    return this.#unreachable.has(name)
  }

  /** Call this method when a member has joined or answers. It forgets earlier problems with that member. */
  forgetProblems(name: string): void {
    this.#unreachable.delete(name)
    this.#losingPackets.delete(name)
  }

  /** Call this method when a member has opened a connection. */
  connected(name: string): void {
    this.#unreachable.delete(name)
  }

  start(): void {
    const { clock, probeInterval } = this.#options
    if (probeInterval > 0) this.#timer = every(clock, probeInterval, () => void this.#probeNext())
  }

  stop(): void {
    this.#timer?.cancel()
    this.#expected.clear()
  }

  /** Answers a ping that is for this member. */
  answer({ sequence, target, replyTo }: Ping, from: MemberAddress): void {
    const { table, send } = this.#options
    if (target !== '' && target !== table.self.name) return
    send(encodeMessage(messageType.ack, { SeqNo: sequence, Payload: Buffer.alloc(0) }), replyTo ?? from)
  }

  /** Pings a member on behalf of another one, and passes the answer on. */
  help({ sequence, target, address, wantsNack, replyTo }: IndirectPing, from: MemberAddress): void {
    const { clock, probeTimeout, send } = this.#options
    const reply = (type: number): void => send(encodeMessage(type, { SeqNo: sequence }), replyTo ?? from)
    const own = this.#nextSequence()
    const timer = clock.at(clock.now() + probeTimeout, () => {
      this.#expected.delete(own)
      if (wantsNack) reply(messageType.nack)
    })
    this.#expected.set(own, () => {
      this.#expected.delete(own)
      timer.cancel()
      reply(messageType.ack)
    })
    this.#ping({ sequence: own, target }, address)
  }

  /** Call this method when an answer to a ping has arrived. */
  answered(sequence: number, answer: 'ack' | 'nack'): void {
    this.#expected.get(sequence)?.(answer)
  }

  /**
   * Pings an address that need not belong to a known member. Resolves with whether any member has answered within
   * `probeTimeout`.
   */
  async hasMemberAt(address: MemberAddress): Promise<boolean> {
    const sequence = this.#nextSequence()
    const answer = this.#expectAnswer(sequence)
    // Members also answer a ping that is for no particular name.
    this.#ping({ sequence, target: '' }, address)
    const hasAnswered = await answer.within(this.#options.probeTimeout)
    answer.forget()
    return hasAnswered
  }

  async #probeNext(): Promise<void> {
    // Skips this interval if the previous probe is still running. With a bad health score, a probe may take longer than
    // the interval.
    if (this.#isProbing) return
    const member = this.#nextMember()
    if (member === undefined) return
    this.#isProbing = true
    try {
      await this.probe(member)
    } finally {
      this.#isProbing = false
    }
  }

  #nextMember(): Member | undefined {
    const { table, random } = this.#options
    const isProbed = ({ name, status }: Member): boolean =>
      name !== table.self.name && (status === 'alive' || status === 'suspect')
    for (;;) {
      const name = this.#round.pop()
      if (name === undefined) break
      const member = table.get(name)
      if (member !== undefined && isProbed(member)) return member
    }
    table.forgetDead()
    const members = table.all().filter(isProbed)
    this.#round = pickRandom(members, members.length, random).map(({ name }) => name)
    const first = this.#round.pop()
    return first === undefined ? undefined : table.get(first)
  }

  /** Pings a member in all ways, and suspects it if it does not answer. */
  async probe(member: Member): Promise<void> {
    const { clock, table, probeInterval, probeTimeout, onAnswer, onPacketsLost } = this.#options
    const startedAt = clock.now()
    const end = startedAt + probeInterval * (this.#health + 1)
    const sequence = this.#nextSequence()
    const answer = this.#expectAnswer(sequence)
    this.#ping({ sequence, target: member.name }, member)
    if (await answer.within(probeTimeout)) {
      answer.forget()
      this.forgetProblems(member.name)
      this.#changeHealth(-1)
      onAnswer(member, clock.now() - startedAt)
      return
    }
    const helpers = this.#askOthers(sequence, member)
    let isConnected = false
    let hasAnsweredByStream = false
    void this.#options
      .pingByStream({ sequence, target: member.name, replyTo: undefined }, member, () => {
        isConnected = true
      })
      .then((hasAnswered) => {
        hasAnsweredByStream = hasAnswered
        // If the ping was refused, the address belongs to another process by now.
        isConnected = hasAnswered
      })
    // If this process was too busy to run, `end` may be past, and its timers are due before it reads what has arrived
    // in the meantime.
    await answer.within(Math.max(end - clock.now(), probeTimeout))
    await nextIteration()
    const hasAnsweredOthers = answer.hasArrived()
    answer.forget()
    // The member has restarted or refuted a suspicion in the meantime.
    if (table.get(member.name)?.incarnation !== member.incarnation) return
    if (isConnected || hasAnsweredOthers) this.#unreachable.delete(member.name)
    else this.#unreachable.add(member.name)
    if (hasAnsweredOthers || hasAnsweredByStream) {
      if (!hasAnsweredOthers && !this.#losingPackets.has(member.name)) onPacketsLost(member)
      this.#losingPackets.add(member.name)
      this.#changeHealth(-1)
      return
    }
    this.#losingPackets.delete(member.name)
    // If the helpers report that they got no answer either, the probed member is at fault. If their reports are
    // missing, this member is probably at fault.
    this.#changeHealth(healthPenalty(helpers, answer.nacks()))
    table.suspect({ name: member.name, incarnation: member.incarnation, from: table.self.name })
  }

  /** Asks other members to ping a member. Returns the members that were asked. */
  #askOthers(sequence: number, target: Member): readonly Member[] {
    const { table, random, send } = this.#options
    const { self } = table
    const canHelp = ({ name, status }: Member): boolean =>
      status === 'alive' && name !== self.name && name !== target.name
    const helpers = pickRandom(table.all().filter(canHelp), helperCount, random)
    const request = { sequence, target: target.name, address: target, replyTo: self }
    for (const helper of helpers)
      send(encodeIndirectPing({ ...request, wantsNack: canNack(helper) }, self.name), helper)
    return helpers
  }

  #ping({ sequence, target }: { sequence: number; target: string }, to: MemberAddress): void {
    const { table, send } = this.#options
    const { self } = table
    send(encodePing({ sequence, target, replyTo: self }, self.name), to)
  }

  /** Prepares for the answer to a ping. Call this method before the ping is sent. */
  #expectAnswer(sequence: number) {
    const { clock } = this.#options
    let nacks = 0
    let hasAnswered = false
    let notify: (() => void) | undefined
    this.#expected.set(sequence, (answer) => {
      if (answer === 'nack') {
        nacks++
        return
      }
      hasAnswered = true
      notify?.()
    })
    return {
      nacks: () => nacks,
      hasArrived: () => hasAnswered,
      forget: () => this.#expected.delete(sequence),
      /** Resolves with true as soon as the answer has arrived, and with false after `time`. */
      within: (time: Duration) =>
        new Promise<boolean>((resolve) => {
          if (hasAnswered) return resolve(true)
          const timer = clock.at(clock.now() + time, () => resolve(hasAnswered))
          notify = () => {
            timer.cancel()
            resolve(true)
          }
          return undefined
        }),
    }
  }

  #nextSequence(): number {
    this.#lastSequence = (this.#lastSequence + 1) % 2 ** 32
    return this.#lastSequence
  }

  #changeHealth(by: number): void {
    this.#health = Math.min(healthLevels - 1, Math.max(0, this.#health + by))
  }
}

function canNack({ versions }: Pick<Member, 'versions'>): boolean {
  return (versions[1] ?? 0) >= nackVersion
}

/** A failed probe costs one point for each helper that owes a nack, or one point if no helper can send any. */
export function healthPenalty(helpers: readonly Pick<Member, 'versions'>[], nacks: number): number {
  return helpers.some(canNack) ? helpers.filter(canNack).length - nacks : 1
}
