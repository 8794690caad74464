// Fields for label names and matchers.

import { withoutForeignOperators } from '../../../model/matchers/foreign-operators.ts'
import { compareMatchers, formatMatchers, Matcher, type MatchType } from '../../../model/matchers/matcher.ts'
import { isValidLabelName, type MatcherWarning, parseMatchers } from '../../../model/matchers/matcher-parser.ts'
import { tryMatcher } from '../../../model/matchers/matcher-sets.ts'
import type { Regexp } from '../../../model/matchers/regexp.ts'
import { readTypedMatchers } from '../../../model/matchers/typed-matchers.ts'
import type { DecodeContext } from '../decode-context.ts'
import type { Field } from '../field.ts'
import type { ContentNode, MappingNode } from '../yaml/yaml-node.ts'
import { yamlList, yamlText } from '../yaml/yaml-value.ts'
import { listOrEmpty, mapOf } from './collection-fields.ts'
import { readText, regexp, text } from './text-fields.ts'

const classicName = /^[a-zA-Z_][a-zA-Z0-9_]*$/

/**
 * Validates a label name in `match`, `match_re` and similar deprecated keys. These keys allow only classic label names,
 * in every matcher mode. Returns the problem and a hint, or undefined for a valid name.
 */
function checkClassicName(name: string): { message: string; hint: string } | undefined {
  if (classicName.test(name)) return undefined
  return {
    message: `${JSON.stringify(name)} is not allowed as a label name here`,
    hint: 'Use matchers, which allow any label name in quotes.',
  }
}

/** Makes a field add the matchers that its mapping stands for to `context.matchers`. */
function withRecordedMatchers<T extends ReadonlyMap<string, string | Regexp | undefined>>(
  type: MatchType,
  field: Field<T>,
): Field<T> {
  return {
    ...field,
    decode(node, context) {
      const entries = field.decode(node, context)
      context.matchers.push({
        range: node.range,
        isMapping: true,
        // Only check-config reads these, so a reload does not compile the expressions twice.
        get parsed() {
          return [...entries].flatMap(
            ([name, value = '']) => tryMatcher(type, name, typeof value === 'string' ? value : value.source) ?? [],
          )
        },
      })
      return entries
    },
  }
}

/** The field for `match`, `source_match` and `target_match`: label names, and the values that the labels must have. */
export const matchMap: Field<ReadonlyMap<string, string>> = withRecordedMatchers(
  '=',
  mapOf(
    {
      ...text,
      decode(node, context) {
        if (node.kind !== 'sequence') return text.decode(node, context)
        context.diagnostics.report(
          node,
          'a label cannot have several values',
          'Use matchers: [severity=~"critical|warning"].',
        )
        return ''
      },
    },
    { key: checkClassicName },
  ),
)

/**
 * The field for `match_re`, `source_match_re` and `target_match_re`: label names and regular expressions. Reports a
 * missing expression.
 */
export const matchRegexpMap: Field<ReadonlyMap<string, Regexp | undefined>> = (() => {
  const field = withRecordedMatchers('=~', mapOf(regexp, { key: checkClassicName }))
  return {
    ...field,
    decode(node: ContentNode, context: DecodeContext) {
      const before = context.diagnostics.problemCount
      const entries = field.decode(node, context)
      for (const [name, value] of entries) {
        // `mapOf` accepts a null and returns undefined for it. The null is reported here, because Alertmanager rejects
        // it (MatchRegexps.UnmarshalYAML).
        if (value !== undefined || context.diagnostics.problemCount > before) continue
        context.diagnostics.report(
          node,
          `the regular expression for "${name}" is missing`,
          'Add it, or remove the label.',
        )
      }
      return entries
    },
    encode: (entries: ReadonlyMap<string, Regexp | undefined>) => ({
      kind: 'map' as const,
      entries: [...entries].map(([name, value]) => ({
        key: yamlText(name),
        // Alertmanager prints an empty expression as null (Regexp.MarshalYAML).
        value:
          value === undefined || value.source === ''
            ? { kind: 'literal' as const, text: 'null' }
            : yamlText(value.source),
      })),
    }),
  }
})()

