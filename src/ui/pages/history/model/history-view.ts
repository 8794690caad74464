// Reads and writes the state of the History page in its URL, such as
// `#/history?filter={team="db"}&show=failures&range=day`.

import { t } from '@lingui/core/macro'
import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { type Duration, day, hour, type Instant, minute } from '../../../../model/time/instant.ts'
import { type Chip, formatFilters, matchersOf, parseFilters } from '../../../filter/chip.ts'
import type { SearchParams } from '../../../url-search.ts'

type HistoryKind = WireHistoryEntry['kind']

/** What the page shows. The user chooses one of these topics instead of single kinds of entries. */
export const historyTopics = ['everything', 'alerts', 'notifications', 'failures', 'silences', 'configuration'] as const
export type HistoryTopic = (typeof historyTopics)[number]

/** The word for each topic. */
export const topicNames: Readonly<Record<HistoryTopic, string>> = {
  everything: t`everything`,
  alerts: t`alerts`,
  notifications: t`notifications`,
  failures: t`failures`,
  silences: t`silences`,
  configuration: t`configuration`,
}

const kindsOfTopic: Readonly<Record<Exclude<HistoryTopic, 'everything'>, readonly HistoryKind[]>> = {
  alerts: [
    'alert firing',
    'alert changed',
    'alert resolved',
    'alert expired',
    'alert acknowledged',
    'acknowledgement ended',
    'escalation requested',
    'alerts refused',
  ],
  notifications: [
    'notification sent',
    'alerts left out',
    'notification held',
    'notice queued',
    'fallback started',
    'fallback ended',
    'notification unnecessary',
    'alerts suppressed',
    'dead letter resent',
    'dead letter discarded',
    'receiver tested',
    'end not sent',
    'attempt unanswered',
    'attempt failed',
    'notification failed',
  ],
  failures: [
    'attempt unanswered',
    'attempt failed',
    'notification failed',
    'config refused',
    'history incomplete',
    'alerts refused',
  ],
  silences: [
    'silence created',
    'silence changed',
    'silence expired',
    'schedule created',
    'schedule changed',
    'schedule deleted',
    'schedule skipped',
    'schedule restored',
    'schedule failed',
  ],
  configuration: [
    'override created',
    'override removed',
    'shift began',
    'rota edited',
    'config loaded',
    'config refused',
    'server started',
    'server stopped',
  ],
}

/** The server's own list would bring its schemas into the page. A test keeps the two equal. */
const allKinds: readonly HistoryKind[] = [
  ...new Set<HistoryKind>([...Object.values(kindsOfTopic).flat(), 'group opened', 'group closed']),
]

/**
 * These would hide what has happened. Nearly every flush sends nothing, and each resend of a resolved alert opens and
 * closes its group. The parameter `unsent` adds the flushes that found alerts resolved before they were sent.
 */
const quietKinds: readonly HistoryKind[] = ['notification unnecessary', 'group opened', 'group closed']

/** Whether a topic has entries that are shown only on request. */
export function canHaveUnchanged(topic: HistoryTopic): boolean {
  return topic === 'everything' || kindsOfTopic[topic].some((kind) => quietKinds.includes(kind))
}

/** `exact` is the time from `from` to `to`. All other ranges end now. */
export const timeRanges = ['all', 'hour', 'day', 'week', 'exact'] as const
export type TimeRange = (typeof timeRanges)[number]

const durationOfRange = { hour, day, week: 7 * day } as const satisfies Partial<Record<TimeRange, Duration>>

export interface HistoryView {
  readonly chips: readonly Chip[]
  /** Words that the entries contain. */
  readonly search: string
  readonly topic: HistoryTopic
  /** The link of a line of the timeline names kinds. They apply instead of the topic. */
  readonly kinds: readonly HistoryKind[]
  /** Whether to show the flushes that sent nothing because nothing had changed, and when groups opened and closed. */
  readonly hasUnchanged: boolean
  /** The exact name of a receiver. '' selects all receivers. */
  readonly receiver: string
  /** The fingerprint of the only alert to show. '' selects all alerts. */
  readonly fingerprint: string
  /** The key of the only group to show. '' selects all groups. */
  readonly groupKey: string
  readonly range: TimeRange
  /** The limits of an `exact` range in RFC 3339 format. Undefined means no limit. */
  readonly from: string | undefined
  readonly to: string | undefined
}

export function readHistoryView(params: SearchParams): HistoryView {
  const last = (name: string): string => params[name]?.at(-1) ?? ''
  const from = readTime(last('from'))
  const to = readTime(last('to'))
  const isExact = from !== undefined || to !== undefined
  return {
    chips: parseFilters(params.filter ?? []),
    search: last('search'),
    topic: historyTopics.find((topic) => topic === last('show')) ?? 'everything',
    kinds: allKinds.filter((kind) => params.kind?.includes(kind)),
    hasUnchanged: last('unchanged') === 'true',
    receiver: last('receiver'),
    fingerprint: last('fingerprint'),
    groupKey: last('group_key'),
    range: isExact ? 'exact' : (timeRanges.find((range) => range !== 'exact' && range === last('range')) ?? 'all'),
    from,
    to,
  }
}

