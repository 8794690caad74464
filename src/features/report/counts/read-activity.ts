// Turns the entries of the history into firings, notifications and pages. It retains only the alerts that fire, or have
// just ended.

import { matchRoutes, walkRoutes } from '../../../alerting/routing/route.ts'
import { type DeliveryPath, pathOfKey } from '../../../model/delivery-path.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { isEarlyAcknowledgement } from '../../history/early-acknowledgement.ts'
import type { HistoryKind } from '../../history/history-entry.ts'
import type { WireHistoryDetails } from '../../history/schema.ts'
import type { CurrentItem } from '../../simulation/api/simulation-workers.ts'
import type { ReceiverFilter } from '../receiver-filter.ts'
import { isAfterPeriod, type Period, type ReportQuery, type ReportSource } from '../report-source.ts'
import { thresholds } from '../thresholds.ts'
import { type Message, type Page, Pages } from './pages.ts'
import { labelParser, type ScannedEntry, scanEntries } from './scan-entries.ts'

/** An episode, and what happened during it. If it goes on, `to` is the end of the report. */
export interface Firing {
  readonly labels: LabelSet
  readonly from: Instant
  to: Instant
  /** Since the end of the alert's previous firing. Infinite if that was long ago. */
  readonly gap: Duration
  acknowledgedAt: Instant | undefined
  /** Set if the alert still fires. It has the acknowledgement in force, which may be older than the history. */
  current?: Pick<CurrentItem, 'acknowledgement'>
  /**
   * Whether a receiver still had the alert's previous firing. `DiskFull` is sent at 10:00, resolves at 10:02, and
   * returns at 10:03. The flush at 10:05 finds nothing new, so this firing needs no notification.
   */
  readonly isAlreadyKnown: boolean
  /**
   * What the routes of its time did, if a flush has held it back or discarded it. `lost` means that no route took
   * it, and the root route had no integrations.
   */
  routing?: 'taken' | 'lost'
  readonly targets: Target[]
}

/** An integration that was notified of a firing, with its numbers in the period. */
interface Target extends Pick<SentNotification, 'receiver' | 'integration' | 'isSelected'> {
  sent: number
  repeats: number
}

export interface SentNotification {
  readonly at: Instant
  readonly receiver: string
  readonly integration: string
  readonly groupKey: string
  readonly path: DeliveryPath
  /** Whether it belongs to the receiver that the report is about. */
  readonly isSelected: boolean
  readonly alerts: readonly LabelSet[]
  /** The firing alerts that were new to the integration. */
  readonly added: readonly LabelSet[]
  /** The alerts without which it would not have been sent: the new and the resolved ones, or in a repeat all. */
  readonly causes: readonly LabelSet[]
  readonly isFiring: boolean
  /** Whether it asks for someone's attention: it has a new alert, or is a repeat. */
  readonly isCall: boolean
}

export interface ActivityListener {
  /** Called when a silence is created, changed or expired. */
  setSilence(silence: WireHistoryDetails): void
  deleteSchedule(schedule: WireHistoryDetails): void
  /** Called for each firing that reaches into the period, in the order of their ends. */
  addFiring(firing: Readonly<Firing>): void
  /** Also called for notifications outside the period. */
  addNotification(notification: SentNotification): void
  /** Called for each page of the period, once nothing more can happen to it. */
  addPage(page: Page): void
}

const kinds: readonly HistoryKind[] = [
  'alert firing',
  'alert resolved',
  'alert expired',
  'alert acknowledged',
  'acknowledgement ended',
  'notification sent',
  'notification held',
  'end not sent',
  'alerts suppressed',
  'silence created',
  'silence changed',
  'silence expired',
  'schedule deleted',
]

/** An alert that has just ended. */
interface End {
  readonly at: Instant
  readonly firing: Firing
  /** True while a receiver has the alert as firing, and no flush has dealt with its end. */
  isUnnoticed: boolean
}

/**
 * Reads the whole history. An alert of the period may have begun, and been acknowledged, at any time before, and its
 * page may have been answered at any time after.
 */
