// Says what an entry of the history means, in one sentence. The command line and explanations show these sentences.

import { targetLabel } from '../../model/integration-name.ts'
import { wayOfKey } from '../../model/way.ts'
import { endedUnsent, type StoredEntry, sentByOther } from './history-entry.ts'
import type { WireHistoryDetails } from './schema.ts'

/** Returns a sentence in the past tense, such as `team (webhook) was notified: first notification.` */
export function historyText({ kind, receiver = '', integration, times, groupKey, details = {} }: StoredEntry): string {
  const { reason, by = [], error, comment, createdBy, file, attempts, insteadOf, author, overrideReason } = details
  const { schedule, startsAt = '', idleFor } = details
  const override = overrideReason === undefined ? '' : `, overriding the silence policy (${overrideReason})`
  const { fallback = '', fallbackFor } = details
  const name = targetLabel(receiver, integration)
  const someone = author || 'Someone'
  const from = wayOfKey(groupKey).step?.from
  const role = fallbackFor === undefined ? from && `by escalation from ${from}` : `the fallback for ${fallbackFor}`
  const target = role === undefined ? name : `${name}, ${role},`
  const why = error === undefined ? '' : `: ${error}`
  const { endsAt = '', replacedBy = '', rota = '' } = details
  switch (kind) {
    case 'alert firing':
      return 'The alert started firing.'
    case 'alert changed':
      return 'The annotations of the alert changed.'
    case 'alert resolved':
      return details.hasArrivedEnded ? 'The alert arrived as resolved.' : 'The alert resolved.'
    case 'alert expired':
      return 'The alert ended, because no client sent it again.'
    case 'alert acknowledged':
      return acknowledgedText(details)
    case 'acknowledgement ended':
      return author === undefined
        ? `The acknowledgement by ${createdBy} ended.`
        : `${author} removed the acknowledgement by ${createdBy}.`
    case 'escalation requested':
      return `${someone} escalated to ${receiver}${comment ? `: ${comment}` : '.'}`
    case 'override created':
      return `${createdBy} let ${replacedBy} replace ${receiver} from ${startsAt} until ${endsAt}${comment ? `: ${comment}` : '.'}`
    case 'override removed':
      return `${someone} removed the override in which ${replacedBy} replaces ${receiver}.`
    case 'shift began':
      return `${receiver} came on call in the rota ${rota}.`
    case 'dead letter resent':
      return `${someone} asked to send a dead letter to ${target} again.`
    case 'dead letter discarded':
      return `${someone} discarded a dead letter for ${target}.`
    case 'receiver tested':
      return why === ''
        ? `${someone} tested ${target} successfully.`
        : `${someone} tested ${target}, which failed${why}`
    case 'group opened':
      return `A group for ${receiver} was opened.`
    case 'group closed':
      return 'The group was closed, because all of its alerts had resolved.'
    case 'alerts suppressed':
      return `${receiver} was not notified: ${suppressionText(reason, by)}.`
    case 'notification unnecessary':
      if (reason === endedUnsent.first)
        return `${target} was not notified, because the alerts had ended before group_wait had passed.`
      if (reason === endedUnsent.later)
        return `${target} was not notified, because the alerts had ended before any of them was sent.`
      if (reason === 'acknowledged')
        return `${target} was not notified again, because all firing alerts were acknowledged.`
      return reason === sentByOther
        ? `${target} was not notified, because ${otherInstance(by[0])} had sent the notification.`
        : `${target} was not notified again, because nothing had changed and the repeat interval had not elapsed.`
    case 'notification sent':
      if (details.isSentByOther) return `${target} was notified by ${otherInstance(by[0])}.`
      if (error !== undefined) return `${target} was notified only in part${why}`
      return `${target} was notified: ${reason}.${insteadOf === undefined ? '' : ` It was the turn of ${otherInstance(insteadOf)}, which had not notified.`}`
    case 'alerts left out':
      return `The message to ${target} had no room for these alerts, because of max_alerts or a size limit.`
    case 'notification held':
      return `${target} had reached its rate limit, so the notification went into a digest.`
    case 'notice queued':
      return `Tocsin queued a notice for ${receiver}.`
    case 'fallback started':
      return `${fallback} began to stand in for ${receiver}, which had not accepted a notification in time.`
    case 'fallback ended':
      return `${fallback} stopped standing in for ${receiver}.`
    case 'end not sent':
      return `${target} got no resolved notification, because it has send_resolved: false.`
    case 'attempt unanswered':
      return `An attempt to notify ${target} began, and had no answer for 10 seconds.`
    case 'attempt failed':
      return `${times === 1 ? 'An attempt' : `${times} attempts`} to notify ${target} failed${why}`
    case 'notification failed':
      return `${target} could not be notified after ${attempts === 1 ? 'an attempt' : `${attempts} attempts`}${why}`
    case 'schedule created':
      return `${createdBy} created a schedule: ${comment}`
    case 'schedule changed':
      return `${someone} changed a schedule of ${createdBy}: ${comment}`
    case 'schedule deleted':
      return `${someone} deleted a schedule: ${comment}`
    case 'schedule skipped':
      return `${someone} skipped the occurrence at ${startsAt}: ${comment}`
    case 'schedule restored':
      return `${someone} restored the occurrence at ${startsAt}: ${comment}`
    case 'schedule failed':
      return `A schedule of ${createdBy} could not create its silences${why}`
    case 'silence created':
      if (schedule !== undefined) return `A schedule of ${createdBy} created a silence${override}: ${comment}`
      if (details.replaces !== undefined)
        return `${someone} replaced a silence of ${changeText(details)}${override}: ${comment}`
      if (author !== undefined && author !== createdBy)
        return `${someone} created a silence for ${createdBy}${override}: ${comment}`
      return `${createdBy} created a silence${override}: ${comment}`
    case 'silence changed':
      return `${someone} changed a silence of ${changeText(details)}${override}: ${comment}`
    case 'silence expired':
      if (idleFor !== undefined)
        return `A silence of ${createdBy} expired, because no alert had matched it for ${idleFor}: ${comment}`
      if (author !== undefined) return `${someone} expired a silence of ${createdBy}: ${comment}`
      return `A silence of ${createdBy} expired: ${comment}`
    case 'config loaded':
      return `The configuration ${file} was loaded.`
    case 'config refused':
      return `The configuration ${file} was refused${why}`
    case 'server started':
      return 'The server started.'
    case 'server stopped':
      return 'The server was shut down.'
    case 'history incomplete':
      return `Entries since ${startsAt} are missing, because they could not be written.`
    default:
      return kind satisfies never
  }
}

