// Manages the delivery loops of all groups, and the integrations that they send through. A reload of the configuration
// replaces the integrations, but the delivery loops continue.

import type { AttemptResult, Integration } from '../../../integrations/integration.ts'
import { keepsIncidents } from '../../../integrations/registry.ts'
import { defaultLimit } from '../../../integrations/service.ts'
import { isIndirect } from '../../../model/delivery-path.ts'
import { type IntegrationRef, integrationName, isSameIntegration } from '../../../model/integration-name.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { acknowledgedName } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { type Timer, withTimeout } from '../../../platform/event-loop/clock.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import { findUpdate, type NotificationUpdate } from '../deduplication/notification-update.ts'
import type { DeliveryLayer, GroupHandle } from '../delivery-layer.ts'
import type { DeliveryStatusOf } from '../delivery-status.ts'
import { listedIn } from '../digests/held-alert.ts'
import { soleTurns } from '../turns.ts'
import { DeliveryLoop, type DeliveryLoopOptions, type LoopActivity, type LoopDependencies } from './delivery-loop.ts'
import { type Closing, FinalResolution } from './final-resolution.ts'
import { Outgoing, type OutgoingSources } from './outgoing.ts'
import { DeadLetterAttempt, type Redelivery } from './redelivery.ts'
import { type DeferredMail, Remainder } from './remainder.ts'
import { Sender } from './sender.ts'
import { ServiceQueue } from './service-queue.ts'

/**
 * How long the resend of a dead letter waits for its turn in a cluster. After this time, the person is asked to try
 * again.
 */
const resendPatience: Duration = 5 * second

/** An integration, with its last notification of a group and the delivery that is in progress. */
export interface Target {
  readonly integration: IntegrationRef
  readonly sendResolved: boolean
  /** The entry in the notification log. */
  readonly last: LastNotification | undefined
  /** Undefined if nothing is being delivered. */
  readonly activity: LoopActivity | undefined
}

/** A `Target`, with the delivery status of each alert. */
export type Recipient = Target & { readonly deliveryStatusOf: DeliveryStatusOf }

export type DeliveryOptions = DeliveryLoopOptions & OutgoingSources & Pick<LoopDependencies, 'turns'>

/**
 * Runs a delivery loop for each pair of a group and an integration that has something to deliver. The loops do not wait
 * for each other.
 */
export class DeliveryLoops implements DeliveryLayer {
  readonly #options: DeliveryOptions
  /**
   * The loops of each group. The arrays are changed in place, so that the garbage collector frees finished loops early
   * (docs/HAZARDS.md).
   */
  readonly #loops = new Map<GroupHandle, DeliveryLoop[]>()
  /** The integrations of the current configuration, by receiver. */
  #senders: ReadonlyMap<string, readonly Sender[]> = new Map()
  /** The queues of their services, by `Service.key`. A reload keeps those still in use, but ends their pauses. */
  #queues: ReadonlyMap<unknown, ServiceQueue> = new Map()
  /** Integrations of earlier configurations that still have attempts under way. */
  readonly #replacedSenders = new Set<Sender>()
  /**
   * Promises that resolve when the loops of released groups have ended, and when replaced integrations are closed.
   * `drained` waits for these promises, and for the loops in `#loops`.
   */
  readonly #ending = new Set<Promise<void>>()
  /** The resends of dead letters that are in progress, by the keys of their entries in the notification log. */
  readonly #resends = new Map<string, Promise<unknown>>()
  /** The remainders of mails that are being retried, by the same keys. */
  readonly #remainders = new Map<string, Remainder>()
  /** The resolutions of `closeIncident` that are being sent, by the same keys. */
  readonly #closings = new Map<string, FinalResolution>()
  /** For each integration, its `LoopDependencies.backoffs`. */
  readonly #backoffs = new Map<string, Set<() => void>>()
  /** The notifications that are being sent through a step, a rota or a fallback, by the keys of their groups. */
  readonly #indirectAttempts = new Map<string, readonly Notification[]>()

  constructor(options: DeliveryOptions) {
    this.#options = options
  }

