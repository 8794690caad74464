// The form of a silence, with a preview of the alerts that the silence would suppress. The submit button also describes
// the effect.

import { t } from '@lingui/core/macro'
import { useRouter } from '@tanstack/react-router'
import { type ReactNode, useEffect } from 'react'
import type { WirePostableSilence, WireSilence } from '../../../api/v2/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { ApiError, isOutdated } from '../../api/client.ts'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import type { TimeZone } from '../../settings/settings.ts'
import { chipSetsOf, postableFromDraft, type SilenceDraft, validateDraft } from './draft.ts'
import { DraftForm } from './draft-form.tsx'
import { durationText } from './duration-choice.ts'
import { TimeFields } from './fields/time-fields.tsx'
import { buttonText, savedText } from './preview.ts'
import type { DraftState } from './use-draft.ts'
import { useRecount } from './use-recount.ts'
import { useSaveSilence } from './use-save-silence.ts'

/** How the form saves a silence that exists or has existed. */
interface Editing {
  /** The silence for which the user has opened the form. */
  readonly opened: { readonly id: string; readonly isExpired: boolean }
  /** Returns the version whose place the saved silence takes, if any. */
  readonly baseOf: (silence: WirePostableSilence) => WireSilence | undefined
  /** Brings the draft up to date after the server has refused it. Resolves with a text that says what has changed. */
  readonly catchUp: () => Promise<string | undefined>
  readonly notice: string | undefined
}

interface SilenceFormProps {
  readonly draftState: DraftState
  /** The silence that the user is editing. Undefined for a new silence. */
  readonly replaced: WireSilence | undefined
  /** Absent on the page for new silences. */
  readonly editing?: Editing
  /** Content above the fields. */
  readonly children?: ReactNode
}

export function SilenceForm({ draftState, replaced, editing, children }: SilenceFormProps) {
  const { live, clock, settings } = useServices()
  useEffect(() => live.pause(), [live])
  const zone = useObservable(settings.timeZone)
  const save = useSaveSilence(editing?.opened)
  const router = useRouter()
  const { validated, preview, change } = draftState
  const recount = useRecount(preview)

  // Dates would not fit into the button on a phone. They stand below the time fields.
  const length = validated.length === undefined ? '' : t`for ${formatDuration(validated.length)}`

  const onSave = async (draft: SilenceDraft): Promise<string | undefined> => {
    const warning = await recount()
    if (warning !== undefined) return warning
    const now = clock.now()
    const times = validateDraft(draft, { now, zone })
    const silences = chipSetsOf(draft).map((chips) => {
      const { id: _, ...silence } = postableFromDraft({ ...draft, chips }, times, replaced)
      return silence
    })
    const base = silences[0] && editing?.baseOf(silences[0])
    const { unconfirmed } = draft
    // Stored before the requests, because the user may reload the page while they hang.
    change({ unconfirmed: [...unconfirmed, ...silences] })
    const when = periodText(draft, { start: times.start, now, zone })
    const doneText = savedText(preview, { isUpdate: replaced !== undefined, when })
    try {
      await save({ silences, base, unconfirmed, doneText })
      return undefined
    } catch (error) {
      const isDeleted = error instanceof ApiError && error.status === 404
      if (editing === undefined || !(isOutdated(error) || isDeleted)) throw error
      change({ unconfirmed })
      // A replica that lags may not have the newer version yet.
      const note =
        (await editing.catchUp()) ?? t`This silence was changed meanwhile. Save again to see what has changed.`
      return t`Not saved. ${note}`
    }
  }
  const onCancel = (): void => {
    if (router.history.canGoBack()) router.history.back()
    else void router.navigate({ to: '/silences' })
  }
  return (
    <>
      {children}
      <DraftForm
        draftState={draftState}
        buttonText={buttonText(preview, {
          isUpdate: replaced !== undefined,
          isPlanned: validated.isPlanned,
          when: length,
        })}
        notice={editing?.notice}
        isNew={editing === undefined}
        onSave={onSave}
        onCancel={onCancel}
        renderTimes={(errors) => (
          <TimeFields
            draftState={draftState}
            errors={errors}
            hasStart={replaced?.status.state !== 'active' || draftState.draft.start !== undefined}
            isNew={replaced === undefined}
          />
        )}
      />
    </>
  )
}

/** Says when the saved silence applies. The server moves a start that is in the past. */
function periodText(
  { duration, inputZone }: SilenceDraft,
  { start, now, zone }: { readonly start: Instant; readonly now: Instant; readonly zone: TimeZone },
): string {
  const length = durationText(duration, { start, now, zone, inputZone })
  const period = start > now ? t`from ${formatShortTime(start, now, zone)} ${length}` : length
  const hasTime = start > now || (duration.kind !== 'for' && duration.kind !== 'typed')
  return zone === 'local' && inputZone !== zone && hasTime ? `${period} (${t`local time`})` : period
}
