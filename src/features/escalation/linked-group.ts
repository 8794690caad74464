// Describes a group for the page to which a link to acknowledge leads.

import { type Group, notificationOf } from '../../alerting/dispatch/group.ts'
import type { IntegrationPreview } from '../../alerting/pipeline/delivery/deliveries.ts'
import { loggedStates } from '../../alerting/pipeline/delivery/notification-update.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EscalatingGroup, GroupSources } from './escalating-group.ts'
import type { WireLinkedGroup } from './schema.ts'

const maxListed = 20

type Sources = Pick<GroupSources, 'clock' | 'coordinator' | 'acknowledgements'>

export const endedGroup: WireLinkedGroup = { firing: 0, suppressed: 0, alerts: [], unacknowledged: [], notified: [] }

/** Yields between its steps. @param escalating undefined if the group has no steps */
export function* describeGroup(
  group: Group,
  escalating: EscalatingGroup | undefined,
  { clock, coordinator, acknowledgements }: Sources,
): Generator<void, WireLinkedGroup, void> {
  const now = clock.now()
  const flush = { groupKey: group.key, groupLabels: group.labels, now, untilNextFlush: 0, flush: 0 }
  const all = [...group.alerts].filter((alert) => !isResolvedAt(alert, now))
  const notification = notificationOf(group.route, { ...flush, alerts: all })
  yield
  const firing = coordinator.current.unsuppressed(notification)
  yield
  const { entry } = coordinator.deliveries
  const acknowledgedBy = ({ labels }: Alert) => acknowledgements.find(labels.fingerprint)?.createdBy
  const { open = [], taken = [] } = Object.groupBy(firing, (alert) =>
    acknowledgedBy(alert) === undefined ? 'open' : 'taken',
  )
  const previews = [
    ...entry.preview(notification, group),
    ...entry.previewFallbacks(notification, group).flatMap(({ integrations }) => integrations),
  ]
  const seen = new Set<string>()
  let next: { readonly receiver: string; readonly at: number } | undefined
  for (const alert of firing) {
    const { reached = [], awaited: [{ receiver = '', at = undefined } = {}] = [] } = escalating?.stateOf(alert) ?? {}
    if (at !== undefined && at < (next?.at ?? Number.POSITIVE_INFINITY)) next = { receiver, at }
    for (const step of reached.filter(({ id }) => !seen.has(id))) {
      seen.add(step.id)
      previews.push(...(escalating?.preview(step, alert).integrations ?? []))
    }
    yield
  }
  return {
    firing: firing.length,
    suppressed: all.length - firing.length,
    alerts: [...open, ...taken].slice(0, maxListed).map((alert) => wireAlert(alert, acknowledgedBy(alert))),
    unacknowledged: open.map(({ labels }) => labels.fingerprint),
    notified: notifiedOf(firing, previews),
    ...(next && { next: { receiver: next.receiver, at: isoTime(next.at) } }),
  }
}

function wireAlert(
  { labels, annotations, startsAt }: Alert,
  acknowledgedBy: string | undefined,
): WireLinkedGroup['alerts'][number] {
  return {
    labels: labels.toJSON(),
    summary: annotations.get('summary') || annotations.get('description'),
    startsAt: isoTime(startsAt.at),
    ...(acknowledgedBy !== undefined && { acknowledgedBy }),
  }
}

/** What a rate limit holds back is in the notification log too, but has reached no one. */
function notifiedOf(firing: readonly Alert[], previews: readonly IntegrationPreview[]): WireLinkedGroup['notified'] {
  const times = new Map<string, number>()
  for (const { integration, last, digestAt } of previews) {
    const stateOf = loggedStates(last, {})
    if (last === undefined || digestAt !== undefined || !firing.some(({ labels }) => stateOf(labels) === 'firing'))
      continue
    times.set(integration.receiver, Math.max(last.at, times.get(integration.receiver) ?? 0))
  }
  return Array.from(times, ([receiver, at]) => ({ receiver, at: isoTime(at) }))
}