export async function readActivity(
  { config, history, historyStart, current }: ReportSource,
  query: ReportQuery & { readonly selects: ReceiverFilter; readonly isUnroutedGroup: (key: string) => boolean },
  listener: ActivityListener,
): Promise<void> {
  const { from, to, now, selects } = query
  const isInPeriod = (at: Instant): boolean => at >= from && !isAfterPeriod(query, at)
  const open = new Map<string, Firing>()
  const ends = new Map<string, End>()
  /** The acknowledgements of alerts that did not fire. */
  const acknowledged = new Map<string, Period>()
  const pages = new Pages(config.route, (page) => isInPeriod(page.at) && listener.addPage(page))
  const endRetention = walkRoutes(config.route).reduce(
    (max, each) => Math.max(max, each.groupInterval),
    thresholds.flapGap,
  )
  let evictedAt = 0

  function begin(labels: LabelSet, at: Instant): void {
    const { fingerprint } = labels
    if (open.has(fingerprint)) return
    const previous = ends.get(fingerprint)
    const gap = at - (previous?.at ?? Number.NEGATIVE_INFINITY)
    const isBrief =
      previous !== undefined && matchRoutes(config.route, labels).some((route) => gap <= route.groupInterval)
    if (isBrief) pages.returned(labels)
    else if (previous) pages.forget(labels, previous.at)
    ends.delete(fingerprint)
    const isAlreadyKnown = isBrief && previous.isUnnoticed
    open.set(fingerprint, { labels, from: at, to, gap, acknowledgedAt: undefined, isAlreadyKnown, targets: [] })
    const early = acknowledged.get(fingerprint)
    if (early && isEarlyAcknowledgement(early.from, at)) acknowledge(labels, { ...early, from: at })
    acknowledged.delete(fingerprint)
  }

  function acknowledge(labels: LabelSet, period: Period): void {
    const firing = open.get(labels.fingerprint)
    if (firing === undefined) {
      acknowledged.set(labels.fingerprint, period)
      return
    }
    firing.acknowledgedAt ??= period.from
    pages.acknowledged(labels, period)
  }

  function end({ fingerprint }: LabelSet, at: Instant): void {
    const firing = open.get(fingerprint)
    if (firing === undefined) return
    open.delete(fingerprint)
    ends.set(fingerprint, { at, firing, isUnnoticed: firing.isAlreadyKnown || firing.targets.length > 0 })
    firing.to = Math.min(at, to)
    if (at >= from && !isAfterPeriod(query, firing.from)) listener.addFiring(firing)
    if (at - evictedAt < endRetention) return
    evictEndsBefore(evictedAt)
    evictedAt = at
  }

  function evictEndsBefore(time: Instant): void {
    for (const [fingerprint, { at, firing }] of ends) {
      if (at >= time) continue
      ends.delete(fingerprint)
      pages.forget(firing.labels, at)
    }
  }

  function noticeEnd({ fingerprint }: LabelSet): void {
    const ended = ends.get(fingerprint)
    if (ended) ended.isUnnoticed = false
  }

  /**
   * Returns the firing of an alert if a message lists it as firing. That is not always the state at its time: a retry
   * at 10:03 still has `DiskFull` as firing, although it has resolved at 10:02.
   */
  function firingIn({ ended }: ScannedEntry, { fingerprint }: LabelSet): Firing | undefined {
    return ended?.has(fingerprint) ? undefined : (open.get(fingerprint) ?? (ended && ends.get(fingerprint)?.firing))
  }

  function tellEnd(message: Message, labels: LabelSet): void {
    noticeEnd(labels)
    pages.endedFor(message, labels)
    if (open.has(labels.fingerprint)) pages.returned(labels)
  }

  function notify(entry: ScannedEntry): void {
    const { at, alerts, receiver, integration, groupKey } = entry
    const isSelected = selects(entry)
    const message = { at, receiver, path: pathOfKey(groupKey), laterSteps: entry.laterSteps, isSelected }
    // A digest has a key of its own, under which everything is new.
    const recorded = message.path.kind === 'group' ? entry.added : undefined
    const isNew = recorded && (({ fingerprint }: LabelSet): boolean => recorded === true || recorded.has(fingerprint))
    const firing: LabelSet[] = []
    const added: LabelSet[] = []
    const ended: LabelSet[] = []
    const targets: Target[] = []
    for (const labels of alerts) {
      const known = firingIn(entry, labels)?.targets
      if (known === undefined) {
        ended.push(labels)
        tellEnd(message, labels)
        continue
      }
      let target = known.find(
        (each) => each.receiver === receiver && each.integration === integration && each.isSelected === isSelected,
      )
      if (target === undefined && isNew?.(labels) !== false) added.push(labels)
      if (target === undefined) {
        target = { receiver, integration, isSelected, sent: 0, repeats: 0 }
        known.push(target)
      }
      firing.push(labels)
      targets.push(target)
    }
    pages.sent(message, firing, isNew)
    // The entry has a reason only if this instance of the cluster has sent the notification.
    const isRepeat = added.length + ended.length === 0
    for (const target of isInPeriod(at) ? targets : []) {
      target.sent++
      if (isRepeat) target.repeats++
    }
    listener.addNotification({
      at,
      receiver,
      path: message.path,
      isSelected,
      integration,
      groupKey,
      alerts,
      added,
      causes: isRepeat ? alerts : [...added, ...ended],
      isFiring: targets.length > 0,
      isCall: isRepeat || added.length > 0,
    })
  }

  /** Handles a flush that has sent nothing to a receiver. */
  function withhold(entry: ScannedEntry): void {
    const { at, kind, alerts, receiver, groupKey, details } = entry
    const message = { at, receiver, path: pathOfKey(groupKey), laterSteps: entry.laterSteps }
    const isUnrouted = query.isUnroutedGroup(groupKey)
    // Of these entries, only that of a receiver without integrations has its details.
    const isDiscarded = details !== ''
    if (kind === 'notification held') selects({ ...entry, isHeld: true })
    for (const labels of alerts) {
      const firing = firingIn(entry, labels)
      if (firing && !isUnrouted) firing.routing ??= 'taken'
      else if (firing && isDiscarded) firing.routing = 'lost'
      if (isDiscarded) continue
      noticeEnd(labels)
      if (kind === 'end not sent') tellEnd(message, labels)
      else if (kind === 'alerts suppressed') pages.suppressed(message, labels)
      else if (firing) pages.held(message, labels)
    }
  }

  const parseLabels = labelParser()
  const inForce = new Map<string, CurrentItem['acknowledgement']>()
  for await (const item of current) {
    const { alerts, silence, startsAt = '' } = item
    if (silence !== undefined) listener.setSilence(item)
    if (item.acknowledgement) for (const { fingerprint } of alerts) inForce.set(fingerprint, item.acknowledgement)
    const at = Date.parse(startsAt)
    if (at < historyStart) for (const { labels } of alerts) begin(parseLabels(labels), at)
  }
  await scanEntries(history, { kinds, after: { at: historyStart, id: 0 }, to: now }, (entry) => {
    const { at, kind, alerts, details } = entry
    switch (kind) {
      case 'alert firing':
        for (const labels of alerts) begin(labels, at)
        break
      case 'alert resolved':
      case 'alert expired':
        for (const labels of alerts) end(labels, at)
        break
      case 'alert acknowledged': {
        const { endsAt }: WireHistoryDetails = JSON.parse(details || '{}')
        const period = { from: at, to: endsAt === undefined ? Number.POSITIVE_INFINITY : Date.parse(endsAt) }
        for (const labels of alerts) acknowledge(labels, period)
        break
      }
      case 'acknowledgement ended':
        for (const labels of alerts) pages.acknowledgementEnded(labels)
        break
      case 'notification sent':
        return notify(entry)
      case 'notification held':
      case 'end not sent':
      case 'alerts suppressed':
        return withhold(entry)
      case 'schedule deleted':
        return listener.deleteSchedule(JSON.parse(details || '{}'))
      default:
        listener.setSilence(JSON.parse(details || '{}'))
    }
  })
  evictEndsBefore(Number.POSITIVE_INFINITY)
  for (const firing of open.values()) {
    firing.current = { acknowledgement: inForce.get(firing.labels.fingerprint) }
    if (!isAfterPeriod(query, firing.from)) listener.addFiring(firing)
    pages.forget(firing.labels, now)
  }
}
