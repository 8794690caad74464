// Long lists render only the rows in and near the window. On paper, they need all of them.

import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

/** More rows would fill hundreds of sheets, and freeze the tab. */
const maxPrintedRows = 5000

/** Returns how many rows a virtualizer should render beyond the visible ones. */
export function useOverscan(onScreen: number): number {
  const [isPrinting, setPrinting] = useState(false)
  useEffect(() => {
    const listening = new AbortController()
    // The browser lays out the sheets as soon as this listener returns.
    addEventListener('beforeprint', () => flushSync(() => setPrinting(true)), { signal: listening.signal })
    addEventListener('afterprint', () => setPrinting(false), { signal: listening.signal })
    return () => listening.abort()
  }, [])
  return isPrinting ? maxPrintedRows : onScreen
}
