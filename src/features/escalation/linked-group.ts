// Describes the alerts of a link to acknowledge for its page.

import type { Coordinator } from '../../alerting/coordinator/coordinator.ts'
import { firingMessage } from '../../alerting/delivery/delivery-status.ts'
import type { EscalatingGroup } from '../../alerting/escalation/escalating-group.ts'
import type { Caller } from '../../api/identity/caller.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { Acknowledgement } from '../../model/acknowledgement.ts'
import type { Alert } from '../../model/alert.ts'
import { runbookNames, textNames } from '../../model/annotation-names.ts'
import type { Instant } from '../../model/time/instant.ts'
import { pageAfterAcknowledgement, pageAtHandover } from './later-pages.ts'
import { type LinkedAlerts, sortForCaller } from './linked-alerts.ts'
import { maxListed, type WireLinkedGroup } from './schema.ts'

interface Visit {
  readonly coordinator: Coordinator
  readonly caller: Caller | undefined
  readonly now: Instant
}

/** Yields between its steps. */
export function* describeLink(linked: LinkedAlerts, visit: Visit): Generator<void, WireLinkedGroup, void> {
  const { firing, suppressed, quiet } = linked
  const { acknowledgements } = visit.coordinator
  const { open, foreign, taken, toEscalate } = yield* sortForCaller(firing, visit)
  const next = yield* nextStep(linked, visit)
  const notified = [...(yield* lastNotified(linked, visit))]
  return {
    firing: firing.length,
    suppressed,
    alerts: [...open, ...taken, ...foreign].slice(0, maxListed).map((alert) => ({
      ...wireAlert(alert, acknowledgements.find(alert.labels.fingerprint)),
      ...(quiet.has(alert.labels.fingerprint) && { isSuppressed: true }),
    })),
    unacknowledged: open.map(({ labels }) => labels.fingerprint),
    outOfBounds: foreign.length,
    onRequest: yield* receiversOnRequest(toEscalate, visit),
    notified: notified.flatMap(([receiver, at]) => (at === 0 ? [] : { receiver, at: isoTime(at) })),
    notifiedEarlier: notified.flatMap(([receiver, at]) => (at === 0 ? receiver : [])),
    ...next,
    ...(yield* laterPages(linked, 'next' in next ? next.next.at : undefined, visit)),
  }
}

/** Returns the receivers that escalating these alerts would page, and yields after each alert. */
export function* receiversOnRequest(alerts: readonly Alert[], { coordinator }: Pick<Visit, 'coordinator'>) {
  const receivers = new Set<string>()
  for (const alert of alerts) {
    for (const { receiver } of coordinator.escalator.stepsOnRequest(alert)) receivers.add(receiver)
    yield
  }
  return [...receivers]
}

function* nextStep({ firing, quiet }: LinkedAlerts, { coordinator, now }: Visit) {
  const isMuted = ({ group }: EscalatingGroup): boolean => coordinator.current.mutedBy(group.route, now).length > 0
  let next: { readonly receiver: string; readonly at: Instant } | undefined
  let offDutyAt: Instant | undefined
  let silencedAt: Instant | undefined
  const waits = new Set<'running' | WireLinkedGroup['stoppedBy']>()
  for (const alert of firing) {
    const { fingerprint } = alert.labels
    for (const group of coordinator.escalator.groupsOf(alert.labels)) {
      const state = group.forecastOf(alert)
      const [{ receiver = '', at = undefined } = {}] = state?.coming ?? []
      offDutyAt ??= state?.offDutyAt
      if (state?.silencedAt !== undefined) silencedAt = Math.min(state.silencedAt, silencedAt ?? state.silencedAt)
      if (at !== undefined && at < (next?.at ?? Number.POSITIVE_INFINITY)) next = { receiver, at }
      if (state?.since !== undefined) waits.add('running')
      else if (group.steps.length > 0 && !coordinator.acknowledgements.find(fingerprint))
        waits.add(quiet.has(fingerprint) ? 'suppression' : isMuted(group) ? 'mute time' : undefined)
    }
    yield
  }
  const onCall = next && coordinator.rotas.dutyAt(next.receiver, next.at)?.receiver
  if (next !== undefined) return { next: { ...next, ...(onCall && { onCall }), at: isoTime(next.at) } }
  // Of a day shift and a night shift, one is always muted.
  if (waits.has('running')) waits.delete('mute time')
  const stoppedBy = (['suppression', 'mute time'] as const).find((cause) => waits.has(cause))
  return {
    ...(offDutyAt && { offDutyAt: isoTime(offDutyAt) }),
    ...(silencedAt && { silencedAt: isoTime(silencedAt) }),
    ...(stoppedBy && { stoppedBy }),
  }
}

