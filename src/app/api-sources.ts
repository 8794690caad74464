// Converts the state of the coordinator, the notification log and the cluster to what the API reads.

import type { Coordinator } from '../alerting/coordinator/coordinator.ts'
import { type Group, snapshotOf } from '../alerting/dispatch/group.ts'
import { flushesOf, isUnsentIn, nextNotification } from '../alerting/explain/group-forecast.ts'
import { LastNotification } from '../alerting/notification-log/last-notification.ts'
import { entryKey, type LogEntry } from '../alerting/notification-log/log-entry.ts'
import type { NotificationLog } from '../alerting/notification-log/notification-log.ts'
import { onReceivedNotification } from '../alerting/notification-log/received-entries.ts'
import type { ApiDeps, ClusterView, GroupView } from '../api/api-deps.ts'
import type { LastResults, NotificationResult } from '../api/read-model/last-results.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Membership } from '../cluster/membership.ts'
import type { Instant } from '../model/time/instant.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import type { TimeBudget } from '../platform/event-loop/time-budget.ts'
import { furtherReceivers } from './further-receivers.ts'

interface Parts {
  readonly clock: Clock
  readonly coordinator: Coordinator
  readonly notificationLog: NotificationLog
  readonly lastResults: LastResults
  readonly membership: Membership
  readonly hasLogins: () => boolean
}

/** Returns the functions through which the API reads the generation in force, the deliveries and the cluster. */
export function apiSources({ clock, coordinator, notificationLog, lastResults, membership, hasLogins }: Parts) {
  // The inhibitor after a reload counts through the same versions as the one before, so each needs a number too.
  const inhibitorNumbers = new WeakMap<object, number>()
  let inhibitorCount = 0
  return {
    config: () => coordinator.config,
    reload: () => coordinator.load(),
    groups: (budget) => groupViews(coordinator, clock.now(), budget),
    isAcknowledged: (fingerprint) => coordinator.acknowledgements.find(fingerprint) !== undefined,
    computeSlowMatches: (labelSets) => coordinator.current.computeSlowMatches(labelSets),
    inhibitedBy: (labels, now) => coordinator.current.inhibitor.inhibitedBy(labels, now),
    inhibitionVersionAt(now) {
      const { inhibitor } = coordinator.current
      if (!inhibitorNumbers.has(inhibitor)) inhibitorNumbers.set(inhibitor, inhibitorCount++)
      return `${inhibitorNumbers.get(inhibitor)} ${inhibitor.versionAt(now)}`
    },
    cluster: () => clusterView(membership.cluster, hasLogins()),
    lastResult: (groupKey, integration) =>
      latestResult(lastResults.find(groupKey, integration), notificationLog.find(groupKey, integration)),
    awaitedInstance: (groupKey, integration) => membership.turns.awaited(entryKey(groupKey, integration)),
    deliveryState: (receiver) => coordinator.deliveries.stateOf(receiver),
    integrationRecord: (integration) => ({
      ...lastResults.recordOf(integration),
      ...(!coordinator.current.receivers.has(integration.receiver) && { isUnused: true as const }),
    }),
  } satisfies Partial<ApiDeps>
}

/** Tells `lastResults` of the messages that other instances deliver from now on. */
export function trackDeliveriesOfOthers({
  clock,
  coordinator,
  notificationLog,
  lastResults,
  membership,
}: Omit<Parts, 'hasLogins'>): void {
  onReceivedNotification(notificationLog, clock.now(), (entry, last) => {
    const integration = { receiver: entry.receiver, name: entry.integration, index: entry.index }
    // Without `send_resolved`, the end of a group gets an entry although nothing is sent.
    const isSent = !last.hold && (last.has('firing') || coordinator.deliveries.loops.sendsResolved(integration))
    if (isSent && entry.sender !== membership.cluster.name) lastResults.sentByOther(integration, entry)
  })
}

/** Returns all current groups as the API reads them. */
async function groupViews(coordinator: Coordinator, now: Instant, budget: TimeBudget): Promise<readonly GroupView[]> {
  const context = coordinator.flushContext
  const { generation } = context
  const withLinks = new Set(coordinator.config.receivers.flatMap((each) => (each.acknowledgeLinks ? each.name : [])))
  const views: GroupView[] = []
  for (const group of [...generation.dispatcher.groups()]) {
    const routeLabels = generation.routeLabels(group, now)
    if (budget.countItem()) await budget.yield()
    const { receiver } = group.route
    const onCall = coordinator.rotas.all.has(receiver) ? onCallFor(group, coordinator, now) : undefined
    views.push({
      identity: group,
      receiver,
      onCall,
      expectsAcknowledgement: group.route.escalate.length > 0 || withLinks.has(onCall?.receiver ?? receiver),
      labels: group.labels,
      routeLabels: routeLabels instanceof Promise ? await routeLabels : routeLabels,
      mutedBy: generation.mutedBy(group.route, now),
      groupKey: group.key,
      routeId: group.route.id,
      nextFlush: flushesOf(group, context).first,
      nextNotification: () => nextNotification(group, now, context),
      unsent: (alerts) => alerts.filter(isUnsentIn(group, now, context)),
      furtherReceivers: () => furtherReceivers(group, coordinator, now),
      version: group.version,
      alerts: () => group.alerts,
    })
  }
  return views
}

/**
 * Returns the result of the last notification. Another instance of the cluster, or a previous process, may have sent
 * it. The notification log has only the time of such a notification, not the reason for it.
 */
function latestResult(
  own: NotificationResult | undefined,
  entry: LogEntry | undefined,
): NotificationResult | undefined {
  if (entry === undefined || (own !== undefined && own.at >= (entry.receivedAt ?? 0))) return own
  const last = new LastNotification(entry)
  const { isSentByOther, ...sender } = last.sender
  return {
    result: 'sent',
    at: entry.at,
    reason: undefined,
    digestAt: last.hold?.dueAt,
    isByOther: isSentByOther,
    ...sender,
  }
}

/** Returns undefined when clustering is disabled. */
function clusterView(cluster: Cluster, hasLogins: boolean): ClusterView | undefined {
  const { state, name, members, problem, stopped, engine, clockOffset, isOpenToAll } = cluster
  if (state === 'disabled') return undefined
  return { state, name, members, problem, stopped, engine, clockOffset, bypassesLogins: hasLogins && isOpenToAll }
}

function onCallFor({ route, key, labels }: Group, { deliveries }: Coordinator, now: Instant): GroupView['onCall'] {
  const { receiver, groupKey } = deliveries.rotaDelivery.toOnCall(snapshotOf({ route, key, labels, alerts: [] }, now))
  return { receiver, groupKey }
}
