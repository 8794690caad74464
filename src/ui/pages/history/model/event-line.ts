// Words an entry of the history for its line. The opened entry has the whole sentence. The functions are pure.

import { t } from '@lingui/core/macro'
import { endedUnsent } from '../../../../features/history/history-entry.ts'
import { causeText, historyText, reasonText } from '../../../../features/history/history-text.ts'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { pathOfKey } from '../../../../model/delivery-path.ts'
import { targetLabel } from '../../../../model/integration-name.ts'
import { mentions, placeNames } from '../../../../model/labels/label-ranks.ts'
import { minute } from '../../../../model/time/instant.ts'
import type { LineLabel } from '../../../alerts/alert-comparison.ts'
import { type AlertSubject, subjectOfAlerts, worded } from '../../../alerts/alert-subject.ts'
import { formatDuration } from '../../../components/time/format-time.ts'
import { matchersOf, parseChips } from '../../../filter/chip.ts'
import { summaryOf } from '../../../filter/labels.ts'
import { alertCountText } from '../../../i18n/terms.ts'
import { lineMatchers } from '../../../silences/line-matchers.ts'

/** The first pattern that matches the kind of an entry gives its word. */
const events: readonly (readonly [RegExp, string])[] = [
  [/failed|refused|incomplete/, t`Failed`],
  [/unanswered/, t`No response`],
  [/firing/, t`Fired`],
  [/resolved/, t`Resolved`],
  [/notification sent/, t`Notified`],
  [/suppressed|unnecessary|left out|held|not sent/, t`Not sent`],
  [/acknowledged/, t`Acknowledged`],
  [/escalation/, t`Escalated`],
  [/silence created/, t`Silenced`],
  [/silence expired/, t`Unsilenced`],
  [/alert expired/, t`Timed out`],
  [/group/, t`Group`],
  [/server|config/, t`Server`],
  [/shift|override|rota/, t`On call`],
  [/tested|letter|queued|fallback/, t`Delivery`],
]

/** The whole sentence has the cause at its end, where a line is cut. */
const unsentCauses: ReadonlyMap<string, string> = new Map([
  [endedUnsent.first, t`resolved before group_wait elapsed`],
  [endedUnsent.later, t`resolved before it was sent`],
  [endedUnsent.suppressed, t`resolved after it was suppressed`],
  [endedUnsent.failed, t`resolved after failed attempts`],
])

/**
 * Returns the word for a row, and how often its event has happened.
 * @param entries the entry of the row, and then the earlier failures of the same notification
 */
export function eventOf(entries: readonly WireHistoryEntry[]): { readonly word: string; readonly times: number } {
  // An attempt that hangs has a second entry when it ends, and the attempts of a replaced notification have their own.
  const failures = entries.filter(({ kind }) => kind !== 'attempt unanswered')
  const counted = failures.length > 0 ? failures : entries
  return {
    word: events.find(([pattern]) => pattern.test(counted[0]?.kind ?? ''))?.[1] ?? t`Changed`,
    times: counted.reduce((sum, { isReplaced, times = 1 }) => sum + (isReplaced ? 0 : times), 0),
  }
}

/** Returns the columns after the time and the event. */
export function eventLine(entry: WireHistoryEntry): Readonly<Record<'name' | 'object' | 'detail', string>> {
  const { name, objects, tags } = subjectOf(entry)
  const object = [
    entry.alertCount > 1 && alertCountText(entry.alertCount),
    [...new Set(objects.map(worded))].join(', '),
  ]
  // A line is cut at its end, and most lines have the same cluster and region.
  const isPlace = ({ name }: LineLabel): number => Number(name !== 'namespace' && placeNames.includes(name))
  const placesLast = tags.toSorted((one, other) => isPlace(one) - isPlace(other))
  const details = [
    ...detailsOf(entry),
    addedSummary(entry, objects.flat()),
    entry.alertCount === 1 && worded(placesLast),
  ]
  return { name, object: object.filter(Boolean).join(': '), detail: details.filter(Boolean).join(' · ') }
}

/**
 * Returns the summary of a firing alert if it has a label's value that the object lacks, as in "/var is full". "Pod
 * keeps crashing" would only push the namespace out of sight.
 */
function addedSummary({ kind, alerts, annotations = {} }: WireHistoryEntry, object: readonly LineLabel[]): string {
  const summary = kind === 'alert firing' ? summaryOf(annotations) : ''
  const { alertname, severity, ...others } = alerts[0]?.labels ?? {}
  const isShown = (value: string): boolean => object.some((label) => mentions(label.value, value))
  return Object.values(others).some((value) => mentions(summary, value) && !isShown(value)) ? summary : ''
}

function subjectOf({ alerts, annotations, matchers, groupKey = '' }: WireHistoryEntry): AlertSubject {
  if (alerts.length > 0) return subjectOfAlerts(alerts, annotations)
  // The key of a group has its labels after the path of its route.
  const texts = matchers ?? /^.*\}:(\{.*\})$/s.exec(pathOfKey(groupKey).group)?.slice(1) ?? []
  const { name, object, tags } = lineMatchers(matchersOf(texts.flatMap(parseChips)))
  return { name, objects: [[...object, ...tags]], tags: [] }
}

function detailsOf(entry: WireHistoryEntry): readonly (string | undefined)[] {
  const { kind, receiver = '', reason = '', error, startsAt = '', endsAt = '', by = [], byNames = by } = entry
  const duration = formatDuration(Date.parse(endsAt) - Date.parse(startsAt))
  if (kind === 'alert firing') return [entry.alerts[0]?.labels.severity]
  if (kind === 'alert resolved' && startsAt && !entry.hasArrivedEnded) return [t`after ${duration}`]
  if ((kind === 'silence created' && !entry.replaces) || kind === 'alert acknowledged')
    return [endsAt && periodOf(entry), [entry.createdBy, entry.comment].filter(Boolean).join(': ')]
  if (kind === 'alerts suppressed')
    return [
      entry.onCall === undefined ? receiver : `${receiver} (${entry.onCall})`,
      entry.dueAt && t`escalation stopped`,
      causeText(reason, byNames.join(', ')),
    ]
  if (kind === 'notification unnecessary' && unsentCauses.has(reason))
    return [targetLabel(receiver, entry.integration), unsentCauses.get(reason)]
  if (receiver && kind.endsWith('failed')) return [receiver, error?.replace(/^(?:Post "<redacted>":|unexpected) /, '')]
  if (kind !== 'notification sent' || error || by[0] || entry.fallbackFor) return [historyText(entry)]
  const target = entry.escalatedFrom ? [receiver, t`escalated`] : [targetLabel(receiver, entry.integration)]
  return [...target, reasonText(reason)]
}

/** A silence that was meant to start now may start a few seconds later, if the clock of its creator is ahead. */
function periodOf({ at, startsAt = at, endsAt = '' }: WireHistoryEntry): string {
  const isPlanned = Date.parse(startsAt) - Date.parse(at) >= minute
  return isPlanned ? t`from ${startsAt} until ${endsAt}` : t`until ${endsAt}`
}
