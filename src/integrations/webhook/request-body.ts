// The body of a webhook's request: the standard payload, or the configured `payload`, `body` or `form`.

import { goJson } from '../../formats/go/json.ts'
import { type Markup, markups } from '../../model/message/markup.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { IntegrationError, type RequestInput } from '../contract.ts'
import { encodeQuery } from '../http/request-url.ts'
import { changesFirst, forPeople } from '../rendering/alert-priority.ts'
import { fitAlertsAndTexts } from '../rendering/fit-alerts.ts'
import { type Fitting, fitOutline } from '../rendering/fit-outline.ts'
import { isJson } from '../rendering/is-json.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { type Payload, payloadBytes, payloadJson } from '../rendering/payload.ts'
import { renderTexts, renderTree } from '../rendering/render-tree.ts'
import { sizeOfAlerts } from '../rendering/renderers.ts'
import type { WebhookConfig } from './schema.ts'

/** If the alerts have more characters than this, saving memory matters more than saving time. */
const maxTextSize = 2_000_000

/** Whether the body is Alertmanager's JSON, and not one that the configuration describes. */
export function hasStandardBody({ body, form, payload }: WebhookConfig): boolean {
  return body == null && payload == null && form.size === 0
}

/** Renders the body within `max_body_size`. Throws an IntegrationError if a template fails. */
export function requestBody(input: RequestInput<WebhookConfig>, payload: Payload): string | Buffer {
  const { maxBodySize } = input.config
  const isStandard = hasStandardBody(input.config)
  if (isStandard && maxBodySize === 0)
    return sizeOfAlerts(input.delivery.alerts, maxTextSize) > maxTextSize ? payloadBytes(payload) : payloadJson(payload)
  const max = maxBodySize || Number.POSITIVE_INFINITY
  // In the standard payload, most of the room is for the alerts themselves.
  const data = { ...payload, markup: markupFor(input.config), ...(isStandard && { room: max / 8 }) }
  const fitting: Fitting = {
    max,
    order: isStandard ? changesFirst : forPeople,
    render: (part) => renderBody(input, part),
    fits: (text) => Buffer.byteLength(text) <= max,
  }
  return maxBodySize === 0 ? fitOutline(data, fitting).message : fitAlertsAndTexts(data, fitting)
}

function markupFor({ body, contentType, form }: WebhookConfig): Markup {
  // The fields of Twilio's API, and of those that copy it.
  if (form.has('To') && form.has('Body')) return markups.sms
  return typeof body === 'string' && isHtmlType(contentType) ? markups.inertHtml : markups.inert
}

/** Returns the value of the header Content-Type. */
export function contentTypeOf({ contentType, body, form }: WebhookConfig): string {
  if (contentType !== '') return contentType
  if (form.size > 0) return 'application/x-www-form-urlencoded'
  return typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json'
}

function renderBody(input: RequestInput<WebhookConfig>, payload: Payload): string {
  const { body, form, payload: tree } = input.config
  const render = optionRenderer(input, payload)
  if (typeof body === 'string') return renderRaw(input, payload, body)
  if (body != null) return goJson(renderTexts(body, (template) => render('body', template)))
  if (form.size > 0)
    return encodeQuery(Array.from(form, ([name, template]) => [name, render(`form.${name}`, template)]))
  if (tree == null) return payloadJson(payload)
  try {
    return `${goJson(renderTree(tree, (text) => input.render(text, payload)))}\n`
  } catch (error) {
    throw new IntegrationError(`failed to render custom payload: ${reportIfBug(error, 'delivery')}`)
  }
}

function renderRaw(input: RequestInput<WebhookConfig>, payload: Payload, template: string): string {
  const { contentType } = input.config
  const source = isHtmlType(contentType) ? { ...input, render: input.renderHtml } : input
  const body = optionRenderer(source, payload)('body', template)
  if (isJsonType(contentType) && !isJson(body))
    throw new IntegrationError('body is not valid JSON: write it as a mapping, or pass each text through toJson')
  return body
}

/** Whether a text in `body` with this media type is rendered as HTML. */
export function isHtmlType(contentType: string): boolean {
  return /^text\/html\b/i.test(contentType)
}

/** Whether a media type is JSON, such as `application/json` or `application/cloudevents+json`. */
export function isJsonType(contentType: string): boolean {
  return /^[^;]*[/+]json\s*(?:;|$)/i.test(contentType)
}
