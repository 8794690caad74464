// Starts and cancels a simulation on the server.

import { t } from '@lingui/core/macro'
import { useCallback, useEffect, useRef, useState } from 'react'
import type { Baseline, WireSimulationMessage } from '../../../features/simulation/schema.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { useServices } from '../../services.tsx'

export interface Simulation {
  /**
   * The last message of the server, and the configuration and the baseline that it is about. Undefined before the
   * start, and after `cancel`.
   */
  readonly state: (WireSimulationMessage & { readonly yaml: string; readonly baseline: Baseline }) | undefined
  /** Simulates the time from `last` ago until now. */
  start(yaml: string, last: Duration, baseline: Baseline): Promise<void>
  cancel(): void
}

/** Leaving the page cancels the simulation. */
export function useSimulation(): Simulation {
  const { client, clock } = useServices()
  const [state, setState] = useState<Simulation['state']>()
  const running = useRef<AbortController>(undefined)
  const cancel = useCallback(() => {
    running.current?.abort()
    setState(undefined)
  }, [])
  useEffect(() => cancel, [cancel])

  async function start(yaml: string, last: Duration, baseline: Baseline): Promise<void> {
    running.current = new AbortController()
    const { signal } = running.current
    const show = (message: WireSimulationMessage): void => {
      if (!signal.aborted) setState({ ...message, yaml, baseline })
    }
    show({ progress: { phase: 'reading', entries: 0, fraction: 0 } })
    try {
      const path = `api/tocsin/v1/simulation?from=${new Date(clock.now() - last).toISOString()}&compare_with=${baseline}`
      const final = await client.request<WireSimulationMessage | undefined>(path, {
        method: 'POST',
        yaml,
        signal,
        onLine: (line) => show(JSON.parse(line)),
      })
      if (final === undefined || 'progress' in final)
        show({ error: t`The connection was closed before the simulation ended.` })
    } catch (error) {
      show({ error: (error as Error).message })
    }
  }
  return { state, start, cancel }
}
