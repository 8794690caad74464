// Shows the last result of each integration. The card of a failing one has its error.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import { integrationLabel } from '../../../model/integration-name.ts'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { useReceiverRecords } from '../../api/queries.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import { CardTable } from '../../components/card/card-table.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { TextWithLinks } from '../../components/text/safe-link.tsx'
import { Age } from '../../components/time/times.tsx'
import { useIdentity } from '../../identity/use-identity.ts'
import { type TestTarget, useReceiverTest } from './deliveries/receiver-test-dialog.tsx'
import { isLater, type ReceiverRow, receiverRows } from './receiver-rows.ts'
import classes from './status-page.module.css'

export function ReceiversSection() {
  const { data, error } = useReceiverRecords()
  const [onTest, dialog] = useReceiverTest()
  return (
    <TitledCard title={t`Receivers`} note={t`since the server started`}>
      {data === undefined ? (
        <p className={cardRow}>{error === null ? t`Loading receivers…` : t`The receivers could not be loaded yet.`}</p>
      ) : (
        <CardTable label={t`Receivers`} columns={[t`Receiver`, t`Integration`, t`Last result`]} corner="">
          {receiverRows(data).map((row) => (
            <Row
              key={JSON.stringify([row.receiver, row.integration?.name, row.integration?.index])}
              {...row}
              onTest={onTest}
            />
          ))}
        </CardTable>
      )}
      {dialog}
    </TitledCard>
  )
}

function Row({ onTest, ...row }: ReceiverRow & { readonly onTest: (target: TestTarget) => void }) {
  const { receiver, integration, onCall, state } = row
  return (
    <tr data-state={state}>
      <th scope="row" className={classes.name}>
        <Link to="/alerts" search={{ receiver: [quoteRegexp(receiver)] }}>
          {receiver}
        </Link>
      </th>
      <td className={`quiet ${classes.integration}`}>
        {integration ? integrationLabel(integration) : onCall && t`rota`}
      </td>
      <td className={`quiet ${classes.result}`} data-label="">
        <LastResult {...row} />
      </td>
      <td>
        <ReceiverActions receiver={receiver} integration={integration} onTest={onTest} />
      </td>
    </tr>
  )
}

function LastResult({ integration, onCall, state }: ReceiverRow) {
  if (integration === undefined) return onCall === undefined ? t`notifies no one` : t`${onCall} is on call`
  const { lastSent, lastSentByOther, lastTested, failedTest, lastChanged, lastFailed } = integration
  const isTested =
    state === 'working' && !failedTest && [lastSent, lastSentByOther].every((each) => isLater(lastTested, each))
  return (
    <>
      {state === 'failing' && <span className="critical-text">{t`failing`} · </span>}
      {state === 'failed here' && <span className="warning-text">{t`failed on this replica`} · </span>}
      {state === 'partial' && <span className="critical-text">{t`only partly sent`} · </span>}
      {lastSentByOther && state !== 'partial' && isLater(lastSentByOther, lastSent) ? (
        <Trans>
          sent <Age at={lastSentByOther.at} /> ago by another replica
        </Trans>
      ) : lastSent === undefined ? (
        t`nothing delivered yet`
      ) : (
        <Trans>
          sent <Age at={lastSent.at} /> ago
        </Trans>
      )}
      {isTested && lastTested && (
        <Trans>
          {' '}
          · test succeeded <Age at={lastTested.at} /> ago
        </Trans>
      )}
      {state === 'unused' && lastChanged && (
        <Trans>
          {' '}
          · destination changed <Age at={lastChanged.at} /> ago
        </Trans>
      )}
      {failedTest && (
        <details>
          <summary className={isLater(lastSent, failedTest) ? undefined : 'warning-text'}>
            <Trans>
              test failed <Age at={failedTest.at} /> ago
            </Trans>
          </summary>
          <TextWithLinks text={failedTest.error} />
        </details>
      )}
      {state === 'working' && lastFailed !== undefined && (
        <details>
          <summary>
            <Trans>
              failed <Age at={lastFailed.at} /> ago
            </Trans>
          </summary>
          <TextWithLinks text={lastFailed.error} />
        </details>
      )}
    </>
  )
}

/** The link to a receiver's history, and for admins the button that tests an integration. */
export function ReceiverActions({
  receiver,
  integration,
  onTest,
}: Pick<TestTarget, 'receiver'> & {
  readonly integration: TestTarget['integration'] | undefined
  readonly onTest: (target: TestTarget) => void
}) {
  const mayTest = useIdentity()?.role === 'admin' && integration !== undefined
  return (
    <span className={classes.actions}>
      {mayTest && (
        <Button
          variant="text"
          aria-label={t`Test ${receiver}`}
          onClick={() => onTest({ receiver, integration })}
        >{t`Test`}</Button>
      )}
      <Link
        className={buttonClass('text')}
        to="/history"
        search={{ receiver: [receiver] }}
        aria-label={t`History of ${receiver}`}
      >{t`History`}</Link>
    </span>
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
