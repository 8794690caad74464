// Lets the server check a configuration whenever the user pauses typing.

import { useEffect, useState } from 'react'
import type { WireConfigCheck } from '../../../features/simulation/schema.ts'
import { useServices } from '../../services.tsx'

/** In milliseconds. */
const pause = 400

export interface ConfigCheck extends Partial<WireConfigCheck> {
  /** Why the server has not checked the text. */
  readonly failure?: string
}

/** Returns the result of the last check, until that of a newer text arrives. */
export function useConfigCheck(yaml: string): ConfigCheck {
  const { client, clock } = useServices()
  const [check, setCheck] = useState<ConfigCheck>({})
  useEffect(() => {
    // An outdated request is ignored and not aborted, because the server would have to start a new process for the next one.
    let isCurrent = true
    const cancel = clock.after(pause, async () => {
      const result = await client
        .request<WireConfigCheck>('api/tocsin/v1/simulation/check', { method: 'POST', yaml })
        .catch((error: Error) => ({ failure: error.message }))
      if (isCurrent) setCheck(result)
    })
    return () => {
      isCurrent = false
      cancel()
    }
  }, [client, clock, yaml])
  return check
}
