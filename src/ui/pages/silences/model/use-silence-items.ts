// Hooks for the pages that show silences. They return the silences and the current time.

import { useEffect, useMemo, useState } from 'react'
import { hour, type Instant } from '../../../../model/time/instant.ts'
import { useSilences } from '../../../api/queries.ts'
import { useServices } from '../../../services.tsx'
import { nextStateChange, type SilenceItem, toSilenceItem } from './silence-item.ts'

/** Returns all silences, or undefined before the first response arrives. */
export function useSilenceItems(): readonly SilenceItem[] | undefined {
  const { data } = useSilences()
  return useMemo(() => data?.map(toSilenceItem), [data])
}

/** Returns the current time. The calling component renders again with a new time whenever a silence starts or ends. */
export function useStateTime(items: readonly SilenceItem[] | undefined): Instant {
  const { clock } = useServices()
  const [changes, setChanges] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the hook must read the clock again when `items` or `changes` changes
  const now = useMemo(() => clock.now(), [clock, items, changes])
  const next = useMemo(() => (items === undefined ? undefined : nextStateChange(items, now)), [items, now])
  useEffect(() => {
    if (next === undefined) return
    // The timers of browsers overflow after 24 days, so the delay is at most an hour.
    const delay = Math.min(Math.max(next - clock.now(), 0) + 50, hour)
    return clock.after(delay, () => setChanges((changes) => changes + 1))
  }, [clock, next])
  return now
}
