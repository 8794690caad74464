// Keeps the screen on while a component is mounted.

import { useEffect, useState } from 'react'

/** Returns false when the browser does not keep the screen on. Browsers do so only over HTTPS. */
export function useWakeLock(): boolean {
  const [isHeld, setHeld] = useState(true)
  useEffect(() => {
    let lock: WakeLockSentinel | undefined
    let isEnded = false
    const request = async (): Promise<void> => {
      // The browser releases the lock when it hides the page, and refuses a new one until the page is visible again.
      if (document.hidden) return
      try {
        lock = await navigator.wakeLock.request('screen')
        if (isEnded) void lock.release()
        setHeld(true)
      } catch {
        setHeld(false)
      }
    }
    void request()
    document.addEventListener('visibilitychange', request)
    return () => {
      isEnded = true
      document.removeEventListener('visibilitychange', request)
      void lock?.release()
    }
  }, [])
  return isHeld
}
