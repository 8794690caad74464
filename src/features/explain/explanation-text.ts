// Says in sentences why receivers are or are not notified of an alert.

import { formatOrigin } from '../../model/config-origin.ts'
import type { PartStatus } from '../../model/events/event.ts'
import { integrationName } from '../../model/integration-name.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import { parseMatcher } from '../../model/matchers/matcher-parser.ts'
import { otherMember, suppressionText } from '../history/history-text.ts'
import type { WireExplainedGroup } from './schema.ts'

type GroupFacts = Omit<WireExplainedGroup, 'summary'>
type Suppression = GroupFacts['suppressions'][number]

/** How many refused parts of the configuration an explanation names. */
const maxParts = 5

/**
 * Says whether the receiver of a group is notified, and why.
 * @param file the path of the configuration file, if it is known
 */
export function groupSummary(group: GroupFacts, file: string | undefined): string {
  const { receiver, suppressions, integrations, fallbacks = [] } = group
  const [cause] = suppressions
  if (cause !== undefined) return `${receiver} is not notified: ${causeText(cause, file)}.`
  if (integrations.length === 0) return `${receiver} has no integrations, so nothing is sent.`
  return [
    ...integrations.map((integration) => integrationSummary(group, integration)),
    ...fallbacks.flatMap(fallbackSummary),
  ].join(' ')
}

function fallbackSummary({
  receiver,
  dueAt,
  integrations,
}: NonNullable<GroupFacts['fallbacks']>[number]): readonly string[] {
  if (dueAt !== undefined)
    return [`Unless the notification is delivered by ${dueAt}, it goes to the fallback ${receiver}.`]
  return integrations.flatMap(({ name, index, error, lastNotified, digestAt }) => {
    const target = `${integrationName({ name, index })} of the fallback ${receiver}`
    if (error !== undefined) return `${target} could not be notified: ${error}.`
    if (digestAt !== undefined) return digestText(target, digestAt)
    return lastNotified === undefined ? [] : `${target} was notified at ${lastNotified}.`
  })
}

/** Names the refused parts of the configuration whose bounds include the alert. Their authors may expect other routes. */
export function refusedPartsSummary(labels: LabelSet, parts: readonly PartStatus[]): readonly string[] {
  const parse = (text: string) => parseMatcher(text, 'fallback')
  return parts
    .filter(({ error, matchers }) => error !== undefined && matchAll(matchers.map(parse), labels))
    .slice(0, maxParts)
    .map(
      ({ name, inForce }) =>
        `The part ${name} was refused, so ${inForce === 'none' ? 'nothing of it' : 'its last good version'} is in force.`,
    )
}

function digestText(target: string, dueAt: string): string {
  return `${target} had reached its rate limit, so the notification went into the digest due at ${dueAt}.`
}

function integrationSummary(
  { receiver, nextFlush, hasEnded }: GroupFacts,
  integration: GroupFacts['integrations'][number],
): string {
  const { name, index, reason, error, awaits, lastNotified, nextRepeat, nextAttempt, digestAt } = integration
  const target = `${integrationName({ name, index })} of ${receiver}`
  if (digestAt !== undefined && reason === undefined) return digestText(target, digestAt)
  if (error !== undefined) {
    const when = nextAttempt === undefined ? 'It is being retried.' : `The next attempt is at ${nextAttempt}.`
    return `${target} could not be notified: ${error}. ${when}`
  }
  if (reason !== undefined && awaits !== undefined)
    return `It is the turn of ${otherMember(awaits)} to notify ${target}: ${reason}. This instance notifies if it does not.`
  const next = nextFlush === undefined ? 'after group_wait' : `at ${nextFlush}`
  if (reason !== undefined) return `${target} will be notified ${next}: ${reason}.`
  // The last notification of the group may have been about other alerts, and its repetition leaves out an alert that has ended.
  if (lastNotified === undefined || hasEnded) return `${target} has nothing to be notified of.`
  const by = integration.isSentByOther ? ` by ${otherMember(integration.sender)}` : ''
  const sent = `${target} was notified at ${lastNotified}${by}.`
  if (integration.isAcknowledged)
    return `${sent} This is not repeated while all firing alerts of the group are acknowledged.`
  return nextRepeat === undefined ? sent : `${sent} If nothing changes, it will be notified again at ${nextRepeat}.`
}

/**
 * Like `suppressionText`, but adds the comments of the silences, the labels of the inhibiting alerts, the line of the inhibition rule, and the
 * end of the time interval.
 */
export function causeText(suppression: Suppression, file: string | undefined): string {
  const { reason, by, rule, until, silences = [], sources = [] } = suppression
  const details = [...silences.map(silenceText), ...sources.map((labels) => LabelSet.fromRecord(labels))]
  const text = suppressionText(reason, by) + (details.length === 0 ? '' : ` (${details.join('; ')})`)
  if (rule !== undefined) return `${text} through the rule ${ruleText(rule, file)}`
  if (reason !== 'muted' && reason !== 'inactive') return text
  return `${text} ${until === undefined ? 'for more than a week' : `until ${until}`}`
}

function silenceText({ createdBy, comment, endsAt, schedule }: NonNullable<Suppression['silences']>[number]): string {
  const origin = schedule === undefined ? '' : `, from the schedule ${schedule}`
  return `${createdBy}: ${comment}, until ${endsAt}${origin}`
}

function ruleText({ name, ...origin }: NonNullable<Suppression['rule']>, file: string | undefined): string {
  const place =
    file === undefined || origin.part !== undefined ? `in ${formatOrigin(origin)}` : `at ${file}:${origin.line}`
  return name === '' ? place : `${name} ${place}`
}
