// Finds the one mistake behind many errors. A Helm template that was not rendered, for example, has a syntax error in
// every other line. The mistakes are only looked for in files with errors, so they never keep a valid file from being
// loaded.

import type { Diagnostics } from '../../../platform/schema/diagnostics.ts'
import { findMarkdownFence } from '../../../platform/schema/yaml/markdown-fence.ts'
import type { Range } from '../../../platform/schema/yaml/yaml-node.ts'
import type { EnvironmentVariables } from '../environment-variables.ts'
import { findForeignFile } from './foreign-file.ts'
import { findOpenQuote } from './open-quote.ts'
import { describePlaceholder, findPlaceholders } from './placeholders.ts'
import { findUnquotedTemplates } from './unquoted-templates.ts'
import { findUnrenderedTemplate } from './unrendered-template.ts'

/** A file with errors. */
export interface FaultyFile {
  readonly text: string
  /** False if the errors are syntax errors. Of these, only the first one is reliable. */
  readonly isYaml: boolean
  /** The variables that were expanded. Undefined without --config.expand-env. */
  readonly variables: EnvironmentVariables | undefined
}

/** Replaces errors by the mistake that causes them. */
export function explainErrors({ text, isYaml, variables }: FaultyFile, diagnostics: Diagnostics): void {
  // The YAML reader has already named this cause.
  if (!isYaml && findMarkdownFence(text)) return
  const ofFile = findUnrenderedTemplate(text) ?? findForeignFile(text)
  if (ofFile !== undefined) {
    diagnostics.replaceErrors(() => true, [ofFile])
    return
  }
  const templates = findUnquotedTemplates(text)
  if (templates.length > 0) {
    diagnostics.replaceErrors(
      (range) => !isYaml || templates.some((template) => overlap(template.range, range)),
      templates,
    )
  }
  const quote = isYaml ? undefined : findOpenQuote(text)
  if (quote !== undefined) diagnostics.replaceErrors(() => true, [quote])
  if (variables === undefined) {
    explainPlaceholders(text, diagnostics)
  } else {
    const { missing } = variables
    diagnostics.replaceErrors((range) => missing.some((variable) => overlap(variable.range, range)), missing)
  }
}

/** Replaces the errors of all values that contain a placeholder for an environment variable by one error. */
function explainPlaceholders(text: string, diagnostics: Diagnostics): void {
  const placeholders = findPlaceholders(text)
  const isFollowUp = (range: Range): boolean => placeholders.some((placeholder) => overlap(placeholder.range, range))
  const first = placeholders.find(({ range }) => diagnostics.hasError((error) => overlap(range, error)))
  if (first === undefined) return
  diagnostics.replaceErrors(isFollowUp, [describePlaceholder(first)])
}

function overlap(a: Range, b: Range): boolean {
  return a.start < b.end && b.start < a.end
}
