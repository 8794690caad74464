// The pages that create and edit a schedule.

import { t } from '@lingui/core/macro'
import { Link, useParams, useSearch } from '@tanstack/react-router'
import { useSchedules } from '../../api/schedule-queries.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { draftFromContent, draftFromUrl } from '../silence-form/draft.ts'
import { ScheduleForm } from './schedule-form.tsx'

/** The URL can fill in the form, as it can for a silence. */
export function NewSchedulePage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const { settings } = useServices()
  const cron = params.cron?.[0]
  const zone = params.timeZone?.[0] ?? settings.timeZone.value
  const timeZone = zone === 'local' ? new Intl.DateTimeFormat().resolvedOptions().timeZone : zone
  return (
    <>
      <PageTitle>{t`New schedule`}</PageTitle>
      <ScheduleForm
        id=""
        silenceDraft={params.draft?.[0]}
        initialSilence={draftFromUrl(params, settings.creator.value)}
        initialRecurrence={{
          ...(cron && { cron }),
          start: params.start?.[0] ?? '',
          duration: params.duration?.[0] ?? '2h',
          timeZone,
        }}
      />
    </>
  )
}

export function EditSchedulePage() {
  const { scheduleId } = useParams({ from: '/silences/schedules/$scheduleId' })
  const { data, error } = useSchedules()
  const schedule = data?.find(({ id }) => id === scheduleId)
  return (
    <>
      <PageTitle>{t`Edit schedule`}</PageTitle>
      <FieldError text={error?.message} />
      {schedule && (
        <ScheduleForm
          key={scheduleId}
          id={scheduleId}
          initialSilence={draftFromContent(schedule)}
          initialRecurrence={schedule}
        />
      )}
      {data && !schedule && (
        <p>
          {t`This schedule no longer exists.`} <Link to="/silences/calendar">{t`Calendar`}</Link>
        </p>
      )}
    </>
  )
}
