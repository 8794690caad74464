// The keys `message_style` and `time_zone`, which `global` and each receiver have.

import type { MessageStyle } from '../../../model/message/message-style.ts'
import { member } from '../../../platform/schema/field.ts'
import type { Decoded } from '../../../platform/schema/fields/object.ts'
import { choice } from '../../../platform/schema/fields/text-fields.ts'
import { location } from './time-interval-schema.ts'

export const messageStyleMembers = {
  message_style: member(
    choice(['alertmanager', 'readable'] as const, { what: 'style of messages' }),
    "The default message wording: `alertmanager` uses Alertmanager's, and `readable` describes what has changed. A receiver's setting overrides the `global` one. Defaults to `alertmanager`.",
    { isExtension: true },
  ),
  time_zone: member(
    location,
    "The time zone used in readable messages, such as `Europe/Berlin`. A receiver's setting overrides the `global` one. Defaults to UTC.",
    { isExtension: true },
  ),
} as const

export type DecodedMessageStyle = Decoded<typeof messageStyleMembers>

/** Returns undefined if neither key is set anywhere. */
export function messageStyleOf(own: DecodedMessageStyle, globals: DecodedMessageStyle): MessageStyle | undefined {
  const isReadable = (own.messageStyle || globals.messageStyle) === 'readable'
  const zone = own.timeZone ?? globals.timeZone
  return isReadable || zone ? { isReadable, zone } : undefined
}
