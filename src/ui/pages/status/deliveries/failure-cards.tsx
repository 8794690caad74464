// A card for each integration that is failing or has dead letters. Admins can send those again, or discard them.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useMutation } from '@tanstack/react-query'
import { Fragment } from 'react'
import type { WireDeadLetter, WireResendResult } from '../../../../features/dead-letters/schema.ts'
import { integrationLabel, targetLabel } from '../../../../model/integration-name.ts'
import { AlertsRow } from '../../../alerts/alerts-row.tsx'
import { WebhookHint } from '../../../alerts/webhook-hint.tsx'
import { useDeadLetters, useReceiverRecords } from '../../../api/queries.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { Button } from '../../../components/button/button.tsx'
import { CardCode } from '../../../components/card/card-code.tsx'
import { cardBody, cardRow, TitledCard } from '../../../components/card/titled-card.tsx'
import { useFirstRows } from '../../../components/card/use-first-rows.tsx'
import { TextWithLinks } from '../../../components/text/safe-link.tsx'
import { Age } from '../../../components/time/times.tsx'
import { alertCountText } from '../../../i18n/terms.ts'
import { useIdentity } from '../../../identity/use-identity.ts'
import { useServices } from '../../../services.tsx'
import { Ago, ReceiverActions } from '../receivers-section.tsx'
import classes from '../status-page.module.css'
import { byError, type Failure, findFailures } from './failures.ts'
import { type TestTarget, useReceiverTest } from './receiver-test-dialog.tsx'

const path = 'api/tocsin/v1/dead-letters'

export function FailureCards() {
  const { data: records } = useReceiverRecords()
  const { data: letters = [] } = useDeadLetters()
  const failures = records ? findFailures(records, letters) : []
  // Many cards have to be short, so that one sees at a glance what is failing.
  const maxLetters = failures.length > 3 ? 1 : 5
  const [onTest, dialog] = useReceiverTest()
  return (
    <>
      {failures.map((failure) => (
        <FailureCard
          key={targetLabel(failure.receiver, failure.integration)}
          {...failure}
          maxLetters={maxLetters}
          onTest={onTest}
        />
      ))}
      {dialog}
    </>
  )
}

function FailureCard({
  receiver,
  integration,
  state,
  isUnused,
  current,
  letters,
  maxLetters,
  onTest,
}: Failure & { readonly maxLetters: number; readonly onTest: (target: TestTarget) => void }) {
  const [shown, more] = useFirstRows(letters, maxLetters)
  const errors = byError(shown, current?.error)
  const titles: Partial<Record<Failure['state'], string>> = {
    failing: t`${receiver} is failing`,
    'failed here': t`${receiver} failed on this replica, but another one has delivered since`,
    partial: t`${receiver} was only partly notified`,
    working: t`${receiver} works again, but has dead letters`,
    removed: isUnused
      ? t`${receiver} has dead letters, but no route uses it`
      : t`${receiver} has dead letters from a removed integration`,
  }
  const note = (
    <>
      {integrationLabel(integration)}
      {current && (
        <Trans>
          {' '}
          · last attempt <Ago at={current.at} />
        </Trans>
      )}
      {/* The API omits `reason` while the server is still retrying. */}
      {state === 'failing' && current?.reason === undefined && ` · ${t`retrying`}`}
      {letters.length > 0 && ` · ${plural(letters.length, { one: '# dead letter', other: '# dead letters' })}`}
    </>
  )
  return (
    <TitledCard
      title={titles[state] ?? t`${receiver} has dead letters`}
      note={note}
      severity={state === 'failing' ? 'critical' : 'warning'}
      actions={
        <ReceiverActions
          receiver={receiver}
          integration={state === 'removed' ? undefined : integration}
          onTest={onTest}
        />
      }
    >
      {Array.from(errors, ([error, own], index) => (
        <Fragment key={error}>
          <div className={index === 0 ? cardBody : `${cardRow} ${cardBody}`}>
            <CardCode wraps>
              <TextWithLinks text={error} />
            </CardCode>
            {error === current?.error && <WebhookHint error={error} />}
            {own.length > 0 && (
              <small className="quiet">
                {errors.size > 1 && error === current?.error && `${t`This is the latest error.`} `}
                {t`These notifications were not delivered.`}{' '}
                {state !== 'removed' && t`They are retried at each flush while their alerts are firing.`}
              </small>
            )}
          </div>
          {own.map((letter) => (
            <Letter key={letter.id} letter={letter} shownError={error} canResend={state !== 'removed'} />
          ))}
        </Fragment>
      ))}
      {more}
    </TitledCard>
  )
}

