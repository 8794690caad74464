// The filter as a list of chips. A chip is either one matcher, or a text with a syntax error and the error's message.

import { t } from '@lingui/core/macro'
import { errorMessage } from '../../model/error-message.ts'
import { byImportance } from '../../model/labels/distinguishing-labels.ts'
import { withoutForeignOperators } from '../../model/matchers/foreign-operators.ts'
import { hostListMatcher, readHostList, splitValues } from '../../model/matchers/host-list.ts'
import { formatMatchers, Matcher } from '../../model/matchers/matcher.ts'
import { MatcherSyntaxError } from '../../model/matchers/matcher-error.ts'
import { tryMatcher } from '../../model/matchers/matcher-sets.ts'
import { readTypedMatchers, type WordRules, withoutBackticks } from '../../model/matchers/typed-matchers.ts'
import { wildcardMatcher } from '../../model/matchers/wildcards.ts'
import { hostLabels } from '../silences/host-words.ts'
import { isCommand } from './is-command.ts'
import type { LabelVocabulary } from './vocabulary.ts'

export type Chip =
  | { readonly text: string; readonly matcher: Matcher }
  | {
      readonly text: string
      readonly matcher?: undefined
      readonly error: string
      /** The index of the character at which the error is. Undefined when the parser does not report it. */
      readonly position: number | undefined
      /** What was probably meant by a wrong operator. */
      readonly meant?: readonly Matcher[]
    }

export function chipOf(matcher: Matcher): Chip {
  return { text: matcher.toString(), matcher }
}

/** In a link, no one is there to see what a word has become, and a wrong guess could make a wall display look quiet. */
const withoutWords: WordRules = { isWhole: () => false, read: () => undefined }

/** Parses the matchers of a link or of a saved view. Text with an error becomes a single chip. */
export function parseChips(text: string): readonly Chip[] {
  const chips = readChips(text.trim(), (each) => readTypedMatchers(each, withoutWords))
  return chips[0]?.matcher === undefined && isCommand(text) ? [refusedCommand(text.trim())] : chips
}

/**
 * Parses what was typed or pasted into a field. Text with an error becomes a single chip.
 * @param vocabulary says what a word alone is: the value of a known label, or else the name of an alert
 */
