// The keys `message_style` and `time_zone`, which `global` and each receiver have.

import type { MessageStyle } from '../../../model/message/message-style.ts'
import { member } from '../../../platform/schema/field.ts'
import type { Decoded } from '../../../platform/schema/fields/object.ts'
import { choice } from '../../../platform/schema/fields/text-fields.ts'
import { location } from './time-interval-schema.ts'

export const messageStyleMembers = {
  message_style: member(
    choice(['alertmanager', 'readable'] as const, { what: 'style of messages' }),
    'The default texts of messages: `alertmanager` has the texts of Alertmanager, and `readable` says what has changed. The value of a receiver overrides that of `global`. Defaults to `alertmanager`.',
    { isExtension: true },
  ),
  time_zone: member(
    location,
    'The time zone of the times in readable messages, such as `Europe/Berlin`. The value of a receiver overrides that of `global`. Defaults to UTC.',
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
