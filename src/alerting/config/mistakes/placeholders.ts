// Finds placeholders for environment variables, such as `${SLACK_URL}`.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { Range } from '../../../platform/schema/yaml/yaml-node.ts'
import { withoutComments } from './outside-texts.ts'

/** A placeholder in the file. */
export interface Placeholder {
  readonly range: Range
  /** The name of the variable. */
  readonly name: string
  /** True if --config.expand-env replaces this form. */
  readonly isExpandable: boolean
}

/**
 * Matches `${NAME}` and `${NAME:-default}` anywhere, but `$NAME` and `$(NAME)` only as a whole value. Names must be in
 * upper case, because names in lower case also occur in regular expressions. A name without braces must not contain
 * digits: it may be a password that begins with a dollar sign, and messages quote the name.
 */
const placeholder =
  /\$\{([A-Z_][A-Z0-9_]*)(?::?[-=?+][^}]*)?\}|(?<=[:\-[,] +["']?)\$(?:([A-Z]+(?:_[A-Z]+)*)|\(([A-Z]+(?:_[A-Z]+)*)\))(?=["']?(?:[ ,\]}]|$))/gm

export function findPlaceholders(text: string): readonly Placeholder[] {
  return [...withoutComments(text).matchAll(placeholder)].map(
    ({ 0: whole, 1: inBraces, 2: bare, 3: inParentheses, index }) => ({
      range: { start: index, end: index + whole.length },
      name: inBraces ?? bare ?? inParentheses ?? '',
      isExpandable: inBraces !== undefined,
    }),
  )
}

/** Describes the problem of all placeholders in a file. The parameter is the first of them. */
export function describePlaceholder({ range, name, isExpandable }: Placeholder): Finding {
  const start = isExpandable ? 'Start' : `Write \${${name}}, and start`
  return {
    range,
    message: `environment variables, such as ${name}, are not expanded`,
    hint: `${start} with --config.expand-env. Or put the value in a file, and use the key ending in _file.`,
  }
}
