// Distinguishes templates for notifications from those of other programs, which also write `{{ … }}`.

import { syntaxProblem } from '../../../platform/template/check-syntax.ts'
import { alertType, dataType } from '../../../platform/template/data-types.ts'

const fields: ReadonlySet<string> = new Set(
  [...(dataType.fields ?? []), ...(alertType.fields ?? [])].map(({ name }) => name),
)

/** True if a text uses only functions and fields that templates for notifications have. The text may be incomplete. */
export function isNotificationTemplate(text: string): boolean {
  const problem = syntaxProblem(text)
  if (problem !== undefined && /function ".*" not defined/.test(problem.message)) return false
  const field = /\{\{[^}]*?(?<![\w)\]])\.(\w+)/.exec(text)?.[1]
  return field === undefined || fields.has(field)
}