/**
 * Finds a matcher whose value is in single quotes. Single quotes delimit a string in YAML and PromQL, but in a matcher
 * they are part of the value. The matcher therefore does not match the alerts that its author has in mind.
 */
function findSingleQuotes(source: string, parsed: readonly Matcher[]): { message: string; hint: string } | undefined {
  const quoted = parsed.find(({ value }) => /^'.*'$/.test(value) && !source.includes(`"${value}"`))
  if (quoted === undefined) return undefined
  const meant = `${quoted.name}${quoted.type}${JSON.stringify(quoted.value.slice(1, -1))}`
  return {
    message: `in the matcher ${source}, the single quotes are part of the value`,
    hint: `Did you mean ${meant}? Matchers use double quotes.`,
  }
}

/**
 * Returns the matcher that the author of a mapping such as `severity: critical` wants, or an example if the mapping has
 * another form.
 */
function matcherOfMapping({ entries }: MappingNode): string {
  // YAML reads `{team="db", env="prod"}` without quotes as two keys.
  const keys = entries.map(({ key }) => (key.kind === 'scalar' ? key.text : ''))
  if (/[=~]/.test(keys[0] ?? '')) return `'{${keys.join(', ')}}'`
  const { key, value } = entries[0] ?? {}
  return key?.kind === 'scalar' && value?.kind === 'scalar'
    ? `${key.text}=${JSON.stringify(value.text)}`
    : 'severity="critical"'
}

function describeWarning(
  source: string,
  { kind, suggestion }: MatcherWarning,
  parsed: readonly Matcher[],
): { message: string; hint: string } {
  const future =
    kind === 'incompatible' ? 'will be rejected by a later version' : 'will have a different meaning in a later version'
  const message = `the matcher ${source} ${future}`
  const corrected = withoutForeignOperators(source)
  if (corrected) return { message, hint: `Did you mean ${corrected.join(', ')}? As written, this means ${suggestion}.` }
  const meant = separated(source)
  if (meant.length <= parsed.length) return { message, hint: `Write ${suggestion}.` }
  // In `team=db || env=prod`, a comma would require both.
  const hint = meant.some(({ value }) => /(?:\|\||\sor)$/i.test(value))
    ? `Matchers have no "or", so use a separate route or rule for each alternative. As written, this means ${suggestion}.`
    : `A comma separates matchers: write ${meant.join(', ')}. Without it, this means ${suggestion}.`
  return { message, hint }
}

function hintForInvalid(source: string, error: string): string {
  if (error.startsWith('error parsing regexp'))
    return 'Use .* to match any text. Patterns use RE2 syntax, which does not support lookaround or backreferences.'
  const corrected = withoutForeignOperators(source) ?? (/&&|\sand\s/i.test(source) ? separated(source) : [])
  return corrected.length > 0
    ? `Did you mean ${corrected.join(', ')}?`
    : 'Use a label, an operator (=, !=, =~, !~) and a value, such as severity="critical".'
}

/** Returns the matchers that a person would see in a text. */
function separated(source: string): readonly Matcher[] {
  try {
    return readTypedMatchers(source)
  } catch {
    return []
  }
}

const matcherList: Field<readonly Matcher[]> = {
  shape: { type: 'text', format: 'matchers' },
  zero: [],
  decode(node, context) {
    if (node.kind === 'mapping') {
      context.diagnostics.report(node, 'a matcher is a text, not a mapping', `Write ${matcherOfMapping(node)}.`)
      return []
    }
    const source = readText(node, context)
    if (source === undefined) return []
    try {
      let warning: MatcherWarning | undefined
      const parsed = parseMatchers(source, context.mode, (found) => {
        warning = found
      })
      context.matchers.push({ range: node.range, parsed })
      const finding = findSingleQuotes(source, parsed) ?? (warning && describeWarning(source, warning, parsed))
      if (finding !== undefined) context.diagnostics.warn(node, finding.message, finding.hint)
      return parsed
    } catch (error) {
      const { message } = error as Error
      context.diagnostics.report(node, message, hintForInvalid(source, message))
      return []
    }
  },
  encode: (value) => yamlText(formatMatchers(value)),
  isZero: (value) => value.length === 0,
}

