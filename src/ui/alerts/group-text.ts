// Says in the user's language why the receiver of a group is or is not notified of an alert. The server's own sentences, `summary`, are always
// in English. A test keeps the two equal in that language.

import { t } from '@lingui/core/macro'
import type { WireExplainedGroup } from '../../features/explain/schema.ts'
import { formatOrigin } from '../../model/config-origin.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { causeText, memberText, reasonText } from './entry-text.ts'

type GroupFacts = Omit<WireExplainedGroup, 'summary'>
type Suppression = GroupFacts['suppressions'][number]

/**
 * Returns a text for each integration and fallback, or a single one if the alert is suppressed. Times are in ISO format, for `TextWithTimes`.
 * @param file the path of the configuration file, if it is known
 */
export function groupTexts(group: GroupFacts, file: string | undefined): readonly string[] {
  const { receiver, suppressions, integrations, fallbacks = [] } = group
  const [suppression] = suppressions
  if (suppression !== undefined) {
    const cause = suppressionText(suppression, file)
    return [t`${receiver} is not notified: ${cause}.`]
  }
  if (integrations.length === 0) return [t`${receiver} has no integrations, so nothing is sent.`]
  return [
    ...integrations.map((integration) => integrationText(group, integration)),
    ...fallbacks.flatMap(fallbackTexts),
  ]
}

function integrationText(
  { receiver, nextFlush, hasEnded }: GroupFacts,
  facts: GroupFacts['integrations'][number],
): string {
  const { error, awaits, lastNotified, nextRepeat, nextAttempt, digestAt } = facts
  const integration = `${facts.name}[${facts.index}]`
  const target = t`${integration} of ${receiver}`
  if (digestAt !== undefined && facts.reason === undefined) return digestText(target, digestAt)
  if (error !== undefined) {
    const failed = t`${target} could not be notified: ${error}.`
    return nextAttempt === undefined
      ? t`${failed} It is being retried.`
      : t`${failed} The next attempt is at ${nextAttempt}.`
  }
  if (facts.reason !== undefined) {
    const reason = reasonText(facts.reason)
    const member = memberText(awaits)
    if (awaits !== undefined)
      return t`It is the turn of ${member} to notify ${target}: ${reason}. This instance notifies if it does not.`
    return nextFlush === undefined
      ? t`${target} will be notified after group_wait: ${reason}.`
      : t`${target} will be notified at ${nextFlush}: ${reason}.`
  }
  if (lastNotified === undefined || hasEnded) return t`${target} has nothing to be notified of.`
  const member = memberText(facts.sender)
  const sent = facts.isSentByOther
    ? t`${target} was notified at ${lastNotified} by ${member}.`
    : t`${target} was notified at ${lastNotified}.`
  if (facts.isAcknowledged)
    return t`${sent} This is not repeated while all firing alerts of the group are acknowledged.`
  return nextRepeat === undefined ? sent : t`${sent} If nothing changes, it will be notified again at ${nextRepeat}.`
}

function fallbackTexts({
  receiver,
  dueAt,
  integrations,
}: NonNullable<GroupFacts['fallbacks']>[number]): readonly string[] {
  if (dueAt !== undefined)
    return [t`Unless the notification is delivered by ${dueAt}, it goes to the fallback ${receiver}.`]
  return integrations.flatMap(({ name, index, error, lastNotified, digestAt }) => {
    const integration = `${name}[${index}]`
    const target = t`${integration} of the fallback ${receiver}`
    if (error !== undefined) return t`${target} could not be notified: ${error}.`
    if (digestAt !== undefined) return digestText(target, digestAt)
    return lastNotified === undefined ? [] : t`${target} was notified at ${lastNotified}.`
  })
}

function digestText(target: string, dueAt: string): string {
  return t`${target} had reached its rate limit, so the notification went into the digest due at ${dueAt}.`
}

function suppressionText(suppression: Suppression, file: string | undefined): string {
  const { reason, by, rule, until, silences = [], sources = [] } = suppression
  const details = [...silences.map(silenceText), ...sources.map((labels) => LabelSet.fromRecord(labels))]
  const cause = causeText(reason, by.join(', ') + (details.length === 0 ? '' : ` (${details.join('; ')})`))
  if (rule !== undefined) {
    const name = rule.name === '' ? '' : `${rule.name} `
    const isInFile = file !== undefined && rule.part === undefined
    const place = isInFile ? `${file}:${rule.line}` : formatOrigin(rule)
    return isInFile ? t`${cause} through the rule ${name}at ${place}` : t`${cause} through the rule ${name}in ${place}`
  }
  if (reason !== 'muted' && reason !== 'inactive') return cause
  return until === undefined ? t`${cause} for more than a week` : t`${cause} until ${until}`
}

function silenceText({ createdBy, comment, endsAt, schedule }: NonNullable<Suppression['silences']>[number]): string {
  const silence = t`${createdBy}: ${comment}, until ${endsAt}`
  return schedule === undefined ? silence : t`${silence}, from the schedule ${schedule}`
}