  /**
   * Replaces the integrations of all receivers. Attempts that are under way are finished through the previous
   * integrations, unless they hang at a URL that has changed.
   */
  replaceIntegrations(receivers: ReadonlyMap<string, readonly Integration[]>): void {
    const { clock, bus, random } = this.#options
    const replaced = [...this.#senders.values()].flat()
    const queues = new Map<unknown, ServiceQueue>()
    const senderFor = (receiver: string, integration: Integration): Sender => {
      const { name, index, service } = integration
      const { key = integration, limit = defaultLimit } = service ?? {}
      const queue = queues.getOrInsertComputed(
        key,
        () => this.#queues.get(key) ?? new ServiceQueue({ clock, random, limit }),
      )
      return new Sender({ integration, ref: { receiver, name, index }, queue, clock, bus })
    }
    this.#senders = new Map(
      Array.from(receivers, ([receiver, entries]) => [receiver, entries.map((each) => senderFor(receiver, each))]),
    )
    if (replaced.length > 0) this.#options.turns.endPauses?.()
    for (const loops of this.#loops.values()) for (const loop of loops) loop.followReload()
    for (const [key, queue] of this.#queues) {
      if (queues.has(key)) queue.resume()
      else queue.close()
    }
    this.#queues = queues
    for (const sender of replaced) {
      this.#replacedSenders.add(sender)
      this.#trackEnd(sender.drain().finally(() => this.#replacedSenders.delete(sender)))
    }
    for (const sender of this.#replacedSenders) {
      const { receiver, name, index } = sender.ref
      const next = this.#senders.get(receiver)?.find(({ ref }) => ref.name === name && ref.index === index)
      if (next !== undefined) sender.replaceWith(next)
    }
  }

  async notify(notification: Notification, group: GroupHandle): Promise<boolean> {
    const senders = this.#sendersFor(notification)
    const [only, ...others] = senders
    // Fast path: most receivers have one integration, so there are no results to combine.
    if (only !== undefined && others.length === 0) return this.notifyOne(notification, group, only.ref)
    if (this.#senders.get(notification.receiver)?.length === 0)
      this.#options.bus.emit({ type: 'notification discarded', notification })
    const results = await Promise.all(senders.map(({ ref }) => this.notifyOne(notification, group, ref)))
    return results.every(Boolean)
  }

  /** Like `notify`, for one integration of the receiver. */
  notifyOne(notification: Notification, group: GroupHandle, integration: IntegrationRef): Promise<boolean> {
    return this.#loopFor(group, integration).notify(new Outgoing(notification, integration, this.#options))
  }

  /** Like `notifyOne`, for a resolution from `IncidentCloser`. */
  closeIncident(closing: Closing, handle: GroupHandle): Promise<boolean> {
    return this.#loopFor(handle, closing.integration).notify(new FinalResolution(closing, this.#options))
  }

  /** Whether an integration has `send_resolved: true`. Undefined if the configuration does not use the integration. */
  sendsResolved(integration: IntegrationRef): boolean | undefined {
    return this.#findSender(integration)?.sendResolved
  }

  /**
   * Returns the integrations to which a notification goes.
   * @param group undefined if the group does not exist
   */
  targetsOf(notification: Notification, group: GroupHandle | undefined): readonly Target[] {
    const loops = (group && this.#loops.get(group)) ?? []
    return this.#sendersFor(notification).map(({ ref: integration, sendResolved }) => ({
      integration,
      sendResolved,
      last: this.#options.notificationLog.last(notification.groupKey, integration),
      activity: loops.find((loop) => isSameIntegration(loop.integration, integration))?.activity,
    }))
  }

  /** Returns the attempts of a group that are under way on indirect paths. The log has no entries for them yet. */
  indirectAttemptsOf(group: string): readonly Notification[] {
    return this.#indirectAttempts.get(group) ?? []
  }

