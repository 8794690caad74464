// Renders the options that keep their default, because a template file may redefine what they call. With
// `{{ define "sns.default.subject" }}{{ .Annotations.summary }}{{ end }}`, SNS would otherwise fail at the first alert.

import type { IntegrationDefinition } from '../../../integrations/contract.ts'
import type { EntryConfig } from '../../../integrations/entry-members.ts'
import { integrations } from '../../../integrations/registry.ts'
import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { Budget } from '../../../platform/template/budget.ts'
import { defaultTemplates } from '../../../platform/template/defaults/default-templates.ts'
import type { TemplateError } from '../../../platform/template/template-error.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import { templateHint } from '../template-hints.ts'
import type { CheckedConfig } from './config-check.ts'
import { firstFailure, samplesAt } from './template-samples.ts'

/** Reports each mistake at the first integration that it affects. Its findings are hints. */
export async function* checkDefaultTemplates(
  checked: CheckedConfig,
  reported: readonly Problem[] = [],
): AsyncGenerator<Finding> {
  const { config, context, now } = checked
  if (config.templateSet.sources.length === defaultTemplates.length) return
  const samples = samplesAt(now)
  const failures = new Map<string, ReturnType<typeof firstFailure>>()
  for (const { entry, key, text } of defaultOptions(checked)) {
    if (!failures.has(text)) {
      await nextIteration()
      const budget = checked.isBounded ? Budget.forMainThread() : undefined
      const found = firstFailure(samples, ({ data }) => config.templateSet.renderText(text, data, now, budget))
      failures.set(text, budget?.isExceeded ? undefined : found)
    }
    const { status, error } = failures.get(text) ?? {}
    if (error === undefined || (status === 'resolved' && !entry.sendResolved)) continue
    if (reported.some(({ message }) => isAbout(message, error))) continue
    yield {
      range: context.positionOf(entry).range,
      message: `the default of ${key} fails${status === 'resolved' ? ' when all alerts are resolved' : ''}: ${error.message}`,
      hint: templateHint(error.message, config.templateSet, checked.unmatchedPatterns),
    }
  }
}

/** Yields the templates of all integrations that are not written in the configuration. */
export function* defaultOptions({
  decoded,
  context,
}: CheckedConfig): Generator<{ entry: EntryConfig; key: string; text: string }> {
  const written = new Set(context.templates.map(({ text }) => text))
  for (const receiver of decoded.receivers) {
    for (const definition of integrations) {
      // The section determines the type.
      for (const entry of sectionOf(receiver, definition.key) as readonly EntryConfig[]) {
        const initial = initialTexts(definition).filter(([key]) => !context.hasKey(entry, key))
        for (const [key, text] of [...initial, ...Object.entries(definition.nestedTemplates?.(entry) ?? {})])
          if (text?.includes('{{') && !written.has(text)) yield { entry, key, text }
      }
    }
  }
}

function initialTexts({ config: { shape } }: IntegrationDefinition): readonly (readonly [key: string, text: string])[] {
  const members = Object.entries(shape.type === 'object' ? shape.members : {})
  return members.flatMap(([key, { initial }]) => (typeof initial === 'string' ? [[key, initial] as const] : []))
}

/** Whether a message names the line and the cause of an error. The check of HTML words the rest differently. */
function isAbout(message: string, { template, line, message: error }: TemplateError): boolean {
  const hasLine = [':', ','].some((next) => message.includes(`${template}:${line}${next}`))
  return hasLine && message.endsWith(error.replace(/^.*>: /s, ''))
}
