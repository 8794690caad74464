// Reads matchers as people type them, and labels as Tocsin, Prometheus and Grafana print them. Alertmanager's grammars
// (matcher-parser.ts) read some of these texts differently: `a=b c=d` is one matcher there.

import { t } from '#translate'
import { goUnquote } from '../../formats/go/text/unquote.ts'
import { errorMessage } from '../error-message.ts'
import { Matcher, type MatchType } from './matcher.ts'
import { MatcherSyntaxError } from './matcher-error.ts'
import { matcherForValues } from './matcher-sets.ts'

/**
 * Finding the ends of values without quotes takes more than linear time, so only quoted ones may make a text longer.
 */
const maxLength = 20_000

const quoted = /"(?:[^"\\]|\\.)*"|'[^']*'(?![\p{L}\p{N}])|[“„][^“”]*[”“]|‘[^’]*’|`[^`]*`/u.source
const name = String.raw`"(?:[^"\\]|\\.)*"|[\p{L}_][\p{L}\p{N}_.:/-]*`
const operator = '=~|!~|!=|==?'

/** Alertmanager allows nearly any name without quotes, such as `5xx`. It counts where it is printed, before a quote. */
const printedName = String.raw`[^\s{}!=~,\\"'\x60]+(?=(?:${operator})")`

/** Also before one with a wrong operator, such as `~=`, which must not become a part of the value before it. */
const beforeMatcher = String.raw`(?=(?:${printedName}|${name})[ \t]*(?:=|[!~][=!~]))`
/** Only the `and` before a matcher separates. That of `team=search and rescue` belongs to the value. */
const conjunction = String.raw`(?:and\s|&&)\s*${beforeMatcher}`

const separators = new RegExp(String.raw`(?:[\s,;，·•]|[-*](?=\s)|${conjunction})*`, 'iuy')
/** Takes all signs after the name, so that `severity=!critical` is not read as the value `!critical`. */
const head = new RegExp(String.raw`(${printedName}|${name})[ \t]*([=!~](?:[ \t]*[=!~])*|<>)[ \t]*`, 'uy')
const word = new RegExp(String.raw`(?:${quoted}|[^\s,=!~{}"]+)(?=[\s,]|$)`, 'uy')
const leadingConjunction = new RegExp(`^${conjunction}`, 'iu')
const quotedValue = new RegExp(quoted, 'uy')
const furtherValue = new RegExp(` (?:or|或) (${quoted})`, 'uy')
/** A value without quotes ends with its line, or where another matcher begins. */
const endOfValue = new RegExp(
  String.raw`[\s,;，]*(?:\n|$)|(?:[\s,;，]|\s[·•-]\s)+(?:${conjunction}|${beforeMatcher})|&&\s*${beforeMatcher}`,
  'giu',
)

/** How to read words that may belong to no matcher, such as `critical` in `namespace=payments critical`. */
export interface WordRules {
  /** Whether a value without quotes goes on after its first word. */
  isWhole(whole: Pick<Matcher, 'type' | 'name' | 'value'>, firstWord: string): boolean
  /** Returns the matchers that stand for some adjacent words, or undefined to refuse them. */
  read(words: string): readonly Matcher[] | undefined
}

/**
 * Reads a text such as `job=node, team=db`, `job=node and team=db`, `DiskFull instance="db-1"`, `up{job="node"}`, or a
 * list with a label on each line. Quotes of any kind keep a value whole.
 * @param rules for a text without braces. Without them, words at the beginning are the name of an alert, and later ones
 * belong to a value
 * @throws MatcherSyntaxError
 */