/** Says who has acknowledged an alert, until when, and with which note. */
export function acknowledgedText({ createdBy, comment, endsAt }: WireHistoryDetails): string {
  return `${createdBy} acknowledged the alert${endsAt === undefined ? '' : ` until ${endsAt}`}${comment ? `: ${comment}` : '.'}`
}

/** @param name undefined if it is not known */
export function otherInstance(name: string | undefined): string {
  return name === undefined ? 'another instance of the cluster' : `the instance ${name} of the cluster`
}

/** Says whose silence it was, and what has changed. */
function changeText({ previous = {}, createdBy, startsAt, endsAt }: WireHistoryDetails): string {
  const changes = [
    previous.matchers !== undefined && `matchers were ${previous.matchers.join(', ')}`,
    previous.startsAt !== undefined && `start from ${previous.startsAt} to ${startsAt}`,
    previous.endsAt !== undefined && `end from ${previous.endsAt} to ${endsAt}`,
    previous.comment !== undefined && `comment was “${previous.comment}”`,
  ].filter((text) => text !== false)
  return `${previous.createdBy ?? createdBy}${changes.length === 0 ? '' : ` (${changes.join('; ')})`}`
}

/** Says what suppresses an alert. @param by the silences, alerts or time intervals */
function suppressionText(reason: string | undefined, by: readonly string[]): string {
  const causes = by.join(', ')
  switch (reason) {
    case 'silenced':
      return `silenced by ${causes}`
    case 'inhibited':
      return `inhibited by the alert ${causes}`
    case 'muted':
      return `muted by the time interval ${causes}`
    case 'inactive':
      return `outside of the active time intervals ${causes}`
    default:
      return reason ?? 'suppressed'
  }
}
