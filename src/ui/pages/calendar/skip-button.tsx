// Skips one occurrence of a schedule, or restores it.

import { t } from '@lingui/core/macro'
import type { WireOccurrence } from '../../../features/schedules/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useScheduleChange, useSchedules } from '../../api/schedule-queries.ts'
import { skipOccurrence } from '../../api/schedule-writes.ts'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { periodText } from '../../silences/period-text.ts'
import { isCancelled } from './calendar-days.ts'
import { WriteButton } from './write-button.tsx'

/** @param name what the messages call the schedule */
export function SkipButton({ occurrence, name }: { readonly occurrence: WireOccurrence; readonly name: string }) {
  const { clock, toasts, settings } = useServices()
  const write = useScheduleChange()
  const maySilence = useMaySilence()
  const period = periodText(occurrence, clock.now(), useObservable(settings.timeZone))
  const { scheduleID, state } = occurrence
  const { startsAt } = occurrence.planned ?? occurrence
  const isOff = isCancelled(occurrence)
  const { edited = [] } = useSchedules().data?.find(({ id }) => id === scheduleID) ?? {}
  const loss = edited.some((each) => each.startsAt === startsAt)
    ? ` · ${t`Restore will not bring back its extension or edits.`}`
    : ''
  const toggle = (): Promise<void> =>
    write((client) => skipOccurrence(client, { scheduleID, startsAt, isSkipped: !isOff })).then(
      () => toasts.done(isOff ? t`Restored ${period}: ${name}` : t`Skipped ${period}: ${name}` + loss),
      (error) => toasts.failed(`${name} · ${period}: ${failureText(error)}`),
    )
  return (
    <span>
      {isOff && <span className="quiet">{state === 'skipped' ? t`skipped` : t`expired`} </span>}
      {maySilence && (
        <WriteButton title={period} onWrite={toggle}>
          {isOff ? t`Restore` : t`Skip this one`}
        </WriteButton>
      )}
    </span>
  )
}