/** Returns the URL parameters for a view. Omits parameters with default values. */
export function writeHistoryView(view: HistoryView): SearchParams {
  const { chips, search, topic, receiver, fingerprint, groupKey, range, from, to } = view
  const filter = formatFilters(chips)
  const isExact = range === 'exact'
  return {
    ...(filter.length > 0 && { filter }),
    ...(search !== '' && { search: [search] }),
    ...(topic !== 'everything' && { show: [topic] }),
    ...(view.kinds.length > 0 && { kind: [...view.kinds] }),
    ...(view.hasUnchanged && { unchanged: ['true'] }),
    ...(receiver !== '' && { receiver: [receiver] }),
    ...(fingerprint !== '' && { fingerprint: [fingerprint] }),
    ...(groupKey !== '' && { group_key: [groupKey] }),
    ...(!isExact && range !== 'all' && { range: [range] }),
    ...(isExact && from !== undefined && { from: [from] }),
    ...(isExact && to !== undefined && { to: [to] }),
  }
}

/**
 * Returns the parameters with which GET /api/tocsin/v1/history finds the entries of a view. Matchers with an error are
 * ignored.
 */
export function historyParameters(view: HistoryView, now: Instant): URLSearchParams {
  const { chips, search, receiver, fingerprint, groupKey, range } = view
  const from = range in durationOfRange ? startOfRange(range as keyof typeof durationOfRange, now) : view.from
  const fields = { text: search, receiver, fingerprint, group_key: groupKey, from, to: view.to && endOfRange(view.to) }
  return new URLSearchParams([
    ...matchersOf(chips).map((matcher) => ['filter', matcher.toString()]),
    ...kindsOf(view).map((kind) => ['kind', kind]),
    ...(view.kinds.length === 0 && !view.hasUnchanged && canHaveUnchanged(view.topic) ? [['unsent', 'true']] : []),
    ...Object.entries(fields).flatMap(([name, value]) => (value === undefined || value === '' ? [] : [[name, value]])),
  ])
}

/** An empty list selects all kinds. */
function kindsOf({ topic, kinds, hasUnchanged }: HistoryView): readonly HistoryKind[] {
  if (kinds.length > 0) return kinds
  if (hasUnchanged) return topic === 'everything' ? [] : kindsOfTopic[topic]
  return (topic === 'everything' ? allKinds : kindsOfTopic[topic]).filter((kind) => !quietKinds.includes(kind))
}

/** The fields have no seconds, so a range that ends at 09:51 includes that whole minute. */
function endOfRange(to: string): string {
  const at = Date.parse(to)
  return at % minute === 0 ? new Date(at + minute - 1).toISOString() : to
}

function startOfRange(range: keyof typeof durationOfRange, now: Instant): string {
  return new Date(now - durationOfRange[range]).toISOString()
}

/** A change that removes one condition of a view, so that more is found. */
export interface Relaxation {
  /** Describes the search after the change, such as `Search all receivers`. */
  readonly text: string
  readonly change: Partial<HistoryView>
}

/** Returns one change for each condition of the view. */
export function relaxationsOf(view: HistoryView): readonly Relaxation[] {
  const { chips, search, topic, receiver, fingerprint, groupKey, range } = view
  const relaxations: readonly (Relaxation | false)[] = [
    ...chips.map((chip) => ({
      text: t`Search without ${chip.text}`,
      change: { chips: chips.filter((each) => each !== chip) },
    })),
    search !== '' && { text: t`Search without “${search}”`, change: { search: '' } },
    fingerprint !== '' && { text: t`Search all alerts`, change: { fingerprint: '' } },
    groupKey !== '' && { text: t`Search all groups`, change: { groupKey: '' } },
    receiver !== '' && { text: t`Search all receivers`, change: { receiver: '' } },
    topic !== 'everything' && {
      text: t`Search everything, not only ${topicNames[topic]}`,
      change: { topic: 'everything' },
    },
    !view.hasUnchanged &&
      canHaveUnchanged(topic) && {
        text:
          topic === 'everything'
            ? t`Include groups, and checks that sent nothing`
            : t`Include checks that sent nothing`,
        change: { hasUnchanged: true },
      },
    range !== 'all' && { text: t`Search all time`, change: anyTime },
  ]
  return relaxations.filter((each) => each !== false)
}

/** Removes the time range from a view. */
export const anyTime = { range: 'all', from: undefined, to: undefined } as const satisfies Partial<HistoryView>

function readTime(text: string): string | undefined {
  return Number.isNaN(Date.parse(text)) ? undefined : text
}
