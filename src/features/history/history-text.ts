// Says what an entry of the history means, in one sentence: in English on the server, and in the user's language on the
// web page.

import { plural, t } from '#translate'
import { targetLabel } from '../../model/integration-name.ts'
import { endedEarlier, endedUnsent, noIntegrations, sentByOther } from './history-entry.ts'
import type { WireHistoryDetails, WireHistoryEntry } from './schema.ts'

const reasons = new Map([
  ['first notification', t`first notification`],
  ['new alerts added', t`new alerts added`],
  ['some alerts resolved', t`some alerts resolved`],
  ['all alerts resolved', t`all alerts resolved`],
  ['acknowledgement ended', t`acknowledgement ended`],
  ['suppression ended', t`suppression ended`],
  ['shift began', t`shift began`],
  ['silence ended', t`silence ended`],
  ['repeat interval elapsed', t`repeat interval elapsed`],
])

/** Returns a sentence in the past tense, such as `team (webhook) was notified: first notification.` */
export function historyText(entry: Pick<WireHistoryEntry, 'kind'> & Partial<WireHistoryEntry>): string {
  const { receiver = '', integration, reason = '', by = [], times = 1, attempts = 1, insteadOf } = entry
  const { createdBy = '', comment = '', author, overrideReason, file = '' } = entry
  const { fallback = '', fallbackFor, escalatedFrom } = entry
  const name = targetLabel(receiver, integration)
  const someone = author || t`Someone`
  const own = escalatedFrom === undefined ? name : t`${name}, by escalation from ${escalatedFrom},`
  const target = fallbackFor === undefined ? own : t`${name}, the fallback for ${fallbackFor},`
  const error = entry.error === undefined ? '' : `: ${entry.error}`
  const { schedule, startsAt = '', endsAt = '', idleFor, replacedBy = '', rota = '' } = entry
  const override = overrideReason === undefined ? '' : t`, overriding the silence policy (${overrideReason})`
  switch (entry.kind) {
    case 'alert firing':
      return t`The alert started firing.`
    case 'alert changed':
      return t`The alert's annotations changed.`
    case 'alert resolved':
      return entry.hasArrivedEnded ? t`The alert arrived as resolved.` : t`The alert resolved.`
    case 'alert expired':
      return t`The alert timed out, because no client resent it.`
    case 'alert acknowledged':
      return acknowledgedText(entry)
    case 'acknowledgement ended':
      return author === undefined
        ? t`The acknowledgement by ${createdBy} ended.`
        : t`${someone} removed the acknowledgement by ${createdBy}.`
    case 'escalation requested':
      return comment ? t`${someone} escalated to ${receiver}: ${comment}` : t`${someone} escalated to ${receiver}.`
    case 'override created':
      return comment
        ? t`${createdBy} assigned ${replacedBy} to cover for ${receiver} from ${startsAt} until ${endsAt}: ${comment}`
        : t`${createdBy} assigned ${replacedBy} to cover for ${receiver} from ${startsAt} until ${endsAt}.`
    case 'override removed':
      return t`${someone} removed the override in which ${replacedBy} covers for ${receiver}.`
    case 'shift began':
      return t`${receiver} went on call for the ${rota} rota.`
    case 'rota edited':
      return entry.rotation === undefined
        ? t`An edit of the configuration changed past shifts and hours of the ${rota} rota.`
        : t`An edit of the configuration changed past shifts and hours of the ${rota} rota. To keep them, undo the edit, and add this rotation: ${entry.rotation}`
    case 'dead letter resent':
      return t`${someone} asked to resend a dead letter to ${target}.`
    case 'dead letter discarded':
      return t`${someone} discarded a dead letter for ${target}.`
    case 'receiver tested':
      return error === ''
        ? t`${someone} tested ${target} successfully.`
        : t`${someone} tested ${target}, which failed${error}`
    case 'group opened':
      return t`A group for ${receiver} was opened.`
    case 'group closed':
      return t`The group was closed, because all of its alerts had resolved.`
    case 'alerts suppressed':
      return suppressedText(entry, causeText(reason, (entry.byNames ?? by).join(', ')))
    case 'notification unnecessary':
      if (reason === endedEarlier) return t`${target} was not notified, because the alerts had resolved earlier.`
      if (reason === endedUnsent.first)
        return t`${target} was not notified, because the alerts resolved before group_wait elapsed.`
      if (reason === endedUnsent.later)
        return t`${target} was not notified, because the alerts resolved before any of them was sent.`
      if (reason === endedUnsent.suppressed)
        return t`${target} was not notified of these alerts, which had been suppressed and have resolved.`
      if (reason === endedUnsent.failed)
        return t`${target} had accepted no attempt to send these alerts before they resolved.`
      if (reason === 'acknowledged')
        return t`${target} was not notified again, because all firing alerts were acknowledged.`
      return reason === sentByOther
        ? t`${target} was not notified, because ${instanceText(by[0])} had sent the notification.`
        : t`${target} was not notified again, because nothing had changed and the repeat interval had not elapsed.`
    case 'notification sent': {
      if (entry.isSentByOther) return t`${target} was notified by ${instanceText(by[0])}.`
      if (error !== '') return t`${target} was only partly notified${error}`
      const sent = t`${target} was notified: ${reasonText(reason)}.`
      return insteadOf === undefined
        ? sent
        : t`${sent} It was the turn of ${instanceText(insteadOf)}, which had not sent it.`
    }
    case 'alerts left out':
      return t`The message to ${target} had no room for these alerts, because of max_alerts or a size limit.`
    case 'notification held':
      return t`${target} had reached its rate limit, so the notification went into a digest.`
    case 'notice queued':
      return t`Tocsin queued a notice for ${receiver}.`
    case 'fallback started':
      return t`${fallback} started standing in for ${receiver}, which had not accepted a notification in time.`
    case 'fallback ended':
      return t`${fallback} stopped standing in for ${receiver}.`
    case 'end not sent':
      return t`${target} got no resolved notification, because it has send_resolved: false.`
    case 'attempt unanswered':
      return t`An attempt to notify ${target} was still waiting for a response after 10 seconds.`
    case 'attempt failed':
      return t`${plural(times, { one: 'An attempt', other: '# attempts' })} to notify ${target} failed${error}`
    case 'notification failed':
      return t`${target} could not be notified after ${plural(attempts, { one: 'an attempt', other: '# attempts' })}${error}`
    case 'schedule created':
      return t`${createdBy} created a schedule: ${comment}`
    case 'schedule changed':
      return t`${someone} changed a schedule created by ${createdBy}: ${comment}`
    case 'schedule deleted':
      return t`${someone} deleted a schedule: ${comment}`
    case 'schedule skipped':
      return t`${someone} skipped the occurrence at ${startsAt}: ${comment}`
    case 'schedule restored':
      return t`${someone} restored the occurrence at ${startsAt}: ${comment}`
    case 'schedule failed':
      return t`A schedule by ${createdBy} could not create its silences${error}`
    case 'silence created':
      if (schedule !== undefined) return t`A schedule by ${createdBy} created a silence${override}: ${comment}`
      if (entry.replaces !== undefined)
        return t`${someone} replaced a silence created by ${changeText(entry)}${override}: ${comment}`
      if (author !== undefined && author !== createdBy)
        return t`${someone} created a silence for ${createdBy}${override}: ${comment}`
      return t`${createdBy} created a silence${override}: ${comment}`
    case 'silence changed':
      return t`${someone} changed a silence created by ${changeText(entry)}${override}: ${comment}`
    case 'silence expired':
      if (idleFor !== undefined)
        return t`A silence created by ${createdBy} expired, because no alert had matched it for ${idleFor}: ${comment}`
      return author === undefined
        ? t`A silence created by ${createdBy} expired: ${comment}`
        : t`${someone} expired a silence created by ${createdBy}: ${comment}`
    case 'alerts refused':
      return refusedText(entry)
    case 'config loaded':
      return entry.changedFiles === undefined
        ? t`The configuration ${file} was loaded.`
        : reloadText(entry.changedFiles)
    case 'config refused':
      return t`The configuration ${file} was rejected${error}`
    case 'server started':
      return t`The server started.`
    case 'server stopped':
      return t`The server was shut down.`
    case 'history incomplete':
      return t`Entries since ${startsAt} are missing, because they could not be written.`
    default:
      // The server may be newer than an open page.
      return entry.text ?? (entry.kind satisfies never)
  }
}