export function parseTyped(typed: string, vocabulary: LabelVocabulary, rules?: WordRules): readonly Chip[] {
  const text = withoutBackticks(typed.trim())
  const names = /[=~{]/.test(text) ? [] : vocabulary.names().map((name) => name.text)
  if (names.includes(text)) return [{ text, error: t`Add a value, as in ${text}=…`, position: undefined }]
  // `pg-orders-*` is for the first label that has such a value.
  const patterns = /^[^\s=~{]*\*[^\s=~{]*$/.test(text) ? byImportance(['alertname', ...names]) : []
  const [wildcard] = patterns
    .map((name) => wildcardMatcher(name, text))
    .filter((matcher) =>
      vocabulary
        .counts(matcher.name)
        .keys()
        .some((value) => matcher.matches(value)),
    )
  if (wildcard !== undefined) return [chipOf(wildcard)]
  // The title of a notification has only values, as in `[FIRING:3] DiskFull (eu critical)`.
  const words = /^\[(?:FIRING|RESOLVED)[^\]]*\](.*)$/.exec(text)?.[1]?.split(/[\s()]+/) ?? [text]
  const known = words.flatMap((word) => {
    const name = ['alertname', ...names].find((each) => vocabulary.counts(each).has(word))
    return name === undefined ? [] : new Matcher('=', name, word)
  })
  if (known.length === 0 && isCommand(text)) return [refusedCommand(text)]
  if (known.length > 0) return known.map(chipOf)
  // Prometheus prints the name of a series as a label, but does not pass it on to alerts.
  const isOfAlerts = ({ name }: Matcher): boolean => name !== '__name__' || vocabulary.counts(name).size > 0
  return readChips(text, (each) => readTypedMatchers(each, rules).filter(isOfAlerts))
}

/** Like `parseTyped`, for a filter that can search too: `namespace=payments critical` has a matcher and a word. */
export function parseWithSearch(
  typed: string,
  vocabulary: LabelVocabulary,
): { readonly chips: readonly Chip[]; readonly words: string } {
  if (isSearch(typed, vocabulary)) return { chips: [], words: typed.trim() }
  const searched: string[] = []
  const chips = parseTyped(typed, vocabulary, {
    isWhole({ type, name, value }, firstWord) {
      const values = [...vocabulary.counts(name).keys()]
      const isKnown = (text: string): boolean => {
        const matcher = tryMatcher(type.endsWith('~') ? '=~' : '=', name, text)
        return values.some((each) => matcher?.matches(each))
      }
      // `alertname=High CPU load` and `team!=search and rescue` may name what has no alerts at the moment.
      return isKnown(value) || !isKnown(firstWord) || (type.startsWith('!') && /\sand\s/i.test(value))
    },
    read(words) {
      if (vocabulary.counts('alertname').has(words)) return [new Matcher('=', 'alertname', words)]
      searched.push(words)
      return []
    },
  })
  return { chips, words: chips.every(({ matcher }) => matcher) ? searched.join(' ') : '' }
}

/**
 * Like `parseTyped`, for a silence. An unknown word becomes the name of an alert only if it is written like `DiskFull`.
 * A silence for `alertname="db-7"` would look right, and match nothing. And a host never gets a label by itself: next
 * to `instance="db-1"`, the matcher `nodename="web-1"` would silence neither host.
 */
export function parseTypedStrictly(typed: string, vocabulary: LabelVocabulary): readonly Chip[] {
  const withoutLabel = (text: string): Chip => ({ text, error: t`The label is missing.`, position: undefined })
  if (isListOfWords(typed, vocabulary)) return [withoutLabel(splitValues(typed).join(', '))]
  return parseTyped(typed, vocabulary).map((chip) => {
    if (chip.matcher?.type !== '=') return chip
    const { name, value } = chip.matcher
    const known = vocabulary.counts(name)
    const isUnclear =
      name === 'alertname'
        ? !/alertname|\{/.test(typed) && !known.has(value) && !/^[A-Z](?=.*[a-z])(?=.*[A-Z])[A-Za-z]+$/.test(value)
        : value === typed.trim() &&
          (known.keys().some((other) => other.startsWith(`${value}:`)) ||
            hostLabels.some((label) => vocabulary.counts(label).has(value)))
    return isUnclear ? withoutLabel(value) : chip
  })
}

/** Whether a text is a list such as `db-7, db-8`, and neither matchers, nor labels, nor a single known value. */
export function isListOfWords(typed: string, vocabulary: LabelVocabulary): boolean {
  const text = typed.trim()
  if (!/[,，\n]/.test(text) || /[=~{`]|: |^\[(?:FIRING|RESOLVED)|^map\[/.test(text) || isCommand(text)) return false
  return splitValues(text).length > 0 && !vocabulary.names().some((name) => vocabulary.counts(name.text).has(text))
}

/** Whether a text has no operator, and is no command either. */
export function hasOnlyWords(text: string): boolean {
  return !/[=~{]/.test(text) && !isCommand(text)
}

/** Whether a chip has only values, so that a form has to ask for their label. */
export function lacksLabel({ text, matcher }: Chip, vocabulary: LabelVocabulary): boolean {
  return matcher === undefined && hasOnlyWords(text) && vocabulary.counts(text).size === 0
}

/** Whether typed text is neither matchers, nor labels as programs print them, nor the name of an alert. */
function isSearch(typed: string, vocabulary: LabelVocabulary): boolean {
  const text = typed.trim()
  const [, label = ''] = /^([\w.]+): /.exec(text) ?? []
  const isLabels = /[={\n]|!~|^\[(?:FIRING|RESOLVED)|^map\[/.test(text) || vocabulary.counts(label).size > 0
  return !isLabels && !vocabulary.counts('alertname').has(text)
}

/** Parses the `filter` parameters of a URL. Alertmanager writes all matchers into one parameter, in braces. */
export function parseFilters(filters: readonly string[]): readonly Chip[] {
  return filters.flatMap(parseChips)
}

/** Returns the `filter` parameters for a URL: one with all matchers in braces, and one for each text with an error. */
export function formatFilters(chips: readonly Chip[]): readonly string[] {
  const matchers = matchersOf(chips)
  const erroneous = chips.filter((chip) => chip.matcher === undefined).map(({ text }) => text)
  return matchers.length === 0 ? erroneous : [formatMatchers(matchers), ...erroneous]
}

/** Returns the matchers of all chips without an error. */
export function matchersOf(chips: readonly Chip[]): readonly Matcher[] {
  return chips.flatMap(({ matcher }) => (matcher === undefined ? [] : [matcher]))
}

/** Appends a chip, unless the list already contains a chip with the same text. */
export function addChip(chips: readonly Chip[], added: Chip): readonly Chip[] {
  return chips.some(({ text }) => text === added.text) ? chips : [...chips, added]
}

/**
 * Like `addChip`. No alert has two values of one label, so a further value joins the chip that lists the others. A
 * value that this chip matches already narrows it.
 */
export function addValue(chips: readonly Chip[], added: Chip): readonly Chip[] {
  const values = added.matcher?.onlyValues
  const isFurther = (list: Matcher): boolean => values?.every((value) => !list.matches(value)) === true
  return joinList(chips, added, isFurther)
}

/** Like `addChip`, but a list of values or hosts joins a chip that has such a list for the same label. */
export function joinList(
  chips: readonly Chip[],
  added: Chip,
  mayJoin: (list: Matcher) => boolean = () => true,
): readonly Chip[] {
  const hosts = added.matcher && readHostList(added.matcher)
  for (const [index, { matcher }] of chips.entries()) {
    const others = hosts && matcher?.name === added.matcher?.name && matcher && readHostList(matcher)
    if (others && mayJoin(matcher))
      return chips.with(index, chipOf(hostListMatcher(matcher.name, [...others, ...hosts])))
  }
  return addChip(chips, added)
}

function refusedCommand(text: string): Chip {
  return {
    text,
    error: t`This is a command: enter only its matchers, such as alertname=DiskFull.`,
    position: undefined,
  }
}

function readChips(text: string, read: (text: string) => readonly Matcher[]): readonly Chip[] {
  try {
    return read(text).map(chipOf)
  } catch (error) {
    // The error of an invalid regular expression is not a MatcherSyntaxError, and has no position.
    const position = error instanceof MatcherSyntaxError ? error.position : undefined
    const meant = withoutForeignOperators(text)
    return [{ text, error: errorMessage(error), position, ...(meant && { meant }) }]
  }
}
