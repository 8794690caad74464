// A draft is the content of the silence form. These functions create drafts from URLs and silences, validate drafts,
// and convert them to request bodies. All functions are pure.

import { t } from '@lingui/core/macro'
import type { WirePostableSilence, WireSilence } from '../../../api/v2/schema.ts'
import { listOtherHosts } from '../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { contradictoryLabel } from '../../../model/matchers/matcher-sets.ts'
import { type Duration, hour, type Instant } from '../../../model/time/instant.ts'
import { formatLocalDateTime, parseLocalDateTime } from '../../components/time/local-date-time.ts'
import { type Chip, chipOf, hasOnlyWords, matchersOf, parseFilters } from '../../filter/chip.ts'
import type { TimeZone } from '../../settings/settings.ts'
import {
  fromWireMatcher,
  matchesAbsent,
  ownAnnotations,
  toWireMatcher,
  wasEndedEarly,
} from '../../silences/wire-silence.ts'
import type { SearchParams } from '../../url-search.ts'
import type { SearchOffer } from './choice/search-offers.ts'
import { choiceFor, type DurationChoice, endTimeOf, remainingLength } from './duration-choice.ts'

export interface Annotation {
  /** Identifies the annotation in the form. The name cannot do this, because the user can edit it. */
  readonly row: number
  readonly name: string
  readonly text: string
}

export interface SilenceDraft {
  readonly chips: readonly Chip[]
  /** If one silence is not enough: the matchers that each has besides `chips`. */
  readonly variants: readonly (readonly Chip[])[]
  /** The fingerprints of the alerts that the user has chosen. Undefined if the draft began with matchers. */
  readonly chosen: readonly string[] | undefined
  /** Wider matchers that the user can choose in place of `chips`, after a search for a host. */
  readonly offers?: readonly SearchOffer[]
  /** The texts of the matchers that the user has entered one by one. The form does not question them. */
  readonly deliberate?: readonly string[]
  /** The zone in which the start and the end are entered: `local`, `UTC` or a name such as `Asia/Tokyo`. */
  readonly inputZone: string
  /** The requests of submits that have failed. The server may have saved them nevertheless. */
  readonly unconfirmed: readonly WirePostableSilence[]
  /** The value of a `datetime-local` input. Undefined means that the silence starts now. */
  readonly start: string | undefined
  readonly duration: DurationChoice
  /** Which of the two times the user has entered first. Only an end that came second follows the start. */
  readonly firstEntered: 'start' | 'end' | undefined
  /** The times that the user has entered or moved. See `withInputZone`. */
  readonly entered?: readonly ('start' | 'end')[]
  readonly creator: string
  readonly comment: string
  readonly annotations: readonly Annotation[]
}

/** @param params the search parameters of a URL such as `#/silences/new?filter={…}&comment=…&createdBy=…` */
export function draftFromUrl(params: SearchParams, creator: string, inputZone = 'local'): SilenceDraft {
  return {
    chips: parseFilters(params.filter ?? []),
    variants: [],
    chosen: undefined,
    inputZone,
    unconfirmed: [],
    start: undefined,
    duration: { kind: 'for', duration: hour },
    firstEntered: undefined,
    creator: params.createdBy?.at(-1) ?? creator,
    comment: params.comment?.at(-1) ?? '',
    annotations: [],
  }
}

interface TimeContext {
  readonly now: Instant
  readonly zone: TimeZone
}

/** Returns a draft with the matchers and texts of a silence or a schedule, without its times. */
export function draftFromContent(
  content: Pick<WireSilence, 'matchers' | 'createdBy' | 'comment' | 'annotations'>,
): SilenceDraft {
  return {
    ...draftFromUrl({}, content.createdBy),
    chips: content.matchers.map((matcher) => chipOf(fromWireMatcher(matcher))),
    comment: content.comment,
    annotations: ownAnnotations(content).map(([name, text], row) => ({ row, name, text })),
  }
}

/** When a silence was meant to apply, before someone expired it. */
export interface PlannedPeriod {
  readonly start: Instant
  readonly end: Instant
}

/**
 * Returns a draft to edit the silence, or to recreate an expired one. That starts now, unless it was cancelled before
 * it began.
 * @param planned the period of an expired silence, if that is known
 */
