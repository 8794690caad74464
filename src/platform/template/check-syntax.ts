// Checks the syntax of a template without rendering it, when the configuration is loaded.

import { templateFunctions } from './functions/template-functions.ts'
import { parseTemplate } from './syntax/parse-template.ts'
import { TemplateError } from './template-error.ts'

/** The functions that are built into Go's templates. */
const goFunctions: ReadonlySet<string> = new Set(
  'and call eq ge gt html index js le len lt ne not or print printf println slice urlquery'.split(' '),
)

const allFunctions: ReadonlySet<string> = new Set(templateFunctions().keys())

/**
 * Returns the syntax error of a text, if any. Unknown functions are errors too.
 * @param functions 'go' if the text can only use Go's built-in functions, 'all' if it can also use Alertmanager's
 */
export function syntaxProblem(text: string, functions: 'go' | 'all' = 'all'): TemplateError | undefined {
  if (!text.includes('{{')) return undefined
  const known = functions === 'go' ? goFunctions : allFunctions
  try {
    parseTemplate('', text, (name) => known.has(name))
    return undefined
  } catch (error) {
    if (error instanceof TemplateError) return error
    throw error
  }
}
