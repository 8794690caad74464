// The texts in which the search looks for a silence. They are prepared for all silences when these arrive, so that the
// first key of a search need not wait for that. The functions are pure.

import type { WireSilence } from '../../../../api/v2/schema.ts'
import { readHostList } from '../../../../model/matchers/host-list.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { namesOn } from '../../../../model/silence-names.ts'
import { ownAnnotations, scheduleIdOf } from '../../../silences/wire-silence.ts'

/** All texts but the names in `values` are in lower case. */
export interface SilenceTexts {
  /** The values of positive matchers and of annotations with their names. */
  readonly values: readonly (readonly [name: string, value: string])[]
  readonly creator: string
  /** A line for the creator, the comment, and each name and value. A negative matcher adds only its name. */
  readonly text: string
  /** The negative matchers, with and without quotes. */
  readonly negatives: string
  /** Those of the silence and of its schedule. */
  readonly ids: readonly string[]
}

/** @param matchers all that the silence has, also for receivers */
export function silenceTexts(silence: WireSilence, matchers: readonly Matcher[]): SilenceTexts {
  const values: [name: string, value: string][] = []
  const lines = [silence.createdBy, silence.comment]
  const add = (name: string, value: string): void => {
    values.push([name, value.toLowerCase()])
    lines.push(value)
  }
  for (const author of namesOn(silence).slice(1)) add('author', author)
  let negatives = ''
  for (const matcher of matchers) {
    const { name, type, value } = matcher
    lines.push(name)
    if (type === '=~') lines.push(value)
    if (isNegative(matcher)) negatives += `${matcher}\n${name}${type}${value}\n`
    else for (const each of valuesOf(matcher)) add(name, each)
  }
  for (const [name, value] of ownAnnotations(silence)) {
    lines.push(name)
    add(name, value)
  }
  return {
    values,
    creator: silence.createdBy.toLowerCase(),
    text: lines.join('\n').toLowerCase(),
    negatives: negatives.toLowerCase(),
    ids: [silence.id.toLowerCase(), scheduleIdOf(silence)?.toLowerCase() ?? ''],
  }
}

/** Returns the ways to type a positive matcher, such as `job=node` and `job="node"`, in lower case. */
export function typedForms(matcher: Matcher): string {
  const pairs = valuesOf(matcher).map((value) => `${matcher.name}=${value}\n${matcher.name}="${value}"`)
  return `${matcher}\n${pairs.join('\n')}`.toLowerCase()
}

/** Whether the operator is `!=` or `!~`. */
export function isNegative({ type }: Matcher): boolean {
  return type.startsWith('!')
}

function valuesOf(matcher: Matcher): readonly string[] {
  if (matcher.type === '=') return [matcher.value]
  return readHostList(matcher)?.map(({ name, domain }) => name + domain) ?? spelledOut(matcher)
}

/** A pattern with more combinations of its alternatives is not spelled out further. */
const maxSpellings = 100

/** Returns each alternative of a pattern such as `db-(2|4)\.example\.org`, without its escapes. */
export function spelledOut({ type, value }: Matcher): readonly string[] {
  const texts = [value]
  for (const text of type.endsWith('~') ? texts : []) {
    const [, before = '', list = text, after = ''] = /^([^(]*)\((?:\?:)?([^()]*)\)(.*)$/s.exec(text) ?? []
    if (texts.length < maxSpellings && text !== list.split('|')[0])
      texts.push(...list.split('|').map((each) => before + each + after))
  }
  return texts.map((text) => text.replaceAll('\\', ''))
}
