// Shows with a word and a mark whether the data on the page is up to date.

import { t } from '@lingui/core/macro'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import classes from './live-indicator.module.css'

export function LiveIndicator() {
  const { mode, problem } = useObservable(useServices().connection.state)
  const isOffline = problem?.affected === 'all' && problem.kind !== 'late'
  const state = problem === undefined ? mode : isOffline ? 'offline' : 'outdated'
  return (
    // A browser's translation replaces the text node, which would then say "live" for ever.
    <span translate="no" className={classes.indicator} data-state={state} title={descriptions[state]}>
      <span aria-hidden="true" className={classes.mark} />
      {names[state]}
    </span>
  )
}

const names = {
  offline: t`offline`,
  outdated: t`outdated`,
  connecting: t`connecting`,
  live: t`live`,
  polling: t`polling`,
}

const descriptions = {
  offline: t`The server is not reachable`,
  outdated: t`Some data is not up to date`,
  connecting: t`Connecting to the server`,
  live: t`Updates arrive immediately`,
  polling: t`Updates arrive every 15 seconds`,
} as const
