// Shows the next ten occurrences of the rule in the form, or what is wrong with it.

import { t } from '@lingui/core/macro'
import type { WirePeriod, WireRecurrence } from '../../../features/schedules/schema.ts'
import { usePreview } from '../../api/schedule-queries.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { periodText } from '../../silences/period-text.ts'
import { periodsText } from '../calendar/schedule-texts.ts'
import classes from './schedule-form.module.css'

interface OccurrencePreviewProps {
  /** Undefined while the rule is incomplete. */
  readonly recurrence: WireRecurrence | undefined
  /** The skipped occurrences of the saved schedule. */
  readonly skipped: readonly WirePeriod[]
}

export function OccurrencePreview({ recurrence, skipped }: OccurrencePreviewProps) {
  const periods = periodsText(skipped, useServices())
  return (
    <TitledCard title={t`Next occurrences`}>
      <div className={`${cardRow} ${classes.occurrences}`}>
        {recurrence === undefined ? (
          <FieldError text={t`Choose a day and a time.`} />
        ) : (
          <Periods recurrence={recurrence} skipped={skipped} />
        )}
      </div>
      {skipped.length > 0 && (
        <div className={`${cardRow} ${classes.occurrences}`}>
          <p className="figures">{t`Skipped: ${periods}`}</p>
          <p className="quiet">{t`If you move the start, a day with a single occurrence stays skipped.`}</p>
        </div>
      )}
    </TitledCard>
  )
}

function Periods({ recurrence, skipped }: OccurrencePreviewProps & { readonly recurrence: WireRecurrence }) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const { data = [], error } = usePreview(recurrence)
  if (error !== null) return <FieldError text={error.message} />
  return (
    <>
      {zone === 'local' && <p className="quiet">{t`In your local time`}</p>}
      <ol className="figures">
        {data.map((period) => (
          <li key={period.startsAt}>
            {periodText(period, clock.now(), zone)}
            {skipped.some(({ startsAt }) => startsAt === period.startsAt) && (
              <span className="quiet"> {t`skipped`}</span>
            )}
          </li>
        ))}
      </ol>
    </>
  )
}
