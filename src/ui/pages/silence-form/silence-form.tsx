// The form of a silence, with a preview of the alerts that the silence would suppress. The submit button also describes
// the effect.

import { t } from '@lingui/core/macro'
import { useRouter } from '@tanstack/react-router'
import { type ReactNode, useEffect } from 'react'
import type { WireSilence } from '../../../api/v2/schema.ts'
import { formatDuration, formatShortTime } from '../../components/time/format-time.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { chipSetsOf, postableFromDraft, type SilenceDraft, validateDraft } from './draft.ts'
import { DraftForm } from './draft-form.tsx'
import { durationText } from './duration-choice.ts'
import { TimeFields } from './fields/time-fields.tsx'
import { buttonText, savedText } from './preview.ts'
import type { DraftState } from './use-draft.ts'
import { useRecount } from './use-recount.ts'
import { useSaveSilence } from './use-save-silence.ts'

interface SilenceFormProps {
  readonly draftState: DraftState
  /** The silence that the user is editing. Undefined for a new silence. */
  readonly replaced: WireSilence | undefined
  /**
   * Runs before the form saves the silence. Returns the silence to replace, or the reason why the user must submit the
   * form again.
   */
  readonly beforeSave?: () => Promise<{ readonly replaced: WireSilence | undefined } | { readonly stop: string }>
  /** Content above the fields. */
  readonly children?: ReactNode
}

export function SilenceForm({ draftState, replaced, beforeSave, children }: SilenceFormProps) {
  const { live, clock, settings } = useServices()
  useEffect(() => live.pause(), [live])
  const zone = useObservable(settings.timeZone)
  const save = useSaveSilence()
  const router = useRouter()
  const { draft, validated, preview, change } = draftState
  const recount = useRecount(preview)

  const now = clock.now()
  const duration = durationText(draft.duration, { start: validated.start, now, zone, inputZone: draft.inputZone })
  const period =
    draft.start === undefined ? duration : t`from ${formatShortTime(validated.start, now, zone)} ${duration}`
  const isOtherZone =
    zone === 'local' && draft.inputZone !== zone && (draft.start !== undefined || draft.duration.kind === 'until')
  const when = isOtherZone ? `${period} (${t`local time`})` : period
  // Dates would not fit into the button on a phone. They stand below the time fields.
  const length = validated.length === undefined ? '' : t`for ${formatDuration(validated.length)}`

  const onSave = async (draft: SilenceDraft): Promise<string | undefined> => {
    const warning = await recount()
    if (warning !== undefined) return warning
    const before = beforeSave === undefined ? { replaced } : await beforeSave()
    if ('stop' in before) return before.stop
    const times = validateDraft(draft, { now: clock.now(), zone })
    const silences = chipSetsOf(draft).map((chips) => postableFromDraft({ ...draft, chips }, times, before.replaced))
    const { unconfirmed } = draft
    // Stored before the requests, because the user may reload the page while they hang.
    change({ unconfirmed: [...unconfirmed, ...silences] })
    const doneText = savedText(preview, { isUpdate: before.replaced !== undefined, when })
    await save({ silences, unconfirmed, replaced: before.replaced, doneText })
    return undefined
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
        onSave={onSave}
        onCancel={onCancel}
        renderTimes={(errors) => (
          <TimeFields
            draftState={draftState}
            errors={errors}
            hasStart={replaced?.status.state !== 'active'}
            isNew={replaced === undefined}
          />
        )}
      />
    </>
  )
}
