// A large warning that the wall display does not show the current alerts.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { type Duration, minute } from '../../../model/time/instant.ts'
import { ShortTime, useNow } from '../../components/time/times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './wall-warning.module.css'

const maxAge: Duration = minute

interface WallWarningProps {
  /** The time of the last response, in RFC 3339 format. Undefined before the first one. */
  readonly dataFrom: string | undefined
}

export function WallWarning({ dataFrom }: WallWarningProps) {
  const { problem } = useObservable(useServices().connection.state)
  const isOld = useNow() - Date.parse(dataFrom ?? '') > maxAge
  return (
    <div role="alert">
      {(problem !== undefined || isOld) && (
        <p className={classes.warning}>
          <strong>{problem?.kind === 'signed out' ? t`Login expired` : t`No connection to the server`}</strong>{' '}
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