function suppressedText({ receiver = '', dueAt, onCall }: Partial<WireHistoryEntry>, cause: string): string {
  const text =
    dueAt === undefined
      ? t`${receiver} was not notified: ${cause}.`
      : t`The escalation to ${receiver}, due at ${dueAt}, was stopped: ${cause}.`
  if (onCall === undefined) return text
  // A step's member is recorded before the step is due, and an override may put someone else on call until then.
  return dueAt === undefined ? t`${text} ${onCall} was on call.` : t`${text} It was meant for ${onCall}.`
}

function refusedText({ alertname, reason }: WireHistoryDetails): string {
  const cause = reason === 'memory' ? t`its memory was full` : t`--alerts.per-alertname-limit was reached`
  return alertname === undefined
    ? t`Tocsin refused new alerts of many names, because ${cause}.`
    : t`Tocsin refused new alerts named ${alertname}, because ${cause}.`
}

/** Says whose silence it was, and what has changed. */
function changeText({ previous = {}, createdBy, startsAt = '', endsAt = '' }: Partial<WireHistoryEntry>): string {
  const changes = [
    previous.matchers !== undefined && t`matchers were ${previous.matchers.join(', ')}`,
    previous.startsAt !== undefined && t`start from ${previous.startsAt} to ${startsAt}`,
    previous.endsAt !== undefined && t`end from ${previous.endsAt} to ${endsAt}`,
    previous.comment !== undefined && t`comment was “${previous.comment}”`,
  ].filter((text) => text !== false)
  return `${previous.createdBy ?? createdBy}${changes.length === 0 ? '' : ` (${changes.join('; ')})`}`
}

