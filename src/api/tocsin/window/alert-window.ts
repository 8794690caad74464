// Chooses which alerts the web page receives if there are too many to send it all of them: those that it would show
// first.

import type { Alert } from '../../../model/alert.ts'
import type { Fingerprint } from '../../../model/labels/fingerprint.ts'
import { tryMatchAll } from '../../../model/matchers/matcher.ts'
import { levelOf, urgencyOf } from '../../../model/severity.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { TimeBudget } from '../../../platform/event-loop/time-budget.ts'
import type { GroupView } from '../../api-deps.ts'
import type { Classification, Classify } from '../../read-model/alert-classifier.ts'
import type { WireGroupCounts } from '../schema.ts'
import { AlertCounter, stateBits } from './alert-counter.ts'
import { countLabels } from './count-labels.ts'
import { groupId } from './group-id.ts'
import { Regrouping } from './regrouping.ts'
import { compareAlertsBy, Section } from './section.ts'
import { smallest } from './smallest.ts'
import type { WindowRequest } from './window-request.ts'
import type { WireAlertWindow, WireGroupWindow } from './window-schema.ts'

/**
 * How many alerts of a group are listed, unless the client has asked for all of them. The page shows the same number.
 */
const maxPerGroup = 10

/** How many alerts are listed of a group that the client has asked for. */
const maxPerExpandedGroup = 2000

/** How many groups of the routes are added to a regrouped window because their notifications fail. */
const maxFailing = 50

/** A group with those of its alerts that are in the window. */
export interface WindowGroup {
  readonly group: GroupView
  readonly alerts: readonly Alert[]
  readonly counts: WireGroupCounts
  readonly window: WireGroupWindow
}

export interface AlertWindow {
  readonly groups: readonly WindowGroup[]
  readonly counts: WireAlertWindow
}

interface ScannedGroup {
  readonly group: GroupView
  readonly section: Section
  readonly counts: WireGroupCounts
  readonly hasFailed: boolean
}

/** What is collected over all groups. */
interface Tally {
  readonly counter: AlertCounter
  readonly regrouping: Regrouping
  readonly undelivered: Set<Fingerprint>
}

interface Chosen {
  readonly alerts: readonly Classification[]
}

interface WindowContext {
  readonly window: WindowRequest
  readonly classify: Classify
  readonly isAcknowledged: (fingerprint: Fingerprint) => boolean
  /** Whether the last notification of a group has failed. */
  readonly isFailing: (group: GroupView) => boolean
  readonly now: Instant
  readonly budget: TimeBudget
  /** Whether an alert can belong to several groups. */
  readonly canRepeat: boolean
}

/** Chooses the groups that come first in the order of the request, and their first alerts. Counts all others. */
export async function chooseAlerts(groups: readonly GroupView[], context: WindowContext): Promise<AlertWindow> {
  const { window, budget } = context
  const counter = new AlertCounter(listedBitsOf(window), context.canRepeat)
  const tally: Tally = { counter, regrouping: new Regrouping(window.groupBy ?? []), undelivered: new Set() }
  const scanned: ScannedGroup[] = []
  for (const group of groups) {
    const found = await scan(group, tally, context)
    if (budget.countItem()) await budget.yield()
    if (found !== undefined) scanned.push(found)
  }
  const { sections } = tally.regrouping
  const counts = {
    ...counter.counts,
    ...(tally.undelivered.size > 0 && { undelivered: tally.undelivered.size }),
    receivers: [...new Set(groups.map(({ receiver }) => receiver))],
    ...(window.countsLabels && { labels: await countLabels(alertsOf(sections), budget) }),
  }
  if (window.groupBy === undefined) {
    const chosen = await takeFirst(scanned, ({ group }) => groupId(group), context)
    return { groups: chosen.map(toWindowGroup), counts: { ...counts, groups: scanned.length } }
  }

  // The response still has the groups of the routes, because they say who is notified. The client regroups their
  // alerts.
  const failing = Map.groupBy(await firstOfFailing(scanned, context), (alert) => tally.regrouping.idOf(alert))
  const chosen = (await takeFirst(sections, ({ id }) => id, context)).map((each) => {
    const alerts = [...each.alerts, ...(failing.get(each.id) ?? [])]
    return { ...each, alerts: [...new Map(alerts.map((alert) => [alert.labels, alert])).values()] }
  })
  // Each group has its own classification of an alert. Its labels are shared, but slower to look up.
  const identityOf = (each: Classification): object => (context.canRepeat ? each.labels : each)
  const wanted = new Set(chosen.flatMap(({ alerts }) => alerts.map(identityOf)))
  const routed: WindowGroup[] = []
  for (const each of scanned) {
    const alerts = each.section.alerts.filter((alert) => wanted.has(identityOf(alert)))
    if (alerts.length > 0) routed.push(toWindowGroup({ ...each, alerts }))
    if (budget.countItem()) await budget.yield()
  }
  const regrouped = Object.fromEntries(chosen.map(({ id, section, alerts }) => [id, section.besides(alerts)]))
  return { groups: routed, counts: { ...counts, groups: sections.length, regrouped } }
}

