// Computes which alerts a silence would suppress now, and describes this to the user before they save the silence. All
// functions are pure.

import { plural, t } from '@lingui/core/macro'
import type { WireAlert } from '../../../api/v2/schema.ts'
import type { WirePastAlerts } from '../../../features/history/schema.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherText } from '../../../model/matchers/typed-matchers.ts'
import { day, type Instant } from '../../../model/time/instant.ts'
import { rankOf, severityOf } from '../../alerts/severity.ts'
import { matchesAll } from '../../filter/labels.ts'
import { formatList } from '../../i18n/formats.ts'
import { alertCountText } from '../../i18n/terms.ts'
import { type ExcludingMatchers, findExcludingMatchers } from './excluding-matchers.ts'

export interface Preview {
  /** The matchers of each silence that has some. */
  readonly sets: readonly (readonly Matcher[])[]
  /** The alerts that one of the silences matches: first `extra`, and then the most severe. */
  readonly matching: readonly WireAlert[]
  /** Those of them that the user has not chosen. */
  readonly extra: ReadonlySet<WireAlert>
  /** Number of chosen alerts that fire, and that no silence matches. */
  readonly omitted: number
  readonly excluding: ExcludingMatchers | undefined
  /** The alerts that only the edited silence suppresses, and that it would no longer match. */
  readonly released: readonly WireAlert[]
  /** Number of all firing alerts. */
  readonly total: number
  readonly critical: number
  /** Number of matching alerts that another silence already suppresses. */
  readonly alreadySilenced: number
  /** Number of alerts that each matcher matches by itself. */
  readonly countByMatcher: ReadonlyMap<Matcher, number>
}

interface PreviewContext {
  /** The id of the silence that the user is editing. It does not count for `alreadySilenced`. */
  readonly editedId?: string
  /** The fingerprints of the chosen alerts. Without a choice, no alert is extra. */
  readonly chosen?: readonly string[] | undefined
  /** See `SilenceDraft.deliberate`. */
  readonly deliberate?: readonly string[] | undefined
}

/** @param silences the matchers of each silence */
export function createPreview(
  silences: Preview['sets'],
  alerts: readonly WireAlert[],
  { editedId, chosen, deliberate }: PreviewContext = {},
): Preview {
  const sets = silences.filter(({ length }) => length > 0)
  const matching = alerts.filter(({ labels }) => sets.some((matchers) => matchesAll(matchers, labels)))
  matching.sort((a, b) => rankOf(a.labels) - rankOf(b.labels))
  const fingerprints = new Set(chosen)
  const extra = new Set(chosen && matching.filter(({ fingerprint }) => !fingerprints.has(fingerprint)))
  const countOf = (matcher: Matcher): number => alerts.filter(({ labels }) => matchesAll([matcher], labels)).length
  return {
    sets,
    matching: [...new Set([...extra, ...matching])],
    extra,
    omitted: chosen
      ? alerts.filter(({ fingerprint }) => fingerprints.has(fingerprint)).length - (matching.length - extra.size)
      : 0,
    excluding:
      sets.length === 1
        ? findExcludingMatchers(
            sets.flat(),
            alerts.map(({ labels }) => labels),
            deliberate,
          )
        : undefined,
    released: alerts.filter(
      ({ labels, status: { silencedBy } }) =>
        silencedBy.join() === editedId &&
        silencedBy.length > 0 &&
        !sets.some((matchers) => matchesAll(matchers, labels)),
    ),
    total: alerts.length,
    critical: matching.filter(({ labels }) => severityOf(labels) === 'critical').length,
    alreadySilenced: matching.filter(({ status }) => status.silencedBy.some((id) => id !== editedId)).length,
    countByMatcher: new Map([...new Set(sets.flat())].map((matcher) => [matcher, countOf(matcher)])),
  }
}

/** Describes the effect of the silence, as in `Silences 12 of 42 firing alerts, 3 of them critical.` */
export function previewText({ matching, total, critical, alreadySilenced }: Preview): string {
  const count = matching.length
  const firing = plural(total, { one: '# firing alert', other: '# firing alerts' })
  if (count === 0) return t`No firing alerts match.`
  const scope = count === total ? t`all ${firing}` : t`${count} of ${firing}`
  const effect = critical === 0 ? t`Silences ${scope}.` : t`Silences ${scope}, ${criticalText(critical, count)}.`
  return alreadySilenced === 0 ? effect : t`${effect} Already silenced: ${alreadySilenced}.`
}

