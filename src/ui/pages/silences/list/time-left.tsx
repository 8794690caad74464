// Shows the remaining time of a silence as a thin bar and in words.

import { t } from '@lingui/core/macro'
import { type Duration, minute, second } from '../../../../model/time/instant.ts'
import {
  formatAge,
  formatDuration,
  formatExactTime,
  formatShortTime,
  formatWeekday,
} from '../../../components/time/format-time.ts'
import { useNow } from '../../../components/time/times.tsx'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import { type SilenceItem, stateAt } from '../model/silence-item.ts'
import classes from './time-left.module.css'

export function TimeLeft({ item }: { readonly item: SilenceItem }) {
  const zone = useObservable(useServices().settings.timeZone)
  // The page's clock ticks once a second, so a silence that was just saved would seem not to have begun.
  const now = Math.max(useNow(), Date.parse(item.silence.updatedAt))
  const { startsAt, endsAt } = item
  const state = stateAt(item, now)
  const share = state === 'active' ? (endsAt - now) / Math.max(1, endsAt - startsAt) : state === 'pending' ? 1 : 0
  return (
    <span className={classes.time} title={t`${formatExactTime(startsAt, zone)} to ${formatExactTime(endsAt, zone)}`}>
      <span className="figures">
        {state === 'active' && t`${formatRemaining(endsAt - now)} left`}
        {state === 'pending' && t`starts in ${formatRemaining(startsAt - now)}`}
        {state === 'expired' && t`expired ${formatAge(now - endsAt)} ago`}
      </span>
      {state === 'pending' && (
        <span className={classes.period}>
          {formatWeekday(startsAt, zone)}{' '}
          {t`${formatShortTime(startsAt, now, zone)}, for ${formatDuration(endsAt - startsAt)}`}
        </span>
      )}
      <span className={classes.track} aria-hidden="true">
        <span className={classes.bar} data-state={state} style={{ width: `${Math.round(share * 100)}%` }} />
      </span>
    </span>
  )
}

/** Formats a duration without seconds until the last minute. Otherwise the list would change every second. */
function formatRemaining(duration: Duration): string {
  const unit = duration < minute ? second : minute
  const rounded = unit === second ? Math.ceil(duration / unit) : Math.floor(duration / unit)
  return formatDuration(rounded * unit)
}
