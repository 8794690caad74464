// Shows the next ten occurrences of the rule in the form, or what is wrong with it.

import { t } from '@lingui/core/macro'
import type { WireRecurrence } from '../../../features/schedules/schema.ts'
import { usePreview } from '../../api/schedule-queries.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { periodText } from '../../silences/period-text.ts'
import classes from './schedule-form.module.css'

/** @param recurrence undefined while the rule is incomplete */
export function OccurrencePreview({ recurrence }: { readonly recurrence: WireRecurrence | undefined }) {
  return (
    <section className={classes.occurrences} aria-label={t`Next occurrences`}>
      <h2>{t`Next occurrences`}</h2>
      {recurrence === undefined ? (
        <FieldError text={t`Choose a day and a time.`} />
      ) : (
        <Periods recurrence={recurrence} />
      )}
    </section>
  )
}

function Periods({ recurrence }: { readonly recurrence: WireRecurrence }) {
  const zone = useObservable(useServices().settings.timeZone)
  const { data = [], error } = usePreview(recurrence)
  if (error !== null) return <FieldError text={error.message} />
  return (
    <>
      {zone === 'local' && <p className="quiet">{t`In your local time`}</p>}
      <ol className="figures">
        {data.map((period) => (
          <li key={period.startsAt}>{periodText(period, zone)}</li>
        ))}
      </ol>
    </>
  )
}
