// Shows the next ten occurrences of the rule in the form, or what is wrong with it.

import { t } from '@lingui/core/macro'
import type { WireRecurrence } from '../../../features/schedules/schema.ts'
import { usePreview } from '../../api/schedule-queries.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { periodText } from '../../silences/period-text.ts'
import classes from './schedule-form.module.css'

/** @param recurrence undefined while the rule is incomplete */
export function OccurrencePreview({ recurrence }: { readonly recurrence: WireRecurrence | undefined }) {
  return (
    <TitledCard title={t`Next occurrences`}>
      <div className={`${cardRow} ${classes.occurrences}`}>
        {recurrence === undefined ? (
          <FieldError text={t`Choose a day and a time.`} />
        ) : (
          <Periods recurrence={recurrence} />
        )}
      </div>
    </TitledCard>
  )
}

function Periods({ recurrence }: { readonly recurrence: WireRecurrence }) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const { data = [], error } = usePreview(recurrence)
  if (error !== null) return <FieldError text={error.message} />
  return (
    <>
      {zone === 'local' && <p className="quiet">{t`In your local time`}</p>}
      <ol className="figures">
        {data.map((period) => (
          <li key={period.startsAt}>{periodText(period, clock.now(), zone)}</li>
        ))}
      </ol>
    </>
  )
}
