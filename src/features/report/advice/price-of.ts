// What advice costs: the firings that would have been sent later, or never.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { tolerance } from '../../simulation/replay/compare-with-history.ts'
import type { ComparedNotification, Episode, Recording } from '../../simulation/replay/recording.ts'
import type { WireAffectedFirings, WireFinding } from '../schema.ts'

const maxListed = 20

interface Replays {
  readonly from: Instant
  readonly before: readonly ComparedNotification[]
  readonly after: readonly ComparedNotification[]
  /** What a changed rule has made of its episodes. */
  readonly successors: ReadonlyMap<Episode, Episode> | undefined
}

/** Ignores the filter of the report: a change also affects alerts and receivers that the reader has not asked about. */
export function priceOf(
  recording: Recording,
  { from, before, after, successors }: Replays,
): Pick<WireFinding, 'later' | 'never'> {
  const were = firstNotified(before)
  const would = firstNotified(after)
  const later: Episode[] = []
  const never: Episode[] = []
  let maxDelay = 0
  for (const [episode, at] of were) {
    if (at < from) continue
    const instead = would.get(successors?.get(episode) ?? episode)
    if (instead === undefined) never.push(episode)
    else if (instead - at > tolerance) {
      later.push(episode)
      maxDelay = Math.max(maxDelay, Math.round(instead - at))
    }
  }
  const acknowledged = acknowledgedEpisodes(recording)
  return { later: { ...describe(later, acknowledged), maxDelay }, never: describe(never, acknowledged) }
}

function firstNotified(notifications: readonly ComparedNotification[]): ReadonlyMap<Episode, Instant> {
  const first = new Map<Episode, Instant>()
  for (const { at, firing } of notifications)
    for (const episode of firing) if (!first.has(episode)) first.set(episode, at)
  return first
}

function acknowledgedEpisodes({ events }: Recording): ReadonlySet<Episode> {
  const latest = new Map<LabelSet, Episode>()
  const found = new Set<Episode>()
  for (const event of events) {
    if ('episode' in event) latest.set(event.episode.labels, event.episode)
    const episode = 'acknowledged' in event && latest.get(event.acknowledged)
    if (episode) found.add(episode)
  }
  return found
}

function describe(episodes: readonly Episode[], acknowledged: ReadonlySet<Episode>): WireAffectedFirings {
  const marked = episodes.filter((each) => acknowledged.has(each))
  const alerts = [...new Set([...marked, ...episodes])].slice(0, maxListed).map((episode) => ({
    labels: episode.labels.toJSON(),
    fingerprint: episode.labels.fingerprint,
    at: isoTime(episode.at),
    isAcknowledged: acknowledged.has(episode),
  }))
  return { count: episodes.length, acknowledged: marked.length, alerts }
}
