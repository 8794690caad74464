// Says in sentences why receivers are or are not notified of an alert.

import { formatOrigin } from '../../model/config-origin.ts'
import { type HeartbeatStates, missingHeartbeatName } from '../../model/heartbeat.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import type { Silence } from '../../model/silence.ts'
import { scheduleOf } from '../../model/silence-annotations.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { Instant } from '../../model/time/instant.ts'
import type {
  ApiDeps,
  ExplainedFallback,
  ExplainedGroup,
  ExplainedIntegration,
  ExplainedSuppression,
} from '../api-deps.ts'
import { otherMember, suppressionText } from './history-text.ts'
import { isoTime } from './iso-time.ts'

export interface ExplanationContext extends Pick<ApiDeps, 'silences' | 'lastResult' | 'awaitedMember'> {
  /** The path of the configuration file that contains the inhibition rules. Undefined if it is unknown. */
  readonly file: string | undefined
  /** Returns the labels of an alert that inhibits others. Undefined if they are unknown. */
  labelsOf(fingerprint: string): LabelSet | undefined
}

/** Says whether the receiver of a group is notified, and why. */
export function groupSummary(context: ExplanationContext, group: ExplainedGroup): string {
  const { route, suppressions, integrations } = group
  const [cause] = suppressions
  if (cause !== undefined) return `${route.receiver} is not notified: ${causeText(context, cause)}.`
  if (integrations.length === 0) return `${route.receiver} has no integrations, so nothing is sent.`
  return [
    ...integrations.map((integration) => integrationSummary(context, group, integration)),
    ...group.fallbacks.flatMap((fallback) => fallbackSummary(context, fallback)),
  ].join(' ')
}

function fallbackSummary(
  { lastResult }: ExplanationContext,
  { receiver, groupKey, dueAt, integrations }: ExplainedFallback,
): readonly string[] {
  if (dueAt !== undefined)
    return [`Unless the notification is delivered by ${isoTime(dueAt)}, it goes to the fallback ${receiver}.`]
  return integrations.flatMap(({ integration, lastNotified, digestAt }) => {
    const name = `${integration.name}[${integration.index}] of the fallback ${receiver}`
    const result = lastResult(groupKey, integration)
    if (result !== undefined && result.result !== 'sent') return `${name} could not be notified: ${result.error}.`
    if (digestAt !== undefined) return digestText(name, digestAt)
    return lastNotified === undefined ? [] : `${name} was notified at ${isoTime(lastNotified)}.`
  })
}

/** Says which heartbeats an alert counts as, or which missing heartbeat it reports. */
export function heartbeatSummary(labels: LabelSet, { expected }: HeartbeatStates): readonly string[] {
  const isReport = labels.get('alertname') === missingHeartbeatName
  return expected
    .filter(({ name, matchers }) => (isReport ? labels.get('heartbeat') === name : matchAll(matchers, labels)))
    .map(({ name, expectEvery, lastReceived }) => {
      const role = isReport ? 'Tocsin fires this alert in the absence of' : 'This alert counts as'
      const last = lastReceived === undefined ? 'has never arrived' : `last arrived at ${isoTime(lastReceived)}`
      return `${role} the heartbeat ${name}, which is expected every ${formatDuration(expectEvery)} and ${last}.`
    })
}

function digestText(name: string, dueAt: Instant): string {
  return `${name} had reached its rate limit, so the notification went into the digest due at ${isoTime(dueAt)}.`
}

function integrationSummary(
  { lastResult, awaitedMember }: ExplanationContext,
  { route, groupKey, nextFlush }: ExplainedGroup,
  {
    integration,
    reason,
    lastNotified,
    isSentByOther,
    sender,
    nextRepeat,
    nextAttempt,
    digestAt,
    isAcknowledged,
  }: ExplainedIntegration,
): string {
  const name = `${integration.name}[${integration.index}] of ${route.receiver}`
  if (digestAt !== undefined && reason === undefined) return digestText(name, digestAt)
  const result = lastResult(groupKey, integration)
  if (result !== undefined && result.result !== 'sent') {
    const next = nextAttempt ?? (result.result === 'failed' ? nextFlush : undefined)
    const when = next === undefined ? 'It is being retried.' : `The next attempt is at ${isoTime(next)}.`
    return `${name} could not be notified: ${result.error}. ${when}`
  }
  const awaited = reason === undefined ? undefined : awaitedMember(groupKey, integration)
  if (awaited !== undefined)
    return `It is the turn of ${otherMember(awaited)} to notify ${name}: ${reason}. This instance notifies if it does not.`
  const next = nextFlush === undefined ? 'after group_wait' : `at ${isoTime(nextFlush)}`
  if (reason !== undefined) return `${name} will be notified ${next}: ${reason}.`
  if (lastNotified === undefined) return `${name} has nothing to be notified of.`
  const by = isSentByOther ? ` by ${otherMember(sender)}` : ''
  if (isAcknowledged)
    return `${name} was notified at ${isoTime(lastNotified)}${by}. This is not repeated while all firing alerts of the group are acknowledged.`
  const repeat =
    nextRepeat === undefined ? '' : ` If nothing changes, it will be notified again at ${isoTime(nextRepeat)}.`
  return `${name} was notified at ${isoTime(lastNotified)}${by}.${repeat}`
}

/**
 * Like `suppressionText`, but adds the comments of the silences, the labels of the inhibiting alerts, the line of the inhibition rule, and the
 * end of the time interval.
 */
export function causeText(context: ExplanationContext, { reason, by, rule, until }: ExplainedSuppression): string {
  const text = suppressionText(reason, by) + detailsText(context, { reason, by })
  switch (reason) {
    case 'inhibited':
      return rule === undefined ? text : `${text} through the rule ${ruleText(rule, context.file)}`
    case 'muted':
    case 'inactive':
      return `${text} ${until === undefined ? 'for more than a week' : `until ${isoTime(until)}`}`
    default:
      return text
  }
}

function detailsText(
  { silences, labelsOf }: ExplanationContext,
  { reason, by }: Pick<ExplainedSuppression, 'reason' | 'by'>,
): string {
  const details = by.flatMap((id) => {
    const silence = reason === 'silenced' ? silences.get(id) : undefined
    if (silence !== undefined) return [silenceText(silence)]
    const source = reason === 'inhibited' ? labelsOf(id) : undefined
    return source === undefined ? [] : [String(source)]
  })
  return details.length === 0 ? '' : ` (${details.join('; ')})`
}

function silenceText(silence: Silence): string {
  const schedule = scheduleOf(silence)
  const origin = schedule === undefined ? '' : `, from the schedule ${schedule}`
  return `${silence.createdBy}: ${silence.comment}, until ${silence.endsAt.text}${origin}`
}

function ruleText({ name, ...origin }: NonNullable<ExplainedSuppression['rule']>, file: string | undefined): string {
  const place =
    file === undefined || origin.part !== undefined ? `in ${formatOrigin(origin)}` : `at ${file}:${origin.line}`
  return name === '' ? place : `${name} ${place}`
}
