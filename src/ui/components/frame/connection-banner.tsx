// Reports that the server is not reachable, or that the login has expired. Meanwhile the page still shows the last
// data.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { Button } from '../button/button.tsx'
import { ShortTime } from '../time/times.tsx'
import classes from './banner.module.css'

export function ConnectionBanner() {
  const { connection, live } = useServices()
  const { problem } = useObservable(connection.state)
  const since = problem && <ShortTime at={new Date(problem.since).toISOString()} />
  return (
    <div role="status">
      {problem !== undefined && (
        <div className={classes.banner}>
          <span>
            {problem.kind === 'signed out' ? (
              <Trans>Login expired since {since}. The data below is from then.</Trans>
            ) : (
              <Trans>Server unreachable since {since}. The data below is from then.</Trans>
            )}
          </span>
          {problem.kind === 'signed out' ? (
            <a href={location.pathname} target="_blank" rel="noreferrer">{t`Open a new tab to sign in`}</a>
          ) : (
            <Button variant="text" onClick={() => live.refreshNow()}>{t`Retry now`}</Button>
          )}
        </div>
      )}
    </div>
  )
}
