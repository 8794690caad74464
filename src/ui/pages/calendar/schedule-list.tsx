// The schedules below the calendar, each with its next occurrences.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { WireSchedule } from '../../../features/schedules/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useScheduleChanges, useSchedules } from '../../api/schedule-queries.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { lineText } from '../../silences/line-matchers.ts'
import { periodText } from '../../silences/period-text.ts'
import { ScheduleRule } from '../../silences/schedule-link.tsx'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import { isCancelled } from './calendar-days.ts'
import classes from './schedule-list.module.css'
import { SkipButton } from './skip-button.tsx'

export function ScheduleList() {
  const { data } = useSchedules()
  return (
    <TitledCard title={t`Schedules`}>
      {data?.length === 0 && (
        <p
          className={`${cardRow} quiet`}
        >{t`There are no schedules. A schedule repeats a silence, such as for a weekly maintenance window.`}</p>
      )}
      {data?.map((schedule) => (
        <ScheduleLine key={schedule.id} schedule={schedule} />
      ))}
    </TitledCard>
  )
}

function ScheduleLine({ schedule }: { readonly schedule: WireSchedule }) {
  const { id, comment, createdBy, matchers, problem } = schedule
  const maySilence = useMaySilence()
  return (
    <article className={`${cardRow} ${classes.schedule}`}>
      <div>
        <strong>{comment}</strong> <span className="quiet">{createdBy}</span>
        <div>{lineText(matchers.map(fromWireMatcher))}</div>
        <FieldError text={problem && t`Cannot create silences: ${problem}`} />
      </div>
      <div>
        <ScheduleRule schedule={schedule} />
        <NextOccurrences next={schedule.next} />
      </div>
      <div className={classes.actions}>
        <Link className={buttonClass('text')} to="/history" search={{ search: [id] }}>{t`History`}</Link>
        {maySilence && (
          <>
            <Link
              className={buttonClass('text')}
              to="/silences/schedules/$scheduleId"
              params={{ scheduleId: id }}
            >{t`Edit`}</Link>
            <DeleteButton schedule={schedule} />
          </>
        )}
      </div>
    </article>
  )
}

function NextOccurrences({ next }: Pick<WireSchedule, 'next'>) {
  const { clock, settings } = useServices()
  const zone = useObservable(settings.timeZone)
  const [isOpen, setOpen] = useState(false)
  if (next.length === 0) return <div className="quiet">{t`No more occurrences`}</div>
  const first = next.find((occurrence) => !isCancelled(occurrence))
  const period = first === undefined ? t`skipped` : periodText(first, clock.now(), zone)
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t`Next: ${period}`}</summary>
      {isOpen && (
        <ol className="figures">
          {next.map((occurrence) => (
            <li key={occurrence.startsAt}>
              {periodText(occurrence, clock.now(), zone)} <SkipButton occurrence={occurrence} />
            </li>
          ))}
        </ol>
      )}
    </details>
  )
}

function DeleteButton({ schedule: { id, ...fields } }: { readonly schedule: WireSchedule }) {
  const { toasts } = useServices()
  const { remove, save } = useScheduleChanges()
  const fail = (error: unknown): void => toasts.failed(failureText(error))
  const undo = (): void => {
    // The skips belong to the deleted schedule, so they become exceptions of the new one.
    const exceptions = [...(fields.exceptions ?? []), ...fields.next.filter(isCancelled).map((each) => each.startsAt)]
    void save({ ...fields, exceptions }).then(() => toasts.done(t`Undone`), fail)
  }
  const done = (): void => toasts.done(t`Schedule deleted, and its silences expired`, { label: t`Undo`, run: undo })
  return <Button variant="text" onClick={() => void remove(id).then(done, fail)}>{t`Delete`}</Button>
}
