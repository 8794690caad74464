// GET /api/tocsin/v1/groups: the data of the web page's list of alerts. An alert of several groups appears only once.

import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import { type Alert, compareAlerts } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { Instant } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { ApiContext } from '../api-context.ts'
import type { ApiDeps, GroupView } from '../api-deps.ts'
import type { AlertReader } from '../read-model/alert-reader.ts'
import type { CachedAlert, Suppression } from '../read-model/cached-alert.ts'
import { commaSeparated, joinWithinBudget } from '../response/json-stream.ts'
import { wireResult } from './integration-result.ts'
import { isoTime } from './iso-time.ts'
import type { WireGroup, WireGroupCounts, WireGroups, WireIntegrationResult } from './schema.ts'
import { canBeInSeveralGroups } from './window/alert-counter.ts'
import { chooseAlerts } from './window/alert-window.ts'
import { groupId } from './window/group-id.ts'
import type { WindowRequest } from './window/window-request.ts'

/** How many alerts are processed between two checks of the time budget. */
const alertsPerBudgetCheck = 64

/** With more alerts than this, a client that accepts a window of the alerts receives only that. */
export const maxComplete = 5000

export interface GroupsRequest {
  readonly budget: TimeBudget
  readonly withAlerts: boolean
  /** Undefined if the client wants all alerts. */
  readonly window: WindowRequest | undefined
}

/** Yields the JSON of a WireGroups object, in chunks. */
export async function* groupsJson(
  { deps, readModel }: ApiContext,
  { budget, withAlerts, window }: GroupsRequest,
): AsyncGenerator<string, void> {
  if (window !== undefined && deps.alerts.size > maxComplete) {
    const reader = await readModel.openForLookups(window.filter.matchers, budget)
    yield await windowJson(deps, { reader, budget, window })
    return
  }
  const reader = await readModel.open([], budget)
  // The cursor is a position in the live stream. It is taken before any data is read, so the stream also reports the
  // changes during this response.
  const cursor = deps.live.cursor()
  const groups = await deps.groups(budget)
  yield* joinWithinBudget(groupsTexts({ deps, reader, cursor, groups, withAlerts }), budget)
}

/** Returns the JSON of a WireGroups object with the alerts of a window. */
async function windowJson(
  deps: ApiDeps,
  options: { readonly budget: TimeBudget; readonly reader: AlertReader; readonly window: WindowRequest },
): Promise<string> {
  const { reader, budget, window } = options
  const cursor = deps.live.cursor()
  const integrations = integrationsByReceiver(deps)
  const { groups, counts } = await chooseAlerts(await deps.groups(budget), {
    window,
    budget,
    now: reader.now,
    classify: reader.classifier(budget),
    isAcknowledged: deps.isAcknowledged,
    isFailing: (group) => integrations(group).some(({ last }) => last !== undefined && last.result !== 'sent'),
    canRepeat: canBeInSeveralGroups(deps.config().route),
  })
  const unique = new Map(groups.flatMap((group) => group.alerts).map((alert) => [alert.labels.fingerprint, alert]))
  const alerts = [...unique.values()].flatMap((alert) => reader.find(alert) ?? [])
  const isUnfiltered =
    window.filter.matchers.length === 0 &&
    window.search === undefined &&
    counts.receivers.every((name) => window.receivers.matches(name))
  const lastEnded = isUnfiltered && counts.matching === 0 ? lastEnd(deps) : undefined
  const wireGroups: WireGroup[] = []
  for (const { group, window, ...shown } of groups) {
    const further = await runWithinBudget(furtherReceiversOf(group, shown.alerts), budget)
    wireGroups.push({
      ...wireGroup(group, { ...shown, isPredicted: true, integrations: integrations(group) }),
      ...further,
      window,
    })
    if (budget.isExhausted) await budget.yield()
  }
  const head = {
    ...commonHead(deps, { now: reader.now, cursor }),
    window: counts,
    ...(lastEnded !== undefined && { lastEnded: isoTime(lastEnded) }),
    groups: wireGroups,
    ...marksOf(
      alerts.map(({ alert }) => alert.labels.fingerprint),
      deps,
    ),
  }
  const list = alerts.map((cached) => reader.toJson(cached, reader.receivers(cached).toSorted(compareUtf8)))
  return `${JSON.stringify(head).slice(0, -1)},"alerts":[${list.join()}]}\n`
}

interface GroupsInput {
  readonly deps: ApiDeps
  readonly reader: AlertReader
  readonly cursor: string
  readonly groups: readonly GroupView[]
  readonly withAlerts: boolean
}

