// What this member believes about each member of the cluster. Every message about a member becomes a claim. If the
// claim wins, it replaces the record and is passed on. Timers and events follow from how the record has changed.

import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import { type Claim, isSameAddress, misrepresents, overrides, takesPart } from './claim.ts'
import { type Accusation, encodeAccusation, encodeAlive, type KnownMember, type MemberInfo } from './message.ts'
import { maxInteger } from './msgpack.ts'
import { deadlineOf, isConclusive, type Suspicion } from './suspicion.ts'

/** A member of the cluster, with the status that this instance has recorded for it. */
export interface Member extends KnownMember {
  /** When the status changed last. */
  readonly since: Instant
}

/** A change or a conflict among the members that the rest of the program may have to handle. */
export type MemberEvent =
  | { readonly type: 'joined' | 'left' | 'updated'; readonly member: Member }
  /** Two members have the same name. `other` is ignored. */
  | { readonly type: 'conflict'; readonly member: Member; readonly other: MemberInfo }

export interface MemberTableOptions {
  readonly clock: Clock
  readonly self: MemberInfo
  readonly probeInterval: Duration
  /** Spreads a message about the member `name`. It replaces an older message about the same member. */
  readonly broadcast: (name: string, message: Buffer) => void
  readonly onEvent: (event: MemberEvent) => void
  /** Called for each message that says that the member `name` is alive, even if that is this member. */
  readonly onAlive?: (name: string) => void
}

/** How long a dead member is remembered, so that late gossip does not revive it, and how long a successor waits. */
const retention: Duration = 30 * second

/** Further members are ignored, so that invented names cannot fill the memory. */
const capacity = 1000

/** The members that this one knows, in the order in which it has heard of them. */
export class MemberTable {
  readonly #options: MemberTableOptions
  readonly #records = new Map<string, Member>()
  readonly #countdowns = new Map<string, Suspicion & { readonly timer: Timer }>()
  /**
   * Newer processes that have asked for a name that is in use. For example, a pod restarts with another IP address
   * before anyone has missed it. It gets its name back as soon as the previous address is in doubt.
   */
  readonly #successors = new Map<string, { readonly info: MemberInfo; readonly until: Instant }>()

  constructor(options: MemberTableOptions) {
    this.#options = options
    this.#records.set(options.self.name, { ...options.self, status: 'alive', since: options.clock.now() })
  }

