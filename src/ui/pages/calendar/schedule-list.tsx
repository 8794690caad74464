// The schedules below the calendar, each with its next occurrences.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { WireSchedule } from '../../../features/schedules/schema.ts'
import { creatorText } from '../../../model/silence-names.ts'
import { isOutdated } from '../../api/client.ts'
import { failureText } from '../../api/failure-text.ts'
import { useScheduleChange, useSchedules } from '../../api/schedule-queries.ts'
import { deleteSchedule, restoreSchedule } from '../../api/schedule-writes.ts'
import { buttonClass } from '../../components/button/button.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { FieldError } from '../../components/field/field-error.tsx'
import { IfCurrent } from '../../components/frame/if-current.tsx'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { lineText } from '../../silences/line-matchers.ts'
import { periodText } from '../../silences/period-text.ts'
import { ScheduleRule } from '../../silences/schedule-link.tsx'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import { isCancelled } from './calendar-days.ts'
import classes from './schedule-list.module.css'
import { leftAloneText, scheduleName } from './schedule-texts.ts'
import { SkipButton } from './skip-button.tsx'
import { WriteButton } from './write-button.tsx'

export function ScheduleList() {
  const { data } = useSchedules()
  return (
    <TitledCard title={t`Schedules`}>
      {data?.length === 0 && (
        <IfCurrent query="schedules" className={`${cardRow} quiet`}>
          <p
            className={`${cardRow} quiet`}
          >{t`There are no schedules. A schedule repeats a silence, such as for a weekly maintenance window.`}</p>
        </IfCurrent>
      )}
      {data?.map((schedule) => (
        <ScheduleLine key={schedule.id} schedule={schedule} />
      ))}
    </TitledCard>
  )
}

function ScheduleLine({ schedule }: { readonly schedule: WireSchedule }) {
  const { id, name, comment, matchers, problem } = schedule
  const maySilence = useMaySilence()
  return (
    <article className={`${cardRow} ${classes.schedule}`}>
      <div>
        <strong>{comment}</strong>{' '}
        <span className="quiet">{[name, creatorText(schedule)].filter(Boolean).join(' · ')}</span>
        <div>{lineText(matchers.map(fromWireMatcher))}</div>
        <FieldError text={problem && t`Cannot create silences: ${problem}`} />
      </div>
      <div>
        <ScheduleRule schedule={schedule} />
        <NextOccurrences schedule={schedule} />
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

function NextOccurrences({ schedule }: { readonly schedule: WireSchedule }) {
  const { next } = schedule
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
            <li key={(occurrence.planned ?? occurrence).startsAt}>
              {periodText(occurrence, clock.now(), zone)}{' '}
              <SkipButton occurrence={occurrence} name={scheduleName(schedule)} />
            </li>
          ))}
        </ol>
      )}
    </details>
  )
}

function DeleteButton({ schedule }: { readonly schedule: WireSchedule }) {
  const services = useServices()
  const { toasts } = services
  const write = useScheduleChange()
  const name = scheduleName(schedule)
  const undo = (deleted: WireSchedule): void =>
    void write((client) => restoreSchedule(client, deleted)).then(
      () => toasts.done(t`Schedule restored: ${name}`),
      (error) => {
        const retry = isOutdated(error) ? undefined : { label: t`Try again`, run: () => undo(deleted) }
        toasts.failed(t`Schedule not restored: ${name}. ${reasonText(error)}`, retry)
      },
    )
  const remove = (): Promise<void> =>
    write((client) => deleteSchedule(client, schedule)).then(
      (deleted) => {
        const text = deleted.leftAlone
          ? t`Schedule deleted: ${name}`
          : t`Schedule deleted, and its silences expired: ${name}`
        toasts.done(text + leftAloneText(deleted, services), { label: t`Undo`, run: () => undo(deleted) })
      },
      // After other errors, such as a lost response, the schedule may be gone all the same.
      (error) =>
        toasts.failed(
          isOutdated(error) ? t`Schedule not deleted: ${name}. ${reasonText(error)}` : `${name}: ${failureText(error)}`,
        ),
    )
  return <WriteButton onWrite={remove}>{t`Delete`}</WriteButton>
}

function reasonText(error: unknown): string {
  return isOutdated(error) ? t`Someone has changed it meanwhile.` : failureText(error)
}
