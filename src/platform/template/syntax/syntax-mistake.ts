// The error that the parts of the parser throw. `parseTemplate` turns it into a TemplateError with a file and a line.

import { sprintf } from '../../../formats/go/format/printf.ts'
import { runeCount } from '../../../formats/go/text/go-string.ts'
import type { Token } from './split-template.ts'

export class SyntaxMistake extends Error {
  readonly offset: number

  constructor(message: string, { offset }: { readonly offset: number }) {
    super(message)
    this.offset = offset
  }
}

/** The words that can only begin an action. */
export const keywords: ReadonlySet<string> = new Set(
  'if with range else end break continue define block template'.split(' '),
)

/**
 * Returns the error for a token that does not belong where it is.
 * @param construct what Go's message calls that place, such as `define clause`
 */
export function misplaced(token: Token, construct: string): SyntaxMistake {
  const { kind, text } = token
  if (kind === 'invalid') return new SyntaxMistake(text, token)
  if (text === ')') return new SyntaxMistake('unexpected right paren', token)
  const isReserved = keywords.has(text) || text === '.' || text === 'nil'
  const shown = isReserved ? `<${text}>` : sprintf('%.10q', [text]) + (runeCount(text) > 10 ? '...' : '')
  return new SyntaxMistake(`unexpected ${shown} in ${construct}`, token)
}
