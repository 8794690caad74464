// How the messages of a receiver are worded.

import type { Location } from '../../formats/go/time/location.ts'

/** `message_style` and `time_zone` of a receiver, or else of `global`. */
export interface MessageStyle {
  /** Whether the default texts are those of the outline, and not Alertmanager's. */
  readonly isReadable: boolean
  /** Undefined if none is configured. Times are then in UTC, and say so. */
  readonly zone: Location | undefined
  /** Whether the service has just refused the full message, so that this one is short and plain. */
  readonly isShort?: boolean
}
