// Renders the templates of integrations with the data of a notification.

import type { Pointer, Value } from '../../formats/go/value/value.ts'
import type { Alert } from '../../model/alert.ts'
import type { Instant } from '../../model/time/instant.ts'
import { Budget } from '../../platform/template/budget.ts'
import { templateData, withExtensions } from '../../platform/template/data.ts'
import { HtmlTemplates } from '../../platform/template/html/html-templates.ts'
import type { TemplateSet } from '../../platform/template/template-set.ts'
import type { RequestInput } from '../contract.ts'
import type { Payload } from './payload.ts'

/** The functions that render the templates of one message. If a template fails, they throw a TemplateError. */
export type Renderers = Pick<RequestInput<unknown>, 'render' | 'renderHtml' | 'writeHtml'>

interface RenderingOptions {
  /** The current time for templates. */
  readonly now: Instant
  /** Limits the cost of all templates of the message. */
  readonly budget: Budget
}

export type CreateRenderers = (options: RenderingOptions) => Renderers

/** Returns a function that creates the renderers of each message. All use the templates of one configuration. */
export function rendererFactory(templates: TemplateSet): CreateRenderers {
  const html = new HtmlTemplates(templates)
  // The converted data is cached, because a notification renders many templates with the same alerts.
  const cache = new WeakMap<Payload['alerts'], Pointer>()
  const dataOf = (payload: Payload): Value => {
    const known = cache.get(payload.alerts)
    if (known !== undefined) return withExtensions(known, payload)
    const data = templateData(payload)
    cache.set(payload.alerts, data)
    return data
  }
  return ({ now, budget }) => ({
    // Most options, such as URLs, contain no template. They do not need the template engine.
    render: (text, payload) =>
      text.includes('{{') ? templates.renderText(text, dataOf(payload), now, budget) : text.toWellFormed(),
    renderHtml: (text, payload) => html.render(text, dataOf(payload), now, budget),
    writeHtml: (text, payload, write) => html.renderInParts(text, dataOf(payload), { now, budget }, write),
  })
}

/** Returns the budget for a message about these alerts. */
export function budgetFor(alerts: readonly Alert[]): Budget {
  return Budget.forData(sizeOfAlerts(alerts))
}

/**
 * Returns the number of characters in the labels, annotations and URLs of alerts. Stops counting once there are more
 * than `enough`.
 */
export function sizeOfAlerts(alerts: readonly Alert[], enough: number = Number.POSITIVE_INFINITY): number {
  let size = 0
  for (const { labels, annotations, generatorURL } of alerts) {
    size += labels.textLength + annotations.textLength + generatorURL.length
    if (size > enough) break
  }
  return size
}