interface LetterProps {
  readonly letter: WireDeadLetter
  readonly canResend: boolean
}

function Letter({ letter, shownError, canResend }: LetterProps & { readonly shownError: string }) {
  const { refusedAt, error, alerts, alertCount, truncatedAlerts, obstacle, resendingSince } = letter
  const isAdmin = useIdentity()?.role === 'admin'
  const listed = alerts.length
  const others = alertCount - listed
  const count = others > 0 && listed > 0 ? t`First ${listed} of ${alertCount} alerts` : alertCountText(alertCount)
  // The status is the one at the failure. An alert that fired then may have ended since, so "firing" is not shown.
  const isResolved = obstacle === 'resolved' || (others === 0 && alerts.every(({ status }) => status === 'resolved'))
  return (
    <AlertsRow
      alerts={alerts.map(({ labels, status }) => ({ labels, note: status === 'resolved' && t`resolved` }))}
      count={alertCount > 1 ? count : undefined}
      state={isResolved ? t`resolved` : undefined}
      aside={
        <>
          <span className="quiet">
            {resendingSince === undefined ? (
              <Trans>
                failed <Age at={refusedAt} /> ago
              </Trans>
            ) : (
              <Trans>
                resent <Age at={resendingSince} /> ago, no response yet
              </Trans>
            )}
          </span>{' '}
          {isAdmin && <Actions letter={letter} canResend={canResend && obstacle === undefined} />}
        </>
      }
    >
      {obstacle === 'resolved' && (
        <p className="quiet">{t`It cannot be sent again: its alerts have resolved, and the integration has no send_resolved.`}</p>
      )}
      {others > 0 && <p className="quiet">{t`Other alerts: ${others}`}</p>}
      {truncatedAlerts > 0 && <p>{t`Alerts that did not fit and will not be resent: ${truncatedAlerts}`}</p>}
      {error !== shownError && <p>{error.slice(0, -shownError.length).replace(/: $/, '')}</p>}
    </AlertsRow>
  )
}

function Actions({ letter: { id, receiver, resendingSince }, canResend }: LetterProps) {
  const { client, queries, toasts } = useServices()
  const { mutate, isPending, variables } = useMutation({
    mutationFn: (action: 'resend' | 'discard'): Promise<void> => (action === 'resend' ? resend() : discard()),
    onError: ({ message }) => toasts.failed(message),
    onSettled: () => queries.invalidateQueries({ queryKey: ['dead-letters' satisfies QueryName] }),
  })
  const resend = async (): Promise<void> => {
    const { error } = await client.request<WireResendResult>(`${path}/resend`, { method: 'POST', body: { id } })
    if (error === undefined) toasts.done(t`Sent to ${receiver}.`)
    else toasts.failed(t`Not sent: ${error}`)
  }
  const discard = (): Promise<void> => client.request(`${path}?${new URLSearchParams({ id })}`, { method: 'DELETE' })
  const isSending = resendingSince !== undefined || (isPending && variables === 'resend')
  return (
    <span className={classes.letterActions}>
      {canResend && (
        <Button variant="text" disabled={isPending || isSending} onClick={() => mutate('resend')}>
          {isSending ? t`Sending…` : t`Send again`}
        </Button>
      )}
      <Button variant="text" disabled={isPending} onClick={() => mutate('discard')}>{t`Discard`}</Button>
    </span>
  )
}
