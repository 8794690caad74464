// Describes how far a clock is from that of this server.

import { t } from '@lingui/core/macro'

/** @param seconds how far the clock is ahead; negative if it is behind */
export function clockOffsetText(seconds: number): string {
  const count = Math.abs(Math.round(seconds))
  return seconds > 0 ? t`${count} seconds ahead` : t`${count} seconds behind`
}
