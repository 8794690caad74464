// Shows the remaining time of a silence in words.

import { t } from '@lingui/core/macro'
import { type Duration, minute, second } from '../../../../model/time/instant.ts'
import { formatAge, formatDayAndTime, formatDuration, formatExactTime } from '../../../components/time/format-time.ts'
import { useNow } from '../../../components/time/times.tsx'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import { type SilenceItem, stateAt } from '../model/silence-item.ts'

export function TimeLeft({ item }: { readonly item: SilenceItem }) {
  const zone = useObservable(useServices().settings.timeZone)
  // The page's clock ticks once a second, so a silence that was just saved would seem not to have begun.
  const now = Math.max(useNow(), Date.parse(item.silence.updatedAt))
  const { startsAt, endsAt } = item
  const state = stateAt(item, now)
  const start = formatDayAndTime(startsAt, now, zone)
  return (
    <span className="figures" title={t`${formatExactTime(startsAt, zone)} to ${formatExactTime(endsAt, zone)}`}>
      {state === 'active' && t`${formatRemaining(endsAt - now)} left`}
      {state === 'pending' && t`${start}, for ${formatDuration(endsAt - startsAt)}`}
      {state === 'expired' && t`expired ${formatAge(now - endsAt)} ago`}
    </span>
  )
}

/** Formats a duration without seconds until the last minute. Otherwise the list would change every second. */
function formatRemaining(duration: Duration): string {
  const unit = duration < minute ? second : minute
  const rounded = unit === second ? Math.ceil(duration / unit) : Math.floor(duration / unit)
  return formatDuration(rounded * unit)
}
