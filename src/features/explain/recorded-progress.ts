// How far an alert had come at one integration, according to its entries in the history. The functions are pure.

import { isoTime } from '../../api/tocsin/iso-time.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { HistoryKind, StoredEntry } from '../history/history-entry.ts'
import { defined, type Progress } from './outcome.ts'
import type { Episode } from './read-episode.ts'

export interface RecordedProgress extends Progress {
  /** The entry that says what suppresses the alert. */
  readonly suppressedBy?: StoredEntry
}

/** An entry of which it is known whether the alert had ended in it. */
type Decision = StoredEntry & { readonly isEnd: boolean }

const failures: readonly HistoryKind[] = ['attempt failed', 'notification failed']

const unknown: Progress = { state: 'unknown', cause: 'records missing' }

/** @param entries those of one integration, and those about its whole receiver, oldest first */
export function recordedProgress(entries: readonly StoredEntry[], episode: Episode): RecordedProgress {
  const { at, end = Number.POSITIVE_INFINITY } = episode
  const decisions = entries
    // An earlier version did not record which alerts had ended.
    .map((entry): Decision => ({ ...entry, isEnd: entry.isEnd ?? entry.at >= end }))
    // The end of an earlier episode may be sent in this one.
    .filter(({ isEnd, until }) => !isEnd || until >= end)
  const sent = decisions.filter((entry) => entry.kind === 'notification sent' && entry.at <= at)
  const notified = sent.findLast(({ isEnd }) => !isEnd)
  const endSent = sent.find(({ isEnd }) => isEnd)
  const progress: RecordedProgress = endSent
    ? { state: 'end notified', at: isoTime(endSent.at) }
    : (openAttempt(decisions, episode) ??
      (notified ? sinceNotification(decisions, notified, episode) : withoutNotification(decisions, episode)))
  if (notified === undefined) return progress
  const { isSentByOther, by: [member = ''] = [] } = notified.details ?? {}
  return {
    ...progress,
    notifiedAt: isoTime(notified.at),
    ...(isSentByOther && { sender: member }),
    ...(isDigestKey(notified.groupKey) && { isInDigest: true }),
  }
}

/** Returns undefined unless an attempt was under way. */
function openAttempt(decisions: readonly Decision[], { at, gaps }: Episode): Progress | undefined {
  const last = decisions.findLast(({ kind }) => ['attempt unanswered', 'notification sent', ...failures].includes(kind))
  if (last !== undefined && last.at > at) return { state: 'sending', at: isoTime(last.at - (last.details?.took ?? 0)) }
  if (last?.kind !== 'attempt unanswered') return undefined
  // A restart ends an attempt without an entry.
  return gaps.some(({ to }) => last.at < to && to <= at) ? unknown : { state: 'sending', at: isoTime(last.at) }
}

function sinceNotification(decisions: readonly Decision[], notified: Decision, episode: Episode): RecordedProgress {
  const { kind: latest } = decisions.at(-1) ?? notified
  // A flush that finds nothing to send makes earlier suppressions and failures of the group past. A digest does not
  // depend on flushes.
  const isSettled = latest === 'notification unnecessary' || latest === 'end not sent'
  const counts = ({ kind, groupKey }: Decision): boolean =>
    !isSettled || ['notification sent', 'notification held', 'end not sent'].includes(kind) || isDigestKey(groupKey)
  const last = decisions.findLast((entry) => entry.kind !== 'notification unnecessary' && counts(entry)) ?? notified
  const isEndLeftOut = decisions.some(({ kind, isEnd, at }) => kind === 'alerts left out' && isEnd && at <= episode.at)
  const cause = last.kind === 'end not sent' ? 'no send_resolved' : isEndLeftOut ? 'left out' : undefined
  // That a later message had no room for the alert takes nothing back.
  const obstacle = last.kind === 'alerts left out' ? undefined : obstacleIn(last, episode)
  return (
    obstacle ?? {
      state: 'notified',
      at: isoTime(notified.at),
      ...(cause && { cause }),
      ...defined({ missing: notified.details?.error }),
    }
  )
}

function withoutNotification(decisions: readonly Decision[], episode: Episode): RecordedProgress {
  const { at, end, completeUntil, hasArrivedEnded } = episode
  // What has happened to the end of an alert is no cause of anything while the integration has not received the alert.
  const causes = decisions.filter(({ isEnd, kind }) => !isEnd || kind === 'notification held')
  const last = causes.findLast(({ kind }) => kind !== 'notification unnecessary')
  const isOfDigest = last?.kind === 'notification held' || isDigestKey(last?.groupKey)
  // The notification that the notification log knows is then from before this episode.
  if (causes.at(-1)?.kind === 'notification unnecessary' && !isOfDigest && last?.kind !== 'alerts left out')
    return { state: 'nothing new' }
  // The attempt of a digest may outlast later ones with the end of the alert.
  const obstacle =
    last?.kind === 'attempt unanswered' ? openAttempt([last], episode) : last && obstacleIn(last, episode)
  const isDropped = obstacle?.state === 'failing' && end !== undefined && decisions.at(-1) !== last && !isOfDigest
  if (obstacle !== undefined && !isDropped) return obstacle
  // Nothing more is sent once a flush has found that the resolution is already sent.
  const closing = decisions.find(
    ({ isEnd, kind }) => isEnd && ['notification unnecessary', 'alerts suppressed'].includes(kind),
  )
  if ((closing?.at ?? at) >= completeUntil) return unknown
  if (obstacle !== undefined) return { ...obstacle, state: 'not notified', cause: 'failed' }
  if (end === undefined) return episode.mayLackAttempts ? unknown : { state: 'waiting' }
  return { state: 'not notified', cause: hasArrivedEnded ? 'arrived ended' : 'ended too soon' }
}

/** Returns undefined unless the entry says that the alert was held, suppressed or left out, or could not be sent. */
function obstacleIn(entry: Decision, { at }: Episode): RecordedProgress | undefined {
  const { kind, until, details: { dueAt = '', error } = {} } = entry
  if (kind === 'alerts suppressed') return { state: 'suppressed', at: isoTime(entry.at), suppressedBy: entry }
  if (kind === 'alerts left out') return { state: 'not notified', cause: 'left out', at: isoTime(entry.at) }
  if (failures.includes(kind))
    return { state: 'failing', at: isoTime(until <= at ? until : entry.at), ...defined({ error }) }
  if (kind !== 'notification held') return undefined
  const due = Date.parse(dueAt)
  return { state: 'held', at: isoTime(entry.at), ...(due > at && { next: { event: 'digest', at: isoTime(due) } }) }
}

/** Whether an entry of the history is about a digest. */
export function isDigestKey(groupKey: string | undefined): boolean {
  return pathOfKey(groupKey).kind === 'digest'
}
