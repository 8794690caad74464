// Delays a value, so that the requests which depend on it do not compete with more urgent ones.

import { useEffect, useState } from 'react'
import type { Duration } from '../model/time/instant.ts'
import { useServices } from './services.tsx'

/** Returns the initial value at once, and later ones when they have not changed for `delay`. */
export function useDebounced<T>(value: T, delay: Duration): T {
  const { clock } = useServices()
  const [debounced, setDebounced] = useState(value)
  useEffect(() => clock.after(delay, () => setDebounced(value)), [clock, delay, value])
  return debounced
}
