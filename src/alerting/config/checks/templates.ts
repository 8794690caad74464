// Renders the templates of the configuration with sample data. Without this check, a template that fails would become
// known during an outage.

import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { Range, ScalarNode } from '../../../platform/schema/yaml/yaml-node.ts'
import { Budget } from '../../../platform/template/budget.ts'
import { harmlessReason, type TemplateError } from '../../../platform/template/template-error.ts'
import { faultyName, templateHint } from '../template-hints.ts'
import type { CheckedConfig } from './config-check.ts'
import { checkHtmlOptions } from './html-options.ts'
import { templateOwners } from './template-owners.ts'
import { firstFailure, type Sample, samplesAt } from './template-samples.ts'

export async function* checkTemplates(checked: CheckedConfig): AsyncGenerator<Finding> {
  const { context, config, now } = checked
  const entries = entriesOf(checked)
  const samples = samplesAt(now)
  // The templates that were rendered without an error. They are not rendered again when another receiver has the same
  // template.
  const valid = new Set<string>()
  const reasons: string[] = []
  for (const node of context.templates) {
    if (valid.has(node.text)) continue
    await nextIteration()
    const budget = checked.isBounded ? Budget.forMainThread() : undefined
    const failure = firstFailure(samples, ({ data }) => config.templateSet.renderText(node.text, data, now, budget))
    if (failure === undefined || budget?.isExceeded) {
      valid.add(node.text)
      continue
    }
    const { status, error } = failure
    if (status === 'resolved' && entries.get(node)?.sendResolved === false) continue
    const reason = withoutPlace(error)
    reasons.push(reason)
    yield {
      range: rangeIn(node, error.message, context),
      message: `this template fails${status === 'resolved' ? ' when all alerts are resolved' : ''}: ${reason}`,
      hint: templateHint(reason, config.templateSet, checked.unmatchedPatterns),
    }
  }
  yield* checkHtmlOptions(checked, reasons)
}

/** Finds a URL whose template fails. Its findings are hints, and do not quote the URL. */
export async function* checkUrlTemplates({ context, config, now }: CheckedConfig): AsyncGenerator<Finding> {
  for (const { text, range } of context.secretTemplates) {
    await nextIteration()
    const render = ({ data }: Sample) => config.templateSet.renderText(text, data, now, Budget.forMainThread())
    const failure = firstFailure(samplesAt(now).slice(0, 1), render)
    const reason = failure && harmlessReason(failure.error)
    if (reason)
      yield {
        range,
        message: `this URL's template fails: ${reason}`,
        hint: templateHint(reason, config.templateSet),
      }
  }
}

/** The options that are the message itself. Others, such as a mention, may well be empty. */
const messageOptions: readonly string[] = ['text', 'message', 'html', 'body']

/** Finds a message that only lists firing alerts, although resolved ones are sent. Its findings are hints. */
export function* checkEmptyResolved(checked: CheckedConfig): Generator<Finding> {
  const { context, config, now } = checked
  const entries = entriesOf(checked)
  const samples = samplesAt(now)
  for (const node of context.templates) {
    const entry = entries.get(node)
    if (!entry?.sendResolved || !messageOptions.some((name) => entry[name] === node.text)) continue
    const texts: string[] = []
    firstFailure(samples, ({ data }) => void texts.push(config.templateSet.renderText(node.text, data, now).trim()))
    if (texts[0] === '' || texts[1] !== '') continue
    yield {
      range: node.range,
      message: 'this text is empty when all alerts are resolved',
      hint: 'Add {{ range .Alerts.Resolved }}…{{ end }}, use {{ template "tocsin.text" . }}, or set send_resolved: false.',
    }
  }
}

/** Finds a call of a template that passes no data, although the template needs it. Its findings are hints. */
export function* checkMissingDots({ context, config, now }: CheckedConfig): Generator<Finding> {
  const samples = samplesAt(now).slice(0, 1)
  for (const node of context.templates) {
    const withDots = node.text.replace(/(\{\{-?\s*template\s+"[^"]*")(?=\s*-?\}\})/g, '$1 .')
    if (withDots === node.text) continue
    const [written, mended] = [node.text, withDots].map((text) => {
      let rendered: string | undefined
      firstFailure(samples, ({ data }) => (rendered = config.templateSet.renderText(text, data, now)))
      return rendered
    })
    if (mended === undefined || mended === written) continue
    yield {
      range: node.range,
      message: 'this calls a template without the dot, so that template gets no alerts',
      hint: `Write {{ template ${/template\s+("[^"]*")\s*-?\}\}/.exec(node.text)?.[1]} . }}.`,
    }
  }
}

/** Returns for each template the options of the integration in which it stands. */
function entriesOf({ decoded, context }: CheckedConfig): ReadonlyMap<ScalarNode, Readonly<Record<string, unknown>>> {
  const entries = decoded.receivers.flatMap((receiver) => Object.values(receiver).filter(Array.isArray).flat())
  return templateOwners(entries, context)
}

/** Removes the position from Go's message. Keeps it for an error in a named template that the checked one calls. */
function withoutPlace({ message, template }: TemplateError): string {
  return template === '' ? message.replace(/^template: :\d+(?::\d+)?: (?:executing .*? at <.*?>: )?/, '') : message
}

/** Returns the position of the function, template or field that a message names, or else of the whole text. */
function rangeIn(node: ScalarNode, message: string, { diagnostics }: DecodeContext): Range {
  const name = faultyName(message)
  return (name !== undefined && diagnostics.find(name, node)) || node.range
}
