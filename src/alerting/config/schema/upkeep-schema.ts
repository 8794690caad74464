// The schemas of `silence_defaults` and `silence_events` in the configuration file, which Alertmanager does not have.

import { minute } from '../../../model/time/instant.ts'
import { type Infer, member } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { matchers } from '../../../platform/schema/fields/label-fields.ts'
import { boolean } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { choice, duration, text } from '../../../platform/schema/fields/text-fields.ts'

const events = ['created', 'changed', 'expiring', 'expired'] as const

/** What has happened to a silence. `expiring` is the reminder before its end. */
export type SilenceEvent = (typeof events)[number]

export const silenceDefaults = object('silence_defaults', {
  expire_when_idle: member(
    duration,
    'Expires a silence when no alert has matched it for this long. Does not apply to silences created by a schedule.',
  ),
  renotify: member(boolean, 'Whether to notify again about alerts still firing when their silence ends.'),
})

export const silenceSubscription = object(
  'an entry of silence_events',
  {
    receiver: member(text, 'The receiver to notify.'),
    events: member(
      listOrEmpty(choice(events, { what: 'silence event' })),
      'The events to notify the receiver of. Defaults to all events.',
    ),
    matchers: member(matchers, 'Selects silences by the labels on their notices, such as `created_by`.'),
    remind_before: member(duration, 'The `expiring` event is sent this long before a silence ends.', {
      initial: 15 * minute,
    }),
  },
  {
    finish(value, report) {
      if (value.receiver === '') report('receiver', 'this entry of silence_events needs a receiver', 'Add receiver.')
      return value
    },
  },
)

/** An entry of `silence_events`. */
export type SilenceSubscription = Infer<typeof silenceSubscription>

/** The part of the configuration that concerns silences. */
export interface UpkeepConfig {
  readonly silenceDefaults: Infer<typeof silenceDefaults> | undefined
  readonly silenceEvents: readonly SilenceSubscription[]
}
