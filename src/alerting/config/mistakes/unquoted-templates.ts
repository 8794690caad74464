// Finds templates without quotes, such as `title: {{ .Status }}`. YAML reads their braces as a mapping.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { outsideTexts } from './outside-texts.ts'

/**
 * A line whose value begins with a template. The capturing groups are the text before the value, the key in that text,
 * and the value without a comment.
 */
const unquotedTemplate = /^( *(?:- +)*(?:([\w.-]+): +)?)(\{\{.*?)(?: +#.*)?$/

/** Keys whose values may be secret. For these keys, the problem does not show a corrected line. */
const secretKey = /url|token|key|password|secret|credentials/

export function findUnquotedTemplates(text: string): readonly Finding[] {
  const findings: Finding[] = []
  const visible = outsideTexts(text).split('\n')
  let start = 0
  /** The column of the key whose template continues on the current line. */
  let continued: number | undefined
  for (const [index, line] of text.split('\n').entries()) {
    if (continued !== undefined && line.search(/\S|$/) <= continued) continued = undefined
    const [, before = '', key = '', value = ''] = unquotedTemplate.exec(line.trimEnd()) ?? []
    if (continued === undefined && value !== '' && visible[index]?.startsWith('{{', before.length)) {
      const range = { start: start + before.length, end: start + line.length }
      const column = before.search(/[^ -]|$/)
      const continues = isIndentedMore(text.slice(start + line.length + 1), column)
      if (continues) continued = column
      findings.push({ range, ...advice({ before, key, value, continues }) })
    }
    start += line.length + 1
  }
  return findings
}

/** True if the first line of a text is indented by more than `column`, so that it belongs to the value above it. */
function isIndentedMore(text: string, column: number): boolean {
  return /^ *(?=\S)/.test(text) && text.search(/\S/) > column
}

function advice(line: { before: string; key: string; value: string; continues: boolean }): Omit<Finding, 'range'> {
  const message = 'this template has no quotes, so YAML reads its braces as a mapping'
  if (line.continues) return { message, hint: `Write ${line.key}: | here, and put the template on the lines below.` }
  const hint = 'Put the whole value in quotes.'
  if (secretKey.test(line.key)) return { message, hint }
  return { message, hint, corrected: `${line.before}'${line.value.replaceAll("'", "''")}'` }
}
