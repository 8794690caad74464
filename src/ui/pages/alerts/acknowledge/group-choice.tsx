// The choice to let an acknowledgement cover the alerts that join the group later. Such an acknowledgement always has
// an end.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import classes from './acknowledgement.module.css'

/**
 * Keeps the duration and this choice consistent: choosing the group sets an end, and choosing no end gives up the
 * group.
 */
export function useExtent(initial: { readonly duration: string; readonly group: boolean }) {
  const [{ duration, group }, setExtent] = useState(initial)
  return {
    duration,
    group,
    setDuration: (duration: string) => setExtent({ duration, group: group && duration !== 'resolved' }),
    setGroup: (group: boolean) => setExtent({ group, duration: group && duration === 'resolved' ? '1' : duration }),
  }
}

export function GroupChoice({ group, setGroup }: ReturnType<typeof useExtent>) {
  return (
    <label className={classes.groupChoice}>
      <input type="checkbox" checked={group} onChange={(event) => setGroup(event.currentTarget.checked)} />
      {t`Include alerts that join this group, unless more severe`}
    </label>
  )
}
