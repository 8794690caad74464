// Converts the state of the engine, the notification log and the cluster to what the API reads.

import type { ClusterView, GroupView } from '../api/api-deps.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { TimeBudget } from '../event-loop/time-budget.ts'
import type { NotificationResult } from '../history/last-results.ts'
import type { Instant } from '../model/time/instant.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import { digestTime } from '../pipeline/delivery/held-update.ts'
import { senderOf } from '../pipeline/delivery/notification-update.ts'
import type { Engine } from './engine.ts'

/** Returns all current groups as the API reads them. */
export async function groupViews(engine: Engine, now: Instant, budget: TimeBudget): Promise<readonly GroupView[]> {
  const views: GroupView[] = []
  for (const group of [...engine.groups()]) {
    const routeLabels = engine.routeLabels(group, now)
    if (budget.countItem()) await budget.yield()
    views.push({
      identity: group,
      receiver: group.route.receiver,
      labels: group.labels,
      routeLabels: routeLabels instanceof Promise ? await routeLabels : routeLabels,
      mutedBy: engine.mutedBy(group.route, now),
      groupKey: group.key,
      routeId: group.route.id,
      nextFlush: group.nextFlush,
      version: group.version,
      alerts: () => group.alerts,
    })
  }
  return views
}

/**
 * Returns the result of the last notification. Another member of the cluster, or a previous process, may have sent it. The notification log has
 * only the time of such a notification, not the reason for it.
 */
export function latestResult(
  own: NotificationResult | undefined,
  entry: LogEntry | undefined,
): NotificationResult | undefined {
  if (entry === undefined || (own !== undefined && own.at >= (entry.receivedAt ?? 0))) return own
  const { isSentByOther, ...sender } = senderOf(entry)
  return {
    result: 'sent',
    at: entry.at,
    reason: undefined,
    digestAt: digestTime(entry.data),
    isByOther: isSentByOther,
    ...sender,
  }
}

/** Returns undefined when clustering is disabled. */
export function clusterView(cluster: Cluster, hasLogins: boolean): ClusterView | undefined {
  const { state, name, members, problem, engine, clockOffset, isOpenToAll } = cluster
  if (state === 'disabled') return undefined
  return { state, name, members, problem, engine, clockOffset, bypassesLogins: hasLogins && isOpenToAll }
}
