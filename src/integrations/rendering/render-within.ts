// Renders the field that lists the alerts of a message, within a service's limit.

import type { RequestInput } from '../contract.ts'
import { builtInList } from './built-in-text.ts'
import { repairing } from './field-renderer.ts'
import { ellipsisFor, fitAlerts } from './fit-alerts.ts'
import type { Fitting } from './fit-outline.ts'
import { isJson } from './is-json.ts'
import { optionRenderer } from './option-renderer.ts'
import type { Payload } from './payload.ts'
import { type Limit, truncateTo } from './truncate.ts'

type Source = Pick<RequestInput<unknown>, 'delivery' | 'externalURL' | 'render'>

export interface ListField {
  readonly option: string
  readonly template: string
  readonly limit: Limit
  /** A lower limit for the text of the readable style. */
  readonly outlineLimit?: Limit
}

/**
 * Like `fitList`, but returns the built-in text if the template fails.
 * @throws IntegrationError if the template fails, and the message must not be repaired
 */
export function renderWithin(input: Source, payload: Payload, field: ListField): string {
  return (
    repairing(payload, () => fitList(input, payload, field)) ?? builtInList(payload, field.outlineLimit ?? field.limit)
  )
}

/**
 * Renders an option with as many alerts as fit, and says how many are left out. If not even one fits, its text is
 * truncated.
 * @throws IntegrationError if the template fails
 */
export function fitList(input: Source, payload: Payload, field: ListField): string {
  const { limit, outlineLimit = limit } = field
  if (field.template === '') return ''
  const render = listRenderer(input, payload, field)
  const within = ({ max, sizeOf }: Limit): Fitting => ({ render, max, fits: (text) => sizeOf(text) <= max })
  return truncateList(fitAlerts(payload, within(limit), within(outlineLimit)).message, payload, limit)
}

/**
 * Returns a function that renders an option, followed by a line such as "… and 3 more alerts". JSON gets no such line,
 * and neither does a template that reads `.TruncatedAlerts` itself.
 */
export function listRenderer(
  input: Source,
  whole: Payload,
  { option, template }: Pick<ListField, 'option' | 'template'>,
): Fitting['render'] {
  return (payload) => {
    if (payload.truncatedAlerts === 0) return optionRenderer(input, payload)(option, template)
    let hasCount = false
    const text = optionRenderer(input, { ...payload, onCountRead: () => (hasCount = true) })(option, template)
    const isForProgram = /^\s*["[{]/.test(text) && isJson(text)
    return hasCount || isForProgram ? text : text + noticeOf(payload, whole)
  }
}

/** Truncates a list that is too long although it has only one alert. The line that counts the others is kept. */
export function truncateList(text: string, payload: Payload, limit: Limit): string {
  if (limit.sizeOf(text) <= limit.max) return text
  const [notice = ''] = /\n\S+ and \d+ more alert[\w ,]*$/.exec(text.slice(-80)) ?? []
  return truncateTo(text, { ...limit, max: limit.max - limit.sizeOf(notice) }, ellipsisFor(payload)) + notice
}

/**
 * A message with one firing and 49 resolved alerts looks like the end of an outage, so the line says how many of the
 * missing alerts fire. It has no character that is markup in any chat.
 */
function noticeOf(part: Payload, whole: Payload): string {
  const firingIn = ({ alerts }: Payload): number => alerts.filter(({ status }) => status === 'firing').length
  const [count, missing] = [part.truncatedAlerts, firingIn(whole) - firingIn(part)]
  const detail = missing > 0 && firingIn(part) < part.alerts.length ? `, ${missing} firing` : ''
  return `\n${ellipsisFor(part)} and ${count} more ${count === 1 ? 'alert' : 'alerts'}${detail}`
}
