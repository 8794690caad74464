// The pages that create and edit a schedule.

import { t } from '@lingui/core/macro'
import { Link, useParams, useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import type { WireSchedule } from '../../../features/schedules/schema.ts'
import { useSchedules } from '../../api/schedule-queries.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { draftFromContent, draftFromUrl } from '../silence-form/draft.ts'
import { useStoredEdits, useVisitName } from '../silence-form/use-stored-edits.ts'
import { ScheduleForm } from './schedule-form.tsx'

/** The URL can fill in the form, as it can for a silence. */
export function NewSchedulePage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const { settings } = useServices()
  const initialSilence = useMemo(() => {
    const annotations = (params.annotation ?? []).map((pair, row) => {
      const [name = '', ...rest] = pair.split('=')
      return { row, name, text: rest.join('=') }
    })
    return { ...draftFromUrl(params, settings.creator.value), annotations }
  }, [params, settings])
  const cron = params.cron?.[0]
  const zone = params.timeZone?.[0] ?? settings.timeZone.value
  const timeZone = zone === 'local' ? new Intl.DateTimeFormat().resolvedOptions().timeZone : zone
  return (
    <>
      <PageTitle>{t`New schedule`}</PageTitle>
      <ScheduleForm
        silenceDraft={params.draft?.[0]}
        initialSilence={initialSilence}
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
  return (
    <>
      <PageTitle>{t`Edit schedule`}</PageTitle>
      <EditSchedule key={scheduleId} id={scheduleId} />
    </>
  )
}

/** Shows the latest version until the user changes something. From then on, the form outlasts even a deletion. */
function EditSchedule({ id }: { readonly id: string }) {
  const { data, error } = useSchedules()
  const { edits, change, discard } = useStoredEdits<{ base: WireSchedule }>([
    `version of schedule ${id} ${useVisitName()}`,
  ])
  const latest = data?.find((each) => each.id === id)
  const base = edits.base ?? latest
  const initialSilence = useMemo(() => base && draftFromContent(base), [base])
  return (
    <>
      <FieldError text={error?.message} />
      {data && !latest && (
        <p>
          {t`This schedule no longer exists.`} <Link to="/silences/calendar">{t`Calendar`}</Link>
        </p>
      )}
      {base && initialSilence && (
        <ScheduleForm
          edited={{ base, latest, setBase: (base) => change({ base }), discard }}
          initialSilence={initialSilence}
          initialRecurrence={base}
        />
      )}
    </>
  )
}
