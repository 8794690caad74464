// Decides which members are alive, from what they say about each other. The rules are those of SWIM
// (https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf) as memberlist applies them (state.go):
//
// - A member that does not answer becomes suspect. Later it is declared dead: the more members suspect it, the sooner.
// - A member that is accused raises its incarnation and says that it is alive. That refutes the accusation everywhere.
// - A member that leaves declares itself dead, and is not suspected any more.
//
// In addition, a member that restarts under its name at another address takes over as soon as the former address is
// suspect. memberlist waits for the next exchange of the state, and until then, the member would notify on its own.
//
// Contains code derived from hashicorp/memberlist, Copyright IBM Corp. 2013, 2026: see NOTICE.
// SPDX-License-Identifier: MPL-2.0

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import {
  type Accusation,
  encodeAccusation,
  encodeAlive,
  type KnownMember,
  type MemberInfo,
  type MemberStatus,
} from './message.ts'
import { maxInteger } from './msgpack.ts'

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
  /**
   * Called for each message that says that a member is alive, with the name of that member. This includes messages
   * about this member itself.
   */
  readonly onAlive?: (name: string) => void
}

/** How long dead members are remembered, so that no late message about them brings them back. */
const deadMemory: Duration = 30_000

/**
 * The number of probe intervals after which a suspect member is declared dead, if enough others suspect it, too.
 * Clusters of more than ten members wait longer.
 */
const suspicionMultiplier = 4

/** The factor by which a suspicion lasts longer if no other member confirms it. */
const maxSuspicionMultiplier = 6

/** How many other members have to confirm a suspicion so that it lasts only the shortest time. */
const wantedConfirmations = suspicionMultiplier - 2

/** No real cluster has this many members. The limit protects the memory from messages about invented members. */
const maxMembers = 1000

interface Suspicion {
  readonly startedAt: Instant
  readonly shortest: Duration
  readonly longest: Duration
  readonly wanted: number
  /** The names of the members that have reported this suspicion. */
  readonly accusers: Set<string>
  timer: Timer
}

export class MemberTable {
  readonly #options: MemberTableOptions
  readonly #members = new Map<string, Member>()
  readonly #suspicions = new Map<string, Suspicion>()
  /** For members with a conflict, the newer process that has claimed the name. */
  readonly #successors = new Map<string, { readonly info: MemberInfo; readonly seenAt: Instant }>()
  #hasLeft = false

  constructor(options: MemberTableOptions) {
    this.#options = options
    const { self, clock } = options
    this.#members.set(self.name, { ...self, status: 'alive', since: clock.now() })
  }

  get self(): Member {
    return this.#members.get(this.#options.self.name) as Member
  }

  get(name: string): Member | undefined {
    return this.#members.get(name)
  }

