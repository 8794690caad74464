// A large warning that the wall display does not show the current alerts.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { ConnectionProblem } from '../../api/connection.ts'
import { ShortTime } from '../../components/time/times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './wall-warning.module.css'

interface WallWarningProps {
  /** The time of the last response, in RFC 3339 format. Undefined before the first one. */
  readonly dataFrom: string | undefined
}

export function WallWarning({ dataFrom }: WallWarningProps) {
  const { problem } = useObservable(useServices().connection.state)
  return (
    <div role="alert">
      {problem !== undefined && (
        <p className={classes.warning}>
          <strong>{causeOf(problem)}</strong>{' '}
          {dataFrom === undefined ? (
            t`No alerts have been loaded.`
          ) : (
            <Trans>
              These alerts are from <ShortTime at={dataFrom} />.
            </Trans>
          )}
        </p>
      )}
    </div>
  )
}

function causeOf({ kind, affected }: ConnectionProblem): string {
  if (kind === 'signed out') return t`Login expired`
  if (affected !== 'all') return t`Some data is not up to date`
  return kind === 'late' ? t`Updates are late.` : t`No connection to the server`
}
