// What had become of an alert at each integration, according to the history. The functions are pure.

import { fallbackFor, pathOfKey } from '../../model/delivery-path.ts'
import { parseIntegrationName } from '../../model/integration-name.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { StoredEntry } from '../history/history-entry.ts'
import { defined, hasReceived, type Outcome } from './outcome.ts'
import type { Episode } from './read-episode.ts'
import { isDigestKey, type RecordedProgress, recordedProgress } from './recorded-progress.ts'

/** A group to which the routes lead the alert. */
export interface RoutedGroup {
  readonly receiver: string
  readonly routeId: string
  readonly groupKey: string
  readonly hasIntegrations: boolean
}

export type RecordedOutcome = Outcome & RecordedProgress

/** How an alert has reached a receiver to which no route leads it. Empty for a route's own receiver. */
type IndirectPath = Pick<Outcome, 'rota' | 'fallbackFor' | 'escalatedFrom'>

interface Circumstances {
  readonly episode: Episode
  /** When the configuration was loaded that was in force at the explained time. */
  readonly loadedAt: Instant
}

/**
 * Returns the rows of the routed receivers, and then those of fallbacks, of escalation steps, and of receivers that
 * have received the alert by an earlier route.
 * @param groups undefined if the configuration of that time is not known
 */
export function recordedOutcomes(
  groups: readonly RoutedGroup[] | undefined,
  circumstances: Circumstances,
): readonly RecordedOutcome[] {
  const { episode } = circumstances
  const entries = inOrder(episode)
  const pathOf = (entry: StoredEntry): IndirectPath => {
    const { receiver, groupKey } = entry
    // A digest has a key of its own. Without a route to its receiver, the alert has taken the way on which it was held.
    const isHeldFromIndirectPath = isDigestKey(groupKey) && !groups?.some((group) => group.receiver === receiver)
    const held =
      isHeldFromIndirectPath &&
      entries.findLast((each) => each.kind === 'notification held' && each.receiver === receiver)
    const path = pathOfKey((held || entry).groupKey)
    const rota = path.rota?.name
    const failed = fallbackFor(path)
    return defined(failed === undefined ? { rota, escalatedFrom: path.step?.from } : { rota, fallbackFor: failed })
  }
  const byPath = Map.groupBy(entries, (entry) => JSON.stringify(pathOf(entry)))
  const own = byPath.get('{}') ?? []
  const routed = (groups ?? []).flatMap((group): readonly RecordedOutcome[] => {
    const { receiver, routeId } = group
    if (!group.hasIntegrations) return [{ receiver, routeId, state: 'no integrations' }]
    // A digest has a key of its own, and so has a group that a reload has moved. Their entries belong to each group of
    // the receiver.
    const otherKeys = groups?.flatMap((each) =>
      each.receiver !== receiver || each.groupKey === group.groupKey ? [] : each.groupKey,
    )
    const ofGroup = own.filter((entry) => entry.receiver === receiver && !otherKeys?.includes(entry.groupKey ?? ''))
    const ofMembers = (byPath.get(JSON.stringify({ rota: receiver })) ?? []).filter(
      (entry) => !otherKeys?.includes(pathOfKey(entry.groupKey).group),
    )
    if (ofMembers.length === 0) return rowsOf(receiver, ofGroup, circumstances).map((row) => ({ ...row, routeId }))
    // What has happened to the group of a rota, such as a silence, concerns the member who was the last to come on
    // call.
    const members = [...Map.groupBy(ofMembers, ({ receiver = '' }) => receiver)]
    const last = ofMembers.findLast(({ kind, isEnd }) => kind !== 'notification unnecessary' && !isEnd)?.receiver
    return members.flatMap(([member, some]) => {
      const concerning = new Set(member === (last ?? member) ? [...some, ...ofGroup] : some)
      const inTime = entries.filter((entry) => concerning.has(entry))
      return rowsOf(member, inTime, circumstances).map((row) => ({ ...row, routeId, rota: receiver }))
    })
  })
  const rowsOfAll = (some: readonly StoredEntry[]): readonly RecordedOutcome[] =>
    [...Map.groupBy(some, ({ receiver = '' }) => receiver)].flatMap(([receiver, ofReceiver]) =>
      rowsOf(receiver, ofReceiver, circumstances),
    )
  const routedPaths = new Set(['{}', ...(groups ?? []).map(({ receiver }) => JSON.stringify({ rota: receiver }))])
  const indirect = [...byPath].flatMap(([pathKey, some]) =>
    routedPaths.has(pathKey)
      ? []
      : rowsOfAll(some).map((row) => ({ ...row, ...(JSON.parse(pathKey) as IndirectPath) })),
  )
  const others = rowsOfAll(
    own.filter((entry) => !groups?.some((each) => each.receiver === entry.receiver && each.hasIntegrations)),
  )
  // Another instance may have a route that this one has never had.
  const wasRouted = ({ receiver }: Outcome): boolean =>
    own.some(
      (entry) => entry.receiver === receiver && !(entry.kind === 'notification sent' && entry.details?.isSentByOther),
    )
  return [
    ...routed,
    ...indirect.filter(
      (row) => hasReceived(row) || row.cause === 'left out' || ['failing', 'sending', 'held'].includes(row.state),
    ),
    ...(groups === undefined
      ? others
      : others.filter(hasReceived).map((row) => (wasRouted(row) ? asRerouted(row) : row))),
  ]
}

/** Returns the row of an integration that has received the alert, and to which no route leads it any more. */
export function asRerouted({ receiver, integration, state, at, notifiedAt, sender }: Outcome): Outcome {
  const received = state === 'end notified' ? { state, at } : { state: 'notified' as const, at: notifiedAt }
  return {
    receiver,
    state: received.state,
    // A reload after the end of the alert may have added a route that has sent only the end.
    ...(notifiedAt !== undefined && { cause: 'rerouted' }),
    ...defined({ integration, at: received.at, notifiedAt, sender }),
  }
}

/**
 * An entry also stands for its repetitions, so the latest decision is in the entry that ends last, even if another
 * began later. When a flush finds its alerts suppressed, the attempts of an earlier flush are given up at the same
 * time. The suppression is the cause, so it comes last.
 */
function inOrder({ decisions, at }: Episode): readonly StoredEntry[] {
  const rank = ({ kind }: StoredEntry): number => Number(kind === 'alerts suppressed')
  const lastTime = (entry: StoredEntry): Instant => Math.max(entry.at, Math.min(entry.until, at))
  return decisions
    .filter((entry) => entry.at - (entry.details?.took ?? 0) <= at)
    .toSorted((one, other) => lastTime(one) - lastTime(other) || rank(one) - rank(other) || one.id - other.id)
}

function rowsOf(
  receiver: string,
  entries: readonly StoredEntry[],
  circumstances: Circumstances,
): readonly RecordedOutcome[] {
  const {
    episode: { end = Number.POSITIVE_INFINITY },
    loadedAt,
  } = circumstances
  // A reload may have added an integration after the end of the alert.
  const relevant = entries.filter(({ at, kind }) => loadedAt < end || at < end || kind !== 'notification unnecessary')
  const integrations = [...new Set(relevant.flatMap(({ integration }) => integration ?? []))].sort()
  if (integrations.length === 0) return [{ receiver, ...recordedProgress(entries, circumstances.episode) }]
  return integrations.map((name) => ({
    receiver,
    integration: parseIntegrationName(name),
    ...recordedProgress(
      entries.filter(({ integration = name }) => integration === name),
      circumstances.episode,
    ),
  }))
}
