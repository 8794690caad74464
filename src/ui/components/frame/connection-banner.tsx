// Reports that the data on the screen is old or incomplete, and why. Meanwhile the page still shows the last data.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { minute } from '../../../model/time/instant.ts'
import type { ConnectionProblem } from '../../api/connection.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { Button } from '../button/button.tsx'
import { ShortTime } from '../time/times.tsx'
import classes from './banner.module.css'

export function ConnectionBanner() {
  const { connection, live } = useServices()
  const { problem } = useObservable(connection.state)
  return (
    <div role="status">
      {problem !== undefined && (
        <div className={classes.banner}>
          <span>
            <Cause {...problem} /> <DataAge {...problem} />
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

function Cause(problem: ConnectionProblem) {
  const since = <ShortTime at={new Date(problem.since).toISOString()} />
  if (problem.kind === 'signed out') return <Trans>Login expired since {since}.</Trans>
  if (problem.kind === 'late') return t`Updates are late.`
  if (problem.kind === 'unreachable' && problem.affected === 'all')
    return <Trans>Server unreachable since {since}.</Trans>
  return <Trans>Updates have been failing since {since}.</Trans>
}

function DataAge({ kind, since, dataFrom, affected }: ConnectionProblem) {
  if (dataFrom === undefined) return t`Some data could not be loaded.`
  const time = <ShortTime at={new Date(dataFrom).toISOString()} />
  if (affected !== 'all') return <Trans>Some of the data below is from {time}.</Trans>
  if (kind !== 'late' && Math.abs(since - dataFrom) <= minute) return t`The data below is from then.`
  return <Trans>The data below is from {time}.</Trans>
}