/** Says who has acknowledged an alert, until when, and with which note. */
export function acknowledgedText({ createdBy = '', comment, endsAt }: WireHistoryDetails): string {
  const until = endsAt === undefined ? '' : t` until ${endsAt}`
  return comment
    ? t`${createdBy} acknowledged the alert${until}: ${comment}`
    : t`${createdBy} acknowledged the alert${until}.`
}

/** Translates the reason of a notification. */
export function reasonText(reason: string): string {
  return reasons.get(reason) ?? reason
}

/** @param name undefined if it is not known */
export function instanceText(name: string | undefined): string {
  return name === undefined ? t`another replica` : t`replica ${name}`
}

/** Says what suppresses an alert. `causes` lists the silences, alerts, time intervals or people. */
export function causeText(reason: string, causes: string): string {
  if (reason === 'silenced') return t`silenced by ${causes}`
  if (reason === 'inhibited') return t`inhibited by the alert ${causes}`
  if (reason === 'acknowledged') return t`acknowledged by ${causes}`
  if (reason === noIntegrations) return t`it has no integrations`
  if (reason === 'muted') return t`muted by the time interval ${causes}`
  return reason === 'inactive' ? t`outside the active time intervals ${causes}` : reason || t`suppressed`
}

/** A cluster's resources can change by the hundred. */
const maxNamedFiles = 10

function reloadText(changed: readonly string[]): string {
  if (changed.length === 0) return t`A reload applied no changes.`
  const files = changed.slice(0, maxNamedFiles).join(', ')
  const others = changed.length - maxNamedFiles
  return others > 0
    ? t`A reload applied changes to ${files} and ${others} more.`
    : t`A reload applied changes to ${files}.`
}