/** Describes what the silence would have covered: `Matched 14 alerts of 3 rules in the last 30 days, sent to db.` */
export function pastText({ from, count, rules, isPartial, receivers }: WirePastAlerts, now: Instant): string {
  const days = Math.max(1, Math.round((now - (from === undefined ? now : Date.parse(from))) / day))
  const period = plural(days, { one: 'in the last 24 hours', other: 'in the last # days' })
  if (count === 0 && isPartial) return ''
  if (count === 0)
    return plural(days, { one: 'No matches in the last 24 hours.', other: 'No matches in the last # days.' })
  const counted = isPartial ? t`at least ${alertCountText(count)}` : alertCountText(count)
  const alerts = rules > 1 ? t`${counted} of ${rules} rules` : counted
  return receivers.length === 0
    ? t`Matched ${alerts} ${period}.`
    : t`Matched ${alerts} ${period}, sent to ${formatList(receivers, 'conjunction')}.`
}

/**
 * The page warns about a silence that matches at least `minBroadCount` alerts and more than `minBroadShare` of all
 * firing alerts.
 */
const minBroadCount = 5
const minBroadShare = 1 / 3

/** Returns a warning when the silence probably suppresses more or fewer alerts than the user intends. */
export function previewWarning(preview: Preview, misspelled: readonly Matcher[] = []): string | undefined {
  if (preview.sets.length === 0) return undefined
  if (matchesEverything(preview)) return t`Matches every alert, including future ones. No notifications would be sent.`
  if (misspelled.length === 0) return scopeWarning(preview)
  const advice = t`Check the spelling of ${formatList(misspelled.map(matcherText), 'conjunction')}.`
  return [advice, scopeWarning(preview)].filter(Boolean).join(' ')
}

function scopeWarning({ matching, total, released, omitted }: Preview): string | undefined {
  if (released.length > 0)
    return plural(released.length, {
      one: '# alert will no longer be silenced.',
      other: '# alerts will no longer be silenced.',
    })
  if (omitted > 0)
    return plural(omitted, {
      one: '# alert that you chose is not silenced.',
      other: '# alerts that you chose are not silenced.',
    })
  if (total > 1 && matching.length === total) return t`These are all firing alerts. Add a matcher to silence fewer.`
  if (matching.length >= minBroadCount && matching.length > total * minBroadShare)
    return t`These are ${Math.round((matching.length / total) * 100)} % of all firing alerts. Add a matcher to silence fewer.`
  return undefined
}

const maxUnconfirmedCritical = 20

/** Whether the user has to confirm the silence. That the only firing alert is all of them is no reason. */
export function needsConfirmation(preview: Preview): boolean {
  const { matching, total, critical } = preview
  return matchesEverything(preview) || (total > 1 && matching.length === total) || critical > maxUnconfirmedCritical
}

function matchesEverything({ sets }: Preview): boolean {
  return sets.some((matchers) => matchers.every(matchesAnyValue))
}

/** Very different label values. A pattern that matches all of them probably matches any value. */
const sampleValues = ['a', 'Zz-9.example:9100/x y', '\u{1f6a8}']

function matchesAnyValue(matcher: Matcher): boolean {
  // A negative matcher excludes specific values, so the user knows that it matches all others.
  if (matcher.type === '!=' || matcher.type === '!~') return false
  return sampleValues.every((value) => matcher.matches(value))
}

interface Submission {
  readonly isUpdate: boolean
  /** The time of the silence in words, such as `for 4 h` or `from 18:00 until 9:00`. Empty while it is invalid. */
  readonly when: string
}

/** Returns the text of the submit button, such as `Silence 12 alerts for 4 h` or `Plan silence: 1 alert for 4 h`. */
export function buttonText(preview: Preview, submission: Submission & { readonly isPlanned: boolean }): string {
  const { isUpdate, isPlanned, when } = submission
  const alerts = countText(preview)
  if (isUpdate) {
    const update = when === '' ? t`Update silence: ${alerts}` : t`Update silence: ${alerts} ${when}`
    return isPlanned ? t`${update} (planned)` : update
  }
  if (isPlanned) return when === '' ? t`Plan silence: ${alerts}` : t`Plan silence: ${alerts} ${when}`
  return when === '' ? t`Silence ${alerts}` : t`Silence ${alerts} ${when}`
}

/** Returns the message after the silence was saved, such as `Silenced 12 alerts for 4 h`. */
export function savedText(preview: Preview, { isUpdate, when }: Submission): string {
  const alerts = countText(preview)
  return isUpdate ? t`Silence updated: ${alerts} ${when}` : t`Silenced ${alerts} ${when}`
}

function countText({ matching }: Preview): string {
  return matching.length === 0 ? t`future alerts` : alertCountText(matching.length)
}

function criticalText(count: number, total: number): string {
  if (count < total) return t`${count} of them critical`
  return total === 1 ? t`which is critical` : t`all of them critical`
}
