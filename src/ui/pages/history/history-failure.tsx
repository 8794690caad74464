// Says why the history cannot be shown.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { ApiError } from '../../api/client.ts'
import classes from './history-page.module.css'

export function HistoryFailure({ error }: { readonly error: Error }) {
  if (error instanceof ApiError && error.status === 404) {
    return (
      <section className={classes.message}>
        <h2>{t`The history is off`}</h2>
        <p>
          <Trans>
            To record what happens, start the server with <code className="mono">--history.retention=40d</code>.
          </Trans>
        </p>
      </section>
    )
  }
  return (
    <section className={classes.message} role="alert">
      <h2>{t`The history could not be searched`}</h2>
      <p>{error.message}</p>
    </section>
  )
}
