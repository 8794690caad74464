// Sends a sample alert through a receiver, and shows what was sent and what each service has responded.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import type { WireReceiverTest, WireTestAttempt } from '../../../../features/receiver-test/schema.ts'
import { integrationLabel, integrationName } from '../../../../model/integration-name.ts'
import { readTypedMatchers } from '../../../../model/matchers/typed-matchers.ts'
import { WebhookHint } from '../../../alerts/webhook-hint.tsx'
import { Button } from '../../../components/button/button.tsx'
import { DialogForm } from '../../../components/dialog/dialog-form.tsx'
import { ChoiceGroup } from '../../../components/field/choice-group.tsx'
import { FieldError } from '../../../components/field/field-error.tsx'
import { TextField } from '../../../components/field/text-field.tsx'
import { useServices } from '../../../services.tsx'
import classes from './receiver-test-dialog.module.css'

/** The row from which the user has opened the dialog. */
export interface TestTarget {
  readonly receiver: string
  readonly integration: Pick<WireTestAttempt, 'name' | 'index'>
}

/**
 * Returns the function that opens the dialog, and the dialog. It does not belong to the card with the button, because a
 * successful test removes that card.
 */
export function useReceiverTest(): readonly [open: (target: TestTarget) => void, dialog: ReactNode] {
  const [target, setTarget] = useState<TestTarget>()
  const dialog = target && <ReceiverTestDialog {...target} onClose={() => setTarget(undefined)} />
  return [setTarget, dialog]
}

function ReceiverTestDialog({ receiver, integration, onClose }: TestTarget & { readonly onClose: () => void }) {
  const own = integrationName(integration)
  const [scope, setScope] = useState(own)
  const choices = [
    { value: own, text: integrationLabel(integration) },
    { value: 'all', text: t`All integrations` },
  ]
  const { client } = useServices()
  const [labels, setLabels] = useState('alertname="TocsinTest", severity="info"')
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: async () => {
      const body: WireReceiverTest = {
        receiver,
        labels: parseLabels(labels),
        ...(scope === own && { integration: own }),
      }
      return client.request<readonly WireTestAttempt[]>('api/tocsin/v1/receivers/test', { method: 'POST', body })
    },
  })
  return (
    <DialogForm
      title={t`Test ${receiver}`}
      description={t`Sends a sample alert, and resolves it where send_resolved is on. The notifications are real, and may page someone.`}
      submit={
        <Button type="submit" variant="primary" aria-disabled={isPending}>
          {isPending ? t`Sending…` : t`Send test`}
        </Button>
      }
      onSubmit={() => isPending || mutate()}
      onClose={onClose}
    >
      <ChoiceGroup label={t`Integration`} value={scope} onChange={setScope} choices={choices} />
      <TextField label={t`Labels of the sample alert`} value={labels} onChange={setLabels} />
      <div aria-live="polite">
        <FieldError text={error?.message} />
        {data?.map((attempt) => (
          <Attempt key={`${integrationLabel(attempt)} ${attempt.status}`} attempt={attempt} />
        ))}
      </div>
    </DialogForm>
  )
}

function parseLabels(text: string): Record<string, string> {
  const matchers = readTypedMatchers(text)
  if (matchers.some(({ type }) => type !== '=')) throw new Error(t`Write each label as name="value".`)
  return Object.fromEntries(matchers.map(({ name, value }) => [name, value]))
}

function Attempt({ attempt }: { readonly attempt: WireTestAttempt }) {
  const { status, took, error, isPartial, response, payload } = attempt
  return (
    <div className={classes.attempt}>
      <strong>{integrationLabel(attempt)}</strong> · {status === 'firing' ? t`firing` : t`resolved`} ·{' '}
      {error === undefined ? (
        <span className={classes.accepted}>{t`accepted in ${took} ms`}</span>
      ) : (
        <span className={classes.failed}>{isPartial ? t`only partly sent: ${error}` : t`failed: ${error}`}</span>
      )}
      <WebhookHint error={error} />
      {response !== undefined && <pre>{`HTTP ${response.status}\n${response.body}`}</pre>}
      {payload !== undefined && (
        <details>
          <summary className="quiet">{t`Message`}</summary>
          <pre>{payload}</pre>
        </details>
      )}
    </div>
  )
}
