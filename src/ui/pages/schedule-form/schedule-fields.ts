// The content of the form of a schedule, and how it is merged with a colleague's change. The functions are pure.

import { t } from '@lingui/core/macro'
import type { WirePostableSchedule, WireRecurrence, WireSchedule } from '../../../features/schedules/schema.ts'
import { matchersOf } from '../../filter/chip.ts'
import { choiceOf, type RuleChoice, ruleOf } from '../../silences/rule-choice.ts'
import { toWireMatcher, wireMatcherText } from '../../silences/wire-silence.ts'
import { type Annotation, draftFromContent, type SilenceDraft } from '../silence-form/draft.ts'

export type TextName = 'duration' | 'timeZone' | 'start' | 'until' | 'exceptions'

/** The content of the fields that say when the silences apply. */
export type RecurrenceDraft = Readonly<Record<TextName, string>> & RuleChoice

/** The content of the whole form. */
export interface ScheduleFields {
  readonly content: Pick<SilenceDraft, 'chips' | 'creator' | 'comment' | 'annotations'>
  readonly times: RecurrenceDraft
}

/** Returns the content of the fields for a recurrence. */
export function recurrenceDraftOf(recurrence: WireRecurrence): RecurrenceDraft {
  const { duration, timeZone = 'UTC', start = '', until = '', exceptions = [] } = recurrence
  return { ...choiceOf(recurrence), duration, timeZone, start, until, exceptions: exceptions.join(', ') }
}

/** Returns undefined while the rule is incomplete. The server checks the rest. */
export function recurrenceOf(draft: RecurrenceDraft): WireRecurrence | undefined {
  const { duration, timeZone, start, until } = draft
  const exceptions = draft.exceptions.split(/\s*[,，]\s*|\s+(?=\d{4}-|$)/).filter((text) => text !== '')
  const rule = ruleOf(draft)
  return rule && { ...rule, duration, timeZone, start, until, exceptions }
}

/** Returns the content of the form for a schedule. */
export function fieldsOf(schedule: WireSchedule): ScheduleFields {
  const { chips, creator, comment, annotations } = draftFromContent(schedule)
  return { content: { chips, creator, comment, annotations }, times: recurrenceDraftOf(schedule) }
}

/** Returns the request body, without an id. Undefined while the rule is incomplete. */
export function postableOf({ content, times }: ScheduleFields): WirePostableSchedule | undefined {
  const recurrence = recurrenceOf(times)
  const named = content.annotations.filter(({ name }) => name.trim() !== '')
  return (
    recurrence && {
      matchers: matchersOf(content.chips).map(toWireMatcher),
      createdBy: content.creator.trim(),
      comment: content.comment.trim(),
      annotations: Object.fromEntries(named.map(({ name, text }) => [name.trim(), text])),
      ...recurrence,
    }
  )
}

interface Versions {
  /** The version in which the user has made the changes. */
  readonly base: WireSchedule
  readonly latest: WireSchedule
}

/**
 * Keeps the fields that the user has changed, and takes the others from the latest version. `hasConflict` says that
 * both have changed a field in different ways, so that saving the result overwrites the colleague's change.
 */
export function mergeFields(
  mine: ScheduleFields,
  versions: Versions,
): { readonly fields: ScheduleFields; readonly hasConflict: boolean } {
  const base = fieldsOf(versions.base)
  const latest = fieldsOf(versions.latest)
  let hasConflict = false
  const merge = <T>(read: (fields: ScheduleFields) => T, textOf: (value: T) => unknown = String): T => {
    const [own, before, theirs] = [mine, base, latest].map((fields) => textOf(read(fields)))
    hasConflict ||= own !== before && theirs !== before && theirs !== own
    return read(own === before ? latest : mine)
  }
  const mergeAnnotation = (name: string): readonly Annotation[] =>
    merge(
      ({ content }) => content.annotations.filter((each) => each.name === name),
      (rows) => JSON.stringify(rows.map(({ text }) => text)),
    )
  const names = new Set([mine, latest].flatMap(({ content }) => content.annotations.map(({ name }) => name)))
  const content = {
    chips: merge(
      ({ content }) => content.chips,
      (chips) => JSON.stringify(chips.map(({ text }) => text)),
    ),
    creator: merge(({ content }) => content.creator),
    comment: merge(({ content }) => content.comment),
    annotations: [...names].flatMap(mergeAnnotation).map((each, row) => ({ ...each, row })),
  }
  // The fields of one kind of rule mean nothing for another kind, so such rules are merged as a whole.
  const rule: RuleChoice = [mine, base, latest].every(({ times }) => times.kind === 'weekly')
    ? {
        ...mine.times,
        days: merge(
          ({ times }) => times.days,
          (days) => days.toSorted().join(),
        ),
        time: merge(({ times }) => times.time),
      }
    : merge(
        ({ times }) => times,
        (times) => JSON.stringify(ruleOf(times)),
      )
  const times = {
    ...rule,
    duration: merge(({ times }) => times.duration),
    timeZone: merge(({ times }) => times.timeZone),
    start: merge(({ times }) => times.start),
    until: merge(({ times }) => times.until),
    exceptions: merge(({ times }) => times.exceptions),
  }
  return { fields: { content, times }, hasConflict }
}

/** Lists the fields in which the latest version differs, such as `Duration: 2h → 4h`. */
export function describeChanges({ base, latest }: Versions): readonly string[] {
  const fields: readonly (readonly [string, (schedule: WireSchedule) => string | undefined])[] = [
    [t`Matchers`, ({ matchers }) => matchers.map(wireMatcherText).join(', ')],
    [t`Recurrence`, ({ cron, rrule }) => cron ?? rrule],
    [t`Duration`, ({ duration }) => duration],
    [t`Time zone`, ({ timeZone }) => timeZone],
    [t`First day`, ({ start }) => start],
    [t({ message: 'Last day', context: 'of a schedule' }), ({ until }) => until],
    [t`Except on`, ({ exceptions }) => exceptions?.join(', ')],
    [t`Comment`, ({ comment }) => comment],
    [
      t`Annotations`,
      ({ annotations = {} }) =>
        Object.entries(annotations)
          .map((pair) => pair.join('='))
          .join(', '),
    ],
    [t`Creator`, ({ createdBy }) => createdBy],
  ]
  return fields
    .map(([name, read]) => [name, read(base) || '–', read(latest) || '–'])
    .filter(([, before, after]) => before !== after)
    .map(([name, before, after]) => `${name}: ${before} → ${after}`)
}