  /** All members, including this one and those that died lately. */
  all(): readonly Member[] {
    return [...this.#members.values()]
  }

  /** The members that take part, including this one. As in memberlist, suspect members take part, too. */
  participants(): readonly Member[] {
    return this.all().filter(({ status }) => status === 'alive' || status === 'suspect')
  }

  /** Spreads the message that this member is alive. */
  announce(): void {
    this.#options.onAlive?.(this.self.name)
    this.#broadcast(this.self.name, encodeAlive(this.self))
  }

  /** Call this method when a message says that a member is alive. */
  alive(info: MemberInfo): void {
    this.#options.onAlive?.(info.name)
    const [minVersion = 0, maxVersion = 0] = info.versions
    // Members that do not state valid protocol versions are ignored, as in Alertmanager.
    if (info.versions.length < 6 || minVersion === 0 || minVersion > maxVersion) return
    if (info.name === this.self.name) {
      this.#refuteIfWrong(info)
      return
    }
    const known = this.#members.get(info.name)
    if (known === undefined && this.#members.size >= maxMembers) return
    if (known !== undefined && (known.ip !== info.ip || known.port !== info.port) && !isGone(known)) {
      this.#conflict(known, info)
      return
    }
    const hasMoved = known !== undefined && (known.ip !== info.ip || known.port !== info.port)
    if (known !== undefined && info.incarnation <= known.incarnation && !hasMoved) return
    this.#endSuspicion(info.name)
    this.#broadcast(info.name, encodeAlive(info))
    const member = this.#set(info, 'alive')
    if (known === undefined || isGone(known)) this.#options.onEvent({ type: 'joined', member })
    else if (!known.meta.equals(info.meta)) this.#options.onEvent({ type: 'updated', member })
  }

  /** Call this method when another member, or this one, doubts that a member is alive. */
  suspect(accusation: Accusation): void {
    const { name, incarnation, from } = accusation
    const known = this.#members.get(name)
    if (known === undefined || incarnation < known.incarnation) return
    const suspicion = this.#suspicions.get(name)
    if (suspicion !== undefined) {
      if (this.#confirm(name, suspicion, from)) this.#broadcast(name, encodeAccusation('suspect', accusation))
      return
    }
    if (known.status !== 'alive') return
    if (name === this.self.name) {
      this.#refute(incarnation)
      return
    }
    if (this.#successorOf(name) !== undefined) {
      this.dead(accusation)
      return
    }
    this.#broadcast(name, encodeAccusation('suspect', accusation))
    this.#set({ ...known, incarnation }, 'suspect')
    this.#startSuspicion(name, from)
  }

  /**
   * Call this method when another member, or this one, declares a member dead. A member that declares itself dead
   * leaves the cluster.
   */
  dead(accusation: Accusation): void {
    const { name, incarnation, from } = accusation
    const known = this.#members.get(name)
    if (known === undefined || incarnation < known.incarnation) return
    this.#endSuspicion(name)
    if (isGone(known)) return
    if (name === this.self.name && !this.#hasLeft) {
      this.#refute(incarnation)
      return
    }
    this.#broadcast(name, encodeAccusation('dead', accusation))
    const member = this.#set({ ...known, incarnation }, name === from ? 'left' : 'dead')
    this.#options.onEvent({ type: 'left', member })
    const successor = this.#successorOf(name)
    this.#successors.delete(name)
    if (successor !== undefined) this.alive(successor)
  }

  /**
   * Merges the list of members that another member has sent. Members that are dead in that list only become suspect
   * here.
   */
  merge(members: readonly KnownMember[]): void {
    const { name: from } = this.self
    for (const member of members) {
      const { name, incarnation, status } = member
      if (status === 'alive') this.alive(member)
      else if (status === 'left') this.dead({ name, incarnation, from: name })
      else this.suspect({ name, incarnation, from })
    }
  }

  /** Declares this member dead, so that the others do not have to find out. */
  leave(): void {
    const { name, incarnation } = this.self
    this.#hasLeft = true
    this.dead({ name, incarnation, from: name })
  }

  /** Forgets the members that died or left more than `deadMemory` ago. */
  forgetDead(): void {
    const now = this.#options.clock.now()
    for (const member of this.all()) {
      if (isGone(member) && now - member.since > deadMemory) this.#members.delete(member.name)
    }
  }

  /** Ends all timers. */
  close(): void {
    for (const name of [...this.#suspicions.keys()]) this.#endSuspicion(name)
  }

  /** Handles a message that a member is alive at another address than the known one. */
  #conflict(known: Member, info: MemberInfo): void {
    const { name, incarnation, status } = known
    const isNewer = info.incarnation > incarnation
    if (isNewer) this.#successors.set(name, { info, seenAt: this.#options.clock.now() })
    if (isNewer && status === 'suspect') this.dead({ name, incarnation, from: this.self.name })
    else this.#options.onEvent({ type: 'conflict', member: known, other: info })
  }

  #successorOf(name: string): MemberInfo | undefined {
    const successor = this.#successors.get(name)
    return successor && this.#options.clock.now() - successor.seenAt <= deadMemory ? successor.info : undefined
  }

  /**
   * Handles a message that this member is alive. The message may describe an earlier process with the same name. In
   * that case, the other members have to learn the current address.
   */
  #refuteIfWrong(info: MemberInfo): void {
    const { self } = this
    if (this.#hasLeft || info.incarnation < self.incarnation) return
    const isSame = info.ip === self.ip && info.port === self.port
    if (!isSame) this.#options.onEvent({ type: 'conflict', member: self, other: info })
    if (
      info.incarnation === self.incarnation &&
      isSame &&
      info.meta.equals(self.meta) &&
      info.versions.equals(self.versions)
    )
      return
    this.#refute(info.incarnation)
  }

  #refute(accused: number): void {
    const incarnation = Math.min(Math.max(this.self.incarnation, accused) + 1, maxInteger)
    this.#set({ ...this.self, incarnation }, 'alive')
    this.announce()
  }

  #set(info: MemberInfo, status: MemberStatus): Member {
    const known = this.#members.get(info.name)
    const since = known?.status === status ? known.since : this.#options.clock.now()
    const { name, ip, port, incarnation, meta, versions } = info
    const member = { name, ip, port, incarnation, meta, versions, status, since }
    this.#members.set(name, member)
    return member
  }

  #startSuspicion(name: string, from: string): void {
    const { clock, probeInterval } = this.#options
    const count = this.participants().length
    const shortest = suspicionMultiplier * Math.max(1, Math.log10(count)) * probeInterval
    // A small cluster does not have enough other members to confirm a suspicion.
    const wanted = count - 2 < wantedConfirmations ? 0 : wantedConfirmations
    const longest = wanted === 0 ? shortest : maxSuspicionMultiplier * shortest
    const startedAt = clock.now()
    const timer = this.#deadAt(name, startedAt + longest)
    this.#suspicions.set(name, { startedAt, shortest, longest, wanted, accusers: new Set([from]), timer })
  }

  /** Adds an accuser to a suspicion. Returns true if the accusation is new, and should be passed on. */
  #confirm(name: string, suspicion: Suspicion, from: string): boolean {
    const { accusers, wanted, shortest, longest, startedAt } = suspicion
    if (accusers.size > wanted || accusers.has(from)) return false
    accusers.add(from)
    const share = Math.log(accusers.size) / Math.log(wanted + 1)
    suspicion.timer.cancel()
    suspicion.timer = this.#deadAt(name, startedAt + longest - share * (longest - shortest))
    return true
  }

  #deadAt(name: string, when: Instant): Timer {
    return this.#options.clock.at(when, () => {
      const { incarnation = 0 } = this.#members.get(name) ?? {}
      this.dead({ name, incarnation, from: this.self.name })
    })
  }

  #endSuspicion(name: string): void {
    this.#suspicions.get(name)?.timer.cancel()
    this.#suspicions.delete(name)
  }

  #broadcast(name: string, message: Buffer): void {
    this.#options.broadcast(name, message)
  }
}

function isGone({ status }: Member): boolean {
  return status === 'dead' || status === 'left'
}