/**
 * A forecast is too costly to make for each alert, so it is made for the one that is likely to be sent first.
 * @param stepAt the time of the next step, if there is one
 */
function* laterPages({ firing, quiet }: LinkedAlerts, stepAt: string | undefined, { coordinator, now }: Visit) {
  const audible = firing.filter(({ labels }) => !quiet.has(labels.fingerprint))
  const alerts = audible.length > 0 ? audible : firing
  let unanswered: Alert | undefined
  let ending: { readonly alert: Alert; readonly at: Instant } | undefined
  for (const alert of alerts) {
    const { fingerprint } = alert.labels
    if (!coordinator.acknowledgements.find(fingerprint)) unanswered ??= alert
    const at = coordinator.acknowledgements.endOf(fingerprint, now)
    if (at !== undefined && at < (ending?.at ?? Number.POSITIVE_INFINITY)) ending = { alert, at }
    yield
  }
  const after = ending && pageAfterAcknowledgement(ending.alert.labels, coordinator.flushContext)
  if (stepAt !== undefined) return { ...(after && after.at <= stepAt && { afterAcknowledgement: after }) }
  yield
  const subject = unanswered ?? alerts[0]
  const handover = subject && pageAtHandover(subject.labels, coordinator.flushContext)
  return {
    ...(after && { afterAcknowledgement: after }),
    ...(handover && (after === undefined || handover.at < after.at) && { handover }),
  }
}

/**
 * Returns when each receiver last got one of the alerts: with the link, or on any of their current routes. 0 if the
 * time is not known.
 */
function* lastNotified({ firing, messages }: LinkedAlerts, { coordinator, now }: Visit) {
  const { deliveries, escalator, current } = coordinator
  const linked = messages.map(({ groupKey, receiver, integration: name, index }) => {
    const integration = { receiver, name, index }
    return { integration, deliveryStatusOf: deliveries.statuses.of(groupKey, integration) }
  })
  const recipientsOf = coordinator.recipientsAt(now)
  const notified = new Map<string, Instant>()
  for (const alert of firing) {
    const { labels, startsAt } = alert
    yield
    const groups = current.dispatcher.groupsOf(labels)
    // To those who were notified, a dip that no message has reported does not begin another episode.
    const waits = groups.flatMap((group) => escalator.of(group)?.waits.progressOf(alert) ?? [])
    // If a client sends an end but no start, the start equals the end.
    const start = startsAt.at <= now ? startsAt.at : 0
    const since = Math.min(start, ...waits.map(({ renotify, createdAt }) => renotify?.at ?? createdAt))
    for (const { integration, deliveryStatusOf } of [...groups.flatMap(recipientsOf), ...linked]) {
      const message = firingMessage(deliveryStatusOf(labels))
      // An earlier message was about an earlier episode.
      if (message !== undefined && (message.at ?? since) >= since)
        notified.set(integration.receiver, Math.max(message.at ?? 0, notified.get(integration.receiver) ?? 0))
    }
  }
  return notified
}

function wireAlert(
  { labels, annotations, startsAt }: Alert,
  acknowledgement: Acknowledgement | undefined,
): WireLinkedGroup['alerts'][number] {
  return {
    fingerprint: labels.fingerprint,
    labels: labels.toJSON(),
    annotations: annotations.only([...textNames, ...runbookNames]).toJSON(),
    summary: annotations.get('summary') || annotations.get('description'),
    startsAt: isoTime(startsAt.at),
    ...(acknowledgement && {
      acknowledgedBy: acknowledgement.createdBy,
      acknowledgedAt: isoTime(acknowledgement.createdAt),
    }),
    ...(acknowledgement?.comment && { note: acknowledgement.comment }),
    ...(acknowledgement?.endsAt !== undefined && { acknowledgedUntil: isoTime(acknowledgement.endsAt) }),
  }
}