/**
 * Returns one alert of each group whose notifications fail. Without it, the client would not get that group, and so not
 * learn of the failure.
 */
async function firstOfFailing(scanned: readonly ScannedGroup[], { budget }: WindowContext) {
  const alerts: Classification[] = []
  for (const { hasFailed, section } of scanned) {
    if (alerts.length < maxFailing && hasFailed) alerts.push(...section.alerts.slice(0, 1))
    if (budget.countItem()) await budget.yield()
  }
  return alerts
}

function toWindowGroup({ group, counts, section, alerts }: ScannedGroup & Chosen): WindowGroup {
  return { group, counts, alerts: alerts.map(({ alert }) => alert), window: section.besides(alerts) }
}

/** Returns as many of the first sections as fill the window, each with its first alerts. */
async function takeFirst<T extends { readonly section: Section }>(
  all: readonly T[],
  idOf: (item: T) => string,
  { window, budget }: WindowContext,
) {
  const chosen: (T & Chosen)[] = []
  let size = 0
  for (const item of await smallest(all, {
    count: window.size,
    compare: (a, b) => a.section.compare(b.section, window),
    budget,
  })) {
    if (size >= window.size) break
    const count = window.expanded.has(idOf(item)) ? maxPerExpandedGroup : maxPerGroup
    const alerts = await smallest(item.section.alerts, { count, compare: compareAlertsBy(window.order), budget })
    size += alerts.length
    chosen.push({ ...item, alerts })
  }
  return chosen
}

function* alertsOf(sections: readonly { readonly section: Section }[]): Generator<Classification> {
  for (const { section } of sections) yield* section.alerts
}

/**
 * Finds the alerts of a group that match, and counts them.
 * @returns undefined if none of them is in a state that the client wants
 */
async function scan(
  group: GroupView,
  { counter, regrouping, undelivered }: Tally,
  { window, classify, isAcknowledged, isFailing, now, budget }: WindowContext,
): Promise<ScannedGroup | undefined> {
  const isOwn = window.receivers.matches(group.receiver)
  const furtherReceiversOf = isOwn ? undefined : group.furtherReceivers()
  if (!isOwn && furtherReceiversOf === undefined) return undefined
  const { matchers } = window.filter
  const listedBits = listedBitsOf(window)
  const muted = group.mutedBy.length > 0 ? stateBits.muted : 0
  const counts = { active: 0, silenced: 0, inhibited: 0 }
  const section = new Section(group.labels.get('alertname'))
  let hasFailed: boolean | undefined
  for (const classification of await classify(group)) {
    const { alert, labels, endsAt, rank, isSilenced, isInhibited } = classification
    if (budget.countItem()) await budget.yield()
    if (endsAt < now || tryMatchAll(matchers, labels) !== true) continue
    if (window.search?.(labels.values, alert.annotations) === false) continue
    if (furtherReceiversOf && !window.receivers.matchesSome(furtherReceiversOf(alert))) continue
    if (isSilenced) counts.silenced++
    if (isInhibited) counts.inhibited++
    if (!isSilenced && !isInhibited) counts.active++
    const suppression = muted | (isSilenced ? stateBits.silenced : 0) | (isInhibited ? stateBits.inhibited : 0)
    const states = suppression === 0 ? stateBits.active : suppression
    // Only for groups with a matching alert, so that a narrow filter stays fast.
    hasFailed ??= isFailing(group)
    if (hasFailed && suppression === 0) undelivered.add(labels.fingerprint)
    const isTaken = isAcknowledged(labels.fingerprint)
    const isAnswered = suppression !== 0 || isTaken
    classification.urgency = urgencyOf(rank, isAnswered)
    if (counter.add(labels, states, levelOf(rank), isAnswered)) regrouping.add(classification, isTaken)
    if ((states & listedBits) !== 0) section.add(classification, isTaken)
  }
  return section.alerts.length === 0 ? undefined : { group, section, counts, hasFailed: hasFailed === true }
}

function listedBitsOf({ filter: { active, silenced, inhibited }, listsMuted }: WindowRequest): number {
  return (
    (active ? stateBits.active : 0) |
    (silenced ? stateBits.silenced : 0) |
    (inhibited ? stateBits.inhibited : 0) |
    (listsMuted ? stateBits.muted : 0)
  )
}
