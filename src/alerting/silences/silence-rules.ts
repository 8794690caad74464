// Decides what happens to a posted silence: it is refused, it updates an existing silence, or it becomes a new silence.
// The functions are pure, and follow the rules of Alertmanager's silence/silence.go. SilenceStore persists the result.

import { goQuote } from '../../formats/go/text/quote.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, type MatchType } from '../../model/matchers/matcher.ts'
import { isValidLabelName, type MatcherMode } from '../../model/matchers/matcher-parser.ts'
import { checkRegexpSize, validateRegexp } from '../../model/matchers/regexp.ts'
import { RegexpSyntaxError } from '../../model/matchers/regexp-error.ts'
import { type Silence, silenceState } from '../../model/silence.ts'
import { authorOf, findInvalidAnnotation, silenceAnnotations, withAuthor } from '../../model/silence-annotations.ts'
import { type Instant, lastTimestamp, second, type Timestamp, zeroTimestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'

/** The refusal of a silence that is valid, but has ended. The text is Alertmanager's. */
export const endsInPast = "Failed to create silence: end time can't be in the past"

/** A matcher as a client sends it, before validation. A `Matcher` is a valid MatcherInput, too. */
export interface MatcherInput {
  readonly type: MatchType
  readonly name: string
  readonly value: string
}

/** A silence as a client sends it, before validation. */
export interface SilenceInput {
  /** The id of the silence to update. Absent or '' for a new silence. */
  readonly id?: string
  readonly matchers: readonly MatcherInput[]
  /** If the start is absent or Go's zero time, the silence starts now. */
  readonly startsAt?: Timestamp
  readonly endsAt: Timestamp
  readonly createdBy: string
  /** Present if a login has replaced `createdBy`: the name that the client had given. */
  readonly claimedCreator?: string
  readonly comment: string
  readonly annotations: LabelSet
  /**
   * True if the client has not mentioned annotations. An edit then keeps Tocsin's options, which the client may not
   * know of.
   */
  readonly omitsAnnotations?: boolean
  /** The `updatedAt` of the version that the client has seen. Without it, an edit overwrites any version. */
  readonly basedOn?: Instant | undefined
}

/** A validated silence that has not been created yet, so it has no id. */
export type SilenceDraft = Omit<Silence, 'id' | 'updatedAt'>

/** The reason why an input is invalid, with Alertmanager's message. */
export interface Refused {
  readonly refused: string
}

export interface MatchersInput {
  readonly matchers: readonly MatcherInput[]
  readonly mode: MatcherMode
}

/** Validates the matchers of a silence. This takes long if a matcher has a large regular expression. */
export function validateMatchers({ matchers: inputs, mode }: MatchersInput): readonly Matcher[] | Refused {
  const matchers: Matcher[] = []
  for (const [index, matcher] of inputs.entries()) {
    const validated = validateMatcher(matcher, mode)
    if ('refused' in validated) return refuse(`invalid label matcher ${index} in set 0: ${validated.refused}`)
    matchers.push(validated)
  }
  if (matchers.length === 0) return refuse('matcher set 0 is empty')
  if (matchers.every(matchesEmpty)) return refuse('matcher set 0: at least one matcher must not match the empty string')
  return matchers
}

/** The job of worker threads that validate matchers with large expressions. Returns undefined if they are valid. */
export function validateLargeMatchers(input: MatchersInput): Refused | undefined {
  try {
    checkRegexpSize(input.matchers.filter(({ type }) => type.endsWith('~')).map(({ value }) => value))
  } catch (error) {
    return refuse(reportIfBug(error, 'matchers'))
  }
  const validated = validateMatchers(input)
  return 'refused' in validated ? validated : undefined
}

/**
 * Validates a silence. Returns a draft, or the reason why the input is invalid.
 * @param matchers the result of `validateMatchers` for this silence
 */
export function validateSilence(
  input: Omit<SilenceInput, 'matchers'>,
  matchers: readonly Matcher[] | Refused,
  now: Instant,
): SilenceDraft | Refused {
  const given = input.startsAt ?? zeroTimestamp
  // These checks use the start that the client sent. An absent start is replaced by the current time only afterwards.
  // Alertmanager has the same order (api/v2/api.go, postSilencesHandler).
  if (given.at >= input.endsAt.at) return { refused: 'Failed to create silence: start time must be before end time' }
  if (input.endsAt.at < now) return { refused: endsInPast }

  if ('refused' in matchers) return matchers
  const { createdBy, comment, annotations } = input
  const invalidAnnotation = findInvalidAnnotation(annotations)
  if (invalidAnnotation !== undefined) return refuse(invalidAnnotation)
  const startsAt = given.at === zeroTimestamp.at ? timestampOf(now) : inUtc(given)
  return { matchers, startsAt, endsAt: inUtc(input.endsAt), createdBy, comment, annotations }
}

/**
 * Adds the author to a draft. The pipeline `ci` creates a silence for `job-812`, and `ana` extends it. Each becomes its
 * creator in turn, but the author stays `job-812`. Without logins, clients choose the creator, so that is no author.
 */
export function attributed<T extends Pick<SilenceDraft, 'createdBy' | 'annotations'>>(
  draft: T,
  { claimedCreator }: Pick<SilenceInput, 'claimedCreator'>,
  previous: Pick<Silence, 'createdBy' | 'annotations'> | undefined,
): T {
  if (previous === undefined) return withAuthor(draft, claimedCreator ?? '')
  const hasLogin = claimedCreator !== undefined
  return withAuthor(draft, hasLogin ? authorOf(previous) : previous.annotations.get(silenceAnnotations.author))
}

/**
 * Returns true if the draft can update an existing silence without altering what was silenced in the past. Otherwise,
 * the draft has to become a new silence. Matchers in another order count as different matchers. Follows Alertmanager's
 * canUpdate.
 */
export function canUpdate(silence: Silence, draft: SilenceDraft, now: Instant): boolean {
  if (!hasMatchersOf(silence, draft)) return false
  const state = silenceState(silence, now)
  switch (state) {
    case 'active':
      return wholeSecond(silence.startsAt) === wholeSecond(draft.startsAt)
    case 'pending':
      return draft.startsAt.at >= now
    case 'expired':
      return false
    default:
      return state satisfies never
  }
}

/** Whether a silence has the matchers of a draft, in the same order. */
export function hasMatchersOf({ matchers }: Silence, draft: SilenceDraft): boolean {
  return (
    matchers.length === draft.matchers.length &&
    matchers.every((matcher, index) => matcher.equals(draft.matchers[index] as Matcher))
  )
}

/** Creates a silence from a draft. If the draft starts in the past, the silence starts now. */
export function createSilence(
  draft: SilenceDraft,
  { id, now }: { readonly id: string; readonly now: Instant },
): Silence {
  const updatedAt = timestampOf(now)
  return { ...draft, id, updatedAt, startsAt: draft.startsAt.at < now ? updatedAt : draft.startsAt }
}

/**
 * Returns the silence with its end moved to `now`, or undefined if it has already expired. The start of a pending
 * silence moves to `now`, too, so the silence never becomes active.
 */
export function expireSilence(silence: Silence, now: Instant): Silence | undefined {
  const state = silenceState(silence, now)
  const expiredAt = timestampOf(now)
  const updatedAt = updateTime(silence, now)
  switch (state) {
    case 'active':
      return { ...silence, endsAt: expiredAt, updatedAt }
    case 'pending':
      return { ...silence, startsAt: expiredAt, endsAt: expiredAt, updatedAt }
    case 'expired':
      return undefined
    default:
      return state satisfies never
  }
}

/**
 * Returns the `updatedAt` of a changed silence. In a cluster, the version with the latest `updatedAt` wins. The result
 * is therefore always later than the previous `updatedAt`, even if that comes from an instance whose clock is ahead.
 */
export function updateTime(previous: Silence, now: Instant): Timestamp {
  return timestampOf(Math.max(now, Math.floor(previous.updatedAt.at) + 1))
}

function refuse(reason: string): Refused {
  return { refused: `invalid silence: ${reason}` }
}

function validateMatcher(matcher: MatcherInput, mode: MatcherMode): Matcher | Refused {
  const { type, name, value } = matcher
  if (!isValidLabelName(name, mode)) return { refused: `invalid label name ${goQuote(name)}` }
  if (type === '=' || type === '!=') return asMatcher(matcher)
  try {
    validateRegexp(value)
    return asMatcher(matcher)
  } catch (error) {
    if (!(error instanceof RegexpSyntaxError)) throw error
    return { refused: `invalid regular expression ${goQuote(value)}: ${error.message}` }
  }
}

function asMatcher(matcher: MatcherInput): Matcher {
  return matcher instanceof Matcher ? matcher : new Matcher(matcher.type, matcher.name, matcher.value)
}

/**
 * True if a matcher counts as matching the empty string. `!=` and `!~` never count, even if they match it. Follows
 * Alertmanager's matchesEmpty.
 */
function matchesEmpty(matcher: Matcher): boolean {
  return (matcher.type === '=' || matcher.type === '=~') && matcher.matches('')
}

function wholeSecond(timestamp: Timestamp): number {
  return Math.floor(timestamp.at / second)
}

/**
 * Converts a timestamp to UTC, with all digits of the fraction. Alertmanager returns silences in this form, because it
 * stores protobuf timestamps, which have no zone.
 */
function inUtc(timestamp: Timestamp): Timestamp {
  if (timestamp.text.endsWith('Z')) return timestamp
  if (timestamp.at > lastTimestamp.at) return lastTimestamp
  const [fraction = ''] = /\.\d+/.exec(timestamp.text) ?? []
  const whole = timestampOf(Math.floor(timestamp.at / second) * second).text
  return { at: timestamp.at, text: whole.replace('Z', `${fraction}Z`) }
}
