// The durations by which the user can extend a silence with one click. The functions are pure.

import { t } from '@lingui/core/macro'
import { parseDuration } from '../../../../model/time/duration.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { nextMorningAt9 } from '../../../components/time/local-date-time.ts'
import type { TimeZone } from '../../../settings/settings.ts'

export const extensions = ['1h', '4h', '1d', '1w', 'morning'] as const
export type Extension = (typeof extensions)[number]

/** The text of each extension. It must make sense after the word 'Extend'. */
export const extensionText: Readonly<Record<Extension, string>> = {
  '1h': t`by 1 h`,
  '4h': t`by 4 h`,
  '1d': t`by 1 day`,
  '1w': t`by 1 week`,
  morning: t`until 9:00`,
}

/** Returns the new end of a silence, or undefined when the silence already ends later. */
export function extendedEnd(
  extension: Extension,
  { endsAt, now, zone }: { readonly endsAt: Instant; readonly now: Instant; readonly zone: TimeZone },
): Instant | undefined {
  if (extension !== 'morning') return endsAt + parseDuration(extension)
  const morning = nextMorningAt9(now, zone)
  return morning > endsAt ? morning : undefined
}
