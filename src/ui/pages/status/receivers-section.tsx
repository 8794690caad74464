// Shows when each integration last succeeded and last failed.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { integrationLabel } from '../../../model/integration-name.ts'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { WebhookHint } from '../../alerts/webhook-hint.tsx'
import { useReceiverRecords } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import { TextWithLinks } from '../../components/text/safe-link.tsx'
import { Age } from '../../components/time/times.tsx'
import { useIdentity } from '../../identity/use-identity.ts'
import { ReceiverTestDialog, type TestTarget } from './deliveries/receiver-test-dialog.tsx'
import { type ReceiverRow, receiverRows } from './receiver-rows.ts'
import classes from './receivers-section.module.css'

export function ReceiversSection() {
  const { data, error } = useReceiverRecords()
  return (
    <section aria-labelledby="receivers">
      <h2 id="receivers">{t`Receivers`}</h2>
      {data === undefined && (
        <p className="quiet">{error === null ? t`Loading receivers…` : t`The receivers could not be loaded yet.`}</p>
      )}
      {data !== undefined && (
        <table className={classes.table}>
          <thead>
            <tr>
              <th scope="col">{t`Receiver`}</th>
              <th scope="col">{t`Integration`}</th>
              <th scope="col">{t`Last success`}</th>
              <th scope="col">{t`Last failure`}</th>
              <td />
            </tr>
          </thead>
          <tbody>
            {receiverRows(data).map((row) => (
              <Row key={JSON.stringify([row.receiver, row.integration?.name, row.integration?.index])} row={row} />
            ))}
          </tbody>
        </table>
      )}
      <p className="quiet">{t`Since the server started.`}</p>
    </section>
  )
}

function Row({ row: { receiver, integration, onCall, state } }: { readonly row: ReceiverRow }) {
  return (
    <tr data-state={state}>
      <th scope="row">
        <Link to="/alerts" search={{ receiver: [quoteRegexp(receiver)] }}>
          {receiver}
        </Link>
      </th>
      {integration === undefined ? (
        <td colSpan={3} className="quiet">
          {onCall === undefined ? t`no integrations` : t`a rota: ${onCall} is on call`}
        </td>
      ) : (
        <>
          <td>
            {integrationLabel(integration)}
            {state === 'failing' && <strong className={classes.failing}> {t`failing`}</strong>}
            {state === 'partial' && <strong className={classes.failing}> {t`only partly sent`}</strong>}
          </td>
          <td data-label={t`Last success`}>
            {integration.lastSent === undefined ? (
              <span className="quiet">{t`none`}</span>
            ) : (
              <Ago at={integration.lastSent.at} />
            )}
          </td>
          <td data-label={t`Last failure`}>
            <LastFailure failure={integration.lastFailed} isFailing={state === 'failing'} />
          </td>
        </>
      )}
      <td className={classes.actions}>
        <Link to="/history" search={{ receiver: [receiver] }} aria-label={t`History of ${receiver}`}>{t`History`}</Link>
        {integration !== undefined && <TestButton receiver={receiver} integration={integration} />}
      </td>
    </tr>
  )
}

function TestButton({ receiver, integration }: TestTarget) {
  const [isOpen, setOpen] = useState(false)
  if (useIdentity()?.role !== 'admin') return null
  return (
    <>
      {' '}
      <Button variant="text" aria-label={t`Test ${receiver}`} onClick={() => setOpen(true)}>{t`Test`}</Button>
      {isOpen && <ReceiverTestDialog receiver={receiver} integration={integration} onClose={() => setOpen(false)} />}
    </>
  )
}

interface LastFailureProps {
  readonly failure: NonNullable<ReceiverRow['integration']>['lastFailed']
  readonly isFailing: boolean
}

function LastFailure({ failure, isFailing }: LastFailureProps) {
  if (failure === undefined) return <span className="quiet">{t`none`}</span>
  return (
    <>
      <Ago at={failure.at} />
      {/* The API omits `reason` while the server is still retrying. */}
      {failure.reason === undefined && isFailing && <span className="quiet"> · {t`retrying`}</span>}
      <div className={classes.error}>
        <TextWithLinks text={failure.error} />
      </div>
      {isFailing && <WebhookHint error={failure.error} />}
    </>
  )
}

/** How long ago something has happened. */
export function Ago({ at }: { readonly at: string }) {
  return (
    <Trans>
      <Age at={at} /> ago
    </Trans>
  )
}
