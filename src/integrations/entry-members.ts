// Schema members that most integrations share, with the same meaning in each integration.

import type { Duration } from '../model/time/instant.ts'
import { type Member, member, optional } from '../platform/schema/field.ts'
import { boolean, goDuration, integer } from '../platform/schema/fields/number-fields.ts'
import { type HttpClientConfig, httpClient } from '../platform/schema/http-client/http-client.ts'

/** The options that decoded entries of all vendors have in common. */
export interface EntryConfig {
  readonly sendResolved: boolean
  /** Undefined in integrations that do not use HTTP. */
  readonly httpConfig?: HttpClientConfig | undefined
  /** The timeout of one attempt. If it is 0 or undefined, an attempt may take until the group's next flush. */
  readonly timeout?: Duration | undefined
  /** A message has only this many alerts, the first ones. 0 or undefined means all. */
  readonly maxAlerts?: number
}

/** Creates the schema member `send_resolved`, which every integration has. `initial` is its default. */
export function sendResolvedMember(
  initial: boolean,
  documentation = 'Also send a notification when an alert has resolved.',
): Member<boolean> {
  return member(boolean, documentation, { initial, always: true })
}

/**
 * The schema member `http_config`. An entry without `http_config` inherits the whole `global.http_config`. An entry
 * with its own inherits none of it.
 */
export const httpConfigMember = member(optional(httpClient), 'HTTP client options. Defaults to `global.http_config`.')

export const timeoutMember = member(
  goDuration,
  'Timeout for each attempt. If 0, an attempt can run until the group’s next notification.',
  { always: true },
)

export const maxAlertsMember = member(
  integer({ minimum: 0 }),
  'Maximum number of alerts per notification. New alerts are kept first, then resolved ones. 0 means no limit.',
  { always: true },
)
