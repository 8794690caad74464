// Simulates a configuration with the history of a server or a file, and prints the result.

import { type LoadOptions, loadWithoutCredentials } from '../../../alerting/config/load-config.ts'
import { compareReceivers } from '../../../features/simulation/compare-receivers.ts'
import { type OpenedHistory, openHistoryFile } from '../../../features/simulation/replay/history-file.ts'
import { UnusableHistoryError } from '../../../features/simulation/replay/history-source.ts'
import { simulateHistory } from '../../../features/simulation/replay/simulate-history.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import type { ApiClient } from '../client/api-client.ts'
import type { CliIo } from '../command.ts'
import { progressPrinter } from './progress-printer.ts'
import { serverHistory } from './server-history.ts'
import { simulationReport } from './simulation-report.ts'

export interface RunSimulationOptions extends Pick<LoadOptions, 'mode' | 'environment' | 'overlayFile'> {
  readonly configFile: string
  /** If this is '', the history is that of the server. */
  readonly historyFile: string
  readonly connect: () => Promise<ApiClient>
  /** The length of the time range. It ends at `to`, or at the end of the history if that is earlier. */
  readonly last: Duration
  readonly to: Instant
  readonly timeout: Duration
  readonly isJson: boolean
  /** See `localTimes`. */
  readonly localTime: (time: string) => string
}

/**
 * Resolves with the exit code: 1 if the simulation was stopped or a template has failed. Other differences are no
 * failure.
 */
export async function runSimulation(options: RunSimulationOptions, io: CliIo): Promise<number> {
  const { configFile, historyFile, last, timeout, isJson } = options
  const clock = new SystemClock()
  const print = progressPrinter(io, clock)
  const { config } = await loadWithoutCredentials(configFile, { ...options, clock })
  try {
    await using history: OpenedHistory & { readonly printed?: string } = await (historyFile === ''
      ? serverHistory(await options.connect(), clock.now())
      : openHistoryFile(historyFile, clock))
    const to = Math.min(options.to, history.end)
    const replayed = await simulateHistory({
      config,
      history,
      from: to - last,
      to,
      clock,
      timeout,
      onProgress: ({ phase, entries, fraction }) =>
        print(
          phase === 'reading'
            ? `Reading the history: ${entries} entries`
            : `Simulating ${configFile}: ${Math.floor(fraction * 100)} %`,
        ),
    })
    const result = { ...replayed, ...(history.printed && { settings: compareReceivers(config, history.printed) }) }
    io.stdout(isJson ? `${JSON.stringify(result, undefined, 2)}\n` : simulationReport(result, options.localTime))
    return result.stopped === undefined && result.failures.length === 0 ? 0 : 1
  } catch (error) {
    throw error instanceof UnusableHistoryError ? new CommandLineError(error.message) : error
  }
}
