// Chooses how a string is written in YAML 1.1, so that it is read back unchanged. Where several ways are correct, the
// choice is the one that Alertmanager makes.

import { resolvePlain } from './yaml-scalar.ts'

/** No quotes, single quotes, double quotes, or a literal block (`|`). */
export type Quoting = 'none' | 'single' | 'double' | 'block'

/** A character that is only written as an escape sequence. In Alertmanager, these include tabs and emoji. */
export const unprintable = /[^\n -~\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u

/** A reader drops spaces on both sides of a line break in quotes. In a block, those before it would be invisible. */
const spaceAtSeparator = / [\u2028\u2029]|[\u2028\u2029] /
const spaceAtEndOfLine = / $/m

/** What has a meaning in YAML, or gets lost, without quotes. */
const syntax: readonly RegExp[] = [
  /^[,[\]{}#&*!|>'"%@`]/, // an indicator
  /^[-?](?: |$)/, // a list item or an explicit key
  /^(?:---|\.\.\.)/, // a document marker
  /:(?: |$)/, // the end of a key
  / #/, // a comment
  /^ | $|[\u2028\u2029]/, // white space that a reader trims or folds
]

/** What also has a meaning between brackets or braces. */
const flowSyntax = /[,[\]{}?:]/

/** Returns the quoting of a string. `inFlow` is true between brackets or braces. */
export function quotingOf(text: string, inFlow: boolean): Quoting {
  if (unprintable.test(text)) return 'double'
  if (text.includes('\n')) return inFlow || spaceAtEndOfLine.test(text) ? 'double' : 'block'
  if (spaceAtSeparator.test(text) || resolvePlain(text).type !== 'text' || isSexagesimal(text)) return 'double'
  return syntax.some((pattern) => pattern.test(text)) || (inFlow && flowSyntax.test(text)) ? 'single' : 'none'
}

/** Alertmanager reads `17:45` as a string, but other readers of YAML 1.1 take it for a number in base 60. */
function isSexagesimal(text: string): boolean {
  const places = /^[-+]?\d[\d_]*:([\d:]+)(?:\.[\d_]*)?$/.exec(text)?.[1]
  return places?.split(':').every((place) => /^[0-5]?\d$/.test(place)) ?? false
}