export function readTypedMatchers(typed: string, rules?: WordRules): readonly Matcher[] {
  checkLength(typed.replace(/(?<=[=~])"(?:[^"\\\n]|\\.)*"/g, ''))
  const text = withoutBackticks(typed.trim()).replaceAll('\r\n', '\n')
  const labels = fromJson(text) ?? fromLines(text) ?? fromGoMap(text)
  if (labels !== undefined) return labels.map(([label, value]) => new Matcher('=', label, value))
  // Prometheus prints the value of a series after it, and Grafana `labels=` before its labels.
  const selector = /^([\w:]*|labels=)\s*\{(.*)\}(?:\s+(?:[=<>!]+\s*)?[\d.e+-]+)?$/s
  // Some chats leave the last brace out of a link.
  const [, before = '', inBraces] = selector.exec(/^\{.*"$/s.test(text) ? `${text}}` : text) ?? []
  if (inBraces === undefined) return rules ? readList(text, 0, rules) : withAlertName(text)
  const matchers = readList(inBraces, text.indexOf('{') + 1)
  if (before.startsWith('ALERTS')) return matchers.filter((each) => each.name !== 'alertstate')
  // The names of metrics are in lower case, and those of alerts are not.
  return /^[A-Z]/.test(before) ? [new Matcher('=', 'alertname', before), ...matchers] : matchers
}

/**
 * Formats a matcher for people. A list of values is `instance="db-1" or "db-2"`, which `readTypedMatchers` reads too.
 */
export function matcherText(matcher: Matcher): string {
  const [first, ...others] = matcher.onlyValues ?? []
  if (first === undefined || others.length === 0) return String(matcher)
  return [new Matcher('=', matcher.name, first), ...others.map((value) => JSON.stringify(value))].join(` ${t`or`} `)
}

/** Removes the backticks in which a chat shows code. Those around a value, after its operator, stay. */
export function withoutBackticks(text: string): string {
  if (!/^`|^[^\n]*`$/.test(text)) return text
  return text.replace(/([=~]\s*(?:`[^`]*`|"(?:[^"\\]|\\.)*"))|```\w*\n|`+/g, (_, value = ' ') => value).trim()
}

type Pair = readonly [name: string, value: string]

/** Labels as an object, or an alert that has them. */
function fromJson(text: string): readonly Pair[] | undefined {
  if (!/^\{\s*"(?:[^"\\]|\\.)*"\s*:/.test(text)) return undefined
  try {
    const object = JSON.parse(text)
    const pairs = Object.entries(typeof object.labels === 'object' ? object.labels : object)
    return pairs.every((pair): pair is [string, string] => typeof pair[1] === 'string') ? pairs : undefined
  } catch {
    return undefined
  }
}

/**
 * Lines such as ` - name = value` of Alertmanager's and Grafana's messages, or `name: value` of YAML. A value is the
 * rest of its line.
 */
function fromLines(text: string): readonly Pair[] | undefined {
  const [labels = ''] = text.replace(/^labels:?\s*\n/i, '').split(/\n\s*(?:Annotations|Source):?(?:\s|$)/)
  const lines = labels.split('\n').filter((line) => line.trim() !== '')
  // One line with ` = ` may have been typed, with several matchers.
  const line = /\n|^[-•*]/.test(text) ? /^\s*(?:[-•*] +)?([^\s=:"]+)(?: =|:) (.*)$/ : /^([\w.]+): ([^=~]*)$/
  const found = lines.map((each) => line.exec(each))
  if (found.length === 0 || !found.every((each) => each !== null)) return undefined
  return found.map(([, label = '', value = '']) => [label, unquoted(value.trim()) ?? value.trim()])
}

/** What `{{ $labels }}` prints in an annotation. */
function fromGoMap(text: string): readonly Pair[] | undefined {
  return /^map\[(.+:.*)\]$/
    .exec(text)?.[1]
    ?.split(/ (?=[a-zA-Z_]\w*:)/)
    .map((pair): Pair => [pair.slice(0, pair.indexOf(':')), pair.slice(pair.indexOf(':') + 1)])
    .filter(([label]) => label !== '__name__')
}

function withAlertName(text: string): readonly Matcher[] {
  if (text === '' || matchAt(head, text, 0) !== null || leadingConjunction.test(text)) return readList(text, 0)
  const end = endAfter(text, 0)
  const words = unquoted(text.slice(0, end)) ?? text.slice(0, end)
  if (!/^[\p{L}\p{N}_][^=!~{}"]*$/u.test(words)) return readList(text, 0)
  return [new Matcher('=', 'alertname', words), ...readList(text.slice(end), end)]
}

/** @param offset where the text begins in what was typed, for the position of an error */
function readList(text: string, offset: number, rules?: WordRules): readonly Matcher[] {
  const matchers: Matcher[] = []
  let position = 0
  const take = (pattern: RegExp): RegExpExecArray | null => {
    const found = matchAt(pattern, text, position)
    position += found?.[0].length ?? 0
    return found
  }
  const fail = (message: string, at = position): never => {
    throw new MatcherSyntaxError(message, offset + at)
  }
  const takeWords = (): string => {
    const words: string[] = []
    while (rules && !matchAt(head, text, position)) {
      const [found] = take(word) ?? []
      if (found === undefined) break
      // Without these words, the filter would mean something else.
      if (/^(?:or|not|\|\|)$/i.test(found)) fail(`matchers have no "${found}"`, position - found.length)
      if (!/^(?:and|&&)$/i.test(found)) words.push(found)
      take(separators)
    }
    return words.join(' ')
  }
  for (take(separators); position < text.length; take(separators)) {
    const from = position
    const words = takeWords()
    if (position > from) {
      if (words !== '')
        matchers.push(...(rules?.read(words) ?? fail(`${expected}. A value with spaces needs quotes`, from)))
      continue
    }
    const [, written = '', signs = ''] = take(head) ?? fail(expected)
    const label = unquoted(written) ?? written
    if (!/^(?:=~|!~|!=|==?)$/.test(signs)) fail(`${signs} is no operator: use =, !=, =~ or !~`, from + written.length)
    const type = (signs === '==' ? '=' : signs) as MatchType
    const start = position
    const inQuotes = take(quotedValue)?.[0]
    if (inQuotes === undefined) {
      if (/^["“]/.test(text.slice(start))) fail('the closing quote is missing', start)
      const value = text.slice(start, endAfter(text, start))
      const [first = ''] = value.split(/[,;]?\s/)
      const isWhole = first === value || rules?.isWhole({ type, name: label, value }, first) !== false
      position += (isWhole ? value : first).length
    }
    const values = new Set([unquoted(inQuotes ?? '') ?? text.slice(start, position)])
    for (let more = type === '=' && take(furtherValue); more; more = take(furtherValue))
      values.add(unquoted(more[1] ?? '') ?? '')
    try {
      matchers.push(
        values.size > 1 ? matcherForValues('=', label, values) : new Matcher(type, label, [...values].join()),
      )
    } catch (error) {
      fail(errorMessage(error), start)
    }
  }
  return matchers
}

const expected = 'expected a matcher such as instance=db-1'

function checkLength({ length }: string): void {
  if (length > maxLength) throw new MatcherSyntaxError(`the text has more than ${maxLength} characters`)
}

function matchAt(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position
  return pattern.exec(text)
}

function endAfter(text: string, start: number): number {
  checkLength(text)
  return matchAt(endOfValue, text, start)?.index ?? text.length
}

/**
 * Returns undefined if the text is not in quotes. As in Alertmanager, an unknown escape stays, so that `"db\d"` is a
 * pattern.
 */
function unquoted(text: string): string | undefined {
  if (matchAt(quotedValue, text, 0)?.[0] !== text) return undefined
  const content = text.slice(1, -1)
  if (!text.startsWith('"')) return content
  return content.replace(/\\(?:["\\nrt]|u[0-9a-f]{4}|U[0-9a-f]{8})/g, (escaped) => goUnquote(`"${escaped}"`) ?? escaped)
}
