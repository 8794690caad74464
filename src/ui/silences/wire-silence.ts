// Converts silences and their matchers between the API's format and the page's.

import type { WireMatcher, WirePostableSilence, WireSilence } from '../../api/v2/schema.ts'
import { Matcher, type MatchType } from '../../model/matchers/matcher.ts'
import { silenceAnnotations } from '../../model/silence-annotations.ts'
import { matcherInWords } from './host-words.ts'

/** Converts a matcher from the server. This never throws, because the server has validated the matcher. */
export function fromWireMatcher(matcher: WireMatcher): Matcher {
  return new Matcher(typeOf(matcher), matcher.name, matcher.value)
}

/** Formats a matcher without compiling it, so the engine for regular expressions need not be loaded. */
export function wireMatcherText(matcher: WireMatcher): string {
  return matcherInWords(Matcher.lazy(typeOf(matcher), matcher.name, matcher.value))
}

function typeOf({ isRegex, isEqual = true }: WireMatcher): MatchType {
  return isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!='
}

export function toWireMatcher({ type, name, value }: Matcher): WireMatcher {
  return { name, value, isRegex: type === '=~' || type === '!~', isEqual: type === '=' || type === '=~' }
}

/**
 * Returns the request body that saves the silence unchanged. It always has annotations, so that an undo removes options
 * that were added.
 */
export function toPostableSilence(silence: WireSilence): WirePostableSilence {
  const { id, matchers, startsAt, endsAt, createdBy, comment, annotations = {} } = silence
  return { id, matchers, startsAt, endsAt, createdBy, comment, annotations }
}

/** Returns the id of the schedule that a silence belongs to, by the rule of the server's `scheduleOf`. */
export function scheduleIdOf({ id, annotations }: Pick<WireSilence, 'id' | 'annotations'>): string | undefined {
  return id[14] === '8' ? annotations?.[silenceAnnotations.schedule] : undefined
}

/** Whether a silence was expired before its time. That overwrites its end. */
export function wasEndedEarly({ updatedAt, endsAt }: WireSilence): boolean {
  return Date.parse(updatedAt) >= Date.parse(endsAt)
}

const silenceFields = ['matchers', 'startsAt', 'endsAt', 'createdBy', 'comment', 'annotations'] as const

/** A field of a silence that a client can set. */
export type SilenceField = (typeof silenceFields)[number]

/** Returns the fields in which two versions of a silence differ. */
export function changedFields(one: WirePostableSilence, other: WirePostableSilence): readonly SilenceField[] {
  const annotationsText = (silence: WirePostableSilence): string => JSON.stringify(ownAnnotations(silence).toSorted())
  return silenceFields.filter((field) => {
    if (field === 'matchers') return !hasSameMatchers(one, other)
    return field === 'annotations' ? annotationsText(one) !== annotationsText(other) : one[field] !== other[field]
  })
}

/** Returns the annotations without those that the server maintains: the author, and the link to a schedule. */
export function ownAnnotations({
  annotations = {},
}: Pick<WireSilence, 'annotations'>): readonly (readonly [name: string, text: string])[] {
  const { author, schedule, occurrence } = silenceAnnotations
  return Object.entries(annotations).filter(([name]) => name !== author && name !== schedule && name !== occurrence)
}

/**
 * Whether a matcher of type `=` or `=~` matches an absent label. The server refuses a silence that has only such
 * matchers.
 */
export function matchesAbsent(matcher: Matcher): boolean {
  return !matcher.type.startsWith('!') && matcher.matches('')
}

/** Whether two silences or schedules have equal matchers in the same order. */
export function hasSameMatchers(one: Pick<WireSilence, 'matchers'>, other: Pick<WireSilence, 'matchers'>): boolean {
  return one.matchers.map(fromWireMatcher).join() === other.matchers.map(fromWireMatcher).join()
}
