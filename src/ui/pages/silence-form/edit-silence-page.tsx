// The page that edits a silence, or recreates an expired one. It keeps the user's input even when someone else changes
// the silence.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { WirePostableSilence, WireSilence } from '../../../api/v2/schema.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { fetchLatestSilence, isNotFound, silencePath } from '../../api/queries.ts'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { useServices } from '../../services.tsx'
import { ScheduleLink } from '../../silences/schedule-link.tsx'
import { SilenceNotFound } from '../../silences/silence-not-found.tsx'
import { hasSameMatchers, scheduleIdOf, wasEndedEarly } from '../../silences/wire-silence.ts'
import { draftFromSilence, type PlannedPeriod, type SilenceDraft } from './draft.ts'
import { mergeDraft } from './merge-draft.ts'
import { SilenceForm } from './silence-form.tsx'
import { useDraft } from './use-draft.ts'
import { usePlannedPeriod } from './use-planned-period.ts'
import { useStoredEdits, useVisitName } from './use-stored-edits.ts'

const retryInterval: Duration = 3 * second

export function EditSilencePage() {
  const { silenceId = '' } = useParams({ strict: false })
  const { client } = useServices()
  const { data, error } = useQuery<WireSilence>({
    queryKey: ['silence', silenceId],
    queryFn: ({ signal }) => client.request<WireSilence>(silencePath(silenceId), { signal }),
    // The live updates do not repeat this request if it fails.
    refetchInterval: ({ state }) => state.data === undefined && retryInterval,
    refetchOnMount: 'always',
    gcTime: 0,
  })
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
  const [opened] = useState(silence)
  const { isLoading, planned } = usePlannedPeriod(opened)
  return isLoading ? <PageTitle>{t`Recreate silence`}</PageTitle> : <EditSilence opened={opened} planned={planned} />
}

interface EditSilenceProps {
  readonly opened: WireSilence
  readonly planned: PlannedPeriod | undefined
}

/** The version on which a draft is based. It is stored with the draft, so that a reload can tell who changed what. */
interface Origin {
  readonly base: WireSilence
  /** Whether the server no longer has the silence. */
  readonly isDeleted: boolean
  /** What someone else has changed. The next save may overwrite that, so a reload must not remove the text. */
  readonly note: string
}

function EditSilence({ opened, planned }: EditSilenceProps) {
  const { client, clock, settings } = useServices()
  const name = `silence ${opened.id} ${useVisitName()}`
  const origin = useStoredEdits<Origin>([`origin of ${name}`])
  const { base = opened, isDeleted = false, note: notice } = origin.edits
  const isRecreated = base.status.state === 'expired' || isDeleted
  // Whoever recreates a silence is its creator.
  const creatorOf = ({ status, createdBy }: WireSilence): string =>
    status.state === 'expired' ? settings.creator.value : createdBy
  // biome-ignore lint/correctness/useExhaustiveDependencies: the times must not move while the form is open
  const initial = useMemo(
    () => ({
      ...draftFromSilence(base, { now: clock.now(), zone: settings.timeZone.value }, planned),
      creator: creatorOf(base),
    }),
    [base],
  )
  const stored = useDraft(initial, [name], base.id)
  // The user may go on typing while a request is under way.
  const current = useRef({ stored, base })
  useEffect(() => {
    current.current = { stored, base }
  })
  const change = (changed: Partial<SilenceDraft>): void => {
    origin.change({ base: current.current.base })
    current.current.stored.change(changed)
  }
  const discard = (): void => {
    origin.discard()
    stored.discard()
  }

  const catchUp = async (): Promise<string | undefined> => {
    const latest = await fetchLatestSilence(client, base.id).catch((error: Error) =>
      isNotFound(error) ? undefined : Promise.reject(error),
    )
    if (latest === undefined) {
      const note = t`This silence was deleted. Saving creates a new silence.`
      origin.change({ base, isDeleted: true, note })
      return note
    }
    const { stored, base: known } = current.current
    const hasRunOut = latest.status.state === 'expired' && known.status.state !== 'expired'
    if (latest.id === known.id && latest.updatedAt <= known.updatedAt && !hasRunOut) return undefined
    const { draft, note } = mergeDraft(stored.draft, {
      base: known,
      latest,
      now: clock.now(),
      zone: settings.timeZone.value,
    })
    origin.change({ base: latest, isDeleted: false, note })
    stored.change(stored.isCreatorTyped ? draft : { ...draft, creator: creatorOf(latest) })
    return note
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a restored draft can be outdated from the beginning
  useEffect(() => {
    // If this fails, the server refuses the outdated draft, and the form catches up then.
    if (origin.edits.base !== undefined) catchUp().catch(() => undefined)
  }, [])

  const scheduleId = scheduleIdOf(base)
  const baseOf = (silence: WirePostableSilence): WireSilence | undefined => {
    if (!isRecreated) return base
    if (isDeleted || !hasSameMatchers(base, silence)) return undefined
    // Recreating a cancelled occurrence gives it back to its schedule, unless its time has passed.
    const isDue = planned === undefined ? opened.status.state !== 'expired' : planned.end > clock.now()
    return scheduleId === undefined || !wasEndedEarly(base) || isDue ? base : undefined
  }
  return (
    <>
      <PageTitle>{isRecreated ? t`Recreate silence` : t`Edit silence`}</PageTitle>
      <SilenceForm
        draftState={{ ...stored, change, discard }}
        replaced={isRecreated ? undefined : base}
        editing={{ opened: { id: opened.id, isExpired: opened.status.state === 'expired' }, baseOf, catchUp, notice }}
      >
        {scheduleId !== undefined && (
          <p>
            {t`This form changes only this occurrence. The silence repeats on a schedule:`}{' '}
            <ScheduleLink id={scheduleId} />
          </p>
        )}
      </SilenceForm>
    </>
  )
}
