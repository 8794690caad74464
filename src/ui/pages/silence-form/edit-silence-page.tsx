// The page that edits a silence, or recreates an expired one. It keeps the user's input even when someone else changes
// the silence.

import { t } from '@lingui/core/macro'
import { Link, useParams } from '@tanstack/react-router'
import { useState } from 'react'
import type { WireSilence } from '../../../api/v2/schema.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { isNotFound, useLatestSilence } from '../../api/queries.ts'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { useServices } from '../../services.tsx'
import { ScheduleLink } from '../../silences/schedule-link.tsx'
import { SilenceNotFound } from '../../silences/silence-not-found.tsx'
import { scheduleIdOf } from '../../silences/wire-silence.ts'
import { draftFromSilence } from './draft.ts'
import { EditConflict } from './edit-conflict.tsx'
import { SilenceForm } from './silence-form.tsx'
import { useDraft } from './use-draft.ts'
import { usePlannedLength } from './use-planned-length.ts'

export function EditSilencePage() {
  const { silenceId = '' } = useParams({ strict: false })
  const { data, error } = useLatestSilence(silenceId)
  if (data !== undefined) return <LoadedSilence key={silenceId} silence={data} />
  if (isNotFound(error)) return <SilenceNotFound />
  return (
    <>
      <PageTitle>{t`Edit silence`}</PageTitle>
      {error !== null && (
        <p>
          {t`The silence could not be loaded.`} {error.message} <Link to="/silences">{t`All silences`}</Link>
        </p>
      )}
    </>
  )
}

function LoadedSilence({ silence }: { readonly silence: WireSilence }) {
  // The form must stay on the screen if the silence expires while it is being edited.
  const [initial] = useState(silence)
  const { isLoading, length } = usePlannedLength(initial)
  return isLoading ? (
    <PageTitle>{t`Recreate silence`}</PageTitle>
  ) : (
    <EditSilence initial={initial} plannedLength={length} />
  )
}

function EditSilence({
  initial,
  plannedLength,
}: {
  readonly initial: WireSilence
  readonly plannedLength: Duration | undefined
}) {
  const { clock, settings } = useServices()
  const toDraft = (silence: WireSilence) =>
    draftFromSilence(silence, { now: clock.now(), zone: settings.timeZone.value }, plannedLength)
  /** The last version of the silence that the user has seen. */
  const [known, setKnown] = useState(initial)
  // Whoever recreates a silence is its creator.
  const [initialDraft] = useState(() => ({
    ...toDraft(initial),
    ...(initial.status.state === 'expired' && { creator: settings.creator.value }),
  }))
  const draftState = useDraft(initialDraft, [`silence ${initial.id} ${initial.updatedAt}`], known.id)
  const { data: latest = known, error, refetch } = useLatestSilence(known.id)
  const isRecreated = known.status.state === 'expired'
  const scheduleId = scheduleIdOf(known)
  const isDeleted = isNotFound(error)
  const replaced = latest.status.state === 'expired' || isDeleted ? undefined : latest

  /** Fetches the silence again, so the form never overwrites a change that the user has not seen. */
  const beforeSave = async () => {
    if (isRecreated) return { replaced: undefined }
    const { data: current = latest, error: currentError } = await refetch()
    if (isNotFound(currentError)) {
      return isDeleted
        ? { replaced: undefined }
        : { stop: t`The silence was just deleted. Submit again to create a new one.` }
    }
    if (currentError !== null) throw currentError
    if (current.updatedAt !== latest.updatedAt) {
      return { stop: t`The silence was just changed by someone else. Check the message above, then submit again.` }
    }
    return { replaced: current.status.state === 'expired' ? undefined : current }
  }

  return (
    <>
      <PageTitle>{isRecreated ? t`Recreate silence` : t`Edit silence`}</PageTitle>
      <SilenceForm draftState={draftState} replaced={replaced} beforeSave={beforeSave}>
        {scheduleId !== undefined && (
          <p>
            {t`This form changes only this occurrence. The silence repeats on a schedule:`}{' '}
            <ScheduleLink id={scheduleId} />
          </p>
        )}
        {!isRecreated && (latest.updatedAt !== known.updatedAt || isDeleted) && (
          <EditConflict
            latest={latest}
            isDeleted={isDeleted}
            onLoad={(silence) => {
              setKnown(silence)
              draftState.change(toDraft(silence))
            }}
            onEditInstead={setKnown}
          />
        )}
      </SilenceForm>
    </>
  )
}
