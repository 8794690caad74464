// Finds the rules of the silence policy that a silence breaks.

import { examinedMatchers } from '../../../model/matchers/implies.ts'
import type { Silence } from '../../../model/silence.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { SilenceRule } from '../schema/silence-rule-schema.ts'

/** Searching a longer comment could stall the event loop. */
const maxCommentLength = 4096

/** How many alerts are firing, and how many of them a silence matches. */
export interface AlertCounts {
  readonly matched: number
  readonly firing: number
}

/** A silence that a client wants to save, with the circumstances. */
export interface PolicyInput {
  readonly silence: Pick<Silence, 'matchers' | 'startsAt' | 'endsAt' | 'comment'>
  readonly now: Instant
  /** Needed only for rules with `max_alert_share`. */
  readonly alerts: AlertCounts | undefined
}

/** Returns a text for each broken rule: the rule's own message, and what is wrong with the silence. */
export function findViolations(rules: readonly SilenceRule[], input: PolicyInput): readonly string[] {
  return rules.flatMap((rule) => {
    const problems = [...findProblems(rule, input)].join(', and ')
    if (problems === '') return []
    return rule.message === '' ? problems : `${rule.message.trim().replaceAll('\n', ' ')} (${problems})`
  })
}

function* findProblems(rule: SilenceRule, { silence, now, alerts }: PolicyInput): Generator<string> {
  const { maxDuration, requiredMatchers = [], commentPattern, maxAlertShare, minAlerts } = rule
  if (maxDuration !== undefined && silence.endsAt.at - Math.max(silence.startsAt.at, now) > maxDuration)
    yield `the silence lasts longer than ${formatDuration(maxDuration)}`
  for (const label of requiredMatchers) {
    // `label=~".+"` would satisfy the rule and restrict nothing.
    if (!examinedMatchers(silence.matchers, label).some(({ onlyValues }) => onlyValues?.includes('') === false))
      yield `the silence needs a matcher like ${label}="a" or ${label}=~"a|b"`
  }
  if (commentPattern !== undefined) {
    if (silence.comment.length > maxCommentLength) yield `the comment has more than ${maxCommentLength} characters`
    else if (!commentPattern.occursIn(silence.comment)) yield `the comment does not match ${commentPattern.source}`
  }
  if (maxAlertShare === undefined || alerts === undefined) return
  const { matched, firing } = alerts
  if (matched >= minAlerts && matched / firing > maxAlertShare)
    yield `the silence matches ${matched} of ${firing} firing alerts, more than ${Number((maxAlertShare * 100).toFixed(2))}%`
}
