// What the API needs to check and simulate uploaded configurations. Child processes do the work: see SimulationWorkers.

import type { Instant } from '../../../model/time/instant.ts'
import type { WireConfigCheck, WireSimulation, WireSimulationProgress } from './schema.ts'

export interface SimulationRequest {
  /** The text of the configuration. */
  readonly text: string
  readonly from: Instant
  readonly to: Instant
}

/** `check` and `simulate` reject if too many others are running, if they exceed their time or memory, and when `signal` aborts. */
export interface Simulator {
  /** Returns the text of the configuration in force, without its secrets. */
  configText(): string
  check(text: string, signal: AbortSignal): Promise<WireConfigCheck>
  /** Also rejects if the configuration is invalid. */
  simulate(
    request: SimulationRequest,
    signal: AbortSignal,
    onProgress: (progress: WireSimulationProgress) => void,
  ): Promise<WireSimulation>
}
