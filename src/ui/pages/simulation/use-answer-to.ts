// Posts a configuration to the server whenever the user pauses typing.

import { useEffect, useState } from 'react'
import { useServices } from '../../services.tsx'

/** In milliseconds. */
const pause = 400

interface Outcome<T> {
  /** The last answer for this path, unless a later request has failed. */
  readonly answer?: T
  /** The last answer for any path, even if a later request has failed. */
  readonly last?: T | undefined
  /** Why the server has not answered for the latest text. */
  readonly failure?: string
}

/** Returns the outcome of the last request, until that for a newer text arrives. */
export function useAnswerTo<T>(path: string, yaml: string): Outcome<T> {
  const { client, clock } = useServices()
  const [outcome, setOutcome] = useState<Outcome<T> & { readonly path?: string }>({})
  useEffect(() => {
    // An outdated request is ignored and not aborted, because the server would have to start a new process for the next
    // one.
    let isCurrent = true
    const cancel = clock.after(pause, async () => {
      const result = await client.request<T>(path, { method: 'POST', yaml }).then(
        (answer) => ({ answer, last: answer }),
        (error: Error) => ({ failure: error.message }),
      )
      if (isCurrent) setOutcome(({ last }) => ({ last, path, ...result }))
    })
    return () => {
      isCurrent = false
      cancel()
    }
  }, [client, clock, path, yaml])
  return outcome.path === path ? outcome : { last: outcome.last }
}
