// Chooses the time at which the Routes page evaluates the time intervals. The default is now.

import { t } from '@lingui/core/macro'
import { Button } from '../../components/button/button.tsx'
import { DateTimeField } from '../../components/time/date-time-field.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'

interface EvaluationTimeProps {
  /** The chosen time in RFC 3339 format. Undefined means now. */
  readonly at: string | undefined
  readonly onChange: (at: string | undefined) => void
}

export function EvaluationTime({ at, onChange }: EvaluationTimeProps) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  if (at === undefined) {
    return (
      <Button
        variant="text"
        onClick={() => onChange(new Date(clock.now()).toISOString())}
      >{t`Evaluate at another time`}</Button>
    )
  }
  return (
    <span data-toolbar>
      <DateTimeField key={zone} label={t`Evaluation time`} at={at} zone={zone} onChange={onChange} />
      <span className="quiet">{zone === 'UTC' ? zone : t`local`}</span>
      <Button variant="text" onClick={() => onChange(undefined)}>{t`Now`}</Button>
    </span>
  )
}
