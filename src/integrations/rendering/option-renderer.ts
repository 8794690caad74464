// Renders the templates in an integration's options for one notification.

import type { Markup } from '../../model/message/markup.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { IntegrationError, type RequestInput } from '../contract.ts'
import { fitOutline } from './fit-outline.ts'
import { type Payload, payloadOf } from './payload.ts'
import { codeUnits, type Limit, truncateRunes } from './truncate.ts'

/**
 * Where the outline goes if a template prints it. It is shortened to the limit; the caller still has to truncate other
 * texts.
 */
export interface Medium {
  /** By default, that of the payload. */
  readonly markup?: Markup
  readonly limit?: Limit
}

/**
 * Renders the template of an option: `render('title', config.title)`. Throws an IntegrationError that names the option.
 */
export type RenderOption = (option: string, template: string, medium?: Medium) => string

/**
 * Creates a function that renders the templates of options with the notification's data.
 * @param payload the notification's data, if the caller has already built it.
 */
export function optionRenderer(
  input: Pick<RequestInput<unknown>, 'delivery' | 'externalURL' | 'render'>,
  payload: Payload = payloadOf(input),
): RenderOption {
  return (option, template, medium) => {
    const render = (data: Payload): string => namingOption(option, () => input.render(template, data))
    if (medium === undefined) return render(payload)
    const { limit, ...markup } = medium
    if (limit === undefined) return render({ ...payload, ...markup })
    return fitOutline(
      { ...payload, ...markup },
      { render, max: limit.max, fits: (text) => limit.sizeOf(text) <= limit.max },
    ).message
  }
}

/**
 * Returns the error message for an address or a key whose template has rendered nothing.
 * @param template given if it may come from a file, which can be empty itself
 */
export function emptyOptionMessage(option: string, template?: string): string {
  if (template === '') return `${option} is empty, because its file is empty`
  return `${option} is empty after templating; check that the alerts have the labels that it uses, or give it a default with "or". .CommonLabels lacks a label in which the alerts of a group differ, so add that label to group_by`
}

/** Renders an option within `max` characters (code points). The outline is shortened, and any other text truncated. */
export function renderRunes(render: RenderOption, [option, template]: readonly [string, string], max: number): string {
  return truncateRunes(render(option, template, { limit: codeUnits(max) }), max)
}

/**
 * Calls `render`, which renders the template of `option`. If it fails, throws an IntegrationError that names the
 * option.
 */
export function namingOption<T>(option: string, render: () => T): T {
  try {
    return render()
  } catch (error) {
    throw new IntegrationError(`the template of ${option} failed: ${reportIfBug(error, 'delivery')}`)
  }
}
