// Reports that a part of the page could not be loaded, and loads the whole page again when the server is back.
// Importing the part again is not enough: browsers may remember that an import has failed, and an upgraded server no
// longer has the file.

import { t } from '@lingui/core/macro'
import { useEffect } from 'react'
import { type Duration, minute, second } from '../../../model/time/instant.ts'
import { isPageServed } from '../../loading/is-page-served.ts'
import { useObservable } from '../../observable.ts'
import type { PageClock } from '../../page-clock.ts'
import { useServices } from '../../services.tsx'
import { Button } from '../button/button.tsx'
import { isTyping } from '../shortcuts/shortcuts.ts'
import classes from './banner.module.css'

const retryInterval: Duration = 3 * second

/** If a reload has not helped, the next one waits this long, so that the alerts can be read in between. */
const reloadPause: Duration = minute

export function MissingPartBanner() {
  const { clock, isPartMissing } = useServices()
  const isMissing = useObservable(isPartMissing)
  useEffect(() => {
    if (!isMissing) return
    return clock.every(retryInterval, async () => {
      // The user may begin to type while the server is being asked.
      if (mayReload(clock) && (await isPageServed()) && mayReload(clock)) location.reload()
    })
  }, [isMissing, clock])
  const reloadNow = async (): Promise<void> => {
    if (await isPageServed()) location.reload()
  }
  return (
    <div role="status">
      {isMissing && (
        <div className={classes.banner}>
          <span>{t`Part of this page could not be loaded. It will load when the server is back.`}</span>
          <Button variant="text" onClick={() => void reloadNow()}>{t`Reload`}</Button>
        </div>
      )}
    </div>
  )
}

/** A reload would lose what the user has entered. */
function mayReload(clock: PageClock): boolean {
  if (isTyping(document.activeElement) || document.querySelector('form, [contenteditable]') !== null) return false
  const [navigation] = performance.getEntriesByType('navigation')
  const isReloaded = navigation instanceof PerformanceNavigationTiming && navigation.type === 'reload'
  return !isReloaded || clock.elapsed() > reloadPause
}
