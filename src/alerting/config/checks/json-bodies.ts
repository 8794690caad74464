// Finds webhooks whose JSON is written as one text, into which the texts of alerts get without being escaped. Such a body works until an
// alert has a quotation mark.

import { isJson, isJsonType } from '../../../integrations/webhook/request-body.ts'
import type { WebhookConfig } from '../../../integrations/webhook/schema.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { Budget } from '../../../platform/template/budget.ts'
import { templateDataFromJson } from '../../../platform/template/data-from-json.ts'
import { sampleData } from '../../../platform/template/sample-data.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import { sectionOf } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

export function* checkJsonBodies({ decoded, context, templateSet, now }: CheckedConfig): Generator<Finding> {
  // The key determines the type.
  const webhooks = decoded.receivers.flatMap((receiver) =>
    sectionOf(receiver, 'webhook_configs'),
  ) as readonly WebhookConfig[]
  for (const webhook of webhooks) {
    if (typeof webhook.body !== 'string' || !isJsonType(webhook.contentType)) continue
    const data = templateDataFromJson(withQuotationMarks(sampleData(now), webhook.body))
    try {
      if (isJson(templateSet.renderText(webhook.body, data, now, Budget.forMainThread()))) continue
    } catch (error) {
      // checkTemplates reports a template that fails.
      if (error instanceof TemplateError) continue
      throw error
    }
    yield {
      range: context.positionOf(webhook, 'body').range,
      message: 'this body is not valid JSON if an alert has a quotation mark',
      hint: 'Write the body as a mapping, or pass each text through toJson: {"text": {{ toJson .CommonAnnotations.summary }}}.',
    }
  }
}

/** Gives the sample every label and annotation that the template may name, with a quotation mark as its value. */
function withQuotationMarks(sample: string, template: string): string {
  const values = Object.fromEntries((template.match(/\w+/g) ?? []).map((name) => [name, '"']))
  return JSON.stringify(JSON.parse(sample), (key, value) =>
    /labels$|annotations$/i.test(key) && typeof value === 'object' ? { ...values, alertname: '"' } : value,
  )
}
