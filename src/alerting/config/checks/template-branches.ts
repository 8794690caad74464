// Finds what the sample data does not show in text templates: mistakes in other branches, and names that two files
// define. Their findings are hints, because a branch may never be taken, and a file may replace a template on purpose.

import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { findBranchMistakes } from '../../../platform/template/branch-mistakes.ts'
import { defaultTemplates } from '../../../platform/template/defaults/default-templates.ts'
import type { Mistake } from '../../../platform/template/html/mistake.ts'
import { placeOf } from '../../../platform/template/syntax/excerpt.ts'
import { parseTemplate } from '../../../platform/template/syntax/parse-template.ts'
import { isBlank } from '../../../platform/template/syntax/tree.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import type { TemplateSet } from '../../../platform/template/template-set.ts'
import { faultyName, templateHint } from '../template-hints.ts'
import type { CheckedConfig } from './config-check.ts'
import { defaultOptions } from './default-templates.ts'

/** Reports a mistake in a template file only at the first option that uses it. */
export async function* checkTemplateBranches(
  checked: CheckedConfig,
  reported: readonly Problem[] = [],
): AsyncGenerator<Finding> {
  const { context, config } = checked
  const earlier = reported.map(({ message }) => message)
  const hasFiles = config.templateSet.sources.length > defaultTemplates.length
  const options = [
    ...context.templates.map((node) => ({ text: node.text, range: node.range, node })),
    ...Array.from(hasFiles ? defaultOptions(checked) : [], ({ text, entry }) => ({
      text,
      range: context.positionOf(entry).range,
      node: undefined,
    })),
  ]
  const seen = new Set<string>()
  for (const { text, range, node } of options) {
    if (seen.has(text) || !text.includes('{{')) continue
    seen.add(text)
    await nextIteration()
    for (const { tree, site, reason } of mistakesIn(text, config.templateSet)) {
      const place = tree.file && `${tree.file}:${placeOf(tree, site.offset).line}: `
      if (seen.has(place + reason) || earlier.some((message) => message.endsWith(reason))) continue
      if (place !== '') seen.add(place + reason)
      yield {
        range: (node && context.diagnostics.find(faultyName(reason) ?? '', node)) ?? range,
        message: `a branch of this template would fail: ${place}${reason}`,
        hint: templateHint(reason, config.templateSet, checked.unmatchedPatterns),
      }
    }
  }
}

function mistakesIn(text: string, templates: TemplateSet): readonly Mistake[] {
  try {
    const mistakes = findBranchMistakes(templates.parseText(text))
    return mistakes.filter(({ tree }) => !defaultTemplates.some(({ text }) => text === tree.source))
  } catch (error) {
    // checkTemplates reports a syntax error.
    if (error instanceof TemplateError) return []
    throw error
  }
}

/** The later file wins, and that depends on the order of the patterns and of the files' names. */
export function* checkRepeatedDefinitions({ config, context, decoded, complete }: CheckedConfig): Generator<Finding> {
  // A part has the main file's templates too, whose mistakes are reported there.
  if (decoded.templates.length === 0 || decoded.templates !== complete.templates) return
  const { sources, functions } = config.templateSet
  const definers = new Map<string, (typeof sources)[number]>()
  for (const source of sources.slice(defaultTemplates.length)) {
    for (const [name, tree] of parseTemplate(source.name, source.text, (called) => functions.has(called))) {
      if (isBlank(tree) || name === source.name) continue
      const first = definers.get(name)
      definers.set(name, source)
      // Two patterns may match one file.
      if (first !== undefined && first.text !== source.text)
        yield {
          range: context.positionOf(decoded, 'templates').range,
          message: `both ${first.name} and ${source.name} define the template ${JSON.stringify(name)}`,
          hint: `Only the definition in ${source.name}, which is loaded later, is used. Rename or remove one of them.`,
        }
    }
  }
}
