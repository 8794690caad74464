// Chooses the time that the Routes page is about. The default is now.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import { hour } from '../../../model/time/instant.ts'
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
  // The field stays while the user retypes a part of the date.
  const [isIncomplete, setIncomplete] = useState(false)
  const change = (next: string | undefined, isTyped: boolean): void => {
    setIncomplete((was) => isTyped && (was || next === undefined))
    onChange(next)
  }
  if (at === undefined && !isIncomplete) {
    return (
      <Button
        variant="text"
        onClick={() => onChange(new Date((Math.floor(clock.now() / hour) + 1) * hour).toISOString())}
      >{t`Evaluate at another time`}</Button>
    )
  }
  return (
    <span data-toolbar>
      <DateTimeField
        key={zone}
        label={t`Evaluation time`}
        at={at}
        zone={zone}
        onChange={(next) => change(next, true)}
      />
      <span className="quiet">{zone === 'UTC' ? zone : t`local`}</span>
      <Button variant="text" onClick={() => change(undefined, false)}>{t`Now`}</Button>
    </span>
  )
}
