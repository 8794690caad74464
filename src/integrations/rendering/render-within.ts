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

export interface ListField extends Pick<Fitting, 'visibleBytes'> {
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
 * Renders an option with as many alerts as fit, followed by the totals if some are left out. If not even one fits, its
 * text is truncated.
 * @throws IntegrationError if the template fails
 */
export function fitList(input: Source, payload: Payload, field: ListField): string {
  const { limit, outlineLimit = limit, visibleBytes } = field
  if (field.template === '') return ''
  const render = listRenderer(input, payload, field)
  const within = ({ max, sizeOf }: Limit): Fitting => ({
    render,
    max,
    visibleBytes,
    fits: (text) => sizeOf(text) <= max,
  })
  return truncateList(fitAlerts(payload, within(limit), within(outlineLimit)).message, payload, limit)
}

/**
 * Returns a function that renders an option, followed by the totals if alerts are left out. JSON gets no such line,
 * and neither does a template that reads `.TruncatedAlerts` itself.
 */
export function listRenderer(
  input: Source,
  whole: Payload,
  { option, template }: Pick<ListField, 'option' | 'template'>,
): Fitting['render'] {
  let totals: string | undefined
  return (payload) => {
    if (payload.truncatedAlerts === 0) return optionRenderer(input, payload)(option, template)
    let hasCount = false
    const text = optionRenderer(input, { ...payload, onCountRead: () => (hasCount = true) })(option, template)
    const isForProgram = /^\s*["[{]/.test(text) && isJson(text)
    totals ??= totalsLine(whole)
    return hasCount || isForProgram ? text : text + totals
  }
}

/** Truncates a list that is too long although it has only one alert. The line with the totals is kept. */
export function truncateList(text: string, payload: Payload, limit: Limit): string {
  if (limit.sizeOf(text) <= limit.max) return text
  const line = totalsLine(payload)
  const kept = text.endsWith(line) ? line : ''
  return truncateTo(text, { ...limit, max: limit.max - limit.sizeOf(kept) }, ellipsisFor(payload)) + kept
}

/**
 * Returns a line such as "… shortened: 5 firing and 25 resolved in total". It does not count the missing alerts,
 * because Tocsin cannot know which of the kept ones a template prints. It has no character that is markup in any chat.
 */
function totalsLine(whole: Payload): string {
  const byStatus = Object.groupBy(whole.alerts.slice(whole.hasSummary ? 1 : 0), ({ status }) => status)
  const counts = (['firing', 'resolved'] as const).flatMap((status) =>
    byStatus[status] ? `${byStatus[status].length} ${status}` : [],
  )
  return `\n${ellipsisFor(whole)} shortened: ${counts.join(' and ')} in total`
}
