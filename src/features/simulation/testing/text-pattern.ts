// The values of `text` in a test: a text, or a regular expression between slashes.

import { compileSearch } from '../../../model/matchers/regexp.ts'
import type { Field } from '../../../platform/schema/field.ts'
import { parsedText } from '../../../platform/schema/fields/text-fields.ts'

export interface TextPattern {
  /** As it is written in the test. */
  readonly source: string
  readonly matches: (text: string) => boolean
}

/** A text has to be equal to the whole value. A regular expression has to match a part of it. */
export const textPattern: Field<TextPattern> = parsedText({
  format: 'regexp',
  zero: parsePattern(''),
  parse: parsePattern,
  print: ({ source }) => source,
  isZero: ({ source }) => source === '',
  hint: 'Between slashes, use RE2 syntax (https://github.com/google/re2/wiki/Syntax).',
})

function parsePattern(source: string): TextPattern {
  const expression = /^\/(.*)\/$/s.exec(source)?.[1]
  return { source, matches: expression === undefined ? (text) => text === source : compileSearch(expression) }
}
