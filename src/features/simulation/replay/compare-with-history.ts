// Compares the notifications of a simulation with those that were sent.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { type Duration, hour, type Instant, second } from '../../../model/time/instant.ts'
import type { WireAffectedAlert, WireAffectedAlerts, WireNotificationCounts, WireSimulation } from '../schema.ts'
import type { ComparedNotification, Episode } from './recording.ts'

/**
 * Notifications whose times differ by no more than this are sent at the same time. Real timers are always a little
 * late.
 */
export const tolerance: Duration = 2 * second

const maxListedAlerts = 100

type Notifications = readonly ComparedNotification[]

/** A notification, and the number to which it adds. */
interface Counted {
  readonly notification: ComparedNotification
  readonly as: keyof WireNotificationCounts
}

/** Compares a time range. Both lists are in order, and may go beyond it. */
export function compareWithHistory(
  { sent, simulated }: { readonly sent: Notifications; readonly simulated: Notifications },
  { from, to }: { readonly from: Instant; readonly to: Instant },
): Pick<WireSimulation, 'total' | 'receivers' | 'hours' | 'noLongerNotified' | 'newlyNotified' | 'rerouted'> {
  const isInRange = ({ at }: ComparedNotification): boolean => at >= from && at <= to
  const before = Map.groupBy(sent, contentOf)
  const after = Map.groupBy(simulated, contentOf)
  const counted = [...new Set([...before.keys(), ...after.keys()])].flatMap((content) =>
    classify(before.get(content) ?? [], after.get(content) ?? [], isInRange),
  )
  const receivers = Map.groupBy(counted, ({ notification }) => notification.receiver)
  const hours = Map.groupBy(counted, ({ notification }) => Math.floor(notification.at / hour) * hour)
  return {
    total: sum(counted),
    receivers: [...receivers]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([receiver, own]) => ({ receiver, ...sum(own) })),
    hours: [...hours].sort(([a], [b]) => a - b).map(([at, own]) => ({ at: isoTime(at), ...sum(own) })),
    noLongerNotified: alertsOnlyIn(sent.filter(isInRange), simulated),
    newlyNotified: alertsOnlyIn(simulated.filter(isInRange), sent),
    rerouted: reroutedAlerts({ sent, simulated }, isInRange),
  }
}

/**
 * Identifies a notification by its firing alerts, or else by the alert that ended last. The other resolved alerts are
 * no sign of a difference: Prometheus resends them for a while, which the history does not record.
 */
function contentOf({ receiver, integration, firing, resolved }: ComparedNotification): string {
  const ids = firing.map(({ id }) => id).sort((a, b) => a - b)
  const last = ids.length > 0 ? undefined : resolved.toSorted((a, b) => a.endedAt - b.endedAt || a.id - b.id).at(-1)
  return `${receiver}\0${integration}\0${ids}\0${last?.id}`
}

/** Pairs notifications with the same content: first those of the same time, and then the others in their order. */
function classify(
  sent: Notifications,
  simulated: Notifications,
  isInRange: (notification: ComparedNotification) => boolean,
): readonly Counted[] {
  const paired = new Set<ComparedNotification>()
  let next = 0
  for (const notification of sent) {
    while ((simulated[next]?.at ?? Number.POSITIVE_INFINITY) < notification.at - tolerance) next++
    const other = simulated[next]
    if (other === undefined || other.at > notification.at + tolerance) continue
    paired.add(notification).add(other)
    next++
  }
  const { same = [], onlySent = [] } = Object.groupBy(sent.filter(isInRange), (each) =>
    paired.has(each) ? 'same' : 'onlySent',
  )
  const onlySimulated = simulated.filter((each) => isInRange(each) && !paired.has(each))
  const count = (list: Notifications, as: Counted['as']): Counted[] =>
    list.map((notification) => ({ notification, as }))
  return [
    ...count([...same, ...onlySent], 'sent'),
    ...count([...same, ...onlySimulated], 'simulated'),
    ...count(onlySent.slice(0, onlySimulated.length), 'moved'),
    ...count(onlySent.slice(onlySimulated.length), 'removed'),
    ...count(onlySimulated.slice(onlySent.length), 'added'),
  ]
}

function sum(counted: readonly Counted[]): WireNotificationCounts {
  const counts = { sent: 0, simulated: 0, removed: 0, added: 0, moved: 0 }
  for (const { as } of counted) counts[as]++
  return counts
}

/**
 * Finds the alerts that, at least once, were firing in `notifications` but in none of `others` during the same episode.
 */
function alertsOnlyIn(notifications: Notifications, others: Notifications): WireAffectedAlerts {
  const elsewhere = new Set(others.flatMap(({ firing }) => firing))
  const found = new Map<LabelSet, { readonly at: Instant; readonly receivers: Set<string> }>()
  for (const { at, receiver, firing } of notifications) {
    for (const { labels } of firing.filter((episode) => !elsewhere.has(episode))) {
      const alert = found.getOrInsertComputed(labels, () => ({ at, receivers: new Set() }))
      alert.receivers.add(receiver)
    }
  }
  const alerts = [...found].slice(0, maxListedAlerts).map(
    ([labels, { at, receivers }]): WireAffectedAlert => ({
      labels: labels.toJSON(),
      at: isoTime(at),
      receivers: [...receivers],
    }),
  )
  return { count: found.size, alerts }
}

/** Finds the alerts of which, at least once, other receivers would have been notified than were. */
function reroutedAlerts(
  { sent, simulated }: { readonly sent: Notifications; readonly simulated: Notifications },
  isInRange: (notification: ComparedNotification) => boolean,
): WireAffectedAlerts {
  const before = receiversOf(sent)
  const after = receiversOf(simulated)
  const found = new Map<LabelSet, WireAffectedAlert>()
  for (const { at, firing } of sent.filter(isInRange)) {
    for (const episode of firing) {
      const were = before.get(episode)
      const would = after.get(episode)
      if (were === undefined || would === undefined || found.has(episode.labels)) continue
      if (were.symmetricDifference(would).size === 0) continue
      const labels = episode.labels.toJSON()
      found.set(episode.labels, { labels, at: isoTime(at), receivers: [...would].sort(), insteadOf: [...were].sort() })
    }
  }
  return { count: found.size, alerts: [...found.values()].slice(0, maxListedAlerts) }
}

function receiversOf(notifications: Notifications): ReadonlyMap<Episode, ReadonlySet<string>> {
  const found = new Map<Episode, Set<string>>()
  for (const { receiver, firing } of notifications)
    for (const episode of firing) found.getOrInsert(episode, new Set()).add(receiver)
  return found
}
