// Renders the fields of a message that people read. If a template fails, only its field is repaired, and the message is
// still sent. For example, `index .Alerts.Firing 0` fails once all alerts have resolved, and the incident has to close.

import { IntegrationError, type RequestInput } from '../contract.ts'
import { builtInLine } from './built-in-text.ts'
import { optionRenderer, type RenderOption } from './option-renderer.ts'
import type { Payload } from './payload.ts'

/** Follows the name of an option in the report of an empty value. */
export const emptyValueSuffix = ' is empty after templating'

/** The ways to render an option. They differ in what happens if its template fails. */
export interface FieldRenderer {
  /** Throws an IntegrationError. For a key, a channel or a recipient, because Tocsin cannot guess a destination. */
  readonly strict: RenderOption
  /** For a title, a text or a detail, which gets the built-in text. */
  readonly text: RenderOption
  /** Like `text`, for a field that must not be blank either, such as the title of an incident. */
  readonly required: RenderOption
  /** For a link, a colour or an icon, in which a sentence would be invalid. The field becomes empty. */
  readonly optional: RenderOption
}

/** Creates the functions that render the options of one message. */
export function fieldRenderer(
  input: Pick<RequestInput<unknown>, 'delivery' | 'externalURL' | 'render'>,
  payload: Payload,
): FieldRenderer {
  const render = optionRenderer(input, payload)
  const text: RenderOption = (option, template, medium) =>
    repairing(payload, () => render(option, template, medium)) ?? builtInLine({ ...payload, ...medium }, medium?.limit)
  return {
    strict: render,
    text,
    required(option, template, medium) {
      const rendered = text(option, template, medium)
      if (rendered.trim() !== '' || !mayRepair(payload)) return rendered
      payload.reportMistake?.(option + emptyValueSuffix)
      return builtInLine({ ...payload, ...medium }, medium?.limit)
    },
    optional: (option, template, medium) => repairing(payload, () => render(option, template, medium)) ?? '',
  }
}

/**
 * Calls `render`. If a template fails, reports the mistake and returns undefined, so that the caller can replace the
 * field.
 * @throws IntegrationError if the message must not be repaired
 */
export function repairing<T>(payload: Payload, render: () => T): T | undefined {
  try {
    return render()
  } catch (error) {
    if (!(error instanceof IntegrationError) || !mayRepair(payload)) throw error
    payload.reportMistake?.(error.message)
    return undefined
  }
}

/**
 * Alerts with `severity=none`, such as Watchdog, may fire forever, so repairing their message would open an incident
 * that never closes. A resolution is always repaired, because it opens nothing.
 */
export function mayRepair({ status, alerts, hasSummary }: Payload): boolean {
  // The summary of a digest has no severity. Neither has a notice, which is alone in its message.
  const own = hasSummary && alerts.length > 1 ? alerts.slice(1) : alerts
  return status === 'resolved' || own.some(({ alert }) => alert.labels.get('severity').toLowerCase() !== 'none')
}
