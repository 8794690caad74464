// Who gets an alert at the next handover, and after its acknowledgement has ended. The rows of an explanation cannot
// say that, because they are about the members who are on call now.

import type { Recipient } from '../../alerting/delivery/retries/delivery-loops.ts'
import { type Group, snapshotOf } from '../../alerting/dispatch/group.ts'
import { Forecaster, nextMessage } from '../../alerting/explain/forecast.ts'
import { forecastSteps } from '../../alerting/explain/forecast-steps.ts'
import { flushesOf, maxForecastAlerts } from '../../alerting/explain/group-forecast.ts'
import type { FlushContext } from '../../alerting/flush/flush-context.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Shift } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runSync } from '../../platform/event-loop/chunked.ts'
import type { WireLaterPage } from './schema.ts'

interface Page {
  /** For a rota, the member. */
  readonly receiver: string
  readonly at: Instant
}

/** How many shifts are searched for a message. A silence or a mute time may outlast some. */
const maxShifts = 4
/** The most names in a rotation. Each has its turn within as many shifts. */
const maxMembers = 100

/** Returns the first message with an alert from the end of its acknowledgement on, if that has an end. */
export function pageAfterAcknowledgement(labels: LabelSet, context: FlushContext): WireLaterPage | undefined {
  const endsAt = context.acknowledgements.endOf(labels.fingerprint, context.clock.now())
  if (endsAt === undefined) return undefined
  return earliest(groupsOf(labels, context).flatMap((group) => firstPageFrom(endsAt, group, labels, context) ?? []))
}

/** Like `pageAfterAcknowledgement`, but only if a handover comes first. Otherwise, a row has the message. */
export function pageToLaterMember(labels: LabelSet, context: FlushContext): WireLaterPage | undefined {
  const { clock, rotas } = context
  const duties = groupsOf(labels, context).flatMap(({ route }) => rotas.dutyAt(route.receiver, clock.now()) ?? [])
  const page = duties.length > 0 ? pageAfterAcknowledgement(labels, context) : undefined
  return page && duties.some(({ endsAt }) => endsAt <= Date.parse(page.at)) ? page : undefined
}

/** Returns the first message with an alert to a member who comes on call, for its route or for a reached step. */
export function pageAtHandover(labels: LabelSet, context: FlushContext): WireLaterPage | undefined {
  const { clock, escalator, rotas } = context
  const handoverOf = (receiver: string): Instant =>
    rotas.dutyAt(receiver, clock.now())?.endsAt ?? Number.POSITIVE_INFINITY
  const pagesOf = (group: Group): readonly Page[] => {
    const handover = handoverOf(group.route.receiver)
    const own = Number.isFinite(handover) ? firstPageFrom(handover, group, labels, context) : undefined
    const alert = group.get(labels.fingerprint)
    const reached = (alert && escalator.of(group)?.stateOf(alert)?.reached) ?? []
    const until = Math.min(...reached.map(({ receiver }) => handoverOf(receiver)))
    const steps =
      alert && until < handover ? runSync(forecastSteps(group, alert, { until, maxPages: 10 }, context)) : undefined
    return [...(own ? [own] : []), ...(steps?.pages.filter(({ at }) => at === until) ?? [])]
  }
  return earliest(groupsOf(labels, context).flatMap(pagesOf))
}

function groupsOf(labels: LabelSet, { generation }: FlushContext): readonly Group[] {
  return generation.dispatcher.groupsOf(labels).filter(({ size }) => size <= maxForecastAlerts)
}

/** Returns the first message with an alert to the receiver of a group's route, at `from` or later. */
function firstPageFrom(from: Instant, group: Group, labels: LabelSet, context: FlushContext): Page | undefined {
  const { clock, deliveries, closer, rotas } = context
  const snapshot = snapshotOf(group, clock.now())
  for (let start = from, count = 0; Number.isFinite(start) && count < maxShifts; count++) {
    const duty = rotas.dutyAt(snapshot.receiver, start)
    // With steps, the end of an acknowledgement pages whatever the member has got before.
    if (duty && group.route.escalate.length === 0 && hasShiftBefore(duty, snapshot.receiver, context)) return undefined
    const forMember = duty ? closer.incidents.forNewMember(snapshot, group, start) : snapshot
    const forecaster = new Forecaster(forMember, { ...flushesOf(group, context), duty }, context)
    const targets = deliveries.rotaDelivery.targetsOf({ ...snapshot, now: start }, group)
    const times = targets.map((target) => firstMessageFrom(from, forecaster, target, labels))
    if (!times.every((time) => time !== undefined)) return undefined
    start = duty?.endsAt ?? Number.POSITIVE_INFINITY
    const at = Math.min(...times)
    if (at < start) return { receiver: duty?.receiver ?? snapshot.receiver, at }
  }
  return undefined
}

/** Returns infinity if no message comes, and undefined if the forecast has given up. */
function firstMessageFrom(
  from: Instant,
  forecaster: Forecaster,
  target: Recipient,
  labels: LabelSet,
): Instant | undefined {
  // Only `next` knows the digest of an alert that is held now.
  const next = runSync(forecaster.next(target, labels))
  if (next !== undefined && next.at >= from) return next.at
  const messages = forecaster.flushes(target, labels)
  while (!forecaster.isExhausted) {
    const { done, value } = runSync(nextMessage(messages))
    if (done) return value === 'cut' ? undefined : Number.POSITIVE_INFINITY
    if (value.at >= from) return value.at
  }
  return undefined
}

/** Whether a member begins another shift between now and `duty`. A forecast does not know what it is sent in that. */
function hasShiftBefore(duty: Shift, rota: string, { clock, rotas }: FlushContext): boolean {
  const handover = rotas.dutyAt(rota, clock.now())?.endsAt ?? duty.startsAt
  if (handover >= duty.startsAt) return false
  const next = rotas
    .shifts(rota, handover)
    .take(maxMembers)
    .find(({ receiver }) => receiver === duty.receiver)
  return next === undefined || next.startsAt < duty.startsAt
}

function earliest(pages: readonly Page[]): WireLaterPage | undefined {
  const [first] = pages.toSorted((one, other) => one.at - other.at)
  return first && { receiver: first.receiver, at: isoTime(first.at) }
}
