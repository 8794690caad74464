// Shown instead of a page that has thrown an error. Reloads the page automatically, because no one operates a wall
// display.

import { t } from '@lingui/core/macro'
import type { ErrorComponentProps } from '@tanstack/react-router'
import { useEffect } from 'react'
import { errorMessage } from '../../../model/error-message.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { isPageServed } from '../../loading/is-page-served.ts'
import { useServices } from '../../services.tsx'
import classes from './page-error.module.css'

const retryInterval: Duration = 10 * second

export function PageError({ error }: ErrorComponentProps) {
  const { clock } = useServices()
  useEffect(
    () =>
      clock.every(retryInterval, async () => {
        if (await isPageServed()) location.reload()
      }),
    [clock],
  )
  return (
    <p role="alert" className={classes.error}>
      <strong>{t`This page ran into an error.`}</strong> {t`No alerts are shown until the page reloads:`}{' '}
      {errorMessage(error)}
    </p>
  )
}