export function draftFromSilence(
  silence: WireSilence,
  { now, zone }: { readonly now: Instant; readonly zone: string },
  planned?: PlannedPeriod,
): SilenceDraft {
  const startsAt = Date.parse(silence.startsAt)
  const endsAt = Date.parse(silence.endsAt)
  const draft = { ...draftFromContent(silence), inputZone: zone }
  const during = ({ start, end }: PlannedPeriod): SilenceDraft => ({
    ...draft,
    start: start > now ? formatLocalDateTime(start, zone) : undefined,
    duration: { kind: 'until', text: formatLocalDateTime(end, zone) },
  })
  if (silence.status.state !== 'expired' && endsAt > now) return during({ start: startsAt, end: endsAt })
  // Expiring a pending silence overwrites its start, too.
  const wasCancelled = startsAt === endsAt
  if (planned !== undefined)
    return wasCancelled && planned.end > now
      ? during(planned)
      : { ...draft, duration: choiceFor(planned.end - planned.start) }
  return {
    ...draft,
    // The user has to enter the start again.
    start: wasCancelled ? '' : undefined,
    // How soon someone has ended a silence says nothing about how long the next one should be.
    duration: choiceFor(Math.max(endsAt - startsAt, wasEndedEarly(silence) ? hour : 0)),
  }
}

/** Returns the chips of each silence that a draft makes. */
export function chipSetsOf({
  chips,
  variants,
}: Pick<SilenceDraft, 'chips' | 'variants'>): readonly (readonly Chip[])[] {
  return variants.length === 0 ? [chips] : variants.map((own) => [...chips, ...own])
}

/** Returns the change that replaces each chip of a draft by none, one or several. */
export function replaceChips(
  { chips, variants }: SilenceDraft,
  replace: (chip: Chip) => readonly Chip[],
): Pick<SilenceDraft, 'chips' | 'variants'> {
  return { chips: chips.flatMap(replace), variants: variants.map((own) => own.flatMap(replace)) }
}

/**
 * Returns the change to another time zone. Whoever has typed 22:00 and then chooses Tokyo means 22:00 there. A time
 * that the user has not touched stays the same moment, so its text changes.
 */
export function withInputZone(draft: SilenceDraft, inputZone: string): Partial<SilenceDraft> {
  const { start, duration, entered = [] } = draft
  const convert = (which: 'start' | 'end', text: string): string => {
    const at = entered.includes(which) ? undefined : parseLocalDateTime(text, draft.inputZone)
    return at === undefined ? text : formatLocalDateTime(at, inputZone)
  }
  return {
    inputZone,
    start: start && convert('start', start),
    duration: duration.kind === 'until' ? { kind: 'until', text: convert('end', duration.text) } : duration,
  }
}

export type DraftErrors = Readonly<Partial<Record<keyof SilenceDraft, string>>>

export interface ValidatedDraft {
  readonly start: Instant
  /** Undefined while the user has not entered a complete date and time. */
  readonly end: Instant | undefined
  /** See `remainingLength`. */
  readonly length: Duration | undefined
  /** Whether the silence starts in the future, or at a time that the user has yet to complete. */
  readonly isPlanned: boolean
  /** The error messages by field. There are none when the user can submit the draft. */
  readonly errors: DraftErrors
  /** The errors that more typing does not mend, so the form shows them at once. */
  readonly conflicts: DraftErrors
}

export function validateDraft(draft: SilenceDraft, { now, zone }: TimeContext): ValidatedDraft {
  const { inputZone } = draft
  const chosenStart = draft.start === undefined ? now : parseLocalDateTime(draft.start, inputZone)
  const start = chosenStart ?? now
  const end = endTimeOf(draft.duration, { start, now, zone, inputZone })
  const errors = {
    chips: chipSetsOf(draft)
      .map(matchersError)
      .find((error) => error !== undefined),
    start: chosenStart === undefined ? t`Enter a date and a time.` : undefined,
    duration:
      end === undefined && draft.duration.kind === 'typed'
        ? t`Enter a duration such as 90m or 3d. For a time of day, choose “Custom end”.`
        : endError(end, { start, now }),
    annotations: annotationsError(draft.annotations),
  }
  const conflicts = {
    chips: chipSetsOf(draft).map(matchersOf).map(contradictionError).find(Boolean),
    duration: end === undefined || draft.duration.kind !== 'until' ? undefined : errors.duration,
  }
  const length = remainingLength(draft.duration, { start, now, zone, inputZone })
  const isPlanned = chosenStart === undefined || chosenStart > now
  return { start, end, length, isPlanned, errors: withoutUndefined(errors), conflicts: withoutUndefined(conflicts) }
}

