// Lists the notifications that were not delivered. Admins can send them again or discard them.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { WireDeadLetter, WireResendResult } from '../../../../features/dead-letters/schema.ts'
import { integrationLabel } from '../../../../model/integration-name.ts'
import { useDeadLetters } from '../../../api/queries.ts'
import type { QueryName } from '../../../api/query-names.ts'
import { Button } from '../../../components/button/button.tsx'
import { Age } from '../../../components/time/times.tsx'
import { useIdentity } from '../../../identity/use-identity.ts'
import { useServices } from '../../../services.tsx'
import classes from './dead-letters-section.module.css'

const path = 'api/tocsin/v1/dead-letters'

export function DeadLettersSection() {
  const { data = [] } = useDeadLetters()
  const [shown, setShown] = useState(5)
  const isAdmin = useIdentity()?.role === 'admin'
  if (data.length === 0) return null
  return (
    <section aria-labelledby="dead-letters">
      <h2 id="dead-letters">
        {t`Dead letters`} <span className="quiet">{data.length}</span>
      </h2>
      <span className="quiet">{t`These notifications were not delivered. They are retried at each flush while their alerts are firing.`}</span>
      <ul className={classes.letters}>
        {data.slice(0, shown).map((letter) => (
          <li key={letter.id}>
            <Description letter={letter} />
            {isAdmin && <Actions letter={letter} />}
          </li>
        ))}
      </ul>
      {data.length > shown && <Button onClick={() => setShown(shown + 50)}>{t`Show more`}</Button>}
    </section>
  )
}

function Description({ letter }: { readonly letter: WireDeadLetter }) {
  const { receiver, refusedAt, error, alerts, alertCount, truncatedAlerts } = letter
  const others = alertCount - alerts.length
  return (
    <div className={classes.description}>
      <strong>{receiver}</strong> · {integrationLabel(letter.integration)} ·{' '}
      <Trans>
        failed <Age at={refusedAt} /> ago
      </Trans>
      <div className={classes.error}>{error}</div>
      {alerts.map(({ labels: { alertname, ...labels }, status }) => (
        <div key={JSON.stringify([alertname, labels])}>
          {alertname}{' '}
          <span className="quiet">
            {[...Object.values(labels), status === 'firing' ? t`firing` : t`resolved`].join(' · ')}
          </span>
        </div>
      ))}
      {others > 0 && <div className="quiet">{t`Other alerts: ${others}`}</div>}
      {truncatedAlerts > 0 && (
        <div className="quiet">{t`Alerts that did not fit and will not be resent: ${truncatedAlerts}`}</div>
      )}
    </div>
  )
}

function Actions({ letter: { id, receiver } }: { readonly letter: WireDeadLetter }) {
  const { client, queries, toasts } = useServices()
  const { mutate, isPending } = useMutation({
    mutationFn: (action: () => Promise<void>) => action(),
    onError: ({ message }) => toasts.failed(message),
    onSettled: () => queries.invalidateQueries({ queryKey: ['dead-letters' satisfies QueryName] }),
  })
  const resend = async (): Promise<void> => {
    const { error } = await client.request<WireResendResult>(`${path}/resend`, { method: 'POST', body: { id } })
    if (error === undefined) toasts.done(t`Sent to ${receiver}.`)
    else toasts.failed(t`Not sent: ${error}`)
  }
  const discard = (): Promise<void> => client.request(`${path}?${new URLSearchParams({ id })}`, { method: 'DELETE' })
  return (
    <>
      <Button disabled={isPending} onClick={() => mutate(resend)}>{t`Send again`}</Button>
      <Button disabled={isPending} onClick={() => mutate(discard)}>{t`Discard`}</Button>
    </>
  )
}
