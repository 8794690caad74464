// Finds mistakes in all branches of the options that are rendered as HTML. Sample data reaches only some branches, so a
// typo in the branch for warnings would otherwise show with the first warning.

import type { EntryConfig } from '../../../integrations/entry-members.ts'
import { integrations } from '../../../integrations/registry.ts'
import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { Budget } from '../../../platform/template/budget.ts'
import { defaultTemplates } from '../../../platform/template/defaults/default-templates.ts'
import { DocumentPosition } from '../../../platform/template/html/document-position.ts'
import { findHtmlMistakes } from '../../../platform/template/html/html-walk.ts'
import type { Mistake } from '../../../platform/template/html/mistake.ts'
import { excerpt, placeOf } from '../../../platform/template/syntax/excerpt.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import { templateHint } from '../template-hints.ts'
import type { CheckedConfig } from './config-check.ts'

/** By main file. Its parts share its templates, and hundreds of them would each scan the default email again. */
const starts = new WeakMap<object, DocumentPosition>()

/**
 * Reports a mistake in a template file only at the first option that uses it.
 * @param reported the errors that the sample data has shown already
 */
export async function* checkHtmlOptions(checked: CheckedConfig, reported: readonly string[]): AsyncGenerator<Finding> {
  const { config, context } = checked
  const hasFiles = config.templateSet.sources.length > defaultTemplates.length
  const byText = new Map<string, readonly Mistake[]>()
  const seen = new Set<string>()
  for (const { entry, key, text } of htmlOptions(checked)) {
    // A default value can only be wrong if a file redefines one of its templates.
    if (!hasFiles && !context.hasKey(entry, key)) continue
    if (!byText.has(text)) {
      await nextIteration()
      byText.set(text, mistakesIn(text, checked))
    }
    for (const mistake of byText.get(text) ?? []) {
      const { tree, site, reason } = mistake
      const isInFile = tree.file !== ''
      const { range } = isInFile ? context.positionOf(entry, key) : context.positionInText(entry, key, site.offset)
      const place = isInFile ? `${tree.file}:${site.offset}` : `${range.start}`
      if (seen.has(place) || reported.some((error) => error.endsWith(reason))) continue
      seen.add(place)
      yield { range, ...describe(mistake, checked) }
    }
  }
}

function* htmlOptions({ decoded }: CheckedConfig): Generator<{ entry: EntryConfig; key: string; text: string }> {
  for (const receiver of decoded.receivers) {
    for (const { key: section, htmlTemplates } of integrations) {
      // The section determines the type.
      for (const entry of sectionOf(receiver, section) as readonly EntryConfig[])
        for (const [key, text] of Object.entries(htmlTemplates?.(entry) ?? {})) yield { entry, key, text }
    }
  }
}

function mistakesIn(text: string, { config, complete, isBounded }: CheckedConfig): readonly Mistake[] {
  const start = starts.getOrInsertComputed(complete, () => new DocumentPosition())
  const budget = isBounded ? Budget.forMainThread() : Budget.forData(0)
  try {
    return findHtmlMistakes(config.templateSet.parseText(text), budget, start)
  } catch (error) {
    // checkTemplates reports a syntax error.
    if (error instanceof TemplateError) return []
    throw error
  }
}

/** Quotes only template files, because the body of a webhook may contain a secret. */
function describe({ tree, site, reason }: Mistake, checked: CheckedConfig): Omit<Finding, 'range'> {
  const place = tree.file && `${tree.file}:${placeOf(tree, site.offset).line}, at \`${excerpt(site).trim()}\`: `
  const [cause, advice = 'look for a missing quote or >'] = site.kind === 'include' ? [reason] : reason.split('; ')
  return {
    message: `this HTML cannot be rendered: ${place}${cause}`,
    hint:
      site.kind === 'include'
        ? templateHint(reason, checked.config.templateSet, checked.unmatchedPatterns)
        : `${advice.charAt(0).toUpperCase()}${advice.slice(1)}.`,
  }
}
