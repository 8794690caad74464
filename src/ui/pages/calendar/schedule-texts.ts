// Names schedules and their occurrences in messages.

import { t } from '@lingui/core/macro'
import type { WirePeriod, WireSchedule } from '../../../features/schedules/schema.ts'
import type { Services } from '../../services.tsx'
import { lineText } from '../../silences/line-matchers.ts'
import { periodText } from '../../silences/period-text.ts'
import { fromWireMatcher } from '../../silences/wire-silence.ts'

type TimeServices = Pick<Services, 'clock' | 'settings'>

const maxNameLength = 60

/** Returns the beginning of the comment, or the matchers if there is no comment. */
export function scheduleName({ comment, matchers }: Pick<WireSchedule, 'comment' | 'matchers'>): string {
  const characters = [...(comment.trim() || lineText(matchers.map(fromWireMatcher)))]
  return characters.slice(0, maxNameLength).join('') + (characters.length > maxNameLength ? '…' : '')
}

/** Lists the times of occurrences in the user's time zone. */
export function periodsText(periods: readonly WirePeriod[], { clock, settings }: TimeServices): string {
  return periods.map((period) => periodText(period, clock.now(), settings.timeZone.value)).join(', ')
}

/** Returns what to append to the message about a change that has left silences alone. Empty if it has left none. */
export function leftAloneText({ leftAlone }: WireSchedule, services: TimeServices): string {
  if (leftAlone === undefined) return ''
  const periods = periodsText(leftAlone, services)
  return ` · ${t`Left unchanged, because your role does not cover the matchers: ${periods}`}`
}