function contradictionError(matchers: readonly Matcher[]): string | undefined {
  const isOpposite = (one: Matcher, other: Matcher): boolean =>
    (one.type === '=~' && other.type === '!~' && one.name === other.name && one.value === other.value) ||
    listOtherHosts(one, other)
  const name =
    contradictoryLabel(matchers) ?? matchers.find((one) => matchers.some((other) => isOpposite(one, other)))?.name
  return name && t`No alert can satisfy all matchers for ${name}. Remove one of them.`
}

function endError(end: Instant | undefined, { start, now }: { readonly start: Instant; readonly now: Instant }) {
  if (end === undefined) return t`Enter a date and a time.`
  if (end <= now) return t`The end is in the past.`
  return end <= start ? t`The end must be after the start.` : undefined
}

function matchersError(chips: readonly Chip[]): string | undefined {
  const matchers = matchersOf(chips)
  if (chips.some(({ text }) => hasOnlyWords(text))) return t`Choose a label for each value, or remove the value.`
  if (chips.length > matchers.length) return t`Fix or remove the invalid matcher.`
  if (matchers.length === 0) return t`Enter at least one matcher.`
  return matchers.every(matchesAbsent)
    ? t`Every matcher also matches alerts that lack its label. Add a matcher with a value.`
    : contradictionError(matchers)
}

function annotationsError(annotations: readonly Annotation[]): string | undefined {
  const used = annotations.filter(({ name, text }) => name.trim() !== '' || text.trim() !== '')
  if (used.some(({ name }) => name.trim() === '')) return t`Enter a name for each annotation.`
  const names = used.map(({ name }) => name.trim())
  const duplicate = names.find((name, index) => names.indexOf(name) < index)
  return duplicate === undefined ? undefined : t`Duplicate annotation “${duplicate}”.`
}

function withoutUndefined(errors: Readonly<Partial<Record<keyof SilenceDraft, string | undefined>>>): DraftErrors {
  return Object.fromEntries(Object.entries(errors).filter(([, text]) => text !== undefined))
}

/**
 * Returns the request body for a draft without variants. The start of an active silence stays the same, because the
 * server would otherwise create another silence instead of updating this one.
 * @param replaced the silence that the user is editing; undefined for a new silence
 */
export function postableFromDraft(
  draft: SilenceDraft,
  { start, end = start }: ValidatedDraft,
  replaced: WireSilence | undefined,
): WirePostableSilence {
  const keepsStart =
    replaced !== undefined &&
    (draft.start === undefined ? Date.parse(replaced.startsAt) <= start : hasStartOf(draft, replaced))
  const annotations: Record<string, string> = Object.create(null)
  for (const { name, text } of draft.annotations) if (name.trim() !== '') annotations[name.trim()] = text
  return {
    ...(replaced === undefined ? {} : { id: replaced.id }),
    matchers: matchersOf(draft.chips).map(toWireMatcher),
    startsAt: keepsStart ? replaced.startsAt : new Date(start).toISOString(),
    endsAt: replaced !== undefined && hasEndOf(draft, replaced) ? replaced.endsAt : new Date(end).toISOString(),
    createdBy: draft.creator.trim(),
    comment: draft.comment.trim(),
    annotations,
  }
}

/**
 * Whether the user has left the end of the silence unchanged. The request body must then contain the exact end of the
 * silence, because the input has no seconds.
 */
export function hasEndOf({ duration, inputZone }: SilenceDraft, { endsAt }: WireSilence): boolean {
  return duration.kind === 'until' && duration.text === formatLocalDateTime(Date.parse(endsAt), inputZone)
}

/** Like `hasEndOf`, for a start that the form shows as a date. */
export function hasStartOf({ start, inputZone }: SilenceDraft, { startsAt }: WireSilence): boolean {
  return start === formatLocalDateTime(Date.parse(startsAt), inputZone)
}
