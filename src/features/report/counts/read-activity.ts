// Turns the entries of the history into firings and notifications. It retains only the alerts that fire, or have just
// ended.

import { matchRoutes, walkRoutes } from '../../../alerting/routing/route.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { isEarlyAcknowledgement } from '../../history/early-acknowledgement.ts'
import type { HistoryKind } from '../../history/history-entry.ts'
import type { WireHistoryDetails } from '../../history/schema.ts'
import type { ReceiverFilter } from '../receiver-filter.ts'
import type { Period, ReportSource } from '../report-source.ts'
import { thresholds } from '../thresholds.ts'
import { type ScannedEntry, scanEntries } from './scan-entries.ts'

/** An episode, and what happened during it. If it goes on, `to` is the end of the report. */
export interface Firing {
  readonly labels: LabelSet
  readonly from: Instant
  to: Instant
  /** Since the end of the alert's previous firing. Infinite if that was long ago. */
  readonly gap: Duration
  acknowledgedAt: Instant | undefined
  /**
   * Whether a receiver still had the alert's previous firing. `DiskFull` is sent at 10:00, resolves at 10:02, and
   * returns at 10:03. The flush at 10:05 finds nothing new, so this firing needs no notification.
   */
  readonly isAlreadyKnown: boolean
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
  /** Called for each firing that reaches into the period, in the order of their ends. */
  addFiring(firing: Readonly<Firing>): void
  /** Also called for notifications before the period. */
  addNotification(notification: SentNotification): void
}

const kinds: readonly HistoryKind[] = [
  'alert firing',
  'alert resolved',
  'alert expired',
  'alert acknowledged',
  'notification sent',
  'notification held',
  'end not sent',
  'alerts suppressed',
  'silence created',
  'silence changed',
  'silence expired',
]

/**
 * Reads from `historyStart`, because an alert of the period may have begun, and been acknowledged, at any time before.
 */
export async function readActivity(
  { config, history, historyStart, current }: ReportSource,
  { from, to, selects }: Period & { readonly selects: ReceiverFilter },
  listener: ActivityListener,
): Promise<void> {
  const open = new Map<string, Firing>()
  /** `isUnnoticed` is true while a receiver has the alert as firing, and no flush has dealt with its end. */
  const ends = new Map<string, { readonly at: Instant; isUnnoticed: boolean }>()
  /** When alerts were acknowledged that did not fire. */
  const acknowledged = new Map<string, Instant>()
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
    const isAlreadyKnown =
      previous?.isUnnoticed === true && matchRoutes(config.route, labels).some((route) => gap <= route.groupInterval)
    const acknowledgedAt = isEarlyAcknowledgement(acknowledged.get(fingerprint), at) ? at : undefined
    acknowledged.delete(fingerprint)
    open.set(fingerprint, { labels, from: at, to, gap, acknowledgedAt, isAlreadyKnown, targets: [] })
  }

  function end(firing: Firing, at: Instant): void {
    open.delete(firing.labels.fingerprint)
    ends.set(firing.labels.fingerprint, { at, isUnnoticed: firing.isAlreadyKnown || firing.targets.length > 0 })
    firing.to = at
    if (at >= from) listener.addFiring(firing)
    if (at - evictedAt < endRetention) return
    for (const [fingerprint, ended] of ends) if (ended.at < evictedAt) ends.delete(fingerprint)
    evictedAt = at
  }

  function noticeEnd({ fingerprint }: LabelSet): void {
    const ended = ends.get(fingerprint)
    if (ended) ended.isUnnoticed = false
  }

  function notify(entry: ScannedEntry): void {
    const { at, alerts, receiver, integration, groupKey } = entry
    const isSelected = selects(entry)
    const added: LabelSet[] = []
    const ended: LabelSet[] = []
    const targets: Target[] = []
    for (const labels of alerts) {
      const known = open.get(labels.fingerprint)?.targets
      if (known === undefined) {
        ended.push(labels)
        noticeEnd(labels)
        continue
      }
      let target = known.find(
        (each) => each.receiver === receiver && each.integration === integration && each.isSelected === isSelected,
      )
      if (target === undefined) {
        target = { receiver, integration, isSelected, sent: 0, repeats: 0 }
        known.push(target)
        added.push(labels)
      }
      targets.push(target)
    }
    // The entry has a reason only if this instance of the cluster has sent the notification.
    const isRepeat = added.length + ended.length === 0
    for (const target of at >= from ? targets : []) {
      target.sent++
      if (isRepeat) target.repeats++
    }
    const causes = isRepeat ? alerts : [...added, ...ended]
    listener.addNotification({
      at,
      receiver,
      integration,
      groupKey,
      isSelected,
      alerts,
      added,
      causes,
      isFiring: targets.length > 0,
      isCall: isRepeat || added.length > 0,
    })
  }

  for (const item of current) {
    const { alerts, silence, startsAt = '' } = item
    if (silence !== undefined) listener.setSilence(item)
    const at = Date.parse(startsAt)
    if (at < historyStart) for (const { labels } of alerts) begin(LabelSet.fromRecord(labels), at)
  }
  await scanEntries(history, { kinds, after: { at: historyStart, id: 0 }, to }, (entry) => {
    const { at, kind, alerts, details } = entry
    if (details !== '') return listener.setSilence(JSON.parse(details))
    if (kind === 'notification sent') return notify(entry)
    if (kind === 'notification held') selects({ ...entry, isHeld: true })
    for (const labels of alerts) {
      const firing = open.get(labels.fingerprint)
      if (kind === 'alert firing') begin(labels, at)
      else if (kind === 'alert acknowledged' && firing) firing.acknowledgedAt ??= at
      else if (kind === 'alert acknowledged') acknowledged.set(labels.fingerprint, at)
      else if (kind !== 'alert resolved' && kind !== 'alert expired') noticeEnd(labels)
      else if (firing) end(firing, at)
    }
  })
  for (const firing of open.values()) listener.addFiring(firing)
}