function* groupsTexts({ deps, reader, cursor, groups, withAlerts }: GroupsInput): Generator<string> {
  /** Every alert that has not ended, with the receivers of its groups. */
  const found = new Map<Fingerprint, { readonly cached: CachedAlert; readonly receivers: string[] }>()
  const integrations = integrationsByReceiver(deps)
  // With more alerts, the list is shown from a window, and the predictions would only slow down those who count all
  // alerts.
  const isPredicted = deps.alerts.size <= maxComplete
  let checked = 0
  let separator = `${JSON.stringify(commonHead(deps, { now: reader.now, cursor })).slice(0, -1)},"groups":[`
  for (const group of groups) {
    const listed: Alert[] = []
    const counts = { active: 0, silenced: 0, inhibited: 0 }
    for (const alert of [...group.alerts()]) {
      // A group can be large. An empty text lets `joinWithinBudget` check the time budget before the group is complete.
      if (++checked % alertsPerBudgetCheck === 0) yield ''
      const cached = reader.find(alert)
      if (cached === undefined) continue
      const known = found.get(alert.labels.fingerprint)
      if (known === undefined) found.set(alert.labels.fingerprint, { cached, receivers: [group.receiver] })
      else if (!known.receivers.includes(group.receiver)) known.receivers.push(group.receiver)
      listed.push(cached.alert)
      count(reader.suppression(cached), counts)
    }
    if (listed.length === 0) continue
    const wire = wireGroup(group, { alerts: listed, counts, isPredicted, integrations: integrations(group) })
    yield separator + JSON.stringify({ ...wire, ...(yield* furtherReceiversOf(group, listed)) })
    separator = ','
  }
  if (separator !== ',') yield separator
  const lastEnded = found.size === 0 ? lastEnd(deps) : undefined
  yield lastEnded === undefined ? '],"alerts":[' : `],"lastEnded":"${isoTime(lastEnded)}","alerts":[`
  yield* commaSeparated(withAlerts ? [...found.values()] : [], ({ cached, receivers }) =>
    reader.toJson(cached, receivers.sort(compareUtf8)),
  )
  yield `],${JSON.stringify(marksOf([...found.keys()], deps)).slice(1)}\n`
}

function marksOf(all: readonly Fingerprint[], deps: ApiDeps): Pick<WireGroups, 'restored' | 'acknowledged'> {
  return {
    restored: all.filter((each) => deps.alerts.isRestored(each)),
    acknowledged: all.filter((each) => deps.isAcknowledged(each)),
  }
}

/** Yields an empty text now and then, so that the time budget is checked. */
function* furtherReceiversOf(
  group: GroupView,
  alerts: readonly Alert[],
): Generator<string, Pick<WireGroup, 'furtherReceivers'>> {
  const receiversOf = group.furtherReceivers()
  if (receiversOf === undefined) return {}
  const found = new Map<Fingerprint, readonly string[]>()
  for (const [index, alert] of alerts.entries()) {
    if (index % alertsPerBudgetCheck === 0) yield ''
    const receivers = receiversOf(alert)
    if (receivers.length > 0) found.set(alert.labels.fingerprint, receivers)
  }
  return found.size === 0 ? {} : { furtherReceivers: Object.fromEntries(found) }
}

/** The first fields of a WireGroups object, with or without a window. */
function commonHead(deps: ApiDeps, { now, cursor }: { readonly now: Instant; readonly cursor: string }): object {
  const pendingSilences = deps.silences.count('pending')
  return {
    now: isoTime(now),
    cursor,
    activeSilences: deps.silences.count('active'),
    ...(pendingSilences > 0 && { pendingSilences }),
  }
}

/** Returns when the last alert in the store ends or has ended. Undefined if the store has deleted all alerts. */
function lastEnd({ alerts }: ApiDeps): Instant | undefined {
  let latest: Instant | undefined
  for (const { endsAt } of alerts.all()) if (latest === undefined || endsAt.at > latest) latest = endsAt.at
  return latest
}

function count(
  { silencedBy, inhibitedBy }: Suppression,
  counts: { active: number; silenced: number; inhibited: number },
): void {
  if (silencedBy.length > 0) counts.silenced++
  if (inhibitedBy.length > 0) counts.inhibited++
  if (silencedBy.length === 0 && inhibitedBy.length === 0) counts.active++
}

function integrationsByReceiver(deps: ApiDeps): (group: GroupView) => readonly WireIntegrationResult[] {
  const receivers = new Map(deps.config().receivers.map((receiver) => [receiver.name, receiver.integrations]))
  const standIns = new Map(
    deps
      .config()
      .receivers.map(({ name, fallback }) => [
        name,
        fallback && deps.deliveryState(name).fallbackSince !== undefined && { fallback: fallback.receiver },
      ]),
  )
  return ({ onCall, ...group }) => {
    const { groupKey, receiver } = onCall ?? group
    return (receivers.get(receiver) ?? []).map(({ name, index }) => {
      const last = deps.lastResult(groupKey, { receiver, name, index })
      const awaits = deps.awaitedInstance(groupKey, { receiver, name, index })
      const standIn = last?.result !== 'sent' && standIns.get(receiver)
      return {
        name,
        index,
        ...(last && { last: wireResult(last) }),
        ...standIn,
        ...(awaits !== undefined && { awaits }),
      }
    })
  }
}

function wireGroup(
  group: GroupView,
  shown: {
    readonly alerts: readonly Alert[]
    readonly counts: WireGroupCounts
    /** Whether to say what the receiver has yet to get, and when. */
    readonly isPredicted: boolean
    readonly integrations: readonly WireIntegrationResult[]
  },
): WireGroup {
  const { groupKey, routeId, receiver, labels, routeLabels, mutedBy, nextFlush, onCall } = group
  const nextNotification = shown.isPredicted ? group.nextNotification() : undefined
  const unsent = shown.isPredicted ? group.unsent(shown.alerts) : []
  return {
    id: groupId(group),
    groupKey,
    routeId,
    receiver,
    ...(onCall && { onCall: onCall.receiver }),
    labels: labels.toJSON(),
    routeLabels: routeLabels.toJSON(),
    mutedBy,
    nextFlush: isoTime(nextFlush),
    ...(nextNotification !== undefined && { nextNotification: isoTime(nextNotification) }),
    counts: shown.counts,
    alerts: shown.alerts.toSorted(compareAlerts).map(({ labels }) => labels.fingerprint),
    ...(unsent.length > 0 && { unsent: unsent.map(({ labels }) => labels.fingerprint) }),
    ...(group.expectsAcknowledgement && { expectsAcknowledgement: true }),
    integrations: shown.integrations,
  }
}
