// Finds webhooks whose JSON is written as one text, into which the texts of alerts get without being escaped. Such a
// body works until an alert has a quotation mark.

import { isJson } from '../../../integrations/rendering/is-json.ts'
import { isJsonType } from '../../../integrations/webhook/request-body.ts'
import type { WebhookConfig } from '../../../integrations/webhook/schema.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { Budget } from '../../../platform/template/budget.ts'
import { templateDataFromJson } from '../../../platform/template/data-from-json.ts'
import { sampleData } from '../../../platform/template/sample-data.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'
import { mappingFor } from './mapping-for.ts'

/** The beginning of an object or a list with a text in it. `[FIRING] …` is not JSON. */
const startOfJson = /^\s*(?:[[{]\s*)+"/

export function* checkJsonBodies(checked: CheckedConfig): Generator<Finding> {
  const { decoded, context, isExpanded } = checked
  // The key determines the type.
  const webhooks = decoded.receivers.flatMap((receiver) =>
    sectionOf(receiver, 'webhook_configs'),
  ) as readonly WebhookConfig[]
  for (const webhook of webhooks) {
    const key = webhook.body == null ? 'payload' : 'body'
    const template = webhook[key]
    if (typeof template !== 'string' || !isUnescapedJson(template, webhook.contentType, checked)) continue
    // A value from the environment may be a secret.
    const mapping = (isExpanded ? undefined : mappingFor(template)) ?? "{text: '{{ .CommonAnnotations.summary }}'}"
    const type = key === 'body' && webhook.contentType === '' ? ', and set content_type: application/json' : ''
    yield {
      range: context.positionOf(webhook, key).range,
      message: `this ${key} is not valid JSON if an alert contains a quotation mark or a line break`,
      hint: `Use a mapping, so that Tocsin escapes the strings: body: ${mapping}. Or pass each string through toJson, without quotes around it${type}.`,
    }
  }
}

/** Whether a template is meant to render JSON, and the text of an alert can break it. */
function isUnescapedJson(template: string, contentType: string, { config, now }: CheckedConfig): boolean {
  const called = /\btemplate\b/.test(template) ? config.templateSet.sources.map(({ text }) => text) : []
  const names = new Set([template, ...called].flatMap((text) => text.match(/(?<=[."])\w+/g) ?? []))
  return (['firing', 'resolved'] as const).some((status) => {
    const renderWith = (value: string): string => {
      const data = templateDataFromJson(withValues(sampleData(now, status), { names, value }))
      return config.templateSet.renderText(template, data, now, Budget.forMainThread())
    }
    try {
      const plain = renderWith('x')
      const isMeant = isJsonType(contentType) || (startOfJson.test(plain) && (contentType === '' || isJson(plain)))
      return isMeant && !isJson(renderWith('"\n'))
    } catch (error) {
      // checkTemplates reports a template that fails.
      if (error instanceof TemplateError) return false
      throw error
    }
  })
}

/** Gives the sample every label and annotation that the template may name, all with the same value. */
function withValues(
  sample: string,
  { names, value }: { readonly names: Iterable<string>; readonly value: string },
): string {
  const values = Object.fromEntries(['alertname', ...names].map((name) => [name, value]))
  return JSON.stringify(JSON.parse(sample), (key, member) =>
    /labels$|annotations$/i.test(key) && typeof member === 'object' ? values : member,
  )
}
