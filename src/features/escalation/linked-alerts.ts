// Finds the alerts to which a link to acknowledge leads, wherever they are routed now.

import { snapshotOf } from '../../alerting/dispatch/group.ts'
import { hasLink, isLinkedGroup } from '../../alerting/escalation/acknowledge-link.ts'
import { LastNotification } from '../../alerting/notification-log/last-notification.ts'
import type { LogEntry } from '../../alerting/notification-log/log-entry.ts'
import { isWithinBounds } from '../../api/identity/alert-bounds.ts'
import type { Caller } from '../../api/identity/caller.ts'
import { type Alert, type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'

export type LinkSources = Pick<Services, 'clock' | 'scheduler' | 'alerts' | 'notificationLog' | 'coordinator'>

export interface LinkedAlerts {
  /** What still fires of the last messages with the link, and what else fires in their group. */
  readonly firing: readonly Alert[]
  /**
   * How many alerts of the group are left out, because they are silenced or inhibited, and in none of these messages.
   */
  readonly suppressed: number
  /** The fingerprints of all silenced and inhibited alerts of the group. */
  readonly quiet: ReadonlySet<string>
  readonly messages: readonly LogEntry[]
}

/**
 * Yields to the event loop as needed.
 * @param link the last part of the path of the link
 */
export async function findLinkedAlerts(link: string, sources: LinkSources): Promise<LinkedAlerts> {
  const { clock, scheduler, coordinator } = sources
  const budget = scheduler.startJob()
  const { messages, paged } = await runWithinBudget(readLog(link, 'firing', sources), budget)
  const groups = [...coordinator.current.dispatcher.groups()].filter((group) => isLinkedGroup(group, link))
  const grouped = groups.flatMap(({ alerts }) => [...alerts])
  const all = [...paged, ...grouped]
  await coordinator.deliveries.currentState.prepare(all)
  const now = clock.now()
  const unsuppressed: (readonly Alert[])[] = []
  for (const group of groups) {
    // The end of a shift does not end the problem.
    const snapshot = { ...snapshotOf(group, now), muteTimeIntervals: [], activeTimeIntervals: [] }
    if (budget.isExhausted) await budget.yield()
    unsuppressed.push(coordinator.current.pipeline.unsuppressed(snapshot))
    if (budget.isExhausted) await budget.yield()
  }
  const stillFiring = (alerts: readonly Alert[]): readonly Alert[] =>
    [...new Set(alerts.map(({ labels }) => sources.alerts.get(labels.fingerprint)))].filter(
      (alert): alert is Alert => alert !== undefined && !isResolvedAt(alert, now),
    )
  const firing = stillFiring([...unsuppressed.flat(), ...paged])
  const quiet = fingerprintsOf(grouped).difference(fingerprintsOf(unsuppressed.flat()))
  return { firing, suppressed: Math.max(0, stillFiring(all).length - firing.length), quiet, messages }
}

function fingerprintsOf(alerts: readonly Alert[]): ReadonlySet<string> {
  return new Set(alerts.map(({ labels }) => labels.fingerprint))
}

/**
 * Sorts the alerts of a link, and yields after each. `foreign` are outside the caller's bounds. Of the others, `taken`
 * are acknowledged.
 */
export function* sortForCaller(
  alerts: readonly Alert[],
  { coordinator, caller }: Pick<Services, 'coordinator'> & { readonly caller: Caller | undefined },
) {
  const sorted: Record<'open' | 'taken' | 'foreign', Alert[]> = { open: [], taken: [], foreign: [] }
  for (const alert of alerts) {
    const state = coordinator.acknowledgements.find(alert.labels.fingerprint) ? 'taken' : 'open'
    sorted[isWithinBounds(alert, caller) ? state : 'foreign'].push(alert)
    yield
  }
  // Passing on a new alert must not end the acknowledgements of those who work on the others.
  return { ...sorted, toEscalate: sorted.open.length > 0 ? sorted.open : sorted.taken }
}

/**
 * Finds the last messages with a link, and the alerts that have a status in them. Only the notification log knows the
 * alerts of a digest, or of a group that a new configuration has dissolved.
 */
export function* readLog(link: string, status: AlertStatus, { notificationLog, alerts }: LinkSources) {
  const messages: LogEntry[] = []
  for (const entry of notificationLog.entries()) {
    if (new LastNotification(entry).has(status) && hasLink(entry, link)) messages.push(entry)
    yield
  }
  const paged = new Set<Alert>()
  for (const entry of messages) {
    // An entry may have hashes by which no alert can be looked up.
    const last = new LastNotification(entry)
    for (const alert of alerts.all()) {
      if (last.statusOf(alert.labels) === status) paged.add(alert)
      yield
    }
  }
  return { messages, paged }
}
