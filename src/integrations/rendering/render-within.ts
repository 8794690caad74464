// Renders the text of a message within a service's limit.

import type { RequestInput } from '../contract.ts'
import { fitAlerts, leftOutNotice } from './fit-alerts.ts'
import { optionRenderer } from './option-renderer.ts'
import type { Payload } from './payload.ts'
import { type Limit, truncateTo } from './truncate.ts'

/**
 * Renders an option with as many alerts as fit, and says how many are left out. If not even one fits, its text is
 * truncated.
 * @throws IntegrationError if the template fails
 */
export function renderWithin(
  input: Pick<RequestInput<unknown>, 'delivery' | 'externalURL' | 'render'>,
  whole: Payload,
  { option, template, limit }: { readonly option: string; readonly template: string; readonly limit: Limit },
): string {
  if (template === '') return ''
  const fits = (text: string): boolean => limit.sizeOf(text) <= limit.max
  const { message } = fitAlerts(whole, {
    max: limit.max,
    render: (payload) => optionRenderer(input, payload)(option, template) + leftOutNotice(payload, template),
    fits,
  })
  if (fits(message)) return message
  const notice = leftOutNotice({ truncatedAlerts: input.delivery.alerts.length - 1 })
  return truncateTo(message, { ...limit, max: limit.max - limit.sizeOf(notice) }) + notice
}