  get self(): Member {
    // This member's own record is never removed.
    return this.get(this.#options.self.name) as Member
  }

  get(name: string): Member | undefined {
    return this.#records.get(name)
  }

  /** All members, including this one and those that died lately. */
  all(): readonly Member[] {
    return [...this.#records.values()]
  }

  /** The members that are alive or suspect, including this one. */
  participants(): readonly Member[] {
    return this.all().filter(takesPart)
  }

  /** Spreads the message that this member is alive. */
  announce(): void {
    this.#options.onAlive?.(this.self.name)
    this.#options.broadcast(this.self.name, encodeAlive(this.self))
  }

  /** Call this method when a message says that a member is alive. */
  alive(info: MemberInfo): void {
    this.#options.onAlive?.(info.name)
    if (!hasValidVersions(info)) return
    const record = this.get(info.name)
    if (record === undefined) this.#admit(info)
    else if (takesPart(record) && !isSameAddress(info, record)) this.#contestName(info, record)
    else this.#weigh(aliveClaim(info), record)
  }

  /** Call this method when another member, or this one, doubts that a member is alive. */
  suspect(accusation: Accusation): void {
    const { name } = accusation
    if (this.get(name)?.status === 'alive' && this.#successorOf(name) !== undefined) this.dead(accusation)
    else this.#accuse(accusation, 'suspect')
  }

  /** Call this method when another member, or this one, declares a member dead. */
  dead(accusation: Accusation): void {
    // The protocol has no message for leaving: a member that leaves declares itself dead.
    this.#accuse(accusation, accusation.from === accusation.name ? 'left' : 'dead')
  }

  /** Merges another member's list. That member may have been cut off, so its dead members only become suspect here. */
  merge(members: readonly KnownMember[]): void {
    for (const member of members) {
      if (member.status === 'alive') this.alive(member)
      else if (member.status === 'left') this.dead({ ...member, from: member.name })
      else this.suspect({ ...member, from: this.self.name })
    }
  }

  /** Declares this member dead, so that the others do not have to find out. */
  leave(): void {
    if (takesPart(this.self)) this.#adopt({ ...this.self, status: 'left', from: this.self.name })
  }

  /** Forgets the other members that died or left more than `retention` ago. */
  forgetDead(): void {
    const cutoff = this.#options.clock.now() - retention
    for (const [name, record] of this.#records)
      if (!takesPart(record) && record.since < cutoff && record !== this.self) this.#records.delete(name)
  }

  /** Ends all timers. */
  close(): void {
    for (const { timer } of this.#countdowns.values()) timer.cancel()
    this.#countdowns.clear()
  }

  #admit(info: MemberInfo): void {
    if (this.#records.size < capacity) this.#adopt(aliveClaim(info))
  }

  #accuse({ name, incarnation, from }: Accusation, status: Claim['status']): void {
    const record = this.get(name)
    if (record !== undefined) this.#weigh({ ...record, incarnation, status, from }, record)
  }

  #weigh(claim: Claim, record: Member): void {
    if (record === this.self) this.#defendSelf(claim)
    else if (claim.status === 'suspect' && record.status === 'suspect') this.#addAccuser(claim, record)
    else if (overrides(claim, record)) this.#adopt(claim)
  }

  /** Makes a claim the record of its member. */
  #adopt(claim: Claim): void {
    const { from, ...member } = claim
    const { name, status } = member
    const before = this.get(name)
    const after = { ...member, since: before?.status === status ? before.since : this.#options.clock.now() }
    this.#countdowns.get(name)?.timer.cancel()
    this.#countdowns.delete(name)
    this.#options.broadcast(name, encodeClaim(claim))
    this.#records.set(name, after)
    if (status === 'suspect')
      this.#countDown(after, { since: after.since, accusers: [from], clusterSize: this.participants().length })
    const type = changeBetween(before, after)
    if (type !== undefined) this.#options.onEvent({ type, member: after })
    if (type === 'left') this.#handOverName(name)
  }

  /** Answers a false claim about this member with an incarnation that wins against it. */
  #defendSelf(claim: Claim): void {
    const { self } = this
    if (!takesPart(self) || !misrepresents(claim, self)) return
    this.#records.set(self.name, { ...self, incarnation: Math.min(claim.incarnation + 1, maxInteger) })
    this.announce()
  }

  #addAccuser(claim: Claim, record: Member): void {
    const countdown = this.#countdowns.get(record.name)
    if (countdown === undefined || isConclusive(countdown)) return
    if (overrides(record, claim) || countdown.accusers.includes(claim.from)) return
    countdown.timer.cancel()
    this.#countDown(record, { ...countdown, accusers: [...countdown.accusers, claim.from] })
    this.#options.broadcast(record.name, encodeClaim(claim))
  }

  #countDown(record: Member, suspicion: Suspicion): void {
    const { clock, probeInterval, self } = this.#options
    const timer = clock.at(deadlineOf(suspicion, probeInterval), () => this.dead({ ...record, from: self.name }))
    this.#countdowns.set(record.name, { ...suspicion, timer })
  }

  /** Handles a process that uses the name of a running member at another address. */
  #contestName(info: MemberInfo, holder: Member): void {
    const { clock, onEvent, self } = this.#options
    const claim = aliveClaim(info)
    if (holder === this.self) {
      if (misrepresents(claim, holder)) onEvent({ type: 'conflict', member: holder, other: info })
      this.#defendSelf(claim)
      return
    }
    const isNewer = overrides(claim, holder)
    if (isNewer) this.#successors.set(holder.name, { info, until: clock.now() + retention })
    if (isNewer && holder.status === 'suspect') this.dead({ ...holder, from: self.name })
    else onEvent({ type: 'conflict', member: holder, other: info })
  }

  #handOverName(name: string): void {
    const successor = this.#successorOf(name)
    this.#successors.delete(name)
    if (successor !== undefined) this.alive(successor)
  }

  #successorOf(name: string): MemberInfo | undefined {
    const successor = this.#successors.get(name)
    return successor !== undefined && this.#options.clock.now() <= successor.until ? successor.info : undefined
  }
}

function changeBetween(before: Member | undefined, after: Member): 'joined' | 'left' | 'updated' | undefined {
  if (takesPart(before) !== takesPart(after)) return takesPart(after) ? 'joined' : 'left'
  return before?.meta.equals(after.meta) ? undefined : 'updated'
}

function aliveClaim(info: MemberInfo): Claim {
  return { ...info, status: 'alive', from: info.name }
}

function encodeClaim(claim: Claim): Buffer {
  if (claim.status === 'alive') return encodeAlive(claim)
  return encodeAccusation(claim.status === 'suspect' ? 'suspect' : 'dead', claim)
}

/** Alertmanager ignores a member unless it announces all six numbers, and a possible range of versions. */
function hasValidVersions({ versions }: MemberInfo): boolean {
  const [oldest = 0, newest = 0] = versions
  return versions.length >= 6 && oldest >= 1 && oldest <= newest
}
