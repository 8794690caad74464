// Shows placeholders in place of the alerts until the first response arrives.

import { t } from '@lingui/core/macro'
import classes from './loading-state.module.css'

export function LoadingState({ isError }: { readonly isError: boolean }) {
  if (isError) return <p className={classes.loading}>{t`The alerts could not be loaded yet. The page keeps trying.`}</p>
  return (
    <div className={classes.loading} aria-busy="true">
      <span className="visually-hidden">{t`Loading alerts`}</span>
      {Array.from({ length: 6 }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: placeholders have no other identity
        <div key={index} className={classes.placeholder} />
      ))}
    </div>
  )
}
