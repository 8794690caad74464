// Asks before the next step is paged. A page cannot be undone, and a second tap would wake a further person.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { WirePostableEscalation, WireRequestedStep } from '../../../../features/escalation/schema.ts'
import { rotaLabel } from '../../../alerts/rota-label.ts'
import { ApiError } from '../../../api/client.ts'
import { failureText } from '../../../api/failure-text.ts'
import { useOperation } from '../../../api/queries.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { Button } from '../../../components/button/button.tsx'
import { DialogForm } from '../../../components/dialog/dialog-form.tsx'
import { FieldError } from '../../../components/field/field-error.tsx'
import { TextField } from '../../../components/field/text-field.tsx'
import { useIdentity } from '../../../identity/use-identity.ts'
import { useServices } from '../../../services.tsx'

export interface EscalationOffer {
  readonly alerts: Omit<WirePostableEscalation, 'createdBy' | 'onRequest' | 'comment'>
  /** Who would be paged. */
  readonly onRequest: readonly string[]
  /** Without a login. By default, the last name used in this browser. */
  readonly suggestedName?: string
  readonly suggestedNote?: string
  /** What stands for an empty name. Without it, a name is required. */
  readonly unnamed?: string
}

const listed = (names: readonly string[]): string => [...new Set(names)].join(', ')

export function EscalateDialog({
  alerts,
  onRequest,
  suggestedName,
  suggestedNote = '',
  unnamed = '',
  onClose,
}: EscalationOffer & { readonly onClose: () => void }) {
  const { client, queries, settings, toasts } = useServices()
  const identityName = useIdentity()?.name
  const [name, setName] = useState(suggestedName ?? settings.creator.value)
  const [comment, setComment] = useState(suggestedNote)
  const createdBy = identityName ?? (name.trim() || unnamed)
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      client.request<readonly WireRequestedStep[]>('api/tocsin/v1/escalations', {
        method: 'POST',
        body: { ...alerts, onRequest, createdBy, comment: comment.trim() },
      }),
    onSuccess(steps) {
      const receivers = listed(steps.flatMap(({ receiver, alsoDue = [] }) => [receiver, ...alsoDue]))
      toasts.done(t`Escalated to ${receivers}.`)
      if (identityName === undefined) settings.creator.set(name.trim())
      onClose()
    },
    onSettled() {
      for (const query of ['escalations', 'acknowledgements', 'linked-group'] satisfies QueryName[])
        void queries.invalidateQueries({ queryKey: [query] })
    },
  })
  const rotas = useOperation().data?.rotas
  const receivers = listed(onRequest.map((each) => rotaLabel(each, rotas?.find(({ name }) => name === each)?.onCall)))
  const isOutdated = error instanceof ApiError && error.status === 409
  const failure = isOutdated
    ? t`The next step has changed, so no one was paged. Close this dialog to see who has been notified.`
    : error && failureText(error)
  return (
    <DialogForm
      title={t`Escalate now`}
      description={t`Pages ${receivers} immediately. The escalated alerts lose any acknowledgement, and later steps happen sooner.`}
      submit={
        <Button
          type="submit"
          variant="primary"
          disabled={isPending || isOutdated || createdBy === ''}
        >{t`Escalate`}</Button>
      }
      onSubmit={mutate}
      onClose={onClose}
    >
      {identityName === undefined && (
        <TextField label={t`Your name`} value={name} onChange={setName} autoFocus={createdBy === ''} />
      )}
      <TextField label={t`Note`} value={comment} onChange={setComment} />
      <FieldError text={failure ?? undefined} />
    </DialogForm>
  )
}
