// Skips one occurrence of a schedule, or restores it.

import { t } from '@lingui/core/macro'
import type { WireOccurrence } from '../../../features/schedules/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useScheduleChanges } from '../../api/schedule-queries.ts'
import { Button } from '../../components/button/button.tsx'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { periodText } from '../../silences/period-text.ts'
import { isCancelled } from './calendar-days.ts'

export function SkipButton({ occurrence }: { readonly occurrence: WireOccurrence }) {
  const { clock, toasts, settings } = useServices()
  const { skip } = useScheduleChanges()
  const maySilence = useMaySilence()
  const period = periodText(occurrence, clock.now(), useObservable(settings.timeZone))
  const { scheduleID, startsAt, state } = occurrence
  const isOff = isCancelled(occurrence)
  const toggle = (): void =>
    void skip({ scheduleID, startsAt, isSkipped: !isOff }).then(
      () => toasts.done(isOff ? t`Restored ${period}` : t`Skipped ${period}`),
      (error) => toasts.failed(failureText(error)),
    )
  return (
    <span>
      {isOff && <span className="quiet">{state === 'skipped' ? t`skipped` : t`expired`} </span>}
      {maySilence && (
        <Button variant="text" title={period} onClick={toggle}>
          {isOff ? t`Restore` : t`Skip this one`}
        </Button>
      )}
    </span>
  )
}
