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

/** Returns the id of the schedule that has created a silence, if one has. */
export function scheduleIdOf({ annotations }: Pick<WireSilence, 'annotations'>): string | undefined {
  return annotations?.[silenceAnnotations.schedule]
}

/** Returns the annotations without those that link a silence to its schedule, which the server maintains. */
export function ownAnnotations({
  annotations = {},
}: Pick<WireSilence, 'annotations'>): readonly (readonly [name: string, text: string])[] {
  return Object.entries(annotations).filter(
    ([name]) => name !== silenceAnnotations.schedule && name !== silenceAnnotations.occurrence,
  )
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