  /** Returns the receivers of all `indirectAttemptsOf`. */
  receiversOfIndirectAttempts(): readonly string[] {
    return [...this.#indirectAttempts.values()].flat().map(({ receiver }) => receiver)
  }

  /** Returns what the loop of a digest is doing. A digest goes to one integration, so it has only one loop. */
  activityOf(digest: GroupHandle): LoopActivity | undefined {
    return this.#loops.get(digest)?.[0]?.activity
  }

  /**
   * Returns what a loop would send and record for a notification. The result has no `alerts` if only the notification
   * log would change.
   */
  updateFor(
    notification: Notification,
    { last, sendResolved }: Pick<Target, 'last' | 'sendResolved'>,
  ): NotificationUpdate | undefined {
    return findUpdate(notification, { last, sendResolved, isAcknowledged: this.#options.isAcknowledged(notification) })
  }

  /**
   * Sends a dead letter again, with one attempt in a separate loop. The group's own loop waits meanwhile. Resolves with
   * undefined after a success, and otherwise with the reason why nothing was sent.
   */
  async redeliver(redelivery: Redelivery): Promise<string | undefined> {
    const { integration, notification, unsent } = redelivery
    const sendResolved = this.sendsResolved(integration)
    if (sendResolved === undefined) return 'the configuration no longer uses its integration'
    const key = entryKey(notification.groupKey, integration)
    const others = [...this.#loops.values()].flat()
    if (others.some((loop) => loop.isSending(key)) || this.#resends.has(key)) return 'it is being sent already'
    const handle = {}
    const loop = this.#loopFor(handle, integration)
    // The dead letter reports `DiskFull` as resolved at 10:03. The group's own retry from 10:00 still has it as firing,
    // and must look up the current state before its next attempt.
    const resend = new DeadLetterAttempt(redelivery, this.#options, () => {
      for (const { latest } of others) if (latest?.key === key) latest.followAlerts()
    })
    const ended = loop.notify(resend)
    this.#resends.set(key, ended)
    await withTimeout(resendPatience, ended, this.#options.clock)
    const isLate = loop.size > 0
    this.release(handle)
    const isDelivered = await ended
    this.#resends.delete(key)
    const { result } = resend
    if (result !== undefined) return result.sent ? undefined : result.error
    if (isLate) return 'the cluster is about to try this integration: send it again in a moment'
    if (!isDelivered) return 'its alerts are silenced, inhibited or muted, or go to another receiver now'
    return sendResolved || unsent().length === 0
      ? 'the integration knows the present state of its alerts: discard it'
      : 'its alerts have resolved or are suppressed, and the integration has no send_resolved'
  }

  /**
   * Makes one attempt with a mail for the recipients that were refused for now, in a separate loop. The result is
   * undefined if no alert is left to send, or if it is cancelled first.
   */
  deliverRemainder(mail: DeferredMail): Timer & { result: Promise<AttemptResult | undefined> } {
    const remainder = new Remainder(mail, this.#options)
    const { key, integration } = remainder
    const handle = {}
    const cancel = (): void => this.release(handle)
    this.#remainders.set(key, remainder)
    // Only this instance has the mail, so it needs no turn. A success of another group does not end its wait either.
    const loop = this.#openLoop(handle, integration, { turns: soleTurns, backoffs: new Set() })
    const result = loop.notify(remainder).then(() => {
      if (this.#remainders.get(key) === remainder) this.#remainders.delete(key)
      return remainder.result
    })
    return { result, cancel }
  }

  /** How many notifications wait to be sent, or are being sent. */
  get pending(): number {
    let pending = 0
    for (const loops of this.#loops.values()) for (const loop of loops) pending += loop.size
    return pending
  }

  drop(group: GroupHandle): void {
    for (const loop of this.#loops.get(group) ?? []) loop.drop()
  }

  release(group: GroupHandle): void {
    for (const loop of this.#loops.get(group) ?? []) {
      loop.cancel()
      this.#trackEnd(loop.drained())
    }
    this.#loops.delete(group)
  }

  /**
   * Resolves when no attempt is under way. Only useful during the shutdown, after the groups have stopped. While groups
   * are running, new attempts can start at any time.
   */
  async drained(): Promise<void> {
    const loops = [...this.#loops.values()].flat()
    await Promise.allSettled([...loops.map((loop) => loop.drained()), ...this.#ending, ...this.#resends.values()])
  }

  /** Aborts the attempts under way, and closes the integrations. */
  async close(): Promise<void> {
    for (const group of [...this.#loops.keys()]) this.release(group)
    const senders = [...this.#senders.values(), [...this.#replacedSenders]].flat()
    const closed = senders.map((sender) => sender.close())
    for (const queue of this.#queues.values()) queue.close()
    await Promise.all(closed)
  }

  /**
   * Returns the senders of the notification's receiver. A digest goes only to the integration that it was held for,
   * unless a fallback stands in.
   */
  #sendersFor({ receiver, digestOf, path, groupLabels }: Notification): readonly Sender[] {
    const senders = this.#senders.get(receiver) ?? []
    // A notice never resolves, so this one would stay open as a second incident beside the one that it is about.
    if (path.kind === 'notice' && groupLabels.get(alertNameLabel) === acknowledgedName)
      return senders.filter(({ ref }) => !keepsIncidents(ref.name))
    return digestOf?.receiver === receiver ? senders.filter(({ ref }) => isSameIntegration(ref, digestOf)) : senders
  }

  #loopFor(group: GroupHandle, integration: IntegrationRef): DeliveryLoop {
    const known = this.#loops.get(group)?.find((loop) => isSameIntegration(loop.integration, integration))
    if (known !== undefined) return known
    const name = `${integration.receiver}/${integrationName(integration)}`
    const backoffs = this.#backoffs.getOrInsertComputed(name, () => new Set())
    return this.#openLoop(group, integration, { turns: this.#options.turns, backoffs })
  }

  #openLoop(
    group: GroupHandle,
    integration: IntegrationRef,
    dependencies: Pick<LoopDependencies, 'turns' | 'backoffs'>,
  ): DeliveryLoop {
    const loops = this.#loops.get(group) ?? []
    const loop = new DeliveryLoop(this.#options, {
      integration,
      turns: dependencies.turns,
      backoffs: dependencies.backoffs,
      findSender: () => this.#findSender(integration),
      onAttempt: this.#noteAttempt,
      onIdle: (idle) => this.#forget(group, idle),
      conflictingAttemptOf: (outgoing) =>
        outgoing instanceof DeadLetterAttempt ? undefined : this.#conflictingAttemptOf(outgoing),
    })
    loops.push(loop)
    this.#loops.set(group, loops)
    return loop
  }

  /**
   * Returns the attempt that a notification must wait for, so that no alert is sent twice: that of a dead letter, a
   * `Remainder` or a `FinalResolution` with the same key or, for a digest, any message with one of its alerts.
   */
  #conflictingAttemptOf({ key, integration, notification }: Outgoing): Promise<unknown> | undefined {
    const hasOthers = this.#resends.size + this.#remainders.size + this.#closings.size > 0
    const other = hasOthers
      ? (this.#resends.get(key) ?? this.#remainders.get(key)?.attempt ?? this.#closings.get(key)?.holdBack())
      : undefined
    if (other !== undefined || notification.path.kind !== 'digest') return other
    const listed = new Set(listedIn(notification).map(({ labels }) => labels.fingerprint))
    return this.#loops
      .values()
      .flatMap((loops) => loops.filter((loop) => isSameIntegration(loop.integration, integration)))
      .map((loop) => loop.attemptWith(listed))
      .find((attempt) => attempt !== undefined)
  }

  readonly #noteAttempt = (outgoing: Outgoing, attempt: Promise<unknown>): void => {
    const { key, notification } = outgoing
    const closing = this.#closings.size > 0 ? this.#closings.get(key) : undefined
    if (closing !== undefined) closing.overtakenBy = attempt
    if (outgoing instanceof FinalResolution) {
      this.#closings.set(key, outgoing)
      void attempt.then(() => this.#closings.get(key) === outgoing && this.#closings.delete(key))
    }
    if (!isIndirect(notification.path)) return
    const { group } = notification.path
    const forget = (): void => {
      const attempts = this.indirectAttemptsOf(group)
      if (attempts.length === 1) this.#indirectAttempts.delete(group)
      else this.#indirectAttempts.set(group, attempts.toSpliced(attempts.indexOf(notification), 1))
    }
    this.#indirectAttempts.set(group, [...this.indirectAttemptsOf(group), notification])
    attempt.then(forget, forget)
  }

  #forget(group: GroupHandle, loop: DeliveryLoop): void {
    const loops = this.#loops.get(group) ?? []
    if (loops.includes(loop)) loops.splice(loops.indexOf(loop), 1)
    if (loops.length === 0) this.#loops.delete(group)
  }

  #findSender(integration: IntegrationRef): Sender | undefined {
    return this.#senders.get(integration.receiver)?.find(({ ref }) => isSameIntegration(ref, integration))
  }

  #trackEnd(end: Promise<void>): void {
    const tracked = end.finally(() => this.#ending.delete(tracked))
    this.#ending.add(tracked)
  }
}