/**
 * A list of strings, each with one or more matchers. The decoded value is a single list of all matchers, in
 * Alertmanager's order.
 */
export const matchers: Field<readonly Matcher[]> = {
  shape: { type: 'list', item: matcherList },
  zero: [],
  decode(node, context) {
    if (node.kind !== 'sequence') {
      const example =
        node.kind === 'mapping' ? matcherOfMapping(node) : /[{}]/.test(node.text) ? `'${node.text}'` : node.text
      context.diagnostics.report(node, 'matchers are a list of texts', `Write them in brackets: [${example}].`)
      return []
    }
    return listOrEmpty(matcherList).decode(node, context).flat().sort(compareMatchers)
  },
  encode: (value) => yamlList(value.map((matcher) => yamlText(matcher.toString()))),
  isZero: (value) => value.length === 0,
  combine: (earlier, later) => [...earlier, ...later].sort(compareMatchers),
}

/**
 * Returns the matchers of `match`, `match_re` and `matchers` in one list. Adds anchors to the expressions of
 * `match_re`, as Alertmanager's dispatch/route.go does.
 */
export function allMatchers(parts: {
  readonly match: ReadonlyMap<string, string>
  readonly matchRe: ReadonlyMap<string, Regexp | undefined>
  readonly matchers: readonly Matcher[]
}): readonly Matcher[] {
  if (parts.match.size + parts.matchRe.size === 0) return parts.matchers
  return [
    ...[...parts.match].map(([name, value]) => new Matcher('=', name, value)),
    ...[...parts.matchRe].map(([name, value]) => new Matcher('=~', name, `^(?:${value?.source ?? ''})$`)),
    ...parts.matchers,
  ].sort(compareMatchers)
}

/** Validates a label name for the matcher mode. Returns the problem and a hint, or undefined if it is valid. */
export function checkLabelName(name: string, context: DecodeContext): { message: string; hint: string } | undefined {
  if (isValidLabelName(name, context.mode)) return undefined
  return {
    message: `${JSON.stringify(name)} is not a valid label name`,
    hint:
      name === ''
        ? 'A label name cannot be empty.'
        : 'In classic mode, a label name consists of letters, digits and _, and does not start with a digit.',
  }
}

/** A list of label names. */
export const labelNames: Field<readonly string[] | undefined> = labelNamesExcept(undefined)

/** Like labelNames, but also allows the text in `special`, such as `...`, which is not a label name. */
export function labelNamesExcept(special: string | undefined): Field<readonly string[] | undefined> {
  const name: Field<string> = {
    shape: { type: 'text', format: 'label-name' },
    zero: '',
    decode(node, context) {
      const value = readText(node, context) ?? ''
      const problem = value === special ? undefined : checkLabelName(value, context)
      if (problem !== undefined) context.diagnostics.report(node, problem.message, problem.hint)
      return value
    },
    encode: yamlText,
    isZero: (value) => value === '',
  }
  return {
    shape: { type: 'list', item: name },
    zero: undefined,
    decode(node, context) {
      if (node.kind !== 'sequence') {
        context.diagnostics.reportKind(node, 'a list', { holdsNames: true })
        return undefined
      }
      return node.items.map((item) => {
        const before = context.diagnostics.problemCount
        const value = context.decode(name, item)
        // A null is decoded as '' and not reported as a problem, but an empty label name is invalid in every matcher
        // mode.
        if (value === '' && context.diagnostics.problemCount === before)
          context.diagnostics.report(item, '"" is not a valid label name', 'A label name cannot be empty.')
        return value
      })
    },
    encode: (value) => yamlList((value ?? []).map(yamlText)),
    isZero: (value) => value === undefined || value.length === 0,
  }
}
